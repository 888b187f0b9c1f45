import { DoneMark } from "@/components/DoneMark.tsx";
import type { Entry } from "@/lib/contents_data.ts";
import { describeMinutes } from "@/lib/describe_minutes.ts";
import { isOptionalLesson } from "@/lib/path.ts";
import { describeUnsubmitted } from "../describe_unsubmitted.ts";
import { UnlockedPuzzles } from "../path/UnlockedPuzzles.tsx";

interface EntryListProps {
  readonly entries: readonly Entry[];
  /** True for two columns on a wide screen, with each entry's summary instead of its label. */
  readonly isWide?: boolean;
}

const CLASS_BY_TONE = {
  quiet: "text-muted",
  strong: "font-semibold",
  warning: "font-semibold text-warn",
};

export function EntryList({ entries, isWide = false }: EntryListProps) {
  return (
    <ol class={isWide ? "grid grid-cols-1 gap-x-10 gap-y-1 md:grid-cols-2" : ""}>
      {entries.map((entry) => (
        <li key={entry.id} id={entry.anchor}>
          <EntryLink entry={entry} hasSummary={isWide} />
          <UnlockedPuzzles
            stop={entry}
            class={`pb-1.5 text-[0.8125rem] text-muted ${isWide ? "pl-7" : "pl-[5.375rem]"}`}
          />
        </li>
      ))}
    </ol>
  );
}

/** Returns whether the learner has worked on an exercise of their class, and submitted nothing. */
export function isUnsubmitted({ needsSubmission, workedAt, hasPassedStages }: Entry): boolean {
  return needsSubmission === true && (workedAt !== undefined || hasPassedStages === true);
}

function EntryLink({ entry, hasSummary }: { entry: Entry; hasSummary: boolean }) {
  const { href, label, title, about, minutes, isDone, result, classNotes = [] } = entry;
  return (
    <a href={href} class="flex gap-2.5 py-1.5 text-sm hover:text-accent">
      {!hasSummary && <span class="w-12 shrink-0 font-semibold text-accent">{label}</span>}
      <DoneMark isDone={isDone} />
      <div class="min-w-0 grow break-words">
        <p class="flex justify-between gap-3">
          <b class="min-w-0 text-[0.9375rem] font-medium">{title}</b>{" "}
          <span class="shrink-0 text-muted">{describeMinutes(minutes)}</span>
        </p>
        {hasSummary && <p class="font-serif text-[0.9375rem] text-muted">{about}</p>}
        {isOptionalLesson(entry) && <p class="text-[0.8125rem] text-muted">Optional</p>}
        {result && <p class="text-[0.8125rem] text-muted">{result}</p>}
        {classNotes.map(({ text, tone, isNew }, index) => (
          <p key={index} class={CLASS_BY_TONE[tone]}>
            {isNew && <span class="mr-2 font-semibold text-accent">New</span>}
            {text}
          </p>
        ))}
        {isUnsubmitted(entry) && (
          <p class={CLASS_BY_TONE[entry.hasPassedStages ? "warning" : "strong"]}>
            {describeUnsubmitted(entry.hasPassedStages === true)}
          </p>
        )}
      </div>
    </a>
  );
}
