/**
 * One Raft in each language, which follows the tasks with its own names and structure. The margin of
 * its file says when a line is written and deleted: `2.4-4.5` is from part 2, stage 4, until part 4,
 * stage 5.
 */
import type { LanguageName } from "@/languages/languages.ts";

export const RAFT_PARTS = [
  "raft-election",
  "raft-replication",
  "raft-persistence",
  "raft-snapshots",
];

/** Returns the program after a stage of a part. Default: after all its stages. */
export function growRaft(language: LanguageName, slug: string, stage = 9): string {
  const now = `${RAFT_PARTS.indexOf(slug) + 1}.${stage}`;
  return Deno.readTextFileSync(`tests/exercises/grown_raft/${language}.txt`).replace(
    /^(...).(...)\|(.*\n)/gm,
    (_, written, deleted, line) =>
      written <= now && (deleted === "   " || now < deleted) ? line : "",
  );
}
