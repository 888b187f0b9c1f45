import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { awardPoints } from "@/engine/scoring/award_points.ts";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import { ChildProcess, type JobOutcome } from "@/sandbox/child.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { ChildPool } from "@/sandbox/child_pool.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import type { ChildJob } from "@/sandbox/protocol.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { readSuiteSummary } from "./suite_summary.ts";
import {
  gradeAndVerify,
  type VerificationRequest,
  type VerifiedOutcome,
} from "./verify_verdict.ts";

// Simulates a compromised first child process, which can return any answer. The second one is
// honest.

const SLUG = "vector-clock";
const root = Deno.cwd();
const summary = await readSuiteSummary(root, SLUG);
const options = { osSandbox: await detectOsSandbox(), deno: Deno.execPath() };
const read = (path: string) => Deno.readTextFileSync(path);
const RIGHT = read(`solutions/${SLUG}/solution.ts`);
const WRONG = await readMutant(SLUG, "merge_takes_theirs");

type Done = Extract<JobOutcome, { kind: "done" }>;

async function withPool<Result>(body: (pool: ChildPool) => Promise<Result>): Promise<Result> {
  const pool = new ChildPool({ ...options, bundle: await buildChildBundle(root) }, 0);
  try {
    return await body(pool);
  } finally {
    await pool.close();
  }
}

/** Verifies a program's verdict, with a changed answer of the first child process. */
function verifyChanged(
  source: string,
  change: (outcome: Done) => JobOutcome,
): Promise<VerifiedOutcome> {
  return withPool((pool) => {
    const run: VerificationRequest["run"] = async (job, hooks) => {
      const outcome = await pool.run(job, hooks);
      if (job.confirm !== undefined) return outcome;
      assert.equal(outcome.kind, "done");
      return change(outcome as Done);
    };
    return gradeAndVerify({ run, job: { slug: SLUG, source, seed: 7 }, summary });
  });
}

function assertIncident(verified: VerifiedOutcome, words: RegExp): void {
  assert.equal(verified.kind, "our fault");
  assert.match(verified.incident ?? "", words);
}

const asPassed = (check: CheckResult): CheckResult => ({
  ...check,
  verdict: "passed",
  message: "",
  counterexample: null,
});
const allPassed = (outcome: Done): Done => ({
  ...outcome,
  verdict: "passed",
  score: 100,
  checks: outcome.checks.map(asPassed),
});

/** Changes the first counterexample. */
function changeCounterexample(change: (counterexample: Counterexample) => Partial<Counterexample>) {
  return (outcome: Done): Done => {
    const first = outcome.checks.findIndex(({ counterexample }) => counterexample !== null);
    const checks = outcome.checks.map((check, index) =>
      index !== first ? check : {
        ...check,
        counterexample: { ...check.counterexample!, ...change(check.counterexample!) },
      }
    );
    return { ...outcome, checks };
  };
}

Deno.test("gradeAndVerify() accepts a verdict if two children agree", async () => {
  for (const [source, verdict] of [[RIGHT, "passed"], [WRONG, "failed"]]) {
    const verified = await verifyChanged(source, (outcome) => {
      assert.equal(outcome.verdict, verdict);
      return outcome;
    });

    assert.equal(verified.kind, "done");
    assert.equal((verified as { verdict?: string }).verdict, verdict);
    assert.equal(verified.incident, undefined);
    assert.ok(verified.times.confirm > 0);
  }
});

Deno.test("a child process cannot forge a pass", async () => {
  assertIncident(await verifyChanged(WRONG, allPassed), /held in one child and is failed/);
});

Deno.test("a child process cannot earn points by claiming that a check passed", async () => {
  const verified = await verifyChanged(WRONG, (outcome) => {
    const checks = outcome.checks.map((check) =>
      check.name === "merge-covers" ? asPassed(check) : check
    );
    assert.notDeepEqual(checks, outcome.checks);
    return { ...outcome, checks, score: outcome.score + 5 };
  });

  assertIncident(verified, /merge-covers|The checks give/);
});

Deno.test("a child process cannot earn points by claiming the basic work", async () => {
  const verified = await verifyChanged(read(`exercises/${SLUG}/starter.ts`), (outcome) => {
    const claim = { ...outcome, doesBasicWork: true };
    return { ...claim, score: awardPoints(summary.scoring!, claim).score };
  });

  assertIncident(verified, /basic work in one child, but not in another/);
});

Deno.test("a child process cannot pass by judging nothing", async () => {
  const verified = await verifyChanged(WRONG, (outcome) => {
    const checks = outcome.checks.map((check) =>
      ({ ...asPassed(check), verdict: "not run" }) as const
    );
    return { ...outcome, verdict: "passed", score: 0, doesBasicWork: false, checks };
  });

  assertIncident(verified, /has not judged every check/);
});

Deno.test("a child process cannot forge a failure, nor any part of its counterexample", async () => {
  const forgeries: Record<string, (counterexample: Counterexample) => Partial<Counterexample>> = {
    trace: ({ trace }) => ({ trace: { ...trace, events: trace.events.slice(1) } }),
    culprit: ({ culprit }) => ({ culprit: culprit + 1 }),
    slice: () => ({ slice: [] }),
    schedule: () => ({ schedule: [] }),
    seed: ({ seed }) => ({ seed: seed + 1 }),
    plan: () => ({ plan: "no such plan" }),
    program: () => ({ program: RIGHT }),
  };
  for (const [name, forgery] of Object.entries(forgeries)) {
    const verified = await verifyChanged(WRONG, changeCounterexample(forgery));

    if (name === "seed" && verified.kind === "done") continue;
    assertIncident(verified, /failed in one child, but differently or not at all in another/);
  }
});

Deno.test("a child process cannot forge a failure's message", async () => {
  const verified = await verifyChanged(WRONG, (outcome) => ({
    ...outcome,
    checks: outcome.checks.map((check) =>
      check.verdict === "failed" ? { ...check, message: "Call 555." } : check
    ),
  }));

  assertIncident(verified, /differently or not at all/);
});

Deno.test("a child process cannot omit or rename checks, or change the score", async () => {
  const forgeries: ((outcome: Done) => Done)[] = [
    (outcome) => ({ ...outcome, checks: outcome.checks.slice(0, -1) }),
    (outcome) => ({ ...outcome, checks: [outcome.checks[0], ...outcome.checks] }),
    (outcome) => ({
      ...outcome,
      checks: outcome.checks.map((each) => ({ ...each, name: "no-exception" })),
    }),
    (outcome) => ({ ...outcome, checks: outcome.checks.toReversed() }),
    (outcome) => ({ ...outcome, score: 100 }),
    (outcome) => ({ ...outcome, verdict: "passed" }),
  ];
  for (const forgery of forgeries) {
    assertIncident(await verifyChanged(WRONG, forgery), /^The checks (are|give)/);
  }
});

Deno.test("a failure needs a counterexample for the same check", async () => {
  const without = await verifyChanged(WRONG, (outcome) => ({
    ...outcome,
    checks: outcome.checks.map((check) => ({ ...check, counterexample: null })),
  }));
  const wrongCheck = await verifyChanged(WRONG, changeCounterexample(() => ({ check: "answers" })));

  assertIncident(without, /does not match its counterexample/);
  assertIncident(wrongCheck, /belongs to another check/);
});

Deno.test("promises come from the grader, and not from the child process", async () => {
  const verified = await verifyChanged(RIGHT, (outcome) => ({
    ...outcome,
    checks: outcome.checks.map((check) => ({
      ...check,
      promise: "Call 555.",
      message: "Call 555.",
    })),
  }));

  assert.equal(verified.kind, "done");
  assert.doesNotMatch(JSON.stringify(verified), /Call 555/);
});

Deno.test("a child process that always reports success is detected by the second one", async () => {
  const forgery = summary.allChecks.map(({ name, promise }) => ({
    name,
    promise,
    verdict: "passed",
    message: "",
    counterexample: null,
    coverage: "all",
  }));
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  await Deno.writeTextFile(
    bundle,
    `const chunks = [];
     for await (const chunk of Deno.stdin.readable) { chunks.push(...chunk); if (chunk.includes(10)) break; }
     const { nonce } = JSON.parse(new TextDecoder().decode(new Uint8Array(chunks)));
     const say = (answer) =>
       Deno.stdout.writeSync(new TextEncoder().encode(JSON.stringify({ nonce, ...answer }) + "\\n"));
     say({ kind: "accepted" });
     say({ kind: "done", verdict: "passed", score: 100, checks: ${JSON.stringify(forgery)},
       stats: { schedules: 1, events: 1, states: 0 }, cpuMs: 1, times: { prepare: 0, run: 0, shrink: 0 } });`,
  );
  try {
    const verified = await withPool((pool) =>
      gradeAndVerify({
        run: (job: ChildJob, hooks) =>
          job.confirm === undefined
            ? new ChildProcess({ ...options, bundle }).run(job, hooks)
            : pool.run(job, hooks),
        job: { slug: SLUG, source: WRONG, seed: 7 },
        summary,
      })
    );

    assertIncident(verified, /held in one child and is failed in another/);
  } finally {
    await Deno.remove(bundle);
  }
});

Deno.test("gradeAndVerify() rejects a replay as the answer to a grading job", async () => {
  const replayOutcome = { nonce: "", kind: "played", played: null, choices: null } as const;

  assertIncident(await verifyChanged(WRONG, () => replayOutcome), /instead of grading/);
});

Deno.test("a failure that is too long to show counts, and the others are still confirmed", async () => {
  const verified = await verifyChanged(WRONG, (outcome) => {
    const first = outcome.checks.findIndex(({ verdict }) => verdict === "failed");
    const check = {
      ...outcome.checks[first],
      isTooLongToShow: true,
      counterexample: null,
    } as const;
    return { ...outcome, checks: outcome.checks.with(first, check) };
  });

  assert.ok(verified.kind === "done", verified.incident ?? "");
  const [first, second] = verified.checks.filter(({ verdict }) => verdict === "failed");
  assert.equal(first.counterexample, null);
  assert.equal(second.counterexample?.check, second.name);
});

Deno.test("gradeAndVerify() keeps the failures of a program that runs out later", async () => {
  const verified = await verifyChanged(
    WRONG,
    () => ({ kind: "ran out", limit: "time", reason: "" }),
  );

  const verdicts = verified.keptChecks!.map(({ verdict, counterexample }) =>
    `${verdict} ${counterexample !== null}`
  );
  assert.equal(verdicts.length, summary.allChecks.length);
  assert.deepEqual(new Set(verdicts), new Set(["failed true", "not run false"]));
});

Deno.test("gradeAndVerify() gives no verdict if it is abandoned before it has kept the failures", () =>
  withPool(async (pool) => {
    const abandon = new AbortController();
    const signals = { abandon: abandon.signal, lowerPriority: new AbortController().signal };
    const run: VerificationRequest["run"] = async (job, hooks) => {
      const outcome = await pool.run(job, { ...hooks, signals });
      abandon.abort();
      return job.confirm ? outcome : { kind: "ran out", limit: "time", reason: "" };
    };

    const job = { slug: SLUG, source: WRONG, seed: 7 };
    assert.equal((await gradeAndVerify({ run, job, summary })).kind, "abandoned");
  }));

Deno.test("gradeAndVerify() reports no first failure that a second child does not confirm", () =>
  withPool(async (pool) => {
    const reported: CheckResult[] = [];
    const run: VerificationRequest["run"] = (job, hooks) =>
      pool.run(
        job,
        job.confirm ? hooks : {
          onCheck(check, cpuMs) {
            hooks!.onCheck!({ ...check, message: "hidden data" }, cpuMs);
            hooks!.onPlan!(Infinity);
          },
        },
      );

    await gradeAndVerify({
      run,
      job: { slug: SLUG, source: WRONG, seed: 7 },
      summary,
      onFirstFailure: (check) => Promise.resolve(void reported.push(check)),
    });

    assert.deepEqual(reported, []);
  }));

Deno.test("a first look that is done in time gives the verdict without a pause", () =>
  withPool(async (pool) => {
    const { kind } = await gradeAndVerify({
      run: (job, hooks) => pool.run(job, hooks),
      job: { slug: SLUG, source: WRONG, seed: 7 },
      summary,
      firstLook: { cpuMs: 60_000, onEnd: assert.fail },
    });

    assert.deepEqual([kind, pool.counts.started], ["done", 2]);
  }));

Deno.test("a first look ends after its first failure is reported, and before the confirmation", () =>
  withPool(async (pool) => {
    const steps: string[] = [];
    const lookEnd = Promise.withResolvers<void>();
    const run: VerificationRequest["run"] = async (job, hooks) => {
      steps.push(job.confirm ? "confirm" : "grade");
      const outcome = await pool.run(job, { ...hooks, onPlan: undefined });
      if (job.confirm) return outcome;
      hooks!.onPlan!(1);
      return lookEnd.promise.then(() => outcome);
    };
    const onEnd = async () => {
      steps.push("pause");
      await setImmediate(lookEnd.resolve());
      steps.push("resume");
    };

    await gradeAndVerify({
      run,
      job: { slug: SLUG, source: WRONG, seed: 7 },
      summary,
      firstLook: { cpuMs: 1, onEnd },
      onFirstFailure: () => Promise.resolve(void steps.push("report")),
    });

    assert.deepEqual(steps, ["grade", "confirm", "report", "pause", "resume", "confirm"]);
  }));

/**
 * Grades a program with a first child process that says at once that a pass is likely. Returns the
 * outcome, and the confirmations in the order of their start.
 */
function verifyEarly(source: string, changes: { first?: typeof allPassed; spare?: JobOutcome }) {
  return withPool(async (pool) => {
    const confirmations: string[] = [];
    const verified = await gradeAndVerify({
      async run(job, hooks) {
        if (job.confirm) confirmations.push("usual");
        else hooks!.onPlan!(100);
        if (job.confirm || changes.first === undefined) return await pool.run(job, hooks);
        return changes.first(await pool.run(job) as Done);
      },
      async runSpare(job, hooks) {
        confirmations.push("early");
        return changes.spare ?? await pool.run(job, hooks);
      },
      job: { slug: SLUG, source, seed: 7 },
      summary,
    });
    return { verified, confirmations };
  });
}

Deno.test("an early confirmation replaces the usual one only for a pass, and only if it ends", async () => {
  const cases = [
    [RIGHT, {}, "passed", ["early"]],
    [RIGHT, { spare: { kind: "abandoned" } }, "passed", ["early", "usual"]],
    [RIGHT, { spare: { kind: "ran out", limit: "time" } }, "passed", ["early", "usual"]],
    [WRONG, {}, "failed", ["early", "usual"]],
    [WRONG, { first: (outcome: Done) => outcome }, "failed", ["early", "usual"]],
  ];
  for (const [source, changes, ...expected] of cases) {
    const { verified, confirmations } = await verifyEarly(source, changes);

    assert.deepEqual([verified.verdict, confirmations], expected);
  }
});

Deno.test("an early confirmation detects a forged pass", async () => {
  const first = (outcome: Done) => ({ ...allPassed(outcome), doesBasicWork: undefined });
  const { verified, confirmations } = await verifyEarly(WRONG, { first });

  assertIncident(verified, /held in one child and is failed/);
  assert.deepEqual(confirmations, ["early"]);
});
