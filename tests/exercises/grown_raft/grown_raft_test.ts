import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { runInStages } from "../stages/run_in_stages.ts";
import assert from "node:assert/strict";
import { defineGrowthTests } from "./check_growth.ts";
import { growRaft, RAFT_PARTS } from "./grow_raft.ts";

defineGrowthTests("typescript", RAFT_PARTS);
// The later parts take long in Python: see later_parts_test.ts.
defineGrowthTests("python", RAFT_PARTS.slice(0, 1));

/** Our starters get these right, so the walkthroughs do not cover them. */
const SLIPS = [
  [
    "raft-replication",
    2,
    "reports no progress",
    "upTo: ok ? this.take(m) : 0",
    "_: ok && this.take(m)",
  ],
  ["raft-replication", 2, "sends its last term", "epochAt(prevLogIndex)", "epochAt(this.end())"],
  ["raft-replication", 2, "announces no commit", "- 1, this.done]", "- 1, 0]"],
  [
    "raft-replication",
    1,
    "asks for votes with its first log",
    "Index: this.end(), lastLogTerm: this.epochAt(this.end())",
    "Index: 0, lastLogTerm: 0",
  ],
  [
    "raft-replication",
    1,
    "votes with its first log",
    "this.epochAt(this.end()) || m.lastLogIndex - this.end()",
    "0",
  ],
  [
    "raft-replication",
    7,
    "keeps old confirmations",
    "has: 0",
    "has: this.cursors.get(peer)?.has ?? 0",
  ],
  ["raft-replication", 7, "counts an old reply", 'EntriesReply" && ok', 'EntriesReply"'],
  [
    "raft-snapshots",
    1,
    "asks for votes without its snapshot",
    "Index: this.end()",
    "Index: this.#journal.length",
  ],
  [
    "raft-snapshots",
    1,
    "votes without its snapshot's index",
    "Index - this.end()",
    "Index - this.#journal.length",
  ],
  [
    "raft-snapshots",
    1,
    "votes without its snapshot's term",
    "- this.epochAt(this.end())",
    "- (this.#journal.at(-1)?.term ?? 0)",
  ],
  ["raft-snapshots", 3, "only confirms a snapshot", "if (ok) this.install(m);", ""],
  [
    "raft-snapshots",
    3,
    "does not answer a snapshot",
    "this.install(m);",
    "return this.install(m);",
  ],
  [
    "raft-snapshots",
    3,
    "takes a snapshot for no heartbeat",
    "if (ok) this.wait(); // snapshot",
    "",
  ],
] as const;

for (const [slug, current, name, right, wrong] of SLIPS) {
  Deno.test(`${slug}: stage ${current} stops a carried program that ${name}`, async () => {
    const source = applyEdits(growRaft("typescript", slug, current), [[right, wrong]]);

    assert.equal((await runInStages(slug, { source, current })).passedCount, current - 1);
  });
}
