import { countColumn, type EditorState, type Extension, type Range } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";

/** Leaves room for the rest of a deeply indented line. */
const HANGING_INDENT_MAX = "20ch";

const indentationMark = Decoration.mark({ class: "cm-indentation" });

const theme = EditorView.theme({
  ".cm-content": { "--space-width": "1ch" },
  // Four full spaces for each level would leave a phone too little room for the code.
  "@media (max-width: 639px)": {
    ".cm-content[data-language=python]": { "--space-width": "0.5ch" },
  },
  ".cm-lineWrapping .cm-line": {
    "--hang": `min(var(--spaces, 0) * var(--space-width) + 3ch, ${HANGING_INDENT_MAX})`,
    paddingLeft: "calc(0.5rem + var(--hang))",
    textIndent: "calc(-1 * var(--hang))",
  },
  // Without `pre`, a long first word would leave the indentation on a row of its own.
  ".cm-indentation": { whiteSpace: "pre", letterSpacing: "calc(var(--space-width) - 1ch)" },
});

/** Editor extension that wraps long lines, and indents the rest of a line more than its start. */
export const wrapLines: Extension = [
  EditorView.lineWrapping,
  EditorView.decorations.compute(["doc"], markIndentation),
  theme,
];

function markIndentation({ doc, tabSize }: EditorState): DecorationSet {
  const marks: Range<Decoration>[] = [];
  for (let number = 1; number <= doc.lines; number++) {
    const { from, text } = doc.line(number);
    const [indentation] = /^[ \t]*/.exec(text)!;
    if (indentation === "") continue;
    // CodeMirror sets this through the CSSOM, which the content security policy allows.
    const style = `--spaces: ${countColumn(indentation, tabSize)}`;
    marks.push(
      Decoration.line({ attributes: { style } }).range(from),
      indentationMark.range(from, from + indentation.length),
    );
  }
  return Decoration.set(marks);
}
