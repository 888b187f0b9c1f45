import { useEffect, useMemo, useState } from "preact/hooks";
import { type FollowedValue, followValue } from "../owner/watch_storage.ts";
import type { Drafts } from "./drafts.ts";

const DRAFT_SAVE_DELAY_MS = 250;

/** A program, and the place where the browser stores it. */
export interface DraftedProgram {
  readonly drafts: Drafts;
  read(): string;
  /** Returns false while the language's files load, since there is no text area yet. */
  write(source: string): boolean;
  history(): string | undefined;
}

export interface DraftListeners {
  readonly onChange: () => void;
  /** Follows `onChange` if the program comes from another tab. */
  readonly onOtherTab: () => void;
}

export interface BrowserDraft {
  /** False when the browser refuses to keep the draft. */
  readonly isDraftSaved: boolean;
  /** Must be called when the text area's text has changed. */
  handleChange(): void;
  replace(source: string): void;
  /** Stores the last edits, or takes the draft that another tab has stored. */
  settleDraft(): void;
}

/**
 * Saves a program soon after each change, and at once before the page or the program goes away.
 * Shows the draft that another tab saves.
 */
export function useDraft(program: DraftedProgram, listeners: DraftListeners): BrowserDraft {
  const { drafts } = program;
  const [isDraftSaved, setDraftSaved] = useState(true);
  const state = useMemo<{
    timer?: ReturnType<typeof setTimeout>;
    stored?: FollowedValue<string>;
  }>(() => ({}), [program]);
  const settleDraft = (): void => {
    if (state.timer === undefined) return void state.stored?.update();
    clearTimeout(state.timer);
    state.timer = undefined;
    state.stored?.save(program.read());
  };
  const handleChange = (): void => {
    clearTimeout(state.timer);
    state.timer = setTimeout(settleDraft, DRAFT_SAVE_DELAY_MS);
    listeners.onChange();
  };
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    let lastDraft: string | undefined;
    const stored = followValue<string>({
      // A sign-out removes the drafts that the server has. The program is still the latest then.
      read: () => lastDraft = drafts.read() ?? lastDraft,
      write: (source) => setDraftSaved(drafts.write(source, program.history())),
      show(source) {
        if (!program.write(source!)) return;
        listeners.onChange();
        listeners.onOtherTab();
      },
    });
    state.stored = stored;
    // The page may be closed after it is hidden.
    document.addEventListener("visibilitychange", settleDraft, { signal });
    addEventListener("pagehide", settleDraft, { signal });
    return () => {
      listening.abort();
      settleDraft();
      stored.stop();
    };
  }, [program]);
  return {
    isDraftSaved,
    handleChange,
    settleDraft,
    replace(source) {
      program.write(source);
      handleChange();
      settleDraft();
    },
  };
}
