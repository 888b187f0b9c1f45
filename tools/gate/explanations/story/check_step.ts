/** Splits the sentence of a step into clauses, and compares each with the part that its verb names. */
import type { TraceCall, TraceEffect } from "@/engine/types.ts";
import { listFalseClaims, removeClaims } from "../claims/claim.ts";
import { isQuoteOf, listLeaves, simplifyName } from "../shown_values.ts";
import { CHANGE_VERBS, isTrueChange } from "./check_change.ts";
import { MESSAGE_CLAIMS } from "./message_claims.ts";
import { type RawStep, STEP_CLAIMS } from "./step_claims.ts";

interface Clause {
  /** The words, with two backticks in place of each quote. */
  readonly words: string;
  readonly quotes: readonly string[];
}

const QUOTE = /`([^`]*)`/g;
/** A node, but not as part of an id such as "c5-n2". */
const NODE = /(?<![\w-])n\d+\b/g;
const SUBJECT = /^(?:(?:(?!The )[A-Z][a-z ]+)?(n\d+)(?:'s)?|The network) /;
/** The start of a clause: a verb, or the calls of a library. */
const CLAUSE_START =
  /(?:, and|[,:;]) (?:it |n\d+ (?=crashes|fails))?(?=(?!shards)[a-z]+s\b|now has)|[:;] (?!`` becomes)/;
const CALL = /`(?:\w+\.)?(\w+)\(([^`]*)\)`(?: returns `([^`]*)`)?/g;
const CALL_COUNT = /\d+ (?:other |more )?calls/g;

const ARRIVAL_VERBS = /^(gets|hears|misses|loses|duplicates|applies .* from its log)/;
const SEND_VERBS =
  /^(sends (?!nothing)|asks|says|accepts|refuses|promises|rejects ballot|tells (?!the client)|votes|grants|releases|returns|confirms (it|index|the commit|the abort|round)|forwards|hands|announces|proposes|answers( it| with| in| round|$))/;

/** Verbs, and the kinds of effects that they can stand for. */
const EFFECT_VERBS: readonly (readonly [RegExp, ...TraceEffect["kind"][]])[] = [
  [/^saves/, "save"],
  [/^writes .* cache/, "write"],
  [/^syncs/, "sync"],
  [/^sets its timer/, "setTimer"],
  [/^clears its timer/, "clearTimer"],
  [/^(applies|delivers|charges)/, "apply", "note"],
  [/^(answers|confirms|reports|turns down|tells the client|commits|aborts)/, "reply", "note"],
  [/^(notes|obeys|finds|shows|restores the state|is the traitor)/, "note"],
];

/** Returns the parts of a step's sentence that are false. */
export function checkStep(text: string, event: RawStep): string[] {
  const [subject = "", actor = null] = SUBJECT.exec(text) ?? [];
  if (actor !== event.node) return [subject];
  const clauses = splitClauses(text.slice(subject.length));
  const omitsCrash = event.torn && !clauses.some(({ words }) => words.startsWith("crashes"));
  return [
    ...omitsCrash ? ["no crash"] : [],
    ...clauses.filter((clause) => !isTrue(clause, event)).map(({ words }) => words),
    ...listFalseCalls(text, [...event.calls ?? [], ...event.checkCalls ?? []]),
  ];
}

function splitClauses(text: string): Clause[] {
  const quotes = text.matchAll(QUOTE).map(([, code]) => code).toArray();
  return text.replace(QUOTE, "``").split(CLAUSE_START).map((words) => ({
    words,
    quotes: quotes.splice(0, words.split("``").length - 1),
  }));
}

function isTrue({ words, quotes }: Clause, event: RawStep): boolean {
  if (CHANGE_VERBS.test(words)) {
    const states = event.run.fieldsByStep.get(event.step);
    return states !== undefined && isTrueChange(words, quotes, states);
  }
  if (listFalseClaims(STEP_CLAIMS, words, event).length > 0) return false;
  const rest = { words: removeClaims(STEP_CLAIMS, words).replace(CALL_COUNT, ""), quotes };
  if (event.message !== undefined && ARRIVAL_VERBS.test(words)) {
    const [from, to] = event.message.split(/[>#]/);
    const named = listPeers(rest, event);
    return describesMessage(rest, event.payload) &&
      named.every((node, index) => node === [from, to][index]);
  }
  if (SEND_VERBS.test(words)) return describesSends(rest, event);
  const data = selectData(words, event);
  return data.length > 0 && mentionsOnly(rest, data);
}

function describesSends(clause: Clause, event: RawStep): boolean {
  const receivers = event.effects.filter(({ kind, payload }) =>
    kind === "send" && describesMessage(clause, payload)
  ).map(({ to }) => to);
  const peers = listPeers(clause, event);
  const isAnswer = peers.length === 0 && !/^(releases|proposes)/.test(clause.words);
  return receivers.length > 0 &&
    (isAnswer ? [event.from] : peers).every((node) => receivers.includes(node));
}

function describesMessage({ words, quotes }: Clause, message: unknown): boolean {
  const rest = removeClaims(MESSAGE_CLAIMS, words).replace(NODE, "");
  return listFalseClaims(MESSAGE_CLAIMS, words, message).length === 0 &&
    mentionsOnly({ words: rest, quotes }, message);
}

/** Returns the senders and receivers that a clause names. */
function listPeers({ words }: Clause, { node }: RawStep): string[] {
  return removeClaims(MESSAGE_CLAIMS, words).replace(/itself|its own/, String(node)).match(
    NODE,
  ) ?? [];
}

/** Returns the data that a clause may mention. Empty if the step has nothing of that kind. */
function selectData(words: string, event: RawStep): unknown[] {
  const { run, node, payload, effects, prevented, threw, calls, checkCalls } = event;
  const kinds = EFFECT_VERBS.find(([verb]) => verb.test(words))?.slice(1);
  if (kinds !== undefined) {
    return effects.filter(({ kind }) => kinds.includes(kind)).map((
      { kind, name = "", payload },
    ) => [
      { [name]: payload },
      name.split(/\W/),
      kind === "reply" ? listCommands(name, event) : [],
    ]);
  }
  if (words.startsWith("crashes")) {
    const keys = [
      ...run.facts.list("write", { node }).map(({ key }) => key),
      ...prevented?.map(({ name = "" }) => name) ?? [],
    ];
    return [prevented ?? [], keys.map((key) => key.split(/\W/))];
  }
  return [payload, effects.filter(({ kind }) => kind === "note"), threw, calls, checkCalls].filter((
    part,
  ) => part !== undefined);
}

/** The clients of a store have ids of their own, inside the commands. */
function listCommands(id: string, { run }: RawStep): unknown[] {
  return run.events.filter(({ kind }) => kind === "command").map(({ payload }) => Object(payload))
    .filter((command) => command.id === id || command.body?.id === id);
}

/** Returns whether some data has each quote of a clause, and each of its numbers, nodes and ids. */
function mentionsOnly({ words, quotes }: Clause, data: unknown): boolean {
  const names = words.match(/\w*\d\w*/g) ?? [];
  const leaves = listLeaves(data).map(String);
  return quotes.every((code) => leaves.includes(code) || isQuoteOf(code, data)) &&
    names.every((name) => leaves.some((leaf) => leaf.split(/\W/).includes(name)));
}

function listFalseCalls(text: string, calls: readonly TraceCall[]): string[] {
  const isMade = ([, name, values, result = ""]: string[]) =>
    calls.some((call) =>
      simplifyName(call.name) === simplifyName(name) &&
      isQuoteOf(values, call.arguments.map(({ payload }) => payload)) &&
      isQuoteOf(result, call.result?.payload)
    );
  const isCall = ([, name, , result]: string[]) =>
    result !== undefined || calls.some((call) => call.name === name);
  return [...text.matchAll(CALL)].filter((match) => isCall(match) && !isMade(match)).map((
    [words],
  ) => words);
}
