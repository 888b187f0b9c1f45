import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import type { CheckResult, Trace } from "@/engine/types.ts";
import { listRawCalls } from "@/explanations/calls/list_raw_calls.ts";
import { tellCalls } from "@/explanations/calls/tell_calls.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { decodeSharedRun } from "@/lib/decode_shared_run.ts";
import { encodeSharedRun } from "@/lib/share_link.ts";
import { validateCounterexample } from "@/server/submissions/grader/validate_counterexample.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { loadProgram } from "@/tools/check/load_program.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

/** By wrong program: the words that must show its mistake at the failing step. */
const EVIDENCE: Readonly<Record<string, string>> = {
  "lamport-clock counts_to_ninety_nine": 'in the check, `compare("99n2", "100n2")` returns `1`',
  "vector-clock merge_adds": "in the check, `merge({n3: 1}, {n3: 1})` returns `{n3: 2}`",
  "vector-clock compare_changes_clock": "changes its first argument to `{n3: 1, n2: 0}`",
  "vector-clock missing_name_raises python": 'adds a post: `increment({}, "n1")` raises',
  "gcounter own_count_not_merged": "restarts: after `merge({n1: 3})`, `value()` returns `0`",
  "pncounter counts_and_then_refuses": "rejects an update: `decrement(-1)` throws `RangeError",
  "lww-register merge_takes_theirs python":
    "`a.merge(x)`, `a.merge(y)`, `b.merge(y)` and `b.merge(x)`",
  "orset-cart tag_is_the_replica python": '`state()` returns `State(added={"n1": Added(sku="eggs"',
  "judge-payments double_charges_only python": 'returns `None`, and also with `kind="confirm"`',
};

/** Runs a check of a wrong program. Default: the one that it must fail. */
async function fail(title: string, check?: string): Promise<CheckResult> {
  const [slug, name, language] = title.split(" ");
  const folders = await readExerciseFolders([slug], language ? "python" : "typescript");
  const program = folders.flatMap(listTestPrograms)
    .find(({ path }) => path.split(/\W/).includes(name))!;
  const suite = await loadHiddenSuite(slug);
  const checkName = check ?? program.fails!;
  const only = checkName === "no-exception" ? undefined : [checkName];
  const { checks } = runSuite(suite, await loadProgram(suite, program), { seed: 1, only });
  return checks.find(({ name }) => name === checkName)!;
}

function tellRows(trace: Trace): string[] {
  return trace.events.map((event) => formatSentence(tellCalls(event, trace) ?? []));
}

for (const [title, evidence] of Object.entries(EVIDENCE)) {
  Deno.test(`the failing row shows the wrong call: ${title}`, async () => {
    const run = (await fail(title)).counterexample!;

    const row = tellRows(run.trace)[run.culprit - 1];

    assert.ok(row.includes(evidence), row);
    assert.equal(validateCounterexample(JSON.parse(JSON.stringify(run))), undefined);
  });
}

Deno.test("a wrong order of vector clocks blames merge only if merge is wrong", async () => {
  const ofMerge = await fail("vector-clock merge_takes_theirs", "happens-before");
  const ofCompare = await fail("vector-clock compare_totals", "concurrent");

  const [, step, call, result] = ofMerge.message.match(
    /^At step (\d+), (merge.*?) returned (.*?\})/,
  )!;
  const row = tellRows(ofMerge.counterexample!.trace)[Number(step) - 1];
  assert.ok(row.includes(`\`${call}\` returns \`${result}\``), row);
  assert.doesNotMatch(ofCompare.message, /merge/);
});

Deno.test("an older trace without calls gets its sentences from its commands and notes", async () => {
  const { trace } = (await fail("gcounter own_count_not_merged")).counterexample!;
  const events = trace.events.map((event) => ({ ...event, calls: undefined }));

  assert.deepEqual(tellRows({ ...trace, events }), [
    "n1 gets the update `{add: 3}`, and tells n2: it shows `3`",
    "",
    "n1 restarts: it shows `0`",
  ]);
});

Deno.test("a link keeps its calls, and is refused if one is malformed", async () => {
  const run = (await fail("vector-clock merge_adds")).counterexample!;
  const share = async (json: string) =>
    decodeSharedRun(
      await encodeSharedRun({ promise: "", message: "", counterexample: JSON.parse(json) }),
    );

  const shared = await share(JSON.stringify(run));

  assert.deepEqual(
    listRawCalls(shared!.counterexample.trace.events[0]).map(({ text, data }) => `${text} ${data}`),
    [
      'calls increment({}, "n3") → {n3: 1}',
      "the check calls merge({n3: 1}, {n3: 1}) → {n3: 2}",
    ],
  );
  assert.equal(await share(JSON.stringify(run).replace('"arguments":[', "$&null,")), undefined);
});
