import { describeCanCommit } from "@/explanations/story/describe_event.ts";
import { formatData } from "@/explanations/format_trace_data.ts";
import { foldEvents } from "@/engine/counterexamples/fold_events.ts";
import { formatTrace } from "@/engine/counterexamples/format_trace.ts";
import type { Counterexample } from "@/engine/types.ts";
import { escapeControlCharacters } from "./escape_control_characters.ts";

/** Formats a failing run as a space-time diagram, with a column for each node. */
export function formatDiagram(
  counterexample: Counterexample,
  message: string,
  { isUnfolded }: { readonly isUnfolded?: boolean },
): string {
  const { trace, culprit } = counterexample;
  return escapeControlCharacters(formatTrace(trace, {
    culprit,
    rows: isUnfolded ? trace.events : foldEvents(counterexample, message),
    describeNote: describeCanCommit,
    formatTyped: formatData,
  }));
}
