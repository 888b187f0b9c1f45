import { locatePublicSuite } from "@/files/locate_suites.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";

/**
 * Bundles the child process that makes questions about a learner's program. Its runs are shown to
 * learners, so it is built like code for browsers: it cannot contain a hidden suite.
 */
export const bundleQuestions: BuildStep = {
  name: "questions",
  sources: ["engine", "exercises", "languages", "lib", "sandbox"],

  async run(root) {
    const suites = (await listExerciseSlugs(root)).map((slug) =>
      `${JSON.stringify(slug)}: () => import("@/${locatePublicSuite(root, slug)}")`
    );
    const contents = `
      import "@/sandbox/remove_buffer_global.ts";
      import "@/sandbox/inner/lockdown.ts";
      import { serveQuestions } from "@/sandbox/questions/child_main.ts";
      await serveQuestions({${suites.join()}});`;
    await bundleSources(bundleQuestions.sources, {
      ...createEsbuildOptions(root),
      stdin: { contents, resolveDir: root, sourcefile: "questions:entry" },
      outfile: "_fresh/questions/child.js",
      target: "esnext",
    });
    return {};
  },
};
