/** Mutants that make the same mistake. A learner's program that fails like one gets its name. */
export interface Family {
  /**
   * Completes "Your program fails like one that …", without a final period. It must be true of all
   * these mutants, and hold in every language.
   */
  readonly does: string;
  /** Names in the exercise's `mutants.ts`. */
  readonly mutants: readonly string[];
}

/** Default export of `solutions/<slug>/families.ts`: families by id. The site stores the ids. */
export type Families = Readonly<Record<string, Family>>;

/**
 * The optional export `inherits` of the same file: names of mutants, by the slug of an earlier
 * exercise. Their edits are applied to this exercise's solution, and they keep their families.
 */
export type InheritedMutants = Readonly<Record<string, readonly string[]>>;
