import { HttpError, page } from "fresh";
import { ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { CORE } from "@/content/course_plan.ts";
import CrashTheLeader from "@/islands/figures/CrashTheLeader.tsx";
import { isAchievementOf, TrackStory } from "@/islands/path/TrackStory.tsx";
import { RevokeSharedLink } from "@/server/accounts/RevokeSharedLink.tsx";
import { findSharedLink, LINK_GONE_MESSAGE } from "@/server/accounts/shared_link.ts";
import { lazyIsland } from "@/server/assets/lazy_island.ts";
import { listCoreTasks, readCoreShare, SHARED_CORE_TITLE } from "@/server/path/core_share.ts";
import { listStops } from "@/server/path/stops.ts";
import { outlineTrack } from "@/server/path/track_outlines.ts";
import { define } from "@/server/site/define.ts";

const LazyCrashTheLeader = lazyIsland(CrashTheLeader, "islands/figures/CrashTheLeader.tsx");

export const handler = define.handlers({
  /** Shows what a learner built and broke to anyone with the link. */
  async GET(ctx) {
    const link = await findSharedLink(ctx);
    if (link.share.kind !== "core") throw new HttpError(404, LINK_GONE_MESSAGE);
    const tasks = listCoreTasks(await listStops(await ctx.state.services.grading.exercises()));
    return page({ link, tasks }, { headers: { "Cache-Control": "no-store" } });
  },
});

export default define.page<typeof handler>(({ data: { link, tasks } }) => {
  const { name, achievements, doneCount, taskCount } = readCoreShare(link.share);
  const count = doneCount === taskCount ? `all ${taskCount}` : `${doneCount} of the ${taskCount}`;
  const about = `I did ${count} games and exercises in the core of Truthlab, a course on ` +
    "distributed systems.";
  const core = tasks.map((task) => ({
    ...task,
    isDone: doneCount === taskCount || achievements.some((each) => isAchievementOf(task, each)),
  }));
  return (
    <Page title={SHARED_CORE_TITLE} about={about} width="max-w-5xl" isUnlisted>
      <header class="grid items-center gap-x-10 gap-y-5 lg:grid-cols-[1fr_minmax(0,30rem)]">
        <div>
          <h1 class="text-4xl tracking-[-0.03em] sm:text-5xl">{SHARED_CORE_TITLE}</h1>
          {name !== "" && (
            <p class="mt-3 overflow-hidden break-words text-xl font-medium">
              Shared by <bdi>{name}</bdi>
            </p>
          )}
          <p class="mt-4 max-w-[56ch] font-serif text-xl leading-relaxed text-muted">{about}</p>
        </div>
        <div class="min-w-0">
          <LazyCrashTheLeader />
          <p class="mt-3 text-sm text-muted">
            These servers run the course's Raft. A learner's code stays private.
          </p>
        </div>
      </header>
      <h2 class="mt-10 text-2xl tracking-tight">Part by part</h2>
      <TrackStory
        steps={core}
        ideas={outlineTrack(CORE, core).ideas}
        achievements={achievements}
        isShared
      />
      <section class="my-10 rounded-2xl bg-accent/10 p-6 sm:p-8">
        <h2 class="text-2xl tracking-tight">Could you break a cluster?</h2>
        <p class="mt-3 max-w-[56ch] font-serif text-lg">
          Crash servers and cut links until two of them think they lead. Then write code that
          survives the same treatment. It all works in your browser.
        </p>
        <ButtonLink href="/" class="mt-5">Try the course</ButtonLink>
      </section>
      <RevokeSharedLink link={link} note="Anyone with this link can see this page." />
    </Page>
  );
});
