/** Tells how a stalled run goes on after its trace. It counts and quotes, and names no cause. */
import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import { joinNames } from "@/engine/counterexamples/name_node.ts";
import type { Exchange, LostMessage, RepeatedEvent, Stall } from "@/engine/types.ts";
import { isWrapperTimer } from "@/engine/world/provided_code.ts";
import { joinSentences, mentionStep, type Sentence, words } from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { isFault } from "./is_fault.ts";
import { nameReceivers, nameSubtype, tellMessage, tellOutcomes } from "./told_message.ts";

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
    ...loss ? [tellLoss(loss, run), ...tellPostponedTimer(loss, run)] : [],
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
  const { from, to, lostStep, earlierCount, laterCount } = loss;
  const message = tellMessage(TraceValue.of(loss), run.vocabulary);
  const lost = words`the ${message.noun(1)} to ${nameReceivers(from, [to])}`;
  const others = laterCount === 0 ? "" : ", but only sends different ones";
  const verb = earlierCount === 0 ? "never repeats" : "no longer repeats";
  const when = mentionStep(lostStep);
  return words`${run.nameActor(from)} ${verb} ${lost} that was lost at ${when}${others}`;
}

/** Setting a timer again replaces it, so a busy node may never get to its retry. */
function tellPostponedTimer({ from, sentStep }: LostMessage, run: IndexedRun): Sentence[] {
  const { name } = run.events[sentStep - 1]?.effects.find(({ kind }) => kind === "setTimer") ?? {};
  if (name === undefined || isWrapperTimer(run.findProvided(from), name)) return [];
  const later = run.events.slice(sentStep).filter(({ node }) => node === from);
  const resets = later.filter(({ effects }) =>
    effects.some((effect) => effect.kind === "setTimer" && effect.name === name)
  );
  const hasEnded = later.some(({ kind, payload }) => kind === "restart" || payload === name);
  // An election timer is meant to be postponed.
  if (resets.length < 2 || hasEnded || run.vocabulary.isDrivenByTimers) return [];
  const span = words`From ${mentionStep(resets[0].step)} to ${mentionStep(resets.at(-1)!.step)}`;
  const deed = words`sets its timer ${{ code: name }} again ${resets.length} times`;
  return [words`${span}, ${run.nameActor(from)} ${deed}, each time before it can fire`];
}

/** "n1 sends 40 vote requests to n2 and n3, with a new `term` each time, all refused" */
function tellExchange(exchange: Exchange, run: IndexedRun): Sentence {
  const { from, to, count, areEqual, varying } = exchange;
  const message = tellMessage(TraceValue.of(exchange), run.vocabulary);
  const receivers = nameReceivers(from, to);
  const total = count * to.length;
  const noun = joinSentences([
    areEqual && count > 1 ? ["identical"] : [],
    nameSubtype(exchange.payload, run.vocabulary),
    areEqual ? message.noun(total) : message.typeNoun(total),
  ]);
  const variety = varying?.count === count
    ? words`, with a new ${{ code: varying.name }} each time`
    : "";
  const answers = tellAnswers(exchange, run);
  return words`${run.nameActor(from)} sends ${total} ${noun} to ${receivers}${variety}${answers}`;
}

function tellAnswers({ to, count, answers, silence }: Exchange, run: IndexedRun): Sentence {
  if (silence === "to the end") return words`, and hears nothing back`;
  if (silence === "on arrival") return words`, and gets no direct answer`;
  return tellOutcomes(answers, count * to.length, run.vocabulary);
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
    const since = tellSince(stall, run);
    return [words`${since} ${timer} fires ${idleTimer.count} times, and never sends anything`];
  });
}

function tellEnd(stall: Stall, run: IndexedRun): Sentence {
  const { culprit } = run.counterexample;
  const waitMs = stall.endMs - (run.events[culprit - 1]?.timeMs ?? stall.endMs);
  const when = waitMs > 0 ? words` ${formatDuration(waitMs)} after ${mentionStep(culprit)}` : "";
  return words`The run ends${when}${tellMissingTimers(stall, run)}`;
}

/** Only a timer can wake a node up after a fault, or in a protocol that is driven by timers. */
function tellMissingTimers({ nodes }: Stall, run: IndexedRun): string {
  const asleep = nodes.filter(({ timers }) => timers.length === 0).map(({ node }) => node).sort();
  const isWorthTelling = run.vocabulary.isDrivenByTimers || run.events.some(isFault);
  if (!asleep.includes(nodes[0]?.node) || !isWorthTelling) return "";
  const whose = run.findProvided(asleep[0])?.timers ? " of the program" : "";
  return `, with no timer${whose} set at ${joinNames(asleep)}`;
}
