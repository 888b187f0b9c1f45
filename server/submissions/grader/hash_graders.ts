import { hashFiles, sha256 } from "@/lib/hash_files.ts";
import { listExercises } from "@/server/exercises/exercises.ts";

/** SHA-256 hashes of everything that determines a verdict apart from submission and seed. */
export interface GraderHashes {
  readonly engine: string;
  /**
   * Hash of each exercise's public and hidden files, by slug. Leaves out `UNHASHED_EXERCISE_FILES`.
   */
  readonly graders: ReadonlyMap<string, string>;
}

/**
 * Files of an exercise that are left out of its hash, since no verdict depends on them: fixing a
 * typo in a hint must not make verdicts outdated. Code that runs in a child process imports only
 * types from these files. The unit from `exercise.ts` is hashed separately, since it determines the
 * CPU limit.
 */
export const UNHASHED_EXERCISE_FILES = [
  "README.md",
  "hints.md",
  "api.ts",
  "starter.ts",
  "exercise.ts",
];

/** Folders that all graders of a unit share, by unit. The engine has a hash of its own. */
const SHARED_FOLDERS_BY_UNIT: Readonly<Record<string, readonly string[]>> = {
  "Judge it": ["lib/judging"],
  // Later exercises inherit the checks of these.
  "Raft": ["raft-election", "raft-replication", "raft-persistence"].flatMap((
    slug,
  ) => [`graders/${slug}`, `exercises/${slug}`]),
};

/**
 * Removes comments that have lines of their own. A better comment must not outdate verdicts or
 * scores.
 */
export function removeCommentLines(source: string): string {
  return source.replace(/^ *(?:\/\/.*|\/\*(?:(?!\*\/)[^])*\*\/)\n/gm, "");
}

/** Hashes the engine with its inner sandbox, and every exercise's grader. */
export async function hashGraders(root: string, slugs: readonly string[]): Promise<GraderHashes> {
  const engineHash = await hashFiles(
    root,
    ["engine", "sandbox/inner"],
    undefined,
    removeCommentLines,
  );
  const units = new Map((await listExercises(root)).map(({ slug, unit }) => [slug, unit]));
  const hashEntries = await Promise.all(slugs.map(async (slug) => {
    const unit = units.get(slug) ?? "";
    const folders = [`graders/${slug}`, `exercises/${slug}`, ...SHARED_FOLDERS_BY_UNIT[unit] ?? []];
    const filesHash = await hashFiles(
      root,
      [...new Set(folders)],
      (path) => !UNHASHED_EXERCISE_FILES.includes(path.replace(/^exercises\/[^/]+\//, "")),
      removeCommentLines,
    );
    return [slug, await sha256(`${unit}\n${filesHash}`)] as const;
  }));
  return { engine: engineHash, graders: new Map(hashEntries) };
}
