import type { ComponentChildren } from "preact";
import { Chevron } from "@/components/Chevron.tsx";
import type { ContentsData, Entry } from "@/lib/contents_data.ts";
import { planNextStop } from "@/lib/next_stop.ts";
import { ADDED_TRACK, CORE_ID, isTrackFinished, listSteps } from "@/lib/path.ts";
import type { TrackOutline } from "@/lib/track_outline.ts";
import { ContinueLink } from "../path/ContinueLink.tsx";
import { describeProgress, describeTimeLeft, describeTrack } from "../path/describe_progress.ts";
import { TrackPitch } from "../path/TrackPitch.tsx";
import { EntryList, isUnsubmitted } from "./EntryList.tsx";
import { TrackParts } from "./TrackParts.tsx";

/** Targets of released links to the chapter's former parts, by the track that took them over. */
const FORMER_ANCHORS: Readonly<Partial<Record<string, readonly string[]>>> = {
  "core": ["part-1", "part-2"],
  "raft": ["part-3", "part-9"],
  "leaderless": ["part-5"],
  "one-copy": ["part-6", "part-8"],
  "transactions": ["part-7"],
  "consensus": ["part-4"],
};

const TAB_CLASS =
  "touch rounded-md px-3.5 py-1.5 text-muted [&[aria-current=page]]:bg-ink [&[aria-current=page]]:text-paper";
const LINK_CLASS = "touch underline decoration-line underline-offset-4 hover:decoration-accent";

/** The table of contents: Continue, the core, the tracks and the reference. */
export function Contents({ contents }: { contents: ContentsData }) {
  const { entries, isNarrowed } = contents;
  const next = planNextStop(entries);
  return (
    <>
      <p class="mt-3 font-serif text-xl text-muted">{describeTimeLeft(entries, next)}</p>
      <div class="mt-6 flex flex-wrap items-end justify-between gap-5">
        {next !== undefined && <ContinueLink next={next} />}
        <nav aria-label="Show" class="flex rounded-lg border border-line p-1 text-sm font-semibold">
          <a href="/chapter" aria-current={!isNarrowed && "page"} class={TAB_CLASS}>Everything</a>
          <a href="/exercises" aria-current={isNarrowed && "page"} class={TAB_CLASS}>Exercises</a>
        </nav>
      </div>
      {isNarrowed ? <Exercises {...contents} /> : <Everything {...contents} />}
      <p class="mt-8 flex flex-wrap gap-x-6 gap-y-2 text-[0.9375rem] font-medium">
        <a href="/progress/core" class={LINK_CLASS}>What you built and broke</a>
        <a href="/break" class={LINK_CLASS}>Break a cluster</a>
        <a href="/find" class={LINK_CLASS}>Break a program</a>
        <a href="/chapter/print" class={LINK_CLASS}>Print version</a>
      </p>
    </>
  );
}

function Everything(contents: ContentsData) {
  const { entries, tracks } = contents;
  return (
    <>
      <NextAssignments {...contents} />
      <Group
        id={CORE_ID}
        title="The core"
        entries={listSteps(entries, CORE_ID)}
        isFinished={isTrackFinished(entries, CORE_ID)}
      >
        <FormerAnchors trackId={CORE_ID} />
        <TrackParts trackId={CORE_ID} entries={entries} />
      </Group>
      <Group
        id="go-deeper"
        title="Tracks"
        entries={tracks.flatMap(({ id }) => listSteps(entries, id))}
      >
        {tracks.map((track) => <Track key={track.id} track={track} entries={entries} />)}
      </Group>
      <Group id="reference" title="Reference" entries={entries.filter(({ track }) => !track)} />
      <Group {...ADDED_TRACK} entries={entries.filter(({ track }) => track === ADDED_TRACK.id)}>
        <TrackParts trackId={ADDED_TRACK.id} entries={entries} />
      </Group>
    </>
  );
}

function Track({ track, entries }: { track: TrackOutline; entries: readonly Entry[] }) {
  const { id, title } = track;
  return (
    <div id={id} data-track={id} class="border-b border-line py-4">
      <FormerAnchors trackId={id} />
      <div class="flex flex-wrap items-baseline justify-between gap-x-6">
        <h3 class="text-xl tracking-tight">{title}</h3>{" "}
        <p class="text-sm text-muted">{describeTrack(entries, id)}</p>
      </div>
      <TrackPitch track={track} isFinished={isTrackFinished(entries, id)} />
      <details id={`${id}-steps`}>
        <summary class="flex cursor-pointer list-none items-center gap-2 py-2 text-[0.9375rem] font-semibold text-accent">
          Lessons and exercises <span class="sr-only">of {title}</span>
          <Chevron class="[[open]>summary>&]:rotate-180" />
        </summary>
        <TrackParts trackId={id} entries={entries} Heading="h4" />
      </details>
    </div>
  );
}

function FormerAnchors({ trackId }: { trackId: string }) {
  return <>{FORMER_ANCHORS[trackId]?.map((id) => <div key={id} id={id} />)}</>;
}

function Exercises({ entries, assignedIds }: ContentsData) {
  const exercises = entries.filter(({ kind }) => kind === "exercise").map(linkToOwnPage);
  const assigned = assignedIds.flatMap((id) => exercises.filter((entry) => entry.id === id));
  const others = exercises.filter((entry) => !assigned.includes(entry));
  const inTracks = others.filter(({ track, isOptional }) => track !== CORE_ID && !isOptional);
  return (
    <>
      <Group id="class" title="Your class" entries={assigned} />
      <Group id={CORE_ID} title="The core" entries={listSteps(others, CORE_ID)} />
      <div id="go-deeper">
        {[...Map.groupBy(inTracks, ({ track }) => track!)].map(([id, own]) => (
          <Group key={id} id={id} title={own[0].trackTitle!} entries={own} />
        ))}
      </div>
      <Group
        id="practice"
        title="Optional practice"
        entries={others.filter(({ isOptional }) => isOptional)}
      />
    </>
  );
}

/** An exercise's own page has its due time and the staff's comments. */
function linkToOwnPage(exercise: Entry): Entry {
  return { ...exercise, href: exercise.id.replace("exercise/", "/exercises/") };
}

/** Shows the two most urgent assignments and the unsubmitted ones, since they may be folded away. */
function NextAssignments({ entries, assignedIds }: ContentsData) {
  const assigned = assignedIds.flatMap((id) => entries.filter((entry) => entry.id === id));
  const urgent = assigned.filter((each, index) => index < 2 || isUnsubmitted(each)).map((each) =>
    linkToOwnPage({ ...each, anchor: undefined })
  );
  return (
    <Group id="class" title="Your class" entries={assigned}>
      <EntryList entries={urgent} isWide />
      {assigned.length > urgent.length && (
        <a href="/exercises" class={`text-sm ${LINK_CLASS}`}>See all {assigned.length}</a>
      )}
    </Group>
  );
}

function Group({ id, title, entries, isFinished, children }: {
  id: string;
  title: string;
  entries: readonly Entry[];
  isFinished?: boolean;
  /** Default: a list of the entries. */
  children?: ComponentChildren;
}) {
  if (entries.length === 0) return null;
  return (
    <section aria-labelledby={id} class="mt-10">
      <div class="mb-3 flex flex-wrap items-baseline justify-between gap-x-6 border-b-2 border-ink pb-2">
        <h2 id={id} class="text-2xl tracking-tight">{title}</h2>
        <p class="text-sm text-muted">{isFinished ? "Finished" : describeProgress(entries)}</p>
      </div>
      {children ?? <EntryList entries={entries} isWide />}
    </section>
  );
}
