/** Later Raft exercises inherit the checks of earlier ones, and with them these hints. */
import type { CheckHints, Hint } from "@/engine/check_hints.ts";

export const UNSYNCED_WRITE: Hint = {
  when: ["unsynced write"],
  unless: ["crash before saving"],
  text:
    "A power failure loses what `context.write` has not synced. Call `context.sync` before you send anything that relies on it, even on a value that you loaded.",
};

const FORGOTTEN_TERM: Hint = {
  when: ["crash"],
  text:
    "A term must survive a crash. Is the newest one saved before anything is sent, and is that the one that the node loads?",
};

const CLOCK_JUMP: Hint = {
  when: ["clock jump"],
  text: "The clock jumped in this run. Measure timeouts with timers, not with `context.now()`.",
};

const IDLE_TIMER: Hint = {
  when: ["idle timer", "no timer", "fails sending: AppendEntries"],
  text:
    "A timer fired, and `onTimer` did nothing. Does it test for exactly the name that you gave `setTimer`?",
};

export const NO_TIMER: Hint = {
  when: ["no timer"],
  text:
    "A node has no timer left. Is the election timer set at the start, at each election, and whenever a leader steps down?",
};

const COMPARE_LOGS =
  "This node won although its log lacks a committed entry. Did its voters compare the last terms first, and then the last indices?";
const APPLY_IN_ORDER =
  "Keep the last applied index apart from the commit index, and never lower it. Apply every entry between the two, one by one, starting at index 1.";
const FOLLOW_COMMAND =
  "Follow the command: is it appended, sent, acknowledged, counted and committed? Find the first step that does not happen.";
const APPLY_COMMITTED =
  "After it accepts a message, even a heartbeat, a follower applies the confirmed entries up to and including `leaderCommit`.";

/** The hints for "commit-by-majority" that hold in every language. */
export const COMMIT_HINTS: readonly (Hint | string)[] = [
  {
    when: ["fails on: AppendEntries"],
    text:
      "A follower applied this entry too early. It may only apply what its leader has committed: what did the message say, and was that true?",
  },
  "Count by hand the nodes that have confirmed this entry in the leader's current term. It takes more than half of all nodes, and an entry of that term.",
];

export const ELECTION_HINTS: CheckHints = {
  "message-shape":
    "Compare the message that you send with its definition in `api.ts`, field by field. Where does the wrong field get its value?",
  "term-monotone": [
    CLOCK_JUMP,
    UNSYNCED_WRITE,
    FORGOTTEN_TERM,
    "A node adopts a higher term from every message, even a reply or a request that it refuses. From then on, it sends only that term.",
  ],
  "old-terms-refused": [
    FORGOTTEN_TERM,
    "A request with a lower term comes from an old candidate or an old leader. `voteGranted` and `success` must be false.",
  ],
  "one-vote-per-term": [
    UNSYNCED_WRITE,
    {
      when: ["crash before saving"],
      text:
        "The crash came before everything was saved. Do term and vote reach the disk together, before the message is sent?",
    },
    {
      when: ["crash"],
      text:
        "A vote must survive a crash. Compare the vote before the crash with what the node saved last, and with what it loads.",
    },
    "Follow what the node remembers of its first vote. That must block any other vote until a higher term clears it.",
  ],
  "up-to-date":
    "Every vote needs this comparison: the log with the later last term wins, however short it is. Only with equal terms does the last index decide.",
  "votes-when-asked": [
    { when: ["stall"], text: "Every vote request needs an answer, whatever role the node has." },
    "A node may refuse only if it has voted in this very term, or if its own log is strictly more up to date. Which of the two did yours believe?",
  ],
  "stands-in-silence": [
    IDLE_TIMER,
    NO_TIMER,
    {
      when: ["fails sending: RequestVote"],
      text:
        "An election may have no winner. Does the candidate start another one in a new term, within the task's time limit?",
    },
    "Look at when the election timer was last set, and for how long. Old terms and refused vote requests must not put off an election.",
  ],
  "waits-for-leader": [
    {
      when: ["sent: AppendEntries"],
      unless: ["received: AppendEntries"],
      text:
        "A leader started an election against itself. Does it stop its election timer when it wins?",
    },
    "Every `AppendEntries` of the current term must put off the next election by at least 150 ms. When was the timer that fired here set?",
  ],
  "leader-authority": [
    {
      when: ["crash"],
      text:
        "A restarted node is a follower without any votes. Does yours load a role or votes from before the crash?",
    },
    {
      when: ["fails sending: RequestVote"],
      text:
        "The node led as soon as it stood for election. Does it start with only its own vote, and need more than half of all nodes?",
    },
    {
      when: ["fails on: RequestVoteReply"],
      text:
        "Count by hand: a candidate needs granted votes of this term from more than half of all nodes, each counted once. What did yours count?",
    },
    "This node sends heartbeats in a term that it didn't win. Does a higher term make it a follower, and stop its heartbeat timer?",
  ],
  "election-safety": [
    {
      when: ["crash"],
      text:
        "A candidate votes for itself. Does it save that vote with its new term, like any other vote?",
    },
    {
      when: ["fails on: RequestVoteReply"],
      text:
        "Two majorities share a node. Did one vote twice in this term, perhaps once for itself?",
    },
    "One of these nodes sends heartbeats without having won this term. Why does it act as the leader?",
  ],
  "heartbeats-go-on": [
    IDLE_TIMER,
    {
      when: ["no timer"],
      text:
        "A timer fires only once. Does the leader set its heartbeat timer when it wins, and again each time it fires?",
    },
    {
      when: ["repeated: AppendEntries"],
      text:
        "The leader keeps sending, but not often enough to this peer. Every peer needs a heartbeat every 100 ms, whether it answers or not.",
    },
    "Look at the delay of the leader's heartbeat timer. It must be at most 100 ms.",
  ],
  "answers-heartbeats":
    "Answer every `AppendEntries` of your own term with an `AppendEntriesReply`. Being a candidate is no reason to refuse it.",
  "progress": [
    CLOCK_JUMP,
    NO_TIMER,
    {
      when: ["repeated: RequestVote"],
      unless: ["sent: AppendEntries"],
      text:
        "Elections keep failing. Does each one get a new term, and a new timeout from `context.random`?",
    },
  ],
  "tells-own-log":
    "`lastLogIndex` and `lastLogTerm` describe the last entry of the candidate's log. Indices count from 1, and both fields are 0 for an empty log.",
  "leads-when-elected": [
    {
      when: ["fails sending: AppendEntries"],
      text:
        "The winner sends `AppendEntries` to every peer, including those that did not vote for it.",
    },
    "Count the votes by hand, including the candidate's own. With more than half of all nodes, it must lead and send heartbeats at once.",
  ],
  "leads-once":
    "More votes arrive after the one that made the majority. Count votes only while the node is a candidate.",
  "fresh-timeouts":
    "Call `context.random` each time you set the election timer. A timeout that is drawn once, or computed from the term, lets the same nodes collide again and again.",
  "keeps-leader": [
    {
      unless: ["delivery"],
      text:
        "A node without peers wins with its own vote. Does your candidate count before any reply arrives?",
    },
    {
      when: ["sent: AppendEntries"],
      text:
        "Look at the time between the leader's heartbeats. Each follower needs one every 100 ms, to restart its election timer.",
    },
  ],
  "leader-completeness": COMPARE_LOGS,
};

export const REPLICATION_HINTS: CheckHints = {
  ...ELECTION_HINTS,
  "accepts-what-follows":
    "Accept exactly if your entry at `prevLogIndex` has the term `prevLogTerm`, or that index is 0. Is the log here what the earlier messages should have left?",
  "applies-what-is-committed": [
    { when: ["stall"], text: APPLY_COMMITTED },
    "Work out by hand which entries this message both confirms and commits. Does the follower apply exactly those, with entry 1 at `log[0]`?",
  ],
  "replicates":
    "Follow one command: is it appended, sent, acknowledged, counted, committed and applied? Find the first step that does not happen.",
  "state-machine-safety": [
    {
      when: ["crash"],
      text:
        "Compare the node's log before the crash with the one that it loads. Is every entry still at its index?",
    },
    "Compare the two nodes' logs at this index. Which node applied something other than the committed entry, and where did it get that?",
  ],
  "commit-by-majority": [
    {
      when: ["calls: sort()"],
      text:
        "Your program calls `sort()` without a comparison. That sorts numbers as text, so index 10 comes before 9.",
    },
    ...COMMIT_HINTS,
  ],
  "answer-after-apply": [
    {
      when: ["fails on a command"],
      text:
        "The node confirmed this command as soon as it arrived. It may only do so after `context.apply` has got the command.",
    },
    {
      when: ["fails on: AppendEntries"],
      text:
        "Another leader may replace an entry, so its index alone does not identify the waiting client.",
    },
    "Confirm a command only after `context.apply` has got this very command. What had the node applied when it answered?",
  ],
  "leader-completeness": [
    {
      unless: ["fails on: RequestVoteReply"],
      text:
        "This leader lacks a committed entry. Did it never have the entry and still get the votes, or did it delete the entry?",
    },
    COMPARE_LOGS,
  ],
  "consistency-check":
    "A follower accepts a message, even a heartbeat, exactly if its entry at `prevLogIndex` has the term `prevLogTerm`. Index 0 always matches.",
  "keeps-what-agrees":
    "Delete only from the first entry whose term differs from the leader's. Neither a short, old message nor a refusal is a reason to delete more.",
  "cuts-conflicts":
    "Two entries conflict if they have the same index and different terms. The follower then deletes its own entry, and all after it.",
  "rejects-old-leaders": [
    FORGOTTEN_TERM,
    "Compare the message's term with your own before you touch the log. If it is lower, change nothing, and do not answer with success.",
  ],
  "commits-what-it-knows": [
    { when: ["stall"], text: APPLY_COMMITTED },
    "A follower's log may end with stale entries. Commit only as far as this very message confirms the log, and only if you accept it.",
  ],
  "leader-append-only":
    "Compare what the leader sent for this index at different times. `prevLogTerm` counts too: it is the term of that entry, not of the leader.",
  "log-matching":
    "Find the message after which the two logs differ. Does every entry keep its index and its term, in the message and in the follower's log?",
  "log-continuity":
    "The leader's entry at `prevLogIndex` never reached this follower. What does it have there, and why did that pass its check?",
  "apply-in-order": APPLY_IN_ORDER,
  "apply-what-was-asked":
    "Look at what you pass to `context.apply`. It must be the client's command or its body, and not the log entry around it.",
  "answered-stays":
    "Was this entry really committed when the leader answered its client? If so, find the election or the message that removed it.",
  "catches-up": [
    NO_TIMER,
    {
      when: ["repeated: RequestVote"],
      unless: ["sent: AppendEntries"],
      text:
        "No node ever becomes the leader. Look at the answers to a vote request: why are they not enough?",
    },
    {
      when: ["label: refused again and again"],
      text:
        "After a refusal, `nextIndex` must go back until the two logs agree. What keeps yours from getting there?",
    },
    {
      when: ["label: command not applied everywhere"],
      text:
        "The leader has applied this command. Do its heartbeats bring this follower both the entry and `leaderCommit`, and does the follower use them?",
    },
    FOLLOW_COMMAND,
  ],
  "sends-again": [
    {
      when: ["lost: AppendEntries"],
      text:
        "An `AppendEntries` was lost. Does each heartbeat carry the entries that the follower has not confirmed?",
    },
    {
      when: ["lost: AppendEntriesReply"],
      text: "A reply was lost. Does the follower also confirm entries that it already has?",
    },
  ],
  "answers-clients": [
    {
      when: ["label: client never answered"],
      text:
        "After applying a command, the leader must call `context.reply` with its id. Does it know of every waiting command, even one that was passed on?",
    },
    FOLLOW_COMMAND,
  ],
  "ignores-no-command":
    "What does `onCommand` do on a node that is not the leader? It must reply with `ok` set to `false`, or pass the command on.",
  "answers-every-client":
    "Does the leader answer the client of each entry that it applies, however many are waiting and for however long?",
  "majority-is-enough":
    "Some nodes never answer in this run. More than half of all nodes, including the leader itself, must be enough both to win an election and to commit an entry.",
  "no-exception":
    "A value is missing here. If it comes from the log, check the index: entry 1 is `log[0]`, and there is no entry 0 or past the end.",
};

export const PERSISTENCE_HINTS: CheckHints = {
  ...REPLICATION_HINTS,
  "keeps-its-log": [
    UNSYNCED_WRITE,
    {
      when: ["crash before saving"],
      text:
        "The crash came before everything was saved. Does the disk hold a correct log after each single save, and before the reply is sent?",
    },
    {
      when: ["crash"],
      text:
        "Compare the log before the crash with the one that the node loads. Every change, including a deletion, must be on the disk before the reply.",
    },
  ],
  "apply-in-order": [
    {
      when: ["crash"],
      text:
        "The state machine is empty after a restart. Does the node apply its log again from index 1, each entry once?",
    },
    APPLY_IN_ORDER,
  ],
  "answered-stays": [
    {
      when: ["crash"],
      text:
        "Was this entry on the disks of a majority when the leader answered? The leader counts itself, so it must have saved the entry, too.",
    },
  ],
  "goes-on": [
    {
      when: ["crash", "no timer"],
      text: "A crash deletes all timers. Does a restarted node set its election timer?",
    },
    {
      when: ["unanswered: AppendEntries"],
      text: "A follower gets `AppendEntries`, but does not answer. What is it waiting for?",
    },
    {
      when: ["crash"],
      text:
        "Follow a restarted node. With the state that it loads, can it still vote and accept entries?",
    },
  ],
  "rebuilds-what-is-committed": [
    {
      when: ["crash", "fails on a restart"],
      text:
        "A saved log may end with entries that were never committed. At a restart, apply only those that a leader has both confirmed and committed.",
    },
    UNSYNCED_WRITE,
    {
      when: ["crash"],
      text:
        "Compare the log before the crash with the one that the node loads. It must apply the same committed entries again.",
    },
  ],
  "leader-completeness": [
    {
      when: ["crash"],
      text:
        "An entry counts as a copy only once it is on the disk. Does the leader save the entries that it appends, too?",
    },
    COMPARE_LOGS,
  ],
  "no-exception": [
    {
      when: ["crash before saving"],
      text:
        "A crash between two saves leaves one new value and one old one, which may not fit together.",
    },
    {
      unless: ["crash"],
      text:
        "A value is missing here. If it comes from the disk, remember that `context.load` returns `undefined` at the first start.",
    },
  ],
};
