import type { Command, Data, Moment, Monitor, Observation, Violation } from "../types.ts";
import { formatValue, observedText } from "../monitors/canonical_text.ts";
import { selectKinds } from "../world/observed_kinds.ts";

/**
 * The commands that clients have sent, to recognize them in a log or state machine. Each command
 * has two keys: its id, as in `#c6`, and the text of its body. Commands with the same body share
 * the second key, so the values are lists of command ids.
 */
export type SubmittedCommands = Map<string, readonly string[]>;

/** Adds a command that a client has sent, under its id and its body. */
export function recordCommand(submitted: SubmittedCommands, { id, body }: Command): void {
  submitted.set(commandKey(id), [id]);
  const text = observedText(body);
  const sameBodyIds = submitted.get(text) ?? [];
  if (!sameBodyIds.includes(id)) submitted.set(text, sameBodyIds.concat(id));
}

/**
 * Returns the ids of the commands that a value in a log or state machine may stand for. The value
 * is a complete command or only its body, which several commands may share.
 */
export function submittedIds(submitted: SubmittedCommands, value: Data): readonly string[] {
  // A body may be an object with an id field, so look for a matching body first.
  const byBody = submitted.get(observedText(value));
  if (byBody !== undefined) return byBody;
  if (typeof value !== "object" || value === null) return [];
  const { id, body } = value as Partial<Command>;
  const byId = typeof id === "string" ? submitted.get(commandKey(id)) : undefined;
  const isCompleteCommand = byId !== undefined &&
    submitted.get(observedText(body))?.includes(id as string);
  return isCompleteCommand ? byId : [];
}

/** Returns the id of the latest command that a value may stand for; undefined if there is none. */
export function submittedId(submitted: SubmittedCommands, value: Data): string | undefined {
  return submittedIds(submitted, value).at(-1);
}

/** Formats a client's command for a message, as `"x" (c6)`. */
export function formatSubmitted(submitted: SubmittedCommands, id: string): string {
  const body = [...submitted].find(([key, ids]) => key !== commandKey(id) && ids.includes(id))?.[0];
  return body === undefined ? id : `${formatValue(body)} (${id})`;
}

/** Returns the key for a command's id. It differs from the text of every body. */
function commandKey(id: string): string {
  return `#${id}`;
}

/**
 * Validity: the state machine gets only commands that a client submitted (the whole command or its
 * body), or `null` or undefined for an entry without a command.
 */
export function applyOnlySubmittedCommands(): Monitor {
  return new ApplyOnlySubmittedCommands();
}

class ApplyOnlySubmittedCommands implements Monitor {
  readonly observedKinds = selectKinds("command", "apply");
  readonly submitted: SubmittedCommands = new Map();
  hasSeenCommand = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") recordCommand(this.submitted, observation.command);
    if (observation.kind !== "apply") return;
    const { index, command } = observation;
    if (command === null || command === undefined) return;
    this.hasSeenCommand = true;
    if (submittedId(this.submitted, command) !== undefined) return;
    return {
      message: `${node} applied ${formatValue(observedText(command))} as entry ${index} ` +
        `at step ${step}, which no client had sent.`,
      steps: [step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenCommand;
  }
}
