/** Keeps the browser's drafts and the server's the same, whichever page they were typed on. */
import { type Draft, fingerprintDraft, NO_DRAFT } from "@/lib/draft.ts";
import { NOBODY } from "@/lib/page_owner.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { ApiError } from "../request/api_error.ts";
import { sendRequest } from "../request/send_request.ts";
import { oneAtATime } from "../sync/one_at_a_time.ts";
import {
  DRAFT_EDITED_EVENT,
  DRAFT_OPENED_EVENT,
  getPageDraft,
  listPageDrafts,
  type PageDraft,
} from "./page_draft.ts";
import { listStoredDrafts } from "./stored_drafts.ts";

/** Delay between the last change and saving the draft on the server. */
const SEND_DELAY_MS = 2_000;

/** Synchronizes now, after each edit, and when the learner, the network or the account returns. */
export function syncDrafts(): void {
  const compare = oneAtATime(compareDrafts);
  const timersByName = new Map<string, ReturnType<typeof setTimeout>>();
  addEventListener(DRAFT_EDITED_EVENT, (event) => {
    const { detail: name } = event as CustomEvent<string>;
    clearTimeout(timersByName.get(name));
    timersByName.set(name, setTimeout(() => synchronize(name), SEND_DELAY_MS));
  });
  // A hidden page may be closed next, so it does not wait for earlier requests.
  const sendNow = (): void => {
    for (const [name, timer] of timersByName) {
      clearTimeout(timer);
      if (!getPageDraft(name).isOnServer) exchange(getPageDraft(name));
    }
    timersByName.clear();
  };
  document.addEventListener("visibilitychange", () => document.hidden ? sendNow() : compare());
  addEventListener("pagehide", sendNow);
  for (const name of [DRAFT_OPENED_EVENT, "online", "focus", "pageshow"]) {
    addEventListener(name, compare);
  }
  getPageOwner().watch(compare);
  compare();
}

/** Exchanges each draft that differs from the server's, which may also have lost one. */
async function compareDrafts(): Promise<void> {
  const owner = getPageOwner();
  const listNames = () => new Set([...listPageDrafts(), ...listStoredDrafts(getLearnerStorage())]);
  if (!owner.isCurrent || listNames().size === 0) return;
  const fingerprints = new Map(owner.learnerId === NOBODY ? [] : await fetchFingerprints());
  for (const name of listNames()) {
    const draft = getPageDraft(name);
    const fingerprint = fingerprints.get(name) ?? fingerprintDraft(NO_DRAFT);
    if (fingerprint === fingerprintDraft(draft.read())) draft.confirm(fingerprint);
    // Only an edit creates a guest. Its cookie would replace the one with which a sign-up whose answer
    // was lost can be repeated.
    else if (owner.learnerId !== NOBODY || draft.hasNewEdit) await synchronize(name);
  }
}

async function fetchFingerprints(): Promise<[name: string, fingerprint: string][]> {
  return await sendRequest<[string, string][]>("/api/drafts", { isBackground: true }).catch(
    () => [],
  );
}

const synchronizers = new Map<string, () => Promise<void>>();

function synchronize(name: string): Promise<void> {
  if (!synchronizers.has(name)) {
    synchronizers.set(
      name,
      oneAtATime(() => exchange(getPageDraft(name))),
    );
  }
  return synchronizers.get(name)!();
}

/** Sends the browser's copy, if it has one, and merges the server's. Never rejects. */
async function exchange(draft: PageDraft): Promise<void> {
  const owner = getPageOwner();
  if (!owner.isCurrent) return;
  const own = draft.read();
  const report = ({ status, message }: ApiError) =>
    draft.report(
      [0, 502, 504].includes(status) ? "unreachable" : { refusal: message },
    );
  try {
    const copy = await sendRequest<Draft>(`/api/drafts?name=${encodeURIComponent(draft.name)}`, {
      method: own.versions.length === 0 ? "GET" : "PUT",
      body: own.versions.length === 0 ? undefined : own,
      isBackground: true,
      onRetry: report,
    });
    // An answer that comes after the sign-out must not bring the learner's text back.
    if (owner.isCurrent) draft.receive(copy);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    report(error);
  }
}
