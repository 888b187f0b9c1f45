/**
 * Paxos for the figures, in which it decides who gets the last lamp. The proposers never crash, retry
 * after a fixed time so that they can duel, and count answers since no message arrives twice.
 */
import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const PROPOSERS = ["Berlin", "Madrid"];
export const ACCEPTORS = ["n1", "n2", "n3"];
/** The value that each proposer wants. */
export const BUYERS = ["Ana", "Ben"];

export type Proposal = { readonly ballot: number; readonly value: string };

export type PaxosMessage =
  | { readonly type: "prepare" | "reject"; readonly ballot: number }
  | { readonly type: "promise"; readonly ballot: number; readonly accepted: Proposal | null }
  | Proposal & { readonly type: "accept" | "accepted" };

export type ProposerCommand = "propose" | "stop" | "switch";

/** `history` has all accepted proposals, so that the figure can tell what was ever chosen. */
type AcceptorState = { readonly promised: number; readonly history: readonly Proposal[] };

const MAJORITY = 2;
export const MESSAGE_DELAY_MS = 32;
/** Time between the two phases, in which the rival's prepare gets ahead. */
const PAUSE_MS = 50;
/** Just long enough for both phases. */
export const RETRY_DELAY_MS = 4 * MESSAGE_DELAY_MS + PAUSE_MS + 6;

class AcceptorNode implements Node {
  constructor(private readonly context: Context) {}

  onMessage(from: NodeId, message: PaxosMessage): void {
    const { promised, history } = parseAcceptorState(this.context.load("state"));
    const { ballot } = message;
    if (ballot < promised) this.context.send(from, { type: "reject", ballot: promised });
    else if (message.type === "accept") {
      const proposal = { ballot, value: message.value };
      this.context.save("state", { promised: ballot, history: [...history, proposal] });
      this.context.send(from, { type: "accepted", ...proposal });
    } else {
      this.context.save("state", { promised: ballot, history });
      this.context.send(from, { type: "promise", ballot, accepted: history.at(-1) ?? null });
    }
  }
}

class ProposerNode implements Node {
  adoptsValues = true;
  phase: "idle" | "prepare" | "accept" = "idle";
  ballot = 0;
  value: string;
  /** The proposal whose value this ballot has adopted. */
  adopted: Proposal | undefined;
  /** The value of this proposer's last successful ballot. */
  learnedValue: string | undefined;
  readonly ownValue: string;
  private highestSeen = 0;
  private reports: (Proposal | null)[] = [];
  private acceptedCount = 0;

  constructor(private readonly context: Context, private readonly index: number) {
    this.value = this.ownValue = BUYERS[index];
  }

  /** True if a majority has promised the current ballot. */
  get hasPromises(): boolean {
    return this.reports.length >= MAJORITY;
  }

  onCommand({ body }: Command): void {
    const command = body as ProposerCommand;
    if (command === "switch") this.adoptsValues = !this.adoptsValues;
    else if (command === "propose") this.prepare();
    else this.stop();
  }

  onTimer(name: string): void {
    if (name === "retry") this.prepare();
    else this.propose();
  }

  onMessage(_: NodeId, message: PaxosMessage): void {
    this.highestSeen = Math.max(this.highestSeen, message.ballot);
    if (this.phase === "idle" || message.ballot !== this.ballot) return;
    if (message.type === "promise" && this.reports.push(message.accepted) === MAJORITY) {
      this.context.setTimer("pause", PAUSE_MS);
    } else if (message.type === "accepted" && ++this.acceptedCount === MAJORITY) {
      this.learnedValue = this.value;
      this.stop();
    }
  }

  private prepare(): void {
    // Berlin has the odd ballots, and Madrid the even ones.
    const next = Math.max(this.ballot, this.highestSeen) + 1;
    this.ballot = next % 2 === this.index ? next + 1 : next;
    this.phase = "prepare";
    this.reports = [];
    this.acceptedCount = 0;
    for (const id of ACCEPTORS) this.context.send(id, { type: "prepare", ballot: this.ballot });
    this.context.clearTimer("pause");
    this.context.setTimer("retry", RETRY_DELAY_MS);
  }

  private propose(): void {
    const [highest] = this.reports.filter((report) => report !== null)
      .sort((one, other) => other.ballot - one.ballot);
    this.adopted = this.adoptsValues ? highest : undefined;
    this.value = this.adopted?.value ?? this.ownValue;
    this.phase = "accept";
    const { ballot, value } = this;
    for (const id of ACCEPTORS) this.context.send(id, { type: "accept", ballot, value });
  }

  private stop(): void {
    this.phase = "idle";
    this.context.clearTimer("retry");
    this.context.clearTimer("pause");
  }
}

export function spawnPaxosNode(context: Context): Node {
  const index = PROPOSERS.indexOf(context.id);
  return index < 0 ? new AcceptorNode(context) : new ProposerNode(context, index);
}

export function readProposer(world: World, id: NodeId): ProposerNode {
  return findProgram<ProposerNode>(world, id)!;
}

export function readAcceptor(world: World, id: NodeId): AcceptorState {
  return parseAcceptorState(world.states[world.indexOf(id)].process.read("state"));
}

/** Returns the values that a majority has ever accepted in one ballot, the earliest first. */
export function listChosenValues(world: World): string[] {
  const proposals = ACCEPTORS.flatMap((id) => readAcceptor(world, id).history)
    .sort((one, other) => one.ballot - other.ballot);
  const chosen = proposals.filter(({ ballot }, index) =>
    proposals[index + MAJORITY - 1]?.ballot === ballot
  );
  return [...new Set(chosen.map(({ value }) => value))];
}

function parseAcceptorState(saved: unknown): AcceptorState {
  return saved as AcceptorState | undefined ?? { promised: 0, history: [] };
}
