const RAFT_SLUGS = ["raft-election", "raft-replication", "raft-persistence", "raft-snapshots"];

/** Returns an exercise's README. That of a Raft exercise includes those that it builds on. */
export function readTask(slug: string): string {
  return [...RAFT_SLUGS.slice(0, Math.max(0, RAFT_SLUGS.indexOf(slug))), slug]
    .map((each) => Deno.readTextFileSync(`exercises/${each}/README.md`)).join("\n");
}
