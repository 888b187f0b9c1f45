import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { nameDraft } from "@/lib/draft_name.ts";
import { loadProgress } from "../chapter/progress.ts";
import { type LearnerDraft, useDraft } from "../drafts/use_draft.ts";
import { loadModule } from "../lazy/load_module.ts";
import { translateText } from "../run/format_call.ts";
import { loadImage } from "../run/load_image.ts";
import { readLanguage } from "../use_language.ts";
import type { FunctionEditor } from "./create_function_editor.ts";
import type { WarmUpState } from "./use_warm_up.ts";
import { createFunctionCode } from "./warm_up.ts";

export interface FunctionEditorState {
  /** The element into which the editor is put. */
  readonly parent: RefObject<HTMLDivElement | null>;
  /** False until the editor has loaded. Until then, a text area takes its place. */
  readonly isLoaded: boolean;
  readonly label: string;
  readonly source: string;
  readonly draft: LearnerDraft;
  readonly replace: (source: string) => void;
  readonly run: () => void;
}

/** Loads a warm-up's editor, and keeps its draft for each language. */
export function useFunctionEditor(state: WarmUpState): FunctionEditorState {
  const { warmUp, language, runFunction, restoreFunction } = state;
  const stopId = `warm-up/${warmUp.name}`;
  const starter = createFunctionCode(warmUp, language);
  const label = `Your function ${translateText(warmUp.function.name, starter)}`;
  const parent = useRef<HTMLDivElement>(null);
  const openEditor = useRef<FunctionEditor>(undefined);
  const [editor, setEditor] = useState<FunctionEditor>();
  const [source, setSource] = useState(starter.source);
  const latestSource = useRef(source);
  // The first rendering has the default language, whatever the learner has chosen.
  const isChosen = typeof document !== "undefined" && language === readLanguage();
  const draft = useDraft(isChosen ? nameDraft(stopId, language) : undefined, (text) => {
    setSource(latestSource.current = text || starter.source);
    openEditor.current?.replace(latestSource.current);
    if (text && loadProgress().doneStops.includes(stopId)) restoreFunction(text);
  });
  const onChange = (source: string) => {
    if (source === latestSource.current) return;
    setSource(latestSource.current = source);
    draft.edit(source);
    // The download starts while the learner writes.
    loadImage(language);
  };
  const run = () => void runFunction(latestSource.current);

  useEffect(() => {
    if (!isChosen) return;
    let isCurrent = true;
    loadModule(() => import("./create_function_editor.ts")).then(({ createFunctionEditor }) => {
      if (!isCurrent) return;
      const element = parent.current!;
      const hadFocus = element.parentElement!.contains(document.activeElement);
      const options = { parent: element, language, source: latestSource.current, label, onChange };
      const editor = openEditor.current = createFunctionEditor({ ...options, onRun: run });
      if (hadFocus) editor.focus();
      setEditor(editor);
    });
    return () => {
      isCurrent = false;
      openEditor.current?.destroy();
      openEditor.current = undefined;
      setEditor(undefined);
    };
  }, [language, isChosen]);
  const replace = editor?.replace ?? onChange;
  return { parent, isLoaded: editor !== undefined, label, source, draft, replace, run };
}
