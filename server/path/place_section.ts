import { FORMER_SECTIONS } from "@/lib/former_sections.ts";
import { listParts, type NextStop, planNextStop } from "@/lib/next_stop.ts";
import { CORE_ID, isOptionalLesson, type LearnerStop } from "@/lib/path.ts";
import type { Section } from "@/server/chapter/sections.ts";

/** Where a section stands on the path, and where a reader can go from it. */
export interface SectionPlace {
  readonly stop: LearnerStop;
  readonly part: PathPart;
  /** The sections that it builds on. */
  readonly needs: readonly Pick<Section, "slug" | "title">[];
  /** The tasks that follow it in its track, and do not stand in its text. */
  readonly ownTasks: readonly LearnerStop[];
  readonly practice: readonly LearnerStop[];
  /** Its exercises whose puzzles the learner has unlocked. */
  readonly unlocked: readonly LearnerStop[];
  /** The optional lessons of its track that build on it. */
  readonly optionalLessons: readonly LearnerStop[];
  /** The tasks and sections outside its track that build on it. */
  readonly deeper: readonly LearnerStop[];
  readonly next: NextStop | undefined;
}

export interface PathPart {
  /** Anchor in the table of contents. */
  readonly id: string;
  /** Where the part stands, such as "The core, part 2 of 4". */
  readonly position: string;
  readonly title: string;
  readonly stops: readonly LearnerStop[];
}

export function placeSection(
  section: Section,
  sections: readonly Section[],
  stops: readonly LearnerStop[],
): SectionPlace {
  const stopOf = ({ slug }: Section) => stops.find(({ id }) => id === `section/${slug}`)!;
  const stop = stopOf(section);
  const tasks = stops.filter((each) => each.section === section.slug && each !== stop);
  const linkedTasks = tasks
    .filter(({ id, kind }) => kind !== "warm-up" && !section.tasks.includes(id));
  const sequels = sections.filter((each) => listNeeds(each).includes(section.slug)).map(stopOf);
  return {
    stop,
    part: findPart(stop, stops),
    needs: sections.filter(({ slug }) => listNeeds(section).includes(slug)),
    ownTasks: linkedTasks.filter(({ track, isOptional }) => track === stop.track && !isOptional),
    practice: linkedTasks.filter(({ track, isOptional }) => track === stop.track && isOptional),
    unlocked: tasks.filter(({ puzzleCount }) => puzzleCount !== undefined),
    optionalLessons: sequels.filter((each) => each.track === stop.track && isOptionalLesson(each)),
    deeper: [...linkedTasks, ...sequels].filter(({ track }) => track !== stop.track),
    next: planNextStop(stops, stop.id),
  };
}

/** A section that a site has added may name one that has since been folded into another. */
function listNeeds({ needs }: Section): string[] {
  return needs.map((slug) => FORMER_SECTIONS.get(slug)?.slug ?? slug);
}

function findPart(
  { track, trackTitle, part }: LearnerStop,
  stops: readonly LearnerStop[],
): PathPart {
  const title = part!;
  const own = stops.filter((each) => each.track === track && each.part === part);
  if (track === undefined) return { id: "reference", position: title, title, stops: own };
  const parts = listParts(stops, track);
  const number = parts.indexOf(title) + 1;
  return {
    id: track === CORE_ID ? `${track}-${number}` : track,
    position: `${trackTitle}, part ${number} of ${parts.length}`,
    title,
    stops: own.filter(({ kind, isOptional }) =>
      kind === "section" || (kind !== "finish" && !isOptional)
    ),
  };
}
