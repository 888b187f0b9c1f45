import { page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { RevokedList } from "@/components/RevokedList.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { listRevocations } from "@/server/accounts/revocations.ts";
import { define } from "@/server/site/define.ts";
import { describeShare } from "@/server/submissions/shares/shares.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { learner, services } = ctx.state;
    if (learner === undefined) return page({ links: [], revoked: [] });
    const [links, revoked] = await Promise.all([
      services.shares.list(learner.id),
      listRevocations(services.db, learner.id, "share.revoke"),
    ]);
    return page({ links, revoked });
  },
});

export default define.page<typeof handler>(({ data: { links, revoked } }) => (
  <Page title="Shared links" width="max-w-3xl">
    <Breadcrumbs trail={[{ href: "/exercises", label: "Exercises" }]} />
    <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">Shared links</h1>
    <p class="mt-4 max-w-[56ch] font-serif text-lg leading-relaxed text-muted">
      Anyone with the link to a run can see the run, and your program only if you included it.
      Anyone with the link to a program can read it, and try to break it in the Raft lab. You can
      stop sharing the links listed here. A link with a # in it contains the whole run, so it is not
      listed and keeps working.
    </p>
    {links.length === 0
      ? (
        <p class="mt-8 max-w-[60ch] text-[0.9375rem] text-muted">
          None yet. To share a run, open a failed check step by step and choose “Copy link” under
          “More”. To share a program, choose it in the{" "}
          <a href="/lab" class="underline underline-offset-4">Raft lab</a>.
        </p>
      )
      : (
        <ul class="mt-8 border-t border-line">
          {links.map((link) => (
            <li
              key={link.id}
              class="flex flex-wrap items-center gap-x-6 gap-y-1 border-b border-line py-3"
            >
              <div class="min-w-0 flex-1">
                <a
                  href={`/t/${link.id}`}
                  class="break-words font-medium underline decoration-line underline-offset-4 hover:decoration-accent"
                >
                  {link.promise}
                </a>
                <p class="text-sm text-muted">
                  {describeShare(link)}, <Timestamp iso={link.created_at} />
                </p>
              </div>
              <form method="post" action={`/t/${link.id}`}>
                <Button kind="secondary" aria-label={`Revoke: ${link.promise}`}>Revoke</Button>
              </form>
            </li>
          ))}
        </ul>
      )}
    <RevokedList title="Revoked by staff" items={revoked} />
  </Page>
));
