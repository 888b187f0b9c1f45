import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { SourceWithMatches } from "@/components/SourceWithMatches.tsx";
import type { OurProgram } from "@/server/submissions/similarity/our_programs.ts";
import type { FinalProgram } from "@/server/submissions/similarity/final_programs.ts";
import type { SharedLines } from "@/server/submissions/similarity/compare_programs.ts";
import { enterCohort, WorkHeader } from "@/server/site/WorkHeader.tsx";
import ProgramButtons from "@/islands/ProgramButtons.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { toFileName } from "@/server/people/to_file_name.ts";
import { define } from "@/server/site/define.ts";
import { findSimilarPair } from "@/server/submissions/similarity/read_similarity.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { query, exercise, one, other, shared, similarity, isTooSmall } = await findSimilarPair(
      ctx,
    );
    const section = ctx.url.searchParams.get("section") ?? "";
    const listUrl = createListUrl("/teach/similar", { ...query, section });
    const cohort = await enterCohort(ctx);
    const share = similarity === undefined ? "" : `: ${Math.round(similarity * 100)}% shared`;
    const title = exercise.title + share;
    const data = { cohort, listUrl, query, title, one, other, shared, isTooSmall };
    return page(data, { headers: { "Cache-Control": "no-store" } });
  },
});

export default define.page<typeof handler>((
  { data: { cohort, listUrl, query, title, one, other, shared, isTooSmall }, state },
) => (
  <Page title={`${one.learnerName} and ${nameOf(other)}`} width="max-w-[100rem]">
    <WorkHeader
      cohort={cohort}
      title={
        <>
          <bdi>{one.learnerName}</bdi> and <bdi>{nameOf(other)}</bdi>
        </>
      }
      path="/teach/similar"
      state={state}
    />
    <p class="mt-6 text-[0.9375rem] text-muted">
      {`${title}. The marked passages are equal except for names and literals. This is a hint, not a proof. `}
      {isTooSmall && "This exercise is too small for likeness to mean anything. "}
      <a href={listUrl} class="font-medium text-accent underline">All similar pairs</a>
    </p>
    {shared.length === 0
      ? (
        <p class="mt-6 text-[0.9375rem]">
          They share no code, apart from what was given or most programs have.
        </p>
      )
      : <SharedPassages shared={shared} />}
    <div class="mt-8 grid grid-cols-[minmax(0,1fr)] gap-6 lg:grid-cols-[minmax(0,1fr)_minmax(0,1fr)]">
      <ProgramColumn side="one" program={one} query={query} shared={shared} />
      <ProgramColumn side="other" program={other} query={query} shared={shared} />
    </div>
  </Page>
));

function nameOf(program: FinalProgram | OurProgram): string {
  return "title" in program ? program.title : program.learnerName;
}

function SharedPassages({ shared }: { shared: readonly SharedLines[] }) {
  const formatLineRange = ([from, to]: SharedLines["one"]) =>
    from === to ? `${from}` : `${from} to ${to}`;
  const linkClass = "underline decoration-line underline-offset-4 hover:decoration-accent";
  return (
    <ol class="mt-6 grid gap-x-10 gap-y-1 text-[0.9375rem] sm:grid-cols-2 xl:grid-cols-3">
      {shared.map(({ one, other, tokens }, index) => (
        <li key={index} class="tabular-nums">
          <span class="font-semibold text-warn">{`(${index + 1}) `}</span>
          <a href={`#one-${index + 1}`} class={linkClass}>{`lines ${formatLineRange(one)}`}</a>
          {" and "}
          <a href={`#other-${index + 1}`} class={linkClass}>{`lines ${formatLineRange(other)}`}</a>
          <span class="text-muted">{`, ${tokens} tokens`}</span>
        </li>
      ))}
    </ol>
  );
}

function ProgramColumn({ side, program, query: { slug, cohort }, shared }: {
  query: { readonly slug: string; readonly cohort: string };
  side: "one" | "other";
  program: FinalProgram | OurProgram;
  shared: readonly SharedLines[];
}) {
  const { id, source } = program;
  const name = nameOf(program);
  const ranges = shared.map((passage, index) => {
    const [from, to] = passage[side];
    return { passage: index + 1, from, to };
  });
  return (
    <section aria-label={name} class="min-w-0">
      <h2 class="mb-3 flex flex-wrap items-baseline justify-between gap-x-4 text-lg font-semibold">
        <span class={"title" in program ? "first-letter:uppercase" : "notranslate"}>{name}</span>
        {"score" in program && (
          <a
            href={createListUrl(`/teach/submissions/${id}`, { cohort })}
            class="text-[0.9375rem] font-medium text-accent hover:underline"
          >
            {`${program.score} of 100 points`}
          </a>
        )}
      </h2>
      <ProgramButtons
        author={toFileName(name)}
        source={source}
        slug={slug}
        language={program.language}
      />
      <SourceWithMatches
        source={source}
        label={`The program of ${name}`}
        idPrefix={side}
        ranges={ranges}
      />
    </section>
  );
}
