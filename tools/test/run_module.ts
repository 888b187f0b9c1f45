import { pathToFileURL } from "node:url";
import { findEsbuildBinary } from "../permissions.ts";
import type { TestGroup } from "./groups.ts";
import { NO_BUILD_FLAGS } from "./needs_build.ts";
import { type DenoTestResult, runDenoTest } from "./run_deno_test.ts";

/**
 * Time without any test ending, after which the running ones count as hung. The longest test takes
 * about a minute on two free cores.
 */
const SILENCE_MS_MAX = 10 * 60_000;

/** A group, with what was found or started for its tests. */
export interface PreparedGroup {
  readonly group: TestGroup;
  /** Paths of the programs that the tests may run. */
  readonly programs: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Runs some test files as one module, in a process of its own. Loading the code that tests share takes
 * longer than most tests, and so does starting a browser or a site: a module does that once.
 */
export async function runModule(
  { group, programs, env }: PreparedGroup,
  files: readonly string[],
  { hasBuild, onResult }: { readonly hasBuild: boolean; readonly onResult: () => void },
): Promise<DenoTestResult> {
  // Permissions need the real path: on macOS, the temporary folder is behind a symbolic link.
  const tempDir = await Deno.realPath(await Deno.makeTempDir({ prefix: "truthlab-test-" }));
  const hang = new AbortController();
  const watchdog = () => setTimeout(() => hang.abort(), SILENCE_MS_MAX);
  let timer = watchdog();
  try {
    const module = `${tempDir}/module_test.ts`;
    const imports = files.map((file) => `import ${JSON.stringify(pathToFileURL(file).href)};\n`);
    await Deno.writeTextFile(module, imports.join(""));
    return await runDenoTest([
      "--preload=./tools/test/seed_random_tests.ts",
      ...group.sharesResources ? [] : ["--sanitize-ops", "--sanitize-resources"],
      ...group.permissions({ tempDir, programs, esbuild: await findEsbuildBinary() }),
      ...hasBuild ? [] : NO_BUILD_FLAGS,
      module,
    ], {
      // The settings of the developer's own site must not reach a test.
      env: { ...env, TMPDIR: tempDir, XDG_CONFIG_HOME: tempDir },
      signal: hang.signal,
      onResult() {
        clearTimeout(timer);
        timer = watchdog();
        onResult();
      },
    });
  } finally {
    clearTimeout(timer);
    await Deno.remove(tempDir, { recursive: true });
  }
}
