/** Creates the files of a new exercise or section. See `deno task new --help`. */
import { dirname, resolve } from "node:path";
import { exists } from "@/files/exists.ts";
import HELP from "./help/new.txt" with { type: "text" };
import { scaffoldExercise } from "./new/scaffold_exercise.ts";
import { scaffoldSection } from "./new/scaffold_section.ts";
import { COPY_FOLDER, writeEditorFiles } from "./new/write_editor_files.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

async function create([kind, slug]: readonly string[]): Promise<void> {
  const isCheckout = exists("engine/mod.ts");
  if (kind === "types") {
    if (slug !== undefined) throw new UsageError("Types are for all exercises: leave out the slug");
    if (isCheckout) throw new UsageError("This folder is a checkout, which has its own types");
    return await addEditorFiles([]);
  }
  const paths = await createFiles(kind, slug);
  const guide = kind === "section" ? "docs/contributing/course.md" : "docs/writing.md";
  if (isCheckout) printCreated(paths, guide);
  else await addEditorFiles(paths);
  console.log("Change the files, then run: deno task check");
}

async function addEditorFiles(createdPaths: readonly string[]): Promise<void> {
  const { paths, advice } = await writeEditorFiles();
  printCreated([...createdPaths, ...paths], `${COPY_FOLDER}/docs/writing.md`);
  for (const text of advice) console.log(`\n${text}`);
}

function printCreated(paths: readonly string[], guide: string): void {
  console.log(`Created in ${Deno.cwd()}:\n${paths.map((path) => `  ${path}`).join("\n")}\n`);
  console.log(`The guide is ${resolve(guide)}`);
}

async function createFiles(kind: string, slug: string | undefined): Promise<string[]> {
  if (kind !== "exercise" && kind !== "section") {
    throw new UsageError(`Cannot create a new ${kind}: choose exercise, section or types`);
  }
  if (slug === undefined) throw new UsageError(`Usage: deno task new ${kind} SLUG`);
  if (!/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/.test(slug)) {
    throw new UsageError(`The slug is "${slug}": choose one like vector-clock`);
  }
  if (kind === "section") await assertHasChapter();
  const files = kind === "exercise" ? await scaffoldExercise(slug) : scaffoldSection(slug);
  await assertFilesAreNew(Object.keys(files), slug);
  for (const [path, text] of Object.entries(files)) {
    await Deno.mkdir(dirname(path), { recursive: true });
    await Deno.writeTextFile(path, text, { createNew: true });
  }
  return Object.keys(files);
}

async function assertHasChapter(): Promise<void> {
  await Deno.stat("content").catch((error) => {
    if (!(error instanceof Deno.errors.NotFound)) throw error;
    throw new UsageError("This folder has no chapter: create sections in a checkout of Truthlab");
  });
}

/** Throws if one of the files exists, before anything is written. */
async function assertFilesAreNew(paths: readonly string[], slug: string): Promise<void> {
  for (const path of paths) {
    const folder = path.startsWith("content/") ? path : path.split("/").slice(0, 2).join("/");
    try {
      await Deno.stat(folder);
    } catch (error) {
      if (error instanceof Deno.errors.NotFound) continue;
      throw error;
    }
    throw new UsageError(`${folder} already exists: choose another slug than ${slug}`);
  }
}

await runCommand({ help: HELP, argumentCount: [1, 2], run: (_, words) => create(words) });
