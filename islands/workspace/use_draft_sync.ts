import { useEffect, useRef, useState } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { watchStorage } from "../owner/watch_storage.ts";
import { DraftSync, RETRY_DELAY_MS, type ServerDraft } from "./draft_sync.ts";
import type { ProgramEditor } from "./use_program.ts";
import type { ProgramFiles } from "./use_work_in_language.ts";

/** Delay between the last change and saving the draft on the server. */
const SEND_DELAY_MS = 2_000;

/** Where the draft is stored. */
export type DraftPlace = "not stored" | "browser" | "browser, server unreachable" | "server";

export interface SyncedDraft {
  readonly place: DraftPlace;
  /** Draft of another page that conflicts with this one. */
  readonly theirs: ServerDraft | undefined;
  /** Must be called when the program changes. */
  handleChange(): void;
  /** Must be called after that if the program comes from another tab. */
  handleOtherTab(): void;
  resolveConflict(choice: "mine" | "theirs"): void;
}

/** Synchronizes the program's draft with the server. */
export function useDraftSync({ slug, language, files, program }: {
  readonly slug: string;
  readonly language: LanguageName;
  /** Undefined while they load. Until then, there is no program. */
  readonly files: ProgramFiles | undefined;
  readonly program: Pick<ProgramEditor, "read" | "replace" | "settleDraft">;
}): SyncedDraft {
  const [theirs, setTheirs] = useState<ServerDraft>();
  const [place, setPlace] = useState<DraftPlace>("not stored");
  const sync = useRef<DraftSync | undefined>(undefined);
  const send = useRef<() => void>(() => {});
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);

  useEffect(() => {
    if (files === undefined) return;
    const cancelled = new AbortController();
    const { signal } = cancelled;
    const newSync = new DraftSync({
      slug,
      language,
      initialSource: files.source,
      storage: getLearnerStorage,
      fetch: getPageOwner().fetchUnlessOutdated,
      read() {
        program.settleDraft();
        return program.read();
      },
      replace: program.replace,
      onConflict: (draft) => signal.aborted || setTheirs(draft),
    });
    sync.current = newSync;
    const push = async () => {
      clearTimeout(timer.current);
      await newSync.push();
      if (signal.aborted) return;
      setPlace((before) => findDraftPlace(newSync, before));
      if (newSync.isServerUnreachable) timer.current = setTimeout(push, RETRY_DELAY_MS);
    };
    send.current = push;
    push();
    followEvents(newSync, push, signal);
    return () => {
      cancelled.abort();
      // The learner has chosen another language: send the last changes now.
      push();
      setTheirs(undefined);
      setPlace("not stored");
    };
  }, [files]);

  const sendAfter = (delayMs: number): void => {
    setPlace("browser");
    clearTimeout(timer.current);
    timer.current = setTimeout(() => send.current(), delayMs);
  };
  return {
    theirs,
    place,
    handleChange: () => sendAfter(SEND_DELAY_MS),
    handleOtherTab() {
      sync.current?.handleOtherTab();
      // That tab sends the draft first.
      sendAfter(RETRY_DELAY_MS);
    },
    resolveConflict: (choice) => void sync.current?.resolveConflict(choice),
  };
}

/** Synchronizes when the learner leaves or returns, and when the network or the account does. */
function followEvents(sync: DraftSync, push: () => Promise<void>, signal: AbortSignal): void {
  // A hidden page may be closed next. When it is visible again, the draft may have changed
  // elsewhere.
  document.addEventListener("visibilitychange", async () => {
    if (!document.hidden) await sync.refresh();
    await push();
  }, { signal });
  addEventListener("online", push, { signal });
  watchStorage(() => sync.followOtherTabs(), signal);
  const unsubscribe = getPageOwner().watch((ownership) => ownership === "own" && push());
  signal.addEventListener("abort", unsubscribe);
}

function findDraftPlace(
  { isOnServer, isServerUnreachable }: DraftSync,
  previousPlace: DraftPlace,
): DraftPlace {
  if (isOnServer) return "server";
  // The learner has not written anything yet, so there is nothing to store.
  if (previousPlace === "not stored") return previousPlace;
  return isServerUnreachable ? "browser, server unreachable" : "browser";
}
