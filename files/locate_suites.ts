/**
 * An exercise has its public suite in `examples.ts`, and its hidden one in `grader.ts`. A service needs
 * neither file: both suites follow from the description in `exercise.ts`. Paths start at the root.
 */
import { listFolder } from "./hash_files.ts";
import { readLeftOutExercises } from "./left_out_exercises.ts";

/** The module that derives a service's hidden suite. */
export const HIDDEN_SERVICE_SUITE = "engine/service/hidden_service_suite.ts";

/** Returns the module that exports an exercise's public `suite`. */
export function locatePublicSuite(root: string, slug: string): string {
  const examples = `exercises/${slug}/examples.ts`;
  return exists(`${root}/${examples}`) ? examples : `exercises/${slug}/exercise.ts`;
}

/** Returns the module that exports an exercise's hidden `suite`, unless that is derived. */
export function locateGrader(root: string, slug: string, folder = "graders"): string | undefined {
  const grader = `${folder}/${slug}/grader.ts`;
  return exists(`${root}/${grader}`) ? grader : undefined;
}

/** Lists the exercises that have a hidden suite, in a folder of graders or as a service. */
export function listGradedSlugs(root: string, folder: string): string[] {
  const list = (name: string): string[] =>
    exists(`${root}/${name}`) ? listFolder(`${root}/${name}`).map((entry) => entry.name) : [];
  const services = list("exercises").filter((slug) => {
    const path = locatePublicSuite(root, slug);
    return path.endsWith("/exercise.ts") && exists(`${root}/${path}`);
  });
  const others = list(folder).filter((slug) => locateGrader(root, slug, folder) !== undefined);
  const leftOut = readLeftOutExercises(root);
  return [...new Set([...services, ...others])].filter((slug) => !leftOut.has(slug)).sort();
}

function exists(path: string): boolean {
  try {
    Deno.statSync(path);
    return true;
  } catch (error) {
    if (error instanceof Deno.errors.NotFound || error instanceof Deno.errors.NotADirectory) {
      return false;
    }
    throw error;
  }
}
