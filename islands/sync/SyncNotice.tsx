import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { isAccount, NOBODY } from "@/lib/page_owner.ts";
import { DRAFT_EDITED_EVENT, DRAFT_OPENED_EVENT, listPageDrafts } from "../drafts/page_draft.ts";
import { listStoredDrafts } from "../drafts/stored_drafts.ts";
import { useModule } from "../lazy/use_module.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { listSignedOutAccounts, readJson, UNSENT_RUNS_KEY } from "../owner/storage_keys.ts";

/**
 * Synchronizes the drafts and the progress of the page's learner, and warns if their account refuses
 * the progress. Any page can get an account: an offline copy, or one that was open during a sign-in.
 */
export function SyncNotice(): VNode {
  const [isNeeded, setNeeded] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  useEffect(() => {
    const loadIfNeeded = () => hasWork() && setNeeded(true);
    loadIfNeeded();
    addEventListener(DRAFT_OPENED_EVENT, loadIfNeeded);
    addEventListener(DRAFT_EDITED_EVENT, () => setNeeded(true));
    return getPageOwner().watch(loadIfNeeded);
  }, []);
  const sync = useModule(isNeeded, () => import("./sync_work.ts"));
  useEffect(() => sync?.syncWork(setRefusal), [sync]);
  return (
    <div role="status">
      {refusal !== undefined && (
        <BottomNotice isWarning>
          Your latest progress is only in this browser. {refusal}
        </BottomNotice>
      )}
    </div>
  );
}

function hasWork(): boolean {
  const { learnerId } = getPageOwner();
  return isAccount(learnerId) || (learnerId !== NOBODY && listPageDrafts().length > 0) ||
    listStoredDrafts(getLearnerStorage()).length > 0 || listSignedOutAccounts().length > 0 ||
    readJson(getLearnerStorage(), UNSENT_RUNS_KEY) !== undefined;
}
