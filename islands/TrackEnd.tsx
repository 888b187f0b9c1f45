import { useEffect } from "preact/hooks";
import type { Achievement } from "@/lib/achievement.ts";
import { planNextStop } from "@/lib/next_stop.ts";
import { CORE_ID, FINALE_ID, isTrackFinished, type LearnerStop, listSteps } from "@/lib/path.ts";
import type { TrackOutline } from "@/lib/track_outline.ts";
import { saveStopDone } from "./chapter/progress.ts";
import Continue from "./Continue.tsx";
import { countDone, describeTrack, formatTimeLeft } from "./path/describe_progress.ts";
import { RAFT_EXERCISE, RAFT_PARTS_IN_LAB } from "./own_raft/own_raft_setup.ts";
import { CourseRaft, OwnRaft } from "./own_raft/OwnRaft.tsx";
import { ProjectOffer } from "./path/ProjectOffer.tsx";
import { TrackChoice } from "./path/TrackPitch.tsx";
import { TrackStory } from "./path/TrackStory.tsx";
import { usePath } from "./path/use_path.ts";

/** The end of the core or of a track: what the learner built and broke, and what comes next. */
export default function TrackEnd({ track, otherTracks, renderedStops, achievements }: {
  track: TrackOutline;
  otherTracks: readonly TrackOutline[];
  renderedStops: readonly LearnerStop[];
  achievements: readonly Achievement[];
}) {
  const { stops, isLoaded } = usePath(renderedStops);
  const steps = listSteps(stops, track.id);
  const finish = stops.find((stop) => stop.kind === "finish" && stop.track === track.id)!;
  const isFinished = isTrackFinished(stops, track.id);
  useEffect(() => {
    if (isFinished) saveStopDone(finish.id);
  }, [isFinished]);
  const warmUps = steps.filter(({ kind, isDone }) => kind === "warm-up" && isDone)
    .map(({ title, href }): Achievement => ({ kind: "warm-up", title, href }));
  return (
    <div class={isLoaded ? "" : "provisional"}>
      <Opening track={track} stops={stops} />
      <section class="mt-10">
        <h2 class="text-2xl tracking-tight">What you built and broke</h2>
        <TrackStory
          steps={steps}
          ideas={track.ideas}
          achievements={[...achievements, ...warmUps]}
        />
      </section>
      <section class="mt-14 flex flex-wrap items-center justify-between gap-4">
        <div>
          <h2 class="text-2xl tracking-tight">
            {isFinished ? "Where next?" : `What's left: about ${formatTimeLeft(steps)}`}
          </h2>
          <p class="mt-1 max-w-[44ch] text-muted">
            {isFinished ? "You can stop here, " : "You can also leave that for later, "}
            <a href="/chapter/summary#test-yourself" class="underline underline-offset-4">
              test what you remember
            </a>, or pick a track below.
          </p>
        </div>
        <Continue after={finish.id} rendered={planNextStop(renderedStops, finish.id)} />
      </section>
      <TrackChoice tracks={otherTracks} describeTime={(id) => describeTrack(stops, id)} />
    </div>
  );
}

function Opening({ track, stops }: { track: TrackOutline; stops: readonly LearnerStop[] }) {
  const steps = listSteps(stops, track.id);
  const isCore = track.id === CORE_ID;
  const isFinished = isTrackFinished(stops, track.id);
  const name = isCore ? "the core" : `“${track.title}”`;
  const openTitle = isCore ? "Your core so far" : `${name} so far`;
  const programs = stops.filter((stop) =>
    stop.track === track.id && stop.kind === "exercise" && !stop.isOptional
  );
  const hasBuiltAll = programs.every(({ isDone }) => isDone);
  const hasFinale = steps.some(({ id }) => id === FINALE_ID);
  const raft = (isCore ? [RAFT_EXERCISE] : RAFT_PARTS_IN_LAB)
    .findLast((slug) => stops.some(({ id, isDone }) => isDone && id === `exercise/${slug}`));
  return (
    <header class="mt-4 flex flex-col gap-x-10 gap-y-5 lg:flex-row">
      <div class="grow">
        {hasBuiltAll
          ? (
            <>
              <p class="font-semibold text-good">You finished {name}</p>
              <h1 class="mt-2 text-2xl tracking-tight sm:text-3xl">You built {track.goal}</h1>
            </>
          )
          : (
            <>
              <h1 class="text-4xl tracking-[-0.03em] sm:text-5xl">
                {isFinished ? `You finished ${name}` : openTitle}
              </h1>
              <p class="mt-4 max-w-[56ch] font-serif text-xl leading-relaxed text-muted">
                {isCore && raft !== undefined && "You wrote Raft's election. "}
                {!isFinished && `You've built ${countDone(programs)} of the ${programs.length} ` +
                    "programs. This page collects what you build and break along the way."}
              </p>
            </>
          )}
        {hasFinale && <ProjectOffer stops={stops} />}
      </div>
      {(isCore || hasFinale) && (
        <div class="min-w-0 shrink-0 lg:w-[30rem]">
          {raft === undefined ? <CourseRaft /> : <OwnRaft slug={raft} />}
        </div>
      )}
    </header>
  );
}
