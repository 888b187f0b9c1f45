import { Contents } from "@/islands/contents/Contents.tsx";
import type { ContentsData } from "@/lib/contents_data.ts";

/** The `script` of a page with `EarlyContents`. */
export const CONTENTS_SCRIPT = "/contents.js";

/**
 * The table of contents, with a script that adds the browser's progress before the first paint. An
 * island would be too late: its script runs when the page is already visible.
 */
export function EarlyContents({ contents }: { contents: ContentsData }) {
  // Escape "<", so that no name or comment can end the script.
  const json = JSON.stringify(contents).replaceAll("<", "\\u003c");
  const call = `contentsScript.showContents(document.getElementById("contents"), ${json})`;
  return (
    <>
      <div id="contents" class="provisional">
        <Contents contents={contents} />
      </div>
      <script dangerouslySetInnerHTML={{ __html: call }} />
      <noscript>
        <p class="mt-6 text-sm text-muted">Showing what you have read needs JavaScript.</p>
      </noscript>
    </>
  );
}
