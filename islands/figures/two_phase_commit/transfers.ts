import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const COORDINATOR = "Paris";
export const PARTICIPANTS = ["Berlin", "Madrid"];
export const OPENING_BALANCE = 50;
/** Time for which a participant waits for the outcome, before it gives up or asks. */
export const PATIENCE_MS = 200;
const AMOUNT = 10;
const PAUSE_MS = 40;
/** Time that the coordinator needs to save a commit. It lets the reader act after the votes. */
const SAVE_MS = 35;
/** Time for which the coordinator waits for the participants' answers. */
const TIMEOUT_MS = 160;

type Outcome = "commit" | "abort";

/** Reaction of a participant that has voted yes, and gets no outcome in time. */
export type TimeoutRule = "give up" | "ask";

/** Transfers are numbered from 1, and only one is open at a time. */
export type TransferMessage =
  | { readonly type: "prepare"; readonly transfer: number; readonly change: number }
  | { readonly type: "yes" | Outcome | "done" | "ask" | "unsure"; readonly transfer: number };

interface CoordinatorDisk {
  readonly transfer: number;
  readonly outcome?: Outcome;
  readonly commitCount: number;
}

/** Moves money back and forth between the two accounts. */
class CoordinatorNode implements Node {
  private disk: CoordinatorDisk;
  /** The participants that have answered in the current phase. */
  private readonly answered = new Set<NodeId>();

  constructor(private readonly context: Context) {
    this.disk = context.load("disk") as CoordinatorDisk ?? { transfer: 0, commitCount: 0 };
  }

  onStart(): void {
    if (this.disk.transfer === 0) this.prepare();
    else if (this.disk.outcome === undefined) this.decide("abort");
    else this.announce();
  }

  onTimer(name: string): void {
    if (name === "next") this.prepare();
    else if (this.disk.outcome !== undefined) this.announce();
    else this.decide(this.answered.size === PARTICIPANTS.length ? "commit" : "abort");
  }

  onMessage(from: NodeId, { type, transfer }: TransferMessage): void {
    const awaitedType = this.disk.outcome === undefined ? "yes" : "done";
    if (type !== awaitedType || transfer !== this.disk.transfer) return;
    if (this.answered.add(from).size < PARTICIPANTS.length) return;
    if (type === "yes") return this.context.setTimer("phase", SAVE_MS);
    this.context.clearTimer("phase");
    this.context.setTimer("next", PAUSE_MS);
  }

  private prepare(): void {
    const { commitCount } = this.disk;
    const transfer = this.disk.transfer + 1;
    this.startPhase({ transfer, commitCount });
    PARTICIPANTS.forEach((id, index) => {
      const change = index === commitCount % 2 ? -AMOUNT : AMOUNT;
      this.context.send(id, { type: "prepare", transfer, change });
    });
    this.context.setTimer("phase", TIMEOUT_MS);
  }

  private decide(outcome: Outcome): void {
    const commitCount = this.disk.commitCount + (outcome === "commit" ? 1 : 0);
    this.startPhase({ ...this.disk, outcome, commitCount });
    this.announce();
  }

  private startPhase(disk: CoordinatorDisk): void {
    this.disk = disk;
    this.context.save("disk", disk);
    this.answered.clear();
  }

  private announce(): void {
    const { outcome: type, transfer } = this.disk;
    for (const id of PARTICIPANTS) {
      if (!this.answered.has(id)) this.context.send(id, { type, transfer });
    }
    this.context.setTimer("phase", TIMEOUT_MS);
  }
}

/** A shard with one account. It never crashes, so it saves nothing, and it always votes yes. */
class ParticipantNode implements Node {
  balance = OPENING_BALANCE;
  transfer = 0;
  state: "locked" | Outcome = "abort";
  /** Origin of its outcome. */
  source: "coordinator" | "participant" | "timeout" | "no vote" = "coordinator";
  /** True if it is locked, and the other participant has said that it doesn't know either. */
  isBlocked = false;
  private change = 0;

  constructor(private readonly context: Context, private readonly timeoutRule: TimeoutRule) {}

  onMessage(from: NodeId, message: TransferMessage): void {
    const { type, transfer } = message;
    if (transfer < this.transfer) return;
    if (type === "prepare") this.lock(transfer, message.change);
    else if (type === "unsure") this.isBlocked = this.state === "locked";
    else if (type === "ask") {
      // Without this participant's vote, nobody can have committed.
      if (transfer > this.transfer) this.finish(transfer, "abort", "no vote");
      this.context.send(from, { type: this.state === "locked" ? "unsure" : this.state, transfer });
    } else if (type === "commit" || type === "abort") {
      this.finish(transfer, type, from === COORDINATOR ? "coordinator" : "participant");
      if (from === COORDINATOR) this.context.send(from, { type: "done", transfer });
    }
  }

  onTimer(): void {
    const { context, transfer } = this;
    if (this.timeoutRule === "give up") return this.finish(transfer, "abort", "timeout");
    context.send(PARTICIPANTS.find((id) => id !== context.id)!, { type: "ask", transfer });
    context.setTimer("patience", PATIENCE_MS);
  }

  private lock(transfer: number, change: number): void {
    this.transfer = transfer;
    this.change = change;
    this.state = "locked";
    this.context.send(COORDINATOR, { type: "yes", transfer });
    this.context.setTimer("patience", PATIENCE_MS);
  }

  private finish(transfer: number, outcome: Outcome, source: ParticipantNode["source"]): void {
    if (transfer === this.transfer && this.state !== "locked") return;
    if (outcome === "commit") this.balance += this.change;
    this.transfer = transfer;
    this.state = outcome;
    this.source = source;
    this.isBlocked = false;
    this.context.clearTimer("patience");
  }
}

/** Returns the engine options of a coordinator and two participants. */
export function createTransferSetup(timeoutRule: TimeoutRule) {
  return {
    nodes: [COORDINATOR, ...PARTICIPANTS],
    spawn: (context: Context): Node =>
      context.id === COORDINATOR
        ? new CoordinatorNode(context)
        : new ParticipantNode(context, timeoutRule),
    seed: 1,
    faults: { delayMs: [50, 50] as const },
  };
}

export function readParticipant(world: World, id: NodeId): ParticipantNode {
  return findProgram<ParticipantNode>(world, id)!;
}

export function listParticipants(world: World): ParticipantNode[] {
  return PARTICIPANTS.map((id) => readParticipant(world, id));
}

export function readCoordinatorDisk(world: World): CoordinatorDisk {
  return world.states[world.indexOf(COORDINATOR)].process.read("disk") as CoordinatorDisk;
}

/** Returns the money in both accounts, unless one of them is locked. */
export function sumBalances(world: World): number | undefined {
  const [one, other] = listParticipants(world);
  return one.state === "locked" || other.state === "locked"
    ? undefined
    : one.balance + other.balance;
}

/** True if money has vanished, or has appeared from nowhere. */
export function isTotalWrong(world: World): boolean {
  const total = sumBalances(world);
  return total !== undefined && total !== PARTICIPANTS.length * OPENING_BALANCE;
}
