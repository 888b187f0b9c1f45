import type { ClientOperation } from "../types.ts";

/** Describes an operation for a sentence: `n1 wrote "x" (steps 3 to 7)`. */
export function describeOperation(operation: ClientOperation): string {
  return `${operation.node} ${operation.label} (${describeOperationSteps(operation)})`;
}

/** Says when an operation was called, answered and sent again. */
export function describeOperationSteps(operation: ClientOperation): string {
  const { calledStep, answeredStep, retryStep } = operation;
  const retryText = retryStep === undefined ? "" : `, sent again at step ${retryStep}`;
  if (answeredStep === undefined) return `asked at step ${calledStep}${retryText}, no answer`;
  return answeredStep === calledStep
    ? `step ${calledStep}${retryText}`
    : `steps ${calledStep} to ${answeredStep}${retryText}`;
}

/** Returns the steps of all calls, retries and answers, in order. */
export function listOperationSteps(operations: readonly ClientOperation[]): number[] {
  const steps = operations.flatMap(({ calledStep, retryStep, answeredStep }) =>
    [calledStep, retryStep, answeredStep].filter((step) => step !== undefined)
  );
  return [...new Set(steps)].sort((one, other) => one - other);
}
