import type { CheckHints } from "@/engine/check_hints.ts";
import type { Edit } from "@/engine/exercise_files.ts";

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
