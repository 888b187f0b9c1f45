import { listNamedSteps } from "@/engine/counterexamples/split_sentence.ts";
import type { Counterexample } from "@/engine/types.ts";
import { findStartStep, findStuckStep, isOwnStep } from "@/explanations/story/find_start_step.ts";
import type { Answer, Link } from "./protocol.ts";

/** What a reader sees of a failure before they ask anything. */
export interface FirstView {
  /** The step whose values are shown, and the line if a fact is about that step. */
  readonly place: Omit<Link, "sentence"> & { readonly step: number };
  /** The first chain of a stall, unless it leads away from the finding. */
  readonly answer?: Answer;
}

/**
 * Opens a run at a step that its finding names, or at that of the first visible fact if it is later.
 *
 * @param answer the debugger's answer about the stall, if there is one.
 */
export function chooseFirstView(run: Counterexample, answer: Answer | undefined): FirstView {
  const { sentence = [], stall, trace: { events } } = run;
  const focus = answer?.links[answer.focus];
  const openAt = (step: number): FirstView => ({
    place: {
      ...[focus, ...answer?.links ?? []].find((link) => link?.step === step && !link.isDetail),
      step,
    },
    answer,
  });
  const stuckStep = findStuckStep(run);
  if (stuckStep !== undefined) {
    const isRelated = focus?.node === events[stuckStep - 1].node && !stall?.underlyingCheck;
    return isRelated ? openAt(stuckStep) : { place: { step: stuckStep } };
  }
  if (focus?.step === undefined) return openAt(events.length === 0 ? 0 : findStartStep(run));
  const named = listNamedSteps(sentence).filter((step) => isOwnStep(run, step));
  if (named.includes(focus.step)) return openAt(focus.step);
  const first = answer!.links.find(({ step, isDetail }) => step !== undefined && !isDetail);
  return openAt(Math.max(first?.step ?? focus.step, ...named.slice(-1)));
}
