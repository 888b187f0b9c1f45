import { Chevron } from "@/components/Chevron.tsx";
import type { Entry } from "@/lib/contents_data.ts";
import { isStep, locateLesson } from "@/lib/path.ts";
import { describeProgress } from "../path/describe_progress.ts";
import { EntryList } from "./EntryList.tsx";

/** The parts of a track, in the order that Continue follows. */
export function TrackParts({ trackId, entries, Heading = "h3" }: {
  trackId: string;
  /** The entries of all tracks. */
  entries: readonly Entry[];
  Heading?: "h3" | "h4";
}) {
  const own = entries.filter(({ track }) => track === trackId);
  return (
    <div class="grid grid-cols-1 gap-4 md:grid-cols-2">
      {[...Map.groupBy(own, ({ part }) => part)].map(([title, ofPart], index) => (
        <div
          key={title}
          id={`${trackId}-${index + 1}`}
          class="rounded-xl border border-line bg-panel p-4"
        >
          <p class="flex justify-between text-sm text-muted">
            Part {index + 1} <span>{describeProgress(ofPart.filter(isStep))}</span>
          </p>
          <Heading class="mb-2 text-xl font-semibold tracking-tight">{title}</Heading>
          {[...Map.groupBy(ofPart, ({ section }) => section)].map(([slug, ofLesson]) => (
            <Lesson
              key={slug}
              lesson={entries.find(({ id }) => id === `section/${slug}`)}
              entries={ofLesson}
            />
          ))}
        </div>
      ))}
    </div>
  );
}

/** A lesson with its games and exercises. If an earlier track has the lesson, a link leads there. */
function Lesson({ lesson, entries }: { lesson: Entry | undefined; entries: readonly Entry[] }) {
  const practice = entries.filter(({ kind, isOptional }) => isOptional && kind !== "section");
  return (
    <div class="border-t border-line py-1">
      {lesson !== undefined && !entries.includes(lesson) && (
        <p class="pt-1.5 text-sm text-muted">
          Builds on{" "}
          <a
            href={locateLesson(entries[0])}
            class="underline decoration-line underline-offset-4 hover:text-ink"
          >
            {lesson.title}
          </a>
        </p>
      )}
      <EntryList entries={entries.filter((entry) => !practice.includes(entry))} />
      {practice.length > 0 && (
        <details id={`practice-${practice[0].section}`} class="group">
          <summary class="ml-[3.625rem] flex cursor-pointer items-center gap-2.5 py-1 text-sm text-muted hover:text-accent">
            <Chevron class="w-[1.125rem]" /> Optional practice ({practice.length})
          </summary>
          <EntryList entries={practice} />
        </details>
      )}
    </div>
  );
}
