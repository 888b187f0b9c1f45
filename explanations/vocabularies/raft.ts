import type { TraceEvent } from "@/engine/types.ts";
import { countParts } from "@/engine/world/to_json.ts";
import { abridge, aside, joinItems, type Sentence, words } from "../sentence.ts";
import { formatBriefly } from "../state/format_briefly.ts";
import type { TraceValue } from "../trace_value.ts";
import {
  type Applied,
  defineMessage,
  type Fields,
  readFields,
  type Vocabulary,
} from "./vocabulary.ts";

/** Maximum number of entries whose commands a sentence lists, unless they are evidence. */
const LISTED_ENTRIES_MAX = 4;

const RequestVote = defineMessage({
  shape: { term: "number", candidateId: "any", lastLogIndex: "number", lastLogTerm: "number" },
  noun: "vote request",
  details: (request) => words`for term ${request.term}${tellLogEnd(request)}`,
  sends: (request, to) =>
    words`asks ${to} for a vote in term ${request.term}${tellLogEnd(request)}`,
});

const RequestVoteReply = defineMessage({
  shape: { term: "number", voteGranted: "boolean" },
  noun: ["answer to a vote request", "answers to vote requests"],
  kind: ({ voteGranted }) => voteGranted ? "vote" : ["refusal to vote", "refusals to vote"],
  details: ({ term }) => words`in term ${term}`,
  sends: ({ term, voteGranted }, to) =>
    words`says ${voteGranted ? "yes" : "no"} to ${to} in term ${term}`,
  answers: ["RequestVote"],
  replies: ({ term, voteGranted }, request) =>
    words`says ${voteGranted ? "yes" : "no"}${tellOtherTerm(term, request)}`,
  outcome: ({ voteGranted }) => voteGranted ? "granted" : "refused",
});

const APPEND_SHAPE = {
  term: "number",
  leaderId: "any",
  prevLogIndex: "number",
  prevLogTerm: "number",
  entries: "list",
  leaderCommit: "number",
} as const;

/** Ids of commands that have the same body as another one. */
type Twins = ReadonlySet<unknown>;

const defineAppendEntries = (twins?: Twins) =>
  defineMessage({
    shape: APPEND_SHAPE,
    noun: "append request",
    kind: ({ entries }) => entries.length === 0 ? "heartbeat" : undefined,
    details: (request) =>
      request.entries.length === 0
        ? tellPlace(request)
        : words`with ${tellEntries(request, twins)}${aside(words` ${tellPlace(request)}`)}`,
    sends(request, to) {
      const content = request.entries.length === 0 ? "a heartbeat" : tellEntries(request, twins);
      return words`sends ${content} to ${to}${aside(words` ${tellPlace(request)}`)}`;
    },
  });

const AppendEntriesReply = defineMessage({
  shape: { term: "number", success: "boolean" },
  noun: ["answer to an append request", "answers to append requests"],
  kind: ({ success }) => success ? "confirmation" : "refusal",
  details: ({ term }) => words`in term ${term}`,
  answers: ["AppendEntries", "InstallSnapshot"],
  replies: ({ term, success }, request) =>
    words`${success ? "accepts" : "refuses"} it${tellOtherTerm(term, request)}`,
  outcome: ({ success }) => success ? "accepted" : "refused",
});

const InstallSnapshot = defineMessage({
  shape: {
    term: "number",
    leaderId: "any",
    lastIncludedIndex: "number",
    lastIncludedTerm: "number",
    data: "any",
  },
  noun: "snapshot",
  details: ({ term, lastIncludedIndex: index, lastIncludedTerm, data }) => [aside(
    words`in term ${term} (${data.quote()}, up to entry ${index} of term ${lastIncludedTerm})`,
    words`up to entry ${index}`,
  )],
});

const InstallSnapshotReply = defineMessage({
  shape: { term: "number" },
  noun: ["answer to a snapshot", "answers to snapshots"],
  details: ({ term }) => words`in term ${term}`,
  answers: ["InstallSnapshot"],
  replies: ({ term }, request) => words`answers it${tellOtherTerm(term, request)}`,
  outcome: () => "answered",
});

export const RAFT: Vocabulary = {
  requiresType: true,
  messages: {
    RequestVote,
    RequestVoteReply,
    AppendEntries: defineAppendEntries(),
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
  },
  hasScriptedPeers: true,
  isDrivenByTimers: true,
  command: (body) => words`gets the command ${body.quote()}`,
  reply(result, _id, body) {
    const { data: isOk } = result.field("ok");
    if (typeof isOk !== "boolean" || body.isUndefined) return undefined;
    return isOk ? words`reports ${body.quote()} as committed` : words`turns down ${body.quote()}`;
  },
  apply: tellApplied,
  withTwins(twins) {
    const messages = { ...this.messages, AppendEntries: defineAppendEntries(twins) };
    return { messages, apply: (applied) => tellApplied(applied, twins) };
  },
  note(label, state) {
    return /^restores the state after entry /.test(label)
      ? words`${label} (${state.quote()})`
      : undefined;
  },
  timer(_name, { effects, changes }) {
    const asksForVotes = effects.some(({ payload }) => Object(payload).type === "RequestVote");
    const startsTerm = changes.some(({ path }) => /term$/i.test(path));
    return asksForVotes && startsTerm ? words`times out` : undefined;
  },
  change: tellNewRole,
  roles: /^(\w+\.)?(leader|candidate|follower)$/i,
};

function tellLogEnd(request: { lastLogIndex: number; lastLogTerm: number }): Sentence {
  const { lastLogIndex, lastLogTerm } = request;
  if (lastLogIndex === 0 && lastLogTerm === 0) return [];
  return [aside(words` (log up to entry ${lastLogIndex} of term ${lastLogTerm})`)];
}

function tellOtherTerm(term: number, request: TraceValue): string {
  return term === request.field("term").data ? "" : ` in term ${term}`;
}

/** "in term 2 (after entry 3 of term 1, committed up to 2)" */
function tellPlace(request: Fields<typeof APPEND_SHAPE>): Sentence {
  const { term, prevLogIndex, prevLogTerm, leaderCommit } = request;
  const facts = [
    ...prevLogIndex || prevLogTerm ? [`after entry ${prevLogIndex} of term ${prevLogTerm}`] : [],
    ...leaderCommit ? [`committed up to ${leaderCommit}`] : [],
  ];
  return words`in term ${term}${facts.length === 0 ? "" : aside([` (${facts.join(", ")})`])}`;
}

/** Lists the commands, each with its term unless all have that of the message. */
function tellEntries(
  { whole, term, prevLogIndex, entries }: Fields<typeof APPEND_SHAPE>,
  twins?: Twins,
): Sentence {
  const count = countParts(entries.map(({ data }) => data));
  const range = nameEntries(prevLogIndex + 1, prevLogIndex + count);
  if (count > entries.length || (count > LISTED_ENTRIES_MAX && !whole.isEvidence)) return [range];
  const terms = entries.map((entry) => entry.field("term").data);
  if (!terms.every((each) => typeof each === "number")) {
    return words`${range} (${whole.field("entries").quote()})`;
  }
  const isCurrent = terms.every((each) => each === term);
  const cells = entries.map((entry, index) =>
    quoteCommand(entry.field("command"), terms[index], twins)
  );
  const commands = cells.flatMap((cell, index) => {
    const isLastOfTerm = !isCurrent && terms[index] !== terms[index + 1];
    const ofTerm = isLastOfTerm ? ` of term ${terms[index]}` : "";
    return words`${index === 0 ? "" : ", "}${cell}${ofTerm}`;
  });
  return [aside(words`${range} (${commands})`, [abridge(joinItems(cells), [range])])];
}

function tellApplied(applied: readonly Applied[], twins?: Twins): Sentence {
  const [{ index: first, value }] = applied;
  if (applied.some(({ index }, place) => index !== first + place)) {
    const entries = applied.map((each) =>
      words`entry ${each.index} (${quoteCommand(each.value, each.term, twins)})`
    );
    return words`applies ${joinItems(entries)}`;
  }
  const range = nameEntries(first, first + applied.length - 1);
  if (applied.length > LISTED_ENTRIES_MAX && !value.isEvidence) return words`applies ${range}`;
  const cells = joinItems(applied.map(({ value, term }) => quoteCommand(value, term, twins)));
  return words`applies ${aside(words`${range} (${cells})`, [abridge(cells, [range])])}`;
}

function nameEntries(first: number, last: number): string {
  if (first === last) return `entry ${first}`;
  return `entries ${first} ${last === first + 1 ? "and" : "to"} ${last}`;
}

/** An entry has the client's whole command, only its body, or the command of a store. */
function quoteCommand(command: TraceValue, term: number | undefined, twins?: Twins): Sentence {
  const stored = readFields(command, { id: "string", op: "string" });
  if (stored !== undefined) return words`command ${stored.id}`;
  const body = command.field("body");
  const { data: id } = command.field("id");
  const shown = body.isUndefined ? command : body;
  const label = shown.isAbsent ? "no-op" : formatBriefly(shown.data, shown.types);
  const cell = { ...shown.quote(), term, label };
  return words`${twins?.has(id) ? `${id} ` : ""}${cell}`;
}

/** Finds the role in any field, also as a member of an enum. A crash undoes the change. */
function tellNewRole({ kind, changes, torn }: TraceEvent): Sentence | undefined {
  if (torn || kind === "restart") return undefined;
  const becomes = (role: RegExp) =>
    changes.some(({ before, after }) =>
      typeof before === "string" && typeof after === "string" && role.test(after)
    );
  if (becomes(/^(\w+\.)?leader$/i)) return words`becomes leader`;
  return becomes(/^(\w+\.)?follower$/i) ? words`becomes a follower` : undefined;
}
