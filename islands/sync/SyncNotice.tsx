import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { isAccount } from "@/lib/page_owner.ts";
import { useModule } from "../lazy/use_module.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { listAccountsToClear } from "../owner/prepare_storage.ts";

/**
 * Synchronizes the progress of the page's account, and warns if the account has no room for it. Any
 * page can get an account: an offline copy, or one that was open during a sign-in.
 */
export function SyncNotice(): VNode {
  const [isNeeded, setNeeded] = useState(false);
  const [isTooLarge, setTooLarge] = useState(false);
  useEffect(() => {
    const loadIfNeeded = () => hasAccountWork() && setNeeded(true);
    loadIfNeeded();
    return getPageOwner().watch(loadIfNeeded);
  }, []);
  const sync = useModule(isNeeded, () => import("./sync_progress.ts"));
  useEffect(() => sync?.syncProgress(setTooLarge), [sync]);
  return (
    <div role="status">
      {isTooLarge && (
        <BottomNotice isWarning>
          Your progress is too large for your account, so the latest is only in this browser.
          Shorten your longest written answer or warm-up.
        </BottomNotice>
      )}
    </div>
  );
}

function hasAccountWork(): boolean {
  const { learnerId } = getPageOwner();
  try {
    const accountsToClear = listAccountsToClear(localStorage);
    return isAccount(learnerId) || accountsToClear.length > 0;
  } catch {
    // A browser that denies access to its storage has nothing to synchronize.
    return false;
  }
}
