import { openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { readExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms } from "../check/grade_programs.ts";
import { generateClass, type GradedMutant } from "@/server/site/generator/generate_class.ts";

/** Exercise whose wrong programs fill the archive. Its counterexamples are among the longest. */
const EXAMPLE_SLUG = "raft-election";
const EXAMPLE_COUNT = 3;

/** Approximate size in an archive of a submission's ids, times and failed checks. */
const OTHER_BYTES_PER_SUBMISSION = 200;

/**
 * Creates a class whose archive has about the given size. Generated submissions are tiny, so each
 * gets the program and verdict of a real wrong program.
 */
export async function createArchiveClass(
  dataDir: string,
  { learners, archiveBytes }: { readonly learners: number; readonly archiveBytes: number },
): Promise<{ cohortId: string; submissions: number }> {
  const examples = await gradeExamples();
  const bytesPerSubmission = await measurePackedBytes(examples) + OTHER_BYTES_PER_SUBMISSION;
  const submissions = Math.floor(archiveBytes / bytesPerSubmission);
  const db = await openDatabase(dataDir);
  try {
    const cohortId = await generateClass(db, { root: Deno.cwd(), learners, submissions, seed: 1 });
    await storeExamples(db, examples);
    return { cohortId, submissions };
  } finally {
    await db.destroy();
  }
}

async function gradeExamples(): Promise<GradedMutant[]> {
  const folders = (await readExerciseFolders()).find(({ slug }) => slug === EXAMPLE_SLUG)!;
  const programs = listTestPrograms(folders).filter(({ kind }) => kind === "wrong")
    .slice(0, EXAMPLE_COUNT);
  const grader = await openGrader({ root: Deno.cwd() });
  try {
    const examples: GradedMutant[] = [];
    for (const { slug, source } of programs) {
      examples.push({ source, verdict: await grader.grade(slug, source) });
    }
    return examples;
  } finally {
    await grader.close();
  }
}

/** Returns the average size of an example in an archive, where the examples take turns. */
async function measurePackedBytes(examples: readonly GradedMutant[]): Promise<number> {
  const lines = Array.from({ length: 20 }, () => examples).flat().map(({ source, verdict }) =>
    new TextEncoder().encode(JSON.stringify([source, JSON.stringify(verdict)]))
  );
  const packed = ReadableStream.from(lines).pipeThrough(new CompressionStream("gzip"));
  return (await new Response(packed).bytes()).length / lines.length;
}

/** Puts the examples into the submissions in turn, in the order of the archive. */
async function storeExamples(db: Database, examples: readonly GradedMutant[]) {
  const rows = await db.selectFrom("submissions").orderBy("learner_id").orderBy("id")
    .select("id").execute();
  for (const [turn, { source, verdict }] of examples.entries()) {
    const columns = {
      verdict: verdict.verdict,
      score: verdict.score,
      json: JSON.stringify(verdict),
    };
    const ids = rows.filter((_, index) => index % examples.length === turn).map(({ id }) => id);
    for (const batch of splitIntoBatches(ids)) {
      await db.updateTable("submissions").set({ source }).where("id", "in", batch).execute();
      await db.updateTable("verdicts").set(columns).where("submission_id", "in", batch).execute();
    }
  }
}
