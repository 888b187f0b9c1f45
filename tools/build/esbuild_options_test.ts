import assert from "node:assert/strict";
import type { OnLoadArgs, OnLoadResult, Plugin, PluginBuild } from "esbuild";
import { ROOT } from "@/files/root.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";

/** Returns the plugins' result for a file, or undefined if esbuild may load it. */
function load(path: string): OnLoadResult | undefined {
  let answer: OnLoadResult | undefined;
  const build = {
    onLoad({ filter }: { filter: RegExp }, callback: (args: OnLoadArgs) => OnLoadResult) {
      if (filter.test(path)) answer ??= callback({ path } as OnLoadArgs);
    },
  };
  const { plugins } = createEsbuildOptions(ROOT) as { plugins: Plugin[] };
  for (const plugin of plugins) plugin.setup(build as unknown as PluginBuild);
  return answer;
}

Deno.test("createEsbuildOptions() rejects hidden files", () => {
  const [error] = load(ROOT + "/graders/gcounter/grader.ts")?.errors ?? [];

  assert.equal(
    error.text,
    "graders/gcounter/grader.ts is hidden, and must not be sent to browsers",
  );
  assert.equal(load(ROOT + "/solutions/gcounter/mutants.ts")?.errors?.length, 1);
});

Deno.test("createEsbuildOptions() allows other files, also packages with a folder of the same name", () => {
  assert.equal(load(ROOT + "/exercises/gcounter/examples.ts"), undefined);
  assert.equal(load(ROOT + "/node_modules/.deno/x/graders/index.js"), undefined);
});
