import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button } from "@/components/Button.tsx";
import { formatCount } from "@/lib/format_count.ts";
import { countGuestDrafts, declineGuestWork } from "./owner/guest_work.ts";
import { getPageOwner } from "./owner/page_owner.ts";

interface GuestWorkChoiceProps {
  readonly accountName: string;
  /** True if the server has anything of the guest's, even without submissions and drafts. */
  readonly isStored: boolean;
  readonly submissionCount: number;
  /** The server's. The browser may have more. */
  readonly draftCount: number;
}

/** Asks whether the work of the browser's guest belongs to the account that has signed in. */
export default function GuestWorkChoice(props: GuestWorkChoiceProps): VNode {
  const [storedCount, setStoredCount] = useState<number>();
  useEffect(() => setStoredCount(countGuestDrafts()), []);
  // The question may have been answered in another tab.
  if (!props.isStored && storedCount === 0) return <p>This browser has no guest work to add.</p>;
  const work = describeWork(props.submissionCount, Math.max(props.draftCount, storedCount ?? 0));
  return (
    <form method="post" class="space-y-5">
      <p>
        Somebody has worked in this browser while signed out, and left{" "}
        {work}. You are now signed in as{" "}
        <bdi class="break-words font-semibold">{props.accountName}</bdi>.
      </p>
      <p class="text-[0.9375rem] text-muted">
        If the work is yours, it moves to your account, where submissions can count for your class.
        It replaces nothing. Otherwise, submissions and drafts stay with this browser.
      </p>
      <div class="flex flex-wrap gap-3">
        <Button name="whose" value="mine">Yes, add it to my account</Button>
        <Button
          name="whose"
          value="other"
          kind="secondary"
          onClick={() => declineGuestWork(getPageOwner().learnerId)}
        >
          No, it isn't mine
        </Button>
      </div>
    </form>
  );
}

function describeWork(submissionCount: number, draftCount: number): string {
  const parts = [];
  if (submissionCount > 0) parts.push(formatCount(submissionCount, "submission"));
  if (draftCount > 0) parts.push(formatCount(draftCount, "draft"));
  return parts.join(" and ") || "some progress, such as opened hints or results in games";
}
