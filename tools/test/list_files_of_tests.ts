import { listProject } from "../sources/list_sources.ts";

/** Lists all `*_test.ts` and `*_test.tsx` files, sorted by path from the root. */
export async function listFilesOfTests(): Promise<string[]> {
  return (await listProject()).filter((path) => /_test\.tsx?$/.test(path));
}
