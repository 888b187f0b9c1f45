import {
  type Command,
  type Context,
  type Data,
  markProvided,
  type Node,
  type NodeId,
} from "@/engine/mod.ts";

/** A script's instruction to a scripted peer. */
export type PeerInstruction =
  /** Send this message, either once or repeatedly. */
  | { readonly to: NodeId; readonly message: Data; readonly everyMs?: number }
  /** Answer the vote request of the last election, or of the one `termsAgo` elections earlier. */
  | { readonly vote: boolean; readonly termsAgo?: number }
  /** Send heartbeats in the term of the last vote request. */
  | { readonly lead: true }
  /** Keep asking for a vote in the term of the last vote request, with an equal log. */
  | { readonly compete: true };

/** A scripted peer, which sends only what the script says. */
export class ElectionPeer implements Node {
  /** Vote requests that it has received, one for each term. */
  private readonly asked: { readonly from: NodeId; readonly term: number }[] = [];
  #lastLog: object = {};
  private repeated: { readonly to: NodeId; readonly message: Data; readonly everyMs: number }[] =
    [];

  constructor(private readonly context: Context) {
    markProvided(this);
  }

  onMessage(from: NodeId, message: unknown): void {
    const { type, term, lastLogIndex, lastLogTerm } = Object(message);
    if (type !== "RequestVote" || this.asked.at(-1)?.term === term) return;
    this.asked.push({ from, term });
    this.#lastLog = { lastLogIndex, lastLogTerm };
  }

  onCommand(command: Command): void {
    const instruction = command.body as PeerInstruction;
    if ("vote" in instruction) this.vote(instruction.vote, instruction.termsAgo ?? 0);
    else if ("lead" in instruction) this.lead();
    else if ("compete" in instruction) this.compete();
    else this.send(instruction.to, instruction.message, instruction.everyMs);
  }

  onTimer(name: string): void {
    const { to, message, everyMs } = this.repeated[Number(name)];
    this.context.send(to, message);
    this.context.setTimer(name, everyMs);
  }

  private send(to: NodeId, message: Data, everyMs?: number): void {
    this.context.send(to, message);
    if (everyMs === undefined) return;
    this.repeated.push({ to, message, everyMs });
    this.context.setTimer(String(this.repeated.length - 1), everyMs);
  }

  private lead(): void {
    const request = this.asked.at(-1);
    if (request === undefined) return;
    const log = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
    const heartbeat = { type: "AppendEntries", term: request.term, leaderId: this.context.id };
    this.send(request.from, { ...heartbeat, ...log }, 100);
  }

  private compete(): void {
    const request = this.asked.at(-1);
    if (request === undefined) return;
    const ownRequest = { type: "RequestVote", term: request.term, candidateId: this.context.id };
    this.send(request.from, { ...ownRequest, ...this.#lastLog }, 100);
  }

  private vote(voteGranted: boolean, termsAgo: number): void {
    const request = this.asked.at(-1 - termsAgo);
    if (request === undefined) return;
    const { from, term } = request;
    this.context.send(from, { type: "RequestVoteReply", term, voteGranted });
  }
}
