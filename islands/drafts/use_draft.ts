import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { type DraftVersion, listOtherVersions } from "@/lib/draft.ts";
import { watchStorage } from "../owner/watch_storage.ts";
import {
  type DeliveryProblem,
  DRAFT_OPENED_EVENT,
  getPageDraft,
  type PageDraft,
} from "./page_draft.ts";

export interface DraftState {
  readonly place: "no draft" | "this page" | "browser" | "server";
  readonly problem?: DeliveryProblem;
  /** A version that was written without knowing of the shown one. The learner has to choose. */
  readonly other?: DraftVersion;
}

export interface LearnerDraft extends DraftState {
  /** Must be called when the learner has changed the text. */
  edit(text: string): void;
  /** Saves an unchanged text, but only if the server has said that no device has a draft. */
  begin(text: string): void;
  /** Keeps the shown text or the other one, and deletes the second. */
  choose(choice: "shown" | "other"): void;
}

/**
 * Keeps a text that the learner types: in the browser at once, and on the server soon.
 *
 * @param name of the draft, or undefined while there is nowhere to show it.
 * @param show puts a text into the editor: at first, and when another tab or device has replaced the
 * shown one. It gets undefined if there is no draft.
 */
export function useDraft(
  name: string | undefined,
  show: (text: string | undefined) => void,
): LearnerDraft {
  const [state, setState] = useState<DraftState>({ place: "no draft" });
  const latestShow = useRef(show);
  latestShow.current = show;
  const editor = useMemo(() => ({ text: undefined as string | undefined, isShowing: false }), [
    name,
  ]);
  const showText = (text: string | undefined): void => {
    editor.text = text;
    // Editors report this as a change.
    editor.isShowing = true;
    latestShow.current(text);
    editor.isShowing = false;
  };
  useEffect(() => {
    if (name === undefined) return;
    const pageDraft = getPageDraft(name);
    const update = (isFirst = false): void => {
      const draft = pageDraft.read();
      const firstText = draft.versions[0]?.text;
      const isCurrent = draft.versions.some(({ text }) => text === editor.text);
      if (isFirst || (!isCurrent && firstText !== editor.text)) showText(firstText);
      const next = {
        place: firstText === undefined ? "no draft" : findPlace(pageDraft),
        problem: pageDraft.problem,
        other: listOtherVersions(draft, editor.text)[0],
      } as const;
      // Most keystrokes change none of this, and must not render the page.
      setState((old) => JSON.stringify(old) === JSON.stringify(next) ? old : next);
    };
    const stopped = new AbortController();
    pageDraft.addEventListener("change", () => update(), { signal: stopped.signal });
    watchStorage(() => update(), stopped.signal);
    update(true);
    dispatchEvent(new Event(DRAFT_OPENED_EVENT));
    return () => stopped.abort();
  }, [name]);
  return {
    ...state,
    edit(text) {
      if (name === undefined || editor.isShowing || text === editor.text) return;
      const replaced = [editor.text];
      editor.text = text;
      getPageDraft(name).edit(text, replaced);
    },
    begin(text) {
      if (name === undefined) return;
      const pageDraft = getPageDraft(name);
      if (pageDraft.read().versions.length > 0 || !pageDraft.isOnServer) return;
      editor.text = text;
      pageDraft.edit(text, []);
    },
    choose(choice) {
      if (name === undefined || state.other === undefined) return;
      const replaced = [editor.text, state.other.text];
      if (choice === "other") showText(state.other.text);
      getPageDraft(name).edit(editor.text!, replaced);
    },
  };
}

function findPlace({ isOnServer, isStored }: PageDraft): DraftState["place"] {
  if (isOnServer) return "server";
  return isStored ? "browser" : "this page";
}
