import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { UPGRADE_ADVICE } from "@/server/exercises/deleted_names.ts";
import { listSources } from "../sources/list_sources.ts";
import type { ExerciseFolders } from "./exercise_folders.ts";
import type { TestProgram } from "./grade_programs.ts";

/** Starters, solutions, variants and wrong programs, and tests, which may use further packages. */
const PROGRAM_OR_TEST =
  /^exercises\/[^/]+\/starter\.ts$|^solutions\/[^/]+\/(?:solution\.ts$|variants\/|wrong\/)|_test\.ts$/;

/** Type-checks the project's source, without tests and learners' programs. */
export async function checkProjectTypes(): Promise<string[]> {
  const sources = (await listSources()).filter((path) => !/^tests\/|_test\.tsx?$/.test(path));
  const errors = await findTypeErrors(sources);
  return errors === undefined ? [] : [`The source has type errors: fix them\n${errors}`];
}

/** Type-checks the suites, worlds and catalogs of some exercises, without their programs. */
export async function checkExerciseTypes(exercises: readonly ExerciseFolders[]): Promise<string[]> {
  const paths = exercises.flatMap(({ files }) => [...files.keys()])
    .filter((path) => path.endsWith(".ts") && !PROGRAM_OR_TEST.test(path));
  const errors = paths.length === 0 ? undefined : await findTypeErrors(paths);
  return errors === undefined
    ? []
    : [`An exercise has type errors: fix them\n${errors}\n${UPGRADE_ADVICE}`];
}

/**
 * Type-checks starters, solutions and variants, each next to a copy of its `api.ts`, as learners
 * have it. Mutants may have type errors.
 */
export async function checkProgramTypes(programs: readonly TestProgram[]): Promise<string[]> {
  const folder = "_fresh/check";
  const paths: string[] = [];
  const originals = new Map<string, string>();
  for (const { path, slug, source, kind } of programs) {
    if (kind === "wrong" || !existsSync(`exercises/${slug}/api.ts`)) continue;
    const name = path.split("/").at(-1)!.replace(/\.ts$/, "");
    const programFolder = `${folder}/${slug}/${kind}_${name}`;
    await Deno.mkdir(programFolder, { recursive: true });
    await replaceFile(
      `${programFolder}/api.ts`,
      await Deno.readTextFile(`exercises/${slug}/api.ts`),
    );
    await replaceFile(`${programFolder}/${name}.ts`, source);
    paths.push(`${programFolder}/${name}.ts`);
    originals.set(`${programFolder}/${name}.ts`, path);
    originals.set(`${programFolder}/api.ts`, `exercises/${slug}/api.ts`);
  }
  if (paths.length === 0) return [];
  const errors = await findTypeErrors(["--config", await writeConfig(folder), ...paths]);
  return errors === undefined ? [] : [
    `A starter, solution or variant has type errors: fix them\n${nameOriginals(errors, originals)}`,
  ];
}

/** Replaces the URLs of copies with the places that an author can edit. */
function nameOriginals(errors: string, originals: ReadonlyMap<string, string>): string {
  for (const [copy, place] of originals) {
    errors = errors.replaceAll(pathToFileURL(copy).href, place);
  }
  return errors;
}

async function findTypeErrors(args: readonly string[]): Promise<string | undefined> {
  const { success, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["check", "--quiet", ...args],
    env: { NO_COLOR: "1" },
    stdin: "null",
    stdout: "null",
    stderr: "piped",
  }).output();
  if (success) return undefined;
  return new TextDecoder().decode(stderr).replace(/\n+Stack backtrace:[\s\S]*$/, "").trim();
}

/**
 * Writes a TypeScript configuration for the programs in a folder, since the project's own one
 * excludes `_fresh`. It maps the full path of `api.ts`, which solutions may import.
 */
async function writeConfig(folder: string): Promise<string> {
  const path = `${folder}/deno.json`;
  await replaceFile(
    path,
    JSON.stringify({ compilerOptions: { strict: true }, imports: { "@/": "../../" } }),
  );
  return path;
}

/** Replaces a file in one step, since another `check` may be reading it. */
async function replaceFile(path: string, text: string): Promise<void> {
  const temporaryPath = `${path}.${crypto.randomUUID()}`;
  await Deno.writeTextFile(temporaryPath, text);
  await Deno.rename(temporaryPath, path);
}
