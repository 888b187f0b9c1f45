import { existsSync } from "node:fs";
import { listFiles } from "@/files/hash_files.ts";
import { listPackages } from "../install/packages.ts";
import type { BuildStep } from "./build.ts";
import { listOutputs } from "./list_outputs.ts";

/** Path of the generated file, from the project's root. */
export const LICENSES_PATH = "_fresh/licenses/licenses.txt";

/** Texts for the parts of Python's image. The package `pyodide` has none of them. */
const IMAGE_LICENSES_FOLDER = "tools/build/licenses";
const LICENSE_FILE = /licen[cs]e|copying|notice/i;
const SEPARATOR = `\n\n${"=".repeat(80)}\n`;

const INTRODUCTION = `Third-party licenses

Truthlab itself is under the MIT license. Its site and its package also distribute Python, fonts
and npm packages, under the licenses below. The list has every package that the site is built from,
including tools that leave no code in it.`;

/** The fields of package.json that matter here. */
interface PackageJson {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  /** Set for a program of one system, such as esbuild's. No such program is distributed. */
  readonly os?: readonly string[];
}

/** Writes `/licenses.txt`, with the licenses of everything that others have made. */
export const collectLicenses: BuildStep = {
  name: "licenses",
  sources: ["deno.lock"],

  async run(root) {
    await Deno.writeTextFile(`${root}/${LICENSES_PATH}`, await formatLicenses(root));
    return {
      files: await listOutputs(root, { name: "licenses", base: "", isImmutable: () => false }),
    };
  },
};

/**
 * Returns the text of the file. Packages with the same license text share an entry.
 *
 * @throws Error if a package has no license text.
 */
export async function formatLicenses(root: string): Promise<string> {
  const imageEntries = (await listFiles(root, [IMAGE_LICENSES_FOLDER])).map((path) => {
    const title = path.replace(/^.*\/|\.txt$/g, "").replaceAll("_", " ");
    return `${title}\n\n${readText(`${root}/${path}`)}`;
  });
  const packages = [...findPackages(root)]
    .map(([folder, { name, version, license }]) => ({
      title: `${name} ${version}${license === undefined ? "" : ` (${license})`}`,
      text: name === "pyodide" ? 'See "Pyodide" above.' : readLicense(folder),
    }))
    .sort((one, other) => one.title < other.title ? -1 : 1);
  const packageEntries = [...Map.groupBy(packages, ({ text }) => text)]
    .map(([text, group]) => `${group.map(({ title }) => title).join("\n")}\n\n${text}`);
  return `${[INTRODUCTION, ...imageEntries, ...packageEntries].join(SEPARATOR)}\n`;
}

/** Finds the site's packages and all their dependencies, by their real folder. */
function findPackages(root: string): Map<string, PackageJson> {
  const packages = new Map<string, PackageJson>();
  const visit = (link: string): void => {
    const folder = Deno.realPathSync(link);
    if (packages.has(folder)) return;
    const json: PackageJson = JSON.parse(Deno.readTextFileSync(`${folder}/package.json`));
    if (json.os !== undefined) return;
    packages.set(folder, json);
    // Deno links a package's dependencies beside it.
    const beside = (name: string): string => folder.slice(0, -json.name.length) + name;
    const optional = Object.keys(json.optionalDependencies ?? {}).map(beside).filter(existsSync);
    [...Object.keys(json.dependencies ?? {}).map(beside), ...optional].forEach(visit);
  };
  for (const specifier of listPackages(root, "site")) {
    visit(`${root}/node_modules/${specifier.replace(/^npm:|@[^@]+$/g, "")}`);
  }
  return packages;
}

/** A package that is a bundle itself keeps further notices in `dist/`. Old ones use their README. */
function readLicense(folder: string): string {
  const texts = [folder, `${folder}/dist`].filter(existsSync).flatMap((parent) =>
    [...Deno.readDirSync(parent)].filter(({ name, isFile }) => isFile && LICENSE_FILE.test(name))
      .map(({ name }) => `${parent}/${name}`).sort().map(readText)
  );
  if (texts.length > 0) return texts.join("\n\n");
  const readme = existsSync(`${folder}/README.md`) ? readText(`${folder}/README.md`) : "";
  const [section] = readme.match(/^#+ *licen[cs]e\b[^]*/im) ?? [];
  if (section !== undefined) return section;
  throw new Error(`${folder} has no license text, so Truthlab cannot distribute it`);
}

function readText(path: string): string {
  return Deno.readTextFileSync(path).replaceAll("\r\n", "\n").trim();
}
