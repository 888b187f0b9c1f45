import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";
import { listOutputs } from "./list_outputs.ts";

/** Bundles `/contents.js`. It is a classic script, since browsers paint before they run modules. */
export const bundleContentsScript: BuildStep = {
  name: "contents_script",
  sources: ["components", "engine", "explanations", "islands", "lib"],

  async run(root) {
    const { name, sources } = bundleContentsScript;
    await bundleSources(sources, {
      ...createEsbuildOptions(root),
      entryPoints: ["islands/contents/show_contents.ts"],
      format: "iife",
      globalName: "contentsScript",
      outfile: `_fresh/${name}/contents.js`,
    });
    return { files: await listOutputs(root, { name, base: "", isImmutable: () => false }) };
  },
};
