import {
  type Command,
  type Context,
  type Data,
  markProvided,
  type Node,
  type NodeId,
} from "@/engine/mod.ts";
import { LOCK_SERVICE_ID, readAnswer, STORAGE_ID } from "./answers.ts";
import type { StorageRequest } from "./api.ts";

/** A line to add, with the id of the client's command. */
interface Job {
  readonly id: string;
  readonly line: string;
}

/** Content of a worker's disk. */
interface SavedState {
  /** Lines that are not in the file yet, as far as the worker knows. */
  readonly open: readonly Job[];
  /** The token of the last lease that the worker has given back. */
  readonly usedToken: number;
}

/**
 * A worker that adds a line to the storage's file for each command. It never checks whether its
 * lease is over: even if it did, it could be paused right after the check.
 */
export class Worker implements Node {
  private open: readonly Job[] = [];
  private usedToken = 0;
  /**
   * The request that the storage has not answered yet. Undefined while the worker waits for the
   * lock.
   */
  private request: StorageRequest | undefined;

  constructor(private readonly context: Context) {
    markProvided(this);
  }

  onStart(): void {
    const saved = this.context.load("worker") as SavedState | undefined;
    if (saved !== undefined) ({ open: this.open, usedToken: this.usedToken } = saved);
    this.sendRequest();
  }

  onCommand({ id, body }: Command): void {
    this.open = this.open.concat({ id, line: body });
    this.save();
    if (this.open.length === 1) this.sendRequest();
  }

  onTimer(): void {
    this.sendRequest();
  }

  onMessage(from: NodeId, message: Data): void {
    const answer = readAnswer(from, message);
    if (answer?.type === "granted") this.useLock(answer.token);
    else if (answer === undefined || answer.token !== this.request?.token) return;
    else if (answer.type === "refused") this.finishLease();
    else if (this.request.type === "write") {
      if (answer.type === "written") this.confirmLine();
    } else if (answer.type === "content") this.addLine(answer.token, answer.lines);
  }

  private useLock(token: number): void {
    if (this.open.length === 0 || token <= this.usedToken) this.release(token);
    else if (this.request === undefined || token > this.request.token) {
      this.request = { type: "read", token };
      this.sendRequest();
    }
  }

  private addLine(token: number, lines: readonly string[]): void {
    const [{ line }] = this.open;
    // An earlier write of this line succeeded, but its confirmation was lost.
    if (lines.includes(line)) return this.confirmLine();
    this.request = { type: "write", token, lines: [...lines, line] };
    this.sendRequest();
  }

  private confirmLine(): void {
    const [{ id }, ...others] = this.open;
    this.context.reply(id, "added");
    this.open = others;
    this.finishLease();
  }

  /** Releases the lock, and requests it again if there are lines left. */
  private finishLease(): void {
    const { token } = this.request!;
    this.usedToken = token;
    this.request = undefined;
    this.save();
    this.release(token);
    this.sendRequest();
  }

  private release(token: number): void {
    this.context.send(LOCK_SERVICE_ID, { type: "release", token });
  }

  private sendRequest(): void {
    if (this.open.length === 0) return;
    if (this.request === undefined) this.context.send(LOCK_SERVICE_ID, { type: "acquire" });
    else this.context.send(STORAGE_ID, this.request);
    // Random, so that it is not always the same worker that asks first.
    this.context.setTimer("repeat", 80 + 40 * this.context.random());
  }

  private save(): void {
    this.context.save(
      "worker",
      { open: this.open, usedToken: this.usedToken } satisfies SavedState,
    );
  }
}
