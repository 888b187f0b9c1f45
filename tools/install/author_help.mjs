/** The help of authors' commands. It differs from a checkout's in `tools/help/`. */

export const CHECK = `Checks the exercises in EXERCISES_DIR, and says how to fix errors.

  truthlab check [--quick] [SLUG...]

  SLUG     check only these exercises
  --quick  grade no programs

It writes each task's "Limits", and the API of a service. It checks files, descriptions and types, and
grades every program in exercises/ and solutions/, and wrong ones that it derives from the solution.

It skips a program that got its expected verdict before, unless the program, its suites or Truthlab
have changed since. With the variable CI set, it skips nothing.

Exit code: 0 no errors, 1 errors found, 64 wrong usage.`;

export const MUTANT = `Writes a mutant or variant to a file in EXERCISES_DIR, to edit and run it.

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

Exit code: 0 done, 1 the mutant breaks a rule, 64 wrong usage.`;

export const HUNT =
  `Hunts for wrong programs that a grader passes, and for right ones that it rejects.

  truthlab hunt [--variants] [--effort N] [SLUG...]

  SLUG        hunt only in these exercises. Default: all in EXERCISES_DIR
  --variants  hunt in the variants too, not only in the solution
  --effort N  number of other seeds, and factor for the budget of placed faults. With 0, it
              only compares the survivors with their list. Default: 1

It makes mutants with one change each, and prints each failure that it finds as a script for the
grader. List survivors that are right, with the reason, in solutions/SLUG/survivors.ts.

Exit code: 0 nothing new, 1 a failure, a new survivor or a listed one that is gone, 64 wrong usage.`;

export const GATE =
  `Checks that your graders still judge the known programs correctly, in all languages.

  truthlab gate [SLUG...]

  SLUG  only these exercises. Default: all in EXERCISES_DIR

First, a plan must catch each wrong program by the check that it names. Then all solutions and
variants, and a sample of wrong programs, are graded like submissions.

Exit code: 0 passed, 1 a program had the wrong verdict, 64 wrong usage.`;

export const SCORE =
  `Grades every starter, solution, variant and wrong program, and checks their points.

  truthlab score [SLUG...] [--json] [--sample]

  SLUG      only these exercises. Default: all in EXERCISES_DIR
  --json    print the scores as JSON, and nothing else
  --sample  grade only some programs of each exercise; different ones after each change to a grader

Times are CPU time of the whole child process, median and worst.

Exit code: 0 complete, 1 a program had the wrong verdict, 64 wrong usage.`;
