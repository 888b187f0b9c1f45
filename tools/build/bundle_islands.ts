import { listFiles } from "@/files/hash_files.ts";
import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";
import { listOutputs } from "./list_outputs.ts";
import { type ChunkGroup, findChunkGroups, mergeChunks } from "./merge_small_chunks.ts";

/**
 * Matches the files of islands, the components that the browser hydrates. All other files in
 * `islands/` are parts of islands.
 */
const ISLAND_FILE_PATTERN = /^islands\/(figures\/)?[A-Z]\w*\.tsx$/;

/** Entry points whose chunks are merged, by where a first visit loads them. */
const ENTRY_POINTS_BY_PLACE = [
  ["fresh/client.ts", ...nameIslands("LocalTimes Notices Search")],
  nameIslands("Continue OpenAnswer Question ReadMark StopList StopsDone WelcomeBack"),
  nameIslands("Workspace"),
  nameIslands("TraceViewer figures/TwoCopies"),
  ["islands/workspace/program_runner.ts"],
];

function nameIslands(names: string): string[] {
  return names.split(" ").map((name) => `islands/${name}.tsx`);
}

/** It outlives a run of the step, since `bundleSources` keeps the plugins of the first one. */
let chunkGroups: readonly ChunkGroup[] = [];

/** Bundles the islands and the script that hydrates them. They share common chunks. */
export const bundleIslands: BuildStep = {
  name: "islands",
  sources: [
    "islands",
    "components",
    "debugger",
    "engine",
    "exercises",
    "explanations",
    "languages",
    "lib",
    "sandbox/inner",
    "fresh",
  ],

  async run(root) {
    const islands = (await listFiles(root, ["islands"])).filter((path) =>
      ISLAND_FILE_PATTERN.test(path)
    );
    const options = {
      entryPoints: ["fresh/client.ts", ...islands],
      splitting: true,
      outdir: "_fresh/islands",
      // One folder, as with Fresh's own builder: `loadModule` relies on it.
      entryNames: "[name]-[hash]",
      chunkNames: "[name]-[hash]",
    };
    const { metafile } = await bundleSources(bundleIslands.sources, {
      ...createEsbuildOptions(root),
      ...options,
      outdir: "_fresh/unwritten",
      write: false,
    });
    chunkGroups = findChunkGroups(metafile, ENTRY_POINTS_BY_PLACE);
    const buildResult = await bundleSources(bundleIslands.sources, {
      ...createEsbuildOptions(root, [mergeChunks(root, () => chunkGroups)]),
      ...options,
    });
    const urls: Record<string, string> = {};
    for (const [output, { entryPoint }] of Object.entries(buildResult.metafile.outputs)) {
      if (entryPoint !== undefined) {
        urls[entryPoint] = output.replace(/^_fresh\/islands/, "/_fresh");
      }
    }
    const { "fresh/client.ts": clientEntry, ...otherUrls } = urls;
    const files = await listOutputs(root, {
      name: "islands",
      base: "/_fresh",
      isImmutable: () => true,
    });
    // Leave out lazily loaded chunks, which are also entry points for esbuild but not islands.
    const islandScripts = Object.fromEntries(
      Object.entries(otherUrls).filter(([path]) => islands.includes(path)),
    );
    return { files, islands: islandScripts, clientEntry };
  },
};
