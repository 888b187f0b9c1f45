/** The words with which the monitors of "copies agree" report wrong answers. */
import { joinNames } from "../counterexamples/name_node.ts";
import { formatValue } from "../monitors/canonical_text.ts";
import type { NodeId, Violation } from "../types.ts";
import { type Body, formatBody } from "./description.ts";
import type { SingleCopy, State } from "./single_copy.ts";

/** Maximum number of updates, and of right answers, in a message. */
const SHOWN_MAX = 4;

export interface Call {
  readonly body: Body;
  readonly node: NodeId;
  readonly step: number;
  answeredStep?: number;
}

export interface AnsweredCall extends Call {
  readonly answeredStep: number;
  /** See `encodeAnswer`. */
  readonly text: string;
}

export function describeAnswer({ node, body, text, answeredStep }: AnsweredCall): string {
  return `${node} answered ${formatBody(body)} with ${formatValue(text)} at step ${answeredStep}`;
}

/** Names the answers that a command has in these states. */
export function listAnswers(copy: SingleCopy, states: readonly State[], body: Body): string {
  const texts = [...new Set(states.map((state) => copy.run(state, body).answerText!))];
  const shown = texts.slice(0, SHOWN_MAX).map(formatValue).join(" or ");
  return texts.length > SHOWN_MAX ? `${shown} or the like` : shown;
}

/** Names the last few updates: `add(5) at step 1 and add(3) at step 4`. */
export function listUpdates(updates: readonly Call[]): string {
  const names = updates.slice(-SHOWN_MAX).map(({ body, step }) =>
    `${formatBody(body)} at step ${step}`
  );
  return joinNames(updates.length > SHOWN_MAX ? ["earlier updates", ...names] : names);
}

/** Reports the answers that a message names. The last one is wrong. */
export function reportAnswers(
  message: string,
  updates: readonly Call[],
  calls: readonly AnsweredCall[],
): Violation {
  const shown = updates.slice(-SHOWN_MAX);
  const steps = [
    ...shown.map(({ step }) => step),
    ...calls.map(({ answeredStep }) => answeredStep),
  ];
  const nodes = [...shown, ...calls].map(({ node }) => node);
  return { message, steps: [...new Set(steps)], nodes: [...new Set(nodes)] };
}
