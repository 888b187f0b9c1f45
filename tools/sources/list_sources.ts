import { listFolder } from "@/files/hash_files.ts";

/** Folders whose files are generated, or not part of the project. */
const EXCLUDED_FOLDERS = ["_fresh", "data", "dist", ".git"];

/** Lists all files of the project below a folder, sorted, relative to the project's root. */
export async function listProject(folder = "."): Promise<string[]> {
  const paths: string[] = [];
  for (const { name, isDirectory } of listFolder(folder)) {
    const path = folder === "." ? name : `${folder}/${name}`;
    if (name === "node_modules" || EXCLUDED_FOLDERS.includes(path)) continue;
    if (isDirectory) paths.push(...await listProject(path));
    else paths.push(path);
  }
  return paths.sort();
}

/**
 * Lists all TypeScript files of the project, without programs for exercises, and without the
 * examples and the project for learners, which have their own packages.
 */
export async function listSources(): Promise<string[]> {
  const paths = await listProject();
  return paths.filter((path) =>
    /\.tsx?$/.test(path) && !isExerciseProgram(path) && !/^(?:examples|project)\//.test(path)
  );
}

/**
 * Returns whether a file is a program for an exercise, which has another style and its own
 * `./api.ts`.
 */
export function isExerciseProgram(path: string): boolean {
  return /^solutions\/.*\/(?!(?:mutants|variants|survivors|families)\.ts$)/.test(path) ||
    /^exercises\/[^/]+\/starter\.ts$/.test(path);
}

export function readSource(path: string): Promise<string> {
  return Deno.readTextFile(path);
}
