/** The folder in which a learner solves an exercise. */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import { removeComments } from "@/explanations/rules/remove_comments.ts";
import { sha256 } from "@/files/hash_files.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { UsageError } from "../terminal/usage_error.ts";
import type { ExerciseFiles } from "./exercise_files.ts";
import { moveRecipesOut } from "./help_files.ts";
import { PROGRAM_FILES } from "./program_file.ts";

/** Marks the folder of an exercise. Contains a `FolderRecord`. */
const RECORD_FILE = ".truthlab.json";

interface FolderRecord {
  readonly slug: string;
  /**
   * Hashes of the exercise's files, by name. A file with another hash is the learner's work. The
   * program has one only if it was copied from the earlier part.
   */
  readonly hashes: Readonly<Record<string, string>>;
}

/** A program that takes the starter's place. */
export interface CarriedProgram {
  readonly source: string;
  /** Says where it comes from. Undefined for an empty file. */
  readonly origin?: string;
  /** True if it is work on this exercise, and no copy from the earlier part. */
  readonly isOwnWork?: boolean;
}

export interface FolderContent {
  readonly slug: string;
  readonly files: ExerciseFiles;
  readonly carried?: CarriedProgram;
}

export interface WrittenExercise {
  /** Path of the learner's program. */
  readonly path: string;
  /** True if the program was just written. */
  readonly isNew: boolean;
  /** True if the program began as a copy from the earlier part. */
  readonly isCarried: boolean;
  /** Names of the files that were kept, although the exercise has a new version of them. */
  readonly outdated: readonly string[];
}

/**
 * Returns the folder of an exercise, relative to `cwd`. That is the folder that contains `cwd`, if
 * it belongs to this exercise. A new folder goes beside those of other exercises, not inside them.
 */
export async function findExerciseFolder(slug: string, cwd: string): Promise<string> {
  let parent: string | undefined;
  for (let folder = cwd; folder !== dirname(folder); folder = dirname(folder)) {
    const record = await readRecord(folder);
    // A learner's folder from an earlier version has no record.
    const isOwn = record === undefined
      ? basename(folder) === slug && existsSync(join(folder, "api.ts"))
      : record.slug === slug;
    if (isOwn) return relative(cwd, folder) || ".";
    if (record !== undefined) parent ??= dirname(folder);
  }
  if (parent === undefined || existsSync(join(cwd, slug))) return slug;
  return relative(cwd, join(parent, slug));
}

/**
 * Writes an exercise to a folder. Adds missing files, and updates those that the learner has not
 * changed. Never replaces the program.
 *
 * @throws UsageError if the folder cannot be written, or contains another project.
 */
export async function writeExerciseFolder(
  { slug, files, carried }: FolderContent,
  folder: string,
): Promise<WrittenExercise> {
  try {
    await mkdir(folder, { recursive: true });
    const record = await readRecord(folder);
    if (record === undefined) await assertNoOtherProject(folder, Object.keys(files));
    const programFile = PROGRAM_FILES.find((name) => name in files)!;
    const { [programFile]: starter, ...others } = moveRecipesOut(removeMarkdownComments(files));
    const hashes = { ...record?.hashes };
    const outdated: string[] = [];
    for (const [name, text] of Object.entries(others)) {
      const hash = await sha256(text);
      await mkdir(dirname(join(folder, name)), { recursive: true });
      if (await updateFile(join(folder, name), text, hashes[name])) hashes[name] = hash;
      else if (hashes[name] !== hash) outdated.push(name);
    }
    const path = join(folder, programFile);
    const isNew = await createFileIfMissing(path, carried?.source ?? starter);
    if (isNew) delete hashes[programFile];
    if (isNew && carried?.origin !== undefined && !carried.isOwnWork) {
      hashes[programFile] = await sha256(carried.source);
    }
    await writeFile(join(folder, RECORD_FILE), `${JSON.stringify({ slug, hashes }, null, 2)}\n`);
    return { path, isNew, isCarried: programFile in hashes, outdated };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`Cannot write to ${folder}: choose a folder that you can write to`);
  }
}

/** Tells the learner what `writeExerciseFolder` did. */
export function describeWrittenExercise(
  { path, isNew, isCarried, outdated }: WrittenExercise,
  { continues, carried }: { readonly continues?: string; readonly carried?: CarriedProgram } = {},
): string {
  const pathOf = (name: string) => join(dirname(path), name);
  const news = carried?.origin === undefined
    ? `Wrote ${path}. Start with ${pathOf("README.md")}, and then write your program.`
    : `Copied ${carried.origin} to ${path}.\nRead ${
      pathOf("README.md")
    }, and then extend your program.`;
  const mayCarry = continues !== undefined && !isCarried && !carried?.isOwnWork;
  return [
    isNew ? news : `Kept the existing ${path}.`,
    ...mayCarry
      ? [`To use your program from ${continues} instead, rename this one and run this again.`]
      : [],
    ...outdated.map((name) =>
      `Kept your ${pathOf(name)}. To get the current version, rename it and run this again.`
    ),
  ].join("\n");
}

/** Returns whether `source` is still the program that was copied to `path` from the earlier part. */
export async function isUntouchedCopy(path: string, source: string): Promise<boolean> {
  return (await readRecord(dirname(path)))?.hashes?.[basename(path)] === await sha256(source);
}

function removeMarkdownComments(files: ExerciseFiles): ExerciseFiles {
  const strip = (name: string, text: string) => name.endsWith(".md") ? removeComments(text) : text;
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strip(name, text)]));
}

/** Returns undefined if the folder has no valid record. */
async function readRecord(folder: string): Promise<FolderRecord | undefined> {
  try {
    const record = JSON.parse(await readFile(join(folder, RECORD_FILE), "utf8"));
    return typeof record.slug === "string" ? record : undefined;
  } catch {
    return undefined;
  }
}

/** Accepts a folder with the exercise's types or a program, or with hidden files only. */
async function assertNoOtherProject(folder: string, ownNames: readonly string[]): Promise<void> {
  const names = (await readdir(folder)).filter((name) => !name.startsWith("."));
  const hasOnlyOwnNames = names.every((name) => ownNames.includes(name));
  const hasProgram = PROGRAM_FILES.some((name) => names.includes(name));
  const hasTypes = LANGUAGES.some(({ extension }) => names.includes(`api${extension}`));
  const isExercise = hasOnlyOwnNames ? hasProgram || hasTypes : hasProgram && hasTypes;
  if (isExercise || names.length === 0) return;
  throw new UsageError(`The folder ${folder} contains other files: choose a new or empty folder`);
}

/** Writes a file, unless the learner has changed it. Returns whether it now contains `text`. */
async function updateFile(path: string, text: string, writtenHash?: string): Promise<boolean> {
  if (await createFileIfMissing(path, text)) return true;
  const currentText = await readFile(path, "utf8");
  if (currentText === text) return true;
  if (await sha256(currentText) !== writtenHash) return false;
  await writeFile(path, text);
  return true;
}

/** Creates a file. Returns false if it exists already. */
async function createFileIfMissing(path: string, text: string): Promise<boolean> {
  try {
    await writeFile(path, text, { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as { code?: string }).code === "EEXIST") return false;
    throw error;
  }
}
