// hidden: truthlab-hidden-7f3a
import {
  type FaultProfile,
  type NodeId,
  type Plan,
  type PlannedCommand,
  planWalks,
  type Random,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import { EXPORTS, WATCHED_PROFILE } from "@/lib/judging/mod.ts";
import { createCheck, createPaymentScenario } from "@/exercises/judge-payments/payments.ts";
import {
  Bank,
  ForgetfulBank,
  HastyShop,
  type Message,
  type Order,
  Shop,
} from "@/exercises/judge-payments/programs.ts";
import { WORLD } from "@/exercises/judge-payments/world.ts";
import { longRunPlans, swarmPlan } from "./drawn_runs.ts";

// ---- Other programs ---------------------------------------------------------------------------

/** Forgets in a crash what it has charged. */
class BankWithoutDisk extends Bank {
  protected override load(): readonly Order[] {
    return [];
  }
}

/** Remembers only the last order that it has charged. */
class BankWithShortMemory extends Bank {
  protected override charge(order: Order): void {
    this.charged = [];
    super.charge(order);
  }
}

/** Treats orders of two shops with the same number as one, and charges only the first. */
class BankByNumber extends Bank {
  protected override isSameOrder(one: Order, other: Order): boolean {
    return one.number === other.number;
  }
}

/** Treats orders of a shop with the same price as one, and charges only the first. */
class BankByPrice extends Bank {
  protected override isSameOrder(one: Order, other: Order): boolean {
    return one.shop === other.shop && one.cents === other.cents;
  }
}

/** A correct shop that confirms an order again if the bank's answer arrives again. */
class EagerShop extends Shop {
  override onMessage(bank: NodeId, message: Message): void {
    super.onMessage(bank, message);
    this.context.note("confirms", message.order);
  }
}

// ---- Runs -------------------------------------------------------------------------------------

/** A walk would put off the orders of a shop that is down or paused, and mix up their numbers. */
const FAULTS: FaultProfile = { ...WATCHED_PROFILE, crashRate: 0, pauseRate: 0, duplication: 0.15 };

const BUSY_SCENARIO_OPTIONS: Partial<Scenario> = {
  faults: FAULTS,
  stepsMax: 120,
  commands: (random: Random): PlannedCommand[] =>
    ["n2", "n3"].flatMap((node) =>
      [1, 2, 3].map((number) => ({
        atMs: 100 * number + random.between(0, 90),
        node,
        command: {
          id: `${node} ${number}`,
          client: "customer",
          body: { number, cents: random.pick([500, 900]) } as never,
        },
      }))
    ),
};

type Programs = Parameters<typeof createPaymentScenario>[0];

function createRandomPlan(name: string, programs: Programs = {}): Plan {
  return planWalks(name, createPaymentScenario(programs, BUSY_SCENARIO_OPTIONS), 8);
}

function createScriptedPlan(name: string, programs: Programs, script: string): Plan {
  return scriptedPlan(name, createPaymentScenario(programs), script);
}

const FIRST_ORDER = `{"number":1,"cents":500}`;
const SECOND_ORDER = `{"number":2,"cents":500}`;

/** The first request arrives at the bank again after the order has been confirmed. */
const LATE_REQUEST_SCRIPT = `
  command n2 ${FIRST_ORDER}
  duplicate n2>n1
  deliver n2>n1
  deliver n1>n2
  command n2 ${SECOND_ORDER}
  deliver n2>n1 all
`;

const LATE_REQUEST_AFTER_OTHERS_SCRIPT = `
  command n2 ${FIRST_ORDER}
  duplicate n2>n1
  deliver n2>n1
  deliver n1>n2
  command n3 ${FIRST_ORDER}
  deliver n3>n1
  deliver n2>n1
  # @expect n1 note {"label":"your monitor says"}
`;

const CRASH_SCRIPT = `
  command n2 ${FIRST_ORDER}
  deliver n2>n1
  crash n1
  restart n1
  timeout n2
  deliver n2>n1
  # @expect n1 note {"label":"your monitor says"}
`;

/** One order has many requests and answers before the bank crashes and gets another. */
const MANY_REPEATS_SCRIPT = `
  command n2 ${FIRST_ORDER}
  ${"duplicate n2>n1\ndeliver n2>n1\n".repeat(130)}
  deliver n1>n2 all
  crash n1
  restart n1
  deliver n2>n1
  # @expect n1 note {"label":"your monitor says"}
`;

const ONE_ORDER_EACH_SCRIPT = `
  command n2 ${FIRST_ORDER}
  command n3 ${FIRST_ORDER}
  deliver all
`;

const SAME_PRICE_SCRIPT = `
  command n2 ${FIRST_ORDER}
  deliver all
  command n2 ${SECOND_ORDER}
  deliver all
`;

/**
 * Each check has a run with a broken promise, so a monitor that never reports anything gets no
 * points.
 */
export const suite: Suite = {
  slug: "judge-payments",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "two-shops": "two first orders, and a correct bank",
      "after-a-crash": "a bank without a disk",
    },
    safetyRules: "all",
  },
  checks: [
    createCheck(
      "two-shops",
      "The monitor distinguishes orders of two shops with the same number.",
      [
        createScriptedPlan("two first orders, and a correct bank", {}, ONE_ORDER_EACH_SCRIPT),
        createScriptedPlan(
          "two first orders, and one charge",
          { bank: BankByNumber },
          ONE_ORDER_EACH_SCRIPT,
        ),
      ],
    ),
    createCheck("same-price", "The monitor distinguishes orders with the same price.", [
      createScriptedPlan("two orders at one price, and a correct bank", {}, SAME_PRICE_SCRIPT),
      createScriptedPlan(
        "two orders at one price, and one charge",
        { bank: BankByPrice },
        SAME_PRICE_SCRIPT,
      ),
    ]),
    createCheck(
      "retries",
      "The monitor distinguishes retries and other correct behavior from broken promises.",
      [
        createScriptedPlan("a late request, and a correct bank", {}, LATE_REQUEST_SCRIPT),
        createScriptedPlan(
          "a late request, and a bank without memory",
          { bank: ForgetfulBank },
          LATE_REQUEST_SCRIPT,
        ),
        createRandomPlan("correct programs"),
        createScriptedPlan(
          "one order, and many retries",
          { shop: EagerShop, bank: BankWithoutDisk },
          MANY_REPEATS_SCRIPT,
        ),
        ...longRunPlans,
        swarmPlan,
      ],
    ),
    createCheck(
      "confirmed-again",
      "The monitor distinguishes a second confirmation from a second charge.",
      [
        createRandomPlan("confirmed again", { shop: EagerShop }),
        createRandomPlan("confirmed and charged again", { shop: EagerShop, bank: ForgetfulBank }),
      ],
    ),
    createCheck("every-request", "The monitor reports a bank that charges every request.", [
      createRandomPlan("every request is charged", { bank: ForgetfulBank }),
    ]),
    createCheck(
      "after-a-crash",
      "The monitor reports a bank that forgets in a crash what it charged.",
      [
        createScriptedPlan("a bank without a disk", { bank: BankWithoutDisk }, CRASH_SCRIPT),
      ],
    ),
    createCheck("late-request", "The monitor reports a second charge after the confirmation.", [
      createScriptedPlan(
        "a short memory",
        { bank: BankWithShortMemory },
        LATE_REQUEST_AFTER_OTHERS_SCRIPT,
      ),
    ]),
    createCheck("too-early", "The monitor reports a shop that confirms an order too early.", [
      createRandomPlan("hasty shops", { shop: HastyShop }),
    ]),
  ],
};
