/**
 * Finds the line that put a part into an object. It compares a collection's recorded parts before and
 * after each change, so it needs no knowledge of the methods that move them.
 */
import type { ProbedPart, ProbedValue } from "@/languages/probe.ts";
import { isCallOf, isInside } from "../recording/code_tree.ts";
import { listArguments, readField, toKey } from "../recording/operands.ts";
import { isSameValue, type Report } from "../recording/recording.ts";
import { type History, isFieldCopy } from "./history.ts";

/** Maximum number of copies through which a collection is followed. */
const COPIES_MAX = 200;

/** What is known about a part. A list's item has its index as its key. */
export interface SoughtPart {
  readonly key?: string;
  readonly value?: ProbedValue;
}

/** Where a part was before an edit, or that the edit wrote it, or that the record does not tell. */
type Verdict = SoughtPart | "written" | "unknown";

/** A change of a whole collection, with its parts if they were recorded, or a write under one key. */
interface Edit {
  readonly report: Report;
  readonly isWhole: boolean;
  readonly before?: readonly ProbedPart[];
}

/** The edits of an object before a moment. They go back through copies such as `a = a + [b]`. */
export class Edits {
  /** A read of the object, or of the oldest one that it is a copy of. */
  readonly original: Report;
  /** Its parts at that moment, if they were recorded. */
  readonly parts: readonly ProbedPart[] | undefined;
  /** The latest first. */
  readonly all: Edit[] = [];

  constructor(history: History, object: Report, moment = object) {
    this.original = object;
    for (let count = 0; count < COPIES_MAX; count++) {
      const { original } = this;
      const { edits, parts } = followObject(history, original, count === 0 ? moment : original);
      if (count === 0) this.parts = parts;
      this.all = this.all.concat(edits.reverse());
      const write = history.listWithParts(original).find(({ kind, order }) =>
        kind === "write" && order < original.order
      );
      const source = write && findOwnRead(write);
      if (source === undefined) break;
      this.all.push({ report: write!, isWhole: true, before: source.value.parts });
      this.original = source;
    }
  }

  /** Returns the last write of a part, or else what it was in the original. Neither, if that is unknown. */
  findOrigin(part: SoughtPart): { readonly write?: Report; readonly first?: SoughtPart } {
    let first = part;
    for (const edit of this.all) {
      const verdict = edit.isWhole ? undoChange(edit, first) : undoWrite(edit.report, first);
      if (verdict === "unknown") return {};
      if (verdict === "written") return { write: edit.report };
      first = verdict;
    }
    return { first };
  }
}

/** Returns the edits of one object before a moment, in order, and the parts that it had then. */
function followObject(
  history: History,
  object: Report,
  moment: Report,
): { edits: Edit[]; parts: Edit["before"] } {
  const changes = new Set(history.listChanges(object, moment));
  const sights = history.listWithParts(object).filter(({ order }) => order <= moment.order);
  const reports = [...new Set([...changes, ...sights])].sort((one, other) =>
    one.order - other.order
  );
  const edits: Edit[] = [];
  let parts: Edit["before"];
  for (const report of reports) {
    const isWhole = report.value.object === object.value.object;
    if (changes.has(report)) edits.push({ report, isWhole, before: parts });
    parts = isWhole ? report.value.parts : undefined;
  }
  return { edits, parts };
}

/** Returns the read of `a` in `a = a + b`, if that was another collection. */
function findOwnRead({ code, frame, place, value }: Report): Report | undefined {
  const start = frame.reports.findLastIndex((each) =>
    each.place < place && !isInside(each.code, code.parent!)
  );
  return frame.reports.slice(start + 1, place).find((each) =>
    each.code.text === code.text && each.value.parts && each.value.object !== value.object
  );
}

function undoWrite(write: Report, part: SoughtPart): Verdict {
  const { object, key } = readField(write);
  const hasValue = part.value !== undefined && isSameValue(write.value, part.value);
  if (key === part.key) return hasValue || part.value === undefined ? "written" : "unknown";
  const isInList = object?.value.parts?.every((each) => !each.key) && isIndex(part.key ?? "0");
  if (!isInList || write.code.name !== undefined || (isIndex(key) && part.key)) return part;
  // An index from the end, or a range.
  const isInRange = write.value.parts?.some((each) =>
    part.value && isSameValue(each.value, part.value)
  );
  return hasValue || isInRange ? "written" : { value: part.value };
}

function undoChange({ report, before }: Edit, part: SoughtPart): Verdict {
  if (isFieldCopy(report)) return part;
  const call = report.frame.reports[report.place + 1];
  const values = call?.code.kind === "call" ? listArguments(call).map(({ value }) => value) : [];
  const fits = (value?: ProbedValue) =>
    !part.value || (value !== undefined && isSameValue(value, part.value));
  if (isCallOf(call?.code, "storingMethods") && values.length === 2) {
    if (toKey(values[0]) !== part.key) return part;
    return fits(values[1]) ? "written" : "unknown";
  }
  const after = report.value.parts;
  if (before === undefined || after === undefined) {
    if (part.value?.object === undefined) return "unknown";
    return values.some(fits) ? "written" : { value: part.value };
  }
  if (![...before, ...after].some(({ key }) => key)) return undoListChange(before, after, part);
  const [old, current] = [before, after].map((parts) =>
    parts.find(({ key }) => toKey(key!) === part.key)?.value
  );
  if (!fits(current)) return "unknown";
  return old === current || (old && current && isSameValue(old, current)) ? part : "written";
}

function undoListChange(
  before: readonly ProbedPart[],
  after: readonly ProbedPart[],
  part: SoughtPart,
): Verdict {
  const index = Number(part.key);
  const value = part.value ?? after[index]?.value;
  if (value === undefined) return index < before.length ? "written" : part;
  const [old, current] = [before, after].map((parts) =>
    parts.flatMap((each, place) => isSameValue(each.value, value) ? place : [])
  );
  if (current.length === 0) return "unknown";
  // Equal items can be told apart only while all of them stay, and the new ones come last.
  const areInOrder = old.length === current.length ||
    old.every((place, rank) => place === current[rank]);
  if (!areInOrder) return "unknown";
  const place = old[current.includes(index) ? current.indexOf(index) : current.length - 1];
  return place === undefined ? "written" : { key: String(place), value };
}

function isIndex(key: string | undefined): boolean {
  return /^\d+$/.test(key ?? "");
}
