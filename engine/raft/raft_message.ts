import type { Data, NodeId } from "../types.ts";

/**
 * The fields of a message that Raft's monitors need, whatever the program calls them. Indices count
 * from 1; 0 means the position before the first entry.
 */
export type RaftMessage =
  | {
    readonly kind: "vote request";
    readonly term: number;
    /** Index and term of the candidate's last entry, if the message contains them. */
    readonly lastIndex?: number;
    readonly lastTerm?: number;
  }
  | { readonly kind: "vote"; readonly term: number; readonly granted: boolean }
  | {
    readonly kind: "append";
    readonly term: number;
    readonly previousIndex: number;
    readonly previousTerm: number;
    readonly entries: readonly RaftEntry[];
    /** The leader's commit index, if the message contains it. */
    readonly leaderCommit?: number;
  }
  | { readonly kind: "append reply"; readonly term: number; readonly success: boolean };

export interface RaftEntry {
  readonly term: number;
  readonly command: Data;
}

/** An AppendEntries message as monitors see it. */
export type Append = Extract<RaftMessage, { kind: "append" }>;

type VoteRequest = Extract<RaftMessage, { kind: "vote request" }>;

/**
 * Converts an exercise's messages for the monitors, which see only what a program sends, applies
 * and replies.
 */
export interface RaftAdapter {
  /**
   * Returns undefined for a message that the monitors do not know, such as a pre-vote. Messages of
   * the wrong shape are skipped: another check reports them.
   */
  readonly read: (message: Data) => RaftMessage | undefined;
}

let lastAdapter: RaftAdapter | undefined;
let lastMessage: Data;
let lastRead: RaftMessage | undefined;

/**
 * Reads a message. Caches the last result, since several monitors read the same message in a row.
 */
export function readRaft(adapter: RaftAdapter, message: Data): RaftMessage | undefined {
  if (message !== lastMessage || adapter !== lastAdapter) {
    lastRead = returnIfValid(adapter.read(message));
    lastAdapter = adapter;
    lastMessage = message;
  }
  return lastRead;
}

/** Returns undefined if a numeric field is not a valid count: programs may send anything. */
function returnIfValid(message: RaftMessage | undefined): RaftMessage | undefined {
  if (message === undefined || !isCount(message.term)) return undefined;
  if (message.kind === "vote request") return sanitizeVoteRequest(message);
  if (message.kind !== "append") return message;
  const { previousIndex, previousTerm, entries } = message;
  const isSound = isCount(previousIndex) && (isCount(previousTerm) || previousIndex === 0) &&
    Array.isArray(entries) && entries.every(isEntry);
  return isSound ? message : undefined;
}

/** Removes the last index and term if they are not valid counts. */
function sanitizeVoteRequest(request: VoteRequest): VoteRequest {
  const { kind, term, lastIndex, lastTerm } = request;
  if (isCount(lastIndex) && isCount(lastTerm)) return request;
  return {
    kind,
    term,
    ...(isCount(lastIndex) ? { lastIndex } : {}),
    ...(isCount(lastTerm) ? { lastTerm } : {}),
  };
}

function isEntry(entry: unknown): boolean {
  return typeof entry === "object" && entry !== null && isCount((entry as RaftEntry).term);
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** Encodes an entry's index and term as one number. */
export function placeOf(index: number, term: number): number {
  return index * 0x10_0000 + term;
}

/**
 * Returns a term's map from node ids to values, and creates it if it is missing. Node ids must be
 * separate keys, never part of a longer string, since a search may rename symmetric nodes.
 */
export function mapOfTerm<Part>(
  table: Map<number, Map<NodeId, Part>>,
  term: number,
): Map<NodeId, Part> {
  let part = table.get(term);
  if (part === undefined) table.set(term, part = new Map());
  return part;
}

/** Smallest number of nodes that is a majority. */
export function majorityOf(count: number): number {
  return (count >> 1) + 1;
}
