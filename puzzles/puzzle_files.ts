/** The types of the files that describe a puzzle. */
import type { Edit, Mutants } from "@/engine/mod.ts";

/** Default export of `puzzles/<slug>/puzzle.ts`: a small program that belongs to no exercise. */
export interface Puzzle {
  readonly title: string;
  /** Position in the list, from 1. */
  readonly order: number;
  /** Description of how the program works without the mistakes. */
  readonly about: string;
  /** Wrong versions of the program, from easy to hard. `fails` names a check in `examples.ts`. */
  readonly mistakes: Mutants;
}

/**
 * Default export of `puzzles/<slug>/<language>/mistakes.ts`: the edits that make the same mistakes
 * in that language's program, by their names in `puzzle.ts`.
 */
export type TranslatedMistakes = Readonly<Record<string, readonly Edit[]>>;
