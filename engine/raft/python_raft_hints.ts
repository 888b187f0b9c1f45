import type { CheckHints } from "../check_hints.ts";
import { COMMIT_HINTS } from "./raft_hints.ts";

/** Replaces those hints about a replicated log that differ in Python, which sorts numbers as numbers. */
export const PYTHON_REPLICATION_HINTS: CheckHints = { "commit-by-majority": COMMIT_HINTS };
