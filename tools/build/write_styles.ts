import { listFiles } from "@/files/hash_files.ts";
import type { BuildStep } from "./build.ts";
import { createStylesheet } from "./create_stylesheet.ts";
import { hashBytes, listOutputs } from "./list_outputs.ts";

/** Folders that are searched for class names. */
const SOURCES_WITH_CLASS_NAMES = ["components", "islands", "routes", "server", "content"];

const FONT_PACKAGES = [
  ["instrument-sans", "instrument-sans-latin-wght-normal"],
  ["source-serif-4", "source-serif-4-latin-wght-normal"],
  ["source-serif-4", "source-serif-4-latin-wght-italic"],
  ["jetbrains-mono", "jetbrains-mono-latin-wght-normal"],
];

/** Builds `/styles.css`: all stylesheets of the source, the used class names, and the fonts. */
export const writeStyles: BuildStep = {
  name: "styles",
  sources: SOURCES_WITH_CLASS_NAMES,
  salt: readStylesheets,

  async run(root) {
    const outputFolder = `${root}/_fresh/styles`;
    await Deno.mkdir(`${outputFolder}/fonts`);
    let base = await readStylesheets(root);
    for (const [family, name] of FONT_PACKAGES) {
      const path = `node_modules/@fontsource-variable/${family}/files/${name}.woff2`;
      const bytes = await Deno.readFile(`${root}/${path}`);
      const url = `/fonts/${name}-${await hashBytes(bytes)}.woff2`;
      await Deno.writeFile(outputFolder + url, bytes);
      base = base.replaceAll(`font:${name}`, url);
    }
    const texts = await readMatchingFiles(root, /\.(?:tsx|mdx|ts)$/);
    await Deno.writeTextFile(`${outputFolder}/styles.css`, await createStylesheet(base, texts));
    const files = await listOutputs(root, {
      name: "styles",
      base: "",
      isImmutable: (path) => path.endsWith(".woff2"),
    });
    return { files };
  },
};

/**
 * Returns all stylesheets of the source. The build step needs them as extra input, since the hashes
 * of its source folders leave out stylesheets.
 */
async function readStylesheets(root: string): Promise<string> {
  return (await readMatchingFiles(root, /\.css$/)).join("");
}

async function readMatchingFiles(root: string, pattern: RegExp): Promise<string[]> {
  const paths = (await listFiles(root, SOURCES_WITH_CLASS_NAMES)).filter((path) =>
    pattern.test(path)
  );
  return await Promise.all(paths.map((path) => Deno.readTextFile(`${root}/${path}`)));
}
