/** Later Raft exercises inherit the checks of earlier ones, and with them these hints. */
import type { CheckHints } from "./check_hints.ts";

export const ELECTION_HINTS: CheckHints = {
  "message-shape":
    "Compare the message that you send with its type in `api.ts`, field by field. If its term is `undefined` or NaN, remember that `context.load` returns `undefined` when a node starts for the first time.",
  "term-monotone":
    "Does the node adopt a higher term from every message, including replies and requests that it refuses, and send only its own term? If it crashed, had it saved the term before it sent anything? `context.write` survives a power failure only if `context.sync` follows.",
  "old-terms-refused":
    "A request with a lower term comes from an old candidate or an old leader. `voteGranted` and `success` must be false.",
  "one-vote-per-term":
    "Does the node check whether it has voted in this term? If so, find out why it forgot that vote, which may have been for itself. Only a higher term may clear the vote, and a heartbeat or stepping down must not. If the node crashed, check that term and vote reach the disk together, before the message is sent.",
  "up-to-date":
    "Compare the terms of the last entries first: the later term wins, however short its log is. Only if they are equal, compare the last indices. A request with a higher term clears the old vote, but still has to pass this comparison.",
  "votes-when-asked":
    "A node that gets a higher term adopts it and forgets its old vote before it decides, and a refusal does not use up the vote. An equal log is good enough. So is a shorter one whose last entry has a later term.",
  "stands-in-silence":
    "A timer fires once: is the election timer set again after an election without a winner, and when a leader steps down? Messages from old terms and refused vote requests must not keep restarting it. Compare your longest timeout with the limits in the task.",
  "waits-for-leader":
    "Every `AppendEntries` of the current term makes the node a follower and restarts its election timer, even if it refuses the entries. A new leader stops that timer. Check also that you always use the same timer name, and at least 150 ms.",
  "leader-authority":
    "Count the votes by hand: only granted votes of this term count, each voter once, and it takes more than half of all nodes. Was the node still a candidate when they arrived? If it never won, look for a heartbeat timer that kept running after it stepped down.",
  "election-safety":
    "If both nodes got a majority, one node voted twice in this term, perhaps once for itself: find out why it forgot its first vote. Otherwise, one of them counted votes that it should not have, or kept sending heartbeats after it had stepped down.",
  "heartbeats-go-on":
    "A timer fires once, so the leader has to set its heartbeat timer again each time, for at most 100 ms and under a name of its own. It sends to every peer, whether that peer answers or not.",
  "answers-heartbeats":
    "Answer every `AppendEntries` of your own term with an `AppendEntriesReply`. Being a candidate is no reason to refuse it.",
  "progress":
    "If nobody starts an election, look for a node without an election timer. A node must not rely on the clock, which may jump. If elections keep failing, check that each has a new term and a new timeout from `context.random`. If leaders keep changing, check that a leader stops its own election timer.",
  "tells-own-log":
    "`lastLogIndex` and `lastLogTerm` describe the last entry of the candidate's log. Indices count from 1, and both fields are 0 for an empty log.",
  "leads-when-elected":
    "Count the votes by hand, including the candidate's own: more than half of all nodes are enough. The winner then sends `AppendEntries` to every peer, including those that did not vote for it.",
  "leads-once":
    "More votes arrive after the one that made the majority. Does each of them make the node start as the leader again? Count votes only while the node is a candidate.",
  "fresh-timeouts":
    "Call `context.random` each time you set the election timer. A timeout that is drawn once, or computed from the term, lets the same nodes collide again and again.",
  "keeps-leader":
    "Look at the time between the leader's heartbeats: it must be at most 100 ms, whatever else the leader is doing. Each of them must restart the follower's election timer. A node without peers wins with its own vote.",
  "leader-completeness":
    "A node has won although its log lacks a committed entry. Look at the nodes that voted for it: did they compare the terms of the last entries first, and then the last indices?",
};

export const REPLICATION_HINTS: CheckHints = {
  ...ELECTION_HINTS,
  "message-shape":
    "Compare the message that you send with its type in `api.ts`, field by field. If a term is `undefined`, look at how you read it from the log: entry 1 is `log[0]`, and index 0 has term 0.",
  "accepts-what-follows":
    "Look at your own entry at `prevLogIndex`: does it exist, and does its term equal `prevLogTerm`? Index 0 is the place before the first entry, and always matches.",
  "applies-what-is-committed":
    "`leaderCommit` can reach beyond the entries that this message confirms. Up to which index do you know that your entries are the leader's? Apply up to there, also when the message is a heartbeat.",
  "replicates":
    "Follow one command: is it appended, sent, acknowledged, counted, committed and applied? Find the first step that does not happen.",
  "state-machine-safety":
    "Compare the two nodes' logs at this index. If they differ, one node applied an entry before it was committed, or kept one that conflicts with the leader's. If they agree, check the index and the command that each passes to `context.apply`.",
  "commit-by-majority":
    "If a follower applied too early, look at what it does with `leaderCommit`. If the leader did, first check how it finds the majority's index: `sort()` without a comparison sorts numbers as text, so 10 comes before 9. Then compare its `matchIndex` with the followers' real logs: it starts at 0 in each term, and grows only as far as a successful reply of this term confirms. Counting copies commits only an entry of the leader's own term.",
  "answer-after-apply":
    'Reply `{ ok: true }` only after `context.apply` has got this very command. Another leader may have replaced the entry, so its index alone does not identify the client. A body such as 0, `false` or `""` is a command, too.',
  "leader-completeness":
    "If the new leader never had the entry, check how voters compare logs: last terms first, then last indices, at the moment of the vote. If it had the entry, find the step that deleted or changed it.",
  "consistency-check":
    "A follower accepts a message, even a heartbeat, exactly if its entry at `prevLogIndex` has the term `prevLogTerm`; index 0 always matches. The entries belong right after that index, where some may already be.",
  "keeps-what-agrees":
    "An old message may have fewer entries than the follower's log. Delete only from the first entry whose term differs from the message's, and never because the message ends. A refusal must not delete earlier entries.",
  "cuts-conflicts":
    "Two entries conflict if they have the same index and different terms, whichever term is later. The follower then deletes its own entry and all after it, however long its log is.",
  "rejects-old-leaders":
    "Compare the message's term with your own before you touch the log. If it is lower, change nothing, and do not answer with success.",
  "commits-what-it-knows":
    "A follower's log may go on with stale entries after those that the message confirms. It commits up to `leaderCommit`, but never beyond the message's last entry, and only if it accepts the message.",
  "leader-append-only":
    "The leader's log seems to have changed: compare the entries and the `prevLogTerm` that it sent for the same index at different times. `prevLogTerm` is the term of that entry, and not the leader's current term. A leader never deletes or rewrites an entry.",
  "log-matching":
    "Find the message after which the two logs differ. `prevLogIndex` and `prevLogTerm` must describe the entry just before the first one sent. The follower checks that entry, and stores the new ones with the terms that they came with.",
  "log-continuity":
    "The follower accepted entries although the leader's entry at `prevLogIndex` had never reached it. Does it compare both index and term? Only the leader may append a client's command to its log.",
  "apply-in-order":
    "Keep the last applied index apart from the commit index, and never lower it. Apply every entry between the two, one by one, starting at index 1. Two equal commands are still two entries.",
  "apply-what-was-asked":
    "Look at what you pass to `context.apply`. It must be the client's command or its body, and not the log entry around it.",
  "answered-stays":
    "The leader confirmed a command to its client, but a node applies the log without it, or in another order. Was the entry really committed when the leader replied? If so, find the election or the message that removed it.",
  "catches-up":
    "Look at the node that is behind. If it keeps refusing entries, `nextIndex` must go back until the logs agree, and the leader must send everything from there. If it has the entries, check that the leader commits them, and that heartbeats pass on `leaderCommit`.",
  "sends-again":
    "Any `AppendEntries` or reply may get lost. Does each heartbeat carry the entries that the follower has not confirmed, and does the follower also answer a message that it has seen before? If every node has the entry, check that the leader commits it, and that heartbeats pass on `leaderCommit`.",
  "answers-clients":
    "Follow the command: is it appended, committed and applied? After applying it, the leader must call `context.reply` with the command's id and `{ ok: true }`. A command that a follower has passed on needs that answer, too.",
  "ignores-no-command":
    "What does `onCommand` do on a node that is not the leader? It must reply `{ ok: false }`, or pass the command on.",
  "answers-every-client":
    "One reply from a follower can commit many entries at once. Does the leader answer the client of each entry that it applies, however many are waiting and for however long?",
  "majority-is-enough":
    "Some nodes never answer in this run. More than half of all nodes, including the leader itself, must be enough both to win an election and to commit an entry.",
  "no-exception":
    "Can `nextIndex` fall below 1, or the commit index pass the end of the log? An entry whose command is `null` has no client.",
};

export const PERSISTENCE_HINTS: CheckHints = {
  ...REPLICATION_HINTS,
  "keeps-its-log":
    "Compare the follower's log before the crash with what it loads. Every change, including a deletion, must be on the disk before the reply is sent. If you use `context.write`, it needs a `sync` first, and so does a value that you load after a restart.",
  "apply-in-order":
    "The state machine is empty after a restart, so the node must apply again from index 1, each entry once. Do you load a `lastApplied` that belongs to the old state machine, or apply entries in two places?",
  "answered-stays":
    "The leader confirmed a command to its client, but the entry got lost. Was it on the disks of a majority by then? The leader counts itself, so it must have saved the entry, too.",
  "goes-on":
    "Follow a restarted node: which state does it load, which timers does it set, and can it still vote and accept entries?",
  "rebuilds-what-is-committed":
    "A saved log may end with entries that were never committed. After a restart, apply only as far as you know the log to be committed. If you save the commit index, it must never be ahead of the confirmed entries on the disk.",
  "leader-completeness":
    "If the entry disappeared in a crash, check that every node saves it before it counts as a copy, including the leader that appended it. Otherwise, check how voters compare logs: last terms first, then last indices.",
  "no-exception":
    "`context.load` returns `undefined` at the first start. A crash between two saves leaves one new value and one old one, which may not fit together.",
};
