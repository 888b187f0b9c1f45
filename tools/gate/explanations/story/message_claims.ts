/** What the words of a story say about one message. */
import { type Claim, claim } from "../claims/claim.ts";
import { matches, oneOf, type Pattern } from "../facts.ts";

/** Words, and the messages that they can stand for. */
const MEANINGS: readonly (readonly [form: string, ...Pattern[]])[] = [
  ["(?<!answers? to (a )?)vote request|for a vote", { type: "RequestVote" }],
  ["says yes|\\bvotes?\\b(?<!(to|a|yes|no) vote)(?! request| yes| no)", { voteGranted: true }],
  ["says no|refusals? (to vote|for)", { voteGranted: false }],
  ["answers? to (a )?vote request", { type: "RequestVoteReply" }],
  ["(?<!answers? to (an )?)append request", { type: "AppendEntries" }],
  ["heartbeat", { type: "AppendEntries", entries: (entries = []) => entries.length === 0 }],
  ["answers? to (an )?append request", { type: "AppendEntriesReply" }],
  ["accepts it|confirms it", { success: true }, { type: "written" }],
  [
    "(?<!commit |abort )confirmation",
    { success: true },
    { type: oneOf(["written", "ack", "Ack"]) },
  ],
  ["forward(s|ed) command", { type: oneOf(["forward", "Forward"]) }],
  ["\\bstates?\\b", { type: oneOf(["state", "State", undefined]) }],
  ["handover|^hands", { type: oneOf(["handover", "Handover"]) }, { op: "handover" }],
  ["^(more |identical )?requests?$", { type: oneOf(["ask", "Ask"]) }, { kind: "ask" }],
  ["^(more |identical )?answers?$", { type: oneOf(["answer", "Answer"]) }, { kind: "answer" }],
  ["yes vote|votes yes", { state: "yes" }],
  ["no vote|votes no", { state: "no" }],
  ["to commit|commit decision", { outcome: "commit" }],
  ["to abort|abort decision", { outcome: "abort" }],
  ["the commit of|commit confirmation", { state: "commit" }],
  ["the abort of|abort confirmation", { state: "abort" }],
  ["question", {
    outcome: isAbsent,
    state: isAbsent,
    type: (type: unknown) => !/^(RequestVote|AppendEntries)/.test(String(type)),
  }],
  ["refuses it|refusals?\\b(?! to| for)", { success: false }, { type: "refused" }],
  ["(?<!answers? to (a )?)snapshot", { type: "InstallSnapshot" }],
  ["answers? to (a )?snapshot", { type: "InstallSnapshotReply" }],
  ["prepare request|to promise", { type: "Prepare" }],
  ["(?<!to )promises?\\b", { type: "Promise" }],
  ["reporting no value", { accepted: null }],
  ["proposal|to accept", { type: "Accept" }],
  ["acceptance|accept(s|ed) ballot", { type: "Accepted" }],
  ["reject(s|ion)", { type: "Reject" }],
  ["for the lock", { type: "acquire" }],
  ["grants?\\b|gets the lock", { type: "granted" }],
  ["release", { type: "release" }],
  ["for the file|(?<!forwarded )\\breads?\\b", { type: "read" }],
  ["^returns|of the file", { type: "content" }],
  ["(?<!forwarded )\\bwrites?\\b", { type: "write" }],
  ["(?<!to )\\bpings?\\b(?! request)", { type: "ping" }],
  ["to ping|ping request", { type: "ping-req" }],
  ["\\backs?\\b", { type: "ack" }],
  ["acknowledges no view", { acknowledged: 0 }],
  ["no backup", { view: { backup: null } }],
  ["announce|hears of", { type: "view" }, { type: "announce" }],
  ["(?<!Raft )acknowledgment", { type: "heard" }],
  ["Raft acknowledgment", { success: true }],
  ["log entr|its log", { type: (type: unknown) => String(type).startsWith("log:") }],
];

export const MESSAGE_CLAIMS: readonly Claim<unknown>[] = [
  claim(
    "(in|for) term {term}",
    ({ term }, message) => matches(message, { term }),
  ),
  claim(
    "after entry {index} of term {term}",
    ({ term, index }, message) => matches(message, { prevLogIndex: index, prevLogTerm: term }),
  ),
  claim(
    "up to entry {index} of term {term}",
    ({ term, index }, message) =>
      matches(message, { lastLogIndex: index, lastLogTerm: term }) ||
      matches(message, { lastIncludedIndex: index, lastIncludedTerm: term }),
  ),
  claim(
    "snapshot up to entry {index}",
    ({ index }, message) => matches(message, { lastIncludedIndex: index }),
  ),
  claim(
    "committed up to {index}",
    ({ index }, message) => matches(message, { leaderCommit: index }),
  ),
  claim(
    "(sends|with) entr(y|ies) {index}( (and|to) {number})?",
    ({ index, number }, message) =>
      matches(message, {
        prevLogIndex: index - 1,
        entries: hasLength((number ?? index) - index + 1),
      }),
  ),
  claim(
    "` of term {term}",
    ({ term }, message) => matches(message, { entries: hasItem({ term }) }),
  ),
  claim(
    "from ballot {ballot}",
    ({ ballot }, message) => matches(message, { accepted: { ballot } }),
  ),
  claim(
    "promised ballot {ballot}",
    ({ ballot }, message) => matches(message, { promised: ballot }),
  ),
  claim(
    "(?<!from |promised )ballot {ballot}",
    ({ ballot }, message) => matches(message, { ballot }),
  ),
  claim("(in|for) view {number}", ({ number }, message) => matches(message, { view: number })),
  claim("index {index}", ({ index }, message) => matches(message, { index })),
  claim("round {number}", ({ number }, message) => matches(message, { round: number })),
  claim("shard {number}", ({ number }, message) => matches(message, { shard: number })),
  claim("token {token}", ({ token }, message) => matches(message, { token })),
  claim(
    "\\b(ping|ack|request) {number}",
    ({ number }, message) => matches(message, { seq: number }),
  ),
  claim(
    "(to ping|about) {node}",
    ({ node }, message) => matches(message, { target: node }),
  ),
  claim(
    "{nodes} (is|are) {word} in incarnation {number}",
    ({ nodes, number, word }, message) =>
      nodes.every((node) =>
        matches(message, { news: hasItem({ node, status: word, incarnation: number }) })
      ),
  ),
  claim(
    "{count} pieces of news",
    ({ count }, message) => matches(message, { news: hasLength(count) }),
  ),
  claim(
    "acknowledges view {number}",
    ({ number }, message) => matches(message, { acknowledged: number }),
  ),
  claim(
    "view {number} <primary {node}(, backup {peer})?",
    ({ node, peer, number }, message) =>
      matches(message, { view: { number, primary: node, backup: peer } }),
  ),
  claim(
    "configuration {number}",
    ({ number }, message) => matches(Object(message).configs?.at(-1) ?? message, { number }),
  ),
  ...MEANINGS.map(([form, ...patterns]) =>
    claim<unknown>(form, (_, message) => patterns.some((pattern) => matches(message, pattern)))
  ),
];

/** A trace spells undefined as a text. */
function isAbsent(value: unknown): boolean {
  return value === undefined || value === null || value === "undefined";
}

function hasItem(pattern: Pattern): (list: unknown) => boolean {
  return (list) => Array.isArray(list) && list.some((item) => matches(item, pattern));
}

/** A trace starts a long list with an item such as "… 66 more". */
function hasLength(length: number): (list: unknown) => boolean {
  return (list) => {
    if (!Array.isArray(list)) return false;
    const [, restCount = 1] = /^… (\d+) more$/.exec(String(list[0])) ?? [];
    return list.length - 1 + Number(restCount) === length;
  };
}
