import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { isAccount } from "@/lib/page_owner.ts";
import { getPageOwner } from "../owner/page_owner.ts";

/** Starts synchronizing an account's progress, and warns if the account has no room for it. */
export function SyncNotice() {
  const [isTooLarge, setTooLarge] = useState(false);
  useEffect(() => {
    if (!isAccount(getPageOwner().learnerId)) return;
    // If the script cannot be loaded, the next page does the work.
    import("./sync_progress.ts").then(({ syncProgress }) => syncProgress(setTooLarge), () => {});
  }, []);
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
