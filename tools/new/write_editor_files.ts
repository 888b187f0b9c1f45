/**
 * Gives editors the types of `@/engine/mod.ts` in a folder of exercises outside a checkout. The
 * configurations point to a copy of the engine, not into the installation: they then hold no path of
 * this machine, and Deno does not read TypeScript in node_modules.
 */
import { dirname } from "node:path";
import { exists } from "@/files/exists.ts";
import { listFiles } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";
import { VERSION } from "@/server/version.ts";

const { imports } = JSON.parse(Deno.readTextFileSync(`${ROOT}/deno.json`));

/** The folder with the copies. It belongs to Truthlab, and git ignores it. */
export const COPY_FOLDER = ".truthlab";

/** A draft of a mutant may have type errors. */
const EXCLUDED_PATHS = [COPY_FOLDER, "solutions/*/wrong"];

const DENO_CONFIG = {
  imports: {
    "@/": "./",
    "@/engine/": `./${COPY_FOLDER}/engine/`,
    "@/lib/": `./${COPY_FOLDER}/lib/`,
    // With these, `deno run` can load the engine.
    "fflate": imports.fflate,
    "pure-rand": imports["pure-rand"],
  },
  compilerOptions: { strict: true },
  fmt: { lineWidth: 100 },
  exclude: EXCLUDED_PATHS,
};

const TYPESCRIPT_CONFIG = {
  compilerOptions: {
    paths: { "@/*": ["./*", `./${COPY_FOLDER}/*`] },
    strict: true,
    target: "esnext",
    module: "preserve",
    allowImportingTsExtensions: true,
    noEmit: true,
    types: [],
  },
  include: ["exercises", "graders", "solutions"],
  exclude: EXCLUDED_PATHS,
};

/** Each configuration has the file names under which an author may already have one. */
const CONFIGS = [
  { names: ["deno.json", "deno.jsonc"], config: DENO_CONFIG },
  { names: ["tsconfig.json"], config: TYPESCRIPT_CONFIG },
];

/**
 * Replaces the copies in the current folder, and writes the configurations that are missing. Returns
 * the paths that it wrote, and advice for each configuration that lacks the paths to the copies.
 */
export async function writeEditorFiles(): Promise<{ paths: string[]; advice: string[] }> {
  await replaceCopies();
  const paths = [`${COPY_FOLDER}/`];
  const advice: string[] = [];
  for (const { names, config } of CONFIGS) {
    const text = `${JSON.stringify(config, null, 2)}\n`;
    const existing = names.find((name) => exists(name));
    if (existing === undefined) {
      await Deno.writeTextFile(names[0], text, { createNew: true });
      paths.push(names[0]);
    } else if (!(await Deno.readTextFile(existing)).includes(COPY_FOLDER)) {
      advice.push(`Your ${existing} is unchanged. For types in your editor, add to it:\n${text}`);
    }
  }
  return { paths, advice };
}

/** For hundreds of small files, a thread pool would cost more than the copying. */
async function replaceCopies(): Promise<void> {
  if (exists(COPY_FOLDER)) Deno.removeSync(COPY_FOLDER, { recursive: true });
  Deno.mkdirSync(COPY_FOLDER);
  Deno.writeTextFileSync(`${COPY_FOLDER}/.gitignore`, "*\n");
  for (const path of await listFiles(ROOT, ["docs", "engine", "lib/judging"])) {
    if (!/\.(?:ts|json|md)$/.test(path)) continue;
    const text = Deno.readTextFileSync(`${ROOT}/${path}`);
    const copy = `${COPY_FOLDER}/${path}`;
    Deno.mkdirSync(dirname(copy), { recursive: true });
    Deno.writeTextFileSync(copy, path.endsWith(".ts") ? silenceTypeErrors(text) : text);
  }
}

/**
 * Turns off the type errors of a copy, which lacks its packages and may meet stricter options. Deno
 * reports a missing package even in such a file, unless the import has a comment of its own.
 */
function silenceTypeErrors(source: string): string {
  return `// @ts-nocheck A copy from Truthlab ${VERSION}. Changes here have no effect.\n` +
    source.replaceAll(/^import .* from "(?!\.|@\/)/gm, "// @ts-ignore\n$&");
}
