import { CORE, REFERENCE_SLUGS, type TrackPlan, TRACKS } from "@/content/course_plan.ts";
import { finishIdOf, PLACES } from "@/content/places.ts";
import {
  ADDED_TRACK,
  anchorOfTask,
  FINALE_ID,
  type Place,
  type Stop,
  type StopId,
} from "@/lib/path.ts";
import { BREAK_TASKS } from "@/lib/raft_lab/break_tasks.ts";
import { WARM_UP_MINUTES, WARM_UP_TITLES } from "@/lib/warm_ups.ts";
import { listSections, type Section } from "@/server/chapter/sections.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";

/** Time for a game. */
const GAME_MINUTES = 5;

/** Lists the stops of the plan that this site has, and then those that it has added. */
export async function listStops(exercises: readonly ExerciseEntry[]): Promise<Stop[]> {
  return await arrangeStops(await listSections(), exercises);
}

/** Like `listStops`, for the given sections. */
export async function arrangeStops(
  sections: readonly Section[],
  exercises: readonly ExerciseEntry[],
): Promise<Stop[]> {
  const unplaced = new Map([
    ...sections.map(createSectionStop),
    ...listWarmUpStops(),
    ...await listGameStops(),
    ...exercises.map((exercise) => createExerciseStop(exercise, sections)),
    ...[CORE, ...TRACKS].map(createFinishStop),
  ].map((stop) => [stop.id, stop]));
  const places = [...PLACES, ...placeAdditions(sections, [...unplaced.keys()])];
  return places.flatMap(([id, place]) => {
    const stop = unplaced.get(id);
    if (stop === undefined) return [];
    unplaced.delete(id);
    const section = sections.find(({ slug }) => slug === place.section);
    return { ...stop, ...place, href: section ? chooseHref(stop, section) : stop.href };
  });
}

/** Places each added section with the tasks that it names, and then all others. The first place counts. */
function* placeAdditions(
  sections: readonly Section[],
  ids: readonly StopId[],
): Iterable<[StopId, Place]> {
  const track = { track: ADDED_TRACK.id, trackTitle: ADDED_TRACK.title };
  for (const { slug, part = "More lessons", tasks, exercises = [] } of sections) {
    if (PLACES.has(`section/${slug}`)) continue;
    const place = { ...track, part, section: slug };
    yield [`section/${slug}`, place];
    for (const id of tasks) yield [id, place];
    for (const exercise of exercises) yield [`exercise/${exercise}`, place];
  }
  for (const id of ids) yield [id, { ...track, part: "More exercises" }];
}

/** Returns the stop's place in the section, if its editor stands there, and else its own page. */
function chooseHref({ id, kind, href }: Stop, { slug, embeddedExercises }: Section): string {
  const isEmbedded = kind === "warm-up" ||
    embeddedExercises.some((exercise) => id === `exercise/${exercise}`);
  return isEmbedded ? `/chapter/${slug}#${anchorOfTask(id)}` : href;
}

function createSectionStop({ slug, title, summary, minutes, hasFigure }: Section): Stop {
  const id = `section/${slug}` as const;
  const label = hasFigure && !REFERENCE_SLUGS.includes(slug) ? "Play" : "Read";
  return {
    id,
    kind: "section",
    label: id === FINALE_ID ? "Run" : label,
    title,
    about: summary,
    href: `/chapter/${slug}`,
    minutes,
  };
}

function createFinishStop(track: TrackPlan): Stop {
  const isCore = track === CORE;
  return {
    id: finishIdOf(track),
    kind: "finish",
    label: "Finish",
    title: "What you built and broke",
    about: isCore
      ? "The end of the core: what you have done, on a page that you can share."
      : `The end of “${track.title}”: your programs, and what to remember.`,
    href: isCore ? "/progress/core" : `/progress/tracks/${track.id}`,
    minutes: 1,
  };
}

function listWarmUpStops(): Stop[] {
  return Object.entries(WARM_UP_TITLES).map(([name, title]) => ({
    id: `warm-up/${name}`,
    kind: "warm-up",
    label: "Play",
    title,
    about: "Write one function, and watch the figure run with it.",
    href: "/chapter",
    minutes: WARM_UP_MINUTES,
  }));
}

/** Lists the games that are open to everybody. Mistakes in solutions open later, and are no stops. */
async function listGameStops(): Promise<Stop[]> {
  const puzzles = (await listMistakeGroups()).filter(({ kind }) => kind === "puzzle");
  return [
    ...Object.entries(BREAK_TASKS).map(([name, { title, about }]) =>
      createGameStop("break", name, { title, about })
    ),
    ...puzzles.flatMap(({ slug, title, about, tasks }) =>
      tasks.map((_, index) =>
        createGameStop("find", `${slug}/${index + 1}`, {
          // In the core, a number would suggest that the learner has missed the earlier ones.
          title: PLACES.get(`find/${slug}/${index + 1}`)?.corePart !== undefined
            ? title
            : `${title}, mistake ${index + 1}`,
          about,
        })
      )
    ),
  ];
}

function createGameStop(
  kind: "break" | "find",
  name: string,
  texts: Pick<Stop, "title" | "about">,
): Stop {
  const id = `${kind}/${name}` as const;
  return { id, kind, label: "Break", ...texts, href: `/${id}`, minutes: GAME_MINUTES };
}

function createExerciseStop(
  { slug, title, summary, minutes, needs }: ExerciseEntry,
  sections: readonly Section[],
): Stop {
  return {
    id: `exercise/${slug}`,
    kind: "exercise",
    label: "Build",
    title: sections.some((section) => section.title === title) ? `${title}, in code` : title,
    about: summary,
    href: `/exercises/${slug}`,
    minutes,
    needs: needs.map((need): StopId => `exercise/${need}`),
  };
}
