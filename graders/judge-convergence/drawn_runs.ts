// hidden: truthlab-hidden-7f3a
import {
  type Command,
  type Context,
  type Node,
  type NodeId,
  planSwarm,
  type SwarmSetup,
} from "@/engine/mod.ts";
import { createUnluckyClients, planLongRun, spawnWatched } from "@/lib/judging/mod.ts";
import type { Update } from "@/exercises/judge-convergence/replica.ts";
import { readEvent } from "@/exercises/judge-convergence/replicas.ts";
import { WORLD } from "@/exercises/judge-convergence/world.ts";

type Mistake = (items: readonly string[]) => readonly string[];

/** Ways to show a list that is almost right. */
const MISTAKES: readonly Mistake[] = [
  () => [],
  (items) => items.slice(1),
  (items) => items.slice(0, -1),
  (items) => [...items, "water"],
  (items) => [...items, ...items.slice(-1)],
  (items) => items.map((item, index) => index === items.length >> 1 ? `${item}0` : item),
  // Keeps the length, and the set of items if one of them is listed twice.
  (items) => {
    const place = Math.max(0, items.findIndex((item, index) => item === items[index + 1]));
    return items.map((item, index) =>
      index === place ? items.find((each) => each !== item) ?? item : item
    );
  },
  (items) => items.length < 2 ? items : [items[0] + items[1], ...items.slice(2)],
];

/** How the phones of one run behave. Only the mistake can break the promise. */
interface Habits {
  readonly mistake: Mistake;
  /** The phone that makes the mistake after an unlucky update. */
  readonly victim: NodeId;
  /** True if the victim also makes it right after it starts. */
  readonly startsWrong: boolean;
  /** True if the victim handles updates only when no more arrive, long after the others. */
  readonly lags: boolean;
  /** True if an item is listed as often as it was added and not removed. */
  readonly countsItems: boolean;
  readonly shows: "each update" | "each update twice" | "every other update";
}

type Change = Pick<Update, "type" | "id" | "op" | "item"> & { readonly isUnlucky: boolean };

const QUIET_MS = 70;

/** A phone that counts the additions and removals of each item, so their order does not matter. */
class DrawnReplica implements Node {
  private readonly ids: string[] = [];
  private readonly counts = new Map<string, number>();
  private readonly waiting: Change[] = [];

  constructor(private readonly context: Context, private readonly habits: Habits) {}

  onStart(): void {
    let saved;
    while ((saved = this.context.load(`${this.ids.length}`))) this.count(saved as Change);
    this.show(false);
    if (this.habits.startsWrong) this.context.setTimer("show", 0);
  }

  onCommand({ id, client, body }: Command): void {
    const { op, item }: Pick<Update, "op" | "item"> = body;
    const change = { type: `${op} ${item}`, id, op, item, isUnlucky: client === "unlucky" };
    this.receive(change);
    for (const peer of this.context.peers) this.context.send(peer, change);
  }

  onMessage(_from: NodeId, change: Change): void {
    if (!this.habits.lags || this.context.id !== this.habits.victim) return this.receive(change);
    this.waiting.push(change);
    this.context.setTimer("catch up", QUIET_MS);
  }

  onTimer(name: string): void {
    if (name === "show") return this.show(true);
    for (const change of this.waiting.splice(0)) this.receive(change);
  }

  private receive(change: Change): void {
    if (!this.ids.includes(change.id)) {
      this.context.save(`${this.ids.length}`, change);
      this.count(change);
    }
    const { shows } = this.habits;
    if (shows === "each update twice") this.show(false);
    if (shows !== "every other update" || this.ids.length % 2 === 0) this.show(change.isUnlucky);
  }

  private count({ id, op, item }: Change): void {
    this.ids.push(id);
    this.counts.set(item, (this.counts.get(item) ?? 0) + (op === "add" ? 1 : -1));
  }

  private show(isUnlucky: boolean): void {
    const { mistake, victim, countsItems } = this.habits;
    const items: string[] = [];
    for (const [item, count] of this.counts) {
      for (let left = Math.min(count, countsItems ? 3 : 1); left > 0; left--) items.push(item);
    }
    items.sort();
    const isWrong = isUnlucky && this.context.id === victim;
    const shown = isWrong ? mistake(items).toSorted() : items;
    this.context.note("shows", { items: shown, updates: this.ids });
  }
}

export const swarmPlan = planSwarm(WORLD, {
  work: 30_000,
  setUp(nodes, random) {
    const habits: Habits = {
      mistake: random.pick(MISTAKES),
      victim: random.pick(nodes),
      startsWrong: random.chance(0.1),
      lags: random.chance(0.4),
      countsItems: random.chance(0.5),
      shows: random.pick(["each update", "each update", "each update twice", "every other update"]),
    };
    return { nodes, habits, spawn: spawnPhones(habits) };
  },
  createClients(context) {
    const { scenario: { nodes, habits: { lags, victim } }, random, values, pickNode } = context;
    // A phone that lags can only have the earlier updates of another if it has none of its own.
    const authors = nodes.filter((node) => !lags || node !== victim).slice(random.between(0, 1));
    const removalShare = random.pick([0, 0.2, 0.5]);
    return createUnluckyClients(context, ({ isUnlucky }) => ({
      node: pickNode(authors),
      id: values.text(WORLD.values.id),
      client: isUnlucky ? "unlucky" : "user",
      body: {
        op: random.chance(removalShare) ? "remove" : "add",
        item: values.text(WORLD.values.item),
      },
    }));
  },
});

export const longRunPlan = planLongRun(
  "a phone that is far behind",
  {
    nodes: ["n1", "n2", "n3"],
    spawn: spawnPhones({
      mistake: () => [],
      victim: "n3",
      startsWrong: false,
      lags: true,
      countsItems: false,
      shows: "each update",
    }),
  },
  Array.from({ length: WORLD.commands.countMax }, (_, index) => ({
    node: "n1",
    client: index === 0 ? "unlucky" : "user",
    body: { op: "add", item: "milk" },
  })),
);

/**
 * A correct run whose sets of updates differ only in the oldest one, or in the newest. The ids are in
 * order as texts, too.
 */
export const slowUpdatePlan = planLongRun(
  "one update is on its way during many others",
  {
    nodes: ["n1", "n2", "n3"],
    faults: { links: { "n1>n3": { delayMs: [2_000, 2_000] } } },
    spawn: spawnPhones({
      mistake: (items) => items,
      victim: "n3",
      startsWrong: false,
      lags: false,
      countsItems: false,
      shows: "each update",
    }),
  },
  Array.from({ length: WORLD.commands.countMax }, (_, index) => ({
    node: index === 0 ? "n1" : "n2",
    id: `${100 + index}`,
    client: "user",
    body: index === 0
      ? { op: "add", item: "eggs" }
      : { op: index % 2 ? "add" : "remove", item: "milk" },
  })),
);

function spawnPhones(habits: Habits): SwarmSetup["spawn"] {
  return spawnWatched(readEvent, (context) => new DrawnReplica(context, habits));
}
