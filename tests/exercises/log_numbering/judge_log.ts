/** Compares a right program's numbered log with the indices that the program sends and applies. */
import type { TraceEffect, TraceEvent } from "@/engine/types.ts";
import { CUT, listParts, PARTS_MAX } from "@/engine/world/to_json.ts";
import type { RecordedRun } from "@/explanations/state/cluster_state.ts";
import { findLog, isApplied, type Log } from "@/explanations/state/find_log.ts";
import { listProgramHistories } from "@/explanations/state/program_history.ts";

/** Returns the first contradiction, or "right", or "plain" if the log gets no numbering. */
export function judgeLog(run: RecordedRun): string {
  const histories = listProgramHistories(run);
  const field = findLog(run.trace, histories);
  if (field === undefined) return "plain";
  const sentIndices = collectSentIndices(run.trace.events);
  for (const { node, step, effects, kind } of run.trace.events) {
    const history = histories.find(([{ id }]) => id === node);
    const log = history && field.read(history[step]);
    if (log === undefined || log.entries.some(({ term, label }) => !term || label.includes(CUT))) {
      continue;
    }
    // Two commands can have the same body, and the later one may not have been sent yet.
    const twins = Map.groupBy(log.entries, ({ term, command }) => JSON.stringify([term, command]));
    const misplaced = [...twins].map(([name, [first]]) => ({ name, ...first }))
      .find(({ name, index }) => sentIndices.get(name)?.has(index) === false);
    // A handler may change the log after it has applied an entry, or sent a message.
    const before = field.read(history![step - 1]) ?? log;
    const wrong = misplaced ??
      effects.find((effect) => !fits(log, effect) && !fits(before, effect));
    if (wrong) return `step ${step}, ${kind}: ${JSON.stringify(wrong)} with ${JSON.stringify(log)}`;
  }
  return "right";
}

/** Returns the indices at which each entry is sent, by its term and command. */
function collectSentIndices(events: readonly TraceEvent[]): Map<string, Set<number>> {
  const indices = new Map<string, Set<number>>();
  for (const { payload } of events.flatMap((event) => [event, ...event.effects])) {
    const { prevLogIndex, entries } = Object(payload);
    if (!Number.isInteger(prevLogIndex) || !Array.isArray(entries)) continue;
    for (const [place, entry] of listParts(entries)) {
      const name = JSON.stringify([Object(entry).term, Object(entry).command]);
      indices.set(
        name,
        (indices.get(name) ?? new Set<number>()).add(prevLogIndex + Number(place) + 1),
      );
    }
  }
  return indices;
}

function fits({ snapshotIndex, entries }: Log, { kind, name, payload }: TraceEffect): boolean {
  const lastIndex = entries.at(-1)?.index ?? snapshotIndex;
  if (kind === "apply") {
    const index = Number(name);
    const entry = entries.find((each) => each.index === index);
    return entry
      ? isApplied(entry, { applied: new Map([[index, payload]]) })
      : index <= Math.max(snapshotIndex, lastIndex - PARTS_MAX);
  }
  const { type, prevLogIndex, lastIncludedIndex } = Object(payload);
  const index = type === "AppendEntries" ? prevLogIndex : lastIncludedIndex;
  return kind !== "send" || !Number.isInteger(index) || index <= lastIndex;
}
