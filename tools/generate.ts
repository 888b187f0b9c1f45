/**
 * Fills the database with a large class, for trying out the site. See `deno task generate --help`.
 */
import { ROOT } from "@/files/root.ts";
import { DatabaseError } from "@/server/db/database_error.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { prepareDataDir } from "@/server/site/serve.ts";
import { readSettings } from "@/server/site/settings.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { gradePrograms } from "./check/grade_programs.ts";
import { chooseExamples } from "./generate/choose_examples.ts";
import {
  generateClass,
  type GradedMutant,
  hasRealData,
} from "@/server/site/generator/generate_class.ts";
import { planTerm } from "@/server/site/generator/plan_term.ts";
import HELP from "./help/generate.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

/** The exercise that is due next. */
const CURRENT_SLUG = "raft-election";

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
    await using db = await openDatabase(settings.dataDir, settings.databaseUrl);
    if (await hasRealData(db)) {
      const place = settings.databaseUrl === undefined
        ? "DATA_DIR to a new folder"
        : "DATABASE_URL to a new database";
      throw new DatabaseError(
        "Nothing was added: this database has real accounts or classes, and made-up learners " +
          `cannot be removed. To try a large class, set ${place}.`,
      );
    }
    const examples = values["without-examples"] ? undefined : await gradeExamples();
    const options = { learners, submissions, seed, examples };
    const id = await generateClass(db, { root: ROOT, currentSlug: CURRENT_SLUG, ...options });
    console.log(`${learners} learners with ${submissions} submissions: /teach/cohorts/${id}`);
  },
});

function readCount(name: string, text: string): number {
  if (/^[1-9]\d{0,6}$/.test(text)) return Number(text);
  throw new UsageError(`--${name} is "${text}": expected a whole number from 1 to 9999999`);
}

/** Grades the examples of the exercises that have opened, in the same way as the site. */
async function gradeExamples(): Promise<GradedMutant[]> {
  const term = planTerm(await listExercises(ROOT), CURRENT_SLUG, Date.now());
  const slugs = term.filter(({ week }) => week <= 0).map(({ slug }) => slug);
  const programs = await chooseExamples(slugs);
  const grader = await openGrader({ root: ROOT });
  console.log(`Grading ${programs.length} programs for examples`);
  const graded = await gradePrograms(grader, programs);
  await grader.close();
  return graded.map(({ program, verdict }) => ({ source: program.source, verdict }));
}
