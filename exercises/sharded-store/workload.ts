import type { NodeId, Random, ValueDraws } from "@/engine/mod.ts";
import type { Command, Config, GroupId } from "./api.ts";
import type { Cluster } from "./cluster.ts";
import { applyMove, CONTROLLER, type Move } from "./controller.ts";
import { CONFIGS_MAX, WORLD } from "./world.ts";

/** A command of a client or an operator, and the node that gets it. */
export interface Order {
  readonly node: NodeId;
  readonly body: object;
}

/** A key, and the writes that clients choose from. */
interface Key {
  readonly shard: number;
  readonly key: string;
  readonly ops: readonly ("put" | "add")[];
}

/** Draws the commands and moves of one run. Most of them concern the same few shards. */
export class Workload {
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #values: ValueDraws;
  readonly #configs: Config[];
  readonly #keys: Key[] = [];
  readonly #sent: Command[] = [];
  /** True if the numbers are positive and distinct, which makes counterexamples easy to read. */
  readonly #hasPlainNumbers: boolean;

  constructor(cluster: Cluster, random: Random, values: ValueDraws) {
    this.#cluster = cluster;
    this.#random = random;
    this.#values = values;
    this.#configs = [cluster.firstConfig];
    this.#hasPlainNumbers = random.chance(0.7);
    const shards = random.shuffle([...cluster.firstConfig.owners.keys()]);
    for (let count = random.pick([1, 1, 2, 2, 3, 5]); count > 0; count--) {
      const drawn = values.text(WORLD.values.key);
      const key = this.#keys.some(({ key }) => key === drawn) ? `${drawn}-${count}` : drawn;
      const shard = random.chance(0.3) ? shards[0] : shards[this.#keys.length % shards.length];
      this.#keys.push({
        shard,
        key,
        ops: random.pick([["add"], ["add"], ["put"], ["put", "add"]]),
      });
    }
  }

  /** Draws a move with this probability, and otherwise a write, a read or a retry. */
  next(moveShare: number): Order {
    const random = this.#random;
    if (this.canMove && random.chance(moveShare)) return this.drawMove();
    const key = random.pick(this.#keys);
    const isRetry = this.#sent.length > 0 && random.chance(0.25);
    const body = isRetry
      ? random.pick(random.chance(0.5) ? this.#sent : this.#sent.slice(-3))
      : this.#create(random.chance(0.45) ? "get" : random.pick(key.ops), key);
    return { node: this.#guessOwner(body.shard), body };
  }

  get canMove(): boolean {
    return this.#configs.length <= CONFIGS_MAX;
  }

  drawMove(): Order {
    return this.#publish(this.#drawOwners());
  }

  /** Moves the shard of one of the keys, and returns its old and its new owner. */
  drawHandover(): { order: Order; groups: GroupId[] } {
    const { shard } = this.#random.pick(this.#keys);
    const from = this.#configs.at(-1)!.owners[shard];
    const to = this.#random.pick(this.#cluster.groups.filter((group) => group !== from));
    return { order: this.#publish({ [shard]: to }), groups: [from, to] };
  }

  /** Returns to the owners before the last move. A second call repeats that move. */
  moveBack(): Order {
    return this.#publish({ ...this.#configs.at(-2)!.owners });
  }

  /** Sends the last few unanswered writes again, to all groups but their owners. */
  retryElsewhere(answeredIds: ReadonlySet<string>): Order[] {
    const open = this.#sent.filter(({ op, id }) => op !== "get" && !answeredIds.has(id)).slice(-4);
    return open.map((body) => this.#toOwner(body)).flatMap(({ node: owner, body }) =>
      this.#cluster.groups.filter((node) => node !== owner).map((node) => ({ node, body }))
    );
  }

  /** Sends the first write and a few other commands again, to their owners. */
  retrySome(): Order[] {
    const writes = this.#sent.filter(({ op }) => op !== "get");
    const chosen = [...writes.slice(0, 1), ...this.#random.shuffle(this.#sent).slice(0, 5)];
    return [...new Set(chosen)].map((body) => this.#toOwner(body));
  }

  /** Reads every key at its owner. */
  readAll(): Order[] {
    return this.#keys.map((key) => this.#toOwner(this.#create("get", key)));
  }

  /** Writes every key at its owner. */
  writeAll(): Order[] {
    return this.#keys.map((key) => this.#toOwner(this.#create(this.#random.pick(key.ops), key)));
  }

  /** Reads one key at every group. */
  readEverywhere(): Order[] {
    const key = this.#random.pick(this.#keys);
    return this.#cluster.groups.map((node) => ({ node, body: this.#create("get", key) }));
  }

  #publish(to: Move["to"]): Order {
    const body: Move = { op: "move", to };
    this.#configs.push(applyMove(this.#configs.at(-1)!, body));
    return { node: CONTROLLER, body };
  }

  #drawOwners(): Move["to"] {
    const random = this.#random;
    const { groups } = this.#cluster;
    const { owners } = this.#configs.at(-1)!;
    const { shard } = random.pick(this.#keys);
    const other = random.pick(groups.filter((group) => group !== owners[shard]));
    const kind = random.between(0, 9);
    if (kind < 6) return { [shard]: other };
    if (kind === 6) return { [random.between(0, owners.length - 1)]: other };
    if (kind === 7) return { ...owners.map(() => random.pick(groups)) };
    // Two groups swap all their shards, or one of them leaves.
    const next = new Map([[owners[shard], other]]);
    if (kind === 8) next.set(other, owners[shard]);
    return { ...owners.map((owner) => next.get(owner) ?? owner) };
  }

  /** Picks a group like a client whose configuration may be out of date. */
  #guessOwner(shard: number): GroupId {
    const random = this.#random;
    if (random.chance(0.1)) return random.pick(this.#cluster.groups);
    const age = random.pick([0, 0, 0, 0, 1, 1, 2]);
    return this.#configs[Math.max(0, this.#configs.length - 1 - age)].owners[shard];
  }

  #toOwner(body: Command): Order {
    return { node: this.#configs.at(-1)!.owners[body.shard], body };
  }

  #create(op: Command["op"], { shard, key }: Key): Command {
    const id = this.#values.text(WORLD.values.id);
    const number = this.#hasPlainNumbers
      ? this.#sent.length + 1
      : this.#values.number(WORLD.values.number);
    const command: Command = op === "get"
      ? { id, op, shard, key }
      : op === "put"
      ? { id, op, shard, key, value: number }
      : { id, op, shard, key, amount: number };
    this.#sent.push(command);
    return command;
  }
}
