import { selectAll } from "@codemirror/commands";
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";
import type { LanguageName } from "@/languages/languages.ts";
import { editorTheme } from "./editor_theme.ts";
import { showControlCharacters } from "./show_control_characters.ts";
import { syntaxExtension } from "./syntax_extension.ts";

/** Returns the editor extension for code that the learner reads and copies, but not edits. */
export function readOnlyExtension({ language, label, nonce }: {
  readonly language?: LanguageName;
  /** Label for screen readers. */
  readonly label: string;
  /** Nonce of the page's Content Security Policy, which the editor's styles need. */
  readonly nonce: string;
}): Extension {
  return [
    lineNumbers(),
    showControlCharacters,
    syntaxExtension(language),
    EditorState.readOnly.of(true),
    EditorView.editable.of(false),
    // Without this, the browser selects the whole page.
    keymap.of([{ key: "Mod-a", run: selectAll }]),
    EditorView.cspNonce.of(nonce),
    EditorView.contentAttributes.of({
      "aria-label": label,
      "aria-readonly": "true",
      tabindex: "0",
    }),
    editorTheme,
  ];
}
