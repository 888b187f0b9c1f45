import { DownloadNotice } from "./lazy/DownloadNotice.tsx";
import { OfflineNotice } from "./offline/OfflineNotice.tsx";
import { OwnerNotice } from "./owner/OwnerNotice.tsx";
import { UnansweredNotice } from "./request/UnansweredNotice.tsx";
import { SyncNotice } from "./sync/SyncNotice.tsx";
import { cleanRenderedText } from "./clean_rendered_text.ts";
import { supportTranslation } from "./translation/support_translation.ts";

// Every page has this island, on the server and in the browser.
supportTranslation();
cleanRenderedText();

/** The notices at the foot of every page. As one island, they take one request. */
export default function Notices({ account }: {
  /** Name on the account that the page belongs to. */
  account: string | undefined;
}) {
  return (
    <>
      <SyncNotice />
      <OwnerNotice account={account} />
      <UnansweredNotice />
      <OfflineNotice />
      <DownloadNotice />
    </>
  );
}
