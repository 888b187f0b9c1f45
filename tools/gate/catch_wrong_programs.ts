import { ROOT } from "@/files/root.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import type { TestProgram } from "../check/grade_programs.ts";
import { startWorkerPool } from "../check/worker_pool.ts";
import type { CatchJob, CatchResult } from "./catch_program.ts";
import { isCheckout } from "./checkout.ts";
import { findUnmetFacts } from "./find_unmet_facts.ts";

const PLANS_FILE = "tools/gate/plans.json";

/** The plan that caught each wrong program last, by slug and by `nameProgram`. */
type LastPlans = Record<string, Record<string, string>>;

/**
 * Checks that a plan catches each wrong program by the check that it names, and stores which plan did.
 * Returns a complaint for each other program, and for each flaw in an explanation.
 *
 * @param programs all wrong programs of some exercises.
 */
export async function catchWrongPrograms(
  programs: readonly TestProgram[],
  { checksExplanation }: Pick<CatchJob, "checksExplanation">,
): Promise<string[]> {
  const storedText = await Deno.readTextFile(PLANS_FILE).catch(() => "{}");
  const stored: LastPlans = JSON.parse(storedText);
  const jobs = programs.map((each) => ({
    ...each,
    checksExplanation,
    lastPlan: stored[each.slug]?.[nameProgram(each)],
  }));
  const pool = startWorkerPool<CatchJob, CatchResult>(
    new URL("./catch_worker.ts", import.meta.url),
  );
  const results = await pool.run(jobs).finally(pool.close);
  const found: LastPlans = {};
  for (const [index, job] of jobs.entries()) {
    const { plan } = results[index];
    if (plan !== undefined) (found[job.slug] ??= {})[nameProgram(job)] = plan;
  }
  const complaints = results.flatMap((result) => result.complaints);
  if (checksExplanation) complaints.push(...await checkHintFacts(jobs, results));
  const text = formatPlans({ ...stored, ...found });
  if (complaints.length === 0 && text !== storedText) {
    await Deno.writeTextFile(PLANS_FILE, text);
    // The installed program keeps this file in its cache.
    if (isCheckout()) console.log(`Updated ${PLANS_FILE}: commit it to keep the gate fast`);
  }
  return complaints;
}

async function checkHintFacts(
  jobs: readonly CatchJob[],
  results: readonly CatchResult[],
): Promise<string[]> {
  const resultsBySlug = Map.groupBy(results, (_, index) => jobs[index].slug);
  const exercises = (await listExercises(ROOT)).map(({ slug, checkHints }) => {
    const facts = resultsBySlug.get(slug)?.flatMap((result) => result.facts ?? []);
    return { slug, checkHints, facts: facts && new Set(facts) };
  });
  return findUnmetFacts(exercises);
}

/** Returns a name that is unique in the exercise, such as `python/votes_twice`. */
export function nameProgram({ path, slug }: TestProgram): string {
  return path.replace(`solutions/${slug}/`, "").replace("mutants.ts: ", "");
}

/** Formats the plans as JSON, with one line for each exercise. */
function formatPlans(plans: LastPlans): string {
  const lines = Object.keys(plans).sort().map((slug) => `"${slug}":${JSON.stringify(plans[slug])}`);
  return `{\n${lines.join(",\n")}\n}\n`;
}
