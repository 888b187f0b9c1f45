import { dirname } from "node:path";

/** Copies some files of the project to the same paths below a folder. */
export function copyFiles(paths: Iterable<string>, folder: string): void {
  for (const path of paths) {
    Deno.mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
    Deno.copyFileSync(path, `${folder}/${path}`);
  }
}
