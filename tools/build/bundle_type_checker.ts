import type { Plugin } from "esbuild";
import { sha256 } from "@/files/hash_files.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { LANGUAGE_LIBRARIES } from "@/languages/typescript/language_libraries.ts";
import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";
import { listOutputs } from "./list_outputs.ts";

type TextsByPath = Record<string, string>;

const TYPESCRIPT_LIBRARY_FOLDER = "node_modules/typescript/lib";
const PYRIGHT_SCRIPT = "node_modules/browser-basedpyright/dist/pyright.worker.js";
const ENGINE_TYPES = "engine/types.ts";

/**
 * Bundles the workers that check types while learners edit a program, `/language/<name>.js`. Large
 * parts that rarely change are separate chunks, which browsers can cache forever: TypeScript, its
 * library, and basedpyright.
 */
export const bundleTypeChecker: BuildStep = {
  name: "language",
  sources: ["islands/language", "lib", "languages", "engine"],

  async run(root) {
    const pyrightChunk = await copyPyright(root);
    await bundleSources(bundleTypeChecker.sources, {
      ...createEsbuildOptions(root),
      entryPoints: LANGUAGES.map(({ name }) => ({
        in: `language:${name}`,
        out: `language/${name}`,
      })),
      external: [pyrightChunk],
      plugins: [createLanguagePlugin(root, pyrightChunk)],
      splitting: true,
      outdir: "_fresh/language",
      chunkNames: "language/chunk-[hash]",
      platform: "browser",
    });
    const files = await listOutputs(root, {
      name: "language",
      base: "",
      isImmutable: (path) => path.includes("/chunk-"),
    });
    return { files };
  },
};

const TYPESCRIPT_ENTRY = `
import { createTypeScriptAnswerer } from "@/islands/language/create_typescript_answerer.ts";
import { serveLanguage } from "@/islands/language/serve.ts";
import types from "language:types";
serveLanguage(createTypeScriptAnswerer({
  typescript: async () => (await import("typescript")).default,
  library: async () => (await import("language:library")).default,
  types,
}));`;

const writePythonEntry = (pyrightChunk: string) => `
import { createPythonAnswerer } from "@/islands/language/python/create_python_answerer.ts";
import { serveLanguage } from "@/islands/language/serve.ts";
serveLanguage(createPythonAnswerer(async () => (await import("${pyrightChunk}")).default));`;

/** Returns the code of a `PyrightScript`. */
export async function readPyrightScript(root: string): Promise<string> {
  const script = await Deno.readTextFile(`${root}/${PYRIGHT_SCRIPT}`);
  const code = script.slice(0, script.lastIndexOf("//# sourceMappingURL="));
  return `(function (self) {"use strict";\n${code}})`;
}

/** Writes basedpyright, which is already bundled, as a module. Returns its URL. */
async function copyPyright(root: string): Promise<string> {
  const code = `export default ${await readPyrightScript(root)};`;
  const url = `/language/chunk-basedpyright-${(await sha256(code)).slice(0, 8)}.js`;
  await Deno.mkdir(`${root}/_fresh/language/language`, { recursive: true });
  await Deno.writeTextFile(`${root}/_fresh/language${url}`, code);
  return url;
}

function createLanguagePlugin(root: string, pyrightChunk: string): Plugin {
  const contents: Record<string, () => Promise<string>> = {
    typescript: () => Promise.resolve(TYPESCRIPT_ENTRY),
    python: () => Promise.resolve(writePythonEntry(pyrightChunk)),
    types: async () => `export default ${JSON.stringify(await readTypes(root))}`,
    library: async () => `export default ${JSON.stringify(await readTypeScriptLibrary(root))}`,
  };
  return {
    name: "language-entry",
    setup(build) {
      build.onResolve({ filter: /^language:/ }, ({ path }) => ({
        path: path.slice("language:".length),
        namespace: "language",
      }));
      build.onLoad({ filter: /.*/, namespace: "language" }, async ({ path }) => ({
        contents: await contents[path](),
        resolveDir: root,
        loader: "js",
      }));
    },
  };
}

/** Returns the files from which an exercise's API may import types. */
async function readTypes(root: string): Promise<TextsByPath> {
  return { [`/${ENGINE_TYPES}`]: await Deno.readTextFile(`${root}/${ENGINE_TYPES}`) };
}

/** Reads the type declarations of the language itself, without those of browsers and servers. */
export async function readTypeScriptLibrary(root: string): Promise<TextsByPath> {
  const texts: TextsByPath = {};
  const visit = async (name: string): Promise<void> => {
    const path = `/lib.${name}.d.ts`;
    if (texts[path] !== undefined) return;
    const text = texts[path] = await Deno.readTextFile(
      `${root}/${TYPESCRIPT_LIBRARY_FOLDER}${path}`,
    );
    for (const [, referencedName] of text.matchAll(/^\/\/\/ <reference lib="([^"]+)" \/>/gm)) {
      await visit(referencedName);
    }
  };
  for (const name of LANGUAGE_LIBRARIES) await visit(name);
  return texts;
}
