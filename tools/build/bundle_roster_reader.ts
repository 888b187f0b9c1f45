import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createCommandOptions } from "./command_options.ts";

/** Bundles the child process that reads the workbooks of rosters. */
export const bundleRosterReader: BuildStep = {
  name: "roster",
  sources: ["lib", "server"],

  async run(root) {
    await bundleSources(bundleRosterReader.sources, {
      ...createCommandOptions(root, []),
      entryPoints: ["server/classes/roster/child_main.ts"],
      outfile: "_fresh/roster/child.js",
      metafile: true,
    });
    return {};
  },
};
