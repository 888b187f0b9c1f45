import type { BuildOptions, Plugin } from "esbuild";
import { createBundleOptions } from "@/files/bundle_options.ts";

/**
 * Common options for all browser bundles. When you add plugins, keep the existing ones: they
 * prevent hidden files from being bundled.
 */
export function createEsbuildOptions(
  root: string,
  plugins: readonly Plugin[] = [],
): BuildOptions & { metafile: true } {
  return {
    ...createBundleOptions(root),
    plugins: [rejectHiddenFolders(root), ...plugins],
    outbase: root,
    target: "es2022",
    minify: true,
    legalComments: "none",
    metafile: true,
  };
}

/**
 * Fails the build if a bundle would contain a hidden suite or a solution. This cannot be checked in
 * the finished bundle, which lacks the comments that mark hidden files.
 */
function rejectHiddenFolders(root: string): Plugin {
  return {
    name: "refuse-hidden",
    setup(build) {
      build.onLoad({ filter: /[\\/](?:graders|solutions)[\\/]/ }, ({ path }) => {
        const relativePath = path.slice(root.length + 1);
        if (!/^(?:graders|solutions)[\\/]/.test(relativePath)) return undefined;
        return {
          errors: [{ text: `${relativePath} is hidden, and must not be sent to browsers` }],
        };
      });
    },
  };
}
