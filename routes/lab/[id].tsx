import { HttpError, page } from "fresh";
import { Chevron } from "@/components/Chevron.tsx";
import { PageHead } from "@/components/Page.tsx";
import { SourceCode } from "@/components/SourceCode.tsx";
import { parseLabQuery } from "@/lib/raft_lab/lab.ts";
import { ignoresWrites } from "@/lib/raft_lab/runs_in_lab.ts";
import { mayReadSharedProgram } from "@/server/submissions/shares/why_not_shareable.ts";
import RaftLab from "@/islands/RaftLab.tsx";
import { SHARED_PROGRAM_KEY } from "@/islands/raft_lab/use_lab.ts";
import ProgramButtons from "@/islands/ProgramButtons.tsx";
import { define } from "@/server/site/define.ts";
import { RevokeSharedLink } from "@/server/accounts/RevokeSharedLink.tsx";
import { findSharedLink, LINK_GONE_MESSAGE } from "@/server/accounts/shared_link.ts";

export const handler = define.handlers({
  /** Shows a learner's program in the lab to anyone with the link. */
  async GET(ctx) {
    const link = await findSharedLink(ctx);
    const { id, kind } = link.share;
    if (kind !== "program") throw new HttpError(404, LINK_GONE_MESSAGE);
    if (!await mayReadSharedProgram(ctx, link.share)) {
      throw new HttpError(403, SOLUTION_CLOSED_MESSAGE);
    }
    const lab = parseLabQuery(ctx.url.searchParams, {
      program: SHARED_PROGRAM_KEY,
      path: `/lab/${id}`,
    });
    return page({ link, lab }, { headers: { "Cache-Control": "no-store" } });
  },
});

const SOLUTION_CLOSED_MESSAGE =
  "The class of the learner who wrote this program does not allow sharing it yet. " +
  "Try again after the due time.";

export default define.page<typeof handler>(({ data: { link, lab } }) => (
  <div class="lab">
    <PageHead
      title="Try to break this Raft"
      about="A learner's Raft program. Crash servers, cut links and lose messages until one of its properties breaks."
      isUnlisted
    />
    <header>
      <h1>This is my Raft. Try to break it.</h1>
      <p>
        A learner wrote this program. Click a server to crash it, or a link to cut it.
      </p>
      <RevokeSharedLink link={link} note="Anyone with this link can read your program." />
    </header>
    <RaftLab
      initialLab={lab}
      exercises={[]}
      shared={{
        slug: link.share.slug,
        language: link.share.language,
        title: link.share.promise,
        source: link.share.content,
        ignoresWrites: ignoresWrites(link.share.slug),
      }}
    />
    <details class="lab-source group">
      <summary>
        Read the program <Chevron />
      </summary>
      <ProgramButtons
        source={link.share.content}
        slug={link.share.slug}
        language={link.share.language}
      />
      <SourceCode source={link.share.content} label="The program" />
    </details>
  </div>
));
