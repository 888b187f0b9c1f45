import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { loadProgress } from "../chapter/progress.ts";
import { loadModule } from "../lazy/load_module.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { type FollowedValue, followValue } from "../owner/watch_storage.ts";
import { translateText } from "../run/format_call.ts";
import { loadImage } from "../run/load_image.ts";
import { readLanguage } from "../use_language.ts";
import { createDrafts } from "../workspace/drafts.ts";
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
  /** False if the browser could not store the last change. */
  readonly isSaved: boolean;
  readonly replace: (source: string) => void;
  readonly run: () => void;
}

/** Loads a warm-up's editor, and keeps its draft for each language in the browser. */
export function useFunctionEditor(state: WarmUpState): FunctionEditorState {
  const { warmUp, language, runFunction, restoreFunction } = state;
  const stopId = `warm-up/${warmUp.name}`;
  const starter = createFunctionCode(warmUp, language);
  const label = `Your function ${translateText(warmUp.function.name, starter)}`;
  const drafts = createDrafts(stopId, getLearnerStorage, language);
  const parent = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<FunctionEditor>();
  const [source, setSource] = useState(starter.source);
  const [isSaved, setSaved] = useState(true);
  const latestSource = useRef(source);
  const storedSource = useRef<FollowedValue<string>>(undefined);
  const onChange = (source: string) => {
    if (source === latestSource.current) return;
    setSource(latestSource.current = source);
    storedSource.current?.save(source);
    // The download starts while the learner writes.
    loadImage(language);
  };
  const run = () => void runFunction(latestSource.current);

  useEffect(() => {
    // The first rendering has the default language, whatever the learner has chosen.
    if (language !== readLanguage()) return;
    let isCurrent = true;
    let editor: FunctionEditor | undefined;
    const show = (draft: string | undefined) => {
      setSource(latestSource.current = draft ?? starter.source);
      setSaved(true);
      editor?.replace(latestSource.current);
      if (draft !== undefined && loadProgress().doneStops.includes(stopId)) restoreFunction(draft);
    };
    const write = (draft: string) => setSaved(drafts.write(draft));
    storedSource.current = followValue({ read: drafts.read, write, show });
    show(drafts.read());
    loadModule(() => import("./create_function_editor.ts")).then(({ createFunctionEditor }) => {
      if (!isCurrent) return;
      const element = parent.current!;
      const hadFocus = element.parentElement!.contains(document.activeElement);
      const options = { parent: element, language, source: latestSource.current, label, onChange };
      editor = createFunctionEditor({ ...options, onRun: run });
      if (hadFocus) editor.focus();
      setEditor(editor);
    });
    return () => {
      isCurrent = false;
      storedSource.current?.stop();
      editor?.destroy();
      setEditor(undefined);
    };
  }, [language]);
  const replace = editor?.replace ?? onChange;
  return { parent, isLoaded: editor !== undefined, label, source, isSaved, replace, run };
}
