import { type TrackPlan, TRACKS } from "@/content/course_plan.ts";
import { isInCore, listSteps, type Stop } from "@/lib/path.ts";
import type { LaterNeed, Need, TrackOutline } from "@/lib/track_outline.ts";

/** Describes the tracks after the core, for a learner who is choosing one. */
export function outlineTracks(stops: readonly Stop[]): TrackOutline[] {
  return TRACKS.map((track) => outlineTrack(track, stops));
}

export function outlineTrack(track: TrackPlan, stops: readonly Stop[]): TrackOutline {
  const { id, title, goal, needs, parts } = track;
  return {
    id,
    title,
    goal,
    needs: stops.filter((stop) => needs.includes(stop.id)).map(linkToNeed),
    laterNeeds: listLaterNeeds(track, stops),
    ideas: Object.fromEntries(parts.map(({ title, idea }) => [title, idea])),
  };
}

/** Returns the address at which a newcomer enters a track by way of a lesson of the core. */
export function locateEntrance(stop: Stop): string {
  return `/chapter/${stop.section}?track=${stop.entranceOf}`;
}

/** Lists the exercises of other tracks that a track needs along the way, but not to begin. */
function listLaterNeeds(track: TrackPlan, stops: readonly Stop[]): LaterNeed[] {
  const elsewhere = stops.filter((stop) =>
    stop.track !== track.id && !isInCore(stop) && !track.needs.includes(stop.id)
  );
  return listSteps(stops, track.id).flatMap(({ title, needs = [] }) =>
    elsewhere.filter(({ id }) => needs.includes(id)).map((need) => ({
      ...linkToNeed(need),
      trackTitle: need.trackTitle!,
      neededBy: title,
    }))
  );
}

function linkToNeed(stop: Stop): Need {
  if (stop.id === "finish") return { text: "the core", href: "/chapter#core" };
  return {
    text: `the ${stop.kind === "section" ? "lesson" : stop.kind} “${stop.title}”`,
    href: stop.entranceOf === undefined ? stop.href : locateEntrance(stop),
  };
}
