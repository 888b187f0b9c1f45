import type { ExerciseEntry } from "@/server/exercises/exercises.ts";

/**
 * Returns whether the Raft lab can run programs of this exercise. The lab does not support
 * snapshots.
 */
export function canRunInLab({ unit, slug }: Pick<ExerciseEntry, "unit" | "slug">): boolean {
  return unit === "Raft" && slug !== "raft-snapshots";
}

/** Returns whether the programs of a Raft exercise only elect leaders, and ignore commands. */
export function ignoresWrites(slug: string): boolean {
  return slug === "raft-election";
}
