/**
 * A register on three replicas, whose reads and writes each wait for a majority. That alone is not
 * linearizable: during a write, one read can see the new value and the next read the old one. In the
 * ABD algorithm (Attiya, Bar-Noy and Dolev), a read writes its value back before it returns.
 */
import { check, type Context, registerModel } from "truthlab/engine";
import { expectFailure, expectPass } from "./lib/report.ts";

type Entry = { version: number; value: string };
/** A request with an entry to store, or the answer with the replica's entry. */
type Message = Entry & { round: number };

const REPLICAS = ["r1", "r2", "r3"];
const MAJORITY = 2;
const INITIAL: Entry = { version: 0, value: "old" };

const newer = (one: Entry, other: Entry): Entry =>
  other.version > one.version ? { version: other.version, value: other.value } : one;

class Replica {
  entry = INITIAL;
  constructor(readonly context: Context<Message>) {}
  onMessage(from: string, request: Message) {
    this.entry = newer(this.entry, request);
    this.context.send(from, { ...this.entry, round: request.round });
  }
}

/** Sends an entry to all replicas, and collects the newest entry of a majority. */
abstract class Client {
  round = 0;
  missingAnswers = 0;
  newest = INITIAL;
  constructor(readonly context: Context<Message>) {}
  abstract onMajority(): void;
  startRound(entry: Entry) {
    this.round++;
    this.missingAnswers = MAJORITY;
    this.newest = entry;
    for (const replica of REPLICAS) this.context.send(replica, { ...entry, round: this.round });
  }
  onMessage(_from: string, answer: Message) {
    if (answer.round !== this.round || this.missingAnswers === 0) return;
    this.newest = newer(this.newest, answer);
    if (--this.missingAnswers === 0) this.onMajority();
  }
}

class Writer extends Client {
  onStart() {
    this.context.note("call", { kind: "write", value: "new" });
    this.startRound({ version: 1, value: "new" });
  }
  onMajority() {
    this.context.note("return");
  }
}

class Reader extends Client {
  readsLeft = 2;
  onStart() {
    this.read();
  }
  read() {
    this.context.note("call", { kind: "read" });
    // The initial entry overwrites nothing, so this round only asks.
    this.startRound(INITIAL);
  }
  onMajority() {
    this.context.note("return", this.newest.value);
    if (--this.readsLeft > 0) this.read();
  }
}

class WriteBackReader extends Reader {
  isWritingBack = false;
  override onMajority() {
    this.isWritingBack = !this.isWritingBack;
    if (this.isWritingBack) this.startRound(this.newest);
    else super.onMajority();
  }
}

function checkRegister(reader: typeof Reader) {
  return check({
    nodes: { writer: Writer, reader, r1: Replica, r2: Replica, r3: Replica },
    linearizable: registerModel(INITIAL.value),
    // With write-backs, there are too many states for a search.
    random: { runs: 2000 },
  });
}

expectFailure(
  "A read returns at once",
  "the operations are linearizable",
  () => checkRegister(Reader),
);
expectPass("A read writes its value back first", () => checkRegister(WriteBackReader));
