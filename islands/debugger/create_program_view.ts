import { standardKeymap } from "@codemirror/commands";
import { EditorView, highlightActiveLineGutter, keymap } from "@codemirror/view";
import { readNonce } from "@/components/read_nonce.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { readOnlyExtension } from "../workspace/read_only_extension.ts";
import { wrapLines } from "../workspace/wrap_lines.ts";
import type { ShownStep } from "./shown_step.ts";
import { showStep, valuesExtension } from "./values_extension.ts";

export interface ProgramView {
  show(step: ShownStep): void;
  destroy(): void;
}

/** Creates a read-only editor that shows a step with its program. */
export function createProgramView(parent: HTMLElement, language?: LanguageName): ProgramView {
  const view = new EditorView({
    parent,
    extensions: [
      // A cursor selects the line to ask about. It needs no keyboard on the screen.
      EditorView.editable.of(true),
      EditorView.contentAttributes.of({ inputmode: "none" }),
      readOnlyExtension({ language, label: "The program, read-only", nonce: readNonce() }),
      keymap.of(standardKeymap),
      highlightActiveLineGutter(),
      wrapLines,
      valuesExtension,
    ],
  });
  return {
    show(step) {
      const { doc } = view.state;
      const insert = view.state.toText(step.source);
      if (!insert.eq(doc)) view.dispatch({ changes: { from: 0, to: doc.length, insert } });
      showStep(view, step);
    },
    destroy: () => view.destroy(),
  };
}
