import { posix } from "node:path";
import { ROOT } from "@/files/root.ts";
import { readEngineGuide } from "../build/content/read_engine_guide.ts";
import { copyPath } from "./copy_program.ts";

/**
 * Writes the files of a package that contains only the engine. It has the name of the full package,
 * so programs import `truthlab/engine` from either one.
 */
export async function writeEnginePackage(folder: string): Promise<void> {
  const { name, version, license, type, exports, engines } = JSON.parse(
    await Deno.readTextFile(`${ROOT}/package.json`),
  );
  const manifest = {
    name,
    version,
    description: "Truthlab's engine: a simulator and model checker for distributed protocols",
    license,
    type,
    exports,
    engines,
  };
  const guide = await readEngineGuide(ROOT);
  for (const path of ["dist", "LICENSE"]) await copyPath(path, folder);
  await Deno.writeTextFile(`${folder}/package.json`, `${JSON.stringify(manifest, null, 2)}\n`);
  await Deno.writeTextFile(`${folder}/README.md`, replaceFileLinks(guide));
}

/** Replaces links to other files, which this package lacks, with their paths in the repository. */
function replaceFileLinks(guide: string): string {
  return guide.replaceAll(
    /```.*?```|\[([^[\]]+)\]\(([\w./-]+)(?:#[\w-]+)?\)/gs,
    (match, text, path) =>
      path === undefined ? match : `${text} (\`${posix.join("docs", path)}\` in the repository)`,
  );
}
