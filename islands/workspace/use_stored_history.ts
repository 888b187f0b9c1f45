import type { RefObject } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { getHistoryKey, readStoredDraft } from "../drafts/stored_drafts.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { getStorageOf } from "../owner/storage_keys.ts";
import type { CodeEditor } from "./code_editor.ts";

const SAVE_DELAY_MS = 250;

export interface StoredHistory {
  read(): string | undefined;
  /** Must be called when the program has changed. */
  saveSoon(): void;
}

/** Keeps the editor's undo history beside a draft, if the browser has room for it. */
export function useStoredHistory(
  name: string,
  editor: RefObject<CodeEditor | undefined>,
): StoredHistory {
  const history = useMemo(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const getStorage = () => getStorageOf(getPageOwner().learnerId);
    const save = (): void => {
      if (timer === undefined) return;
      clearTimeout(timer);
      timer = undefined;
      // After a sign-out, the draft has left the browser, and so must its history.
      if (!editor.current || readStoredDraft(getStorage(), name) === undefined) return;
      try {
        getStorage().setItem(getHistoryKey(name), editor.current.history());
      } catch {
        // Undo then ends at the next page load.
      }
    };
    return {
      save,
      saveSoon(): void {
        clearTimeout(timer);
        timer = setTimeout(save, SAVE_DELAY_MS);
      },
      read(): string | undefined {
        if (readStoredDraft(getStorage(), name) === undefined) return undefined;
        return getStorage().getItem(getHistoryKey(name)) ?? undefined;
      },
    };
  }, [name, editor]);
  useEffect(() => {
    addEventListener("pagehide", history.save);
    return () => {
      removeEventListener("pagehide", history.save);
      history.save();
    };
  }, [history]);
  return history;
}
