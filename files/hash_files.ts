import { readLeftOutExercises } from "./left_out_exercises.ts";

/** Files that a Mac's Finder and Windows' Explorer leave in any folder that they show or copy. */
const FILE_MANAGER_FILE = /^(?:\.DS_Store|\._.*|Thumbs\.db|desktop\.ini|.*:Zone\.Identifier)$/;

/** Returns the SHA-256 hash of a text, in lowercase hexadecimal. */
export async function sha256(text: string): Promise<string> {
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return new Uint8Array(digest).toHex();
}

/** Lists the entries of a folder in no particular order, without those of file managers. */
export function listFolder(folder: string): Deno.DirEntry[] {
  return [...Deno.readDirSync(folder)].filter(({ name }) => !FILE_MANAGER_FILE.test(name));
}

/**
 * Lists all files below some folders, sorted by path, without tests and the exercises that are left
 * out. Paths are relative to `root`.
 */
export function listFiles(root: string, folders: readonly string[]): Promise<string[]> {
  const paths: string[] = [];
  const leftOut = readLeftOutExercises(root);
  const visit = (folder: string): void => {
    if (leftOut.has(folder.match(/^(?:exercises|graders|solutions)\/([^/]+)$/)?.[1] ?? "")) return;
    for (const entry of listFolder(`${root}/${folder}`)) {
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory) visit(path);
      else if (!/_test\.tsx?$/.test(entry.name)) paths.push(path);
    }
  };
  for (const folder of folders) {
    try {
      visit(folder);
    } catch (error) {
      // Treat a missing folder as empty.
      if (!(error instanceof Deno.errors.NotFound)) throw error;
    }
  }
  return Promise.resolve(paths.sort());
}

/**
 * Returns a hash of the names and contents of all files below some folders.
 *
 * @param isIncluded leaves out the files for which it returns false.
 * @param clean removes the parts of a file's content that the hash must not depend on.
 */
export async function hashFiles(
  root: string,
  folders: readonly string[],
  isIncluded: (path: string) => boolean = () => true,
  clean: (source: string) => string = (source) => source,
): Promise<string> {
  const texts = new Map<string, string>();
  for (const path of (await listFiles(root, folders)).filter(isIncluded)) {
    // For hundreds of small files, a thread pool would cost several times as much as the reading.
    texts.set(path, clean(Deno.readTextFileSync(`${root}/${path}`)));
  }
  return await hashTexts(texts);
}

/** Returns a hash of texts by path, whose order does not matter. */
export async function hashTexts(texts: ReadonlyMap<string, string>): Promise<string> {
  const paths = [...texts.keys()].sort();
  return await sha256(paths.map((path) => `${path}\n${texts.get(path)}`).join("\n"));
}
