import { isNumberedTimer } from "@/explanations/story/describe_event.ts";
import { isOmitted } from "@/engine/counterexamples/abridge_events.ts";
import { canonicalText } from "@/engine/monitors/canonical_text.ts";
import type { Data, NodeId, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { isRecord } from "@/lib/is_record.ts";

/** Indexes of matching events in two runs: the same thing happened to the same node. */
export interface EventPair {
  readonly row: number;
  readonly otherRow: number;
}

/** The events of one node in two runs. */
export interface PairedNode {
  readonly node: NodeId;
  /**
   * Pairs of events with the same input, up to the first difference in what happened to the node.
   */
  readonly pairs: readonly EventPair[];
  /**
   * The first events of the node with different inputs. Undefined if one of the runs ends before
   * that.
   */
  readonly divergence?: EventPair;
  /**
   * Index of the node's next event in the other run, ignoring idle events. Only set if nothing more
   * happens to the node in the first run.
   */
  readonly missingRow?: number;
}

/**
 * Pairs the events of each node in two runs. Runs differ in the order in which timers of different
 * nodes fire, since timeouts are random. But as long as the same happens to a node, it must react
 * in the same way.
 */
export function pairEvents(
  events: readonly TraceEvent[],
  others: readonly TraceEvent[],
): PairedNode[] {
  const nodes = new Set([...events, ...others].flatMap(({ node }) => node ?? []));
  const isSameInput = createInputComparison(events, others);
  return [...nodes].map((node) => ({
    node,
    ...pairEventsAt(node, { events, others, isSameInput }),
  }));
}

/** Pairs all events, including network events, which have no node. */
export function pairAllEvents(
  events: readonly TraceEvent[],
  others: readonly TraceEvent[],
): readonly EventPair[] {
  const isSameInput = createInputComparison(events, others);
  return [
    ...pairEvents(events, others).flatMap(({ pairs }) => pairs),
    ...pairEventsAt(null, { events, others, isSameInput }).pairs,
  ];
}

function pairEventsAt(
  node: NodeId | null,
  { events, others, isSameInput }: {
    readonly events: readonly TraceEvent[];
    readonly others: readonly TraceEvent[];
    readonly isSameInput: InputComparison;
  },
): Omit<PairedNode, "node"> {
  const rows = events.flatMap((event, row) => event.node === node ? [row] : []);
  const otherRows = others.flatMap((event, row) => event.node === node ? [row] : []);
  const pairs: EventPair[] = [];
  while (otherRows.length > 0 || rows.length > 0) {
    const [row] = rows;
    const [otherRow] = otherRows;
    const [event, other] = [events[row], others[otherRow]];
    if (event !== undefined && other !== undefined && isSameInput(event, other)) {
      pairs.push({ row, otherRow });
      rows.shift();
      otherRows.shift();
    } else if (event !== undefined && isIdle(event)) rows.shift();
    else if (other !== undefined && isIdle(other)) otherRows.shift();
    else if (event === undefined) return { pairs, missingRow: otherRow };
    else if (other === undefined) break;
    else return { pairs, divergence: { row, otherRow } };
  }
  return { pairs };
}

/** Returns whether the same happened to a node in two events. */
export type InputComparison = (event: TraceEvent, other: TraceEvent) => boolean;

/**
 * Creates the comparison for two runs. The names of timers are up to the program, so timers with
 * different names may be the same. But a name that both programs use means the same in both: an
 * election timer is no heartbeat.
 */
export function createInputComparison(
  events: readonly TraceEvent[],
  others: readonly TraceEvent[],
): InputComparison {
  const [names, otherNames] = [collectTimerNames(events), collectTimerNames(others)];
  return (event, other) => {
    if (event.kind !== other.kind || event.node !== other.node) return false;
    if (event.kind === "fire") {
      const isRenamed = !otherNames.has(event.payload) && !names.has(other.payload);
      return event.payload === other.payload || isRenamed && !isIdle(event) && !isIdle(other);
    }
    if (event.kind === "deliver" && event.message !== other.message) return false;
    return compareContent(event.payload, other.payload) !== "different";
  };
}

/**
 * Returns the names of the timers that fired. Ignores names that are only numbers, since these
 * differ from run to run.
 */
function collectTimerNames(events: readonly TraceEvent[]): ReadonlySet<unknown> {
  const names = events.flatMap(({ kind, payload }) => kind === "fire" ? [payload] : []);
  return new Set(names.filter((name) => !isNumberedTimer(name)));
}

/** Returns whether a timer fired without any consequence that others can see. */
export function isIdle({ kind, effects, threw }: TraceEvent): boolean {
  return kind === "fire" && threw === undefined && !effects.some(isVisibleEffect);
}

export function isVisibleEffect({ kind }: TraceEffect): boolean {
  return ["send", "apply", "reply", "note"].includes(kind);
}

/** Result of comparing two values. Similar ones may mean the same in different formats. */
export type Similarity = "same" | "similar" | "different";

/**
 * Names of fields with timestamps. Learners choose the format of these, and the number at which
 * clocks start.
 */
const TIMESTAMP_FIELDS = ["stamp", "clock"];

/**
 * Compares the contents of two messages. Many exercises leave their format open, so other fields or
 * another structure may mean the same. Where the format is given, messages have a `type`.
 */
export function compareContent(one: unknown, other: unknown): Similarity {
  if (canonicalText(one as Data) === canonicalText(other as Data)) return "same";
  if (isOmitted(one) || isOmitted(other)) return "similar";
  if (!isRecord(one) || !isRecord(other)) {
    return isRecord(one) || isRecord(other) ? "similar" : "different";
  }
  const commonFields = Object.keys(one).filter((name) =>
    Object.hasOwn(other, name) && !TIMESTAMP_FIELDS.includes(name)
  );
  const isOtherKind = one.kind !== other.kind;
  const isDifferent = !isOtherKind &&
    commonFields.some((name) => compareContent(one[name], other[name]) === "different");
  return isDifferent ? "different" : "similar";
}
