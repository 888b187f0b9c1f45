/** Counts what the nodes of a stalled run tried, what they were answered, and what was lost. */
import type { Exchange, LostMessage, NodeId, TalliedMessages } from "../types.ts";
import { describePayload } from "../world/notation.ts";
import { toJson } from "../world/to_json.ts";
import { shortenValue } from "./activity_log.ts";
import type { LoggedMessage } from "./message_log.ts";

const EXCHANGES_MAX = 5;
const ANSWER_KINDS_MAX = 3;
const LOSSES_MAX = 2;
const LOOP_ROUNDS_MIN = 3;

export interface TallyOptions {
  /** The first step whose messages count. */
  readonly fromStep: number;
  readonly lastStep: number;
  /** The node that waits, or that should have acted. */
  readonly waiting: NodeId;
  /** Nodes of the test that are down, or have sent nothing. */
  readonly silentNodes: readonly NodeId[];
  /** Nodes whose wrappers send messages of their own to their peers. */
  readonly wrappedNodes: readonly NodeId[];
}

/** The messages of one type from one node to another, in order. */
type Series = readonly LoggedMessage[];

/**
 * Returns the exchanges that tell the most first: those of the waiting node, those that repeat to the
 * end, those that it sends, and of these the one that began last, since the protocol got no further.
 */
export function listExchanges(messages: Series, options: TallyOptions): Exchange[] {
  const { fromStep, lastStep, waiting, silentNodes, wrappedNodes } = options;
  const lastSendSteps = new Map(messages.map((each) => [`${each.from} ${each.to}`, each.sentStep]));
  const findSilence = (series: Series): Exchange["silence"] => {
    const [{ from, to, sentStep }] = series;
    const hasArrived = series.some(({ arrivalStep }) => arrivalStep !== undefined);
    if (!hasArrived || from === to || silentNodes.includes(to)) return undefined;
    const hasSentBack = (lastSendSteps.get(`${to} ${from}`) ?? -1) > sentStep;
    if (!hasSentBack && !wrappedNodes.includes(to)) return "to the end";
    return series.some(({ hasReaction }) => hasReaction) ? undefined : "on arrival";
  };
  const counted = messages.filter(({ sentStep }) => sentStep >= fromStep);
  const allSeries = groupBy(counted, ({ from, to, type }) => [from, to, type])
    .filter((series) => series.some(({ isAnswer }) => !isAnswer));
  const groups = groupBy(allSeries, (series) => [
    series[0].from,
    series.map(({ digest }) => digest),
    [...new Set(listAnswers(series).map(describeKind))].sort(),
    findSilence(series),
    silentNodes.includes(series[0].to),
  ]);
  const rank = (group: Series[]) => [
    Number(!silentNodes.includes(group[0][0].to)),
    Number(group.some(([{ from, to }]) => from === waiting || to === waiting)),
    Number(group[0].length > 1 && 2 * group[0].at(-1)!.sentStep >= fromStep + lastStep),
    Number(group[0][0].from === waiting),
    group[0][0].sentStep,
  ];
  return groups.sort((one, other) => compareRanks(rank(other), rank(one))).slice(0, EXCHANGES_MAX)
    .map((group) => createExchange(group, findSilence(group[0])));
}

/**
 * Returns the most telling exchange if it repeats and gets answers. The nodes are then stuck in it,
 * and other messages that never came do not explain the stall.
 */
export function findAnsweredLoop([first]: readonly Exchange[]): Exchange | undefined {
  return first?.count >= LOOP_ROUNDS_MIN && first.answers.length > 0 ? first : undefined;
}

/**
 * Returns the lost messages that were not sent again, first those without any successor. A loss
 * before the request does not explain its stall if a message of that type is answered after it.
 */
export function listLosses(messages: Series, requestStep = 0): LostMessage[] {
  return groupBy(messages, ({ from, to, type }) => [from, to, type]).flatMap((series) => {
    const lastByContent = new Map(series.map((each) => [each.digest, each]));
    const arrived = new Set(series.flatMap((each) => each.arrivalStep ? each.digest : []));
    const lost = series.findLast((each) =>
      each.dropStep !== undefined && lastByContent.get(each.digest) === each &&
      !arrived.has(each.digest)
    );
    if (lost === undefined) return [];
    const { from, to, payload, sentStep, dropStep } = lost;
    const isAnsweredLater = series.some((each) => each.sentStep >= requestStep && each.answer);
    if (dropStep! < requestStep && isAnsweredLater) return [];
    return [{
      from,
      to,
      ...describeBriefly(payload),
      sentStep,
      lostStep: dropStep!,
      earlierCount: series.filter((each) => each !== lost && each.digest === lost.digest).length,
      laterCount: series.filter((each) => each.sentStep > sentStep).length,
    }];
  }).sort((one, other) => one.laterCount - other.laterCount).slice(0, LOSSES_MAX);
}

/** @param group for each receiver, the same messages. */
function createExchange(group: readonly Series[], silence: Exchange["silence"]): Exchange {
  const [series] = group;
  const all = group.flat().sort((one, other) => one.sentStep - other.sentStep);
  const arrivalSteps = all.flatMap(({ arrivalStep }) => arrivalStep ?? []);
  const answers = groupBy(listAnswers(all), describeKind)
    .sort((one, other) => other.length - one.length).slice(0, ANSWER_KINDS_MAX);
  const varying = findVaryingField(series);
  return {
    from: series[0].from,
    to: group.map(([{ to }]) => to),
    ...tally(series),
    ...varying && { varying },
    sentStep: series[0].sentStep,
    ...arrivalSteps.length > 0 &&
      { arrivalStep: arrivalSteps.reduce((one, other) => Math.min(one, other)) },
    arrivalCount: arrivalSteps.length,
    answers: answers.map(tally),
    ...silence && { silence },
  };
}

function tally(series: Series): TalliedMessages {
  const last = series.at(-1)!;
  return {
    count: series.length,
    ...describeBriefly(last.payload),
    ...series.every(({ digest }) => digest === last.digest) && { areEqual: true },
  };
}

function describeBriefly(message: unknown): Pick<TalliedMessages, "payload" | "types"> {
  const described = describePayload(message);
  return { ...described, payload: shortenValue(described.payload) };
}

function listAnswers(series: Series): LoggedMessage[] {
  return series.flatMap(({ answer }) => answer ?? [])
    .sort((one, other) => one.sentStep - other.sentStep);
}

/** Tells a refusal from a success: by its type, or by a field such as `success`. */
function describeKind({ type, payload }: LoggedMessage): string {
  const flags = Object.entries(Object(payload)).filter(([, value]) => typeof value === "boolean");
  return JSON.stringify([type, flags]);
}

/** Returns the number or text that changes most often, such as a ballot. */
function findVaryingField(series: Series): Exchange["varying"] {
  const fields = Object.entries(Object(toJson(series[0].payload))).flatMap(([name, first]) => {
    if (typeof series[0].payload !== "object" || typeof first === "object") return [];
    const values = series.map(({ payload }) => Object(payload)[name]);
    const isPlain = values.every((value) => typeof value === "number" || typeof value === "string");
    return isPlain ? [{ name, count: new Set(values).size }] : [];
  });
  return fields.filter(({ count }) => count > 1).sort((one, other) => other.count - one.count)[0];
}

function groupBy<Item>(items: readonly Item[], findKey: (item: Item) => unknown): Item[][] {
  return [...Map.groupBy(items, (item) => JSON.stringify(findKey(item))).values()];
}

function compareRanks(one: readonly number[], other: readonly number[]): number {
  return one.map((value, index) => value - other[index]).find((gap) => gap !== 0) ?? 0;
}
