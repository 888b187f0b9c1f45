import type { TraceArgument, TraceCall, TraceEvent } from "@/engine/types.ts";
import { formatData } from "../format_trace_data.ts";
import { nameFunction } from "./describe_calls.ts";

/** Returns all calls of a step with their complete data, also those that its row leaves out. */
export function listRawCalls({ calls = [], checkCalls = [] }: TraceEvent): string[] {
  return [
    ...calls.map((call) => `calls ${formatCall(call)}`),
    ...checkCalls.map((call) => `the check calls ${formatCall(call)}`),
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
