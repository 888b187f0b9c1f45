/**
 * Fills the database with a large class, for trying out the site. See `deno task generate --help`.
 */
import { openDatabase } from "@/server/db/open_database.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { prepareDataDir } from "@/server/site/serve.ts";
import { readSettings } from "@/server/site/settings.ts";
import { readExerciseFolders } from "./check/exercise_folders.ts";
import { gradePrograms, listTestPrograms } from "./check/grade_programs.ts";
import { generateClass, type GradedMutant } from "./generate/generate_class.ts";
import { ROOT } from "@/lib/root.ts";
import { runCommand } from "./terminal/run_command.ts";
import { EXIT_USAGE, UsageError } from "./terminal/usage_error.ts";

const HELP = `Adds a large random class to the database, to try the site with.

  deno task generate [--learners N] [--submissions N] [--seed N] [--without-examples]

It adds a class to the database in DATA_DIR or at DATABASE_URL. Defaults: 2,000 learners, 200,000
submissions, seed 1. Verdicts are random and marked as such. To have counterexamples to look at, it
first grades some wrong programs of each exercise, and uses them as the last failed submissions of the
first 200 learners; --without-examples skips this.

Exit code: 0 done, ${EXIT_USAGE} wrong usage.`;

await runCommand({
  help: HELP,
  options: {
    learners: { type: "string", default: "2000" },
    submissions: { type: "string", default: "200000" },
    seed: { type: "string", default: "1" },
    "without-examples": { type: "boolean", default: false },
  },
  async run(values) {
    const learners = readCount("learners", values.learners);
    const submissions = readCount("submissions", values.submissions);
    const seed = readCount("seed", values.seed);
    const settings = readSettings();
    await prepareDataDir(settings.dataDir);
    const db = await openDatabase(settings.dataDir, settings.databaseUrl);
    const examples = values["without-examples"] ? undefined : await gradeExamples();
    const id = await generateClass(db, { root: ROOT, learners, submissions, seed, examples });
    console.log(`${learners} learners with ${submissions} submissions: /teach/cohorts/${id}`);
    await db.destroy();
  },
});

function readCount(name: string, text: string): number {
  if (/^[1-9]\d{0,6}$/.test(text)) return Number(text);
  throw new UsageError(`--${name} is "${text}": expected a whole number from 1 to 9999999`);
}

/** Grades the first mutants of each exercise in the same way as the site. */
async function gradeExamples(): Promise<Map<string, GradedMutant[]>> {
  const wrongPrograms = (await readExerciseFolders()).flatMap((folders) =>
    listTestPrograms(folders).filter(({ kind }) => kind === "wrong").slice(0, 3)
  );
  const grader = await openGrader({ root: ROOT });
  console.log(`Grading ${wrongPrograms.length} wrong programs for examples`);
  const examples = new Map<string, GradedMutant[]>();
  for (const { program, verdict } of await gradePrograms(grader, wrongPrograms)) {
    const earlierExamples = examples.get(program.slug) ?? [];
    examples.set(program.slug, [...earlierExamples, { source: program.source, verdict }]);
  }
  await grader.close();
  return examples;
}
