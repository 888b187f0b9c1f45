import { ROOT } from "@/files/root.ts";
import type { ContentsData, Entry } from "@/lib/contents_data.ts";
import { listSections } from "@/server/chapter/sections.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { type ClassWork, NO_CLASS_WORK, readClassWork } from "./class_work.ts";
import { loadLearnerPath, type PathContext } from "./learner_stops.ts";
import { readStopNotes } from "./stop_notes.ts";
import { outlineTracks } from "./track_outlines.ts";

/** Saves reading every README for each request. */
const stageTitlesBySlug = new Map<string, readonly string[]>();

/** Loads the table of contents, with everything that the server knows about the visitor's work. */
export async function loadContents(
  state: PathContext["state"],
  { isNarrowed, showsPoints }: { readonly isNarrowed: boolean; readonly showsPoints: boolean },
): Promise<{ contents: ContentsData; classWork: ClassWork }> {
  const { learner, services: { db, grading } } = state;
  const sections = await listSections();
  const exercises = await grading.exercises();
  const path = await loadLearnerPath(state);
  const results = learner ? await readStopNotes(db, learner.id, showsPoints) : {};
  const classWork = learner ? await readClassWork(db, learner.id, path) : NO_CLASS_WORK;
  const firstChecker = exercises.find(({ unit }) => unit === "Judge it");
  const entries = await Promise.all(path.stops.map(async (stop): Promise<Entry> => {
    const section = sections.find(({ slug }) => stop.id === `section/${slug}`);
    const exercise = exercises.find(({ slug }) => stop.id === `exercise/${slug}`);
    return {
      ...stop,
      anchor: exercise && exercise === firstChecker ? "judge-it" : undefined,
      result: results[stop.id],
      classNotes: classWork.notes[stop.id],
      questionKeys: section?.questions.map(({ key }) => key),
      stageTitles: exercise && await readStageTitles(exercise.slug),
    };
  }));
  const tracks = outlineTracks(entries);
  const { assignedIds } = classWork;
  return { contents: { entries, tracks, assignedIds, isNarrowed }, classWork };
}

async function readStageTitles(slug: string): Promise<readonly string[]> {
  const titles = stageTitlesBySlug.get(slug) ??
    (await readStages(ROOT, slug)).map(({ title }) => title);
  stageTitlesBySlug.set(slug, titles);
  return titles;
}
