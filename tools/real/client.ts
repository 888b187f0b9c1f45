import type { Operation } from "@/engine/linearizability/model.ts";
import type { NodeId } from "@/engine/types.ts";
import type { Add, Command, Get, Put } from "@/exercises/raft-kv/api.ts";
import { Endpoint } from "./endpoint.ts";
import { CLIENT, NODES, type Packet } from "./protocol.ts";

/** Time after which a client gives up. Its command may still take effect. */
export const ANSWER_MS_MAX = 5_000;
/** Retries back off, since each one adds to the load that may have delayed the answer. */
const RETRY = { firstMs: 100, factor: 1.5, maxMs: 400 };

export type Request = Omit<Get, "id"> | Omit<Put, "id"> | Omit<Add, "id">;

/** An operation of the history. `output` is undefined unless the answer had a number. */
export interface Call extends Operation<Command, number | undefined> {
  output?: number;
  returnedAt: number;
  readonly calledMs: number;
  answer?: { readonly from: NodeId; readonly atMs: number };
  attemptCount: number;
  hasTimedOut?: boolean;
}

/** Sends the commands of all clients to the nodes, and records their history. */
export class Client {
  readonly endpoint: Endpoint;
  readonly history: Call[] = [];
  answeredCount = 0;
  readonly #now: () => number;
  readonly #onAnswer: (call: Call) => void;
  readonly #waiting = new Map<string, { readonly call: Call; readonly finish: () => void }>();
  /** Orders calls and answers. Two of them can happen at the same time on a clock. */
  #logicalTime = 0;
  /** The node that confirmed the last write. */
  #leader = NODES[0];
  #isClosed = false;

  constructor(secret: string, now: () => number, onAnswer: (call: Call) => void) {
    this.endpoint = new Endpoint({ name: CLIENT, secret }, (packet) => this.#receive(packet));
    this.#now = now;
    this.#onAnswer = onAnswer;
  }

  get waitingCount(): number {
    return this.#waiting.size;
  }

  /**
   * Sends a command to a node and, since followers may ignore it, to the leader. Retries go to all
   * nodes. Returns when the command has an answer, or after `ANSWER_MS_MAX`.
   */
  ask(client: string, node: NodeId, request: Request): Promise<Call> {
    const id = `c${this.history.length + 1}`;
    const call: Call = {
      id,
      client,
      input: { id, ...request },
      calledAt: ++this.#logicalTime,
      calledMs: this.#now(),
      returnedAt: Infinity,
      attemptCount: 0,
    };
    if (this.#isClosed) return Promise.resolve(call);
    this.history.push(call);
    return new Promise((resolve) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      const finish = () => {
        clearTimeout(timer);
        this.#waiting.delete(id);
        resolve(call);
      };
      const attempt = (nodes: readonly NodeId[], waitMs: number) => {
        call.hasTimedOut = this.#now() - call.calledMs >= ANSWER_MS_MAX;
        if (call.hasTimedOut) return finish();
        this.send(call, nodes);
        timer = setTimeout(attempt, waitMs, NODES, Math.min(waitMs * RETRY.factor, RETRY.maxMs));
      };
      this.#waiting.set(id, { call, finish });
      attempt([...new Set([node, this.#leader])], RETRY.firstMs);
    });
  }

  /** Sends a call's command, without waiting for an answer. */
  send(call: Call, nodes: readonly NodeId[]): void {
    call.attemptCount++;
    for (const node of nodes) this.endpoint.send(node, [{ kind: "command", command: call.input }]);
  }

  /** Ends the history. Calls that are still waiting return without an answer. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { finish } of this.#waiting.values()) finish();
    await this.endpoint.close();
  }

  #receive(packet: Packet): void {
    if (packet.kind !== "reply") return;
    const waiting = this.#waiting.get(packet.id);
    if (waiting === undefined) return;
    const { call, finish } = waiting;
    call.returnedAt = ++this.#logicalTime;
    call.answer = { from: packet.from, atMs: this.#now() };
    if (call.input.op !== "get") this.#leader = packet.from;
    else if (typeof packet.value === "number") call.output = packet.value;
    this.answeredCount++;
    finish();
    this.#onAnswer(call);
  }
}
