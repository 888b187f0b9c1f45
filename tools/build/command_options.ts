import type { BuildOptions, Plugin } from "esbuild";
import { createBundleOptions } from "@/files/bundle_options.ts";
import { listFiles } from "@/files/hash_files.ts";
import type { BuildManifest } from "@/server/assets/build_manifest.ts";
import { COMMANDS, locateSource } from "../commands.mjs";

/**
 * Defines `require` in an ES module. Bundled CommonJS packages use it to load Node's modules. A
 * command without such a package doesn't wait for `node:module`.
 */
const REQUIRE_PRELUDE = `const require = (name) =>
  globalThis.process.getBuiltinModule("node:module").createRequire(import.meta.url)(name);`;

/** Returns the esbuild options for bundles of commands, such as `main.ts`, with their packages. */
export function createCommandOptions(root: string, commands: readonly string[]): BuildOptions {
  return {
    ...createBundleOptions(root),
    entryPoints: commands.map((path) => ({
      in: `command:${path}`,
      out: path.replace(/^.*\//, "").replace(/\.ts$/, ""),
    })),
    platform: "node",
    target: "esnext",
    keepNames: true,
    legalComments: "none",
    banner: { js: REQUIRE_PRELUDE },
    plugins: [createCommandPlugin(root)],
  };
}

/**
 * Creates an entry point for each command. It registers the modules that are imported by path, and
 * then runs the command.
 */
function createCommandPlugin(root: string): Plugin {
  return {
    name: "command-entries",
    setup(build) {
      build.onResolve({ filter: /^(?:command|modules):/ }, ({ path }) => ({
        path,
        namespace: "commands",
      }));
      build.onLoad({ filter: /.*/, namespace: "commands" }, async ({ path }) => {
        const [kind, name] = path.split(":");
        const contents = kind === "command"
          ? createEntry(name)
          : createModuleRegistration(await listModules(root, name));
        return { contents, resolveDir: root, loader: "ts" };
      });
    },
  };
}

function createEntry(path: string): string {
  const modules = path === "main.ts" ? ["exercises", "pages"] : ["exercises"];
  const imports = needsExercises(path) ? modules.map((name) => `modules:${name}`) : [];
  return [...imports, `@/${path}`].map((name) => `import ${JSON.stringify(name)};`).join("\n");
}

function needsExercises(path: string): boolean {
  return Object.entries(COMMANDS).some(([name, { installed }]) =>
    locateSource(name) === path && !installed?.ignoresExercises
  );
}

/** Returns whether a module is large, and only one page needs it. */
const isRarelyUsedModule = (path: string) => path.startsWith("_fresh/content/print/");

function createModuleRegistration(paths: readonly string[]): string {
  const quote = (path: string) => JSON.stringify(`@/${path}`);
  const modules = paths.map((path, index) =>
    `${JSON.stringify(path)}: ${
      isRarelyUsedModule(path) ? `() => import(${quote(path)})` : `m${index}`
    }`
  );
  return [
    `import { registerBundledModules } from "@/files/import_file.ts";`,
    ...paths.map((path, index) =>
      isRarelyUsedModule(path) ? "" : `import * as m${index} from ${quote(path)};`
    ),
    `registerBundledModules({${modules.join()}});`,
  ].join("\n");
}

async function listModules(root: string, name: string): Promise<readonly string[]> {
  if (name === "exercises") {
    const paths = await listFiles(root, ["exercises", "graders"]);
    return paths.filter((path) => /\/(?:exercise|examples|grader|wording)\.ts$/.test(path));
  }
  const manifest = await Deno.readTextFile(`${root}/_fresh/manifest.json`);
  const { islands } = JSON.parse(manifest) as BuildManifest;
  const paths = await listFiles(root, ["routes", "_fresh/content"]);
  return [...Object.keys(islands), ...paths.filter((path) => /\.(?:tsx?|js)$/.test(path))];
}
