import { Buffer } from "node:buffer";
import { deserialize, serialize } from "node:v8";
import type { Context, Data, Node, NodeId } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import type { Message } from "@/exercises/raft-snapshots/api.ts";
import { belongsToRaft } from "./raft.ts";
import { CLIENT, type Role, SAVE_ADVICE } from "../protocol.ts";
import type { Storage } from "./host.ts";
import { type Program, ProgramError } from "./program.ts";
import type { ApplyEntry, ReplicatedLog } from "./replicated_log.ts";

/** Key of the term on the disk, which the learner's Raft uses too. */
const TERM_KEY = "truthlab:term";

/** Body of the command in which an entry of the store passes through the learner's Raft. */
interface Body {
  readonly id: string;
  /** Term of the node that appended the entry. */
  readonly term: number;
  /**
   * The entry in V8's format, as Base64. A Raft in another language would change the types of some
   * values, and a Raft in Python does not know the store's classes.
   */
  readonly entry: string;
}

/** A store cannot hand over its state, so a snapshot holds the commands that led to it. */
interface Snapshot {
  /** One line of JSON for each `Body`. In Python's API, a state has only strings. */
  readonly history: string;
}

export interface OwnRaftOptions {
  readonly program: Program;
  /** Keeps the term. Saving it through the Raft's context would also sync the Raft's writes. */
  readonly storage: Pick<Storage, "load" | "save">;
  readonly apply: ApplyEntry;
  /** Runs a task after the current handler, so that Raft and store never interrupt each other. */
  readonly defer: (task: () => void) => void;
}

/**
 * Puts the learner's `RaftNode` under a store. That class has no methods for its role and term, so
 * they are read from the messages that it sends. This is safe for reads: a node can only help a new
 * leader by sending a message of the new term.
 */
export class OwnRaft implements ReplicatedLog {
  role: Role = "follower";
  term: number;
  snapshotEntries: number | undefined;
  readonly #options: OwnRaftOptions;
  readonly #raft: Node;
  /** Makes the ids of commands differ from those before a restart. */
  readonly #idPrefix: string;
  /** The highest term that the node had sent before its restart. */
  readonly #termAtStart: number;
  #history = "";
  #commandCount = 0;
  #appliedTerm = 0;
  /** The null with which this node began to lead. */
  #firstEntry: { readonly id: string; readonly term: number; isApplied: boolean } | undefined;

  constructor(context: Context, options: OwnRaftOptions) {
    this.#options = options;
    this.#idPrefix = `${context.id}.${context.random().toString(36).slice(2)}`;
    this.term = this.#termAtStart = options.storage.load(TERM_KEY) as number | undefined ?? 0;
    const raftContext = {
      ...context,
      send: (to: NodeId, message: Data) => {
        context.send(to, message);
        if (isRaftMessage(message)) this.#observe(message);
      },
      apply: (_index: number, command: Data) => this.#receiveCommitted(command),
      // The store answers the clients.
      reply() {},
      snapshot: (): Snapshot => ({ history: this.#history }),
      restore: (_index: number, snapshot: Data) => this.#restore(snapshot),
    };
    this.#raft = options.program.createRaft(raftContext);
  }

  /**
   * A Raft may go on leading its term after a restart. An older null of that term then does not
   * prove that the store is up to date, so the store leads only once the new one is applied.
   */
  isLeader(): boolean {
    const entry = this.#firstEntry;
    return this.role === "leader" && entry?.term === this.term && entry.isApplied;
  }

  append(entry: Data): void {
    if (this.isLeader()) this.#submit(copyData(entry, "entry"));
  }

  onStart(): void {
    this.#options.program.call(() => this.#raft.onStart?.());
    // Until now, a snapshot could only come from the node's own disk.
    this.snapshotEntries = 0;
  }

  onMessage(from: NodeId, message: Data): void {
    this.#options.program.call(() => this.#raft.onMessage?.(from, message as never));
  }

  onTimer(name: string): void {
    this.#options.program.call(() => this.#raft.onTimer?.(name));
  }

  #observe(message: Message): void {
    const { type, term } = message;
    if (term < this.#termAtStart) this.#reportForgottenTerm(message);
    if (term < this.term) return;
    if (term > this.term) {
      this.term = term;
      this.role = "follower";
      this.#options.storage.save(TERM_KEY, term);
    }
    if (type === "RequestVote" && this.role !== "leader") this.role = "candidate";
    if (type === "AppendEntriesReply" && message.success) this.role = "follower";
    if (type !== "AppendEntries" && type !== "InstallSnapshot") return;
    this.role = "leader";
    if (this.#firstEntry?.term === term) return;
    this.#firstEntry = { id: this.#submit(null), term, isApplied: false };
  }

  /** Ends the run after the current handler, so that the Raft cannot catch the error. */
  #reportForgottenTerm({ type, term }: Message): void {
    const message = `Your Raft has forgotten its term. It was in term ${this.#termAtStart} ` +
      `before it was killed,\nand sent ${type} in term ${term} after its restart.\n${SAVE_ADVICE}`;
    this.#options.defer(() => {
      throw new ProgramError("failed", message);
    });
  }

  /** Sends an entry to the learner's Raft as a client's command. Returns the command's id. */
  #submit(entry: Data): string {
    const { program, defer } = this.#options;
    const id = `${this.#idPrefix}.${++this.#commandCount}`;
    const body = {
      id,
      term: this.term,
      entry: serialize(entry).toString("base64"),
    } satisfies Body as never;
    defer(() => program.call(() => this.#raft.onCommand?.({ id, client: CLIENT, body })));
    return id;
  }

  /** Gives the store the commands of a snapshot that it has not applied yet. */
  #restore(snapshot: Data): void {
    const { history } = Object(copyData(snapshot)) as Partial<Snapshot>;
    if (typeof history !== "string") {
      throw new TypeError("Cannot restore a state that does not come from context.snapshot()");
    }
    if (!history.startsWith(this.#history)) {
      throw new RangeError(
        "Cannot restore a snapshot that lacks commands which this node has applied",
      );
    }
    const lines = history.slice(this.#history.length).split("\n").slice(0, -1);
    if (this.snapshotEntries !== undefined) this.snapshotEntries += lines.length;
    for (const line of lines) this.#receiveCommitted(JSON.parse(line));
  }

  /** Accepts all that raft-persistence allows: a whole command, its body, or nothing. */
  #receiveCommitted(command: Data): void {
    if (command === null || command === undefined) return;
    const { id, term, entry } = copyData(Object(command).body ?? command) as Body;
    if (typeof term !== "number") throw new TypeError("No client has sent the applied command");
    this.#history += `${JSON.stringify({ id, term, entry })}\n`;
    // A replaced leader may have forwarded the entry. Stores expect to lose such entries.
    if (term < this.#appliedTerm) return;
    this.#appliedTerm = term;
    this.#options.defer(() => {
      if (id === this.#firstEntry?.id) this.#firstEntry.isApplied = true;
      this.#options.apply(deserialize(Buffer.from(entry, "base64")), term);
    });
  }
}

function isRaftMessage(message: Data): message is Message {
  const isAboutSnapshot = ["InstallSnapshot", "InstallSnapshotReply"].includes(
    Object(message).type,
  );
  return typeof message === "object" && (isAboutSnapshot || belongsToRaft(message));
}
