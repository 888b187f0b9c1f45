/** Keeps the names and the order of gradebook columns independent of changes to the course. */
import { type Exercise, UNITS } from "@/engine/exercise_files.ts";

/** The titles under which renamed exercises were first released. */
const FIRST_TITLES: ReadonlyMap<string, string> = new Map([
  ["judge-causality", "No answer before its question"],
  ["judge-convergence", "Copies that agree"],
  ["judge-payments", "Charged exactly once"],
  ["judge-register", "As if there were one copy"],
  ["two-phase-commit", "All or nothing"],
]);

/** Returns the name of an exercise's column in exports and in a platform's gradebook. */
export function columnTitleOf({ slug, title }: { slug: string; title: string }): string {
  return FIRST_TITLES.get(slug) ?? title;
}

type Column = Pick<Exercise, "unit" | "order"> & { readonly slug: string };

/** Sorts exercises by unit, and then by their order within it. */
export function compareColumns(one: Column, other: Column): number {
  const rank = ({ unit }: Column): number => UNITS.findIndex((each) => each === unit);
  return rank(one) - rank(other) || one.order - other.order || (one.slug < other.slug ? -1 : 1);
}
