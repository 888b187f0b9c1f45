import type { TraceArgument, TraceCall, TraceEvent } from "@/engine/types.ts";
import { formatData } from "../format_trace_data.ts";
import type { Phrase } from "../story/describe_event.ts";
import { nameFunction } from "./describe_calls.ts";

/** Returns all calls of a step with their complete data, also those that its row leaves out. */
export function listRawCalls({ calls = [], checkCalls = [] }: TraceEvent): Phrase[] {
  return [
    ...calls.map((call) => ({ text: "calls", data: formatCall(call) })),
    ...checkCalls.map((call) => ({ text: "the check calls", data: formatCall(call) })),
  ];
}

function formatCall(call: TraceCall): string {
  const values = call.arguments.map(formatValue).join(", ");
  const repeats = call.count ? ` ${call.count} times` : "";
  const outcome = call.result ? formatValue(call.result) : call.threw;
  return `${nameFunction(call)}(${values})${repeats} → ${outcome}`;
}

function formatValue({ payload, types, changedTo }: TraceArgument): string {
  const change = changedTo ? `, changed to ${formatData(changedTo.payload, changedTo.types)}` : "";
  return formatData(payload, types) + change;
}
