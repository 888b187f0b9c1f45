/**
 * The commands that run in a workspace: their help, and the exercises that they need. The help is
 * here since it differs from a checkout's, and must not wait for a download.
 */
import { readFileSync, statSync } from "node:fs";
import { addDependents, listSlugs } from "./find_exercises.mjs";

/** @type {Readonly<Record<string, string>>} */
export const AUTHOR_HELP = {
  check: `Checks the exercises in EXERCISES_DIR, and says how to fix errors.

  truthlab check [--quick] [SLUG...]

  SLUG     check only these exercises
  --quick  grade no programs

It checks files, descriptions and types, runs the searches and scripts on the solution, and grades
every program in exercises/ and solutions/.

Exit code: 0 no errors, 1 errors found, 64 wrong usage.`,

  mutant: `Writes a mutant or variant to a file in EXERCISES_DIR, to edit and run it.

  truthlab mutant SLUG NAME [--save]
  truthlab mutant SLUG --signatures

  SLUG    one of your exercises
  NAME    the mutant, such as replies_twice; a new name starts with a copy of the solution;
          variants/NAME is a variant, an unusual correct program
  --save  turn the file into edits in solutions/SLUG/mutants.ts or variants.ts, and delete it;
          without a NAME, do so with every file in solutions/SLUG/wrong
  --signatures
          store which scripts each mutant fails, for naming learners' mistakes, and list the
          mutants in solutions/SLUG/families.ts that get no name

Exit code: 0 done, 1 the mutant breaks a rule, 64 wrong usage.`,

  hunt: `Hunts for wrong programs that a grader passes, and for right ones that it rejects.

  truthlab hunt [--variants] [--effort N] [SLUG...]

  SLUG        hunt only in these exercises. Default: all in EXERCISES_DIR
  --variants  hunt in the variants too, not only in the solution
  --effort N  number of other seeds, and factor for the budget of placed faults. With 0, it
              only compares the survivors with their list. Default: 1

It makes mutants with one change each, and prints each failure that it finds as a script for the
grader. List survivors that are right, with the reason, in solutions/SLUG/survivors.ts.

Exit code: 0 nothing new, 1 a failure, a new survivor or a listed one that is gone, 64 wrong usage.`,

  gate: `Checks that your graders still judge the known programs correctly, in all languages.

  truthlab gate [SLUG...]

  SLUG  only these exercises. Default: all in EXERCISES_DIR

First, a plan must catch each wrong program by the check that it names. Then all solutions and
variants, and a sample of wrong programs, are graded like submissions.

Exit code: 0 passed, 1 a program had the wrong verdict, 64 wrong usage.`,

  score: `Grades every starter, solution, variant and wrong program, and checks their points.

  truthlab score [SLUG...] [--json] [--sample]

  SLUG      only these exercises. Default: all in EXERCISES_DIR
  --json    print the scores as JSON, and nothing else
  --sample  grade only some programs of each exercise; different ones after each change to a grader

Times are CPU time of the whole child process, median and worst.

Exit code: 0 complete, 1 a program had the wrong verdict, 64 wrong usage.`,
};

/**
 * Options that change or use files of Truthlab itself, by command.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const CHECKOUT_OPTIONS = {
  gate: ["--thorough"],
  mutant: ["--break"],
  score: ["--stale", "--write"],
};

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
