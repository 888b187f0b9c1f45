import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { DOWNLOAD_EVENT, type DownloadProblem, getDownloadProblem } from "./download.ts";

const TEXTS: Record<DownloadProblem, readonly [title: string, advice: string]> = {
  retrying: ["A part of this page has not loaded yet.", "It keeps trying. If that fails,"],
  outdated: ["The site has been updated.", "To get the new version,"],
  broken: ["A part of this page has an error.", "Please tell the site's operator. To try again,"],
};

/** Says that a download is being repeated, a script has failed, or the page is out of date. */
export function DownloadNotice(): VNode {
  const [problem, setProblem] = useState<DownloadProblem>();
  useEffect(() => {
    const update = (): void => setProblem(getDownloadProblem());
    update();
    addEventListener(DOWNLOAD_EVENT, update);
    return () => removeEventListener(DOWNLOAD_EVENT, update);
  }, []);
  return (
    <div role="status">
      {problem !== undefined && (
        <BottomNotice isWarning>
          <strong class="font-semibold">{TEXTS[problem][0]}</strong> {TEXTS[problem][1]}{" "}
          <button
            type="button"
            onClick={() => location.reload()}
            class="font-medium text-accent underline underline-offset-4"
          >
            reload the page
          </button>. Saved drafts are kept.
        </BottomNotice>
      )}
    </div>
  );
}
