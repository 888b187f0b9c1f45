/**
 * Builds `truthlab/engine`: one JavaScript file and its types, since neither Node nor Deno runs
 * TypeScript in node_modules.
 *
 * Both files are committed, because an installation from git cannot rely on a `prepare` script. With
 * one, `npm install --global` installs an empty folder in npm 11, and `--ignore-scripts` skips
 * it. The files are not minified, so stack traces and diffs stay readable.
 */
import * as esbuild from "esbuild";

/** The folder of the two files: see `exports` in package.json. */
const FOLDER = "dist";

const ENTRY_POINT = "engine/mod.ts";
const HEADER = `// Generated from ${ENTRY_POINT} by \`deno task pack --engine\`. Do not edit.\n`;

/** Writes the engine of the project in `root` into a package. */
export async function bundleEngine(root: string, packageFolder: string): Promise<void> {
  const folder = `${packageFolder}/${FOLDER}`;
  await Deno.mkdir(folder, { recursive: true });
  await Deno.writeTextFile(`${folder}/engine.js`, HEADER + await bundleCode(root));
  await Deno.writeTextFile(`${folder}/engine.d.ts`, HEADER + await bundleTypes(root));
}

async function bundleCode(root: string): Promise<string> {
  const { outputFiles, metafile } = esbuild.buildSync({
    absWorkingDir: root,
    entryPoints: [ENTRY_POINT],
    bundle: true,
    format: "esm",
    metafile: true,
    write: false,
    // Keeps the layout of node_modules out of the comments that name each file.
    preserveSymlinks: true,
    logLevel: "silent",
  });
  return await formatNotices(root, Object.keys(metafile.inputs)) + outputFiles[0].text;
}

/** Returns a comment with the license of each package that has a file in the bundle. */
async function formatNotices(root: string, paths: readonly string[]): Promise<string> {
  const names = paths.flatMap((path) =>
    path.match(/^node_modules\/((?:@[^/]+\/)?[^/]+)/)?.[1] ?? []
  );
  let notices = "";
  for (const name of new Set(names)) {
    const license = await Deno.readTextFile(`${root}/node_modules/${name}/LICENSE`);
    notices += `/*! Contains code from ${name}, under this license:\n\n${license}*/\n`;
  }
  return notices;
}

async function bundleTypes(root: string): Promise<string> {
  // A host who only builds the site has not installed this package.
  const { generateDtsBundle } = await import("dts-bundle-generator");
  const output = { noBanner: true, exportReferencedTypes: false };
  const [types] = generateDtsBundle([{ filePath: `${root}/${ENTRY_POINT}`, output }], {
    preferredConfigPath: `${root}/tools/pack/engine_types.json`,
  });
  return types;
}
