import { PYTHON_REPLICATION_HINTS } from "@/lib/check_hints/python_raft_hints.ts";
import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["`{ ok: false }`", "`Reply(ok=False)`"],
    ["{ ok: true }", "Reply(ok=True)"],
    ["raise `commitIndex`", "raise `commit_index`"],
    ["`lastApplied` is", "`last_applied` is"],
    ["`lastApplied`,", "`last_applied`,"],
    ["`sendAppends`", "`send_appends`"],
    ["`advanceCommit`.", "`advance_commit`."],
    ["`advanceCommit`:", "`advance_commit`:"],
    ["`termAt`", "`term_at`"],
  ],
  hints: [
    [
      "Math.min(leaderCommit, prevLogIndex + entries.length)",
      "min(leaderCommit, prevLogIndex + len(entries))",
    ],
    ["entries.length` on", "len(entries)` on"],
    ["log.length", "len(log)"],
  ],
  checkHints: PYTHON_REPLICATION_HINTS,
} satisfies Wording;
