import { GuestError, LimitExceededError } from "@/engine/world/guest.ts";
import { readPositionField } from "@/languages/load_error.ts";
import type { RunOutcome } from "./protocol.ts";

/**
 * Converts an exception to the result of a run. If a limit was exceeded, `prefix` begins the
 * explanation.
 */
export function toErrorOutcome(error: unknown, prefix = ""): Exclude<RunOutcome, { kind: "done" }> {
  if (error instanceof GuestError) {
    return { kind: "not gradable", reason: error.message, ...readPositionField(error) };
  }
  if (error instanceof LimitExceededError) {
    return { kind: "ran out", reason: prefix + error.message, ...readPositionField(error) };
  }
  return { kind: "our fault", reason: error instanceof Error ? error.message : String(error) };
}
