import { deepEqual, equal, throws } from "node:assert/strict";
import * as fc from "fast-check";
import { PROFILES } from "@/engine/world/fault_profile.ts";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import { planWalks } from "@/engine/schedulers/plan_walks.ts";
import { recordWalk } from "@/engine/schedulers/run_scenario.ts";
import { runSuite } from "@/engine/run_suite.ts";
import type { Plan } from "@/engine/suite.ts";
import { type Counterexample, TRACE_VERSION } from "@/engine/types.ts";
import { evaluateRaft } from "@/tests/rafts/evaluate_raft.ts";
import { RAFT_CHECKS } from "@/tests/rafts/raft_checks.ts";
import { createRaftScenario, createRunContext } from "@/tests/rafts/create_raft_scenario.ts";
import { readFailures, ReplayFileError } from "./read_failures.ts";

const SCRIPT = `
  timeout n1
  deliver all
  command n1 {"op":"put","values":[1,null,{"a":true}]}
  duplicate n1>n2
  drop n1>n3
  partition n1 | n2 n3
  skew n2 -20ms
  pause n3
  run 300ms
  resume n3
  cut n2 > n3
  heal
  power off n1
  restart n1
  crash n2
  settle 400ms
`;

/** Returns a plan's results for a Raft that votes twice, in the format of a verdict. */
function resultsOf(plan: Plan) {
  const mutation = { replace: "this.votedFor === null || this.votedFor === candidate", by: "true" };
  const suite = {
    slug: "raft",
    exports: {},
    checks: [{
      name: "one-vote-per-term",
      promise: "A node votes once in a term.",
      monitor: () => RAFT_CHECKS["one-vote-per-term"](),
      plans: [plan],
    }],
  };
  return runSuite(suite, evaluateRaft([mutation]), { seed: 1 });
}

/** Returns a complete random walk as a counterexample. */
function counterexampleOf(profile: keyof typeof PROFILES, seed: number): Counterexample {
  const scenario = { ...createRaftScenario(3, PROFILES[profile], 300), stepsMax: 200 };
  const context = createRunContext(evaluateRaft(), seed);
  const { schedule, trace } = recordWalk({ runContext: context, scenario, seed, monitors: [] });
  const { length } = trace.events;
  return { check: "c", plan: "p", seed, schedule, program: "", trace, culprit: length, slice: [1] };
}

const failing = resultsOf(planWalks("walks", createRaftScenario(3, PROFILES.chaos), 50));
const failure = failing.checks.find(({ verdict }) => verdict === "failed")!.counterexample!;

Deno.test("readFailures() reads a counterexample, or all counterexamples of a verdict", () => {
  const single = readFailures(JSON.stringify(failure));
  const hashes = { submission: "a", grader: "b", engine: "c" };
  const verdict = readFailures(JSON.stringify({ checks: failing.checks, hashes }));

  deepEqual(single, { failures: [{ counterexample: failure, message: "" }] });
  deepEqual(verdict.failures.map(({ counterexample }) => counterexample), [failure]);
  equal(verdict.failures[0].message.includes("A node votes once in a term."), true);
  deepEqual(verdict.hashes, hashes);
});

Deno.test("every trace matches the schema, whatever faults it contains", async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...Object.keys(PROFILES) as (keyof typeof PROFILES)[]),
      fc.nat(),
      (profile, seed) => {
        const counterexample = counterexampleOf(profile, seed);

        equal(readFailures(JSON.stringify(counterexample)).failures.length, 1);
      },
    ),
    { numRuns: 25 },
  );
});

Deno.test("a trace with every action of a script matches the schema", () => {
  const plan = scriptedPlan("all verbs", createRaftScenario(3), SCRIPT);
  let planRun: ReturnType<Plan["run"]> | undefined;
  const spied: Plan = {
    ...plan,
    run(runContext, monitors) {
      planRun = plan.run(runContext, monitors);
      return planRun;
    },
  };
  const atEnd = () => ({
    observe: () => undefined,
    finish: () => ({ message: "the end", steps: [1] }),
  });
  const check = { name: "c", promise: "p", monitor: atEnd, plans: [spied] };

  runSuite({ slug: "raft", exports: {}, checks: [check] }, evaluateRaft(), { seed: 1 });
  const schedule = planRun!.found[0]!.schedule;

  const kinds = new Set(schedule.map(({ kind }) => kind));
  equal(kinds.size, 13, `${[...kinds]}`);
  equal(readFailures(JSON.stringify({ ...failure, schedule })).failures.length, 1);
});

// ---- Rejected files
// ------------------------------------------------------------------------------

function assertRejected(data: unknown, message: RegExp): void {
  const text = typeof data === "string" ? data : JSON.stringify(data);
  throws(() => readFailures(text), (error) => {
    equal(error instanceof ReplayFileError, true);
    equal(message.test((error as Error).message), true, (error as Error).message);
    return true;
  });
}

Deno.test("readFailures() rejects invalid or incomplete JSON", () => {
  assertRejected("", /not valid JSON/);
  assertRejected(JSON.stringify(failure).slice(0, -100), /not valid JSON/);
});

Deno.test("readFailures() rejects files that are neither a counterexample nor a verdict", () => {
  for (const data of [null, 3, [], {}, { checks: 3 }]) {
    assertRejected(data, /expected a counterexample/);
  }
  assertRejected({ checks: [{ counterexample: null }] }, /no counterexample to replay/);
});

Deno.test("readFailures() rejects another version, and names the engine that can read it", () => {
  const trace = { ...failure.trace, version: TRACE_VERSION + 1 };

  assertRejected({ ...failure, trace }, /has version 2 of the trace format, .* reads version 1/);
  assertRejected(
    { ...failure, trace: { ...trace, version: undefined } },
    /trace must have .*'version'/,
  );
});

Deno.test("readFailures() names the invalid field", () => {
  const { trace } = failure;
  const [first, ...rest] = trace.events;
  const withEvent = (event: unknown) => ({
    ...failure,
    trace: { ...trace, events: [event, ...rest] },
  });

  assertRejected({ ...failure, culprit: "3" }, /damaged: culprit must be integer/);
  assertRejected({ ...failure, extra: 1 }, /top level must NOT have additional .*: "extra"/);
  assertRejected({ ...failure, schedule: [{ kind: "explode", atMs: 0 }] }, /schedule\.0/);
  assertRejected({ ...failure, trace: {} }, /trace must have required property/);
  assertRejected(
    withEvent({ ...first, kind: "bang" }),
    /trace\.events\.0\.kind must be .*\(deliver, drop,/,
  );
  assertRejected(withEvent({ ...first, step: 0 }), /trace\.events\.0\.step must be >= 1/);
});
