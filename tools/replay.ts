/**
 * Tells the stories of counterexamples, replays them, and checks that the result is
 * identical. See `deno task replay --help`.
 */
import { debugRun } from "@/debugger/debug_run.ts";
import { isSameEvent } from "@/engine/counterexamples/abridge_events.ts";
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { replayScenario } from "@/engine/schedulers/run_scenario.ts";
import { toShiviz } from "@/engine/counterexamples/shiviz.ts";
import { scenarioOfRun } from "@/engine/suite.ts";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import { sha256 } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { loadHiddenSuite, loadPublicSuite } from "@/server/exercises/load_suites.ts";
import { buildChildBundle, readChildHashes } from "@/sandbox/child_bundle.ts";
import { hashGraders } from "@/server/submissions/grader/hash_graders.ts";
import { readGuidance } from "./grade/read_guidance.ts";
import { loadGuest } from "./replay/load_guest.ts";
import {
  type Failure,
  type FailureFile,
  readFailures,
  ReplayFileError,
  type VerdictHashes,
} from "./replay/read_failures.ts";
import { escapeControlCharacters } from "./terminal/escape_control_characters.ts";
import { fitReport } from "./terminal/fit_report.ts";
import { listCheckParts } from "./terminal/format_checks.ts";
import { inspectFailure } from "./terminal/inspect_failure.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";
import { detectScreen, joinLines, wrapText } from "./terminal/wrap_text.ts";
import { formatCount } from "@/lib/format_count.ts";

const HELP = `Tells the story of a counterexample, and runs it again.

  deno task replay FILE [--json] [--shiviz] [--unfold]

  FILE      a counterexample as JSON, or a verdict of \`deno task grade SLUG FILE --json\` with all of
            its counterexamples; - for standard input
  --json    print the results as JSON
  --shiviz  print the trace in ShiViz's log format instead
  --unfold  print every failure with all steps and data, not just 60 lines

docs/trace.md describes the format; other files are rejected. If the grader has changed since the
verdict, the command says so on standard error.

The file contains a program, which runs in this process, without the operating system's sandbox. To
run a program that you don't trust in the complete sandbox, use \`deno task grade\`.

Exit code: 0 every run was identical, 1 a run differed, 64 wrong usage.`;

interface ReplayReport {
  readonly check: string;
  readonly isSame: boolean;
  /** The first step that differs, or null. */
  readonly differsAt: number | null;
}

async function replayAll(
  file: string,
  { isJson, isShiviz, isUnfolded }: Readonly<Record<"isJson" | "isShiviz" | "isUnfolded", boolean>>,
): Promise<number> {
  const replays: ReplayReport[] = [];
  const failuresFile = await readFailuresFile(file);
  await warnAboutChangedHashes(failuresFile);
  for (const { counterexample } of failuresFile.failures) {
    if (isShiviz) {
      console.log(escapeControlCharacters(toShiviz(counterexample.trace)));
      continue;
    }
    replays.push(await replayCounterexample(counterexample, failuresFile.language));
  }
  if (isJson) console.log(JSON.stringify(replays, null, 2));
  else if (!isShiviz) await printReplays(failuresFile, replays, isUnfolded);
  return replays.every(({ isSame }) => isSame) ? 0 : 1;
}

async function readText(file: string): Promise<string> {
  try {
    return file === "-"
      ? await new Response(Deno.stdin.readable).text()
      : await Deno.readTextFile(file);
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) throw new UsageError(`There is no file ${file}`);
    throw new UsageError(`Cannot read ${file}: ${(error as Error).message}`);
  }
}

async function readFailuresFile(file: string): Promise<FailureFile> {
  const text = await readText(file);
  try {
    return readFailures(text);
  } catch (error) {
    if (!(error instanceof ReplayFileError)) throw error;
    throw new UsageError(
      `Cannot replay ${file === "-" ? "standard input" : file}: ${error.message}`,
    );
  }
}

/**
 * Warns if the engine or the grader differ from those that produced the verdict. The replay may
 * still be identical.
 */
async function warnAboutChangedHashes({ failures, hashes, language }: FailureFile): Promise<void> {
  if (hashes === undefined) return;
  const { slug } = failures[0].counterexample.trace;
  const { engine, graders } = await hashGraders(ROOT, [slug], {
    child: await readChildHashes(await buildChildBundle(ROOT)),
    language: getLanguage(language),
  });
  const submission = await sha256(failures[0].counterexample.program);
  const currentHashes: VerdictHashes = { submission, engine, grader: graders.get(slug) ?? "" };
  for (const name of ["submission", "grader", "engine"] as const) {
    if (hashes[name] === currentHashes[name]) continue;
    console.error(
      `The ${name} has changed since the verdict: ${shortenHash(hashes[name])} then, ` +
        `${shortenHash(currentHashes[name])} now.`,
    );
  }
}

function shortenHash(hash: unknown): string {
  return String(hash).slice(0, 12);
}

async function replayCounterexample(
  counterexample: Counterexample,
  language: LanguageName | undefined,
): Promise<ReplayReport> {
  const { check: name, plan: planName, program, seed, schedule, trace } = counterexample;
  const { check, plan, suite } = await findClaimedPlan(trace.slug, name, planName);
  const { guest, translate } = await loadGuest(program, suite, language);
  const stats = { schedules: 0, events: 0, states: 0 };
  const context = { guest, seed, slug: trace.slug, stats };
  const scenario = scenarioOfRun(plan, seed);
  const monitor = check.monitor?.(context, scenario);
  const run = replayScenario({ runContext: context, scenario, seed, schedule, monitor });
  const events = translate(run.events);
  const differingIndex = trace.events.findIndex((event, index) =>
    !isSameEvent(event, events[index])
  );
  // A stored trace may leave out the last events of a long run.
  const isSame = differingIndex < 0 && events.length >= trace.events.length;
  return {
    check: name,
    isSame,
    differsAt: isSame ? null : (differingIndex < 0 ? events.length : differingIndex + 1),
  };
}

/** Finds the plan of a counterexample, in the public or the hidden suite. */
async function findClaimedPlan(slug: string, checkName: string, planName: string) {
  if (!(await listExerciseSlugs(ROOT)).includes(slug)) {
    throw new UsageError(`There is no exercise "${slug}" here`);
  }
  for (const suite of [await loadHiddenSuite(slug), await loadPublicSuite(slug)]) {
    const found = findPlan(suite, { check: checkName, plan: planName });
    if (found !== undefined) return { ...found, suite };
  }
  throw new UsageError(`${slug} has no check "${checkName}" with a plan "${planName}"`);
}

async function printReplays(
  { failures, language }: FailureFile,
  replays: readonly ReplayReport[],
  isUnfolded: boolean,
): Promise<void> {
  const { program, trace: { slug } } = failures[0].counterexample;
  const format = { ...await readGuidance(slug, language), ...detectScreen(), isUnfolded };
  const checks = await Promise.all(failures.map(toCheckResult));
  const inspection = await inspectFailure(checks, async (request) => {
    const { check, plan, seed } = request.claim;
    // The values of a different run would not fit the story.
    if (replays.some((replay) => replay.check === check && !replay.isSame)) return undefined;
    const { suite } = await findClaimedPlan(slug, check, plan);
    const { load } = await loadGuest(program, suite, language);
    return debugRun(request, { suite, seed, load });
  });
  const comparison = wrapText(describeReplays(failures, replays), format, { head: "" });
  console.log(
    fitReport([...listCheckParts(checks, { ...format, inspection }), comparison], format),
  );
}

async function toCheckResult({ counterexample, message }: Failure): Promise<CheckResult> {
  const { check: name, plan, trace, culprit } = counterexample;
  const { check } = await findClaimedPlan(trace.slug, name, plan);
  return {
    name,
    promise: check.promise,
    verdict: "failed",
    // An older counterexample has no explanation outside of its verdict.
    message: message || `See step ${culprit}.`,
    counterexample,
    coverage: "",
  };
}

function describeReplays(failures: readonly Failure[], replays: readonly ReplayReport[]): string {
  const differences = replays.filter(({ isSame }) => !isSame)
    .map(({ check, differsAt }) => `Run again: it differs at step ${differsAt} (${check}).`);
  if (differences.length > 0) {
    return joinLines([...differences, "The program, the grader or the engine has changed since."]);
  }
  const steps = failures.flatMap(({ counterexample }) => counterexample.trace.events);
  const runs = failures.length > 1 ? ` in ${failures.length} runs` : "";
  return `Run again: the same, byte for byte (${formatCount(steps.length, "step")}${runs}).`;
}

await runCommand({
  help: HELP,
  options: {
    json: { type: "boolean", default: false },
    shiviz: { type: "boolean", default: false },
    unfold: { type: "boolean", default: false },
  },
  argumentCount: [1, 1],
  run: ({ json, shiviz, unfold }, [file]) =>
    replayAll(file, { isJson: json, isShiviz: shiviz, isUnfolded: unfold }),
});
