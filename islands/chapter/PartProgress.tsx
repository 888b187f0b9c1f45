import { describeMinutes } from "@/lib/describe_minutes.ts";
import type { ChapterReadingProgress } from "./progress.ts";

/**
 * Shows the length of a part. Once the reader has started it, shows progress and remaining time.
 */
export function PartProgress({ sections, read }: {
  sections: readonly { readonly slug: string; readonly minutes: number }[];
  read: ChapterReadingProgress["read"];
}) {
  const unread = sections.filter(({ slug }) => !read[slug]);
  const minutes = describeMinutes(unread.reduce((sum, section) => sum + section.minutes, 0));
  const readCount = sections.length - unread.length;
  if (readCount === 0) return <>{sections.length} sections, {minutes}</>;
  if (unread.length === 0) return <>All {sections.length} read</>;
  return <>{readCount} of {sections.length} read, {minutes} left</>;
}

/**
 * A progress bar with a dash for each section of a part. The text next to it has the same
 * information.
 */
export function PartProgressBar({ sections, read }: {
  sections: readonly { readonly slug: string }[];
  read: ChapterReadingProgress["read"];
}) {
  return (
    <svg
      viewBox={`0 0 ${sections.length * SECTION_WIDTH - SECTION_GAP} 4`}
      height="4"
      width={sections.length * SECTION_WIDTH - SECTION_GAP}
      aria-hidden="true"
      class="shrink-0"
    >
      {sections.map(({ slug }, index) => (
        <rect
          key={slug}
          x={index * SECTION_WIDTH}
          width={SECTION_WIDTH - SECTION_GAP}
          height="4"
          rx="2"
          class={read[slug] ? "fill-good" : "fill-line"}
        />
      ))}
    </svg>
  );
}

const SECTION_WIDTH = 16;
const SECTION_GAP = 4;
