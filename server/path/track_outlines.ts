import type { TrackOutline } from "@/islands/path/TrackPitch.tsx";
import type { Stop } from "@/lib/path.ts";
import { type TrackPlan, TRACKS } from "./course_plan.ts";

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
    ideas: Object.fromEntries(parts.map(({ title, idea }) => [title, idea])),
  };
}

/** Returns the address at which a newcomer enters a track by way of a lesson of the core. */
export function locateEntrance(stop: Stop): string {
  return `/chapter/${stop.section}?track=${stop.entranceOf}`;
}

function linkToNeed(stop: Stop): TrackOutline["needs"][number] {
  if (stop.id === "finish") return { text: "the core", href: "/chapter#core" };
  return {
    text: `the ${stop.kind === "section" ? "lesson" : stop.kind} “${stop.title}”`,
    href: stop.entranceOf === undefined ? stop.href : locateEntrance(stop),
  };
}
