/** Runs the site's scripts without a browser. Each tab gets its own modules, and its own globals. */
import { posix } from "node:path";
import { gunzipSync, strFromU8 } from "fflate";
import { transform } from "sucrase";

/** The scripts of a version, as a function that returns the source of a path. */
export type Scripts = (path: string) => string;

export const TODAY: Scripts = (path) => Deno.readTextFileSync(path);

/**
 * The files of c311bf95 that `CoursePage.tsx` loads, by path. They fill a browser's storage as 1.6
 * did, and their known faults show that the laws can fail.
 */
const RELEASED_SOURCES = JSON.parse(
  strFromU8(gunzipSync(Deno.readFileSync("tests/releases/1.6.0.scripts.json.gz"))),
);
export const VERSION_1_6: Scripts = (path) =>
  /^(?:tests|node_modules)\//.test(path) ? TODAY(path) : RELEASED_SOURCES[path];

const PACKAGES = {
  "preact": "node_modules/preact/dist/preact.mjs",
  "preact/hooks": "node_modules/preact/hooks/dist/hooks.mjs",
  "preact/jsx-runtime": "node_modules/preact/jsx-runtime/dist/jsxRuntime.mjs",
  "fresh/runtime": "fresh/runtime.ts",
};

/** CodeMirror never arrives, so the pages keep their text areas. */
const NEVER_LOADED = { __esModule: true, then() {} };

/** The modules that need a real browser. */
const STAND_INS = {
  "islands/workspace/code_editor.ts": NEVER_LOADED,
  "islands/warm_ups/create_function_editor.ts": NEVER_LOADED,
  "islands/translation/support_translation.ts": { supportTranslation() {} },
  // The real one runs the code in a worker.
  "islands/warm_ups/find_mistake.ts": {
    findMistake: (_, { code }) => code.source.startsWith("right") ? undefined : "Not yet.",
  },
};

const factories = new Map<Scripts, Map<string, (...values: unknown[]) => void>>();

/** Returns a function that imports a module by its path from the project's root. */
export function createImporter(scripts: Scripts, globals: Record<string, unknown>) {
  const modules = new Map(Object.entries(STAND_INS));
  const compiled = factories.get(scripts) ?? factories.set(scripts, new Map()).get(scripts);
  const importPath = (path: string) => {
    if (modules.has(path)) return modules.get(path);
    if (!compiled.has(path)) {
      const names = ["exports", "require", ...Object.keys(globals)];
      compiled.set(path, new Function(...names, `{${compile(path, scripts(path))}\n}`));
    }
    const require = (specifier: string) => {
      if (specifier.startsWith("@/")) return importPath(specifier.slice(2));
      if (specifier.startsWith(".")) return importPath(posix.join(path, "..", specifier));
      return specifier in PACKAGES ? importPath(PACKAGES[specifier]) : {};
    };
    modules.set(path, {});
    compiled.get(path)(modules.get(path), require, ...Object.values(globals));
    return modules.get(path);
  };
  return importPath;
}

function compile(path: string, source: string): string {
  if (path.endsWith(".css")) return "";
  return transform(source.replaceAll("import.meta.url", '"http://localhost/"'), {
    transforms: ["typescript", "imports", ...path.endsWith(".tsx") ? ["jsx"] : []],
    jsxRuntime: "automatic",
    jsxImportSource: "preact",
    production: true,
    disableESTransforms: true,
  }).code;
}
