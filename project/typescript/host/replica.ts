/** Puts the store on top of Raft: `append` becomes a command, and `apply` becomes `onApply`. */
import { Buffer } from "node:buffer";
import { randomUUID } from "node:crypto";
import type { Message, RaftNodeClass, RaftProgram, State } from "../raft/api.ts";
import { RaftNode } from "../raft/raft.ts";
import type { StoreNode } from "../store/api.ts";
import { Store } from "../store/store.ts";
import { decode, encode } from "./bytes.ts";
import type { Machine } from "./machine.ts";

const RAFT_MESSAGE = /^(RequestVote|AppendEntries|InstallSnapshot)(Reply)?$/;
const TERM_KEY = "host:term";
/** Some Rafts send snapshots all the time, so only jumps of this many entries are printed. */
const JUMP_ENTRIES_MIN = 10;

export class Replica {
  readonly raft: Partial<RaftProgram>;
  readonly store: StoreNode<unknown, unknown>;
  term: number;
  isLeader = false;
  /** The applied commands' bodies. The store can't export its state, so this is the snapshot. */
  readonly history: string[] = [];
  readonly #machine: Machine;
  #appliedTerm = 0;
  /** Id of the null entry with which this node began to lead its term. */
  #firstEntryId: string | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
    this.term = Number(machine.disk.load(TERM_KEY) ?? 0);
    this.store = new Store({
      ...machine.createContext("store", (name) => this.store.onTimer?.(name)),
      term: () => this.term,
      isLeader: () => this.isLeader,
      append: (entry) => {
        if (this.isLeader) this.#propose(entry);
      },
      // A command's id begins with the node at which its client waits.
      reply: (id, value) => machine.send(id.split(":")[0], "answer", { id, value }),
    });
    // The election exercise gave the constructor a log. If it still requires one, it's empty.
    const log = RaftNode.length === 1 ? undefined : [];
    this.raft = new (RaftNode as RaftNodeClass)({
      ...machine.createContext("raft", (name) => this.raft.onTimer?.(name)),
      send: (to, message) => {
        if (RAFT_MESSAGE.test(Object(message).type)) this.#observe(message as Message);
        machine.send(to, "raft", message);
      },
      apply: (_index, command) => {
        // Raft may apply a whole command, only its body, or a null of its own.
        if (command) this.#apply(Object(command).body ?? command);
      },
      snapshot: () => ({ history: this.history.join("\n") }),
      restore: (_index, state) => this.#restore(state),
      reply() {}, // The store answers the clients.
    }, log!);
    this.store.onStart?.();
    this.raft.onStart?.();
  }

  say(text: string): void {
    console.log(`${this.#machine.network.id} ${text}`);
  }

  /**
   * Learns Raft's term and role from a message that it sends, since `RaftNode` has no method for
   * either. That is early enough: a node can't help to elect a new leader without sending one.
   */
  #observe({ type, term }: Message): void {
    if (term > this.term) {
      this.term = term;
      this.isLeader = false;
      this.#firstEntryId = undefined;
      this.#machine.disk.write(TERM_KEY, term);
      this.#machine.disk.sync();
    }
    const isFromLeader = type === "AppendEntries" || type === "InstallSnapshot";
    if (isFromLeader && term === this.term) this.#firstEntryId ??= this.#propose(null);
  }

  /** Hands an entry to Raft, as if a client had sent it. Returns the id of that command. */
  #propose(entry: unknown): string {
    const id = randomUUID();
    const body = `${id} ${this.term} ${encode(entry).toString("base64")}`;
    // Raft and the store expect each handler to end before the next one begins.
    queueMicrotask(() => this.raft.onCommand?.({ id, client: "store", body }));
    return id;
  }

  #apply(body: string): void {
    this.history.push(body);
    const [id, termText, entry] = body.split(" ");
    const term = Number(termText);
    // A replaced leader has forwarded this entry. The store expects it to be lost.
    if (term < this.#appliedTerm) return;
    this.#appliedTerm = term;
    queueMicrotask(() => {
      // Once its first entry is applied, a leader's store has all writes of earlier terms.
      if (id === this.#firstEntryId) {
        this.isLeader = true;
        this.say(`leads term ${term}`);
      }
      this.store.onApply(decode(Buffer.from(entry, "base64")), term);
    });
  }

  /** Applies the entries of a snapshot that this node lacks. */
  #restore(state: State): void {
    const { history } = state as { history: string };
    const missing = history.split("\n").filter(Boolean).slice(this.history.length);
    if (missing.length >= JUMP_ENTRIES_MIN) {
      this.say(`gets ${missing.length} entries from a snapshot`);
    }
    for (const body of missing) this.#apply(body);
  }
}
