// hidden: truthlab-hidden-7f3a
import {
  type FaultProfile,
  type Plan,
  type PlannedCommand,
  planWalks,
  type Random,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import { EXPORTS, WATCHED_PROFILE } from "@/lib/judging/mod.ts";
import {
  ArrivalOrderReplica,
  RepeatingReplica,
  Replica,
  type Update,
} from "@/exercises/judge-convergence/replica.ts";
import { createCheck, createReplicaScenario } from "@/exercises/judge-convergence/replicas.ts";
import { WORLD } from "@/exercises/judge-convergence/world.ts";
import { longRunPlan, slowUpdatePlan, swarmPlan } from "./drawn_runs.ts";

// ---- Other programs ---------------------------------------------------------------------------

/** A replica with a mistake: it applies updates with equal timestamps in order of arrival. */
class TiesByArrivalReplica extends Replica {
  protected override sort(): readonly Update[] {
    return this.updates.toSorted((one, other) => one.time - other.time);
  }
}

/** A replica with a mistake: it applies its own updates after all others. */
class OwnUpdatesLastReplica extends Replica {
  protected override sort(): readonly Update[] {
    const isOwn = ({ node }: Update) => node === this.context.id;
    return [...super.sort()].sort((one, other) => Number(isOwn(one)) - Number(isOwn(other)));
  }
}

/** A replica with a mistake: after a crash, earlier removals no longer count. */
class ForgetfulReplica extends Replica {
  private readonly loaded = this.updates.length;

  protected override sort(): readonly Update[] {
    const loadedUpdates = this.updates.slice(0, this.loaded);
    return super.sort().filter((update) => update.op === "add" || !loadedUpdates.includes(update));
  }
}

/** A correct program with another rule: an item that anybody has removed is gone for good. */
class RemoveWinsReplica extends Replica {
  protected override sort(): readonly Update[] {
    const isRemoval = ({ op }: Update) => op === "remove";
    return this.updates.toSorted((one, other) => Number(isRemoval(one)) - Number(isRemoval(other)));
  }
}

/** A correct program that shows its list again when a message arrives again. */
class EagerReplica extends Replica {
  protected override receive(update: Update): void {
    const isKnown = this.updates.some(({ id }) => id === update.id);
    if (isKnown) this.showList();
    else super.receive(update);
  }
}

// ---- Runs -------------------------------------------------------------------------------------

const FAULTS: FaultProfile = { ...WATCHED_PROFILE, crashRate: 15, duplication: 0.15 };

const ITEMS = ["eggs", "milk", "tea"];

const BUSY_SCENARIO_OPTIONS: Partial<Scenario> = {
  faults: FAULTS,
  commands: (random: Random): PlannedCommand[] =>
    Array.from({ length: 8 }, (_, index) => ({
      atMs: random.between(0, 200),
      command: {
        id: `u${index + 1}`,
        client: "user",
        body: { op: random.pick(["add", "add", "remove"]), item: random.pick(ITEMS) } as never,
      },
    })),
};

function createRandomPlan(name: string, Program: typeof Replica, runs = 10): Plan {
  return planWalks(name, createReplicaScenario(Program, BUSY_SCENARIO_OPTIONS), runs);
}

function createScriptedPlan(name: string, Program: typeof Replica, script: string): Plan {
  return scriptedPlan(name, createReplicaScenario(Program), script);
}

const ownUpdatesWinPlan = createRandomPlan("own updates win", OwnUpdatesLastReplica);

const ADD_MILK = `{"op":"add","item":"milk"}`;
const REMOVE_MILK = `{"op":"remove","item":"milk"}`;

/** n1 and n2 always have the same number of updates, but never the same ones. */
const sameNumberPlan = createScriptedPlan(
  "as many updates, but others",
  Replica,
  `
  command n1 ${ADD_MILK}
  command n2 {"op":"add","item":"eggs"}
  command n1 {"op":"add","item":"tea"}
  command n2 ${REMOVE_MILK}
  `,
);

/** n2 and n3 both get n1's second update last, but only n2 has the first one. */
const sameNewestPlan = createScriptedPlan(
  "the same newest update",
  Replica,
  `
  command n1 ${ADD_MILK}
  deliver n1>n2
  drop n1>n3
  command n1 {"op":"add","item":"tea"}
  deliver n1>n2
  deliver n1>n3
  `,
);

/** Both end with one item: n1 with eggs, and n2 with milk. */
const sameLengthPlan = createScriptedPlan(
  "lists of the same length",
  ArrivalOrderReplica,
  `
  command n1 ${ADD_MILK}
  command n1 {"op":"remove","item":"eggs"}
  command n2 ${REMOVE_MILK}
  command n2 {"op":"add","item":"eggs"}
  deliver all
  # @expect n1 note {"label":"your monitor says"}
  `,
);

/** n1 gets a third update before n2 gets the second one. */
const laterUpdatesPlan = createScriptedPlan(
  "a node that has moved on",
  ArrivalOrderReplica,
  `
  command n1 ${ADD_MILK}
  command n2 ${REMOVE_MILK}
  deliver n2>n1
  command n1 {"op":"add","item":"tea"}
  deliver n1>n2
  # @expect n2 note {"label":"your monitor says"}
  `,
);

const crashPlan = createScriptedPlan(
  "a removal is forgotten",
  ForgetfulReplica,
  `
  command n1 ${ADD_MILK}
  command n1 ${REMOVE_MILK}
  crash n1
  restart n1
  # @expect n1 note {"label":"your monitor says"}
  `,
);

/** After the crash, the list is empty, although it should contain milk. */
const emptyAfterCrashPlan = createScriptedPlan(
  "a list is empty after a crash",
  class extends Replica {
    private readonly loaded = this.updates.length;

    protected override sort(): readonly Update[] {
      return super.sort().slice(this.loaded);
    }
  },
  `
  command n1 ${ADD_MILK}
  crash n1
  restart n1
  # @expect n1 note {"label":"your monitor says"}
  `,
);

/**
 * Each check has a run with a broken promise, so a monitor that never reports anything gets no
 * points.
 */
export const suite: Suite = {
  slug: "judge-convergence",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "same-number": "as many updates, but others",
      "other-order": "lists of the same length",
    },
    safetyRules: "all",
  },
  checks: [
    createCheck(
      "on-its-way",
      "The monitor distinguishes lists that differ for a while from a contradiction.",
      [
        createRandomPlan("updates on their way", Replica),
        laterUpdatesPlan,
        slowUpdatePlan,
        longRunPlan,
        swarmPlan,
      ],
    ),
    createCheck(
      "same-number",
      "The monitor distinguishes the same number of updates from the same updates.",
      [
        sameNumberPlan,
        laterUpdatesPlan,
      ],
    ),
    createCheck(
      "same-newest",
      "The monitor distinguishes the same newest update from the same updates.",
      [
        sameNewestPlan,
        laterUpdatesPlan,
      ],
    ),
    createCheck("other-rules", "The monitor accepts every rule, but only if all nodes follow it.", [
      createRandomPlan("removals win", RemoveWinsReplica),
      createRandomPlan("lists shown again", EagerReplica),
      ownUpdatesWinPlan,
    ]),
    createCheck(
      "other-order",
      "The monitor reports nodes whose lists depend on the order of arrival.",
      [
        sameLengthPlan,
        createRandomPlan("in order of arrival", ArrivalOrderReplica),
      ],
    ),
    createCheck("ties", "The monitor reports nodes that disagree on simultaneous updates only.", [
      createRandomPlan("ties by arrival", TiesByArrivalReplica),
      ownUpdatesWinPlan,
    ]),
    createCheck("duplicates", "The monitor reports a node that carries out an update again.", [
      createRandomPlan("updates repeated", RepeatingReplica),
    ]),
    createCheck("earlier", "The monitor reports a list that contradicts one from the past.", [
      laterUpdatesPlan,
    ]),
    createCheck(
      "after-a-crash",
      "The monitor reports a node that shows another list after a crash.",
      [
        crashPlan,
        emptyAfterCrashPlan,
      ],
    ),
  ],
};
