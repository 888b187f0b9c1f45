import { existsSync } from "node:fs";
import { isOwnExercise } from "@/content/places.ts";

/** Returns false in the installed program, whose source has no tests. */
export function isCheckout(): boolean {
  return existsSync("tests");
}

/**
 * Returns whether an exercise is this project's. Other people's were written to other rules, and in
 * the installed program, they may have the slug of one that they replace.
 */
export function isBuiltIn(slug: string): boolean {
  return isCheckout() && !isOwnExercise(slug);
}
