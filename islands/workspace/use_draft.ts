import { useEffect, useMemo, useState } from "preact/hooks";
import { type FollowedValue, followValue } from "../owner/watch_storage.ts";
import type { Drafts } from "./drafts.ts";

const DRAFT_SAVE_DELAY_MS = 250;

/** A program, and the place where the browser stores it. */
export interface DraftedProgram {
  readonly drafts: Drafts;
  read(): string;
  history(): string | undefined;
}

export interface BrowserDraft {
  /** False when the browser refuses to keep the draft. */
  readonly isDraftSaved: boolean;
  /** Must be called when the program changes. */
  saveSoon(): void;
  /** Makes the program and the stored draft the same. */
  settle(): void;
}

/**
 * Saves a program soon after each change, and at once before the page or the program goes away.
 *
 * @param show puts the draft that another page has stored into the editor.
 */
export function useDraft(program: DraftedProgram, show: (source: string) => void): BrowserDraft {
  const { drafts } = program;
  const [isDraftSaved, setDraftSaved] = useState(true);
  const state = useMemo<{
    timer?: ReturnType<typeof setTimeout>;
    stored?: FollowedValue<string>;
  }>(() => ({}), [program]);
  const settle = () => {
    if (state.timer === undefined) return void state.stored?.update();
    clearTimeout(state.timer);
    state.timer = undefined;
    state.stored?.save(program.read());
  };
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    let lastDraft: string | undefined;
    const stored = followValue<string>({
      // A sign-out removes the drafts that the server has. The program is still the latest then.
      read: () => lastDraft = drafts.read() ?? lastDraft,
      write: (source) => setDraftSaved(drafts.write(source, program.history())),
      show: (source) => show(source!),
    });
    state.stored = stored;
    // The page may be closed after it is hidden.
    document.addEventListener("visibilitychange", settle, { signal });
    addEventListener("pagehide", settle, { signal });
    return () => {
      listening.abort();
      settle();
      stored.stop();
    };
  }, [program]);
  return {
    isDraftSaved,
    saveSoon() {
      clearTimeout(state.timer);
      state.timer = setTimeout(settle, DRAFT_SAVE_DELAY_MS);
    },
    settle,
  };
}
