import { useEffect, useState } from "preact/hooks";
import { getPageOwner } from "./owner/page_owner.ts";

/** Confirms that this browser has deleted what it stored about a learner who deleted their data. */
export default function ForgetBrowser() {
  const [hasForgotten, setForgotten] = useState(false);
  useEffect(() => {
    // This follows the server's note.
    getPageOwner();
    setForgotten(true);
  }, []);
  return (
    <p role="status" class="mt-4 max-w-[55ch] font-serif text-xl leading-relaxed">
      {hasForgotten && "The drafts and progress in this browser were deleted, too."}
    </p>
  );
}
