import { type CheckHints, type Hint, listCheckHints, type RunFact } from "@/engine/check_hints.ts";

export interface ExerciseFacts {
  readonly slug: string;
  readonly checkHints?: CheckHints;
  /** All facts about the failures of its wrong programs. Undefined if they did not run. */
  readonly facts: ReadonlySet<RunFact> | undefined;
}

/**
 * Returns a complaint for each type, label or call that a hint depends on, and that no wrong program
 * shows: it may be misspelled or renamed. For a shared hint, one of its exercises is enough.
 */
export function findUnmetFacts(exercises: readonly ExerciseFacts[]): string[] {
  const uses = exercises.flatMap(({ slug, checkHints = {}, facts }) =>
    Object.keys(checkHints).flatMap((name) =>
      listCheckHints(checkHints, name).map((hint) => ({ slug, name, hint, facts }))
    )
  );
  return [...Map.groupBy(uses, ({ hint }) => hint)].flatMap(([hint, sharedUses]) => {
    const [{ slug, name }] = sharedUses;
    return listNamedFacts(hint)
      .filter((fact) => sharedUses.every(({ facts }) => facts !== undefined && !facts.has(fact)))
      .map((fact) =>
        `exercises/${slug}/exercise.ts: a hint of ${name} depends on "${fact}", which no wrong ` +
        "program shows: correct the fact, or add a mutant"
      );
  });
}

/** Leaves out the names of plans: the gate runs no public one, and `check` verifies these names. */
function listNamedFacts({ when = [], unless = [] }: Hint): RunFact[] {
  return [...when, ...unless].filter((fact) => fact.includes(": ") && !fact.startsWith("run: "));
}
