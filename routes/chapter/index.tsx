import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import ChapterContents from "@/islands/ChapterContents.tsx";
import WelcomeBack from "@/islands/WelcomeBack.tsx";
import { groupSectionsByPart, listSections } from "@/server/chapter/sections.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET() {
    const parts = groupSectionsByPart(await listSections()).map((part) => ({
      ...part,
      sections: part.sections.map(({ slug, title, order, minutes, summary, questions }) => ({
        slug,
        title,
        order,
        minutes,
        summary,
        questionKeys: questions.map(({ key }) => key),
      })),
    }));
    return page({ parts });
  },
});

export default define.page<typeof handler>(({ data: { parts } }) => (
  <Page
    title="The chapter"
    about="How machines agree on what is true, from two copies that disagree to choosing a guarantee: short sections, most of them with figures to try."
    width="max-w-4xl"
    padding="large"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em] sm:text-5xl">The distribution of truth</h1>
    <p class="mt-5 max-w-[52ch] font-serif text-xl leading-relaxed text-muted">
      No machine sees everything, so machines have to agree on what is true. Each section explains
      one idea, and most have a figure to try it.
    </p>
    <WelcomeBack />
    <ChapterContents parts={parts} />
    <p class="mt-10 flex flex-wrap gap-x-6 gap-y-2 text-[0.9375rem] font-medium">
      <a href="/lab" class={LINK_CLASS}>Raft lab</a>
      <a href="/glossary" class={LINK_CLASS}>Glossary</a>
      <a href="/chapter/print" class={LINK_CLASS}>Print version</a>
    </p>
  </Page>
));

const LINK_CLASS = "underline decoration-line underline-offset-4 hover:decoration-accent";
