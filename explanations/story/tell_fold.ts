/** Tells many steps in one sentence, by counting: "n1 sends 40 more heartbeats, all accepted". */
import { findType } from "@/engine/counterexamples/message_type.ts";
import { joinNames } from "@/engine/counterexamples/name_node.ts";
import type { NodeId, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { CUT, listKeys } from "@/engine/world/to_json.ts";
import { formatCount } from "@/lib/format_count.ts";
import { abridge, countTimes, formatSentence, joinItems } from "../sentence.ts";
import { type Sentence, words } from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import { findRetry } from "./find_retry.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { isProvidedTraffic, isUnseen } from "./is_unseen.ts";
import { isPowerFailure } from "./tell_faults.ts";
import { findMessageWords, tellMessage, tellOutcomes, type ToldMessage } from "./told_message.ts";

/** Maximum number of types of messages that a fold names. */
const TYPES_MAX = 2;
/** Maximum number of nodes that a fold names. */
const NODES_MAX = 3;
/** Maximum number of fields that a fold names. */
const FIELDS_MAX = 2;

/** The other faults and repairs that a fold counts. */
const NOUNS: Partial<Record<TraceEvent["kind"], string>> = {
  drop: "lost message",
  duplicate: "duplicate",
  cut: "cut",
  heal: "repair",
  restart: "restart",
  pause: "pause",
  skew: "clock jump",
};

/** A message that a node sends or gets. */
interface Passage {
  readonly node: NodeId | null;
  readonly message: ToldMessage;
  readonly arrival: TraceEvent | undefined;
}

export function tellFoldedEvents(events: readonly TraceEvent[], run: IndexedRun): Sentence {
  const told = tellActivity(events, run);
  const faults = countFaults(events, run);
  if (faults.length === 0) return told.length > 0 ? told : ["Time passes"];
  return told.length > 0
    ? words`${told}, amid ${joinNames(faults)}`
    : words`The test causes ${joinNames(faults)}`;
}

function tellActivity(events: readonly TraceEvent[], run: IndexedRun): Sentence {
  const [first = [], ...others] = [...tellInputs(events, run), ...tellConsequences(events, run)];
  // A row that is too long loses its last clauses.
  return words`${first}${
    others.reduceRight((rest, clause) => [abridge(words`; ${clause}${rest}`, ["; and more"])], [])
  }`;
}

function tellInputs(events: readonly TraceEvent[], run: IndexedRun): Sentence[] {
  const handled = events.filter(({ kind }) => ["deliver", "fire", "command"].includes(kind));
  const isBackground = (event: TraceEvent) => isUnseen(event, run) || isProvidedTraffic(event, run);
  if (handled.length > 0 && handled.every(isBackground)) {
    if (run.isWatched) return [words`The nodes work, unseen by the monitor`];
    return [words`${run.vocabulary.background ?? "The provided code"} works in the background`];
  }
  const commands = events.filter((event) => event.kind === "command" && !run.isScripted(event));
  const retryCount = commands.filter((event) => findRetry(event, run)).length;
  const retries = retryCount === 0
    ? ""
    : ` (${retryCount} ${retryCount > 1 ? "retries" : "retry"})`;
  const traffic = tellTraffic(events, run);
  return [
    ...commands.length === 0
      ? []
      : [words`${tellWho(commands, "get")} ${formatCount(commands.length, "command")}${retries}`],
    ...traffic.length > 0 ? traffic : tellFirings(events),
  ];
}

/** Tells what the program does besides sending: it answers clients, and changes its fields. */
function tellConsequences(events: readonly TraceEvent[], run: IndexedRun): Sentence[] {
  const own = events.filter(({ node }) => run.runsProgram(node) && !run.isWatched);
  const replies = own.flatMap(({ node, effects }) =>
    effects.filter(({ kind }) => kind === "reply").map(() => ({ node }))
  );
  const changes = own.flatMap(({ node, changes }) => {
    const { field, isData } = run.findProvided(node) ?? {};
    return changes.map((change) => ({ node, keys: listKeys(change), isRemoved: change.isRemoved }))
      .filter(({ keys }) => field === undefined || keys[0] === field)
      .map((change) => ({ ...change, name: change.keys[field && !isData ? 1 : 0] }));
  }).filter(({ name }) => name !== undefined && name !== CUT);
  // A removal says the most, and a counter that changes all the time the least.
  const names = [...Map.groupBy(changes, ({ name }) => name)]
    .map(([code, group]) => ({
      code,
      rank: group.some(({ isRemoved }) => isRemoved) ? 0 : group.length,
    }))
    .sort((one, other) => one.rank - other.rank).map(({ code }): Sentence => [{ code }]);
  const fields = names.length > FIELDS_MAX ? [names[0], ["other fields"]] : names;
  return [
    replies.length > 0 &&
    words`${tellWho(replies, "give")} ${formatCount(replies.length, "answer")}`,
    changes.length > 0 && words`${tellWho(changes, "change")} ${joinItems(fields)}`,
  ].filter((clause) => clause !== false);
}

/** Counts the messages that are sent, or else those that arrive. */
function tellTraffic(events: readonly TraceEvent[], run: IndexedRun): Sentence[] {
  const sent = listSent(events, run);
  const received = events.filter((event) => event.kind === "deliver" && !run.isStayingDown(event))
    .map((event): Passage => ({
      node: event.node,
      message: tellMessage(TraceValue.of(event), run.vocabulary),
      arrival: event,
    }));
  const [passages, verb] = sent.length > 0 ? [sent, "send"] : [received, "get"];
  const groups = [...Map.groupBy(passages, ({ message }) => nameType(message)).values()];
  if (groups.length > TYPES_MAX) {
    const [most] = groups.toSorted((one, other) => other.length - one.length);
    const others = words`${passages.length - most.length} other messages`;
    return [words`${tellWho(passages, verb)} ${most.length} ${nameGroup(most)} and ${others}`];
  }
  return groups.map((group) => {
    const more = verb === "send" && isSentBefore(group, events[0], run) ? " more" : "";
    const what = words`${group.length}${more} ${nameGroup(group)}`;
    return words`${tellWho(group, verb)} ${what}${abridge(tellAnswers(group, run))}`;
  });
}

/** Leaves out answers, unless the same words count other messages of their sender. */
function listSent(events: readonly TraceEvent[], run: IndexedRun): Passage[] {
  const sent = events.flatMap((event) =>
    event.effects.filter(({ kind }) => kind === "send").map((effect) => ({
      node: event.node,
      message: tellMessage(TraceValue.of(effect), run.vocabulary),
      arrival: run.findArrival(effect),
      isAnswer: effect === findAnswer(event, run),
    }))
  );
  const series = Map.groupBy(sent, ({ node, message }) => `${node} ${nameType(message)}`);
  return [...series.values()].filter((each) => each.some(({ isAnswer }) => !isAnswer)).flat();
}

/** Returns the message with which a step answers the one that it gets. */
function findAnswer(event: TraceEvent, run: IndexedRun): TraceEffect | undefined {
  if (event.kind !== "deliver") return undefined;
  const sends = event.effects.filter(({ kind }) => kind === "send");
  return sends.find(({ to, payload }) => {
    if (to !== event.from) return false;
    const declared = findMessageWords(payload, run.vocabulary);
    return declared ? declared.answers?.includes(findType(event.payload)) : sends.length === 1;
  });
}

function tellAnswers(group: readonly Passage[], run: IndexedRun): Sentence {
  const answers = group.flatMap(({ arrival }) => {
    const answer = arrival && findAnswer(arrival, run);
    return answer ? [{ ...answer, count: 1 }] : [];
  });
  return tellOutcomes(answers, group.length, run.vocabulary);
}

function nameType(message: ToldMessage): string {
  return formatSentence(message.typeNoun(1));
}

function nameGroup(group: readonly Passage[]): Sentence {
  const nouns = new Set(group.map(({ message }) => formatSentence(message.noun(1))));
  const [{ message }] = group;
  return nouns.size === 1 ? message.noun(group.length) : message.typeNoun(group.length);
}

function isSentBefore(
  [{ node, message }]: readonly Passage[],
  first: TraceEvent,
  run: IndexedRun,
): boolean {
  const noun = formatSentence(message.noun(1));
  return run.listEarlier({ ...first, node }).some(({ effects }) =>
    effects.some((effect) =>
      effect.kind === "send" &&
      formatSentence(tellMessage(TraceValue.of(effect), run.vocabulary).noun(1)) === noun
    )
  );
}

function tellFirings(events: readonly TraceEvent[]): Sentence[] {
  const firings = events.filter(({ kind }) => kind === "fire");
  if (firings.length === 0) return [];
  const [name, ...others] = new Set(firings.map(({ payload }) => payload));
  const timer = others.length === 0 && typeof name === "string"
    ? words`the timer ${{ code: name }}`
    : "timers";
  return [words`${tellWho(firings, "handle")} ${timer} ${countTimes(firings.length)}`];
}

function countFaults(events: readonly TraceEvent[], run: IndexedRun): string[] {
  const nouns = events.filter((event) => !run.isStayingDown(event)).flatMap((event) => {
    if (event.kind === "crash") return isPowerFailure(event, run) ? "power failure" : "crash";
    return event.torn ? "crash" : NOUNS[event.kind] ?? [];
  });
  return [...Map.groupBy(nouns, String)].map(([noun, { length }]) =>
    noun === "crash" && length > 1 ? `${length} crashes` : formatCount(length, noun)
  );
}

/** Returns "n1 sends", "n1 and n2 send" or "5 nodes send". */
function tellWho(items: readonly { readonly node: NodeId | null }[], verb: string): string {
  const nodes = [...new Set(items.flatMap(({ node }) => node ?? []))]
    .sort((one, other) => one.localeCompare(other, "en", { numeric: true }));
  if (nodes.length === 1) return `${nodes[0]} ${verb}s`;
  return `${nodes.length > NODES_MAX ? `${nodes.length} nodes` : joinNames(nodes)} ${verb}`;
}
