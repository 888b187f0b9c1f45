/** Runs the site's scripts without a browser. Each tab gets its own modules, and its own globals. */
import { posix } from "node:path";
import { transform } from "sucrase";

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
};

/** By the names of the globals, and then by path. */
const compiledByGlobals = new Map<string, Map<string, (...values: unknown[]) => void>>();

/** Returns a function that imports a module by its path from the project's root. */
export function createImporter(globals: Record<string, unknown>, standIns = {}) {
  const modules = new Map(Object.entries({ ...STAND_INS, ...standIns }));
  const compiled = compiledByGlobals.getOrInsert(Object.keys(globals).join(), new Map());
  const importPath = (path: string) => {
    if (modules.has(path)) return modules.get(path);
    if (!compiled.has(path)) {
      const names = ["exports", "require", ...Object.keys(globals)];
      compiled.set(
        path,
        new Function(...names, `{${compile(path, Deno.readTextFileSync(path))}\n}`),
      );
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
