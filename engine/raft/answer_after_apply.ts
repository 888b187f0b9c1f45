import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { canonicalText, formatValue } from "../monitors/canonical_text.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import {
  formatSubmitted,
  recordCommand,
  type SubmittedCommands,
  submittedIds,
} from "./submitted_commands.ts";

/**
 * Checks that no client learns that its command is done before a node has applied it. An entry that
 * was only appended may still be overwritten (Ongaro's dissertation, section 6.3; Raft, section
 * 5.3).
 */
export function answerAfterApply(): Monitor {
  return new AnswerAfterApply();
}

class AnswerAfterApply implements Monitor {
  readonly observedKinds = selectKinds("command", "apply", "reply");
  readonly submitted: SubmittedCommands = new Map();
  readonly appliedIds = new Set<string>();
  /**
   * By node: a sentence about the last applied entry that is not a client's command, for the
   * violation's message. Empty in a search, which has no step numbers.
   */
  readonly lastForeignEntry = new Map<NodeId, string>();
  hasSeenConfirmation = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") recordCommand(this.submitted, observation.command);
    else if (observation.kind === "apply") {
      const ids = submittedIds(this.submitted, observation.command);
      for (const id of ids) this.appliedIds.add(id);
      if (ids.length === 0 && step > 0) {
        const value = formatValue(canonicalText(observation.command));
        this.lastForeignEntry.set(node, ` It had applied entry ${observation.index} as ${value}.`);
      }
    } else if (observation.kind === "reply") {
      const { id, result } = observation;
      this.hasSeenConfirmation ||= isDone(result);
      if (!isDone(result) || this.appliedIds.has(id)) return;
      const command = formatSubmitted(this.submitted, id);
      return {
        message: `${node} told a client at step ${step} that command ${command} is done, ` +
          `before any node had applied it.${this.lastForeignEntry.get(node) ?? ""}`,
        steps: [step],
        nodes: [node],
      };
    }
  }

  hasJudged(): boolean {
    return this.hasSeenConfirmation;
  }
}

/**
 * Returns whether a reply tells the client that its command is done: any result with `ok: true`.
 */
export function isDone(result: unknown): boolean {
  return typeof result === "object" && result !== null && (result as { ok?: unknown }).ok === true;
}
