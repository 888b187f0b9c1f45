import { type EditorState, type Extension, RangeSet } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  keymap,
  lineNumberMarkers,
  type Panel,
  showPanel,
  showTooltip,
  type Tooltip,
  type TooltipView,
} from "@codemirror/view";
import { h, render } from "preact";
import { describeLine, LineNotes } from "./LineNotes.tsx";
import { notesLayer } from "./notes_layer.ts";
import { goToRanLine, scrollToValues } from "./scroll_to_values.ts";
import type { ShownStep } from "./shown_step.ts";
import { StepLabel } from "./StepLabel.tsx";
import { changeValues, findQuestion, valuesField } from "./values_field.ts";

/** Editor extension that shows what a step did: the lines that ran, and their values. */
export const valuesExtension: Extension = [
  valuesField,
  notesLayer,
  scrollToValues,
  EditorView.decorations.compute([valuesField], markStatements),
  lineNumberMarkers.compute([valuesField], markLinks),
  showPanel.from(valuesField, ({ shown }) => shown === undefined ? null : createLabel),
  showTooltip.compute([valuesField], placeOpenLine),
  keymap.of([
    { key: "F4", run: (view) => visitRanLine(view, 1), shift: (view) => visitRanLine(view, -1) },
    { key: "F9", run: openLine },
  ]),
];

/** Shows a step in an editor that has `valuesExtension`, or removes it. */
export function showStep(view: EditorView, shown: ShownStep | undefined): void {
  const target = shown?.target;
  const isSameTarget = target === view.state.field(valuesField).shown?.target;
  const change = isSameTarget
    ? { shown }
    : { shown, line: target?.line, round: target?.note, isOpen: false };
  view.dispatch({ effects: changeValues.of(change) });
}

const ranMark = Decoration.line({ class: "cm-ran" });
const skippedMark = Decoration.mark({ class: "cm-skipped" });
const linkMarker = new class extends GutterMarker {
  override elementClass = "cm-linked";
}();

function markStatements(state: EditorState): DecorationSet {
  const { ranLines, skipped } = state.field(valuesField);
  const startOf = (line: number): number => state.doc.line(line).from;
  return Decoration.set([
    ...ranLines.map((line) => ranMark.range(startOf(line))),
    ...skipped.map(({ line, column, endLine, endColumn }) =>
      skippedMark.range(startOf(line) + column, startOf(endLine) + endColumn)
    ),
  ], true);
}

function markLinks(state: EditorState): RangeSet<GutterMarker> {
  const { shown, isOutdated } = state.field(valuesField);
  if (shown === undefined || isOutdated) return RangeSet.empty;
  const lines = shown.links.flatMap(({ line }) => line ?? []);
  return RangeSet.of(lines.map((line) => linkMarker.range(state.doc.line(line).from)), true);
}

function createLabel(view: EditorView): Panel {
  const dom = document.createElement("div");
  const update = () => render(h(StepLabel, { view }), dom);
  update();
  return { dom, update };
}

function visitRanLine(view: EditorView, by: 1 | -1): boolean {
  if (!goToRanLine(view, by)) return false;
  view.dispatch({ effects: EditorView.announce.of(describeLine(view.state.field(valuesField))) });
  return true;
}

function openLine(view: EditorView): boolean {
  const values = view.state.field(valuesField);
  const { line = 0, notes } = values;
  if (!notes.has(line) && !findQuestion(values)) return false;
  view.dispatch({ effects: changeValues.of({ isOpen: true }) });
  return true;
}

function placeOpenLine(state: EditorState): Tooltip | null {
  const { isOpen, line } = state.field(valuesField);
  return isOpen && line ? { pos: state.doc.line(line).from, create: createLineBox } : null;
}

/** Creates the box with all notes of a line. It has the focus until it closes. */
function createLineBox(view: EditorView): TooltipView {
  const dom = document.createElement("div");
  const close = () => view.dispatch({ effects: changeValues.of({ isOpen: false }) });
  const update = () => {
    const line = view.state.field(valuesField).line!;
    dom.ariaLabel = `Values of line ${line}`;
    render(h(LineNotes, { view, line }), dom);
  };
  Object.assign(dom, { className: "values-line", role: "group", tabIndex: -1 });
  dom.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || dom.querySelector("dialog[open]")) return;
    event.preventDefault();
    view.focus();
    close();
  });
  update();
  // The box is still far away when it is mounted.
  const mount = () => (dom.querySelector("button") ?? dom).focus({ preventScroll: true });
  return { dom, update, mount };
}
