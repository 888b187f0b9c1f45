import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { Prec } from "@codemirror/state";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";
import { minimalSetup } from "codemirror";
import type { LanguageName } from "@/languages/languages.ts";
import { drawnSelectionTheme, editorTheme } from "../workspace/editor_theme.ts";
import { readNonce } from "@/components/read_nonce.ts";
import { syntaxExtension } from "../workspace/syntax_extension.ts";
import { typeOverSelection } from "../workspace/type_over_selection.ts";
import { wrapLines } from "../workspace/wrap_lines.ts";

export interface FunctionEditorOptions {
  readonly parent: HTMLElement;
  readonly language: LanguageName;
  readonly source: string;
  /** Label for screen readers. */
  readonly label: string;
  readonly onChange: (source: string) => void;
  readonly onRun: () => void;
}

export interface FunctionEditor {
  /** Replaces the text as one change, which the learner can undo. */
  replace(source: string): void;
  focus(): void;
  destroy(): void;
}

/** Creates a small editor without a type checker. Long lines wrap, and Tab leaves it. */
export function createFunctionEditor(options: FunctionEditorOptions): FunctionEditor {
  const run = () => {
    options.onRun();
    return true;
  };
  const view = new EditorView({
    doc: options.source,
    parent: options.parent,
    extensions: [
      Prec.highest(keymap.of([{ key: "Mod-Enter", run }, ...closeBracketsKeymap])),
      minimalSetup,
      lineNumbers(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      syntaxExtension(options.language),
      wrapLines,
      EditorView.cspNonce.of(readNonce()),
      EditorView.contentAttributes.of({ "aria-label": options.label, tabindex: "0" }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) options.onChange(state.doc.toString());
      }),
      typeOverSelection,
      drawnSelectionTheme,
      editorTheme,
    ],
  });
  return {
    replace: (insert) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } }),
    focus: () => view.focus(),
    destroy: () => view.destroy(),
  };
}
