/** The types of the files that describe an exercise and its test programs. */
import type { CheckHints } from "./check_hints.ts";

/** The groups of exercises, in the order of their columns in exported gradebooks. */
export const UNITS = ["Clocks", "CRDTs", "Raft", "Services", "Judge it"] as const;

/** Default export of `exercises/<slug>/exercise.ts`. */
export interface Exercise {
  readonly title: string;
  /** One of `UNITS`, or a subject of your own. "Raft" gets a longer time limit for grading. */
  readonly unit: typeof UNITS[number] | string & Record<never, never>;
  /** Position within the unit, from 1. */
  readonly order: number;
  /** The task in one sentence. */
  readonly summary: string;
  /** Estimated time for the exercise. */
  readonly minutes: number;
  /** Slugs of exercises that should be done before. */
  readonly needs: readonly string[];
  /** Slug of the exercise whose program learners extend here, in place of the starter. */
  readonly continues?: string;
  /** Hints for learners whose program fails a check, public or hidden. */
  readonly checkHints?: CheckHints;
  /** True shows your own exercise to everybody. Default: to staff, and to classes once it opens. */
  readonly isPublic?: boolean;
}

/** A wrong program, written as edits to a correct one. */
export interface Mutant {
  /** Name of the check that must fail. */
  readonly fails: string;
  /** Description of the bug, in one or two sentences. */
  readonly why: string;
  /** The correct program to edit, such as `variants/by_index`. Default: `solution`. */
  readonly of?: string;
  /** Replacements. Each search text must occur exactly once in the correct program. */
  readonly edits: readonly Edit[];
}

/** A replacement in the text of a program. */
export type Edit = readonly [search: string, replacement: string];

/** Default export of `solutions/<slug>/mutants.ts`: the exercise's mutants by name. */
export type Mutants = Readonly<Record<string, Mutant>>;

/** An unusual correct program, written as edits to the solution or to another variant. */
export interface Variant {
  /** Comment above the program, which says what is unusual about it. */
  readonly why: string;
  /** The file to edit, such as `variants/by_index`. Default: `solution`. */
  readonly of?: string;
  /** Replacements. Each search text must occur exactly once in that file. */
  readonly edits: readonly Edit[];
}

/** Default export of `solutions/<slug>/variants.ts`: variants by name. */
export type Variants = Readonly<Record<string, Variant>>;

/**
 * Default export of `exercises/<slug>/<language>/wording.ts`: the places where an exercise's texts
 * differ in that language by more than the spelling of names, which is translated anyway.
 */
export interface Wording {
  /** Replacements in README.md. Each search text must occur exactly once. */
  readonly task?: readonly Edit[];
  /** Replacements in the prose of hints.md. They ignore its code blocks. */
  readonly hints?: readonly Edit[];
  /** Replaces these `checkHints` of `exercise.ts`, by name of the check. */
  readonly checkHints?: CheckHints;
}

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

/** Automatic mutants that pass the hidden suite, and are correct programs for the same reason. */
export interface SurvivorGroup {
  /** Why these mutants still keep every rule of the README. */
  readonly why: string;
  /** Names of the mutants, as `deno task hunt` prints them. */
  readonly mutants: readonly string[];
}

/** Default export of `solutions/<slug>/survivors.ts`. */
export type Survivors = readonly SurvivorGroup[];
