/** Hashes everything that decides what `check` finds about a program, apart from the program. */
import { build, type Plugin, stop } from "esbuild";
import ts from "typescript";
import { createBundleOptions } from "@/files/bundle_options.ts";
import { exists } from "@/files/exists.ts";
import { sha256 } from "@/files/hash_files.ts";
import { locateGrader, locatePublicSuite } from "@/files/locate_suites.ts";
import { hashRuntime } from "@/languages/images.ts";
import { getLanguage, LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { CHILD_MODULES } from "@/sandbox/hash_loaded_files.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";

export interface GradingInputs {
  readonly hash: string;
  /** Returns false if a file was saved during this check, which may have used either version. */
  isUnchanged(): boolean;
}

/** With their imports: the engine, limits and seeds, the verification, and the expectations. */
const GRADING_MODULES = [
  ...CHILD_MODULES,
  "tools/check/check_programs.ts",
  "tools/check/plan_worker.ts",
];

/**
 * A service's suite shares its file with the default export, which has the hints. This marks that
 * export as pure, so that the bundler drops it unless a suite uses it. A spread would keep it.
 */
const LEAVE_OUT_HINTS: Plugin = {
  name: "leave-out-hints",
  setup(build) {
    build.onLoad({ filter: /\/exercises\/[^/]+\/exercise\.ts$/ }, ({ path }) => {
      const text = Deno.readTextFileSync(path);
      const { statements } = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
      const value = statements.find(ts.isExportAssignment)?.expression;
      if (value === undefined) return undefined;
      const pure = ` /* @__PURE__ */ (() => (${text.slice(value.pos, value.end)}))()`;
      return { contents: text.slice(0, value.pos) + pure + text.slice(value.end), loader: "ts" };
    });
  },
};

/** Returns the inputs of some exercises, by slug. */
export async function hashGradingInputs(
  root: string,
  slugs: readonly string[],
): Promise<Map<string, GradingInputs>> {
  const [grading, ...suites] = await Promise.all([
    bundleExports(root, GRADING_MODULES.map((path) => ["*", path])),
    ...slugs.map((slug) => {
      const paths = [locatePublicSuite(root, slug), locateGrader(root, slug) ?? []].flat();
      return bundleExports(root, paths.map((path) => ["suite", path]));
    }),
  ]).finally(stop);
  const shared = await sha256(grading.code + await describePlatform(root));
  const bySlug = new Map<string, GradingInputs>();
  for (const [index, slug] of slugs.entries()) {
    const { code, paths } = suites[index];
    const apis = readApis(root, slug);
    bySlug.set(slug, {
      hash: await sha256(shared + code + apis),
      isUnchanged: () =>
        apis === readApis(root, slug) &&
        ![...grading.paths, ...paths].some((path) => hasChangedSinceStart(`${root}/${path}`)),
    });
  }
  return bySlug;
}

/** Returns the code that some exports need, without comments, and the files that it comes from. */
async function bundleExports(
  root: string,
  exports: readonly (readonly [name: string, path: string])[],
): Promise<{ code: string; paths: string[] }> {
  const contents = exports.map(([name, path], index) =>
    `export ${name === "*" ? `* as m${index}` : `{ ${name} as m${index} }`} from "@/${path}";`
  ).join("\n");
  const { outputFiles, metafile } = await build({
    ...createBundleOptions(root),
    stdin: { contents, resolveDir: root },
    plugins: [LEAVE_OUT_HINTS],
    packages: "external",
    minifyWhitespace: true,
    write: false,
    metafile: true,
  });
  const paths = Object.keys(metafile.inputs).filter((path) => path !== "<stdin>");
  return { code: outputFiles[0].text, paths };
}

/** Describes Deno, the packages, the sandbox, and the runtimes of the languages. */
async function describePlatform(root: string): Promise<string> {
  return JSON.stringify([
    Deno.version,
    Deno.build.target,
    ["deno.json", "deno.lock"].map((name) => Deno.readTextFileSync(`${root}/${name}`)),
    await detectOsSandbox(),
    await Promise.all(LANGUAGES.map(({ name }) => hashRuntime(root, getLanguage(name)))),
  ]);
}

/** Reads an exercise's API files. `check` itself may have written them since it started. */
function readApis(root: string, slug: string): string {
  const paths = LANGUAGES.map(({ name }) => `${root}/${locateFiles(slug, getLanguage(name)).api}`);
  return JSON.stringify(paths.map((path) => exists(path) ? Deno.readTextFileSync(path) : null));
}

function hasChangedSinceStart(path: string): boolean {
  return !exists(path) || Number(Deno.statSync(path).ctime) >= performance.timeOrigin;
}
