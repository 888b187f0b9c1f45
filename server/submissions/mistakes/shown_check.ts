/** Chooses the run with which "Show one" explains a mistake. */
import type { CheckResult } from "@/engine/types.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import type { Database } from "@/server/db/schema.ts";
import type { GradingService, Submission } from "../grading_service.ts";
import { chooseFittingCheck } from "./choose_fitting_check.ts";
import { readFamilies } from "./families.ts";
import { findMistakeName } from "./mistake_hints.ts";

/** Returns the failed check that fits a submission's mistake, or else the one that it is listed under. */
export async function findShownCheck(
  db: Database,
  { id, slug, verdict }: Submission,
): Promise<CheckResult | undefined> {
  const checks = verdict?.checks ?? [];
  const { family, check_name } = await findMistakeName(db, id) ?? {};
  const families = await readFamilies(slug);
  const fitting = family && families && chooseFittingCheck(checks, families, family);
  const failed = sortChecks(checks).filter((check) => check.verdict === "failed");
  return fitting || (failed.find(({ name }) => name === check_name) ?? failed.at(0));
}

/** Returns the submission whose shown run has the fewest steps. The first one wins a tie. */
export async function findShortestExample(
  { db, grading }: { readonly db: Database; readonly grading: Pick<GradingService, "submission"> },
  ids: readonly string[],
): Promise<string | undefined> {
  let shortest = { id: ids.at(0), steps: Infinity };
  for (const id of ids) {
    const submission = await grading.submission(id);
    const check = submission && await findShownCheck(db, submission);
    const steps = check?.counterexample?.trace.events.length ?? Infinity;
    if (steps < shortest.steps) shortest = { id, steps };
  }
  return shortest.id;
}
