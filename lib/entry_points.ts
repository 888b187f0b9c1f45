/** The modules that offer the engine to exercises. Only their names become public in a release. */
export const ENTRY_POINTS: readonly string[] = [
  "engine/mod.ts",
  "engine/raft/mod.ts",
  "engine/replicated/mod.ts",
  "lib/judging/mod.ts",
];
