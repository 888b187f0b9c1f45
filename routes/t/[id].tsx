import { HttpError, page } from "fresh";
import { PageHead } from "@/components/Page.tsx";
import SharedTraceViewer from "@/islands/SharedTraceViewer.tsx";
import { packSharedRun } from "@/lib/share_link.ts";
import { define } from "@/server/site/define.ts";
import { RevokeSharedLink } from "@/server/accounts/RevokeSharedLink.tsx";
import { findSharedLink, LINK_GONE_MESSAGE } from "@/server/accounts/shared_link.ts";
import { readStoredRun } from "@/server/submissions/shares/stored_run.ts";

export const handler = define.handlers({
  /** Shows a shared run to anyone with the link. */
  async GET(ctx) {
    const link = await findSharedLink(ctx);
    if (link.share.kind === "program") return ctx.redirect(`/lab/${link.share.id}`, 303);
    if (link.share.kind === "core") return ctx.redirect(`/progress/core/${link.share.id}`, 303);
    const run = await readStoredRun(ctx, link.share);
    const encodedRun = run ? await packSharedRun(run) : "";
    const note = `Anyone with this link can see it${
      run?.counterexample.program ? ", and your program" : ""
    }.`;
    return page({ link, encodedRun, note }, { headers: { "Cache-Control": "no-store" } });
  },

  /** Revokes the shared link. */
  async POST(ctx) {
    const { learner, services } = ctx.state;
    const share = await services.shares.find(ctx.params.id);
    if (share === undefined || share.learner_id !== learner?.id) {
      throw new HttpError(404, LINK_GONE_MESSAGE);
    }
    await services.shares.remove(learner.id, share.id);
    return ctx.redirect(share.kind === "core" ? "/progress/core#share" : "/account/links", 303);
  },
});

export default define.page<typeof handler>(({ data: { link, encodedRun, note } }) => (
  <div class="trace-page">
    <PageHead
      title="A run, step by step"
      about="A shared run of a distributed program: every message, timer and crash, up to the step where it fails."
      isUnlisted
    />
    <div class="trace-page-head flex flex-wrap items-center justify-between gap-x-3">
      <p>A shared run, step by step</p>
      <RevokeSharedLink link={link} note={note} />
    </div>
    <SharedTraceViewer encodedRun={encodedRun} id={link.share.id} />
  </div>
));
