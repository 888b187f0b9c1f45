import type { TraceCall, TracePayload } from "@/engine/types.ts";
import { formatData } from "../format_trace_data.ts";
import { joinClauses, joinItems, type Sentence, words } from "../sentence.ts";
import { describeCall, describeCalls } from "./describe_calls.ts";

/** Names for the states that a check uses more than once, and their maximum length without one. */
const STATE_NAMES = ["x", "y", "z"];
const UNNAMED_LENGTH_MAX = 24;

/** Matches the JSON of a list or object that was too large for a trace: see `toJson`. */
const CUT_PATTERN = /"…( |":")\d+ more"/;

/** Tells the calls with which a check found its failure. */
export function tellCheckCalls(calls: readonly TraceCall[]): Sentence {
  // The start of a huge value shows nothing. The check's own sentence describes such a test.
  if (calls.length === 0 || CUT_PATTERN.test(JSON.stringify(calls))) return [];
  if (calls.every(({ object }) => object === undefined)) {
    return words`in the check, ${joinClauses(calls.map(describeCall))}`;
  }
  const shown = calls.filter((call, index) => !isRepeatedRead(call, calls.slice(0, index)));
  const states = listRepeatedStates(shown);
  const definitions = states.map((state, index) => [{ code: `${STATE_NAMES[index]} = ${state}` }]);
  const replicas = calls.some(({ object }) => object) ? "new replicas" : "a new replica";
  const subject = states.length > 0 ? words`${joinItems(definitions)} on ${replicas}` : replicas;
  const named = shown.map((call) => ({
    ...call,
    arguments: call.arguments.map((value) => nameState(value, states)),
    result: call.result && nameState(call.result, states),
  }));
  return words`the check tries ${subject}: ${describeCalls(named)}`;
}

/** A check reads a value once to compare it, and once more for its message. */
function isRepeatedRead(call: TraceCall, earlier: readonly TraceCall[]): boolean {
  const previous = earlier.findLast(({ object }) => object === call.object);
  return call.arguments.length === 0 && JSON.stringify(previous) === JSON.stringify(call);
}

function listRepeatedStates(calls: readonly TraceCall[]): string[] {
  const texts = calls.flatMap((call) =>
    call.arguments.map(({ payload, types }) => formatData(payload, types))
  );
  return [...new Set(texts)]
    .filter((text) =>
      text.length > UNNAMED_LENGTH_MAX && texts.indexOf(text) < texts.lastIndexOf(text)
    )
    .slice(0, STATE_NAMES.length);
}

function nameState(value: TracePayload, states: readonly string[]): TracePayload {
  const index = states.indexOf(formatData(value.payload, value.types));
  return index < 0 ? value : { ...value, payload: STATE_NAMES[index], types: { kind: "code" } };
}
