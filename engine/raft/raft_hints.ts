/** Later Raft exercises inherit the checks of earlier ones, and with them these hints. */
import type { CheckHints, Hint } from "../check_hints.ts";

export const UNSYNCED_WRITE: Hint = {
  when: ["unsynced write"],
  unless: ["crash before saving"],
  text:
    "A power failure loses what `context.write` has not synced. Call `context.sync` before you send anything that relies on it, even on a value that you loaded.",
};

const FORGOTTEN_TERM: Hint = {
  when: ["own crash"],
  text:
    "A term must survive a crash. Is the newest one saved before anything is sent, and is that the one that the node loads?",
};

const CLOCK_JUMP: Hint = {
  when: ["clock jump", "calls: now()"],
  text: "A clock jumped in this run. Measure timeouts with timers, not with `context.now()`.",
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

const REVIVED_VOTE: Hint = {
  when: ["own crash"],
  text:
    "Look at the term, the vote and the log that the node loads. Does an old vote now count for the new term, or is an entry missing?",
};

const COMPARE_FOR_VOTE: Hint = {
  unless: ["stall"],
  text:
    "Step through your condition for a vote with this request, the voter's last entry and any earlier vote. Which part gives the wrong answer?",
};

const COMPARE_LOGS =
  "Did this node have the entry when it asked for votes? If so, find the step that changed its log; if not, check how each voter compared the logs.";
const APPLY_IN_ORDER =
  "Keep the last applied index apart from the commit index, and never lower it. Apply every entry between the two, one by one, starting at index 1.";
const CHECK_LOG =
  "Is the follower's log what the earlier messages should have left? If not, find the step that stored them wrongly; if so, step through your check of this one.";
export const EARLY_ELECTION =
  "Find the step that set the timer for this election. Was its delay too short, or should a later step have reset or stopped it?";
export const WRONG_APPLY =
  "Compare what `context.apply` got with what the leader had committed. Where do they part: in this node's log, in its commit index, or in the call?";
const APPLY_COMMITTED =
  "Look at the follower after the message with this `leaderCommit`. Did its commit index get that far, and did it apply up to and including that index?";

/** The hints for "commit-by-majority" that hold in every language. */
export const COMMIT_HINTS: readonly (Hint | string)[] = [
  {
    when: ["fails on: AppendEntries"],
    text:
      "A follower may only apply what its leader has committed. What did this message call committed, and was that true?",
  },
  {
    fromStage: 7,
    text:
      "Compare the leader's record of each follower with what that one really got from it in this term. Which nodes have the entry, and which term does it carry?",
  },
  "Which nodes really have the entry? Compare that with the leader's record of each follower, and with how it counts a majority.",
];

export const ENDLESS_REFUSALS: Hint = {
  when: ["label: refused again and again"],
  text:
    "After a refusal, `nextIndex` must go back until the two logs agree. What keeps yours from getting there?",
};

export const NODE_BEHIND: Hint = {
  when: ["label: command not applied everywhere"],
  text:
    "Look at the leader's last message to the node that is behind. Does it bring the missing entries and `leaderCommit`, and does that node use them?",
};

export const RETRY_HINTS: readonly Hint[] = [
  {
    when: ["lost: AppendEntries"],
    text:
      "An `AppendEntries` was lost. Does each heartbeat carry the entries that the follower has not confirmed?",
  },
  {
    when: ["lost: AppendEntriesReply"],
    text: "A reply was lost. Does the follower also confirm entries that it already has?",
  },
];

export const CATCH_UP_HINTS: readonly (Hint | string)[] = [
  NO_TIMER,
  {
    when: ["repeated: RequestVote"],
    unless: ["sent: AppendEntries"],
    text:
      "No node sends heartbeats. Follow one election: why does the candidate not get enough votes, or not lead with them?",
  },
  ENDLESS_REFUSALS,
  NODE_BEHIND,
  "Follow the command: is it appended, sent, acknowledged, counted and committed? Find the first step that does not happen.",
];

export const ELECTION_HINTS: CheckHints = {
  "message-shape":
    "Compare the message that you send with its definition in `api.ts`, field by field. Where does the wrong field get its value?",
  "term-monotone": [
    CLOCK_JUMP,
    UNSYNCED_WRITE,
    FORGOTTEN_TERM,
    "Look at the node's term right after the step that brought the higher one. Did it adopt exactly that term, and is that the one that it sends?",
  ],
  "old-terms-refused": [FORGOTTEN_TERM],
  "one-vote-per-term": [
    UNSYNCED_WRITE,
    {
      when: ["own crash", "crash before saving"],
      text:
        "A crash prevented a save. Do term and vote reach the disk together, before the message is sent?",
    },
    {
      when: ["own crash"],
      text:
        "A vote must survive a crash. Compare term and vote before the crash with what the node saved last, and with what it loads.",
    },
    "Follow the node's record of its first vote. Was it never set, was it cleared within the term, or did a yes go out despite it?",
  ],
  "up-to-date": [COMPARE_FOR_VOTE],
  "votes-when-asked": [
    {
      when: ["stall"],
      text: "Follow this request through `onMessage`. Which path ends without a reply?",
    },
    "A node may refuse only if it has voted in this very term, or if its own log is strictly more up to date. Which of the two did yours believe?",
  ],
  "stands-in-silence": [
    IDLE_TIMER,
    {
      when: ["idle timer", "no timer"],
      unless: ["sent: RequestVote"],
      text: IDLE_TIMER.text,
    },
    NO_TIMER,
    {
      when: ["fails sending: RequestVote"],
      text:
        "An election may have no winner. Does the candidate start another one in a new term, within the task's time limit?",
    },
    "Find the step that last started the election timeout, and its length. Was that step a reason to wait again, and is the wait within the limit?",
  ],
  "waits-for-leader": [
    {
      when: ["sent: AppendEntries"],
      unless: ["received: AppendEntries"],
      text: "Does a node stop its election timer when it wins?",
    },
    EARLY_ELECTION,
  ],
  "leader-authority": [
    {
      when: ["own crash"],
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
    "Find the step at which this node began to act as the leader. Which votes did it have by then, and were they for the term that it now sends?",
  ],
  "election-safety": [
    {
      when: ["crash"],
      text:
        "Two majorities share a node. Did a crash make one forget its term or its vote, perhaps a vote for itself?",
    },
    {
      when: ["fails on: RequestVoteReply"],
      text:
        "Count each leader's votes by hand. Does one lack a majority, or did a node vote twice, perhaps once for itself?",
    },
    "Did both nodes win this very term? If one didn't, what makes it send heartbeats?",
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
        "Look at the gaps between the heartbeats to this peer. What makes the leader skip it, or wait longer?",
    },
    "Look at the timers that the leader set with its last heartbeat. Does one of them send the next heartbeat within 100 ms?",
  ],
  "progress": [
    CLOCK_JUMP,
    NO_TIMER,
    {
      when: ["repeated: RequestVote"],
      unless: ["sent: AppendEntries"],
      text:
        "Follow one election. Do the candidates keep colliding, with the same timeouts or in the same term, or does one get a majority and not lead?",
    },
  ],
  "tells-own-log":
    "`lastLogIndex` and `lastLogTerm` describe the last entry of the candidate's log. Indices count from 1, and both fields are 0 for an empty log.",
  "leads-when-elected": [
    {
      when: ["fails sending: AppendEntries"],
      text:
        "The winner did send `AppendEntries`. Does it send one to every peer, even those that did not vote for it?",
    },
    "Look at the candidate's state after the last vote. Has it counted every voter, including itself, and what does it do with that count?",
  ],
  "leads-once": "What does your node do with a vote that arrives after it has won?",
  "fresh-timeouts":
    "Where does the election timer get its delay? Check that `context.random` runs each time, and not just once.",
  "keeps-leader": [
    {
      unless: ["delivery", "sent: RequestVote"],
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
  "elections-use-log":
    "Where does your election code get the index and the term of its last entry? Check both against what the node has stored by now.",
  "accepts-what-follows": CHECK_LOG,
  "applies-what-is-committed": [
    { when: ["stall"], text: APPLY_COMMITTED },
    WRONG_APPLY,
  ],
  "state-machine-safety": [
    {
      when: ["own crash"],
      text:
        "Compare the node's log before the crash with the one that it loads. Is every entry still at its index?",
    },
    "Follow the entry that was applied first. Was it really committed then, and if so, at which step did the other node get a different one for that index?",
  ],
  "commit-by-majority": [
    {
      when: ["calls: sort()"],
      unless: ["fails on: AppendEntries"],
      text:
        "Without a comparison, `sort()` sorts numbers as text, so 10 comes before 9. Does your leader sort indices that way?",
    },
    ...COMMIT_HINTS,
  ],
  "answer-after-apply": [
    {
      when: ["fails on a command"],
      text:
        "The node answered in `onCommand`. Can it keep the client waiting until `context.apply` has got the command?",
    },
    {
      when: ["fails on: AppendEntries"],
      text:
        "Another leader may replace an entry, so its index alone does not identify the waiting client.",
    },
    "Compare this client's command with what `context.apply` had got before the reply. Why did the node take the command for done?",
  ],
  "consistency-check": CHECK_LOG,
  "keeps-what-agrees":
    "Delete only from the first entry whose term differs from the leader's. Neither a short, old message nor a refusal is a reason to delete more.",
  "cuts-conflicts":
    "Look at the follower's log right after the conflicting entry arrived. Which old entry is still there, or which new one is missing?",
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
    "What does this follower have at `prevLogIndex`? Find out where that came from, and why it passed the check.",
  "apply-in-order": APPLY_IN_ORDER,
  "apply-what-was-asked":
    "Look at what you pass to `context.apply`. It must be the client's command or its body, and not the log entry around it.",
  "answered-stays":
    "Was this entry really committed when the leader answered its client? If so, find the election or the message that removed it.",
  "catches-up": CATCH_UP_HINTS,
  "sends-again": [ENDLESS_REFUSALS, ...RETRY_HINTS],
  "answers-clients": [
    {
      when: ["label: client never answered"],
      text:
        "After applying a command, the leader must call `context.reply` with its id. Does it know of every waiting command, even one that was passed on?",
    },
  ],
  "ignores-no-command": [
    {
      when: ["label: command ignored"],
      text: "Follow the command through `onCommand` on this node. Which path ends without a reply?",
    },
  ],
  "answers-every-client":
    "Does the leader answer the client of each entry that it applies, however many are waiting and for however long?",
  "majority-is-enough":
    "Count by hand the votes and the `matchIndex` values of the nodes that still answer, including the node's own. Why are they not enough for your program?",
  "no-exception":
    "Which value is missing here? If it is a log entry, compare its index with the log's length, and find where the wrong one of the two came from.",
};

export const PERSISTENCE_HINTS: CheckHints = {
  ...REPLICATION_HINTS,
  "up-to-date": [REVIVED_VOTE, COMPARE_FOR_VOTE],
  "keeps-its-log": [
    UNSYNCED_WRITE,
    {
      when: ["crash before saving"],
      text:
        "A crash prevented a save. Compare the log that the node loads with what it had confirmed: is the disk right after each single save, and before the reply?",
    },
    {
      when: ["crash"],
      text:
        "Compare three logs: the one before the crash, the one saved last, and the one after the restart. Where do they first differ?",
    },
  ],
  "apply-in-order": [
    {
      when: ["own crash"],
      text:
        "The state machine is empty after a restart. Does the node apply its log again from index 1, each entry once?",
    },
    APPLY_IN_ORDER,
  ],
  "answered-stays": [
    {
      when: ["crash"],
      text:
        "Was this entry on the disks of a majority when the leader answered? Check every node that was counted, including the leader.",
    },
  ],
  "goes-on": [
    {
      when: ["crash", "no timer"],
      text: "A crash deletes all timers. Does a restarted node set its election timer?",
    },
    {
      when: ["unanswered: AppendEntries"],
      text: "A node gets `AppendEntries`, but does not answer. What is it waiting for?",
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
        "Look at the log, the commit index and the last applied index right after the restart. Which of them makes the node apply too much, or too little?",
    },
  ],
  "leader-completeness": [
    {
      when: ["crash"],
      text:
        "Which nodes had this entry on their disks when it was committed? If too few did, who confirmed or counted it unsaved; if enough did, how was it lost?",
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
