import { describeEvent } from "@/explanations/story/describe_event.ts";
import { formatDataBriefly } from "@/explanations/format_trace_data.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Trace, TraceEvent } from "@/engine/types.ts";
import type { MessagePath } from "@/components/story/collect_messages.ts";

/** Describes an event in one line, for screen readers. */
export function describeStep(event: TraceEvent, trace: Trace): string {
  const { text, data } = describeEvent(event, trace).action;
  const name = event.node && nameNode(trace, event.node);
  return `Step ${event.step}: ${[name, text, data].filter(Boolean).join(" ")}`;
}

/** Describes a message with its complete content. */
export function describeMessage(message: MessagePath, trace: Trace): string {
  const { events } = trace;
  const { from, to, sentRow, endRow, fate, payload, types } = message;
  const sentText = sentRow < 0 ? "sent at the start" : `sent at step ${events[sentRow].step}`;
  const endText = endRow === undefined
    ? "still in flight at the end"
    : `${fate === "lost" ? "lost" : "arrives"} at step ${events[endRow].step}`;
  const link = `From ${nameNode(trace, from)} to ${nameNode(trace, to)}`;
  return `${link}, ${sentText}, ${endText}: ${formatDataBriefly(payload, types)}`;
}
