import type { Exercise } from "@/engine/mod.ts";
import {
  EARLY_ELECTION,
  NO_TIMER,
  PERSISTENCE_HINTS,
  UNSYNCED_WRITE,
  WRONG_APPLY,
} from "@/engine/raft/mod.ts";

export default {
  title: "Raft: snapshots",
  unit: "Raft",
  order: 4,
  summary: "Keep the log short, and bring back a follower that needs entries you have deleted.",
  minutes: 90,
  needs: ["raft-persistence"],
  continues: "raft-persistence",
  checkHints: {
    ...PERSISTENCE_HINTS,
    "message-shape":
      "Compare the message with its definition in `api.ts`. If a term is missing, you may be reading it from an entry that the snapshot has replaced.",
    "short-log":
      "Every node takes its own snapshots whenever its log gets too long. What keeps this one from dropping the applied entries, on disk and in memory?",
    "apply-in-order": [
      {
        when: ["fails on: InstallSnapshot"],
        fromStage: 4,
        text:
          "A snapshot may arrive late. Compare it with what the node has applied, and not only with its own last snapshot.",
      },
      {
        fromStage: 2,
        text:
          "Whenever a node starts over from a snapshot, call `context.restore`, and continue applying after its index.",
      },
    ],
    "snapshot-fits":
      "Compare the snapshot's state, index and term with the entries up to that index. Which of the three doesn't fit, and where did it get its value?",
    "keeps-its-log": [
      UNSYNCED_WRITE,
      {
        when: ["crash before saving"],
        text:
          "A crash prevented a save. Do snapshot and log reach the disk together, before the reply is sent?",
      },
      {
        when: ["crash"],
        text:
          "Compare snapshot and log before the crash with what the node loads. Is everything that it confirmed on the disk?",
      },
      {
        when: ["label: entry never applied"],
        text:
          "Which message arrived before the node applied its entries? It must not lower the commit index, or cancel that work.",
      },
      "Write down the index and term of the snapshot and of each entry after every step. Where does your node lose one, or look it up in the wrong place?",
    ],
    "log-matching": [
      {
        when: ["run: six commands"],
        text: "n3 needs entries that the leader has deleted. What does the leader send it?",
      },
      "Once entries are deleted, entry 9 is no longer `log[8]`. At which step does an entry first have the wrong index, in a log or in a message?",
    ],
    "commits-what-it-knows": [
      {
        when: ["crash", "fails on a restart"],
        text:
          "A restarted node has not heard from a leader yet. What makes it apply an entry of its log?",
      },
      WRONG_APPLY,
    ],
    "catches-up": [
      NO_TIMER,
      {
        when: ["unanswered: InstallSnapshot"],
        fromStage: 6,
        text:
          "The leader's snapshot gets no answer. A follower must answer even a snapshot that it already has.",
      },
      {
        when: ["repeated: InstallSnapshot"],
        fromStage: 6,
        text:
          "The leader sends its snapshot again and again. After the first one, do both the follower's log and the leader's indices continue from it?",
      },
      {
        when: ["repeated: RequestVote"],
        unless: ["repeated: AppendEntries"],
        text:
          "A node keeps asking for votes. Do a candidate's last index and last term count its snapshot?",
      },
      {
        when: ["run: a leader goes back into a follower's snapshot"],
        text:
          "Find the first `AppendEntries` that starts inside n3's snapshot. What does n3 answer?",
      },
      "Compare the leader's `nextIndex`, `matchIndex` and commit index with each follower's log. What should it send or commit next, and what does it do instead?",
    ],
    "rejects-old-leaders":
      "Compare the term of both `AppendEntries` and `InstallSnapshot` with your own before you touch the log. If it is lower, change nothing, and confirm nothing.",
    "waits-for-leader": [
      {
        when: ["received: InstallSnapshot"],
        text:
          "An `InstallSnapshot` of the current term restarts the election timer, even if the node has no use for the snapshot.",
      },
      EARLY_ELECTION,
    ],
    "up-to-date": [
      {
        when: ["crash before saving"],
        text:
          "Compare what the voter loads with what it had before the crash. Are there stale entries beside a new snapshot, or an old vote beside a new term?",
      },
      "Which last index and term does the voter compare with? They must count the snapshot, even if the log is empty.",
    ],
    "tells-own-log":
      "`lastLogIndex` also counts the entries that the snapshot has replaced. If no entry follows the snapshot, `lastLogTerm` is the term of the snapshot's last entry.",
    "one-vote-per-term": [
      {
        when: ["own crash"],
        text:
          "A vote must be on the disk before it is sent, and stay there. Does every save include it, even when the node takes or installs a snapshot?",
      },
      "Follow what the node remembers of its first vote. That must block any other vote until a higher term clears it.",
    ],
    "heartbeats-go-on":
      "Does the heartbeat timer fire in time? If so, which path sends this follower neither entries nor a snapshot?",
    "consistency-check":
      "Step through your check of this message: its term first, and then the entry before its entries. Is that entry in the log, or in the snapshot?",
    "leader-completeness":
      "Compare this leader's log with those of its voters. Do they count their snapshots in their last index and last term, even with an empty log?",
    "commit-by-majority":
      "Compare the leader's `matchIndex` with the followers' real logs. A reply confirms only what its request contained, never the rest of the log.",
    "state-machine-safety":
      "Look at the node's log right after it took or installed a snapshot. Does each remaining entry still have its old index?",
    "rebuilds-what-is-committed": [
      {
        when: ["crash"],
        text:
          "After a restart, only the snapshot is known to be committed. Restore it, and apply the entries after it only as far as you know them to be committed.",
      },
    ],
    "no-exception: Invalid array length":
      "This index is inside the snapshot, so its position in the log is negative. How did it get here?",
    "no-exception": [
      {
        when: ["own crash"],
        text:
          "After a restart, the log begins after the snapshot. Does applying continue from there, too?",
      },
      "A value is missing here. If it is an entry, has a snapshot already replaced it?",
    ],
  },
} satisfies Exercise;
