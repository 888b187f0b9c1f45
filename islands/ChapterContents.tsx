import { useEffect, useState } from "preact/hooks";
import { ReadSectionIcon } from "@/components/ReadSectionIcon.tsx";
import { PartProgress, PartProgressBar } from "./chapter/PartProgress.tsx";
import {
  changeProgress,
  type ChapterReadingProgress,
  loadProgress,
  NO_PROGRESS,
} from "./chapter/progress.ts";

export interface ContentsPart {
  readonly number: number;
  readonly id: string;
  readonly title: string;
  readonly sections: readonly ContentsEntry[];
}

export interface ContentsEntry {
  readonly slug: string;
  readonly title: string;
  /** Position in the chapter, from 1. */
  readonly order: number;
  readonly minutes: number;
  readonly summary: string;
  /** Keys of the section's questions. */
  readonly questionKeys: readonly string[];
}

/** The table of contents, with the reader's progress from this browser. */
export default function ChapterContents({ parts }: { parts: readonly ContentsPart[] }) {
  const [progress, setProgress] = useState(NO_PROGRESS);
  useEffect(() => setProgress(loadProgress()), []);
  const [deletedProgress, setDeletedProgress] = useState<ChapterReadingProgress>();
  const deleteOrRestore = () => {
    const newProgress = deletedProgress ?? NO_PROGRESS;
    changeProgress(() => newProgress);
    setProgress(newProgress);
    setDeletedProgress(deletedProgress === undefined ? progress : undefined);
  };
  return (
    <>
      <ReadingProgress sections={parts.flatMap(({ sections }) => sections)} progress={progress} />
      <PartLinks parts={parts} progress={progress} />
      {parts.map((part) => <Part key={part.id} part={part} progress={progress} />)}
      {(hasProgress(progress) || deletedProgress !== undefined) && (
        <p class="mt-6 text-sm text-muted">
          <span role="status">
            {deletedProgress === undefined
              ? "Your progress is stored only in this browser."
              : "Your progress was deleted."}
          </span>{" "}
          <button
            type="button"
            onClick={deleteOrRestore}
            class="underline underline-offset-4 hover:text-ink"
          >
            {deletedProgress === undefined ? "Delete progress" : "Undo"}
          </button>
        </p>
      )}
    </>
  );
}

/** One line: the total length, or the reader's progress with a link to continue. */
function ReadingProgress({ sections, progress }: {
  sections: readonly ContentsEntry[];
  progress: ChapterReadingProgress;
}) {
  const readCount = sections.filter(({ slug }) => progress.read[slug]).length;
  const nextSection = sections.find(({ slug }) => !progress.read[slug]);
  const minutes = sections.reduce((sum, section) => sum + section.minutes, 0);
  return (
    <p class="mt-10 text-[0.9375rem] text-muted">
      {readCount === 0
        ? `${sections.length} sections, about ${describeLength(minutes)}`
        : `${readCount} of ${sections.length} sections read`}
      {readCount > 0 && nextSection !== undefined && (
        <>
          . Continue with{" "}
          <a
            href={`/chapter/${nextSection.slug}`}
            class="font-medium text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
          >
            {nextSection.title}
          </a>
        </>
      )}
    </p>
  );
}

/** Links to all parts of the chapter, with the reader's progress. */
function PartLinks({ parts, progress }: {
  parts: readonly ContentsPart[];
  progress: ChapterReadingProgress;
}) {
  return (
    <nav aria-label="Parts of the chapter" class="mt-5">
      <ol class="grid gap-x-10 border-t border-line sm:grid-flow-col sm:grid-cols-2 sm:grid-rows-4">
        {parts.map(({ number, id, title, sections }) => (
          <li key={id} class="border-b border-line">
            <a
              href={`#${id}`}
              class="group grid h-full min-h-[3.25rem] grid-cols-[1.75rem_1fr_auto] items-center gap-x-2 py-2"
            >
              <span class="font-mono text-sm text-accent">{number}</span>
              <span class="font-semibold group-hover:text-accent">{title}</span>
              <span class="text-right text-sm text-muted">
                <PartProgress sections={sections} read={progress.read} />
              </span>
            </a>
          </li>
        ))}
      </ol>
    </nav>
  );
}

function Part({ part: { number, id, title, sections }, progress }: {
  part: ContentsPart;
  progress: ChapterReadingProgress;
}) {
  return (
    <section aria-labelledby={id} class="mt-16">
      <div class="flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1 border-b-2 border-ink pb-3">
        <h2 id={id} class="text-2xl font-semibold tracking-tight">
          <span class="mr-2 font-medium text-accent">
            <span class="sr-only">Part</span> {number}
          </span>{" "}
          {title}
        </h2>
        <p class="flex items-center gap-3 text-sm text-muted">
          <PartProgressBar sections={sections} read={progress.read} />
          <PartProgress sections={sections} read={progress.read} />
        </p>
      </div>
      <ol>
        {sections.map((section) => (
          <Entry key={section.slug} section={section} progress={progress} />
        ))}
      </ol>
    </section>
  );
}

function Entry({ section, progress }: {
  section: ContentsEntry;
  progress: ChapterReadingProgress;
}) {
  const { slug, title, order, minutes, summary, questionKeys } = section;
  const isRead = progress.read[slug] === true;
  const answeredCount = questionKeys.filter((key) => progress.answers[key] !== undefined).length;
  return (
    <li class="border-b border-line">
      <a
        href={`/chapter/${slug}`}
        class="group grid grid-cols-[2.25rem_1fr_auto] items-baseline gap-x-3 py-5"
      >
        <span class="font-mono text-sm text-accent">{isRead ? <ReadSectionIcon /> : order}</span>
        <h3 class="text-xl font-semibold tracking-tight group-hover:text-accent">{title}</h3>
        <span class="text-right text-sm text-muted">{minutes} min</span>
        <p class="col-start-2 col-end-4 mt-1.5 max-w-[56ch] sm:col-end-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
          {summary}
        </p>
        {answeredCount > 0 && (
          <span class="col-start-2 mt-2 text-sm text-muted sm:col-start-3 sm:text-right">
            {answeredCount}/{questionKeys.length}
            <span class="sm:sr-only">questions answered</span>
          </span>
        )}
      </a>
    </li>
  );
}

function hasProgress({ read, answers }: ChapterReadingProgress): boolean {
  return Object.keys(read).length + Object.keys(answers).length > 0;
}

function describeLength(minutes: number): string {
  if (minutes < 60) return `${minutes} minutes`;
  const hours = Math.round(minutes / 60);
  return hours === 1 ? "an hour" : `${hours} hours`;
}
