import { readFileSync, statSync } from "node:fs";
import { addDependents, listSlugs } from "./find_exercises.mjs";

/**
 * Finds the exercises that a command needs.
 *
 * @param {string} name
 * @param {readonly string[]} args
 * @param {{ exercises: import("./find_exercises.mjs").Exercises, own?: string, input?: string }} context
 *   `input` is the text of standard input, for `replay -`.
 * @returns {{ slugs: string[], args: readonly string[] }} `args` name the default exercises too.
 */
export function selectExercises(name, args, { exercises, own, input }) {
  if (name === "new") return { slugs: [], args };
  if (name === "replay") return { slugs: selectReplayed(args, [...exercises.keys()], input), args };
  const named = args.filter((arg) => exercises.has(arg));
  if (name === "grade" || name === "mutant") return { slugs: named, args };
  const defaults = named.length === 0 ? listSlugs(own) : [];
  const slugs = [...named, ...defaults];
  // A file counts as used if another exercise's grader imports it.
  const needed = name === "check" ? addDependents(exercises, slugs) : slugs;
  return { slugs: needed, args: [...args, ...defaults] };
}

/**
 * Finds the exercises that a file of counterexamples names.
 *
 * @param {readonly string[]} args
 * @param {string[]} slugs of all exercises.
 * @param {string} [input]
 */
function selectReplayed(args, slugs, input) {
  const file = args.find((arg) => !arg.startsWith("--")) ?? "";
  try {
    // A pipe can be read only once.
    if (input === undefined && !statSync(file).isFile()) return slugs;
    const named = (input ?? readFileSync(file, "utf8")).match(/(?<="slug"\s*:\s*")[^"]+/g);
    return slugs.filter((slug) => named?.includes(slug));
  } catch {
    // The command itself says what is wrong with the file.
    return [];
  }
}
