import * as v from "valibot";
import type { Shape } from "@/lib/shapes.ts";

/** Data of an unexpected shape. The message contains its path, but never the data. */
export class ShapeError extends Error {
  override name = "ShapeError";
}

/** Data of the expected shape that is too long. */
export class TooLongError extends ShapeError {}

/**
 * Validates an untrusted value, and returns it without the fields that the shape does not name.
 *
 * @throws ShapeError if it has another shape.
 */
export function parseShape<Value>(shape: Shape<Value>, value: unknown): Value {
  const result = v.safeParse(shape, value, { abortEarly: true, message: describeIssue });
  if (result.success) return restoreOrder(result.output, value) as Value;
  const [issue] = result.issues;
  const message = `${v.getDotPath(issue) ?? "it"} ${issue.message}`;
  throw issue.type === "max_length" ? new TooLongError(message) : new ShapeError(message);
}

/** Valibot's own messages quote the data. */
function describeIssue({ type, input, expected, requirement }: v.BaseIssue<unknown>): string {
  if (input === undefined) return "is missing";
  return type === "max_length" ? `is longer than ${requirement}` : `is not ${expected ?? type}`;
}

/** Puts fields back in the order of the input, since events are compared as JSON text. */
function restoreOrder(output: unknown, input: unknown): unknown {
  if (output === input || typeof output !== "object" || output === null) return output;
  const [outputs, inputs] = [output, input] as Record<string, unknown>[];
  if (Array.isArray(output)) return output.map((item, index) => restoreOrder(item, inputs[index]));
  const keys = Object.keys(inputs).filter((key) => Object.hasOwn(outputs, key));
  return Object.fromEntries(keys.map((key) => [key, restoreOrder(outputs[key], inputs[key])]));
}
