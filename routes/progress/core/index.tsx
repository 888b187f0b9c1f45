import { type Context, HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Page } from "@/components/Page.tsx";
import { CORE } from "@/content/course_plan.ts";
import TrackEnd from "@/islands/TrackEnd.tsx";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { checkLearnerName, normalizeName } from "@/server/learners/learner_name.ts";
import { listAchievements } from "@/server/path/achievements.ts";
import { createCoreShare, readCoreShare } from "@/server/path/core_share.ts";
import { CoreSharing } from "@/server/path/CoreSharing.tsx";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { outlineTrack, outlineTracks } from "@/server/path/track_outlines.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

const HEADERS = { "Cache-Control": "private, no-store" };
const NOTHING_TO_SHARE_MESSAGE =
  "There is nothing to share yet. First, pass an exercise or win a game.";

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadPageData(ctx), { headers: HEADERS });
  },

  /** Shares a copy of the learner's achievements, or updates the copy behind their link. */
  async POST(ctx) {
    const name = normalizeName(decodeUtf8((await readForm(ctx.req)).get("name")));
    const { learner, services: { shares } } = ctx.state;
    if (learner === undefined) throw new HttpError(409, NOTHING_TO_SHARE_MESSAGE);
    await shares.countRequest(learner.id);
    const data = await loadPageData(ctx);
    if (data.achievements.length === 0) throw new HttpError(409, NOTHING_TO_SHARE_MESSAGE);
    const nameError = name === "" ? undefined : checkLearnerName(name)?.message;
    if (nameError !== undefined) {
      return page({ ...data, name, nameError }, { status: 422, headers: HEADERS });
    }
    await shares.put(learner, createCoreShare(name, data.achievements, data.stops));
    return ctx.redirect("/progress/core#share", 303);
  },
});

async function loadPageData({ state }: Context<State>) {
  const { learner, services: { db, shares } } = state;
  const stops = await listLearnerStops(state);
  const links = learner === undefined ? [] : await shares.list(learner.id);
  const shareIds = links.filter(({ kind }) => kind === "core").map(({ id }) => id);
  const share = shareIds.length === 0 ? undefined : await shares.find(shareIds[0]);
  return {
    stops,
    achievements: learner === undefined ? [] : await listAchievements(db, learner.id, stops),
    shareIds,
    name: share === undefined ? "" : readCoreShare(share).name,
    nameError: undefined as string | undefined,
  };
}

export default define.page<typeof handler>(({ data }) => (
  <Page title="What you built and broke" width="max-w-5xl">
    <Breadcrumbs trail={[{ href: "/chapter", label: "Course" }]} />
    <TrackEnd
      track={outlineTrack(CORE, data.stops)}
      otherTracks={outlineTracks(data.stops)}
      renderedStops={data.stops}
      achievements={data.achievements}
    />
    <CoreSharing
      shareIds={data.shareIds}
      hasAchievements={data.achievements.length > 0}
      name={data.name}
      nameError={data.nameError}
    />
  </Page>
));
