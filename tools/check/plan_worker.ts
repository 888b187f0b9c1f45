/**
 * A worker that runs an exercise's suites on its solution, and on wrong programs that follow from it.
 * It is a separate worker since lockdown freezes all built-in objects.
 */
import "@/sandbox/inner/lockdown.ts";
import { GuestError } from "@/engine/world/guest.ts";
import { loadHiddenSuite, loadPublicSuite } from "@/server/exercises/load_suites.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { attackSuite } from "./attack_suite.ts";
import type { PlanJob, PlanReport } from "./check_plans.ts";
import { findBlindSpotsOfExercise } from "./find_blind_spots.ts";
import { findSearchProblems } from "./find_search_problems.ts";

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<PlanJob>) => void;
  postMessage(report: PlanReport): void;
};

workerScope.onmessage = async ({ data: { slug, source, path, attacks } }) => {
  const suite = await loadHiddenSuite(slug);
  const report: PlanReport = { complaints: [] };
  try {
    const solution = createGuest(source, suite.exports);
    report.complaints.push(
      ...findSearchProblems(suite, solution, HIDDEN_SUITE_SEED),
      ...findBlindSpotsOfExercise(suite, await loadPublicSuite(slug), solution),
    );
    if (attacks) report.attacks = attackSuite(suite, solution, HIDDEN_SUITE_SEED);
  } catch (error) {
    report.complaints.push(
      error instanceof GuestError
        ? `${path}: ${error.message}`
        : `${slug}: its suite stops with an error: ${describeError(error)}`,
    );
  }
  workerScope.postMessage(report);
};

/** Keeps the first place in an exercise's files. */
function describeError(error: unknown): string {
  const place = /(?:exercises|graders)\/[^\s:]+:\d+/.exec(Object(error).stack ?? "")?.[0];
  return place === undefined ? String(error) : `${error} (${place})`;
}
