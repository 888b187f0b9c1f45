import type { NodeId, Random, ValueDraws } from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import { WORLD } from "./world.ts";

type Op = Command["op"];

/** Each run draws its operations from one of these lists. */
const MIXES: readonly (readonly Op[])[] = [
  ["append"],
  ["append", "get"],
  ["append", "append", "get"],
  ["put", "put", "get"],
  ["put", "append", "append", "get"],
];

/** Number of keys that clients read at the end of a run. */
const LAST_READS_MAX = 3;
/** Limits the copies of an open command, since a correct server may work through all of them. */
const ATTEMPTS_MAX = 2;

/** The clients' commands in one run. Keeps their backlog within the world's limit. */
export class Workload {
  readonly sent: Command[] = [];
  /** By id. */
  readonly open = new Map<string, Command>();
  readonly keys: readonly string[];
  readonly #random: Random;
  readonly #values: ValueDraws;
  readonly #ops: readonly Op[];
  /** True if the values are distinct and not empty, so that every write leaves a trace. */
  readonly #hasPlainValues: boolean;
  /** By id of an open command: the servers that got it, once for each attempt. */
  readonly #attempts = new Map<string, NodeId[]>();

  constructor(random: Random, values: ValueDraws, keyCount: number) {
    this.#random = random;
    this.#values = values;
    this.#ops = random.pick(MIXES);
    this.keys = Array.from({ length: keyCount }, () => values.text(WORLD.values.key));
    this.#hasPlainValues = random.chance(0.6);
  }

  /** True if the backlog has only room for the last reads. */
  get isFull(): boolean {
    return this.room <= LAST_READS_MAX;
  }

  /** Number of commands that may still be opened. */
  get room(): number {
    return WORLD.commands.backlogMax - this.open.size;
  }

  /** Returns a new command, or a retry. Undefined if the server has had enough attempts. */
  draw(server: NodeId, retryShare: number): Command | undefined {
    const random = this.#random;
    const { isFull } = this;
    if (!isFull && (this.sent.length === 0 || !random.chance(retryShare))) {
      return this.create(random.pick(this.#ops));
    }
    const retriesOpen = isFull || (this.open.size > 0 && random.chance(0.5));
    const command = random.pick(retriesOpen ? [...this.open.values()] : this.sent);
    return this.mayAsk(server, command) ? command : undefined;
  }

  mayAsk(server: NodeId, { id }: Command): boolean {
    return (this.#attempts.get(id) ?? []).filter((each) => each === server).length < ATTEMPTS_MAX;
  }

  create(op: Op, key = this.#random.pick(this.keys), value?: string): Command {
    const id = this.#values.text(WORLD.values.id);
    const command: Command = op === "get"
      ? { id, op, key }
      : { id, op, key, value: value ?? this.#drawValue() };
    this.sent.push(command);
    return command;
  }

  /** Returns a read of each of the first few keys, as far as the backlog has room. */
  createReads(): Command[] {
    const count = Math.min(LAST_READS_MAX, this.room);
    return [...new Set(this.keys)].slice(0, count).map((key) => this.create("get", key));
  }

  /** Returns the commands for a recovered store. One kind may be stuck while the others work. */
  createLastCommands(): Command[] {
    const random = this.#random;
    if (random.chance(0.25)) return this.createReads();
    const ops: Op[] = [random.pick(["put", "append"]), "get", random.pick(this.#ops)];
    const count = Math.min(this.room, random.between(1, ops.length));
    return random.shuffle(ops.slice(0, count)).map((op) => this.create(op));
  }

  /** Returns the open commands and a few answered ones, as far as the backlog has room. */
  listRetries(): Command[] {
    const first = this.sent.find(({ op }) => op !== "get");
    const answered = [...first ? [first] : [], ...this.#random.shuffle(this.sent).slice(0, 2)];
    return [...new Set([...this.open.values(), ...answered])]
      .slice(0, Math.max(this.open.size, WORLD.commands.backlogMax - LAST_READS_MAX));
  }

  recordAttempt(server: NodeId, command: Command): void {
    this.open.set(command.id, command);
    const servers = this.#attempts.get(command.id);
    if (servers === undefined) this.#attempts.set(command.id, [server]);
    else servers.push(server);
  }

  recordAnswer(id: string): void {
    this.open.delete(id);
    this.#attempts.delete(id);
  }

  /** Lets the clients try again. A server may drop commands until its view is acknowledged. */
  renewAttempts(): void {
    this.#attempts.clear();
  }

  #drawValue(): string {
    if (this.#hasPlainValues) return `+${this.sent.length + 1}`;
    return this.#random.chance(0.2) ? "" : this.#values.text(WORLD.values.value);
  }
}
