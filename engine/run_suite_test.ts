import { deepEqual, equal, match, ok } from "node:assert/strict";
import { trustedGuest } from "./world/trusted_guest.ts";
import { callGuest } from "./world/guest.ts";
import { TOO_MUCH_WORK_MESSAGE } from "./world/limit_work.ts";
import { eventually } from "./monitors/eventually.ts";
import { scriptedPlan } from "./schedulers/scripted_plan.ts";
import { planWalks } from "./schedulers/plan_walks.ts";
import { type MoreRuns, runSuite } from "./run_suite.ts";
import { EVENTS_SHOWN } from "./counterexamples/events_shown.ts";
import type { Plan, RunContext, Suite } from "./suite.ts";
import type { Context, Monitor, Node } from "./types.ts";

/** Sets its timer again and again, and never sends a message. */
class Ticking implements Node {
  constructor(readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("tick", 10);
  }

  onTimer(): void {
    this.context.setTimer("tick", 10);
  }
}

Deno.test("runSuite() leaves out the uneventful end of a run in which an expected event never happens", () => {
  const scenario = {
    nodes: ["n1", "n2"],
    spawn: (context: Context) => new Ticking(context),
    stepsMax: 100,
  };
  const monitor = () =>
    eventually({
      what: "n1 said a word",
      withinMs: 4_000,
      withinWords: "400 ticks",
      isGood: ({ kind }) => kind === "send",
    });
  const suite: Suite = {
    slug: "test",
    exports: {},
    checks: [{
      name: "speaks",
      promise: "Nodes speak.",
      monitor,
      plans: [scriptedPlan("silence", scenario, "run 50ms\nsettle 5000ms")],
    }],
  };

  const { counterexample } = runSuite(suite, trustedGuest(() => ({})), { seed: 1 }).checks[1];

  ok(counterexample);
  const { events } = counterexample.trace;
  equal(events.length, EVENTS_SHOWN);
  equal(events[counterexample.culprit - 1].kind, "settle");
});

Deno.test("runSuite() reports an exception during a monitor's question as a failed check", () => {
  const guest = trustedGuest(() => ({}));
  const scenario = { nodes: ["n1"], spawn: () => ({ onCommand() {} }), stepsMax: 100 };
  const asks = () => {
    throw new Error("not yet");
  };
  const suite: Suite = {
    slug: "test",
    exports: {},
    checks: [{
      name: "answers",
      promise: "It answers.",
      monitor: () => ({ observe() {}, finish: () => callGuest(guest, asks) }),
      plans: [scriptedPlan("a command", scenario, "command n1 {}")],
    }],
  };

  const [noException, answers] = runSuite(suite, guest, { seed: 1 }).checks;

  equal(noException.verdict, "passed");
  equal(answers.verdict, "failed");
  match(answers.message, /The program threw when it was asked .* n1 .* step \d+: Error: not yet\./);
});

Deno.test("runSuite() reports which node failed during its creation, and includes all nodes", () => {
  const fail = () => {
    throw new Error("no such word");
  };
  const message = "at step 0, before anything else happened: Error: no such word.";
  const stories: [(context: Context) => Node, source: string, told: string][] = [
    [
      ({ id }) => id === "n2" ? fail() : {},
      "",
      `n2 could not start: the program threw ${message}`,
    ],
    [
      ({ id }) => id === "n2" ? { onStart: fail } : {},
      "onStart() {}",
      `n2's onStart threw ${message}`,
    ],
    [({ id }) => id === "n2" ? { onStart: fail } : {}, "merge() {}", `n2 threw ${message}`],
  ];

  for (const [spawn, source, told] of stories) {
    const suite: Suite = {
      slug: "test",
      exports: {},
      checks: [{
        name: "silent",
        promise: "Nodes are silent.",
        monitor: () => ({ observe: () => undefined }),
        plans: [scriptedPlan("a while", { nodes: ["n1", "n2"], spawn, stepsMax: 100 }, "run 50ms")],
      }],
    };

    const [noException] = runSuite(suite, trustedGuest(() => ({}), source), { seed: 1 }).checks;

    equal(noException.message, `${told} ${noException.promise}`);
    deepEqual(noException.counterexample?.trace.nodes, ["n1", "n2"]);
    deepEqual(noException.counterexample?.trace.events, []);
  }
});

/** Keeps a hundred timers running, and sends no messages. */
class Swarming implements Node {
  constructor(readonly context: Context) {}

  onStart(): void {
    for (let number = 0; number < 100; number++) this.context.setTimer(`tick ${number}`, 1);
  }

  onTimer(name: string): void {
    this.context.setTimer(name, 1);
    this.context.note(name);
  }
}

/**
 * Returns a suite with a check that fails if `isBroken`, and one that always passes, each with
 * `count` scripts.
 */
function stormySuite(isBroken: boolean, count: number): Suite {
  const scenario = {
    nodes: ["n1"],
    spawn: (context: Context) => new Swarming(context),
    stepsMax: 100,
  };
  const plans = Array.from(
    { length: count },
    (_, number) => scriptedPlan(`story ${number}`, scenario, "settle 190ms"),
  );
  const broken = { message: "n1 fired at step 1.", steps: [1] };
  return {
    slug: "test",
    exports: {},
    checks: [
      {
        name: "broken",
        promise: "It does nothing.",
        monitor: () => ({ observe: () => isBroken ? broken : undefined }),
        plans: plans.slice(0, 1),
      },
      { name: "whole", promise: "It holds.", monitor: () => ({ observe() {} }), plans },
    ],
  };
}

Deno.test("runSuite() stops early if a program has failed a check and causes too many events", () => {
  const guest = trustedGuest(() => ({}));

  const failing = runSuite(stormySuite(true, 28), guest, { seed: 1 });
  const holding = runSuite(stormySuite(false, 28), guest, { seed: 1 });

  const [, broken, whole] = failing.checks;
  equal(failing.verdict, "failed");
  equal(broken.verdict, "failed");
  equal(whole.verdict, "not run");
  match(
    whole.message,
    /^Not judged: another check failed, and the program had already taken many steps/,
  );
  ok(failing.stats.events < holding.stats.events);
  equal(holding.checks[2].verdict, "passed");
});

Deno.test("runSuite() judges the safety of a busy program that has only failed another check", () => {
  const scoring = { basicWork: { whole: "story 0" }, safetyRules: ["whole"] };
  const suite = { ...stormySuite(true, 28), scoring };

  equal(runSuite(suite, trustedGuest(() => ({})), { seed: 1 }).score, 80);
});

/** Returns a suite of five checks that all fail in the plan "tick". The third is a safety rule. */
function failingSuite(basicPlan: string): Suite {
  const scenario = {
    nodes: ["n1"],
    spawn: (context: Context) => new Ticking(context),
    stepsMax: 9,
  };
  const plans = [
    scriptedPlan("nothing", scenario, ""),
    scriptedPlan("tick", scenario, "timeout n1"),
  ];
  const monitor = (): Monitor => ({
    observe: (_, { kind }) =>
      kind === "fire" ? { message: "n1 fired at step 1.", steps: [1] } : undefined,
  });
  const checks = ["a", "b", "safe", "c", "d"].map((name) => ({
    name,
    promise: "Calm.",
    monitor,
    plans,
  }));
  const scoring = { basicWork: { a: basicPlan }, safetyRules: ["safe"] };
  return { slug: "test", exports: {}, checks, scoring };
}

Deno.test("runSuite() can stop once the points are settled, and gives the same points", () => {
  const grade = (basicPlan: string, stopsWhenSettled: boolean) =>
    runSuite(failingSuite(basicPlan), trustedGuest(() => ({})), { seed: 1, stopsWhenSettled });
  const summarize = ({ score, checks }: ReturnType<typeof grade>) =>
    `${score}: ${checks.map(({ verdict }) => verdict[0]).join("")}`;

  equal(summarize(grade("tick", false)), "0: pfffff");
  equal(summarize(grade("tick", true)), "0: nfnnnn");
  equal(summarize(grade("nothing", false)), "20: pfffff");
  equal(summarize(grade("nothing", true)), "20: nfffnn");
  match(grade("tick", true).checks[2].message, /^Not judged: grading stopped early\. Fix /);
});

Deno.test("runSuite() ends when a program's work is used up, and never counts that as a pass", () => {
  let work = 0;
  const guest = { ...trustedGuest(() => ({})), leave: () => void work++, countOwnWork: () => work };
  const suite = { ...stormySuite(false, 2), checks: [stormySuite(false, 2).checks[1]] };
  const grade = (workMax?: number) => runSuite(suite, guest, { seed: 1, workMax });

  equal(grade().verdict, "passed");
  const needed = work;
  equal(grade(needed).verdict, "passed");
  for (const workMax of [10, needed - 1]) {
    const { verdict, message } = grade(workMax).checks[1];
    deepEqual([verdict, message], ["ran out", TOO_MUCH_WORK_MESSAGE]);
  }
});

Deno.test("runSuite() never judges a run as complete if a limit ended it", () => {
  const scenario = {
    nodes: ["n1"],
    spawn: (context: Context) => new Swarming(context),
    stepsMax: 100,
  };
  const endless = scriptedPlan("endless", scenario, "settle 10000ms");
  const brief = scriptedPlan("brief", scenario, "settle 10ms");
  const never = () => ({ message: "It never ended.", steps: [1] });
  const check = (name: string, plans: Plan[]) => ({
    name,
    promise: "It ends.",
    monitor: () => ({ observe: () => undefined, finish: never }),
    plans,
  });
  const checks = [check("cut off", [endless]), check("elsewhere", [endless, brief])];

  const result = runSuite({ slug: "test", exports: {}, checks }, trustedGuest(() => ({})), {
    seed: 1,
  });

  const [, cutOff, elsewhere] = result.checks;
  equal(cutOff.verdict, "ran out");
  match(cutOff.message, /^Your nodes used up a run's 75 thousand steps\. .* timer "tick …" at n1/);
  equal(elsewhere.verdict, "failed");
  equal(result.verdict, "failed");
});

Deno.test("runSuite() leaves out a large counterexample that would crowd out a small one", () => {
  const spawn = ({ note }: Context): Node => ({
    onCommand: ({ body }) => {
      for (let line = 0; line < Number(body); line++) note("long", "x".repeat(1_000));
    },
  });
  const scenario = { nodes: ["n1"], spawn, stepsMax: 100 };
  // 900 notes take 400 kB.
  const checks = [900, 900, 900, 900, 740, 150].map((noteCount, index) => ({
    name: `quiet ${index}`,
    promise: "Nodes are quiet.",
    monitor: (): Monitor => ({
      observe: ({ step }, { kind }) =>
        kind === "note" ? { message: `Noise at step ${step}.`, steps: [step] } : undefined,
    }),
    plans: [scriptedPlan(`notes ${index}`, scenario, `command n1 ${noteCount}`)],
  }));

  const result = runSuite({ slug: "test", exports: {}, checks }, trustedGuest(() => ({})), {
    seed: 1,
  });

  equal(result.verdict, "failed");
  ok(JSON.stringify(result.checks).length < 2_000_000);
  const failures = result.checks.filter(({ verdict }) => verdict === "failed");
  const areShown = failures.map(({ counterexample }) => counterexample !== null);
  deepEqual(areShown, [true, true, true, true, false, true]);
  match(failures[4].message, /^Noise at step 1\. This run is too large to show/);
  equal(failures[4].isTooLongToShow, true);
});

Deno.test("runSuite() shows the nodes that a lost message connects, and no others", () => {
  const scenario = {
    nodes: ["n1", "n2", "n3"],
    spawn: (context: Context) => ({ onCommand: () => context.send("n2", "hello") }),
    stepsMax: 100,
  };
  const monitor = (): Monitor => {
    let waiting = 0;
    let isSettled = false;
    return {
      observe(_, { kind }) {
        if (kind === "send") waiting++;
        if (kind === "deliver") waiting--;
        if (kind === "settle") isSettled = true;
        return undefined;
      },
      finish: () =>
        waiting > 0 && isSettled ? { message: "n2 heard nothing.", steps: [1] } : undefined,
    };
  };
  const suite: Suite = {
    slug: "test",
    exports: {},
    checks: [{
      name: "hears",
      promise: "It hears.",
      monitor,
      plans: [scriptedPlan("a loss", scenario, "command n1 {}\ndrop n1>n2\nsettle 100ms")],
    }],
  };

  const { counterexample } = runSuite(suite, trustedGuest(() => ({})), { seed: 1 }).checks[1];

  deepEqual(counterexample?.trace.nodes, ["n1", "n2"]);
});

Deno.test("runSuite() with `moreRuns` changes the seed of random plans, but not of monitors", () => {
  const run = (moreRuns?: MoreRuns) => {
    const draws = { walks: [] as number[], script: [] as number[] };
    const seeds = new Set<number>();
    const createScenario = (numbers: number[]) => ({
      nodes: ["n1"],
      stepsMax: 10,
      spawn: (context: Context) => ({ onStart: () => void numbers.push(context.random()) }),
    });
    const monitor = (
      { seed }: RunContext,
    ) => (seeds.add(seed), { observe: () => undefined, hasJudged: () => true });
    const script = scriptedPlan("script", createScenario(draws.script), "run 1ms");
    const walks = planWalks("walks", createScenario(draws.walks), 3);
    const checks = [
      { name: "both", promise: "", monitor, plans: [walks, script] },
      { name: "scripted", promise: "", monitor, plans: [script] },
    ];
    const suite = { slug: "test", exports: {}, checks };
    const result = runSuite(suite, trustedGuest(() => ({})), { seed: 1, moreRuns });
    return { draws, seeds, checks: result.checks.map(({ name, verdict }) => `${name} ${verdict}`) };
  };

  const { draws, seeds, checks } = run({ seed: 2, effort: 1 });

  deepEqual(checks, ["no-exception passed", "both passed"]);
  deepEqual([draws.script, [...seeds]], [[], [1]]);
  equal(new Set([...draws.walks, ...run().draws.walks]).size, 6);
});
