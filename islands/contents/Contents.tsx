import type { ComponentChildren } from "preact";
import { Chevron } from "@/components/Chevron.tsx";
import { isInCore, isStepOfCore } from "@/lib/path.ts";
import { ContinueLink } from "../path/ContinueLink.tsx";
import { describeProgress, describeTimeLeft } from "../path/describe_progress.ts";
import { planNextStop } from "../path/next_stop.ts";
import type { ContentsData, Entry } from "./contents_data.ts";
import { ActivityList, EntryList } from "./EntryList.tsx";

interface ContentsProps {
  readonly contents: ContentsData;
  /** Ids of the parts beyond the core that are unfolded. */
  readonly openIds: readonly string[];
}

const TAB_CLASS =
  "touch rounded-md px-3.5 py-1.5 text-muted [&[aria-current=page]]:bg-ink [&[aria-current=page]]:text-paper";
const LINK_CLASS = "touch underline decoration-line underline-offset-4 hover:decoration-accent";

/** The table of contents: Continue, the core, and the rest of the course. */
export function Contents({ contents, openIds }: ContentsProps) {
  const { entries, isNarrowed } = contents;
  const next = planNextStop(entries);
  return (
    <>
      <p class="mt-3 font-serif text-xl text-muted">{describeTimeLeft(listRequired(entries))}</p>
      <div class="mt-6 flex flex-wrap items-end justify-between gap-5">
        {next !== undefined && <ContinueLink next={next} />}
        <nav aria-label="Show" class="flex rounded-lg border border-line p-1 text-sm font-semibold">
          <a href="/chapter" aria-current={!isNarrowed && "page"} class={TAB_CLASS}>Everything</a>
          <a href="/exercises" aria-current={isNarrowed && "page"} class={TAB_CLASS}>Exercises</a>
        </nav>
      </div>
      {isNarrowed ? <Exercises {...contents} /> : (
        <>
          <NextAssignments {...contents} />
          <Core entries={entries.filter(isStepOfCore)} />
          <Deeper contents={contents} openIds={openIds} />
        </>
      )}
      <p class="mt-8 flex flex-wrap gap-x-6 gap-y-2 text-[0.9375rem] font-medium">
        <a href="/progress/core" class={LINK_CLASS}>What you built and broke</a>
        <a href="/break" class={LINK_CLASS}>Break a cluster</a>
        <a href="/find" class={LINK_CLASS}>Break a program</a>
        <a href="/chapter/print" class={LINK_CLASS}>Print version</a>
      </p>
    </>
  );
}

function listRequired(entries: readonly Entry[]): Entry[] {
  return entries.filter(({ isExcused }) => !isExcused);
}

function describeRequired(entries: readonly Entry[]): string {
  const required = listRequired(entries);
  return required.length === 0 ? "" : describeProgress(required);
}

function Exercises({ entries, assignedIds }: ContentsData) {
  const exercises = entries.filter(({ kind }) => kind === "exercise").map(linkToOwnPage);
  const assigned = assignedIds.flatMap((id) => exercises.filter((entry) => entry.id === id));
  const others = exercises.filter((entry) => !assigned.includes(entry));
  return (
    <>
      <Group id="class" title="Your class" entries={assigned} />
      <Group id="core" title="The core" entries={others.filter(isInCore)} />
      <Group id="go-deeper" title="Go deeper" entries={others.filter((each) => !isInCore(each))} />
    </>
  );
}

/** An exercise's own page has its due time and the staff's comments. */
function linkToOwnPage(exercise: Entry): Entry {
  return { ...exercise, href: exercise.id.replace("exercise/", "/exercises/") };
}

/** Shows the two most urgent exercises of the learner's classes, since they may be folded away. */
function NextAssignments({ entries, assignedIds }: ContentsData) {
  const assigned = assignedIds.flatMap((id) => entries.filter((entry) => entry.id === id));
  const urgent = assigned.slice(0, 2).map((each) => linkToOwnPage({ ...each, anchor: undefined }));
  return (
    <Group id="class" title="Your class" entries={assigned}>
      <EntryList entries={urgent} isWide />
      {assigned.length > urgent.length && (
        <a href="/exercises" class={`text-sm ${LINK_CLASS}`}>See all {assigned.length}</a>
      )}
    </Group>
  );
}

function Core({ entries }: { entries: readonly Entry[] }) {
  return (
    <Group id="core" title="The core" entries={entries}>
      <div class="grid grid-cols-1 gap-4 md:grid-cols-2">
        {[...Map.groupBy(entries, ({ corePart }) => corePart)].map(([title, own], index) => (
          <div
            key={title}
            id={`core-${index + 1}`}
            class="rounded-xl border border-line bg-panel p-4"
          >
            <p class="flex justify-between text-sm text-muted">
              Part {index + 1} <span>{describeRequired(own)}</span>
            </p>
            <h3 class="mb-2 text-xl tracking-tight">{title}</h3>
            <ActivityList entries={own} />
          </div>
        ))}
      </div>
    </Group>
  );
}

function Deeper({ contents: { entries, parts }, openIds }: ContentsProps) {
  const deeper = entries.filter((entry) => !isInCore(entry));
  // A site's own exercises belong to no section.
  const allParts = [...parts, { id: "more", title: "More exercises", slugs: [undefined] }];
  return (
    <Group id="go-deeper" title="Go deeper" entries={deeper}>
      {allParts.map(({ id, title, slugs }) => {
        const own = slugs.flatMap((slug) => deeper.filter(({ section }) => section === slug));
        return own.length > 0 && (
          <details key={id} id={id} open={openIds.includes(id)} class="group border-b border-line">
            <summary class="flex cursor-pointer list-none items-center gap-3 py-3 hover:text-accent">
              <h3 class="grow text-[1.0625rem]">{title}</h3>{" "}
              <span class="text-right text-sm text-muted">{describeRequired(own)}</span>
              <Chevron class="shrink-0" />
            </summary>
            <div class="pb-4">
              <ActivityList entries={own} isWide />
            </div>
          </details>
        );
      })}
    </Group>
  );
}

function Group({ id, title, entries, children }: {
  id: string;
  title: string;
  entries: readonly Entry[];
  /** Default: a list of the entries. */
  children?: ComponentChildren;
}) {
  if (entries.length === 0) return null;
  return (
    <section aria-labelledby={id} class="mt-10">
      <div class="mb-3 flex flex-wrap items-baseline justify-between gap-x-6 border-b-2 border-ink pb-2">
        <h2 id={id} class="text-2xl tracking-tight">{title}</h2>
        <p class="text-sm text-muted">{describeRequired(entries)}</p>
      </div>
      {children ?? <EntryList entries={entries} isWide />}
    </section>
  );
}
