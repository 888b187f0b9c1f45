import type { LanguageName } from "@/languages/languages.ts";
import { listPassedChecks } from "@/server/db/attempt_progress.ts";
import { listFailedChecks } from "@/server/submissions/grader/list_failed_checks.ts";
import { readSuiteSummary } from "@/server/submissions/grader/suite_summary.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import type { NewFailure } from "@/server/submissions/queue/queue.ts";

/** A solution or a mutant, with its real verdict. */
export interface GradedMutant {
  readonly source: string;
  readonly verdict: SubmissionVerdict;
}

/** A program that learners of a generated class submit, ready to be stored. */
export interface ClassProgram extends GradedMutant {
  readonly json: string;
  readonly failures: readonly NewFailure[];
  readonly passedChecks: ReturnType<typeof listPassedChecks>;
  /** A small stand-in for a real program, which fails and passes the same checks. */
  readonly placeholder?: ClassProgram;
}

/** The programs of an exercise in one language. */
export interface ExercisePrograms {
  readonly right: ClassProgram;
  /** A second program that passes, which a few learners hand in. */
  readonly copied?: ClassProgram;
  /** The most common mistake comes first. */
  readonly wrong: readonly ClassProgram[];
}

type FailedCheck = { readonly name: string; readonly promise: string };

/** Returns an exercise's examples in a language, or placeholders where there are none. */
export async function preparePrograms({ root, slug, language, examples }: {
  readonly root: string;
  readonly slug: string;
  readonly language: LanguageName;
  readonly examples: readonly GradedMutant[];
}): Promise<ExercisePrograms> {
  const real = examples.filter(({ verdict }) => (verdict.language ?? "typescript") === language)
    .map(prepareExample);
  const wrong = real.filter(({ verdict }) => verdict.verdict === "failed");
  const { allChecks } = await readSuiteSummary(root, slug);
  const [right, copied] = real.filter(({ verdict }) => verdict.verdict === "passed");
  return {
    right: right ?? createPlaceholder(slug, 100, []),
    copied,
    wrong: wrong.length > 0
      ? wrong
      : allChecks.slice(1).map((_, index, checks) =>
        createPlaceholder(slug, 20 * (index % 4 + 1), checks.slice(index, index + 1 + index % 2))
      ),
  };
}

function prepareExample({ source, verdict }: GradedMutant): ClassProgram {
  const failedChecks = verdict.checks.filter((check) => check.verdict === "failed");
  const json = JSON.stringify(verdict);
  const passedChecks = listPassedChecks(json);
  return {
    source,
    verdict,
    json,
    passedChecks,
    failures: listFailedChecks(verdict),
    placeholder: { ...createPlaceholder(verdict.slug, verdict.score, failedChecks), passedChecks },
  };
}

function createPlaceholder(
  slug: string,
  score: number,
  failedChecks: readonly FailedCheck[],
): ClassProgram {
  const verdict: SubmissionVerdict = {
    version: 1,
    slug,
    verdict: failedChecks.length === 0 ? "passed" : "failed",
    reason: "",
    score,
    checks: failedChecks.map(({ name, promise }) => ({
      name,
      promise,
      verdict: "failed",
      message: "This verdict was drawn at random: nothing was graded.",
      counterexample: null,
      coverage: "",
    })),
    hashes: { submission: "", grader: "", engine: "" },
    seeds: [],
    stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
  };
  const json = JSON.stringify(verdict);
  return {
    source: `// ${slug}: drawn at random, not a program that could pass.\n` +
      `export const score = ${score};\n`,
    verdict,
    json,
    passedChecks: listPassedChecks(json),
    failures: failedChecks.map(({ name }) => ({ check: name })),
  };
}
