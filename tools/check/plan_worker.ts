/**
 * A worker that runs the searches and scripts of an exercise on its solution. It is a separate
 * worker since lockdown freezes all built-in objects.
 */
import "@/sandbox/inner/lockdown.ts";
import type { Suite } from "@/engine/suite.ts";
import { GuestError } from "@/engine/world/guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { findBlindSpotsOfExercise } from "./find_blind_spots.ts";
import { findSearchProblems } from "./find_search_problems.ts";
import type { TestProgram } from "./grade_programs.ts";
import { loadHiddenSuite } from "./load_hidden_suite.ts";

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<TestProgram>) => void;
  postMessage(complaints: string[]): void;
};

workerScope.onmessage = async ({ data: { slug, source, path } }) => {
  const suite = await loadHiddenSuite(slug);
  const examples = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  try {
    const solution = createGuest(source, suite.exports);
    workerScope.postMessage([
      ...findSearchProblems(suite, solution, HIDDEN_SUITE_SEED),
      ...findBlindSpotsOfExercise(suite, examples.suite, solution),
    ]);
  } catch (error) {
    if (!(error instanceof GuestError)) throw error;
    workerScope.postMessage([`${path}: ${error.message}`]);
  }
};
