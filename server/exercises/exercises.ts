import { existsSync } from "node:fs";
import { isOwnExercise, rankInCourse } from "@/content/places.ts";
import type { Exercise } from "@/engine/exercise_files.ts";
import { importFile } from "@/files/import_file.ts";
import { readLeftOutExercises } from "@/files/left_out_exercises.ts";
import { compareColumns } from "./gradebook_columns.ts";

export interface ExerciseEntry extends Exercise {
  readonly slug: string;
  /** True if only some visitors may see it: see `server/classes/list_opened_exercises.ts`. */
  readonly isPrivate?: boolean;
}

/** An exercise with the texts that its pages need, except for the compiled task and hints. */
export interface ExercisePage extends ExerciseEntry {
  readonly starter: string;
  /** Text of `api.ts`, which has the types for the learner's program. */
  readonly api: string;
}

/** The exercises of a site, in the order of the course. */
export interface ExerciseCatalog {
  exercises(): Promise<ExerciseEntry[]>;
  exercise(slug: string): Promise<ExercisePage | undefined>;
}

/** Returns all exercises in the folder `exercises/`, in the order of the course. */
export async function listExercises(root: string): Promise<ExerciseEntry[]> {
  const entries: ExerciseEntry[] = [];
  for (const slug of await listExerciseSlugs(root)) entries.push(await readEntry(root, slug));
  const rank = ({ slug }: ExerciseEntry): number => rankInCourse(`exercise/${slug}`);
  return entries.sort((one, other) => rank(one) - rank(other) || compareColumns(one, other));
}

/** Lists the parts that an exercise continues, the nearest first. */
export function listEarlierParts(
  exercises: readonly ExerciseEntry[],
  { continues }: Exercise,
): ExerciseEntry[] {
  const part = exercises.find(({ slug }) => slug === continues);
  // Leaving out the part ends a cycle.
  return part === undefined
    ? []
    : [part, ...listEarlierParts(exercises.filter((each) => each !== part), part)];
}

/** Lists the folders in `exercises/`, sorted by name, without those that are left out. */
export async function listExerciseSlugs(root: string): Promise<string[]> {
  const slugs: string[] = [];
  const leftOut = readLeftOutExercises(root);
  for await (const folder of Deno.readDir(`${root}/exercises`)) {
    if (folder.isDirectory && !leftOut.has(folder.name)) slugs.push(folder.name);
  }
  return slugs.sort();
}

/** Returns an exercise with the texts for its page, or undefined if there is no such exercise. */
export async function readExercise(root: string, slug: string): Promise<ExercisePage | undefined> {
  // Check the slug against the list before using it in a path.
  if (!(await listExerciseSlugs(root)).includes(slug)) return undefined;
  const read = (name: string) => Deno.readTextFile(`${root}/exercises/${slug}/${name}`);
  const [entry, starter, api] = await Promise.all([
    readEntry(root, slug),
    read("starter.ts"),
    read("api.ts"),
  ]);
  return { ...entry, starter, api };
}

/** Returns whether an exercise is the host's own, and its author has not published it. */
export function isPrivateExercise(root: string, slug: string, { isPublic }: Exercise): boolean {
  return isPublic !== true && isOwnOrReplaced(root, slug);
}

/** Returns whether an exercise comes from the host, under a new name or that of a built-in one. */
export function isOwnOrReplaced(root: string, slug: string): boolean {
  return isOwnExercise(slug) || replacesBuiltIn(root, slug);
}

/** Returns whether the host has replaced a built-in exercise with another one of that name. */
export function replacesBuiltIn(root: string, slug: string): boolean {
  // `tools/install/build_program.mjs` writes this file, since the name alone does not tell.
  return existsSync(`${root}/exercises/${slug}/replaces_built_in`);
}

async function readEntry(root: string, slug: string): Promise<ExerciseEntry> {
  const path = `${root}/exercises/${slug}/exercise.ts`;
  const module = await importFile(path) as { default: Exercise };
  return { ...module.default, slug, isPrivate: isPrivateExercise(root, slug, module.default) };
}
