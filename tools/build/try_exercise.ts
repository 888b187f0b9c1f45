/**
 * Does with one exercise what the build and the site will do. The argument is its slug. Prints "It
 * works", or else the problem on standard error.
 */
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { createBundleOptions } from "@/files/bundle_options.ts";
import { locateGrader, locatePublicSuite } from "@/files/locate_suites.ts";
import { ROOT } from "@/files/root.ts";
import { isService } from "@/engine/service/service_suite.ts";
import { readExercise, replacesBuiltIn } from "@/server/exercises/exercises.ts";
import { loadPublicSuite } from "@/server/exercises/load_suites.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { StartError } from "@/server/start_error.ts";
import { readSuiteSummary } from "@/server/submissions/grader/suite_summary.ts";
import { bundleSources, stopBundler } from "./bundle.ts";
import { readSiteExercise } from "./bundle_learn_command.ts";
import { bundleQuestions } from "./bundle_questions.ts";
import { bundleSite } from "./bundle_site.ts";
import { compileExercises } from "./compile_content.ts";
import { openCompiledTextCache } from "./content/compiled_texts.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";
import { describeSourceErrors } from "./explain_build_error.ts";
import { readSolutionAndMutants } from "./mistakes/read_solution_and_mutants.ts";

async function tryExercise(slug: string): Promise<void> {
  const [description, examples] = [`exercises/${slug}/exercise.ts`, locatePublicSuite(ROOT, slug)];
  for (const path of [description, `exercises/${slug}/README.md`]) {
    if (!existsSync(path)) throw new StartError(`${path} is missing`);
  }
  const grader = locateGrader(ROOT, slug);
  const modules = [...new Set([description, examples, grader ?? examples])];
  const output = { write: false, metafile: true } as const;
  const forBrowsers = {
    ...createEsbuildOptions(ROOT),
    ...output,
    outdir: "_fresh/workers",
    entryPoints: [examples],
  };
  await bundleSources(bundleQuestions.sources, forBrowsers);
  const forServer = {
    ...createBundleOptions(ROOT),
    ...output,
    outdir: "_fresh/site",
    entryPoints: modules,
  };
  await bundleSources(bundleSite.sources, forServer);
  // If the exercise ended this process, esbuild would print a stack trace in place of the problem.
  await stopBundler();

  const exercise = (await readExercise(ROOT, slug))!;
  const { title, unit, summary, needs } = exercise;
  if (![title, unit, summary].every((text) => typeof text === "string") || !Array.isArray(needs)) {
    throw new StartError(
      `${description} needs a default export with title, unit, summary and needs`,
    );
  }
  const suite = await loadPublicSuite(slug);
  if (suite === undefined) throw new StartError(`${examples} must export a \`suite\``);
  if (grader === undefined && !isService(suite)) {
    throw new StartError(`graders/${slug}/grader.ts is missing`);
  }
  await readSuiteSummary(ROOT, slug);
  await readStages(ROOT, slug);
  await compileExercises(ROOT, [slug], await openCompiledTextCache(ROOT), () => Promise.resolve());
  await readSiteExercise(ROOT, exercise);
  // The games use these programs.
  if (replacesBuiltIn(ROOT, slug)) await readSolutionAndMutants(ROOT, slug);
}

function describeProblem(error: unknown): string {
  if (!(error instanceof Error)) return `It throws ${String(error)}`;
  if (error instanceof StartError) return error.message;
  return describeSourceErrors(error).join("\n") || error.message;
}

try {
  await tryExercise(Deno.args[0]);
  console.log("It works");
} catch (error) {
  console.error(describeProblem(error).replaceAll(`${pathToFileURL(ROOT)}/`, ""));
}
await stopBundler();
// The exercise may have started a timer.
Deno.exit();
