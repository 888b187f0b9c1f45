/**
 * Returns whether the Raft lab can run programs of this exercise. The lab does not support
 * snapshots.
 */
export function canRunInLab(
  { unit, slug }: { readonly unit: string; readonly slug: string },
): boolean {
  return unit === "Raft" && slug !== "raft-snapshots";
}

/** Returns whether the programs of a Raft exercise only elect leaders, and ignore commands. */
export function ignoresWrites(slug: string): boolean {
  return slug === "raft-election";
}

/** Returns the path at which the lab runs the learner's own program for an exercise. */
export function locateOwnProgram(slug: string): string {
  return `/lab?program=own&exercise=${slug}`;
}
