import { listFiles } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";

/** An exercise whose folders have no slug, so that the project checks and lints it where it is. */
const TEMPLATE = `${ROOT}/tools/new/template`;

/** Returns the files of a new exercise, by path. They pass `deno task check` as they are. */
export async function scaffoldExercise(slug: string): Promise<Record<string, string>> {
  const title = slug.replaceAll("-", " ").replace(/^./, (letter) => letter.toUpperCase());
  const files: Record<string, string> = {};
  for (const path of await listFiles(TEMPLATE, ["exercises", "solutions"])) {
    const text = await Deno.readTextFile(`${TEMPLATE}/${path}`);
    files[path.replace("/", `/${slug}/`)] = text
      .replaceAll('"SLUG"', `"${slug}"`)
      .replaceAll('"TITLE"', `"${title}"`)
      .replaceAll('"../exercises/', `"@/exercises/${slug}/`);
  }
  return files;
}
