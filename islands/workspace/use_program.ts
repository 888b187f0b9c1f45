import { createRef, type RefObject } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { SourcePosition } from "@/engine/types.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import type { TypeCheckState } from "../language/attach_language.ts";
import type { Definition } from "../language/protocol.ts";
import { loadModule } from "../lazy/load_module.ts";
import type { CodeEditor, EditorOptions } from "./code_editor.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { createDrafts, type Drafts } from "./drafts.ts";
import { useElementId } from "./id_prefix.ts";
import { readNonce } from "@/components/read_nonce.ts";
import { type BrowserDraft, type DraftListeners, useDraft } from "./use_draft.ts";
import type { ProgramFiles } from "./use_work_in_language.ts";

export interface ProgramOptions extends DraftListeners {
  readonly slug: string;
  readonly language: LanguageName;
  /** Undefined while they load. Until then, there is no program. */
  readonly files: ProgramFiles | undefined;
  /** False until the type checker should load. */
  readonly checksTypes: boolean;
  readonly onRun: () => void;
  /** Shows a definition in the API file. */
  readonly showApi: (definition: Definition) => void;
}

/** The learner's program: in a text area, and in the editor once that has loaded. */
export interface ProgramEditor extends BrowserDraft {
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
  read(): string;
  format(): void;
  jump(place: SourcePosition): void;
}

export function useProgram(options: ProgramOptions): ProgramEditor {
  const { slug, language, files } = options;
  const formId = useElementId("program");
  const notesId = useElementId("editor-notes");
  const label = `Your program, in ${getLanguage(language).title}`;
  const program = useOpenProgram(slug, language);
  const { textarea, host, editor, drafts } = program;
  const latestOptions = useRef(options);
  latestOptions.current = options;
  const [hasScript, setHasScript] = useState(false);
  const [loadedEditor, setLoadedEditor] = useState<CodeEditor>();
  const hasEditor = loadedEditor !== undefined && loadedEditor === editor.current;
  const [typeCheck, setTypeCheck] = useState<TypeCheckState>({ kind: "waiting" });
  const { formatError, format } = useFormat(editor);
  const changes = useMemo(() => new EventTarget(), []);
  const draft = useDraft(program, {
    onChange() {
      latestOptions.current.onChange();
      changes.dispatchEvent(new Event("change"));
    },
    onOtherTab: () => latestOptions.current.onOtherTab(),
  });
  useEffect(() => {
    setHasScript(true);
    setTypeCheck({ kind: "waiting" });
    if (files === undefined) return;
    const area = textarea.current!;
    area.value = chooseFirstText(area.value, drafts.read(), files);
    let isCancelled = false;
    loadEditor({
      slug,
      language,
      api: files.api,
      area,
      page: { label, notesId, nonce: readNonce() },
      parent: host.current!,
      history: drafts.readHistory(),
      onChange: draft.handleChange,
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
  return { ...elements, ...state, ...draft, format, read: program.read, jump: program.jump };
}

/**
 * Returns the elements and the storage of the program in one language. Each change of the language
 * brings new ones, so that a request that is still under way never reads another language's program.
 */
function useOpenProgram(slug: string, language: LanguageName) {
  /** Programs that the browser has refused to store. They last until the page is closed. */
  const unsavedSources = useRef(new Map<LanguageName, string>()).current;
  return useMemo(() => {
    const textarea = createRef<HTMLTextAreaElement>();
    const editor: { current: CodeEditor | undefined } = { current: undefined };
    const stored = createDrafts(slug, getLearnerStorage, language);
    const drafts: Drafts = {
      ...stored,
      read: () => unsavedSources.get(language) ?? stored.read(),
      write(source, history) {
        unsavedSources.set(language, source);
        return stored.write(source, history) && unsavedSources.delete(language);
      },
    };
    return {
      textarea,
      host: createRef<HTMLDivElement>(),
      editor,
      drafts,
      read: () => textarea.current!.value,
      write(source: string): boolean {
        if (textarea.current === null) return false;
        editor.current?.replace(source);
        textarea.current.value = source;
        return true;
      },
      history: () => editor.current?.history(),
      jump: (place: SourcePosition) =>
        editor.current ? editor.current.jump(place) : jumpInTextArea(textarea.current!, place),
    };
  }, [language]);
}

/** Text that was typed before the script ran stays, unless it would replace a draft not yet shown. */
function chooseFirstText(
  typed: string,
  draft: string | undefined,
  { source }: ProgramFiles,
): string {
  // HTML drops a leading line break.
  return draft ?? (typed.trim() === source.trim() ? source : typed);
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
