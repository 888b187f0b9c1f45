import type { Extension } from "@codemirror/state";
import { type EditorView, layer, type LayerMarker } from "@codemirror/view";
import { h, render } from "preact";
import { LineNotes, measureNotes, measureQuestion } from "./LineNotes.tsx";
import { valuesField } from "./values_field.ts";

/** The font size of a note, in rem. See debugger.css. */
const NOTE_FONT_REM = 0.75;
/** Space between a line and its notes, in pixels. */
const GAP = 10;
/** Width of the arrow before notes that have moved down a line, in characters. */
const ARROW_WIDTH = 2;
/** Notes that fit on neither line move down only if they gain this many characters. */
const GAIN_MIN = 24;

/**
 * Editor extension that draws notes after their lines. They are in a layer above the text, so they
 * cannot move it, and are never selected or copied with it.
 */
export const notesLayer: Extension = layer({
  above: true,
  class: "cm-notes",
  mount: (element) => element.removeAttribute("aria-hidden"),
  update: ({ state, startState, viewportChanged }) =>
    viewportChanged || state.field(valuesField) !== startState.field(valuesField),
  markers(view) {
    const { notes, line } = view.state.field(valuesField);
    const lines = new Set(line === undefined ? notes.keys() : [...notes.keys(), line]);
    return [...lines].sort((a, b) => a - b).flatMap((line) => placeNotes(view, line) ?? []);
  },
});

/** The free space after a line. */
interface Space {
  readonly left: number;
  readonly middle: number;
  /** In characters of a note. */
  readonly room: number;
}

/** Places notes after their line, or after the next line if only that has room for them. */
function placeNotes(view: EditorView, line: number): LayerMarker | undefined {
  const values = view.state.field(valuesField);
  const own = measureSpace(view, line);
  if (own === undefined) return undefined;
  const width = measureNotes(values, line) + measureQuestion(values, line);
  const isNextFree = !values.notes.has(line + 1) && values.line !== line + 1;
  const next = own.room < width && isNextFree ? measureSpace(view, line + 1) : undefined;
  const isBelow = next !== undefined &&
    next.room >= Math.min(width, own.room + GAIN_MIN) + ARROW_WIDTH;
  const { left, middle, room } = isBelow ? { ...next, room: next.room - ARROW_WIDTH } : own;
  const update = (element: HTMLElement): boolean => {
    element.role = "group";
    element.ariaLabel = `Line ${line}`;
    element.toggleAttribute("data-below", isBelow);
    element.style.left = `${left}px`;
    element.style.top = `${middle}px`;
    element.style.maxWidth = `${Math.max(GAP, view.scrollDOM.clientWidth - left)}px`;
    render(h(LineNotes, { view, line, room }), element);
    return true;
  };
  const draw = (): HTMLElement => {
    const element = document.createElement("div");
    update(element);
    return element;
  };
  return { eq: () => false, update, draw };
}

/** Returns undefined if the line is folded, or far out of view. */
function measureSpace(view: EditorView, line: number): Space | undefined {
  const { scrollDOM, state: { doc } } = view;
  if (line > doc.lines) return undefined;
  const { from, to } = doc.line(line);
  const isDrawn = view.visibleRanges.some((range) => range.from <= from && to <= range.to);
  const end = isDrawn ? view.coordsAtPos(view.lineBlockAt(to).to) : null;
  if (end === null) return undefined;
  const frame = scrollDOM.getBoundingClientRect();
  const right = end.right - frame.left + scrollDOM.scrollLeft;
  const width = Math.max(0, scrollDOM.clientWidth - right - GAP);
  return {
    left: right + Math.min(GAP, width / 4),
    middle: (end.top + end.bottom) / 2 - frame.top + scrollDOM.scrollTop,
    room: Math.floor(width / measureNoteCharacter(view)),
  };
}

function measureNoteCharacter({ defaultCharacterWidth, contentDOM }: EditorView): number {
  const [codePx, remPx] = [contentDOM, document.documentElement]
    .map((element) => parseFloat(getComputedStyle(element).fontSize));
  return defaultCharacterWidth * NOTE_FONT_REM * remPx / codePx;
}
