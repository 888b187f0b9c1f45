import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readSuiteSummary } from "@/server/submissions/grader/suite_summary.ts";
import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createCommandOptions } from "./command_options.ts";

/**
 * Bundles the server, which then starts several times as fast as from its hundreds of modules. It is
 * one file, so that a later build removes no code that a running site has yet to load. It is not
 * minified, so that stack traces in the log stay readable.
 */
export const bundleSite: BuildStep = {
  name: "site",
  sources: [
    "_fresh/content",
    "components",
    "content",
    "debugger",
    "engine",
    "exercises",
    "explanations",
    "files",
    "fresh",
    "graders",
    "islands",
    "languages",
    "lib",
    "main.ts",
    // Not imported, but a change must lead to a new copy of the built site.
    "project",
    "routes",
    "sandbox",
    "server",
    "solutions",
  ],

  async run(root) {
    // A grader that throws must do so here. In the bundle, its error would name neither file nor line.
    await Promise.all((await listExerciseSlugs(root)).map((slug) => readSuiteSummary(root, slug)));
    await bundleSources(bundleSite.sources, {
      ...createCommandOptions(root, ["main.ts"]),
      outdir: "_fresh/site",
      metafile: true,
    });
    return {};
  },
};

/**
 * Lets Deno parse a bundle and cache its list of imports. A site that had to do this itself would hold
 * 250 MB until it exits. If this step fails, the site only uses more memory.
 */
export async function analyzeBundle(path: string): Promise<void> {
  const args = ["cache", "--no-config", "--no-lock", "--no-npm", "--no-remote", path];
  await new Deno.Command(Deno.execPath(), { args, stdin: "null" }).output();
}
