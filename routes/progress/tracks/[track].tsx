import { HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Page } from "@/components/Page.tsx";
import TrackEnd from "@/islands/TrackEnd.tsx";
import { listAchievements } from "@/server/path/achievements.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { outlineTracks } from "@/server/path/track_outlines.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { learner, services: { db } } = ctx.state;
    const stops = await listLearnerStops(ctx.state);
    const tracks = outlineTracks(stops);
    const track = tracks.find(({ id }) => id === ctx.params.track);
    if (track === undefined) throw new HttpError(404, "There is no such track.");
    const ownStops = stops.filter((stop) => stop.track === track.id);
    return page(
      {
        track,
        otherTracks: tracks.filter((each) => each !== track),
        renderedStops: stops,
        achievements: learner === undefined ? [] : await listAchievements(db, learner.id, ownStops),
      },
      { headers: { "Cache-Control": "private, no-store" } },
    );
  },
});

export default define.page<typeof handler>(({ data }) => (
  <Page title={`${data.track.title}: what you built`} width="max-w-5xl">
    <Breadcrumbs
      trail={[
        { href: "/chapter", label: "Course" },
        { href: `/chapter#${data.track.id}`, label: data.track.title },
      ]}
    />
    <TrackEnd {...data} />
  </Page>
));
