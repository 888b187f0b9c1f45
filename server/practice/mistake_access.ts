import {
  closeIfCostly,
  readVisitorSolutionAccessBySlug,
  type SolutionAccess,
} from "@/server/submissions/solutions/solution_access.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import type { ExerciseCatalog } from "@/server/exercises/exercises.ts";
import type { MistakeGroup } from "./mistake_task.ts";
import { listMistakeGroups } from "./mistakes.ts";
import type { PracticeContext } from "./task_runs.ts";

/** Prefix for the names of "Find it" tasks, since the same table has the results of "Break it". */
const FIND_IT_PREFIX = "find/";

type CatalogState = RequestContext<{ readonly grading: ExerciseCatalog }>["state"];

/** A program of "Find it" with its tasks, and whether the visitor may read it. */
export interface ListedMistakeGroup extends MistakeGroup {
  readonly access: SolutionAccess;
}

/**
 * Returns all programs of "Find it", and whether the current visitor may read them. A program that
 * is an exercise's solution with one mistake opens together with the solution.
 */
export async function listMistakeGroupsForVisitor(
  state: CatalogState,
): Promise<readonly ListedMistakeGroup[]> {
  const exercises = await state.services.grading.exercises();
  const groups = (await listMistakeGroups())
    .filter(({ kind, slug }) => kind === "puzzle" || exercises.some((each) => each.slug === slug));
  const slugs = groups.filter(({ kind }) => kind === "exercise").map(({ slug }) => slug);
  const access = await readVisitorSolutionAccessBySlug(state, slugs);
  const reason = "Pass the exercise first, or open the solution from the exercise's page.";
  return groups.map((group) => ({
    ...group,
    access: closeIfCostly(access.get(group.slug) ?? { isOpen: true }, reason),
  }));
}

/** Counts the mistakes that the visitor may look for in the solutions of some exercises, by slug. */
export async function countOpenMistakes(
  state: CatalogState,
  slugs: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  if (slugs.length === 0) return new Map();
  const groups = (await listMistakeGroupsForVisitor(state))
    .filter(({ kind, slug, access }) =>
      kind === "exercise" && slugs.includes(slug) && access.isOpen
    );
  return new Map(groups.map(({ slug, tasks }) => [slug, tasks.length]));
}

/** Result of a "Find it" task: "shown" if the learner asked for the answer. */
export type MistakeResult = "found" | "shown";

/** Returns the name under which the result of a "Find it" task is stored. */
export function mistakeResultName({ slug }: Pick<MistakeGroup, "slug">, mutant: string): string {
  return `${FIND_IT_PREFIX}${slug}/${mutant}`;
}

/** Returns the current learner's results, by slug and mutant: `SLUG/MUTANT`. */
export async function readMistakeResults(
  { learner, services }: PracticeContext["state"],
): Promise<ReadonlyMap<string, MistakeResult>> {
  const results = learner === undefined ? [] : await services.taskRuns.list(learner.id);
  return new Map(
    results.flatMap(({ task, actions }) =>
      task.startsWith(FIND_IT_PREFIX)
        ? [[task.slice(FIND_IT_PREFIX.length), actions as MistakeResult]]
        : []
    ),
  );
}
