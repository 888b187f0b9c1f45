import { readExerciseFolders } from "../check/exercise_folders.ts";
import { buildMutants } from "./build_mutants.ts";

/** Reads a wrong program by name, as a learner would write it. */
export async function readMutant(slug: string, name: string): Promise<string> {
  const [folders] = await readExerciseFolders([slug]);
  const source = folders === undefined ? undefined : buildMutants(folders).sources.get(name);
  if (source === undefined) throw new Error(`There is no mutant ${name} of ${slug}`);
  return source;
}
