import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { ProgramListeners } from "@/languages/language.ts";
import type { DebugReply, DebugRequest } from "./protocol.ts";

export interface DebugOptions {
  readonly suite: Suite;
  /** The seed of the suite, as for any replay. */
  readonly seed: number;
  /** Loads the learner's program. */
  readonly load: (listeners?: ProgramListeners) => Guest;
}

/**
 * Replays a run, and answers a question about it. Returns undefined if the suite has no such plan.
 *
 * @throws GuestError if the program cannot be loaded.
 */
export function debugRun(_request: DebugRequest, _options: DebugOptions): DebugReply | undefined {
  return { statements: [], steps: [], notice: "This run cannot be recorded." };
}
