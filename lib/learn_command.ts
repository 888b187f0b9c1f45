/**
 * Returns the command that starts the learner's program of a site. npm 12 installs a package from a
 * URL only with `--allow-remote`. Without a network, npm's retries would delay the cached copy by
 * 70 seconds.
 */
export function formatLearnCommand(origin: string): string {
  return `npx --yes --allow-remote=all --fetch-retries=0 ${origin}/learn.tgz`;
}

/** The exercise whose program `real` runs as the store. */
export const STORE_SLUG = "raft-kv";
/** The exercises whose programs `real` can run under the store. */
export const REAL_RAFT_SLUGS: readonly string[] = ["raft-persistence", "raft-snapshots"];
/** The exercises whose programs go into the project that a learner takes home. */
export const PROJECT_SLUGS: readonly string[] = [...REAL_RAFT_SLUGS, STORE_SLUG];
/** The arguments that run the learner's latest passing Raft as real processes. */
export const FINALE_ARGUMENTS = "real --raft site";
