// hidden: truthlab-hidden-7f3a
import {
  type Command,
  type Context,
  type Node,
  type NodeId,
  type Plan,
  planSwarm,
  type SwarmSetup,
} from "@/engine/mod.ts";
import { createUnluckyClients, planLongRun, spawnWatched } from "@/lib/judging/mod.ts";
import { readEvent } from "@/exercises/judge-payments/payments.ts";
import { BANK_ID, type Message, type Order } from "@/exercises/judge-payments/programs.ts";
import { WORLD } from "@/exercises/judge-payments/world.ts";

const MISTAKES = [
  "confirms at once",
  "confirms after a timeout",
  "confirms an older order",
  "answers without a charge",
  "charges every request",
  "charges twice at once",
  "charges an older order",
  "charges the first order",
] as const;

/** How the programs of one run behave. Only the mistake can break a promise. */
interface Habits {
  readonly mistake: typeof MISTAKES[number];
  /** Returns the number of an order that is at most as new as this one. */
  readonly findOlder: (number: number) => number;
  /** After each order with a multiple of this number, a shop asks about an older one again. */
  readonly auditInterval: number;
  readonly confirms: "once" | "each answer" | "never";
  /** Time for which the bank collects requests, to handle the newest first. 0 if it does not. */
  readonly batchMs: number;
}

type Request = Message & { readonly isUnlucky: boolean };

const TIMEOUT_MS = 40;

/** A shop that repeats a request once, and then gives up. */
class DrawnShop implements Node {
  private readonly open = new Map<number, Request>();

  constructor(private readonly context: Context, private readonly habits: Habits) {}

  onCommand({ client, body }: Command): void {
    const { context, habits: { mistake, findOlder, auditInterval } } = this;
    const order: Order = { shop: context.id, ...body as Omit<Order, "shop"> };
    const request: Request = { type: "request", order, isUnlucky: client === "unlucky" };
    context.save(`${order.number}`, order);
    this.open.set(order.number, request);
    context.send(BANK_ID, request);
    context.setTimer(`${order.number}`, TIMEOUT_MS);
    if (request.isUnlucky && mistake === "confirms at once") context.note("confirms", order);
    const older = context.load(`${findOlder(order.number)}`);
    if (older === undefined) return;
    if (request.isUnlucky && mistake === "confirms an older order") context.note("confirms", older);
    if (order.number % auditInterval === 0) context.send(BANK_ID, { ...request, order: older });
  }

  onTimer(name: string): void {
    const request = this.open.get(Number(name))!;
    if (request.isUnlucky && this.habits.mistake === "confirms after a timeout") {
      this.context.note("confirms", request.order);
    } else this.context.send(BANK_ID, request);
  }

  onMessage(_bank: NodeId, { order }: Message): void {
    const { confirms } = this.habits;
    const wasOpen = this.open.delete(order.number);
    this.context.clearTimer(`${order.number}`);
    if (confirms === "each answer" || confirms === "once" && wasOpen) {
      this.context.note("confirms", order);
    }
  }
}

class DrawnBank implements Node {
  private readonly waiting: Request[] = [];

  constructor(private readonly context: Context, private readonly habits: Habits) {}

  onMessage(_shop: NodeId, request: Request): void {
    const { batchMs } = this.habits;
    if (batchMs === 0) return this.answer(request);
    if (this.waiting.push(request) === 1) this.context.setTimer("batch", batchMs);
  }

  onTimer(): void {
    for (const request of this.waiting.splice(0).reverse()) this.answer(request);
  }

  private answer({ order, isUnlucky }: Request): void {
    const mistake = isUnlucky ? this.habits.mistake : undefined;
    const findCharged = (number: number) =>
      this.context.load(`${order.shop} ${number}`) as Order | undefined;
    const isDue = findCharged(order.number) === undefined || mistake === "charges every request";
    if (isDue && mistake !== "answers without a charge") this.charge(order);
    if (mistake === "charges twice at once") this.charge(order);
    if (mistake === "charges the first order") this.charge(findCharged(1));
    if (mistake === "charges an older order") {
      this.charge(findCharged(this.habits.findOlder(order.number)));
    }
    this.context.send(order.shop, { type: "answer", order });
  }

  private charge(order: Order | undefined): void {
    if (order === undefined) return;
    this.context.save(`${order.shop} ${order.number}`, order);
    this.context.note("charges", order);
  }
}

const OLDER_NUMBERS: readonly Habits["findOlder"][] = [
  () => 1,
  (number) => number - 1,
  (number) => Math.ceil(number / 2),
];

export const swarmPlan = planSwarm(WORLD, {
  work: 24_000,
  setUp(nodes, random) {
    const habits: Habits = {
      mistake: random.pick(MISTAKES),
      findOlder: random.pick(OLDER_NUMBERS),
      auditInterval: random.pick([Infinity, Infinity, 2, 7, 60]),
      confirms: random.pick(["once", "once", "each answer", "each answer", "never"]),
      batchMs: random.chance(0.3) ? 15 : 0,
    };
    return {
      // Without a separator, order 11 of n2 looks like order 1 of n21.
      nodes: nodes.map((node) => node === "n11" ? "n21" : node),
      spawn: spawnPrograms(habits),
    };
  },
  createClients(context) {
    const { scenario, random, values } = context;
    const shops = scenario.nodes.filter((node) => node !== BANK_ID);
    const counts = [0, 0];
    const firstShopsShare = random.pick([0.05, 0.5, 0.5, 0.95]);
    return createUnluckyClients(context, ({ isUnlucky }) => {
      const shop = random.chance(firstShopsShare) ? 0 : 1;
      const body = { number: ++counts[shop], cents: values.number(WORLD.values.cents) };
      return { node: shops[shop], client: isUnlucky ? "unlucky" : "customer", body };
    });
  },
});

export const longRunPlans = [
  planManyOrders("many orders, and the first one again", WORLD.commands.countMax, {
    mistake: "charges the first order",
    batchMs: 0,
  }),
  planManyOrders("many orders, and the last one twice", WORLD.commands.countMax, {
    mistake: "charges twice at once",
    batchMs: 0,
  }),
  // All orders are open at once, and the oldest have to wait longest.
  planManyOrders("many orders, charged in reverse", 1, {
    mistake: "answers without a charge",
    batchMs: 4_000,
  }),
];

function planManyOrders(
  name: string,
  unluckyNumber: number,
  habits: Pick<Habits, "mistake" | "batchMs">,
): Plan {
  const spawn = spawnPrograms({
    ...habits,
    findOlder: () => 1,
    auditInterval: Infinity,
    confirms: "once",
  });
  return planLongRun(
    name,
    { nodes: [BANK_ID, "n2", "n3"], spawn },
    Array.from({ length: WORLD.commands.countMax }, (_, index) => ({
      node: "n2",
      client: index + 1 === unluckyNumber ? "unlucky" : "customer",
      body: { number: index + 1, cents: 500 },
    })),
  );
}

function spawnPrograms(habits: Habits): SwarmSetup["spawn"] {
  return spawnWatched(
    readEvent,
    (context) => new (context.id === BANK_ID ? DrawnBank : DrawnShop)(context, habits),
  );
}
