import { aside, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { defineMessage, readFields, type Vocabulary } from "./vocabulary.ts";

const COORDINATOR = "n1";

/** The starter's messages have no types: the coordinator sends an `outcome`, a participant its `state`. */
const MESSAGE = defineMessage({
  shape: { id: "string", outcome: "any", state: "any" },
  noun: "message",
  fits: (message) =>
    nameKind(message) !== undefined && !message.whole.quoteOtherFields(["id", "outcome", "state"]),
  kind: nameKind,
  details: ({ id }) => words`on ${id}`,
  sends({ id, outcome, state }, to) {
    if (isOutcome(outcome)) return words`tells ${to} to ${outcome.data} ${id}`;
    if (isOutcome(state)) return words`confirms the ${state.data} of ${id} to ${to}`;
    if (state.isAbsent) return words`asks ${to} about ${id}`;
    const vote = words`votes ${String(state.data)}`;
    return [aside(words`tells ${to} that it ${vote} on ${id}`, vote)];
  },
  answers: ["object", "ToParticipant"],
});

export const TWO_PHASE_COMMIT: Vocabulary = {
  messages: { object: MESSAGE, ToParticipant: MESSAGE, ToCoordinator: MESSAGE },
  // A participant's `{id}` is no question, and the coordinator's `{id, state}` is no confirmation.
  isRedefined: (message, sender) =>
    !message.field("id").isAbsent && message.field("state").isAbsent !== (sender === COORDINATOR),
  command: (_body, id) => words`is asked to carry out ${aside(["transaction "])}${id}`,
  reply: (outcome, id) => isOutcome(outcome) ? [`${outcome.data}s`, " ", id] : undefined,
  note(label, data) {
    const answer = readFields(data, { id: "string", isAble: "boolean" });
    if (label !== "can commit" || answer === undefined) return undefined;
    return words`finds that it ${answer.isAble ? "can" : "cannot"} commit ${answer.id}`;
  },
};

function nameKind(
  { outcome, state }: { outcome: TraceValue; state: TraceValue },
): string | undefined {
  if (outcome.isAbsent && state.isAbsent) return "question";
  if (state.isAbsent) return isOutcome(outcome) ? `${outcome.data} decision` : undefined;
  if (!outcome.isAbsent) return undefined;
  if (isOutcome(state)) return `${state.data} confirmation`;
  return state.data === "yes" || state.data === "no" ? `${state.data} vote` : undefined;
}

function isOutcome(value: TraceValue): value is TraceValue & { data: "commit" | "abort" } {
  return value.data === "commit" || value.data === "abort";
}
