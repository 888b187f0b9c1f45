import type { ClientOperation, NodeId } from "@/engine/types.ts";

/** An operation on a time axis from 0 to 1. */
export interface OperationBar {
  readonly operation: ClientOperation;
  readonly start: number;
  /** 1 if the operation is still open. */
  readonly end: number;
  /** Position of the last retry, if there was one. */
  readonly retry: number | undefined;
}

/** The operations of the clients that use one node. */
export interface OperationLane {
  readonly node: NodeId;
  readonly bars: readonly OperationBar[];
}

/** Marks the operation that breaks linearizability. */
export const UNEXPLAINED_TEXT = "impossible answer";

/**
 * Places operations in lanes. Calls and answers are evenly spaced, since only their order matters:
 * two bars overlap exactly if their operations are concurrent.
 */
export function layOutOperations(operations: readonly ClientOperation[]): OperationLane[] {
  const times = listTimes(operations);
  const place = (time: number) => times.indexOf(time) / (times.length - 1);
  const bars = operations.map((operation): OperationBar => {
    const { start, end, retry } = findTimes(operation);
    return {
      operation,
      start: place(start),
      end: place(end),
      retry: retry === undefined ? undefined : place(retry),
    };
  });
  return [...Map.groupBy(bars, ({ operation }) => operation.node)]
    .map(([node, bars]) => ({ node, bars }))
    .sort((one, other) => one.node.localeCompare(other.node, "en", { numeric: true }));
}

/** Returns the place on the axis at which a step has just happened. */
export function placeStep(operations: readonly ClientOperation[], step: number): number {
  const times = listTimes(operations);
  const last = times.findLastIndex((time) => time < step + 1);
  const place = times[last] >= step ? last : last + 0.5;
  return Math.max(0, Math.min(1, place / (times.length - 1)));
}

function listTimes(operations: readonly ClientOperation[]): number[] {
  return [...new Set(operations.flatMap((operation) => Object.values(findTimes(operation))))]
    .filter((time) => time !== undefined).sort((one, other) => one - other);
}

/** Within a step, the command comes before all answers. */
function findTimes({ calledStep, answeredStep = Infinity, retryStep }: ClientOperation) {
  return { start: calledStep, end: answeredStep + 0.5, retry: retryStep };
}
