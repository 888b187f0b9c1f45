import { formatCount } from "@/lib/format_count.ts";
import { matrixUrl } from "@/lib/matrix_view.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { learnerUrl, writeToAllUrl } from "../actions/action_url.ts";
import type { ClassMistake } from "./class_mistakes.ts";

export interface MistakeListProps {
  readonly cohortId: string;
  readonly mistakes: readonly ClassMistake[];
  /** If given, each row names its exercise. */
  readonly exercises?: readonly { readonly slug: string; readonly title: string }[];
}

type RowProps = Omit<MistakeListProps, "mistakes"> & { readonly mistake: ClassMistake };

const LINK_STYLE = "font-medium text-accent underline decoration-1 underline-offset-4 " +
  "hover:decoration-2";

/** A class's mistakes, each with the learners who have it. */
export function MistakeList({ mistakes, ...props }: MistakeListProps) {
  if (mistakes.length === 0) return <p class="py-2 text-muted">No mistakes to show.</p>;
  return (
    <ol>
      {mistakes.map((mistake) => <Row key={mistake.exampleId} mistake={mistake} {...props} />)}
    </ol>
  );
}

function Row({ cohortId, mistake, exercises }: RowProps) {
  const { slug, section = "", key, count, predicate, exampleId } = mistake;
  const title = exercises?.find((exercise) => exercise.slug === slug)?.title;
  const exerciseUrl = createListUrl(`/teach/cohorts/${cohortId}/exercises/${slug}`, { section });
  const filter = { section, exercise: slug, mistake: key };
  const group = { cohort: cohortId, mistake: key, section };
  const sentenceId = `mistake-${exampleId}`;
  const link = (text: string, href: string) => (
    <a href={href} aria-describedby={sentenceId} class={LINK_STYLE}>{text}</a>
  );
  return (
    <li class="grid gap-x-8 gap-y-1 border-b border-line py-2 sm:grid-cols-[minmax(0,1fr)_auto] sm:items-baseline">
      <div class="min-w-0 break-words">
        <p id={sentenceId}>
          <a href={matrixUrl(cohortId, filter)} class={LINK_STYLE}>
            {formatCount(count, "program")}
          </a>{" "}
          {predicate}
        </p>
        <div class="mt-0.5 text-sm text-muted">
          {title !== undefined && (
            <>
              <a href={exerciseUrl} class="font-medium text-ink hover:underline">{title}</a>
              {" · "}
            </>
          )}
          <Learners cohortId={cohortId} mistake={mistake} />
        </div>
      </div>
      <p class="flex gap-x-5 whitespace-nowrap text-[0.9375rem]">
        {link("Show one", createListUrl(`/teach/show/${exampleId}`, group))}
        {link("Write to them", writeToAllUrl(cohortId, filter))}
      </p>
    </li>
  );
}

function Learners({ cohortId, mistake }: Pick<RowProps, "cohortId" | "mistake">) {
  const { slug, section = "", count, learners } = mistake;
  return (
    <>
      {learners.flatMap(({ id, name }, index) => [
        // A name may contain a comma: "Müller, Ada".
        index > 0 && "; ",
        <a
          key={id}
          href={createListUrl(learnerUrl(cohortId, id), { exercise: slug, section })}
          class="inline-block max-w-full hover:text-accent hover:underline"
        >
          <bdi>{name}</bdi>
        </a>,
      ])}
      {count > learners.length && ` and ${(count - learners.length).toLocaleString("en")} more`}
    </>
  );
}
