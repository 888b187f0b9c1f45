import assert from "node:assert/strict";
import { listPlans } from "@/engine/check_plans.ts";
import type { ReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import type { Plan, Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import type { Language } from "@/languages/language.ts";
import { TYPESCRIPT } from "@/languages/typescript/language.ts";
import { openTypeScript } from "@/sandbox/inner/create_guest.ts";
import type {
  DemoRequest,
  ReplayRunRequest,
  RunAnswer,
  RunRequest,
  SavedCounterexample,
} from "./protocol.ts";
import { openRuntime } from "./runtime.ts";
import { type RunWorkerScope, type ServeOptions, serveRuns } from "./serve.ts";
import { RANDOM_RUNS_MS_MAX } from "./try_other_seeds.ts";
import { suite } from "@/exercises/vector-clock/examples.ts";

function setUp(
  served: Suite = suite,
  language: Language = TYPESCRIPT,
  pause?: ServeOptions["pause"],
) {
  const answers: RunAnswer[] = [];
  const scope: RunWorkerScope = { onmessage: null, postMessage: (answer) => answers.push(answer) };
  // The clock advances with each reading, so that the test need not wait.
  let nowMs = 0;
  const now = () => nowMs += RANDOM_RUNS_MS_MAX / 4;
  serveRuns(served, openRuntime(language, openTypeScript), { scope, now, pause });
  const run = (source: string, first: Pick<RunRequest, "savedTests" | "firstSeed"> = {}) => {
    answers.length = 0;
    const data = { kind: "run", id: 3, source, ...first };
    scope.onmessage!({ data } as MessageEvent<RunRequest>);
    return answers;
  };
  return { answers, run, scope };
}

const EMPTY = `
export function create() { return {}; }
export function increment(clock: unknown) { return clock; }
export function merge(one: unknown) { return one; }
export function compare() { return "concurrent"; }
`;

Deno.test("serve() reports when it is ready", () => {
  const { answers } = setUp();

  assert.deepEqual(answers, [{ kind: "ready" }]);
});

Deno.test("serve() reports each check, and then the end", () => {
  const { run } = setUp();

  const answers = run(EMPTY);

  const outcome = answers.at(-1)!;
  assert.equal(outcome.kind, "done");
  assert.equal(outcome.kind === "done" && outcome.verdict, "failed");
  assert.equal(answers.filter(({ kind }) => kind === "check").length, suite.checks.length + 1);
  structuredClone(answers);
});

Deno.test("serve() tries a correct program on more seeds, and says that it is passing", async () => {
  const { run } = setUp();
  const solution = await Deno.readTextFile("solutions/vector-clock/solution.ts");

  const answers = run(solution);

  assert.deepEqual(listProgress(answers), [true, true, true, true]);
});

function listProgress(answers: readonly RunAnswer[]): boolean[] {
  return answers.flatMap((answer) => answer.kind === "progress" ? [answer.isPassing] : []);
}

Deno.test("serve() ends a run at its pause if a message has arrived", () => {
  const paused: (() => void)[] = [];
  const { run, scope } = setUp(suite, TYPESCRIPT, (resume) => paused.push(resume));

  const answers = run(SOLUTION);
  paused.pop()!();
  assert.deepEqual(listProgress(answers.splice(0)), [true, true]);
  scope.onmessage!({ data: { kind: "stop" } } as MessageEvent);
  paused.pop()!();

  assert.deepEqual(answers, [{ kind: "ready" }]);
});

Deno.test("serve() counts the time of the first run in a slower language", async () => {
  const { run } = setUp(suite, { ...TYPESCRIPT, cpuFactor: 3 });

  const answers = run(await Deno.readTextFile("solutions/vector-clock/solution.ts"));

  assert.equal(answers.filter(({ kind }) => kind === "progress").length, 3);
});

Deno.test("serve() reports where a program does not parse", () => {
  const { run } = setUp();

  const [answer] = run("const a = 1;\nconst b = ;");

  assert.equal(answer.kind, "not gradable");
  assert.match(answer.kind === "not gradable" ? answer.reason : "", /^Line 2, column 11: /);
  assert.deepEqual("position" in answer && answer.position, { line: 2, column: 11 });
});

Deno.test("serve() stops a program that loops while it loads", () => {
  const { run } = setUp();

  const answer = run(`for (;;) {}\n${EMPTY}`).at(-1)!;

  assert.equal(answer.kind, "ran out");
  assert.deepEqual("position" in answer && answer.position, { line: 1 });
});

const SOLUTION = await Deno.readTextFile("solutions/vector-clock/solution.ts");

function saveFirstFailure(answers: readonly RunAnswer[]): SavedCounterexample {
  const outcome = answers.at(-1)!;
  const failed = outcome.kind === "done" && outcome.checks.find((each) => each.counterexample);
  const { check, plan, seed, schedule, trace } = (failed as CheckResult).counterexample!;
  return { check, plan, seed, schedule, nodes: trace.nodes, promise: "It holds." };
}

function resultOfSaved(answers: readonly RunAnswer[]): CheckResult {
  const [first] = answers;
  assert.equal(first.kind, "check");
  return (first as Extract<RunAnswer, { kind: "check" }>).check;
}

Deno.test("serve() runs saved tests first", () => {
  const { run } = setUp();
  const savedTests = [saveFirstFailure(run(EMPTY))];

  const repeated = resultOfSaved(run(EMPTY, { savedTests }));
  const afterMending = resultOfSaved(run(SOLUTION, { savedTests }));
  const whileThrowing = resultOfSaved(
    run(EMPTY.replace("return clock;", 'throw new Error("no");'), { savedTests }),
  );

  assert.deepEqual([repeated.name, repeated.verdict], ["kept-1", "failed"]);
  assert.deepEqual(repeated.counterexample!.schedule, savedTests[0].schedule);
  assert.deepEqual([afterMending.name, afterMending.verdict], ["kept-1", "passed"]);
  assert.equal(whileThrowing.verdict, "failed");
});

Deno.test("serve() replays the failure of a hidden check with the nodes of a public scenario", () => {
  const { run } = setUp();
  const savedTest = { ...saveFirstFailure(run(EMPTY)), check: "hidden", plan: "hidden" };

  const failed = resultOfSaved(run(EMPTY, { savedTests: [savedTest] }));
  const undecided = resultOfSaved(run(SOLUTION, { savedTests: [savedTest] }));
  const withUnknownNodes = resultOfSaved(
    run(EMPTY, { savedTests: [{ ...savedTest, nodes: ["n99"] }] }),
  );

  assert.equal(failed.verdict, "failed");
  assert.equal(undecided.verdict, "not run");
  assert.match(undecided.message, /cannot run in the browser/);
  assert.equal(withUnknownNodes.verdict, "not run");
  assert.match(withUnknownNodes.message, /no public check has the nodes n99/);
});

Deno.test("serve() tries the seed that failed last before other random ones", () => {
  const seeds: number[] = [];
  const check = suite.checks[0];
  const watched: Suite = {
    ...suite,
    checks: [{
      ...check,
      plans: [{
        name: "watched",
        scenario: listPlans([check])[0].scenario,
        run: ({ seed }, monitors) => {
          seeds.push(seed);
          return { found: monitors.map(() => undefined), coverage: "" };
        },
      }],
    }],
  };
  const { run } = setUp(watched);

  run(SOLUTION, { firstSeed: 8121 });
  const [first, ...others] = seeds.splice(0);
  run(SOLUTION);

  assert.deepEqual([first, ...others.slice(0, 3)], [1, 8121, 2, 3]);
  assert.deepEqual(seeds.slice(0, 3), [1, 2, 3]);
});

/** A suite with checks that `EMPTY` fails, each with one of these seeds only. */
function suiteWithSeeds(...seeds: readonly number[]): Suite {
  const failing = suite.checks.filter(({ name }) => name !== "knows-concurrent");
  const checks = seeds.map((wanted, index) => {
    const check = failing[index];
    const [plan] = listPlans([check]);
    const run: Plan["run"] = (runContext, monitors) =>
      runContext.seed === wanted
        ? plan.run(runContext, monitors)
        : { found: monitors.map(() => undefined), judged: [true], coverage: "" };
    return { ...check, plans: [{ ...plan, name: `plan ${index}`, run }] };
  });
  return { ...suite, checks };
}

function verdictsOf(answers: readonly RunAnswer[]): string[] {
  const outcome = answers.at(-1)!;
  return outcome.kind === "done" ? outcome.checks.map(({ verdict }) => verdict) : [];
}

Deno.test("serve() looks for failures of the other checks after the first one", () => {
  const { run } = setUp(suiteWithSeeds(2, 3));

  const answers = run(EMPTY);

  assert.deepEqual(verdictsOf(answers), ["passed", "failed", "failed"]);
  assert.deepEqual(listProgress(answers), [true, false]);
});

Deno.test("serve() does not count a failed saved test as a failure of its public check", () => {
  const savedTest = saveFirstFailure(setUp(suiteWithSeeds(2)).run(EMPTY));
  const { run } = setUp(suiteWithSeeds(-1));

  assert.deepEqual(verdictsOf(run(EMPTY)), ["passed", "passed"]);
  assert.deepEqual(
    verdictsOf(run(EMPTY, { savedTests: [savedTest] })),
    ["failed", "passed", "passed"],
  );
});

Deno.test("serve() replays a case with its lines, and continues from another choice", () => {
  const { run, answers, scope } = setUp();
  const claim = saveFirstFailure(run(EMPTY));
  const play = (replay: ReplayRequest, source = EMPTY) => {
    answers.length = 0;
    scope.onmessage!(
      { data: { kind: "play", id: 4, source, replay } } as MessageEvent<ReplayRunRequest>,
    );
    structuredClone(answers);
    return answers[0] as Extract<RunAnswer, { kind: "played" }>;
  };

  const { played, id } = play({ claim, tellsLines: true });
  const turn = { step: 1, isInstead: false };
  const { choices } = play({ claim, turn });
  const [choice] = choices!;
  const branch = play({ claim, branching: { ...turn, choice, then: "nothing" } }).played!;

  assert.equal(id, 4);
  assert.deepEqual(played!.counterexample.schedule, claim.schedule);
  assert.ok(played!.lines.some((lines) => lines.length > 0));
  assert.equal(branch.counterexample.trace.events.length, 2);
  assert.equal(play({ claim: { ...claim, plan: "hidden" } }).played, null);
  assert.equal(play({ claim }, "const = 1;").kind, "not gradable" as string);
});

Deno.test("serve() lists the demos, and runs one with the given program", async () => {
  const { answers, scope } = setUp();
  const source = await Deno.readTextFile("solutions/vector-clock/solution.ts");
  const ask = (name?: string) => {
    answers.length = 0;
    const data = { kind: "demo", id: 5, source, name };
    scope.onmessage!({ data } as MessageEvent<DemoRequest>);
    structuredClone(answers);
    return answers[0] as Extract<RunAnswer, { kind: "demo" }>;
  };

  const { demos, run } = ask();
  const { run: demoRun } = ask(demos[0].name);

  assert.equal(run, null);
  assert.equal(demoRun!.program, source);
  assert.ok(demoRun!.trace.events.some(({ kind }) => kind === "deliver"));
});
