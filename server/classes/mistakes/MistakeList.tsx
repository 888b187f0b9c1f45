import { formatCount } from "@/lib/format_count.ts";
import { formatMistakeAddress } from "../announcement_recipients.ts";
import type { ClassMistake } from "./class_mistakes.ts";

export interface MistakeListProps {
  readonly cohortId: string;
  readonly mistakes: readonly ClassMistake[];
  /** If given, each row names its exercise. */
  readonly exercises?: readonly { readonly slug: string; readonly title: string }[];
  /** True if the visitor may send announcements. */
  readonly mayWrite: boolean;
}

const LINK_STYLE = "font-medium text-accent underline decoration-1 underline-offset-4 " +
  "hover:decoration-2";
/** Maximum number of names that a row shows at first. */
const OPEN_NAMES_MAX = 8;

/** A class's mistakes, each with the learners who have it. */
export function MistakeList({ cohortId, mistakes, exercises, mayWrite }: MistakeListProps) {
  if (mistakes.length === 0) return <p class="py-2 text-muted">No mistakes to show.</p>;
  const cohortPath = `/teach/cohorts/${cohortId}`;
  return (
    <ol>
      {mistakes.map((mistake) => {
        const { slug, count, predicate, exampleId } = mistake;
        const title = exercises?.find((exercise) => exercise.slug === slug)?.title;
        const to = new URLSearchParams({ to: formatMistakeAddress(mistake) });
        const sentenceId = `mistake-${exampleId}`;
        return (
          <li
            key={exampleId}
            class="grid gap-x-8 gap-y-1 border-b border-line py-2 sm:grid-cols-[minmax(0,1fr)_auto] sm:items-baseline"
          >
            <div class="min-w-0 break-words">
              <p id={sentenceId}>
                <strong class="font-semibold">{formatCount(count, "program")}</strong> {predicate}
              </p>
              <div class="mt-0.5 text-sm text-muted">
                {title !== undefined && (
                  <>
                    <a
                      href={`${cohortPath}/exercises/${slug}`}
                      class="font-medium text-ink hover:underline"
                    >
                      {title}
                    </a>
                    {" · "}
                  </>
                )}
                <Learners cohortPath={cohortPath} mistake={mistake} />
              </div>
            </div>
            <p class="flex gap-x-5 whitespace-nowrap text-[0.9375rem]">
              <a href={`/teach/show/${exampleId}`} aria-describedby={sentenceId} class={LINK_STYLE}>
                Show one
              </a>
              {mayWrite && (
                <a
                  href={`${cohortPath}/announcements?${to}`}
                  aria-describedby={sentenceId}
                  class={LINK_STYLE}
                >
                  Write to them
                </a>
              )}
            </p>
          </li>
        );
      })}
    </ol>
  );
}

/** The names of a row. If it has only some of them, it links to the exercise's page, which has all. */
function Learners({ cohortPath, mistake }: { cohortPath: string; mistake: ClassMistake }) {
  const { slug, count, learners } = mistake;
  const linkNames = (some: ClassMistake["learners"]) =>
    some.flatMap(({ id, name }, index) => [
      index > 0 && ", ",
      <a
        key={id}
        href={`${cohortPath}/learners/${encodeURIComponent(id)}?exercise=${slug}`}
        class="inline-block max-w-full hover:text-accent hover:underline"
      >
        {name}
      </a>,
    ]);
  const openNames = learners.slice(0, OPEN_NAMES_MAX);
  const more = `${(count - openNames.length).toLocaleString("en")} more`;
  if (count <= openNames.length) return <>{linkNames(openNames)}</>;
  if (learners.length < count) {
    return (
      <>
        {linkNames(openNames)} and{" "}
        <a
          href={`${cohortPath}/exercises/${slug}`}
          class="whitespace-nowrap underline underline-offset-4"
        >
          {more}
        </a>
      </>
    );
  }
  return (
    <>
      {linkNames(openNames)}
      <details>
        <summary class="w-fit py-0.5 font-medium text-accent hover:underline">{more}</summary>
        {linkNames(learners.slice(OPEN_NAMES_MAX))}
      </details>
    </>
  );
}
