/** Tells what a step does to the log of the learner's program, in an exercise that has one. */
import { abridge, joinItems, type Sentence, words } from "../sentence.ts";
import { isApplied, type LogEntry } from "../state/find_log.ts";
import { isCut } from "./list_differences.ts";
import type { ToldStep } from "./tell_effects.ts";

/** Maximum number of entries that a clause lists. */
const LISTED_ENTRIES_MAX = 4;

interface LogChange {
  /** The old entries in whose place there is another one. */
  readonly overwritten: readonly LogEntry[];
  readonly dropped: readonly LogEntry[];
  readonly appended: readonly LogEntry[];
}

/** "overwrites x", and "drops y" for an entry that nothing replaces. */
export function tellLogDamage(step: ToldStep): Sentence[] {
  const { overwritten, dropped } = compareLogs(step);
  return Object.entries({ overwrites: overwritten, drops: dropped })
    .filter(([, entries]) => entries.length > 0)
    .map(([loss, entries]) => words`${{ loss }} ${nameEntries(entries)}`);
}

export function tellAppending(step: ToldStep): Sentence[] {
  const { appended } = compareLogs(step);
  return appended.length === 0 ? [] : [words`appends ${nameEntries(appended)}`];
}

export function tellLostEntries(step: ToldStep): Sentence[] {
  const { overwritten, dropped } = compareLogs(step);
  const lost = [...overwritten, ...dropped];
  return lost.length === 0 ? [] : [words`${{ loss: "has lost" }} ${nameEntries(lost)}`];
}

/** Returns the term of the entry that a step applies at an index, if its node's log has that entry. */
export function findAppliedTerm({ run, event }: ToldStep, index: number): number | undefined {
  const [, state] = run.findStates(event) ?? [];
  const entries = state && run.log?.read(state)?.entries;
  return entries?.find((entry) => entry.index === index && isApplied(entry, state!))?.term;
}

function compareLogs({ run, event }: ToldStep): LogChange {
  const [before, after] = run.findStates(event)?.map((state) => run.log?.read(state)) ?? [];
  if (!before || !after) return { overwritten: [], dropped: [], appended: [] };
  const newEntries = new Map(after.entries.map((entry) => [entry.index, entry]));
  // Earlier entries are in a snapshot, or the trace has cut them off.
  const firstIndex = after.entries[0]?.index ?? after.snapshotIndex + 1;
  const lost = before.entries.filter((entry) =>
    entry.index >= firstIndex && !isSame(entry, newEntries.get(entry.index))
  );
  const oldEnd = before.entries.at(-1)?.index ?? before.snapshotIndex;
  return {
    overwritten: lost.filter(({ index }) => newEntries.has(index)),
    dropped: lost.filter(({ index }) => !newEntries.has(index)),
    appended: after.entries.filter(({ index }) => index > oldEnd),
  };
}

function isSame(entry: LogEntry, other: LogEntry | undefined): boolean {
  const isAbridged = other && [entry, other].some(({ value }) => isCut(value));
  return isAbridged || (entry.term === other?.term && entry.label === other?.label);
}

function nameEntries(entries: readonly LogEntry[]): Sentence {
  const count = words`${entries.length} entries`;
  if (entries.length > LISTED_ENTRIES_MAX) return count;
  const cells = joinItems(entries.map(({ label, term }) => [{ code: label, term }]));
  return entries.length === 1 ? cells : [abridge(cells, count)];
}
