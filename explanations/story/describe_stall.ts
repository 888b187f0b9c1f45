/** Tells what happened in place of an expected event. It counts and quotes, and names no cause. */
import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import { findType } from "@/engine/counterexamples/message_type.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type {
  Counterexample,
  Exchange,
  LostMessage,
  Stall,
  StalledNode,
  Trace,
} from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { describeExchange, describeLoss, describeRepeat } from "./describe_messages.ts";
import { formatDataBriefly } from "../format_trace_data.ts";
import { type HandlerLines, listHandlerLines } from "./list_handler_lines.ts";
import { formatSentence, joinSentences, mentionStep, type Sentence } from "../sentence.ts";

export interface StallDescription {
  /** The paragraphs that stand above the run: the main messages, and the most likely node. */
  readonly summary: readonly Sentence[];
  readonly title: string;
  /** One item for each lost message and each exchange. */
  readonly messages: readonly Sentence[];
  readonly nodes: readonly {
    readonly state: Sentence;
    readonly handlers: readonly HandlerLines[];
  }[];
}

/** Length from which a summary gets no second message and no second node. It must fit a pane. */
const SUMMARY_CHARS_MAX = 620;
/** Maximum length of a field's value in the summary. */
const SUMMARY_VALUE_CHARS_MAX = 90;

/** Describes a failure of progress. Returns undefined for any other run. */
export function describeStall(
  { stall, trace, program }: Pick<Counterexample, "stall" | "trace" | "program">,
): StallDescription | undefined {
  if (stall === undefined || stall.nodes.length + stall.repeats.length === 0) return undefined;
  const { nodes, losses = [] } = stall;
  const shownLosses = losses.filter(({ lostStep }) => lostStep <= trace.events.length);
  const lossSentences = shownLosses.map((loss) => describeLoss(loss, trace));
  const untold = stall.exchanges?.filter((exchange) =>
    !shownLosses.some((loss) => coversExchange(loss, exchange))
  );
  const exchanges = describeExchanges({ ...stall, exchanges: untold }, trace);
  // A single exchange that went well says little beside one that repeats.
  const [first, second] = untold ?? [];
  const isSecondDull = first?.count > 1 && second?.count === 1 && second.answers.length > 0;
  const messages = [...lossSentences.slice(0, 1), ...exchanges.slice(0, isSecondDull ? 1 : 2)];
  const states = nodes.map((node) => describeNode(node, { stall, trace }, SUMMARY_VALUE_CHARS_MAX));
  return {
    summary: fitSummary(messages, states),
    title: "What happened instead",
    messages: [...lossSentences, ...exchanges],
    nodes: nodes.map((node) => ({
      state: describeNode(node, { stall, trace }),
      handlers: program === "" ? [] : listHandlerLines(node, trace, program.split("\n")),
    })),
  };
}

/** Returns whether an exchange consists only of a lost message and its earlier copies. */
function coversExchange(loss: LostMessage, { from, to, payload, areEqual }: Exchange): boolean {
  return areEqual === true && loss.laterCount === 0 && from === loss.from &&
    to.join() === loss.to &&
    findType(payload) === findType(loss.payload);
}

/** Returns the first message and the first node, and of the others as many as there is room for. */
function fitSummary(messages: readonly Sentence[], states: readonly Sentence[]): Sentence[] {
  const chosen = new Set([...messages.slice(0, 1), ...states.slice(0, 1)]);
  for (const sentence of [...messages.slice(1, 2), ...states.slice(1), ...messages.slice(2)]) {
    const { length } = formatSentence([...chosen, sentence].flat());
    if (length <= SUMMARY_CHARS_MAX) chosen.add(sentence);
  }
  return [...messages, ...states].filter((sentence) => chosen.has(sentence));
}

/** Older stalls have no exchanges, but count the events that repeat. */
function describeExchanges(stall: Stall, trace: Trace): Sentence[] {
  return stall.exchanges?.map((exchange) => [
    ...describeStart(stall),
    ...describeExchange(exchange, trace),
  ]) ?? stall.repeats.map((repeat) => describeRepeat(repeat, trace));
}

function describeStart({ fromStep = 0 }: Stall): Sentence {
  return fromStep > 1 ? ["From ", mentionStep(fromStep), " on, "] : [];
}

function describeNode(
  { node, restartStep, fields, fieldTypes, timers, idleTimer }: StalledNode,
  { stall, trace }: { readonly stall: Stall; readonly trace: Trace },
  valueCharsMax?: number,
): Sentence {
  const name = nameNode(trace, node);
  const code = Object.entries(Object(fields))
    .map(([name, value]) =>
      `${name}: ${formatDataBriefly(value, selectTypes(fieldTypes, name), valueCharsMax)}`
    ).join(", ");
  const timerParts = timers.flatMap(({ name, inMs }, index) => [
    index === 0 ? "" : ", ",
    { code: name },
    ` (in ${formatDuration(inMs)})`,
  ]);
  const hasRestarted = restartStep !== undefined && restartStep <= trace.events.length;
  return joinSentences([
    hasRestarted ? [`${name} restarted at `, mentionStep(restartStep, ".")] : [],
    idleTimer === undefined ? [] : [
      ...describeStart(stall),
      `${name} handled its timer `,
      { code: idleTimer.name },
      ` ${idleTimer.count} times without sending anything.`,
    ],
    [
      `In the end, ${name}`,
      ...code === "" ? [] : [" holds ", { code }, ", and"],
      ...timers.length === 0
        ? [" has no timer."]
        : [` has the ${timers.length === 1 ? "timer" : "timers"} `, ...timerParts, "."],
    ],
  ]);
}
