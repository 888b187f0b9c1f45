import { type EditorView, ViewPlugin } from "@codemirror/view";
import type { Note } from "@/debugger/protocol.ts";
import type { Target } from "./shown_step.ts";
import { valuesField } from "./values_field.ts";

/**
 * Editor extension that scrolls to each chosen step or line, once its values have arrived and the
 * editor is visible. It never scrolls while the cursor is in the code.
 */
export const scrollToValues = ViewPlugin.define((view) => {
  let reached: Target | undefined;
  const scroll = (): void => {
    const { shown, ranLines, isOutdated } = view.state.field(valuesField);
    if (shown === undefined || shown.target === reached || view.scrollDOM.clientHeight === 0) {
      return;
    }
    const { line, isOpening } = shown.target;
    if (line === undefined && shown.values === undefined) return;
    reached = shown.target;
    if (view.hasFocus || isOutdated) return;
    const deciding = line === undefined ? listDecidingLines(shown.values!.notes) : [line];
    const lines = deciding.length > 0 ? deciding : ranLines;
    // After Run, the learner may still be looking at the line that they have just written.
    const { number } = view.state.doc.lineAt(view.state.selection.main.head);
    if (isOpening && lines.includes(number) && isInView(view, number)) return;
    scrollToLines(view, lines);
  };
  // CodeMirror allows no measuring during an update.
  return { update: () => void requestAnimationFrame(scroll) };
});

/** Leaves out the lines that only led to a handler: heads of functions, and tests up to the dispatch. */
export function listDecidingLines(notes: readonly Note[]): number[] {
  const first = notes.findIndex(({ isDispatch }) => isDispatch);
  const lines = notes.filter(({ kind, isDispatch }, place) =>
    kind !== "parameters" && !isDispatch && !(kind === "test" && place < first)
  ).map(({ line }) => line);
  return [...new Set(lines)].sort((one, other) => one - other);
}

/** Moves the cursor to the next or previous line that ran. Returns false if there is none. */
export function goToRanLine(view: EditorView, by: 1 | -1): boolean {
  const { ranLines, line = 0 } = view.state.field(valuesField);
  const lines = by === 1 ? ranLines : ranLines.toReversed();
  const next = lines.find((each) => Math.sign(each - line) === by) ?? lines.at(0);
  if (next === undefined) return false;
  view.dispatch({ selection: { anchor: view.state.doc.line(next).from } });
  scrollToLines(view, [next]);
  return true;
}

/** Scrolls only the editor. CodeMirror's `scrollIntoView` would also move the page. */
function scrollToLines(view: EditorView, lines: readonly number[]): void {
  const { scrollDOM } = view;
  const tops = lines.map((line) => findTop(view, line));
  const height = scrollDOM.clientHeight - 3 * view.defaultLineHeight;
  const index = findMarkToScrollTo(tops, height, scrollDOM.scrollTop);
  if (index === undefined) return;
  const lastTop = tops.findLast((top) => top <= tops[index] + height)!;
  scrollDOM.scrollTop = (tops[index] + lastTop - height) / 2;
}

function isInView(view: EditorView, line: number): boolean {
  const offset = findTop(view, line) - view.scrollDOM.scrollTop;
  return offset >= 0 && offset < view.scrollDOM.clientHeight - view.defaultLineHeight;
}

function findTop(view: EditorView, line: number): number {
  const { doc } = view.state;
  return view.lineBlockAt(doc.line(Math.min(line, doc.lines)).from).top;
}

/**
 * Returns the index of the marked line to scroll to, so that as many marked lines as possible are
 * visible. Returns undefined if at least half of that number are visible already, since scrolling
 * would only distract.
 *
 * @param tops The position of each marked line, in pixels.
 * @param height The height of the visible part.
 * @param visibleTop Where the visible part begins.
 */
export function findMarkToScrollTo(
  tops: readonly number[],
  height: number,
  visibleTop: number,
): number | undefined {
  const countFrom = (start: number) =>
    tops.filter((top) => top >= start && top <= start + height).length;
  const counts = tops.map(countFrom);
  const countMax = Math.max(0, ...counts);
  return 2 * countFrom(visibleTop) < countMax ? counts.indexOf(countMax) : undefined;
}
