import type { LineTracingGuest } from "@/engine/counterexamples/line_tracing_guest.ts";
import { type Json, toJson } from "@/engine/world/to_json.ts";
import type { CreateGuest, Program } from "./language.ts";

/** Maximum number of log calls recorded per step. */
const LOG_CALLS_MAX = 100;

/**
 * Loads a learner's program so that it records what it prints. With `tellsLines`, it also records
 * the lines that ran, in the order of their last execution.
 */
export function createLineGuest(
  createGuest: CreateGuest,
  program: Program,
  tellsLines: boolean = true,
): LineTracingGuest {
  const ranLines = new Set<number>();
  const onLine = (line: number) => {
    ranLines.delete(line);
    ranLines.add(line);
  };
  let logs: Json[][] = [];
  const onLog = (...values: unknown[]) => {
    if (logs.length < LOG_CALLS_MAX) logs.push(values.map((value) => toJson(value)));
  };
  const guest = createGuest(program, tellsLines ? { onLine, onLog } : { onLog });
  let isLoaded = false;
  return {
    ...guest,
    instantiate(random) {
      const logCount = logs.length;
      const exports = guest.instantiate(random);
      // The top level runs again for each node, but its output counts once.
      if (isLoaded) logs.length = logCount;
      isLoaded = true;
      return exports;
    },
    takeLines() {
      const lines = [...ranLines];
      ranLines.clear();
      return lines;
    },
    takeLogs() {
      // The log calls since this method was last called, each as a list of its values.
      const takenLogs = logs;
      logs = [];
      return takenLogs;
    },
  };
}
