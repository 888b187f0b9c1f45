import { formatDataBriefly } from "@/explanations/format_trace_data.ts";
import { isDiskEffect } from "@/explanations/story/tell_effects.ts";
import type { Counterexample } from "@/engine/types.ts";
import { computeClusterState } from "./cluster_state.ts";

/**
 * Describes what a node found on its disk when it last restarted before an event. A wrong reaction
 * after a restart often comes from a value that was not there.
 *
 * @returns "" if the node did not restart, or if the program saves nothing in this run. Some
 * exercises have no disk.
 */
export function describeDiskAtRestart(counterexample: Counterexample, row: number): string {
  const { events } = counterexample.trace;
  const node = events[row]?.node;
  const restartRow = events.slice(0, row).findLastIndex((event) =>
    event.kind === "restart" && event.node === node
  );
  if (restartRow < 0 || !events.some(({ effects }) => effects.some(isDiskEffect))) return "";
  const view = computeClusterState(counterexample, restartRow).nodes.find(({ id }) => id === node);
  if (view === undefined || view.isScripted) return "";
  const values = [...view.disk].map(([key, { value, types }]) =>
    `${key} ${formatDataBriefly(value, types)}`
  );
  const content = values.length === 0 ? "was empty" : `contained only ${values.join(", ")}`;
  return `When ${node} restarted at step ${events[restartRow].step}, its disk ${content}.`;
}
