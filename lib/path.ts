/** The path is the one order of all sections, warm-ups, games and exercises: the core, then tracks. */

/**
 * Names a stop: `section/SLUG`, `warm-up/NAME`, `break/NAME`, `find/SLUG/NUMBER` or
 * `exercise/SLUG`. `finish` is the page at the end of the core, and `finish/TRACK` that of a track.
 */
export type StopId = `${StopKind}/${string}` | "finish";

export type StopKind = "section" | "warm-up" | "break" | "find" | "exercise" | "finish";

/** The core works like a track, and has this id. */
export const CORE_ID = "core";

/** The track for the sections and exercises that a site has added. It has no finish. */
export const ADDED_TRACK = { id: "more", title: "More from this site" } as const;

/** The lesson in which learners run their Raft as real processes. */
export const FINALE_ID: StopId = "section/run-it-for-real";

/** Where a stop stands in the course. */
export interface Place {
  /** Slug of its lesson, which may be in an earlier track. */
  readonly section?: string;
  /** Anchor of the heading in that lesson from which to read. Default: the top. */
  readonly heading?: string;
  /** Id of its track. Missing for reference pages. */
  readonly track?: string;
  readonly trackTitle?: string;
  /** Title of its part of the track. */
  readonly part?: string;
  /** The same as `part` for what the core requires, and missing elsewhere. */
  readonly corePart?: string;
  /** True for extra practice, optional lessons and reference pages. */
  readonly isOptional?: boolean;
  /** Id of a track that newcomers can enter by way of this stop of the core. */
  readonly entranceOf?: string;
}

/** One thing to do on the path. */
export interface Stop extends Place {
  readonly id: StopId;
  readonly kind: StopKind;
  readonly label: "Read" | "Play" | "Break" | "Build" | "Run" | "Finish";
  readonly title: string;
  /** One sentence that says what it is about. */
  readonly about: string;
  readonly href: string;
  readonly minutes: number;
  /** The exercises that an exercise builds on. */
  readonly needs?: readonly StopId[];
}

/** A stop, as one learner sees it. */
export interface LearnerStop extends Stop {
  readonly isDone: boolean;
  /** When it was done, in ISO format. Missing if nothing recorded that. */
  readonly doneAt?: string;
  /** When the learner last edited or submitted their program for it, in ISO format. */
  readonly workedAt?: string;
  /** Name of that program's language. */
  readonly workedIn?: string;
  /** Names of the languages in which a submission for it has passed. */
  readonly passedIn?: readonly string[];
  /** Number of times that the learner has moved on without doing it. */
  readonly skipCount?: number;
  /** True if every class that assigns it has excused the learner. */
  readonly isExcused?: boolean;
  /** True if every class that still requires it has closed it, or not opened it yet. */
  readonly isClosed?: boolean;
  /** True if a class grades it and accepts work now, and the learner has submitted nothing. */
  readonly needsSubmission?: boolean;
  /** Number of puzzles that the learner has unlocked by passing this exercise. */
  readonly puzzleCount?: number;
  /** The same as `entranceOf`, if the learner came here for that track. */
  readonly enteredTrack?: string;
}

/** Returns the id of the element that stands for a task in a section. */
export function anchorOfTask(id: StopId): string {
  return id.replaceAll("/", "-");
}

/** Returns the address at which to read up for a task. */
export function locateLesson({ section, heading }: Place): string {
  return `/chapter/${section}${heading === undefined ? "" : `#${heading}`}`;
}

export function isInCore({ corePart }: Stop): boolean {
  return corePart !== undefined;
}

/** Returns whether a stop is a lesson that its track lists, but does not count. */
export function isOptionalLesson({ kind, track, isOptional = false }: Stop): boolean {
  return kind === "section" && track !== undefined && isOptional;
}

/** Returns whether a stop counts toward its track. A finish is only a page to look at. */
export function isStep(stop: Stop & Partial<LearnerStop>): boolean {
  return stop.kind !== "finish" && !stop.isOptional && !stop.isExcused;
}

/** Lists the stops that count toward a track. */
export function listSteps<Item extends Stop>(stops: readonly Item[], trackId: string): Item[] {
  return stops.filter((stop) => stop.track === trackId && isStep(stop));
}

/** Lists the steps that it takes to finish a track or a part: its exercises, if it has any. */
export function listGoals<Item extends Stop>(steps: readonly Item[]): readonly Item[] {
  const exercises = steps.filter(({ kind }) => kind === "exercise");
  return exercises.length > 0 ? exercises : steps;
}

/** Returns whether a track is done. Exercises that it gained after a learner finished don't count. */
export function isTrackFinished(stops: readonly LearnerStop[], trackId: string): boolean {
  return listGoals(listSteps(stops, trackId)).every(({ isDone }) => isDone) ||
    hasSeenFinish(stops, trackId);
}

/** A finish is marked as done when the learner opens it after finishing its track. */
function hasSeenFinish(stops: readonly LearnerStop[], trackId: string): boolean {
  return stops.some(({ kind, track, isDone }) => kind === "finish" && track === trackId && isDone);
}

/** Returns whether a link that leads on may point to a stop. */
export function isAvailable({ isExcused, isClosed }: LearnerStop): boolean {
  return !isExcused && !isClosed;
}

/** Returns whether a stop's editor stands in the text of the section with this id. */
export function isInTextOf({ href, section }: Stop, sectionId: StopId | undefined): boolean {
  return sectionId === `section/${section}` && href.includes("#");
}

export function sumMinutes(stops: readonly Stop[]): number {
  return stops.reduce((sum, { minutes }) => sum + minutes, 0);
}

/** Returns the id of the track that a learner is in while they are at a stop. */
export function trackAt({ enteredTrack, track }: LearnerStop): string | undefined {
  return enteredTrack ?? track;
}

/** Returns whether a stop is in a track, or on the way by which the learner entered it. */
export function isOnTrack(stop: LearnerStop, trackId: string | undefined): boolean {
  return stop.track === trackId || trackAt(stop) === trackId;
}

/**
 * Returns where "Continue" leads: to the first open stop of the learner's own track. A program in
 * progress and the rest of the current lesson come first. Returns undefined if nothing is open.
 *
 * @param currentId the stop that the learner is at. Default: where they left off.
 */
export function findNextStop(
  stops: readonly LearnerStop[],
  currentId?: StopId,
): LearnerStop | undefined {
  const onward = findStopOnward(stops, currentId);
  const current = stops.find(({ id }) => id === currentId);
  if (current === undefined || onward?.section === current.section) return onward;
  const others = stops.filter((stop) => stop !== current || stop.isDone);
  const own = findUnfinishedWork(others) ?? findStopToResume(others, stops);
  if (own === undefined || !isStillDue(own, stops) || isTrackFinished(stops, trackAt(own)!)) {
    return onward;
  }
  // Without a first lesson, there is no path to return to. That holds for every page that the
  // server renders, since only the browser knows what is read.
  const firstLesson = listOwnSteps(stops, own).find(({ kind }) => kind === "section");
  return firstLesson?.isDone ? own : onward;
}

/**
 * Returns the next open stop of the current track, up to its finish. From there, it leads to what
 * was skipped, unless the track is finished, and then to another track.
 */
export function findStopOnward(
  allStops: readonly LearnerStop[],
  currentId?: StopId,
): LearnerStop | undefined {
  const stops = closePostponedStops(allStops, currentId);
  const current = stops.find(({ id }) => id === currentId);
  const others = stops.filter((stop) => stop !== current);
  const resumed = findUnfinishedWork(allStops, currentId) ?? findStopToResume(others, stops);
  // A lesson that the learner looked up for a task of a later track leads back to that task.
  const isLookUp = currentId === `section/${resumed?.section}` && resumed?.track !== current?.track;
  if (current === undefined || isLookUp) return resumed ?? others.find(isOpenStep);
  const [ahead, skipped] = splitOpenStops(stops, current);
  const otherTracks = stops.filter((stop) => !isOnTrack(stop, trackAt(current)));
  return ahead[0] ?? skipped[0] ?? findStopToResume(otherTracks, stops) ?? others.find(isOpenStep);
}

/**
 * A skipped stop comes up once more, at its track's finish. If the learner skips it again, it waits
 * until all other stops have had their turn, so that Continue never circles among a few of them.
 */
function closePostponedStops(stops: readonly LearnerStop[], currentId?: StopId): LearnerStop[] {
  const turn = ({ skipCount = 0 }: LearnerStop): number => Math.max(skipCount, 1);
  const open = stops.filter((stop) => isOpenStep(stop) && stop.id !== currentId);
  const currentTurn = Math.min(...open.map(turn));
  return stops.map((stop) => turn(stop) > currentTurn ? { ...stop, isClosed: true } : stop);
}

/** Returns the open program that the learner worked on last, unless they did something since. */
function findUnfinishedWork(
  stops: readonly LearnerStop[],
  currentId?: StopId,
): LearnerStop | undefined {
  const [latest] = sortLatestFirst(
    stops.filter((stop) => stop.id !== currentId && (stop.isDone || isAvailable(stop))),
  );
  return latest?.workedAt !== undefined && !latest.isDone ? latest : undefined;
}

/** Resumes the unfinished track that the learner last followed, or else begins the next one. */
function findStopToResume(
  stops: readonly LearnerStop[],
  allStops: readonly LearnerStop[],
): LearnerStop | undefined {
  const isFinished = (stop: LearnerStop): boolean => isTrackFinished(allStops, trackAt(stop)!);
  const inOrder = stops.filter((stop) => stop.isDone && isStep(stop) && !isDetour(stop, allStops));
  // A track's first step may have been looked up, so it does not change an unfinished track.
  const followed = inOrder.filter((done) =>
    done.track === CORE_ID || done !== listOwnSteps(allStops, done)[0]
  );
  for (const done of sortLatestFirst(followed.every(isFinished) ? inOrder : followed)) {
    if (hasSeenFinish(allStops, trackAt(done)!)) continue;
    // The way into a track is no place to resume for a learner who has finished that track.
    if (done.entranceOf !== undefined && isTrackFinished(allStops, done.entranceOf)) continue;
    // A closed exercise keeps its track's finish open for good, which is no reason to return there.
    const open = splitOpenStops(stops, done).flat()
      .filter((stop) => isStep(stop) || isFinished(stop));
    const due = stops.find((stop) => open.includes(stop) && isStillDue(stop, allStops));
    if (open.length > 0) return due ?? open.find(isStep) ?? open[0];
  }
  const open = stops.filter((stop) => isOpenStep(stop) && !isFinished(stop));
  return open.find((stop) => stop.track === open[0].track && isStillDue(stop, allStops)) ?? open[0];
}

/**
 * Returns whether a step was done out of order: one of the two steps before it is still due. That
 * is no sign that the learner follows its track, unless they chose the track or have finished it.
 */
function isDetour(done: LearnerStop, stops: readonly LearnerStop[]): boolean {
  if (done.enteredTrack !== undefined) return false;
  if (done.kind === "exercise" && isTrackFinished(stops, done.track!)) return false;
  const steps = listOwnSteps(stops, done);
  return steps.slice(0, steps.indexOf(done)).slice(-2).some((stop) => isStillDue(stop, steps));
}

/** Lists the steps of the track that a learner is in while they are at a stop. */
function listOwnSteps(stops: readonly LearnerStop[], at: LearnerStop): LearnerStop[] {
  return stops.filter((stop) => isStep(stop) && isOnTrack(stop, trackAt(at)));
}

function sortLatestFirst(stops: readonly LearnerStop[]): LearnerStop[] {
  const timeOf = (stop: LearnerStop): string => (stop.isDone ? stop.doneAt : stop.workedAt) ?? "";
  return stops.toSorted((one, other) => timeOf(one).localeCompare(timeOf(other))).reverse();
}

/** Returns the open stops of the learner's track: those ahead of them, and those they skipped. */
function splitOpenStops(
  stops: readonly LearnerStop[],
  current: LearnerStop,
): [ahead: LearnerStop[], skipped: LearnerStop[]] {
  const trackId = trackAt(current);
  const track = stops.filter((stop) => isOnTrack(stop, trackId));
  // Practice is a detour from its lesson, whose other tasks may still be open.
  const fromId = current.isOptional ? `section/${current.section}` : current.id;
  const index = track.findIndex(({ id }) => id === fromId);
  const skipped = isTrackFinished(stops, trackId!) ? [] : track.slice(0, index);
  return [track.slice(index + 1).filter(isOpen), skipped.filter(isOpen)];
}

function isOpen(stop: LearnerStop): boolean {
  return !stop.isDone && !stop.isOptional && isAvailable(stop);
}

function isOpenStep(stop: LearnerStop): boolean {
  return isOpen(stop) && isStep(stop);
}

/**
 * Returns whether a step is open, and the learner has not skipped it. Passing an exercise skips the
 * warm-ups and games that lead up to it.
 */
function isStillDue(stop: LearnerStop, stops: readonly LearnerStop[]): boolean {
  if (!isOpenStep(stop) || stop.skipCount) return false;
  if (stop.kind === "section" || stop.kind === "exercise") return true;
  const exercise = stops.slice(stops.indexOf(stop)).find(({ kind }) => kind === "exercise");
  return !(exercise?.isDone && exercise.section === stop.section);
}
