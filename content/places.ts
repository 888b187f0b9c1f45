import { CORE_ID, type Place, type StopId } from "@/lib/path.ts";
import { CORE, REFERENCE_SLUGS, type TrackPlan, TRACKS } from "./course_plan.ts";

/** The place of every stop that the plan names, in the order of the course. */
export const PLACES: ReadonlyMap<StopId, Place> = collectPlaces();

const PLANNED_IDS = [...PLACES.keys()];

/** Returns a stop's position for sorting. All that a site has added share the last position. */
export function rankInCourse(id: StopId): number {
  return PLACES.has(id) ? PLANNED_IDS.indexOf(id) : PLANNED_IDS.length;
}

/** Returns whether a site has added an exercise, so that its solution is not public. */
export function isOwnExercise(slug: string): boolean {
  return !PLACES.has(`exercise/${slug}`);
}

/** Returns whether an exercise is one that the core requires. */
export function isCoreExercise({ slug }: { readonly slug: string }): boolean {
  return PLACES.get(`exercise/${slug}`)?.corePart !== undefined;
}

export function finishIdOf({ id }: TrackPlan): StopId {
  return id === CORE_ID ? "finish" : `finish/${id}`;
}

function collectPlaces(): Map<StopId, Place> {
  const places = new Map<StopId, Place>();
  for (const track of [CORE, ...TRACKS]) {
    for (const [id, place] of listPlaces(track)) {
      if (places.has(id)) continue;
      const corePart = track === CORE && !place.isOptional ? place.part : undefined;
      places.set(id, { ...place, track: track.id, trackTitle: track.title, corePart });
    }
  }
  for (const section of REFERENCE_SLUGS) {
    places.set(`section/${section}`, { section, part: "Reference", isOptional: true });
  }
  return places;
}

function* listPlaces(track: TrackPlan): Iterable<[StopId, Place]> {
  for (const { title: part, lessons } of track.parts) {
    for (const { slug: section, heading, tasks = [], practice = [], isOptional } of lessons) {
      const entranceOf = TRACKS.find(({ entrance }) => entrance === section)?.id;
      yield [`section/${section}`, { section, part, entranceOf, isOptional }];
      for (const id of tasks) yield [id, { section, heading, part, entranceOf }];
      for (const id of practice) yield [id, { section, part, entranceOf, isOptional: true }];
    }
  }
  yield [finishIdOf(track), { part: track.parts.at(-1)!.title }];
}
