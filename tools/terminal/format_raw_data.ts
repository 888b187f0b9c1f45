/** The data behind a story's sentences. */
import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Counterexample, StalledNode, Trace } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { formatData } from "@/explanations/format_trace_data.ts";
import { describeEventFully } from "@/explanations/story/describe_event.ts";
import { joinLines, type Screen, wrapText } from "./wrap_text.ts";

/** Returns a line for a step's event, and one for each of its effects. */
export function listRawLines(trace: Trace, step: number): string[] {
  const { action, effects } = describeEventFully(trace.events[step - 1], trace);
  return [action, ...effects].map(({ text, data }) => [text, data].filter(Boolean).join(": "));
}

/** Formats the nodes that should have acted in a stall. Returns "" for any other run. */
export function formatStalledNodes(run: Counterexample, screen: Screen): string {
  const formatList = (title: string, items: readonly string[]) =>
    joinLines([wrapText(title, screen), wrapText(joinLines(items), screen, { head: "    " })]);
  const sourceLines = run.program.split("\n");
  const quoteLine = (line: number) => `${String(line).padStart(4)}  ${sourceLines[line - 1] ?? ""}`;
  return (run.stall?.nodes ?? []).map((stalled) => {
    const name = nameNode(run.trace, stalled.node);
    const handlers = stalled.handlers.filter(({ lines }) => lines.length > 0);
    return joinLines([
      formatList(`${name} at the end of the run:`, listState(stalled)),
      ...handlers.map(({ step, lines }) =>
        formatList(
          `Lines that ${name} ran at step ${step}:`,
          lines.toSorted((one, other) => one - other).map(quoteLine),
        )
      ),
    ]);
  }).join("\n\n");
}

function listState({ fields, fieldTypes, timers }: StalledNode): string[] {
  return [
    ...Object.entries(Object(fields))
      .map(([name, value]) => `${name}: ${formatData(value, selectTypes(fieldTypes, name))}`),
    ...timers.map(({ name, inMs }) => `timer "${name}" fires in ${formatDuration(inMs)}`),
    ...timers.length === 0 ? ["no timer is set"] : [],
  ];
}
