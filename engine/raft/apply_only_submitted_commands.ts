import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { recordCommand, type SubmittedCommands, submittedId } from "./submitted_commands.ts";
import { canonicalText, formatValue } from "../monitors/canonical_text.ts";

/**
 * Validity: the state machine gets only commands that a client submitted (the whole command or its
 * body), or `null` or undefined for an entry without a command.
 */
export function applyOnlySubmittedCommands(): Monitor {
  return new ApplyOnlySubmittedCommands();
}

class ApplyOnlySubmittedCommands implements Monitor {
  readonly submitted: SubmittedCommands = new Map();

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") recordCommand(this.submitted, observation.command);
    if (observation.kind !== "apply") return;
    const { index, command } = observation;
    if (command === null || command === undefined) return;
    if (submittedId(this.submitted, command) !== undefined) return;
    return {
      message: `${node} applied ${formatValue(canonicalText(command))} as entry ${index} ` +
        `at step ${step}, which no client had sent.`,
      steps: [step],
    };
  }
}

/** @deprecated Use `applyOnlySubmittedCommands`. */
export { applyOnlySubmittedCommands as applyWhatWasAsked };
