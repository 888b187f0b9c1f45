import type { BuildOptions } from "esbuild";

/** Returns the esbuild options that all bundles of the project's source share. */
export function createBundleOptions(root: string): BuildOptions {
  return {
    absWorkingDir: root,
    alias: {
      "@": root,
      "fresh": `${root}/fresh/mod.ts`,
      "fresh/runtime": `${root}/fresh/runtime.ts`,
    },
    bundle: true,
    format: "esm",
    jsx: "automatic",
    jsxImportSource: "preact",
    logLevel: "silent",
    // A bundle leaves out a file whose names it does not use, unless `sideEffects` in package.json
    // lists it. That keeps the engine's entry points cheap, but must never drop an `import "file"`.
    logOverride: { "ignored-bare-import": "error" },
  };
}
