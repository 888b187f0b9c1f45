/**
 * Prints how each exercise's hidden suite judges its solution and its first wrong program, as JSON. It
 * runs in a copy of the source, where `@/exercises/` leads to the exercises of a release.
 */
import { runHiddenSuite } from "@/tests/exercises/run_hidden_suite.ts";
import { NO_EXCEPTION } from "@/engine/run_suite.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";

const results = [];
for (const folders of await readExerciseFolders()) {
  const { slug } = folders;
  const programs = listTestPrograms(folders);
  const solution = programs.find(({ kind }) => kind === "solution")!;
  const wrong = programs.find(({ kind }) => kind === "wrong")!;

  const { verdict, score } = await runHiddenSuite(slug, solution.source);
  const only = wrong.fails === NO_EXCEPTION.name ? undefined : [wrong.fails!];
  const { checks } = await runHiddenSuite(slug, wrong.source, only);
  const namedCheck = checks.find(({ name }) => name === wrong.fails);
  results.push({ slug, solution: { verdict, score }, wrongProgram: namedCheck?.verdict });
}
await Deno.stdout.write(new TextEncoder().encode(JSON.stringify(results)));
