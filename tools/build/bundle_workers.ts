import type { Plugin } from "esbuild";
import { listFiles } from "@/files/hash_files.ts";
import { locatePublicSuite } from "@/files/locate_suites.ts";
import { locateWorker } from "@/islands/run/locate_worker.ts";
import {
  DEFAULT_LANGUAGE,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";
import { listOutputs } from "./list_outputs.ts";
import { listPrivateSlugs } from "./list_private_slugs.ts";

/**
 * Bundles the workers that run programs in the browser. `/run/<slug>.js` runs the public checks of
 * an exercise or puzzle. `/run/cluster.js` runs a Raft program that another learner has shared.
 * `/run/calls.js` runs the code that drives a warm-up's figure. The workers of another language
 * are in its subfolder, such as `/run/python/`.
 *
 * Workers and islands are bundled separately: lockdown must run before all other code of a worker,
 * but a chunk shared with islands could run first.
 */
export const bundleWorkers: BuildStep = {
  name: "workers",
  sources: [
    "content/course_plan.ts",
    "islands/run",
    "explanations",
    "languages",
    "debugger",
    "engine",
    "exercises",
    "lib",
    "puzzles",
    "sandbox/inner",
  ],

  async run(root) {
    const sources = await listFiles(root, ["islands/run", "exercises", "puzzles"]);
    const privateSlugs = await listPrivateSlugs(root);
    if (sources.includes("islands/run/serve.ts")) {
      await Promise.all(
        LANGUAGES.map(({ name }) => bundleRunWorkers(root, name, { sources, privateSlugs })),
      );
    }
    const files = await listOutputs(root, {
      name: "workers",
      base: "",
      isImmutable: (path) => path.includes("/chunk-"),
      findPrivateSlug: (path) => privateSlugs.find((slug) => path.endsWith(`/${slug}.js`)),
    });
    return { files };
  },
};

/** The workers that belong to no exercise or puzzle, each with the function that it runs. */
const SINGLE_FILE_WORKERS: Readonly<Record<string, string>> = {
  cluster: `{ serveCluster as serve } from "@/islands/run/serve_cluster.ts"`,
  calls: `{ serveCalls as serve } from "@/islands/run/serve_calls.ts"`,
};

/** The frame in which the cluster's worker runs can load neither chunks nor modules. */
const SINGLE_FILE_OPTIONS = {
  format: "iife",
  banner: { js: '"use strict";' },
  outdir: "_fresh/workers",
} as const;

/** A file of a puzzle or an exercise that may have its public suite. */
const SUITE_FILE = /^((?:exercises|puzzles)\/[^/]+)\/(?:examples|exercise)\.ts$/;

/** Imports of each language's runtime. A worker contains only its own. */
const RUNTIME_IMPORTS: Readonly<Record<LanguageName, string>> = {
  typescript: `{ openTypeScript as open } from "@/sandbox/inner/create_guest.ts"`,
  python: `{ openPython as open } from "@/languages/python/runtime/open_python.ts"`,
};

/** Bundles a language's workers: one for each exercise that has the language, and the others. */
async function bundleRunWorkers(
  root: string,
  name: LanguageName,
  { sources, privateSlugs }: { sources: readonly string[]; privateSlugs: readonly string[] },
): Promise<void> {
  const { subfolder, extension } = getLanguage(name);
  const suiteFolders = sources.flatMap((path) => SUITE_FILE.exec(path)?.[1] ?? []);
  const folders = [...new Set(suiteFolders)]
    .filter((folder) =>
      name === DEFAULT_LANGUAGE.name || sources.includes(`${folder}/${subfolder}api${extension}`)
    );
  const toEntryPoint = (folder: string) => ({
    in: `run:${folder}`,
    out: locateWorker(folder.split("/").at(-1)!, name).slice("/".length, -".js".length),
  });
  const options = createEsbuildOptions(root, [createRunPlugin(root, name)]);
  const isPrivate = (folder: string) => privateSlugs.some((slug) => folder === `exercises/${slug}`);
  // Chunks are public, so a private exercise's worker is a single file.
  await bundleSources(bundleWorkers.sources, {
    ...options,
    entryPoints: folders.filter(isPrivate).map(toEntryPoint),
    outdir: "_fresh/workers",
  });
  await bundleSources(bundleWorkers.sources, {
    ...options,
    entryPoints: folders.filter((folder) => !isPrivate(folder)).map(toEntryPoint),
    splitting: true,
    outdir: "_fresh/workers",
    chunkNames: `run/${subfolder}chunk-[hash]`,
  });
  await bundleSources(bundleWorkers.sources, {
    ...options,
    ...SINGLE_FILE_OPTIONS,
    entryPoints: Object.keys(SINGLE_FILE_WORKERS).map(toEntryPoint),
  });
}

function locateSuite(root: string, folder: string): string {
  const [parent, slug] = folder.split("/");
  return parent === "exercises" ? locatePublicSuite(root, slug) : `${folder}/examples.ts`;
}

function createRunPlugin(root: string, language: LanguageName): Plugin {
  return {
    name: "run-entries",
    setup(build) {
      build.onResolve({ filter: /^run:/ }, ({ path }) => ({
        path: path.slice("run:".length),
        namespace: "run",
      }));
      build.onLoad({ filter: /.*/, namespace: "run" }, ({ path: folder }) => ({
        contents: [
          `import "@/sandbox/inner/lockdown.ts";`,
          `import { startRuntime } from "@/islands/run/runtime.ts";`,
          `import { getLanguage } from "@/languages/languages.ts";`,
          `import ${RUNTIME_IMPORTS[language]};`,
          ...folder in SINGLE_FILE_WORKERS ? [`import ${SINGLE_FILE_WORKERS[folder]};`] : [
            `import { serveRuns } from "@/islands/run/serve.ts";`,
            `import { suite } from "@/${locateSuite(root, folder)}";`,
            `const serve = (runtime) => serveRuns(suite, runtime);`,
          ],
          `startRuntime(getLanguage("${language}"), open, serve);`,
        ].join("\n"),
        resolveDir: root,
        loader: "ts",
      }));
    },
  };
}
