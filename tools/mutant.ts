/**
 * Writes a mutant or variant as a complete program, and converts changed programs back to edits.
 * See `deno task mutant --help`.
 */
import { resolve } from "node:path";
import { ROOT } from "@/files/root.ts";
import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import {
  assertKnownSlugs,
  type ExerciseFolders,
  readExerciseFolders,
} from "./check/exercise_folders.ts";
import { compileRaft } from "./build/mistakes/read_raft_mistakes.ts";
import HELP from "./help/mutant.txt" with { type: "text" };
import { createMutantDraft, readProgramName, saveMutants } from "./mutants/drafts.ts";
import { findBreakingLabRun } from "./mutants/find_breaking_lab_run.ts";
import { createVariantDraft, saveVariant } from "./mutants/variant_drafts.ts";
import { writeSignatures } from "./mutants/write_signatures.ts";
import { quoteArgument } from "@/server/quote_argument.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

async function writeProgram(folders: ExerciseFolders, name: string): Promise<void> {
  const { slug } = folders;
  const path = getProgramPath(slug, name);
  if (folders.files.has(path)) {
    throw new UsageError(`${path} already exists: edit, save or delete it`);
  }
  const text = isVariant(name)
    ? createVariantDraft(folders, readProgramName(path))
    : createMutantDraft(folders, name);
  await Deno.mkdir(path.replace(/\/[^/]+$/, ""), { recursive: true });
  await Deno.writeTextFile(path, text);
  // Tasks always run in the checkout. The installed `grade` runs in whatever folder the author is in.
  const shownPath = Deno.cwd() === ROOT ? path : resolve(path);
  console.log(`Wrote ${shownPath}

Edit it, and grade it:       deno task grade ${slug} ${quoteArgument(shownPath)}
Then save it as edits:       deno task mutant ${slug} ${name} --save`);
}

/** Saves all files, or none if one of them is invalid. */
async function savePrograms(
  folders: ExerciseFolders,
  paths: readonly string[],
  kind: "mutant" | "variant",
): Promise<void> {
  const catalogPath = `solutions/${folders.slug}/${kind}s.ts`;
  const text = kind === "variant" ? saveVariant(folders, paths[0]) : saveMutants(folders, paths);
  await Deno.writeTextFile(catalogPath, text);
  for (const path of paths) await Deno.remove(path);
  console.log(
    `Saved in ${catalogPath}:\n${paths.map((path) => `  ${readProgramName(path)}`).join("\n")}`,
  );
}

/** Finds a run in the Raft lab that breaks a mutant, and prints it as a task of the day. */
async function printBreakingLabRun(slug: string, name: string): Promise<void> {
  const { mutant, correct } = await compileRaft(ROOT, `${slug}/${name}`);
  if (mutant === undefined) throw new ProgramError(`${slug} has no mutant called ${name}`);
  const labRun = findBreakingLabRun(mutant, correct);
  if (labRun === undefined) {
    throw new ProgramError("no property breaks in the runs that were tried");
  }
  const since = new Date().toISOString().slice(0, 10);
  const { servers, run } = labRun;
  console.log(`${slug}/${name}:\n  since: ${since}\n  servers: ${servers}\n  run: ${run}`);
}

async function runMutantCommand(
  slug: string,
  name: string | undefined,
  options: Readonly<Record<"save" | "break" | "signatures", boolean>>,
): Promise<void> {
  const { save: isSaving, break: isBreaking } = options;
  assertKnownSlugs([slug], await listExerciseSlugs(Deno.cwd()));
  const [folders] = await readExerciseFolders([slug]);
  if (options.signatures) {
    if (name !== undefined || isSaving || isBreaking) {
      throw new UsageError("--signatures is for all mutants: give only the exercise with it");
    }
    return console.log(await writeSignatures(slug));
  }
  if (name !== undefined && !/^(?:variants\/)?[a-z0-9_]+$/.test(name)) {
    throw new UsageError(`The name is "${name}": choose one like merge_takes_theirs`);
  }
  if (!isSaving) {
    if (name === undefined) throw new UsageError("Which mutant? Add its name: see --help");
    return isBreaking ? await printBreakingLabRun(slug, name) : await writeProgram(folders, name);
  }
  const draftPath = getProgramPath(slug, name ?? "*");
  const paths = [...folders.files.keys()].filter((path) =>
    name === undefined ? path.startsWith(`solutions/${slug}/wrong/`) : path === draftPath
  );
  if (paths.length === 0) throw new UsageError(`There is nothing to save: no file ${draftPath}`);
  await savePrograms(folders, paths, isVariant(name) ? "variant" : "mutant");
}

function isVariant(name = ""): boolean {
  return name.startsWith("variants/");
}

function getProgramPath(slug: string, name: string): string {
  return `solutions/${slug}/${isVariant(name) ? name : `wrong/${name}`}.ts`;
}

await runCommand({
  help: HELP,
  options: {
    save: { type: "boolean", default: false },
    break: { type: "boolean", default: false },
    signatures: { type: "boolean", default: false },
  },
  argumentCount: [1, 2],
  run: (options, [slug, name]) => runMutantCommand(slug, name, options),
  exitCodeOf: (error) => error instanceof ProgramError ? 1 : undefined,
});
