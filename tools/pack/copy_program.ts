import { listFolder } from "@/files/hash_files.ts";
import { LEFT_OUT_FILE } from "@/files/left_out_exercises.ts";
import { ROOT } from "@/files/root.ts";
import { locateImage } from "@/languages/images.ts";
import { getLanguage, LANGUAGES } from "@/languages/languages.ts";
import { locateScores } from "@/server/submissions/grader_score/score.ts";
import { listBundleFiles, writeChildBundle } from "@/sandbox/child_bundle.ts";

/** Files that the commands read, in addition to the child process's bundle and the images. */
const PROGRAM_FILES = [
  "_fresh/content",
  "_fresh/contents_script",
  "_fresh/example",
  "_fresh/images",
  "_fresh/islands",
  "_fresh/language",
  "_fresh/learn",
  "_fresh/licenses",
  "_fresh/manifest.json",
  "_fresh/mistakes",
  "_fresh/offline",
  "_fresh/questions",
  "_fresh/roster",
  "_fresh/styles",
  "_fresh/workers",
  LEFT_OUT_FILE,
  "LICENSE",
  "debugger",
  "deno.json",
  "deno.lock",
  "engine",
  "exercises",
  "explanations",
  "files",
  "graders",
  ...LANGUAGES.map(locateScores),
  "languages",
  "lib",
  "project",
  "routes",
  "sandbox",
  "solutions",
  "static",
];

/** Copies all that the built program reads, and some more paths, from the project to a folder. */
export async function copyProgram(target: string, morePaths: readonly string[]): Promise<void> {
  for (const path of [...PROGRAM_FILES, ...await listGraderFiles(), ...morePaths]) {
    await copyPath(path, target);
  }
}

/** Lists the child process's bundle and the images, whose names contain a hash. */
async function listGraderFiles(): Promise<string[]> {
  const images = LANGUAGES.map(({ name }) => getLanguage(name))
    .filter(({ imagePackages }) => imagePackages !== undefined)
    .map((language) => locateImage(ROOT, language));
  const bundle = await listBundleFiles(await writeChildBundle(ROOT));
  const paths = [...bundle, ...await Promise.all(images)];
  return paths.map((path) => path.slice(ROOT.length + 1));
}

/** Copies a file or folder of the project to the same path in `target`, without tests and caches. */
export async function copyPath(path: string, target: string): Promise<void> {
  const source = `${ROOT}/${path}`;
  await Deno.mkdir(`${target}/${path}`.replace(/\/[^/]+$/, ""), { recursive: true });
  if ((await Deno.stat(source)).isFile) return await Deno.copyFile(source, `${target}/${path}`);
  for (const { name } of listFolder(source)) {
    if (!/_test\.tsx?$|\.cache$|^node_modules$/.test(name)) {
      await copyPath(`${path}/${name}`, target);
    }
  }
}
