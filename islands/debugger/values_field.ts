import { StateEffect, StateField, type Transaction } from "@codemirror/state";
import type { DebugQuestion, Note, Statement } from "@/debugger/protocol.ts";
import { chooseNotes } from "./choose_notes.ts";
import type { LineNote, ShownStep } from "./shown_step.ts";

/** What an editor shows of a step. */
export interface ShownValues extends Choices {
  /** True if the code differs from the program that ran. It then has no marks or notes. */
  readonly isOutdated: boolean;
  readonly notes: ReadonlyMap<number, readonly LineNote[]>;
  /** In ascending order. */
  readonly ranLines: readonly number[];
  /** The statements that did not run, outer ones first. */
  readonly skipped: readonly Statement[];
}

interface Choices {
  readonly shown?: ShownStep;
  /** The selected line. It follows the cursor and the links of an answer. */
  readonly line?: number;
  /** True while a box below that line shows all its notes. */
  readonly isOpen?: boolean;
  /** The note whose round the reader has chosen. */
  readonly round?: Note;
}

export const changeValues = StateEffect.define<Choices>();

const NO_VALUES: ShownValues = { isOutdated: false, notes: new Map(), ranLines: [], skipped: [] };

export const valuesField = StateField.define<ShownValues>({
  create: () => NO_VALUES,
  update(previous, transaction) {
    const change = readChange(transaction);
    if (change === undefined && !transaction.docChanged) return previous;
    const { shown, line, round, isOpen } = { ...previous, ...change };
    if (shown === undefined) return NO_VALUES;
    if (!transaction.newDoc.eq(transaction.startState.toText(shown.source))) {
      return { ...NO_VALUES, shown, isOutdated: true };
    }
    const notes = chooseNotes(shown, round);
    return { shown, line, round, isOpen, isOutdated: false, notes, ...splitStatements(shown) };
  },
});

/** Returns the question about the selected line, if a statement there did not run. */
export function findQuestion({ shown, skipped, line = 0 }: ShownValues): DebugQuestion | undefined {
  const statement = skipped.find((each) => each.line === line) ??
    skipped.findLast((each) => each.line < line && line <= each.endLine);
  if (statement === undefined || !shown?.values?.node) return undefined;
  return { kind: "not run", site: statement.site, nodes: [shown.values.node], step: shown.step };
}

function readChange({ effects, selection, newDoc }: Transaction): Choices | undefined {
  if (selection !== undefined) {
    return { line: newDoc.lineAt(selection.main.head).number, isOpen: false };
  }
  return effects.find((effect) => effect.is(changeValues))?.value;
}

function splitStatements(
  { statements, values }: ShownStep,
): Pick<ShownValues, "ranLines" | "skipped"> {
  if (values === undefined) return { ranLines: [], skipped: [] };
  const ran = statements.filter(({ site }) => values.ran.includes(site));
  const lines = new Set(values.notes.map(({ line }) => line));
  for (const statement of ran) {
    const isCompound = statements.some((each) => each !== statement && contains(statement, each));
    const lastLine = isCompound ? statement.line : statement.endLine;
    for (let line = statement.line; line <= lastLine; line++) lines.add(line);
  }
  // A callback can run in a later step than the statement that contains it.
  const skipped = statements.filter((statement) => !ran.some((each) => contains(statement, each)));
  return { ranLines: [...lines].sort((a, b) => a - b), skipped: values.node === "" ? [] : skipped };
}

function contains(outer: Statement, inner: Statement): boolean {
  const startsInside = (inner.line - outer.line || inner.column - outer.column) >= 0;
  const endsInside = (outer.endLine - inner.endLine || outer.endColumn - inner.endColumn) >= 0;
  return startsInside && endsInside;
}
