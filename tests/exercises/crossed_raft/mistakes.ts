import type { Edit } from "@/server/exercises/apply_edits.ts";

/** A change to `raft_node.ts` that breaks a rule of a task. */
interface Mistake {
  readonly edits: readonly Edit[];
  /** Returns why the change does no harm in a design, if it does none. */
  readonly whyHarmless?: (uses: (choice: string) => boolean) => string | false;
  /** The stage that must catch it too. */
  readonly stage?: number;
}

const OWN_COPY = "[this.savedIndex].concat";

const savesAtOnce = (uses: (choice: string) => boolean) =>
  !uses("later sync") && !uses("slow disk");

/** By exercise: the mistakes against the rules that it teaches. */
export const MISTAKES: Record<string, Record<string, Mistake>> = {
  "raft-election": {},
  "raft-replication": {
    "a leader commits an entry of an old term": {
      edits: [["if (this.termAt(index) === this.term) this.commit", "this.commit"]],
      whyHarmless: (uses) =>
        uses("no-op") && !uses("batches") &&
        "A message reaches to the end of the log, so a follower that confirms one has the no-op.",
    },
    "a leader counts a reply from an earlier term": {
      edits: [[
        "if (term < this.term) return;",
        `if (term < this.term && this.role !== "leader") return;`,
      ]],
    },
    "a leader that wins again keeps its old confirmations": {
      edits: [["this.matchIndex[peer] = 0;", "this.matchIndex[peer] ??= 0;"]],
    },
    "a leader takes a reply to confirm all that it has sent by now": {
      edits: [[
        "const { matchIndex, retryIndex, conflictTerm } = reply;",
        `const { retryIndex, conflictTerm } = reply;
        const unsent = uses("pipelining") ? 0 : BATCH_SIZE;
        const matchIndex = reply.success && Math.min(this.lastIndex(), this.nextIndex[from] - 1 + unsent);`,
      ]],
    },
    "a follower cuts its log after every message with entries": {
      edits: [[
        "index > this.snapshot.index && this.termAt(index) !== term",
        "index > this.snapshot.index",
      ]],
    },
    "a follower commits entries that the message does not cover": {
      edits: [["Math.min(leaderCommit, matchIndex)", "Math.min(leaderCommit, this.lastIndex())"]],
    },
    "a refusal names the term of the follower's last entry": {
      edits: [[
        "conflictTerm = this.termAt(index)",
        "conflictTerm = this.termAt(this.lastIndex())",
      ]],
      whyHarmless: (uses) => !uses("fast backup") && "Refusals name no term.",
    },
  },
  "raft-persistence": {
    "a leader saves an entry after it has answered": {
      edits: [
        ["this.persist(); // new entry", ""],
        [OWN_COPY, "[this.lastIndex()].concat"],
        [
          "if (this.termAt(index) === this.term) this.commit(index);",
          `if (this.termAt(index) !== this.term || index <= this.appliedIndex) return;
          this.commit(index);
          this.persist();`,
        ],
      ],
      whyHarmless: (uses) =>
        uses("saved commit") && savesAtOnce(uses) && "The entry is saved with the commit index.",
      stage: 4,
    },
    "a leader counts its own copy before the sync": {
      edits: [[OWN_COPY, "[this.lastIndex()].concat"]],
      whyHarmless(uses) {
        if (savesAtOnce(uses)) return "Each entry is saved as soon as it is appended.";
        return ["ticker", "batches", "late replies"].every(uses) && !uses("slow disk") &&
          "Entries are sent only in a tick, and that tick syncs them.";
      },
      stage: 4,
    },
    "a follower confirms entries before it saves them": {
      edits: [
        ["this.persist(); // leader's entries", ""],
        [
          "success: true, matchIndex });",
          "success: true, matchIndex });\nif (known >= 0) this.persist();",
        ],
      ],
    },
    "a follower saves only a log that has grown": {
      edits: [
        ["if (known >= 0) {", "const lastBefore = this.lastIndex();\nif (known >= 0) {"],
        [
          "this.persist(); // leader's entries",
          "if (this.lastIndex() > lastBefore) this.persist();",
        ],
      ],
    },
    "a node grants its vote before it saves it": {
      edits: [
        ["this.persist(); // vote", ""],
        [
          `"RequestVoteReply", voteGranted });`,
          `"RequestVoteReply", voteGranted });\nthis.persist();`,
        ],
      ],
      whyHarmless: (uses) =>
        uses("loyalty") && uses("slow disk") && !uses("pre-vote") &&
        "The vote waits until its term is saved. After a restart, the node ignores candidates " +
          "until it starts a later term.",
    },
  },
  "raft-snapshots": {
    "a late snapshot rolls the state machine back": {
      edits: [["if (index > this.appliedIndex) {", "if (index > this.snapshot.index) {"]],
    },
    "a snapshot erases the confirmed entries after it": {
      edits: [["this.termAt(index) === term ? this.entriesAfter(index) : []", "[]"]],
    },
    "a follower confirms a snapshot before it saves it": {
      edits: [
        ["this.persist(); // leader's snapshot", ""],
        ["{ type, matchIndex: index });", "{ type, matchIndex: index });\nthis.persist();"],
      ],
    },
    "a leader sends its current state with the index of its last snapshot": {
      edits: [["lastIncludedTerm, data };", "lastIncludedTerm, data: this.context.snapshot() };"]],
    },
    "a voter with an empty log forgets the term of its snapshot": {
      edits: [["ownTerm = this.termAt(this.lastIndex())", "ownTerm = this.log.at(-1)?.term ?? 0"]],
    },
  },
};
