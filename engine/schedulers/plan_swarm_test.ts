import { deepEqual, equal, ok } from "node:assert/strict";
import { RunMeter } from "@/tools/gate/run_meter.ts";
import { listPlans } from "../check_plans.ts";
import { reproduceFailure } from "../counterexamples/reproduce_failure.ts";
import type { DeclaredWorld, Fault } from "../declared_world.ts";
import { allDoneWithin, type OpenTask } from "../monitors/all_done.ts";
import { runSuite } from "../run_suite.ts";
import type { MonitorFactory, RunContext, Suite } from "../suite.ts";
import type { Command, Context, Node, Observation } from "../types.ts";
import { LimitExceededError } from "../world/guest.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { planSwarm } from "./plan_swarm.ts";
import { replayScenario } from "./run_scenario.ts";

const WORLD = {
  nodes: { min: 2, usual: 3, max: 9 },
  faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "torn crash"],
  commands: { what: "orders", countMax: 200, backlogMax: 4 },
  values: { name: { what: "names", stem: "A", isUnique: true } },
} as const satisfies DeclaredWorld;

/** Sends each command to its first peer until that answers. Notes "bug" where a test says so. */
class Sender implements Node {
  readonly tries = new Map<string, number>();
  readonly names: string[] = [];

  constructor(readonly context: Context, readonly isBug: (sender: Sender) => boolean) {}

  onCommand({ id, body }: Command) {
    this.names.push(body);
    this.onTimer(id);
  }

  onTimer(id: string) {
    this.tries.set(id, (this.tries.get(id) ?? 0) + 1);
    if (this.isBug(this)) this.context.note("bug");
    this.context.send(this.context.peers[0], { type: "ask", id });
    this.context.setTimer(id, 100);
  }

  onMessage(from: string, { type, id }: { type: string; id: string }) {
    if (type === "ask") return this.context.send(from, { type: "answer", id });
    this.tries.delete(id);
    this.context.clearTimer(id);
    this.context.reply(id, null);
  }
}

const noBug: MonitorFactory = () => ({
  observe: ({ step }, { kind }) => kind === "note" ? { message: "Bug.", steps: [step] } : undefined,
});

const guest = trustedGuest(() => ({}));

function createSuite(
  isBug: Sender["isBug"],
  world: DeclaredWorld = WORLD,
  monitor = noBug,
  steadyCommandsMax?: number,
): Suite {
  const plan = planSwarm(world, {
    work: 60_000,
    setUp: (nodes) => ({ nodes, spawn: (context: Context) => new Sender(context, isBug) }),
    createClients: ({ values }) => ({ next: () => ({ body: values.text(WORLD.values.name) }) }),
    recovery: { forMs: 1_000, steadyCommandsMax },
  });
  const checks = [{ name: "no-bug", promise: "There is no bug.", monitor, plans: [plan] }];
  return { slug: "test", exports: {}, checks };
}

/** Returns the observations of each run. */
function observeRuns(world: DeclaredWorld, options: Partial<RunContext> = {}): Observation[][] {
  const runs: Observation[][] = [];
  const record: MonitorFactory = () => {
    const run: Observation[] = [];
    runs.push(run);
    return { observe: (_, observation) => void run.push(observation) };
  };
  const stats = { schedules: 0, events: 0, states: 0 };
  const [plan] = listPlans(createSuite(() => false, world).checks);
  plan.run({ guest, seed: 1, slug: "test", stats, effort: 0.3, ...options }, [record]);
  return runs;
}

const BUGS: Record<string, Sender["isBug"]> = {
  "an outage of ten seconds": ({ tries }) => [...tries.values()].includes(100),
  "many commands at one node": ({ names }) => names.length > 20,
  "the largest cluster": ({ context }) => context.peers.length === 8,
  "a name that begins an earlier one": ({ names }) =>
    names.slice(0, -1).some((name) => name.startsWith(names.at(-1)!)),
};

for (const [need, isBug] of Object.entries(BUGS)) {
  Deno.test(`the swarm finds a bug that needs ${need}, and the run replays`, () => {
    const suite = createSuite(isBug);

    const { counterexample, verdict } = runSuite(suite, guest, { seed: 1 }).checks[1];

    equal(verdict, "failed");
    const replayed = reproduceFailure(suite, guest, { seed: 1, claim: counterexample! });
    deepEqual(replayed.counterexample, counterexample);
  });
}

/** Sends its peers three kinds of messages. Notes "bug" if only one has arrived for 2.8 seconds. */
class Beacon implements Node {
  readonly heardMs: Record<string, number> = { red: 0, green: 0, blue: 0 };

  constructor(readonly context: Context) {
    this.onTimer();
  }

  onTimer() {
    const { context, heardMs } = this;
    const silences = Object.values(heardMs).map((ms) => context.now() - ms).sort((a, b) => a - b);
    if (silences[0] < 200 && silences[1] > 2_800) context.note("bug");
    for (const color in heardMs) context.send(context.peers[0], { color });
    context.setTimer("blink", 100);
  }

  onMessage(_from: string, { color }: { color: string }) {
    this.heardMs[color] = this.context.now();
  }
}

Deno.test("the swarm finds a bug that needs two kinds of messages to fail for long", () => {
  const plan = planSwarm(
    { nodes: { min: 2, usual: 2, max: 2 }, faults: ["loss"] },
    {
      work: 60_000,
      setUp: (nodes) => ({ nodes, spawn: (context: Context) => new Beacon(context) }),
    },
  );
  const stats = { schedules: 0, events: 0, states: 0 };

  ok(plan.run({ guest, seed: 1, slug: "test", stats }, [noBug]).found[0]);
});

Deno.test("a failure is shown in the smallest cluster that has it", () => {
  const world = { ...WORLD, nodes: { min: 2, usual: 9, max: 9 } };
  const suite = createSuite(({ names }) => names.length > 20, world);

  const { seed } = runSuite(suite, guest, { seed: 1 }).checks[1].counterexample!;

  ok(listPlans(suite.checks)[0].scenarioOf!(seed).nodes.length < 5);
});

Deno.test("runs have only the faults of their world", () => {
  const hasCrash = (faults: readonly Fault[]) =>
    observeRuns({ ...WORLD, faults }).flat().some(({ kind }) => kind === "crash");
  const losesMessages = (faults: readonly Fault[]) =>
    observeRuns({ ...WORLD, faults }).some((run) => {
      const count = (wanted: string) => run.filter(({ kind }) => kind === wanted).length;
      return count("settle") > 0 && count("deliver") < count("send");
    });

  equal(hasCrash(["crash"]), true);
  equal(hasCrash(["loss", "delay", "partition", "pause"]), false);
  equal(losesMessages(["loss"]), true);
  equal(losesMessages(["delay", "partition", "pause"]), false);
  equal(losesMessages(["duplication"]), false);
});

Deno.test("each kind of outage lasts as long as the world allows, even with little work", () => {
  for (const outage of ["crash", "partition", "pause"] as const) {
    const meters: RunMeter[] = [];
    const createRecorder = () => meters[meters.push(new RunMeter(guest)) - 1];

    observeRuns({ ...WORLD, outageMsMax: 200_000 }, { effort: 0.01, createRecorder });

    equal(Math.max(...meters.map(({ outagesMs }) => outagesMs.get(outage) ?? 0)), 200_000, outage);
  }
});

Deno.test("clients keep to the backlog and to the number of commands", () => {
  let [largestBacklog, mostCommands] = [0, 0];

  for (const run of observeRuns({ ...WORLD, faults: ["loss", "partition"] }, { effort: 1 })) {
    const open = new Set<string>();
    for (const observation of run) {
      if (observation.kind === "command") open.add(observation.command.id);
      if (observation.kind === "reply") open.delete(observation.id);
      largestBacklog = Math.max(largestBacklog, open.size);
    }
    mostCommands = Math.max(mostCommands, run.filter(({ kind }) => kind === "command").length);
  }

  equal(largestBacklog, WORLD.commands.backlogMax);
  ok(mostCommands === WORLD.commands.countMax, `${mostCommands} commands`);
});

Deno.test("steady commands show starvation by default, in a shrunk run that a correct program passes", () => {
  const world = { ...WORLD, faults: ["loss"] } as const;
  const monitor: MonitorFactory = () => {
    const open = new Map<string, OpenTask>();
    return allDoneWithin({
      findOpenTask: () => open.values().next().value,
      observe({ step }, seen) {
        if (seen.kind === "command") open.set(seen.command.id, { words: "No answer", step });
        if (seen.kind === "reply") open.delete(seen.id);
      },
    }, 1_000);
  };
  const postponeRetries = ({ context, tries }: Sender) => {
    for (const id of tries.keys()) context.setTimer(id, 100);
    return false;
  };
  const grade = (steadyMax?: number) =>
    runSuite(createSuite(postponeRetries, world, monitor, steadyMax), guest, { seed: 1 }).checks[1];

  const claim = grade().counterexample!;

  equal(grade(0).verdict, "passed");
  const scenario = listPlans(createSuite(() => false, world).checks)[0].scenarioOf!(claim.seed);
  const runContext = {
    guest,
    seed: 1,
    slug: "test",
    stats: { schedules: 0, events: 0, states: 0 },
  };
  const options = { ...claim, runContext, scenario, monitor: monitor(runContext, scenario) };
  equal(replayScenario(options).violation, undefined);
});

Deno.test("a sample contains only runs that are also made after a failure", () => {
  const sample = observeRuns(WORLD, { sample: { first: 77, runs: 2 } });

  deepEqual(sample, observeRuns(WORLD, { hasFailed: true }).slice(0, 2));
});

Deno.test("a program may exceed a limit in a large run, but not in a small one", () => {
  const gradeWithLimit = (commandsMax: number) => {
    const monitor: MonitorFactory = () => {
      let count = 0;
      return {
        observe(_, { kind }): undefined {
          if (kind !== "command" || ++count <= commandsMax) return;
          throw new LimitExceededError("fuel", "Out of fuel");
        },
      };
    };
    return runSuite(createSuite(() => false, WORLD, monitor), guest, { seed: 1 }).verdict;
  };

  equal(gradeWithLimit(20), "passed");
  equal(gradeWithLimit(2), "ran out");
});

const WASTES: Record<string, (context: Context) => void> = {
  "effects": (context) => Array.from({ length: 3_000 }).forEach(() => context.sync()),
  "parts": (context) => context.save("all", new Array(200_000).fill(0)),
  "levels": (context) =>
    context.save("all", Array.from({ length: 200 }).reduce((all) => [all], [])),
};

for (const [what, waste] of Object.entries(WASTES)) {
  Deno.test(`a handler may have too many ${what} in a large run, but not in a small one`, () => {
    const gradeFrom = (commandCount: number) => {
      const suite = createSuite(({ names, context }) => {
        if (names.length >= commandCount) waste(context);
        return false;
      });
      return runSuite(suite, guest, { seed: 1 }).verdict;
    };

    equal(gradeFrom(20), "passed");
    equal(gradeFrom(2), "ran out");
  });
}
