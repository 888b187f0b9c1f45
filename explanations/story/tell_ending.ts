/** Tells how a stalled run goes on after its trace. It counts and quotes, and names no cause. */
import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import type { Exchange, LostMessage, RepeatedEvent, Stall } from "@/engine/types.ts";
import { formatSentence, joinNames, mentionStep, type Sentence, words } from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { tellTallies } from "./tell_fold.ts";
import { nameReceivers, tellMessage } from "./told_message.ts";

/** Maximum number of sentences before the last one. */
const FACTS_MAX = 3;
const EXCHANGES_MAX = 2;

/** Returns a few sentences, the most telling first. The last one is the end of the run. */
export function tellEnding(stall: Stall, run: IndexedRun): Sentence[] {
  const { events } = run;
  const loss = stall.losses?.find(({ lostStep }) => lostStep <= events.length);
  // The rows above show a message that is sent only once, unless the trace ends before it.
  const exchanges = stall.exchanges?.filter(({ count, sentStep }) =>
    stall.lastStep > events.length && (count > 1 || sentStep > events.length)
  ).map((exchange) => words`${tellSince(stall, run)} ${tellExchange(exchange, run)}`);
  const facts = [
    ...loss ? [tellLoss(loss, run)] : [],
    ...(exchanges ?? stall.repeats.map((repeat) => tellRepeat(repeat, run))).slice(
      0,
      EXCHANGES_MAX,
    ),
    ...tellIdleTimers(stall, run).slice(0, 1),
  ];
  return [...facts.slice(0, FACTS_MAX), tellEnd(stall, run)];
}

function tellSince({ fromStep = 0 }: Stall, { events }: IndexedRun): Sentence {
  if (fromStep <= 1) return words`In the whole run,`;
  return words`From ${fromStep > events.length ? `step ${fromStep}` : mentionStep(fromStep)} on,`;
}

function tellLoss(loss: LostMessage, run: IndexedRun): Sentence {
  const { from, to, lostStep, laterCount } = loss;
  const message = tellMessage(TraceValue.of(loss), run.vocabulary);
  const lost = words`the ${message.noun(1)} to ${nameReceivers(from, [to])}`;
  const others = laterCount === 0 ? "" : ", but only sends different ones";
  return words`${run.nameActor(from)} never repeats ${lost} that was lost at ${
    mentionStep(lostStep)
  }${others}`;
}

/** "n1 sends 20 vote requests each to n2 and n3, with 20 values of `term`, all refused" */
function tellExchange(exchange: Exchange, run: IndexedRun): Sentence {
  const { from, to, count, areEqual, varying } = exchange;
  const message = tellMessage(TraceValue.of(exchange), run.vocabulary);
  const receivers = nameReceivers(from, to);
  const noun = areEqual ? words`identical ${message.noun(count)}` : message.typeNoun(count);
  const variety = varying ? words`, with ${varying.count} values of ${{ code: varying.name }}` : "";
  const sends = count === 1
    ? words`${message.sends(receivers)} once`
    : words`sends ${count} ${noun}${to.length > 1 ? " each" : ""} to ${receivers}${variety}`;
  return words`${run.nameActor(from)} ${sends}${tellAnswers(exchange, run)}`;
}

function tellAnswers({ to, count, answers, silence }: Exchange, run: IndexedRun): Sentence {
  if (silence === "to the end") return words`, and hears nothing back`;
  if (silence === "on arrival") return words`, and gets no direct answer`;
  const outcomes = answers.map((answer) => ({
    outcome: tellMessage(TraceValue.of(answer), run.vocabulary).outcome,
    count: answer.count,
  }));
  const tallies = [...Map.groupBy(outcomes, ({ outcome }) => formatSentence(outcome)).values()]
    .map((same) => ({ ...same[0], count: same.reduce((sum, each) => sum + each.count, 0) }));
  return tellTallies(tallies, count * to.length);
}

/** Older stalls have no exchanges, but count the events that repeat. */
function tellRepeat(repeat: RepeatedEvent, run: IndexedRun): Sentence {
  const { node, kind, from = node, count } = repeat;
  const noun = tellMessage(TraceValue.of(repeat), run.vocabulary).typeNoun(count);
  const deed = {
    deliver: words`gets ${count} ${noun} from ${nameReceivers(node, [from])}`,
    fire: words`handles a timer ${count} times`,
    command: words`gets ${count} commands`,
  }[kind];
  return words`While the test waits, ${run.nameActor(node)} ${deed}`;
}

function tellIdleTimers(stall: Stall, run: IndexedRun): Sentence[] {
  return stall.nodes.flatMap(({ node, idleTimer }) => {
    if (idleTimer === undefined) return [];
    const timer = words`${run.nameActor(node)}'s timer ${{ code: idleTimer.name }}`;
    return [
      words`${
        tellSince(stall, run)
      } ${timer} fires ${idleTimer.count} times, and never sends anything`,
    ];
  });
}

function tellEnd({ endMs, nodes }: Stall, run: IndexedRun): Sentence {
  const { culprit } = run.counterexample;
  const waitMs = endMs - (run.events[culprit - 1]?.timeMs ?? endMs);
  const when = waitMs > 0 ? words` ${formatDuration(waitMs)} after ${mentionStep(culprit)}` : "";
  const asleep = nodes.filter(({ timers }) => timers.length === 0).map(({ node }) => node);
  const timers = asleep.length === 0 ? "" : `, with no timer set at ${joinNames(asleep)}`;
  return words`The run ends${when}${timers}`;
}
