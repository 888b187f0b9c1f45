/** The only modules of Truthlab that an exercise may import: see docs/suites.md. */
export const ENTRY_POINTS: readonly string[] = [
  "engine/mod.ts",
  "engine/raft/mod.ts",
  "engine/replicated/mod.ts",
  "lib/judging/mod.ts",
];
