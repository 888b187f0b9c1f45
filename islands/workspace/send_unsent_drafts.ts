import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { listUnsentDrafts } from "../owner/prepare_storage.ts";
import { DraftSync } from "./draft_sync.ts";
import { createDrafts } from "./drafts.ts";

/**
 * Sends the drafts that earlier pages have left unsent, so that the learner need not open each
 * exercise again. A conflict waits for the exercise's page. Returns false if a request has failed.
 */
export async function sendUnsentDrafts(): Promise<boolean> {
  const owner = getPageOwner();
  for (const name of listUnsentDrafts(localStorage, owner.learnerId)) {
    const language = LANGUAGES.find(({ extension }) => name.endsWith(extension)) ??
      DEFAULT_LANGUAGE;
    const slug = name.split(".")[0];
    const drafts = createDrafts(slug, getLearnerStorage, language.name);
    const source = drafts.read() ?? "";
    const sync = new DraftSync({
      slug,
      language: language.name,
      initialSource: "",
      storage: getLearnerStorage,
      fetch: owner.fetchUnlessOutdated,
      read: () => drafts.read() ?? source,
      replace: drafts.write,
      onConflict: () => {},
    });
    await sync.open();
    if (sync.isServerUnreachable) return false;
  }
  return true;
}
