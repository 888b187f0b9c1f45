/** Prints the failure of the home page's example as JSON. */
import "@/sandbox/inner/lockdown.ts";
import { existsSync } from "node:fs";
import type { ExampleFailure } from "@/components/failure/FailureExample.tsx";
import { runSuite } from "@/engine/run_suite.ts";
import { ROOT } from "@/files/root.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { listPrivateSlugs } from "./list_private_slugs.ts";
import { readSolutionAndMutants } from "./mistakes/read_solution_and_mutants.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

const EXAMPLE_PROGRAM = {
  slug: "raft-election",
  mutant: "forgets_vote_in_crash",
  check: "one-vote-per-term",
  caption: "The grader's result for a Raft node that saves its term, but not its vote",
};

/** Returns null if a host has removed the exercise, or theirs is private or lacks this mistake. */
async function findFailure(): Promise<ExampleFailure | null> {
  const { slug, mutant, check, caption } = EXAMPLE_PROGRAM;
  if (!existsSync(`${ROOT}/solutions/${slug}`)) return null;
  if ((await listPrivateSlugs(ROOT)).includes(slug)) return null;
  const program = (await readSolutionAndMutants(ROOT, slug)).mutate(mutant);
  if (program === undefined) return null;
  const suite = await loadHiddenSuite(slug);
  const guest = createGuest(program.source, suite.exports);
  const { checks } = runSuite(suite, guest, { seed: HIDDEN_SUITE_SEED, only: [check] });
  const result = checks.find(({ name }) => name === check);
  if (!result?.counterexample) return null;
  const { promise, message, counterexample } = result;
  // The program is the solution, but for one line.
  return { caption, promise, message, counterexample: { ...counterexample, program: "" } };
}

console.log(JSON.stringify(await findFailure()));
