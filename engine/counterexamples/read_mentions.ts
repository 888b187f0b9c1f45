/**
 * Finds the steps and nodes that a monitor's sentence mentions, so that monitors need not list them
 * again. The engine stores both in the counterexample, and pages use only that.
 */
import type { NodeId } from "../types.ts";

/** Returns the steps that a message names: "step 3", "steps 3 and 7", "steps 3 to 7". */
export function listNamedSteps(message: string): number[] {
  return (message.match(/\bstep \d+|\bsteps \d+(?:(?:, | and | to )\d+)*/gi) ?? [])
    .flatMap((words) => words.match(/\d+/g)!.map(Number));
}

/** Returns the nodes of a cluster that a message names, in the order of the message. */
export function listNamedNodes(message: string, nodes: readonly NodeId[]): NodeId[] {
  return [...new Set(message.split(/[^\w-]+/))].filter((word) => nodes.includes(word));
}
