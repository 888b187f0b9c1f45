import { createRef, type RefObject } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { SourcePosition } from "@/engine/types.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { nameDraft } from "@/lib/draft_name.ts";
import { getPageDraft } from "../drafts/page_draft.ts";
import { type LearnerDraft, useDraft } from "../drafts/use_draft.ts";
import type { TypeCheckState } from "../language/attach_language.ts";
import type { Definition } from "../language/protocol.ts";
import { loadModule } from "../lazy/load_module.ts";
import type { CodeEditor, EditorOptions } from "./code_editor.ts";
import { useElementId } from "./id_prefix.ts";
import { readNonce } from "@/components/read_nonce.ts";
import { useStoredHistory } from "./use_stored_history.ts";
import type { ProgramFiles } from "./use_work_in_language.ts";

export interface ProgramOptions {
  readonly slug: string;
  readonly language: LanguageName;
  /** Undefined while they load. Until then, there is no program. */
  readonly files: ProgramFiles | undefined;
  /** False until the type checker should load. */
  readonly checksTypes: boolean;
  readonly onChange: () => void;
  readonly onRun: () => void;
  /** Shows a definition in the API file. */
  readonly showApi: (definition: Definition) => void;
}

/** The learner's program: in a text area, and in the editor once that has loaded. */
export interface ProgramEditor {
  readonly textarea: RefObject<HTMLTextAreaElement | null>;
  readonly host: RefObject<HTMLDivElement | null>;
  /** Id of the form that submits the program. */
  readonly formId: string;
  /** Id of the element with the editor's description for screen readers. */
  readonly notesId: string;
  /** The editor's label for screen readers. */
  readonly label: string;
  /** True once the page's JavaScript runs. Without it, learners submit the plain form. */
  readonly hasScript: boolean;
  readonly hasEditor: boolean;
  /** The editor; undefined until its script has loaded. */
  readonly editor: RefObject<CodeEditor | undefined>;
  readonly typeCheck: TypeCheckState;
  /** Error message if the program could not be formatted, or "". */
  readonly formatError: string;
  /** Fires "change" after each edit. A state would render the whole workspace for each key. */
  readonly changes: EventTarget;
  readonly draft: LearnerDraft;
  read(): string;
  /** Must be called when the text area's text has changed. */
  handleChange(): void;
  replace(source: string): void;
  format(): void;
  jump(place: SourcePosition): void;
}

export function useProgram(options: ProgramOptions): ProgramEditor {
  const { slug, language, files } = options;
  const formId = useElementId("program");
  const notesId = useElementId("editor-notes");
  const label = `Your program, in ${getLanguage(language).title}`;
  const program = useOpenProgram(language);
  const { textarea, host, editor } = program;
  const latestOptions = useRef(options);
  latestOptions.current = options;
  const [hasScript, setHasScript] = useState(false);
  const [loadedEditor, setLoadedEditor] = useState<CodeEditor>();
  const hasEditor = loadedEditor !== undefined && loadedEditor === editor.current;
  const [typeCheck, setTypeCheck] = useState<TypeCheckState>({ kind: "waiting" });
  const { formatError, format } = useFormat(editor);
  const { changes, draft, history, handleChange, replace } = useProgramDraft(program, options);
  useEffect(() => {
    setHasScript(true);
    setTypeCheck({ kind: "waiting" });
    if (files === undefined) return;
    const area = textarea.current!;
    let isCancelled = false;
    loadEditor({
      slug,
      language,
      api: files.api,
      area,
      page: { label, notesId, nonce: readNonce() },
      parent: host.current!,
      history: history.read(),
      onChange: handleChange,
      onFormat: format,
      onTypeCheck: (state) => isCancelled || setTypeCheck(state),
      onRun: () => latestOptions.current.onRun(),
      showApi: (definition) => latestOptions.current.showApi(definition),
    }, () => isCancelled).then((loaded) => isCancelled || setLoadedEditor(editor.current = loaded));
    return () => {
      isCancelled = true;
      editor.current?.destroy();
      editor.current = undefined;
    };
  }, [files]);
  useEffect(() => {
    if (options.checksTypes) editor.current?.checkTypes();
  }, [options.checksTypes, loadedEditor]);

  const elements = { textarea, host, editor, formId, notesId, label };
  const state = { hasScript, hasEditor, typeCheck, formatError, changes };
  const actions = { handleChange, replace, format, read: program.read, jump: program.jump };
  return { ...elements, ...state, ...actions, draft };
}

/** Keeps the program as a draft, and announces each change. */
function useProgramDraft(
  program: ReturnType<typeof useOpenProgram>,
  { slug, language, files, onChange }: ProgramOptions,
) {
  const latestOnChange = useRef(onChange);
  latestOnChange.current = onChange;
  const changes = useMemo(() => new EventTarget(), []);
  const name = nameDraft(slug, language);
  const history = useStoredHistory(name, program.editor);
  const announceChange = (): void => {
    latestOnChange.current();
    changes.dispatchEvent(new Event("change"));
  };
  useEffect(() => {
    // Text that was typed before the script ran replaces nothing. HTML drops a leading line break.
    const isTyped = files !== undefined && program.read().trim() !== files.source.trim();
    if (isTyped) getPageDraft(name).edit(program.read(), []);
  }, [files]);
  const draft = useDraft(files && name, (source) => {
    program.write(source ?? files!.source);
    announceChange();
  });
  const handleChange = (): void => {
    draft.edit(program.read());
    history.saveSoon();
    announceChange();
  };
  const replace = (source: string): void => {
    program.write(source);
    handleChange();
  };
  return { changes, draft, history, handleChange, replace };
}

/**
 * Returns the elements of the program in one language. Each change of the language brings new ones, so
 * that a request that is still under way never reads another language's program.
 */
function useOpenProgram(language: LanguageName) {
  return useMemo(() => {
    const textarea = createRef<HTMLTextAreaElement>();
    const editor: { current: CodeEditor | undefined } = { current: undefined };
    return {
      textarea,
      host: createRef<HTMLDivElement>(),
      editor,
      read: () => textarea.current!.value,
      write(source: string): void {
        editor.current?.replace(source);
        textarea.current!.value = source;
      },
      jump: (place: SourcePosition) =>
        editor.current ? editor.current.jump(place) : jumpInTextArea(textarea.current!, place),
    };
  }, [language]);
}

/** Formats the program on request, and reports an error if that fails. */
function useFormat(editor: RefObject<CodeEditor | undefined>) {
  const [formatError, setFormatError] = useState("");
  const format = () => {
    setFormatError("");
    editor.current?.format().catch(({ message }: Error) => setFormatError(message));
  };
  return { formatError, format };
}

interface EditorLoadOptions extends Omit<EditorOptions, "source"> {
  readonly area: HTMLTextAreaElement;
}

/** Replaces the text area by the editor once that has loaded. */
async function loadEditor(
  options: EditorLoadOptions,
  isCancelled: () => boolean,
): Promise<CodeEditor | undefined> {
  const { area, ...rest } = options;
  const { createEditor } = await loadModule(() => import("./code_editor.ts"));
  if (isCancelled()) return undefined;
  const hadFocus = document.activeElement === area;
  const onChange = (source: string) => {
    area.value = source;
    options.onChange(source);
  };
  const editor = createEditor({ ...rest, source: area.value, onChange });
  if (hadFocus) editor.focus();
  return editor;
}

function jumpInTextArea(area: HTMLTextAreaElement, { line, column = 1 }: SourcePosition): void {
  const linesBefore = area.value.split("\n").slice(0, line - 1);
  const offset = linesBefore.reduce((sum, text) => sum + text.length + 1, 0) + column - 1;
  area.focus();
  area.setSelectionRange(offset, offset);
}
