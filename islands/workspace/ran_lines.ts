import {
  type ChangeDesc,
  ChangeSet,
  type Extension,
  MapMode,
  StateEffect,
  StateField,
  type Text,
} from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  EditorView,
  type Panel,
  showPanel,
} from "@codemirror/view";

/** The lines of a program that a step of a run executed. */
export interface RanLines {
  /** Numbers of the executed lines, ordered by their last execution. */
  readonly lines: readonly number[];
  /** The program that ran. */
  readonly source: string;
  readonly step: number;
  /** True if the node crashed after the last of these lines. */
  readonly crashes: boolean;
  /** False until the reader selects a step of the run. */
  readonly isSelected: boolean;
}

/** The program of the last run, its changes since then, and the lines that are marked now. */
interface Marks {
  readonly ranProgram: Text;
  readonly changesSinceRun: ChangeDesc;
  readonly lines: DecorationSet;
  /** Explains the marks; undefined if no step is selected. */
  readonly note: string | undefined;
  /**
   * True if the editor is hidden and should scroll to the marked lines when it becomes visible. On
   * a phone, the result hides the editor.
   */
  readonly isScrollPending: boolean;
}

const setMarks = StateEffect.define<Marks>();

const marksField = StateField.define<Marks>({
  create: ({ doc }) => createEmptyMarks(doc),
  update(marks, transaction) {
    const set = transaction.effects.find((effect) => effect.is(setMarks));
    if (set !== undefined) return set.value;
    if (!transaction.docChanged) return marks;
    const lines = marks.lines.map(transaction.changes);
    const areAllDeleted = lines.size === 0 && marks.lines.size > 0;
    return {
      ...marks,
      changesSinceRun: marks.changesSinceRun.composeDesc(transaction.changes.desc),
      lines,
      note: areAllDeleted ? undefined : marks.note,
    };
  },
  provide: (field) => [
    EditorView.decorations.from(field, ({ lines }) => lines),
    showPanel.from(field, ({ note }) => note === undefined ? null : createNotePanel),
  ],
});

const runPendingScroll = EditorView.updateListener.of(({ view, geometryChanged }) => {
  const marks = view.state.field(marksField);
  if (!marks.isScrollPending || !geometryChanged || isHidden(view)) return;
  view.dispatch({ effects: setMarks.of({ ...marks, isScrollPending: false }) });
  scrollToMarks(view, view.scrollDOM.scrollTop);
});

/** Editor extension that marks the lines of a program that a step of a run executed. */
export const ranLinesExtension: Extension = [marksField, runPendingScroll];

/** Must be called when the program is run, so that its lines can be found after later changes. */
export function rememberRun(view: EditorView): void {
  view.dispatch({ effects: setMarks.of(createEmptyMarks(view.state.doc)) });
}

/**
 * Marks the lines that a step executed, and the one that crashed the node, and removes earlier marks.
 * If the reader selected the step, it also scrolls to them, but never while the learner is typing.
 * It skips lines that were deleted since the run, and marks nothing if the program is not the one
 * that ran last.
 */
export function markRanLines(view: EditorView, step: RanLines | undefined): void {
  const previous = view.state.field(marksField);
  const isKnown = step === undefined || previous.ranProgram.toString() === step.source;
  const { ranProgram, changesSinceRun } = isKnown ? previous : createEmptyMarks(view.state.doc);
  const isMarked = step !== undefined && ranProgram.toString() === step.source;
  const crashedLine = step?.crashes ? step.lines.at(-1) : undefined;
  const marks = (isMarked ? step.lines : []).flatMap((line) => {
    const offset = line <= ranProgram.lines
      ? changesSinceRun.mapPos(ranProgram.line(line).from, 1, MapMode.TrackDel)
      : null;
    if (offset === null) return [];
    const cssClass = line === crashedLine ? "cm-ran cm-ran-crash" : "cm-ran";
    return [Decoration.line({ class: cssClass }).range(view.state.doc.lineAt(offset).from)];
  });
  const note = isMarked ? describeMarks(step) : undefined;
  const lines = Decoration.set(marks, true);
  const isScrollPending = step !== undefined && step.isSelected && isHidden(view);
  view.dispatch({
    effects: setMarks.of({ ranProgram, changesSinceRun, lines, note, isScrollPending }),
  });
  if (step?.isSelected && !view.hasFocus) scrollToMarks(view, view.scrollDOM.scrollTop);
}

function isHidden(view: EditorView): boolean {
  return view.scrollDOM.clientHeight === 0;
}

function describeMarks({ lines, step, crashes }: RanLines): string {
  if (lines.length === 0) return `Step ${step} ran no line of your program.`;
  return `Step ${step} ran the marked lines${crashes ? ", and then the node crashed" : ""}.`;
}

/**
 * Scrolls to the marked lines, but does not move the cursor. Returns the offset that it scrolled to.
 *
 * @param visibleTop Where the visible part begins, to scroll only if most marks are outside it.
 */
function scrollToMarks(view: EditorView, visibleTop?: number): number | undefined {
  const offsets = listMarkedOffsets(view);
  const tops = offsets.map((offset) => view.lineBlockAt(offset).top);
  const margin = 2 * view.defaultLineHeight;
  const markIndex = findMarkToScrollTo(tops, view.scrollDOM.clientHeight - margin, visibleTop);
  if (markIndex === undefined) return undefined;
  view.dispatch({
    effects: EditorView.scrollIntoView(offsets[markIndex], { y: "start", yMargin: margin }),
  });
  return offsets[markIndex];
}

/** Moves the focus and the cursor to the marked lines, and names them for screen readers. */
function goToMarks(view: EditorView): void {
  const offsets = listMarkedOffsets(view);
  const anchor = scrollToMarks(view) ?? offsets[0];
  const numbers = offsets.map((offset) => view.state.doc.lineAt(offset).number);
  view.dispatch({
    selection: { anchor },
    effects: EditorView.announce.of(`Marked lines: ${numbers.join(", ")}.`),
  });
  view.focus();
}

function listMarkedOffsets({ state }: EditorView): number[] {
  const offsets: number[] = [];
  state.field(marksField).lines.between(0, state.doc.length, (from) => {
    offsets.push(from);
  });
  return offsets;
}

/** Creates the line below the program that explains the marks. Screen readers announce it. */
function createNotePanel(view: EditorView): Panel {
  const dom = document.createElement("div");
  dom.className = "cm-ran-note";
  const text = document.createElement("span");
  text.role = "status";
  const button = document.createElement("button");
  button.type = "button";
  button.textContent = "Show them";
  button.onclick = () => goToMarks(view);
  dom.append(text, button);
  const update = () => {
    const { note = "", lines } = view.state.field(marksField);
    if (text.textContent !== note) text.textContent = note;
    button.hidden = lines.size === 0;
  };
  update();
  return { dom, update };
}

function createEmptyMarks(doc: Text): Marks {
  return {
    ranProgram: doc,
    changesSinceRun: ChangeSet.empty(doc.length).desc,
    lines: Decoration.none,
    note: undefined,
    isScrollPending: false,
  };
}

/**
 * Returns the index of the marked line to scroll to, so that as many marked lines as possible are
 * visible. Returns undefined if at least half of that number are visible already, since scrolling
 * would only distract.
 *
 * @param tops The position of each marked line, in pixels.
 * @param height The height of the visible part.
 * @param visibleTop Where the visible part begins. Default: always returns an index.
 */
export function findMarkToScrollTo(
  tops: readonly number[],
  height: number,
  visibleTop = -Infinity,
): number | undefined {
  const countFrom = (start: number) =>
    tops.filter((top) => top >= start && top <= start + height).length;
  const counts = tops.map(countFrom);
  const countMax = Math.max(0, ...counts);
  return 2 * countFrom(visibleTop) < countMax ? counts.indexOf(countMax) : undefined;
}
