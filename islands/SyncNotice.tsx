import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { syncProgress } from "./sync/sync_progress.ts";

/** Synchronizes the progress of the page's account, and warns if the account has no room for it. */
export default function SyncNotice() {
  const [isTooLarge, setTooLarge] = useState(false);
  useEffect(() => syncProgress(setTooLarge), []);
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
