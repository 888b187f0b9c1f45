import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { generateClass } from "@/server/site/generator/generate_class.ts";
import { readSolutions } from "@/server/submissions/solutions/read_solutions.ts";

/** The exercise that is due next. Its submissions are real programs. */
export const SLUG = "raft-election";
export const SUBMISSIONS_PER_STUDENT = 50;

/** Fills a data folder with a class in the middle of its term. */
export async function createLargeClass(dataDir: string, learners: number): Promise<void> {
  const db = await openDatabase(dataDir);
  const size = { learners, submissions: learners * SUBMISSIONS_PER_STUDENT };
  await generateClass(db, { root: Deno.cwd(), currentSlug: SLUG, seed: 1, ...size });
  await storeNearCopies(db);
  await db.destroy();
}

/** Returns programs that each add a function of their own to one of our dozen correct ones. */
async function createNearCopies(count: number): Promise<string[]> {
  const { solution, variants } = (await readSolutions(SLUG, DEFAULT_LANGUAGE))!;
  const originals = [solution, ...variants];
  return Array.from({ length: count }, (_, index) => {
    const terms = [...(index * 7_919 + 6 ** 9).toString(6)].map((digit) => `${"+-*/%&"[+digit]} n`);
    const { source } = originals[index % originals.length];
    return `${source}\nexport const own = (n: number) => 1 ${terms.join(" ")};\n`;
  });
}

async function storeNearCopies(db: Database): Promise<void> {
  const rows = await db.selectFrom("standings").where("slug", "=", SLUG).select("learner_id")
    .execute();
  const sources = await createNearCopies(rows.length);
  for (const [index, { learner_id }] of rows.entries()) {
    await db.updateTable("submissions").set({ source: sources[index], language: "typescript" })
      .where("learner_id", "=", learner_id).where("slug", "=", SLUG).execute();
  }
}
