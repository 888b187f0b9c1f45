import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import { LEADER_REGION } from "./regions.ts";

/** Time between two writes. It is long enough for all answers to the first one to arrive. */
const WRITE_INTERVAL_MS = 260;
export const VOTERS_MIN = 3;

/** A write, which is committed as soon as a majority of the voters has it. */
export interface ReplicatedWrite {
  readonly number: number;
  readonly startMs: number;
  readonly voters: readonly NodeId[];
  /** Voters that have stored the write, in the order of their answers. The leader is the first. */
  readonly storedBy: readonly NodeId[];
  /** Time from the start of the write to its commit. */
  readonly commitMs?: number;
}

export const computeMajoritySize = ({ voters }: ReplicatedWrite) =>
  Math.floor(voters.length / 2) + 1;

/**
 * A leader that sends one write after the other to all voters. A command adds or removes a voter.
 */
export class LeaderNode implements Node {
  voters: readonly NodeId[] = [LEADER_REGION, "Tokyo", "Sydney"];
  write!: ReplicatedWrite;
  /** The last write that was committed. */
  committed: ReplicatedWrite | undefined;
  /** True if the reader has tried to remove a voter although only `VOTERS_MIN` are left. */
  isRemovalRefused = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.startWrite();
  }

  onTimer(): void {
    this.isRemovalRefused = false;
    this.startWrite();
  }

  onCommand({ body }: Command): void {
    const region = body as NodeId;
    const isVoter = this.voters.includes(region);
    this.isRemovalRefused = isVoter && this.voters.length === VOTERS_MIN;
    if (this.isRemovalRefused) return;
    this.voters = isVoter
      ? this.voters.filter((each) => each !== region)
      : [...this.voters, region];
    this.startWrite();
  }

  onMessage(from: NodeId, number: number): void {
    if (number !== this.write.number) return;
    const storedBy = [...this.write.storedBy, from];
    this.write = { ...this.write, storedBy };
    if (storedBy.length !== computeMajoritySize(this.write)) return;
    this.write = { ...this.write, commitMs: this.context.now() - this.write.startMs };
    this.committed = this.write;
  }

  private startWrite(): void {
    const { context: { now, send, setTimer }, voters } = this;
    const number = (this.write?.number ?? 0) + 1;
    this.write = { number, startMs: now(), voters, storedBy: [LEADER_REGION] };
    for (const voter of voters) if (voter !== LEADER_REGION) send(voter, number);
    setTimer("write", WRITE_INTERVAL_MS);
  }
}

/** A voter that stores each write, and confirms it. */
class VoterNode implements Node {
  constructor(private readonly context: Context) {}

  onMessage(from: NodeId, number: number): void {
    this.context.send(from, number);
  }
}

export function spawn(context: Context): Node {
  return context.id === LEADER_REGION ? new LeaderNode(context) : new VoterNode(context);
}

export const findLeaderNode = (world: World) => findProgram<LeaderNode>(world, LEADER_REGION)!;
