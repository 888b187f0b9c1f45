/** Copies the values of a call while it runs, and converts them for a trace afterwards. */
import type { Data, TraceArgument, TraceCall } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { encode } from "../world/encode.ts";
import type { Guest } from "../world/guest.ts";
import { describePayload } from "../world/notation.ts";
import type { InterceptedCall } from "./intercept_calls.ts";

export interface LoggedCall extends Pick<TraceCall, "name" | "object" | "count"> {
  /** The arguments before and after the call. */
  readonly before: readonly Data[];
  readonly after: readonly Data[];
  readonly outcome: { readonly result: Data } | { readonly thrown: unknown };
}

/** Makes a call, and passes a copy of it to `log`. Returns or throws what the program does. */
export function logCall(call: InterceptedCall, log: (call: LoggedCall) => void): unknown {
  const { name, object, values } = call;
  const before = values.map(copyValue);
  const finish = (outcome: LoggedCall["outcome"]) =>
    log({ name, object, before, after: values.map(copyValue), outcome });
  try {
    const result = call.proceed();
    finish({ result: copyValue(result) });
    return result;
  } catch (thrown) {
    finish({ thrown });
    throw thrown;
  }
}

/** Converts a call to JSON data. The program must not be running: see `Guest.explain`. */
export function toTraceCall(call: LoggedCall, guest: Guest): TraceCall {
  const { name, object, count, before, after, outcome } = call;
  return {
    name,
    ...object !== undefined && { object },
    arguments: before.map((value, index) => toTraceArgument(value, after[index])),
    ..."result" in outcome
      ? { result: describePayload(outcome.result) }
      : { threw: guest.explain(outcome.thrown) },
    ...count !== undefined && { count },
  };
}

function toTraceArgument(before: Data, after: Data): TraceArgument {
  const isChanged = encode(before) !== encode(after);
  return { ...describePayload(before), ...isChanged && { changedTo: describePayload(after) } };
}

function copyValue(value: unknown): Data {
  try {
    return copyData(value);
  } catch {
    // A method may return anything where the exercise ignores its result.
    return "(not data)";
  }
}
