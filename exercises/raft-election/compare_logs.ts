import type { NodeId } from "@/engine/mod.ts";

/** Index and term of the last entry in a log. */
export interface LogEnd {
  readonly index: number;
  readonly term: number;
}

/** Returns index and term of a log's last entry. `terms` contains the terms of all entries. */
export function findLogEnd(terms: readonly number[]): LogEnd {
  return { index: terms.length, term: terms.at(-1) ?? 0 };
}

/**
 * Returns whether a log that ends with `one` is at least as up to date as one that ends with
 * `other`.
 */
export function isUpToDate(one: LogEnd, other: LogEnd): boolean {
  return one.term > other.term || (one.term === other.term && one.index >= other.index);
}

/** Describes the end of a log: "ends with entry 3 of term 1", or "is empty". */
export function describeLog({ index, term }: LogEnd): string {
  return index === 0 ? "is empty" : `ends with entry ${index} of term ${term}`;
}

/** Describes the ends of two nodes' logs, and says what decides which log is more up to date. */
export function describeComparison(
  [oneNode, one]: readonly [NodeId, LogEnd],
  [otherNode, other]: readonly [NodeId, LogEnd],
): string {
  if (one.index === 0 && other.index === 0) return "both logs are empty.";
  const endsText = `${oneNode}'s log ${describeLog(one)}, and ${otherNode}'s log ${
    describeLog(other)
  }.`;
  if (one.index === 0 || other.index === 0) return endsText;
  if (one.term !== other.term) return `${endsText} The later term decides, whatever the lengths.`;
  return one.index === other.index
    ? `${endsText} Equal logs are equally up to date.`
    : `${endsText} The terms are equal, so the length decides.`;
}
