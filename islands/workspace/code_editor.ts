import { acceptCompletion } from "@codemirror/autocomplete";
import { historyField, indentWithTab } from "@codemirror/commands";
import { EditorState, type Extension, Prec, type StateCommand } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { basicSetup } from "codemirror";
import type { SourcePosition } from "@/engine/types.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import type { ShownStep } from "../debugger/shown_step.ts";
import { showStep, valuesExtension } from "../debugger/values_extension.ts";
import { attachLanguage, type TypeCheckState } from "../language/attach_language.ts";
import { listProblems } from "../language/problem_list.ts";
import type { Definition } from "../language/protocol.ts";
import { loadModule } from "../lazy/load_module.ts";
import { drawnSelectionTheme, editorTheme } from "./editor_theme.ts";
import { showControlCharacters } from "./show_control_characters.ts";
import { syntaxExtension } from "./syntax_extension.ts";
import { typeOverSelection } from "./type_over_selection.ts";
import { readHistory, writeHistory } from "./undo_history.ts";
import { wrapLines } from "./wrap_lines.ts";

export interface EditorOptions {
  readonly parent: HTMLElement;
  readonly slug: string;
  /** Default: TypeScript. Another language needs another editor. */
  readonly language?: LanguageName;
  /** Text of the exercise's API file. TypeScript's checker does not need it. */
  readonly api?: string;
  readonly source: string;
  /** Undo history from the previous visit, as `history()` returned it. */
  readonly history: string | undefined;
  readonly page: {
    /** Label of the editor for screen readers. */
    readonly label: string;
    /** Id of the element with the editor's description for screen readers. */
    readonly notesId: string;
    /** Nonce of the page's Content Security Policy, which the editor's styles need. */
    readonly nonce: string;
  };
  readonly onChange: (source: string) => void;
  readonly onRun: () => void;
  readonly onFormat: () => void;
  readonly onTypeCheck: (state: TypeCheckState) => void;
  /** Shows a definition in the API file. */
  readonly showApi: (definition: Definition) => void;
}

export interface CodeEditor {
  read(): string;
  /** Replaces the whole program as one change, which the learner can undo. */
  replace(source: string): void;
  /** Returns the undo history as text: see `readHistory`. */
  history(): string;
  /** False if the language has no formatter. `format` then does nothing. */
  readonly canFormat: boolean;
  /**
   * Formats the program.
   *
   * @throws Error with a message for the learner if that fails.
   */
  format(): Promise<void>;
  /** Loads the type checker, which is large, once the page is idle. Typing loads it at once. */
  checkTypes(): void;
  /** Opens the list of type errors below the program, and goes to the first error. */
  listProblems(): void;
  jump(place: SourcePosition): void;
  /** Shows the values of a step, or removes them. */
  showStep(step: ShownStep | undefined): void;
  focus(): void;
  destroy(): void;
}

/**
 * Creates a CodeMirror editor. Tab accepts a completion or indents; right after Escape it moves the
 * focus out of the editor.
 */
export function createEditor(options: EditorOptions): CodeEditor {
  const language = getLanguage(options.language).name;
  const typeChecker = attachLanguage({
    language,
    slug: options.slug,
    api: options.api,
    onState: options.onTypeCheck,
    showApi: options.showApi,
  });
  const extensions = [typeChecker.extension, createExtensions(options)];
  const view = new EditorView({ state: createState(options, extensions), parent: options.parent });
  const canFormat = language === "typescript";
  const startTypeChecker = () => typeChecker.start(view);
  view.contentDOM.addEventListener("input", startTypeChecker, { once: true });
  return {
    read: () => view.state.doc.toString(),
    replace: (source) => replace(view, source),
    history: () => writeHistory(view.state),
    canFormat,
    format: () => canFormat ? format(view) : Promise.resolve(),
    checkTypes: () => whenIdle(startTypeChecker),
    listProblems: () => void listProblems(view),
    jump: (place) => jump(view, place),
    showStep: (step) => showStep(view, step),
    focus: () => view.focus(),
    destroy() {
      typeChecker.close();
      view.destroy();
    },
  };
}

function createState({ source, history }: EditorOptions, extensions: Extension): EditorState {
  const savedState = readHistory(history, source);
  if (savedState !== undefined) {
    try {
      return EditorState.fromJSON(savedState, { extensions }, { history: historyField });
    } catch {
      // Another version of the editor has written the history. Start without it.
    }
  }
  return EditorState.create({ doc: source, extensions });
}

/** In pixels. A narrower editor, as on a phone or in a section, cannot show 80 columns. */
const UNWRAPPED_WIDTH_MIN = 640;

function createExtensions(options: EditorOptions): Extension {
  const toCommand = (call: () => void): StateCommand => () => {
    call();
    return true;
  };
  return [
    Prec.highest(keymap.of([
      { key: "Mod-Enter", preventDefault: true, run: toCommand(options.onRun) },
      { key: "Mod-s", preventDefault: true, run: toCommand(options.onRun) },
      { key: "Shift-Alt-f", preventDefault: true, run: toCommand(options.onFormat) },
      { key: "Tab", run: acceptCompletion },
    ])),
    keymap.of([indentWithTab]),
    basicSetup,
    showControlCharacters,
    options.parent.clientWidth < UNWRAPPED_WIDTH_MIN ? wrapLines : [],
    syntaxExtension(options.language),
    EditorView.cspNonce.of(options.page.nonce),
    EditorView.contentAttributes.of({
      "aria-label": options.page.label,
      "aria-describedby": options.page.notesId,
      // Editable elements are focusable anyway, but some scripts find them only by this attribute.
      tabindex: "0",
    }),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) options.onChange(update.state.doc.toString());
    }),
    typeOverSelection,
    valuesExtension,
    drawnSelectionTheme,
    editorTheme,
  ];
}

function replace(view: EditorView, source: string): void {
  const { length } = view.state.doc;
  view.dispatch({ changes: { from: 0, to: length, insert: source }, selection: { anchor: 0 } });
}

async function format(view: EditorView): Promise<void> {
  const { doc, selection } = view.state;
  const { formatProgram } = await loadModule(() => import("./format_program.ts"));
  const previousSource = doc.toString();
  const { source, cursor } = await formatProgram(previousSource, selection.main.head);
  // Discard the result if the learner has typed in the meantime.
  if (source === previousSource || !view.state.doc.eq(doc)) return;
  view.dispatch({
    changes: { from: 0, to: doc.length, insert: source },
    selection: { anchor: cursor },
    scrollIntoView: true,
  });
}

function jump(view: EditorView, { line, column = 1 }: SourcePosition): void {
  const { doc } = view.state;
  const targetLine = doc.line(Math.min(Math.max(line, 1), doc.lines));
  const anchor = Math.min(targetLine.from + Math.max(column, 1) - 1, targetLine.to);
  view.dispatch({
    selection: { anchor },
    effects: EditorView.scrollIntoView(anchor, { y: "center" }),
  });
  view.focus();
}

/**
 * Runs something when the browser is idle, or after two seconds in Safari, which has no
 * `requestIdleCallback`.
 */
function whenIdle(work: () => void): void {
  if (typeof requestIdleCallback === "function") requestIdleCallback(work, { timeout: 10_000 });
  else setTimeout(work, 2_000);
}
