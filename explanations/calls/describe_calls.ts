/** Puts calls into words: "after `merge({n1: 2})`, `value()` returns `2`". */
import type { TraceCall, TracePayload } from "@/engine/types.ts";
import { CUT, UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import { formatDataBriefly } from "../format_trace_data.ts";
import { type Code, joinClauses, joinItems, type Sentence, words } from "../sentence.ts";
import { EVIDENCE_CHARS_MAX } from "../trace_value.ts";

const OBJECT_NAMES = "abcdefgh";
const POSITIONS = ["first", "second", "third"];
/** Maximum length of an argument that a short description shows. */
const SHORT_ARGUMENT_CHARS_MAX = 20;

/** Describes calls in order. Those that return nothing lead up to the next one with a result. */
export function describeCalls(calls: readonly TraceCall[]): Sentence {
  if (calls.length === 0) return [];
  const start = calls.findIndex((call) => !isSilent(call));
  if (start < 0) return words`it runs ${listCalls(calls)}`;
  const end = calls.findIndex((call, index) => index > start && isSilent(call));
  return [
    ...start > 0 ? words`after ${listCalls(calls.slice(0, start))}, ` : [],
    ...joinClauses(calls.slice(start, end < 0 ? undefined : end).map(describeCall)),
    ...end < 0 ? [] : words`; ${describeCalls(calls.slice(end))}`,
  ];
}

/** Describes a call with its result or exception, and what it does to its arguments. */
export function describeCall(call: TraceCall): Sentence {
  const { count, result, threw = "" } = call;
  const subject = count ? words`the last of ${nameCall(call)}` : nameCall(call);
  // Only the values of a program in Python have types.
  const verb = call.arguments.some(({ types }) => types) ? "raises" : "throws";
  const outcome = result ? words`returns ${quoteValue(result)}` : words`${verb} ${{ code: threw }}`;
  const changes = call.arguments.flatMap(({ changedTo }, index, { length }) => {
    const which = length === 1 ? "argument" : `${POSITIONS[index] ?? "next"} argument`;
    return changedTo ? [words`changes its ${which} to ${quoteValue(changedTo)}`] : [];
  });
  const onlyChanges = changes.length > 0 && result?.payload === UNDEFINED_TEXT;
  return words`${subject} ${joinItems(onlyChanges ? changes : [...changes, outcome])}`;
}

/** Keeps the arguments of a suspicious call. */
export function omitLongArguments(call: TraceCall): TraceCall {
  const shorten = (value: TracePayload) =>
    quoteValue(value).code.length > SHORT_ARGUMENT_CHARS_MAX ? { payload: CUT } : value;
  return isSuspicious(call) ? call : { ...call, arguments: call.arguments.map(shorten) };
}

/** Lists calls without their results. */
function listCalls(calls: readonly TraceCall[]): Sentence {
  return joinItems(calls.map(nameCall));
}

export function quoteValue({ payload, types }: Partial<TracePayload>): Code {
  return { code: formatDataBriefly(payload, types, EVIDENCE_CHARS_MAX) };
}

/** Returns whether a call throws or changes an argument. A row never leaves out such a call. */
export function isSuspicious(call: TraceCall): boolean {
  return call.threw !== undefined || call.arguments.some(({ changedTo }) => changedTo);
}

/** A call without arguments reads something, so its result counts even if it is undefined. */
function isSilent(call: TraceCall): boolean {
  return call.result?.payload === UNDEFINED_TEXT && call.arguments.length > 0 &&
    !isSuspicious(call);
}

/** Returns the name of a function, or of a method with its object in a check: "a.merge". */
export function nameFunction({ name, object }: TraceCall): string {
  return object === undefined ? name : `${OBJECT_NAMES[object] ?? `object${object}`}.${name}`;
}

/** Returns a call with its arguments, and how often it is repeated. */
export function nameCall(call: TraceCall): Sentence {
  const { count, arguments: values } = call;
  const code = `${nameFunction(call)}(${values.map((value) => quoteValue(value).code).join(", ")})`;
  return count ? words`${count} calls of ${{ code }}` : [{ code }];
}
