import {
  type Command,
  type Context,
  type Data,
  markProvided,
  type Node,
  type NodeId,
} from "@/engine/mod.ts";
import type { Dialect } from "./dialect.ts";
import type { SentMessage } from "./stand_in.ts";

/** A script's instruction to a scripted peer. */
export type PeerInstruction =
  /** Send this message, either once or repeatedly. */
  | { readonly to: NodeId; readonly message: Data; readonly everyMs?: number }
  /** Answer the vote request of the last election, or of the one `termsAgo` elections earlier. */
  | { readonly vote: boolean; readonly termsAgo?: number }
  /** Send heartbeats in the term of the last vote request. */
  | { readonly lead: true }
  /** Keep asking for a vote in the term of the last vote request, with an equal log. */
  | { readonly compete: true }
  /** Answer every message of a leader from now on, as the learner's program would. */
  | { readonly follow: true }
  /** Send the last message again. */
  | { readonly again: true };

/**
 * A scripted peer, which sends only what the script says, in the dialect of the program. Like a real
 * node, it sends a reply only if it has received a request for it. The program answers the message
 * types that it has added. Otherwise, a program with pre-votes would never become a candidate.
 */
export class ElectionPeer implements Node {
  /** Vote requests that it has received, one for each term. */
  private readonly asked: { readonly from: NodeId; readonly term: number }[] = [];
  /** By the type of its reply, and by term: the last request. */
  readonly #requests: Readonly<Record<string, Map<number, Data>>> = {
    RequestVoteReply: new Map(),
    AppendEntriesReply: new Map(),
  };
  readonly #dialect: Dialect;
  #isFollowing = false;
  #lastSent: SentMessage | undefined;
  private repeated: { readonly to: NodeId; readonly message: Data; readonly everyMs: number }[] =
    [];

  constructor(private readonly context: Context, dialect: Dialect) {
    this.#dialect = dialect;
    markProvided(this);
  }

  onMessage(from: NodeId, message: unknown): void {
    const { type, term } = Object(message);
    if (type === "AppendEntries") {
      this.#requests.AppendEntriesReply.set(term, message);
      if (this.#isFollowing) this.answer(from, message);
    } else if (type === "RequestVote") {
      this.#requests.RequestVoteReply.set(term, message);
      if (this.asked.at(-1)?.term !== term) this.asked.push({ from, term });
    } else if (type === "InstallSnapshot") {
      if (this.#isFollowing) this.answer(from, message);
    } else if (!Object.hasOwn(this.#requests, type)) this.answer(from, message);
  }

  onCommand(command: Command): void {
    const instruction = command.body as PeerInstruction;
    if ("vote" in instruction) this.vote(instruction.vote, instruction.termsAgo ?? 0);
    else if ("lead" in instruction) this.lead();
    else if ("compete" in instruction) this.compete();
    else if ("follow" in instruction) this.#isFollowing = true;
    else if ("again" in instruction) this.sendAgain();
    else this.send(instruction.to, instruction.message, instruction.everyMs);
  }

  onTimer(name: string): void {
    const { to, message, everyMs } = this.repeated[Number(name)];
    this.sendOnce(to, message);
    this.context.setTimer(name, everyMs);
  }

  /** Answers a message as the learner's program would. */
  private answer(from: NodeId, message: Data): void {
    for (const answer of this.#dialect.answer(from, message)) this.context.send(from, answer);
  }

  private send(to: NodeId, message: Data, everyMs?: number): void {
    this.sendOnce(to, message);
    if (everyMs === undefined) return;
    this.repeated.push({ to, message, everyMs });
    this.context.setTimer(String(this.repeated.length - 1), everyMs);
  }

  private sendOnce(to: NodeId, message: Data): void {
    this.#lastSent = { to, message };
    const completed = Object(message).type.endsWith("Reply")
      ? this.completeReply(to, message)
      : this.#dialect.completeRequest(to, message);
    if (completed !== undefined) this.context.send(to, completed);
  }

  /** Answers the latest request that the reply fits: a reply never has the lower term. */
  private completeReply(to: NodeId, reply: Data): Data {
    const { type, term } = Object(reply);
    const [, request] = [...this.#requests[type]].findLast(([asked]) => asked <= term) ?? [];
    return request === undefined ? undefined : this.#dialect.completeReply(to, reply, request);
  }

  private sendAgain(): void {
    if (this.#lastSent !== undefined) this.sendOnce(this.#lastSent.to, this.#lastSent.message);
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
    const { lastLogIndex, lastLogTerm } = Object(this.#requests.RequestVoteReply.get(request.term));
    this.send(request.from, { ...ownRequest, lastLogIndex, lastLogTerm }, 100);
  }

  private vote(voteGranted: boolean, termsAgo: number): void {
    const request = this.asked.at(-1 - termsAgo);
    if (request === undefined) return;
    this.sendOnce(request.from, { type: "RequestVoteReply", term: request.term, voteGranted });
  }
}
