import { Button } from "@/components/Button.tsx";
import type { SharedLink } from "./shared_link.ts";

/** Lets the owner of a shared link, and staff who may manage that learner, revoke it. */
export function RevokeSharedLink({ link: { share, isOwn, managedLearnerId }, note }: {
  link: SharedLink;
  /** Sentence that tells the owner what others can do with the link. */
  note: string;
}) {
  if (isOwn) {
    return (
      <form method="post" action={`/t/${share.id}`} class="flex flex-wrap items-center gap-3">
        <p>{note}</p>
        <Button kind="secondary">Revoke</Button>
      </form>
    );
  }
  if (managedLearnerId === undefined) return null;
  return (
    <a
      href={`/teach/people/${encodeURIComponent(managedLearnerId)}`}
      class="text-sm font-medium text-accent hover:underline"
    >
      Revoke for the learner
    </a>
  );
}
