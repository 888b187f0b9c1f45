/**
 * Tells the stories of counterexamples, replays them, and checks that the result is
 * identical. See `deno task replay --help`.
 */
import { toShiviz } from "@/engine/counterexamples/shiviz.ts";
import type { CheckResult } from "@/engine/types.ts";
import { sha256 } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import type { Grader } from "@/server/submissions/grader/grader.ts";
import { openLocalGrader } from "./grade/open_local_grader.ts";
import { readGuidance } from "./grade/read_guidance.ts";
import HELP from "./help/replay.txt" with { type: "text" };
import {
  type Failure,
  type FailureFile,
  readFailures,
  ReplayFileError,
  type VerdictHashes,
} from "./replay/read_failures.ts";
import { type Rerun, runAgain } from "./replay/run_again.ts";
import { escapeControlCharacters, toPrintableJson } from "@/lib/control_characters.ts";
import { fitReport } from "./terminal/fit_report.ts";
import { listCheckParts } from "./terminal/format_checks.ts";
import { inspectFailure } from "./terminal/inspect_failure.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";
import { detectScreen, joinLines, wrapText } from "./terminal/wrap_text.ts";
import { formatCount } from "@/lib/format_count.ts";

/** A failure from the file, and the result of running it again. */
type Replay = Failure & Rerun;

async function replayAll(
  path: string,
  { isJson, isShiviz, isUnfolded }: Readonly<Record<"isJson" | "isShiviz" | "isUnfolded", boolean>>,
): Promise<number> {
  const file = await readFailuresFile(path);
  if (isShiviz) {
    for (const { counterexample } of file.failures) {
      console.log(escapeControlCharacters(toShiviz(counterexample.trace)));
    }
    return 0;
  }
  const slugs = file.failures.map(({ counterexample }) => counterexample.trace.slug);
  const [unknown] = new Set(slugs).difference(new Set(await listExerciseSlugs(ROOT)));
  if (unknown !== undefined) throw new UsageError(`There is no exercise "${unknown}" here`);
  const grader = await openLocalGrader(slugs[0], console.error);
  try {
    await warnAboutChangedHashes(file, grader);
    const replays: Replay[] = [];
    for (const failure of file.failures) {
      replays.push({
        ...failure,
        ...await runAgain(grader, failure.counterexample, file.language),
      });
    }
    if (isJson) console.log(toPrintableJson(replays.map(toReport), 2));
    else await printReplays(file, replays, isUnfolded);
    return replays.every(({ differsAt }) => differsAt === null) ? 0 : 1;
  } finally {
    await grader.close();
  }
}

function toReport({ counterexample: { check }, differsAt }: Replay): object {
  return { check, isSame: differsAt === null, differsAt };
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
async function warnAboutChangedHashes(
  { failures, hashes, language }: FailureFile,
  grader: Grader,
): Promise<void> {
  if (hashes === undefined) return;
  const { slug } = failures[0].counterexample.trace;
  const { engine, graders } = grader.hashesOf(language ?? DEFAULT_LANGUAGE.name);
  const submission = await sha256(failures[0].counterexample.program);
  const currentHashes: VerdictHashes = { submission, engine, grader: graders.get(slug) ?? "" };
  for (const name of ["submission", "grader", "engine"] as const) {
    if (hashes[name] === currentHashes[name]) continue;
    const change = `${shortenHash(hashes[name])} then, ${shortenHash(currentHashes[name])} now`;
    console.error(escapeControlCharacters(`The ${name} has changed since the verdict: ${change}.`));
  }
}

function shortenHash(hash: unknown): string {
  return String(hash).slice(0, 12);
}

async function printReplays(
  { language }: FailureFile,
  replays: readonly Replay[],
  isUnfolded: boolean,
): Promise<void> {
  const { slug } = replays[0].counterexample.trace;
  const format = { ...await readGuidance(slug, language), ...detectScreen(), isUnfolded };
  const checks = replays.map(toCheckResult);
  const inspection = await inspectFailure(
    checks,
    (request) =>
      replays.find(({ counterexample }) => counterexample.check === request.claim.check)
        ?.askDebugger(request),
  );
  const comparison = wrapText(describeReplays(replays), format, { head: "" });
  console.log(
    fitReport([...listCheckParts(checks, { ...format, inspection }), comparison], format),
  );
}

function toCheckResult({ counterexample, message, promise }: Replay): CheckResult {
  const { check: name, culprit } = counterexample;
  return {
    name,
    promise,
    verdict: "failed",
    // An older counterexample has no explanation outside of its verdict.
    message: message || `See step ${culprit}.`,
    counterexample,
    coverage: "",
  };
}

function describeReplays(replays: readonly Replay[]): string {
  const differences = replays.filter(({ differsAt }) => differsAt !== null)
    .map(({ counterexample: { check }, differsAt }) =>
      `Run again: it differs at step ${differsAt} (${check}).`
    );
  if (differences.length > 0) {
    return joinLines([...differences, "The program, the grader or the engine has changed since."]);
  }
  const steps = replays.flatMap(({ counterexample }) => counterexample.trace.events);
  const runs = replays.length > 1 ? ` in ${replays.length} runs` : "";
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
