import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import ChapterContents from "@/islands/ChapterContents.tsx";
import { describeMinutes } from "@/lib/describe_minutes.ts";
import Continue from "@/islands/Continue.tsx";
import { planNextStop } from "@/islands/path/next_stop.ts";
import StopList from "@/islands/StopList.tsx";
import StopsDone from "@/islands/StopsDone.tsx";
import WelcomeBack from "@/islands/WelcomeBack.tsx";
import { isInCore, sumMinutes } from "@/lib/path.ts";
import { groupSectionsByPart, listSections } from "@/server/chapter/sections.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { groupCoreStops, type PathPart } from "@/server/path/place_section.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const stops = await listLearnerStops(ctx.state);
    const parts = groupSectionsByPart(await listSections()).map((part) => ({
      ...part,
      sections: part.sections.map(({ slug, title, order, minutes, summary, questions }) => ({
        slug,
        title,
        order,
        minutes,
        summary,
        isInCore: stops.some((stop) => stop.id === `section/${slug}` && isInCore(stop)),
        questionKeys: questions.map(({ key }) => key),
      })),
    }));
    return page({ parts, coreParts: groupCoreStops(stops), next: planNextStop(stops) });
  },
});

export default define.page<typeof handler>(({ data: { parts, coreParts, next } }) => (
  <Page
    title="The course"
    about="How machines agree on what is true, from two copies that disagree to choosing a guarantee: short sections, most of them with figures to try."
    width="max-w-4xl"
    padding="large"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em] sm:text-5xl">The course</h1>
    <p class="mt-5 max-w-[52ch] font-serif text-xl leading-relaxed text-muted">
      No machine sees everything, so machines have to agree on what is true. Start with the core: in
      each part you play with an idea, break it, and build it.
    </p>
    <WelcomeBack />
    <p class="mt-8">
      <Continue rendered={next} />
    </p>
    <Core parts={coreParts} />
    <ChapterContents parts={parts} />
    <p class="mt-10 flex flex-wrap gap-x-6 gap-y-2 text-[0.9375rem] font-medium">
      <a href="/lab" class={LINK_CLASS}>Raft lab</a>
      <a href="/glossary" class={LINK_CLASS}>Glossary</a>
      <a href="/chapter/print" class={LINK_CLASS}>Print version</a>
    </p>
  </Page>
));

function Core({ parts }: { parts: readonly PathPart[] }) {
  const minutes = sumMinutes(parts.flatMap(({ stops }) => stops));
  return (
    <section aria-labelledby="core" class="mt-14">
      <h2 id="core" class="text-3xl font-semibold tracking-tight">The core</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        {parts.length} parts, {describeMinutes(minutes)} with all games and programs
      </p>
      <div class="mt-5 grid gap-4 sm:grid-cols-2">
        {parts.map(({ id, title, stops }, index) => (
          <div key={id} id={id} class="rounded-xl border border-line bg-panel px-5 py-4">
            <p class="flex flex-wrap justify-between gap-x-4 text-sm text-muted">
              <span>Part {index + 1}, {describeMinutes(sumMinutes(stops))}</span>{" "}
              <StopsDone stops={stops} />
            </p>
            <h3 class="mb-3 mt-2 text-xl font-semibold tracking-tight">{title}</h3>
            <StopList stops={stops} class="text-[0.9375rem]" />
          </div>
        ))}
      </div>
    </section>
  );
}

const LINK_CLASS = "underline decoration-line underline-offset-4 hover:decoration-accent";
