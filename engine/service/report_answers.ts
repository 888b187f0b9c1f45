/** The words and operations with which the monitors of "copies agree" report wrong answers. */
import { listOperationSteps } from "../linearizability/client_operations.ts";
import { formatValue } from "../monitors/canonical_text.ts";
import type { ClientOperation, NodeId, Violation } from "../types.ts";
import { type Body, formatBody } from "./description.ts";
import type { SingleCopy, State } from "./single_copy.ts";

/** Maximum number of updates, and of right answers, in a message. */
export const SHOWN_MAX = 4;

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

/** The last of the calls is the culprit. */
export function reportAnswers(
  message: string,
  updates: readonly Call[],
  calls: readonly AnsweredCall[],
): Violation {
  const toOperation = ({ node, step, answeredStep }: Call, label: string): ClientOperation => ({
    node,
    label,
    calledStep: step,
    answeredStep,
  });
  const operations = [
    ...updates.slice(-SHOWN_MAX).map((each) => toOperation(each, `got ${formatBody(each.body)}`)),
    ...calls.map((call): ClientOperation => ({
      ...toOperation(call, `answered ${formatBody(call.body)} with ${formatValue(call.text)}`),
      isCulprit: call === calls.at(-1) ? true : undefined,
    })),
  ].sort((one, other) => one.calledStep - other.calledStep);
  const nodes = [...new Set(operations.map(({ node }) => node))];
  return { message, steps: listOperationSteps(operations), nodes, operations };
}
