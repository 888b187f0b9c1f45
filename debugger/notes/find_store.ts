import { type Code, listAround, listChildren } from "../recording/code_tree.ts";
import type { Frame, Report, Turn } from "../recording/recording.ts";

/**
 * Returns the last report that put something from the arriving message into a field, if possible an
 * object or an item. It follows the message through variables and arguments, statement by statement.
 * If nothing of the message is stored, its sender counts too.
 *
 * @param isShown tells whether a report has a note.
 */
export function findStore(
  turn: Turn,
  isShown: (report: Report) => boolean,
  followsSender = false,
): Report | undefined {
  /** The variables that have a part of the message. */
  const copies = new Set<number | undefined>();
  /** By call: where its current statement has read one of them. */
  const reads = new Map<Frame | undefined, Code[]>();
  const stores: Report[] = [];
  for (const report of turn.input.kind === "deliver" ? turn.reports : []) {
    const { kind, code, frame, value } = report;
    if (kind === "statement") reads.delete(frame);
    else if (kind === "value") {
      if (code.variable === undefined || !copies.has(code.variable)) continue;
      reads.set(frame, [...reads.get(frame) ?? [], code]);
    } else if (code.role === "parameter") {
      const isCopy = frame.caller?.code === undefined
        ? followsSender || value.object !== undefined || !!code.path?.length
        : reads.get(frame.caller)?.some((read) => isInArgument(read, code.position));
      if (isCopy) copies.add(code.variable);
    } else if (kind !== "enter" && reads.has(frame)) {
      if (code.kind === "name") copies.add(code.variable);
      else if (isShown(report)) stores.push(report);
    }
  }
  if (stores.length === 0 && !followsSender) return findStore(turn, isShown, true);
  return stores.findLast(({ value }) => value.object !== undefined) ?? stores.at(-1);
}

function isInArgument(code: Code, position = 0): boolean {
  return listAround(code).some((each) =>
    each.role === "argument" && listChildren(each.parent!, "argument")[position] === each
  );
}
