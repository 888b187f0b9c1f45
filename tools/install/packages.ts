/** The sets of npm packages, and whether they are installed in the current folder. */
import { exists } from "@/files/exists.ts";
import { sha256 } from "@/files/hash_files.ts";

/** "site" leaves out `DEVELOPMENT_PACKAGES`. */
export type PackageSet = "site" | "all";

/** The packages that only tests, type checks, benchmarks and releases need. */
const DEVELOPMENT_PACKAGES = [
  "@astral-sh/ruff-wasm-nodejs",
  "@types/pg",
  "axe-core",
  "dts-bundle-generator",
  "fast-check",
  "linkedom",
  "playwright-core",
];

/** Folder with an empty file, whose name says which packages were installed completely. */
export const STAMPS_FOLDER = "node_modules/.installed";

/** Lists the specifiers of a set's packages, such as `npm:preact@10.0.0`. */
export function listPackages(root: string, set: PackageSet): string[] {
  const { imports } = JSON.parse(Deno.readTextFileSync(`${root}/deno.json`));
  return Object.entries<string>(imports)
    .filter(([name]) => set === "all" || !DEVELOPMENT_PACKAGES.includes(name))
    .map(([, specifier]) => specifier)
    .filter((specifier) => specifier.startsWith("npm:"));
}

/** Returns whether an installation of this set, or of a larger one, was completed. */
export async function hasPackages(set: PackageSet): Promise<boolean> {
  return exists(await locateStamp(set)) || exists(await locateStamp("all"));
}

export async function locateStamp(set: PackageSet): Promise<string> {
  const lock = exists("deno.lock") ? Deno.readTextFileSync("deno.lock") : "";
  const hash = await sha256([...listPackages(".", set), lock].join());
  return `${STAMPS_FOLDER}/${hash.slice(0, 16)}`;
}
