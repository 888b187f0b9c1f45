import {
  type Data,
  formatData,
  formatValue,
  type Moment,
  type Monitor,
  type Observation,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import type { Message, RejectMessage } from "./api.ts";

/** The messages that checks look at. */
export type CheckedMessage = Exclude<Message, RejectMessage>;

/** Returns the message if it has one of the checked types, and its meaning is clear. */
export function readMessage(data: Data): CheckedMessage | undefined {
  if (!hasCheckedType(data)) return;
  const field = findInvalidField(data);
  if (field === undefined) return data;
  const reportsNothing = field === "accepted" && data.type === "Promise" && !data.accepted;
  return reportsNothing ? { ...data, accepted: null } : undefined;
}

/** Returns whether a message has one of the checked types, but no clear meaning. */
export function isUnreadable(data: Data): boolean {
  return hasCheckedType(data) && readMessage(data) === undefined;
}

/** Formats a program's data for a violation's message. */
export function quote(data: Data): string {
  return formatValue(formatData(data));
}

/** Explains why a message is invalid. The other monitors leave that to this one. */
export class MessageShape implements Monitor {
  readonly observedKinds = selectKinds("send");
  hasSeenMessage = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "send" || !hasCheckedType(observation.message)) return;
    this.hasSeenMessage = true;
    const { to, message } = observation;
    const field = findInvalidField(message);
    if (field === undefined) return;
    return {
      message: `At step ${step}, ${node} sent ${message.type} to ${to}, and its field ${field} ` +
        `was ${quote(Object(message)[field])}. It must be ${EXPECTED_BY_FIELD[field]}.`,
      steps: [step],
      nodes: [node, to],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenMessage;
  }
}

const EXPECTED_BY_FIELD = {
  ballot: "a whole number from 1 to Number.MAX_SAFE_INTEGER",
  value: "a string",
  accepted: "null, or an object with a ballot and a value",
} as const;

function hasCheckedType(data: Data): data is CheckedMessage {
  const type = (data as Partial<Message> | null | undefined)?.type;
  return type === "Prepare" || type === "Promise" || type === "Accept" || type === "Accepted";
}

function findInvalidField(message: CheckedMessage): keyof typeof EXPECTED_BY_FIELD | undefined {
  if (!isBallot(message.ballot)) return "ballot";
  if (message.type === "Accept" && typeof message.value !== "string") return "value";
  if (message.type !== "Promise" || message.accepted === null) return;
  const { ballot, value } = Object(message.accepted);
  return isBallot(ballot) && typeof value === "string" ? undefined : "accepted";
}

function isBallot(data: Data): boolean {
  return Number.isSafeInteger(data) && (data as number) >= 1;
}
