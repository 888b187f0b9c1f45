/** Lets unit tests run without waiting for the build. */
import { buildSync } from "esbuild";
import { createBundleOptions } from "@/files/bundle_options.ts";

/** Code that names the build's folder, or runs other code that could read it. */
const BUILD_USE = /_fresh\/|Deno\.Command|child_process|new Worker\(|"esbuild"/;

/**
 * Flags for tests that run without a build. If `needsBuild` misjudges a test, Deno refuses it access,
 * so it cannot pass against an old build.
 */
export const NO_BUILD_FLAGS = ["--deny-read=_fresh", "--deny-run"];

/** Returns whether some tests, or the code that they use, may read the build. */
export function needsBuild(files: readonly string[]): boolean {
  // The bundler drops comments and unused code. It would also drop a static import of a test.
  const contents = files.map((file) => `import(${JSON.stringify(`./${file}`)});`).join("\n");
  const { outputFiles } = buildSync({
    ...createBundleOptions(Deno.cwd()),
    stdin: { contents, resolveDir: Deno.cwd() },
    packages: "external",
    minifyWhitespace: true,
    logOverride: {},
    write: false,
  });
  return BUILD_USE.test(outputFiles[0].text);
}
