import { HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Chevron } from "@/components/Chevron.tsx";
import { InlineHtml } from "@/components/Html.tsx";
import { SectionLinks } from "@/components/SectionLinks.tsx";
import { TRACKS } from "@/content/course_plan.ts";
import { FORMER_SECTIONS } from "@/lib/former_sections.ts";
import { isOptionalLesson } from "@/lib/path.ts";
import type { Term } from "@/lib/section.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { define } from "@/server/site/define.ts";
import StopList from "@/islands/StopList.tsx";
import StopsDone from "@/islands/StopsDone.tsx";
import TrackEntrance from "@/islands/TrackEntrance.tsx";
import WelcomeBack from "@/islands/WelcomeBack.tsx";
import { CitedSources } from "@/components/CitedSources.tsx";
import { LearnCommand } from "@/components/LearnCommand.tsx";
import { PageHead } from "@/components/Page.tsx";
import {
  listSections,
  listTerms,
  type Section,
  type SectionTags,
} from "@/server/chapter/sections.ts";
import { createExerciseTag } from "@/server/path/ExerciseTag.tsx";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { placeSection, type SectionPlace } from "@/server/path/place_section.ts";
import { SectionEnd } from "@/server/path/SectionEnd.tsx";
import { TaskCard } from "@/server/path/TaskCard.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const sections = await listSections();
    const section = sections.find(({ slug }) => slug === ctx.params.section);
    if (section === undefined) {
      const successor = FORMER_SECTIONS.get(ctx.params.section);
      if (successor === undefined) throw new HttpError(404, "This section does not exist.");
      const fragment = successor.heading === undefined ? "" : `#${successor.heading}`;
      return ctx.redirect(`/chapter/${successor.slug}${fragment}`, 301);
    }
    const terms = (await listTerms()).filter(({ id }) => section.terms.includes(id))
      .map((term) => ({ ...term, from: sections.find(({ slug }) => slug === term.see)?.title }));
    const stops = await listLearnerStops(ctx.state);
    const { origin } = relyingPartyOf(ctx);
    const tags: SectionTags = {
      LearnCommand: ({ args }) => <LearnCommand origin={origin} args={args} />,
      Exercise: await createExerciseTag(ctx, section.embeddedExercises, origin),
      // A site can leave out exercises, and then has no stop for them.
      Task: ({ id }) => {
        const stop = stops.find((each) => each.id === id);
        return stop === undefined ? null : <TaskCard stop={stop} />;
      },
    };
    const place = placeSection(section, sections, stops);
    const entered = TRACKS.find(({ id, entrance }) =>
      entrance === section.slug && id === ctx.url.searchParams.get("track")
    );
    // "Back" must not show an exercise as it was before the learner's submission.
    const headers: HeadersInit = section.embeddedExercises.length > 0
      ? { "Cache-Control": "no-store" }
      : {};
    return page({ tags, section, place, entered, terms }, { headers });
  },
});

export default define.page<typeof handler>(({ data }) => {
  const { section, place, entered, terms } = data;
  const { slug, title, sources, headings, Content } = section;
  const { part } = place;
  const mainHeadings = headings.filter(({ level }) => level === 2);
  return (
    <article class="lesson mx-auto max-w-[84rem] px-4 py-5 sm:px-8 sm:py-12">
      <PageHead title={title} about={section.summary} />
      <Breadcrumbs
        trail={[
          { href: "/chapter", label: "Course" },
          { href: `/chapter#${part.id}`, label: part.position },
        ]}
      />
      <SectionHeader section={section} place={place} headings={mainHeadings} />
      {entered && <TrackEntrance id={entered.id} title={entered.title} goal={entered.goal} />}
      <WelcomeBack currentSlug={slug} />
      <div class="lesson-columns mt-6 grid gap-x-16 sm:mt-10 xl:grid-cols-[minmax(0,60rem)_minmax(12rem,1fr)]">
        <div class="section-body prose min-w-0">
          <Content components={data.tags} />
        </div>
        <aside class="sticky top-24 hidden max-h-[calc(100dvh-8rem)] self-start overflow-y-auto xl:block">
          <h2 class="text-sm font-semibold">{part.title}</h2>
          <PartNavigation place={place} label="In this part" />
          <OnThisPage headings={mainHeadings} label="On this page" />
        </aside>
      </div>
      <footer class="mt-14 max-w-[44rem] space-y-10">
        <SectionEnd section={section} place={place} />
        {sources.length > 0 && (
          <section aria-labelledby="sources">
            <h2 id="sources" class="text-sm font-semibold">Sources</h2>
            <CitedSources sources={sources} prefix="" />
          </section>
        )}
      </footer>
      <GlossaryCards terms={terms} />
    </article>
  );
});

/** The title, and the part's progress. Without room for a side column, that opens the contents. */
function SectionHeader({ section: { title, minutes }, place, headings }: {
  section: Section;
  place: SectionPlace;
  headings: Section["headings"];
}) {
  const { stop, part, needs } = place;
  const counted = part.stops.filter((each) => !isOptionalLesson(each));
  const progress = (
    <span class="flex flex-wrap items-center gap-x-4 text-sm font-semibold">
      {part.title} <StopsDone stops={counted} currentId={stop.id} />
    </span>
  );
  return (
    <header class="mt-2 border-b-2 border-ink sm:mt-6">
      <h1 class="max-w-[60rem] text-[2.25rem] font-semibold leading-[1.05] tracking-[-0.03em] sm:text-6xl">
        {title}
      </h1>
      <p class="mb-1 mt-3 text-sm text-muted sm:mt-5">
        {isOptionalLesson(stop) && "Optional. "}About {minutes} minutes
        {needs.length > 0 && ". It builds on "}
        <SectionLinks sections={needs} />
      </p>
      <p class="not-printed hidden pb-5 pt-3 xl:block">{progress}</p>
      <details class="not-printed group xl:hidden">
        <summary class="flex items-center justify-between gap-3 py-3 hover:text-accent">
          {progress}
          <Chevron class="shrink-0" />
        </summary>
        <div class="pb-5">
          <PartNavigation place={place} label="Stops of this part" />
          <OnThisPage headings={headings} label="Parts of this page" />
        </div>
      </details>
    </header>
  );
}

function PartNavigation({ place: { part, stop }, label }: { place: SectionPlace; label: string }) {
  return (
    <nav aria-label={label} class="text-sm">
      <StopList stops={part.stops} currentId={stop.id} />
    </nav>
  );
}

function OnThisPage({ headings, label }: { headings: Section["headings"]; label: string }) {
  if (headings.length < 2) return null;
  return (
    <nav aria-label={label} class="mt-8 text-sm">
      <h2 class="font-semibold">On this page</h2>
      <ol class="mt-3 space-y-2.5 border-l border-line">
        {headings.map(({ id, text }) => (
          <li key={id}>
            <a
              href={`#${id}`}
              class="-ml-px block border-l border-transparent pl-4 leading-snug text-muted hover:border-accent hover:text-ink"
            >
              {text}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  );
}

/**
 * Glossary entries for the terms in a text. Each entry is a card that opens when the reader clicks
 * the term. `from` is the title of the section that explains the term, if there is one.
 */
function GlossaryCards(
  { terms }: { terms: readonly (Term & { readonly from: string | undefined })[] },
) {
  return (
    <>
      {terms.map(({ id, term, is, see, from }) => (
        <div key={id} id={`term-${id}`} popover="auto" role="note" class="term-card">
          <p>
            <dfn class="font-sans font-semibold not-italic">{term}</dfn>: <InlineHtml html={is} />
          </p>
          {from !== undefined && (
            <p class="mt-2 font-sans text-sm text-muted">
              Explained in{" "}
              <a href={`/chapter/${see}`} class="underline underline-offset-4 hover:text-ink">
                {from}
              </a>
            </p>
          )}
        </div>
      ))}
    </>
  );
}
