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
} from "@codemirror/view";
import { h, render } from "preact";
import { notesLayer } from "./notes_layer.ts";
import { goToRanLine, scrollToValues } from "./scroll_to_values.ts";
import type { ShownStep } from "./shown_step.ts";
import { changeValues, valuesField } from "./values_field.ts";
import { ValuesStrip } from "./ValuesStrip.tsx";

/** Editor extension that shows what a step did: the lines that ran, and their values. */
export const valuesExtension: Extension = [
  valuesField,
  notesLayer,
  scrollToValues,
  EditorView.editorAttributes.of({ class: "cm-with-values" }),
  EditorView.decorations.compute([valuesField], markStatements),
  lineNumberMarkers.compute([valuesField], markLinks),
  showPanel.from(valuesField, ({ shown }) => shown === undefined ? null : createStrip),
  keymap.of([
    { key: "F4", run: (view) => goToRanLine(view, 1), shift: (view) => goToRanLine(view, -1) },
    { key: "F9", run: focusStrip },
  ]),
];

/** Shows a step in an editor that has `valuesExtension`, or removes it. */
export function showStep(view: EditorView, shown: ShownStep | undefined): void {
  const target = shown?.target;
  const isSameTarget = target === view.state.field(valuesField).shown?.target;
  const change = isSameTarget ? { shown } : { shown, line: target?.line, round: target?.note };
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

function createStrip(view: EditorView): Panel {
  const dom = document.createElement("div");
  const update = () => render(h(ValuesStrip, { view }), dom);
  update();
  return { dom, update };
}

function focusStrip(view: EditorView): boolean {
  const line = view.dom.querySelector<HTMLElement>(".values-line");
  (line?.querySelector("button") ?? line)?.focus();
  return line !== null;
}
