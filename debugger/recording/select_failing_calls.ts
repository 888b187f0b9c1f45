import type { Violation } from "@/engine/types.ts";
import { isSameName, isSelf } from "./code_tree.ts";
import type { Frame, Report } from "./recording.ts";

/** Maximum number of a check's calls, as in a trace. */
const CALLS_MAX = 40;

/** Returns whether a check has found its violation by calling the program itself. */
export function hasFailingCalls(violation: Violation | undefined): violation is Violation {
  return (violation?.lastCalls ?? violation?.lastObjects ?? violation?.position) !== undefined;
}

/**
 * Keeps the reports of those calls by a check that its violation names, and that its trace shows. The
 * other calls would reveal what the grader tries.
 */
export function selectFailingCalls(reports: readonly Report[], violation: Violation): Report[] {
  const calls = reports.filter(({ kind, frame }) => kind === "enter" && !frame.caller?.code)
    .map(({ frame }) => frame).slice(-CALLS_MAX);
  const selected = new Set(selectCalls(calls, violation));
  return reports.filter(({ frame }) => selected.has(findOutermostCall(frame)));
}

function selectCalls(calls: Frame[], { lastCalls, lastObjects, position }: Violation): Frame[] {
  if (position !== undefined) return calls.slice(-1);
  if (lastObjects !== undefined) {
    const objects = [...new Set(calls.flatMap((call) => findSelf(call) ?? []))].slice(-lastObjects);
    return calls.filter((call) => objects.includes(findSelf(call) ?? NaN));
  }
  return Object.entries(lastCalls ?? {}).flatMap(([name, count]) =>
    calls.filter(({ code }) => isSameName(code?.name, name)).slice(-count)
  );
}

function findSelf({ reports }: Frame): number | undefined {
  return reports.find(({ code }) => isSelf(code))?.value.object;
}

function findOutermostCall(frame: Frame): Frame {
  return frame.caller?.code === undefined ? frame : findOutermostCall(frame.caller);
}
