import type { Extension } from "@codemirror/state";
import { highlightSpecialChars } from "@codemirror/view";

/** Draws a dot for each control character, so that code cannot look different from how it runs. */
export const showControlCharacters: Extension = highlightSpecialChars({
  addSpecialChars: /[\u202a-\u202e\u2066-\u2069]/,
});
