/** Tells the arrival of a message, with as much of its content as the reader needs to recognize it. */
import { LONG_MS_MIN } from "@/engine/counterexamples/kept_steps.ts";
import { findType } from "@/engine/counterexamples/message_type.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { formatSentence, mentionStep, type Sentence, words } from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import type { Emphasis } from "./find_emphasis.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { tellsEachMessage, type ToldStep } from "./tell_effects.ts";
import { nameReceivers, tellMessage } from "./told_message.ts";

/** Maximum number of steps for which a reader remembers the content of a message. */
const REMEMBERED_STEPS_MAX = 4;

export function tellArrival(step: ToldStep, emphasis: Emphasis): Sentence {
  const { run, event, isEvidence } = step;
  const isKnown = isMessageKnown(step, emphasis);
  const message = tellMessage(TraceValue.of(event, isEvidence), run.vocabulary);
  const arrival = message.gets(nameReceivers(event.node, [event.from ?? ""]), isKnown);
  const send = run.findSend(event);
  if (send === undefined) return arrival;
  const isOvertaken = run.listEarlier(event).some((each) =>
    each.from === event.from && (run.findSend(each)?.step ?? 0) > send.step
  );
  const isLate = isOvertaken || event.timeMs - send.timeMs >= LONG_MS_MIN;
  return isLate ? words`${arrival}, delayed since ${mentionStep(send.step)}` : arrival;
}

/** Returns whether a row just above tells the content of this step's message. */
function isMessageKnown(
  { run, event, isEvidence }: ToldStep,
  { shown, evidence }: Emphasis,
): boolean {
  const send = run.findSend(event);
  if (send === undefined || !shown.has(send.step) || !tellsEachMessage(send)) return false;
  if (event.step - send.step > REMEMBERED_STEPS_MAX || hasRival(event, send, run)) return false;
  const measure = (isWhole: boolean) =>
    formatSentence(tellMessage(TraceValue.of(event, isWhole), run.vocabulary).content).length;
  return measure(evidence.has(send.step)) >= measure(isEvidence);
}

/** Returns whether a reader could take a message for another of its type, which is newer or still in flight. */
function hasRival(arrival: TraceEvent, send: TraceEvent, run: IndexedRun): boolean {
  const nearby = run.events.slice(
    Math.max(0, send.step - 1 - REMEMBERED_STEPS_MAX),
    arrival.step - 1,
  );
  return nearby.filter(({ node }) => node === send.node).some(({ step, effects }) =>
    effects.some((effect) =>
      effect.to === arrival.node && effect.message !== arrival.message &&
      findType(effect.payload) === findType(arrival.payload) &&
      (step >= send.step || (run.findArrival(effect)?.step ?? Infinity) > arrival.step)
    )
  );
}
