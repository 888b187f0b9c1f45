import type { Data, Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { notation } from "../world/notation.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { readRaft } from "./raft_message.ts";

/**
 * Checks that the program's messages have the fields that figure 2 of the Raft paper gives them:
 * see `RAFT_ADAPTER`. Other monitors skip messages that they cannot read. This one explains what is
 * wrong with them.
 */
export function raftMessageShape(): Monitor {
  return new RaftMessageShape();
}

class RaftMessageShape implements Monitor {
  readonly observedKinds = selectKinds("send", "command");
  hasSeenMessage = false;
  /**
   * Scripted peers send when they get a command, so such a step says nothing about the program. In
   * a search, which has only step 0, no step does.
   */
  commandStep = 0;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") this.commandStep = step;
    if (observation.kind !== "send") return;
    this.hasSeenMessage ||= step !== this.commandStep &&
      readRaft(RAFT_ADAPTER, observation.message) !== undefined;
    const shapeError = findShapeError(observation.message, node);
    if (shapeError === undefined) return;
    return {
      message: `At step ${step}, ${node} sent ${observation.to} ${shapeError}.`,
      steps: [step],
      nodes: [node, observation.to],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenMessage;
  }
}

type FieldCheck = (value: Data, sender: NodeId) => boolean;

const isCount: FieldCheck = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isBoolean: FieldCheck = (value) => typeof value === "boolean";
const isSender: FieldCheck = (value, sender) => value === sender;

/** Expected type of each field, and its description in error messages. */
const COUNT_FIELD = { isValid: isCount, words: "a whole number, 0 or more" };
const BOOLEAN_FIELD = { isValid: isBoolean, words: "true or false" };
const SENDER_FIELD = { isValid: isSender, words: "the name of the sender" };
const ENTRIES_FIELD = { isValid: Array.isArray as FieldCheck, words: "an array" };

type Fields = Readonly<Record<string, { readonly isValid: FieldCheck; readonly words: string }>>;

const FIELDS_BY_MESSAGE_TYPE: Readonly<Record<string, Fields>> = {
  RequestVote: {
    term: COUNT_FIELD,
    candidateId: SENDER_FIELD,
    lastLogIndex: COUNT_FIELD,
    lastLogTerm: COUNT_FIELD,
  },
  RequestVoteReply: { term: COUNT_FIELD, voteGranted: BOOLEAN_FIELD },
  AppendEntries: {
    term: COUNT_FIELD,
    leaderId: SENDER_FIELD,
    prevLogIndex: COUNT_FIELD,
    prevLogTerm: COUNT_FIELD,
    entries: ENTRIES_FIELD,
    leaderCommit: COUNT_FIELD,
  },
  AppendEntriesReply: { term: COUNT_FIELD, success: BOOLEAN_FIELD },
};

/**
 * By message type: the fields as a list. Creating the list for each message would take longer than
 * checking the message.
 */
const FIELD_LISTS = new Map(
  Object.entries(FIELDS_BY_MESSAGE_TYPE).map((
    [type, fields],
  ) => [type, Object.entries(fields).map(([name, field]) => ({ name, ...field }))]),
);

/**
 * Describes the first wrong field, as in "a RequestVote whose term is undefined. It must be a whole
 * number, 0 or more". Returns undefined if all are correct.
 */
function findShapeError(data: Data, sender: NodeId): string | undefined {
  if (typeof data !== "object" || data === null) return undefined;
  const message = data as Readonly<Record<string, Data>>;
  const { type } = message;
  const fields = typeof type === "string" ? FIELD_LISTS.get(type) : undefined;
  if (typeof type !== "string" || fields === undefined) return undefined;
  for (const { name, isValid, words } of fields) {
    if (isValid(message[name], sender)) continue;
    const article = type.startsWith("A") ? "an" : "a";
    return `${article} ${type} whose ${name} is ${formatField(message[name])}. It must be ${words}`;
  }
  if (type !== "AppendEntries") return undefined;
  const entries = message.entries as readonly Data[];
  const place = entries.findIndex((entry) =>
    !isCount((entry as { term?: Data } | null | undefined)?.term, sender)
  );
  return place < 0
    ? undefined
    : `an AppendEntries in which entries[${place}].term is not ${COUNT_FIELD.words}`;
}

/** Maximum number of characters of a field's value in a violation's message. */
const SHOWN_LENGTH_MAX = 30;

function formatField(value: Data): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, SHOWN_LENGTH_MAX));
  if (notation && typeof value !== "object" && typeof value !== "string") {
    return notation.format(value);
  }
  if (typeof value === "bigint") return `the BigInt ${String(value).slice(0, SHOWN_LENGTH_MAX)}n`;
  return typeof value === "object" && value !== null ? "an object" : String(value);
}
