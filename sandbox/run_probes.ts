import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { Probe, RunContext } from "@/engine/suite.ts";
import { GuestExceptionError } from "@/engine/world/guest.ts";
import type { ScriptFailure } from "./protocol.ts";

/** Maximum length of an answer in a signature. A program decides how long its answers are. */
const ANSWER_LENGTH_MAX = 100;

/**
 * Returns a program's wrong answers to probes. A probe takes the place of a script, and the answer
 * takes the place of a check, so two programs fail alike only if they give the same wrong answer.
 *
 * @throws GuestError, LimitExceededError
 */
export function runProbes(probes: readonly Probe[], runContext: RunContext): ScriptFailure[] {
  return probes.flatMap((probe) => {
    try {
      const answer = probe.run(runContext);
      if (answer === probe.expected) return [];
      // In a file of signatures, a space ends the name of a check.
      return { script: probe.name, check: answer.slice(0, ANSWER_LENGTH_MAX).replace(/\s/g, "_") };
    } catch (error) {
      if (!(error instanceof GuestExceptionError)) throw error;
      return { script: probe.name, check: NO_EXCEPTION.name };
    }
  });
}
