import type { ComponentChildren } from "preact";
import { page } from "fresh";
import { ButtonLink } from "@/components/Button.tsx";
import { FailureExample, failureExample } from "@/components/FailureExample.tsx";
import { HeroFigure } from "@/components/HeroFigure.tsx";
import { PageHead } from "@/components/Page.tsx";
import { define } from "@/server/site/define.ts";
import StartReading from "@/islands/StartReading.tsx";
import { listSections } from "@/server/chapter/sections.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const exercises = await ctx.state.services.grading.exercises();
    const sections = (await listSections()).map(({ slug, title, minutes, summary }) => ({
      slug,
      title,
      minutes,
      summary,
    }));
    return page({ exercises, sections });
  },
});

export default define.page<typeof handler>(({ data: { exercises, sections } }) => (
  <>
    <PageHead
      title="Truthlab: how machines agree on what is true"
      isWholeTitle
      about="An interactive course on distributed systems: read, push the figures around, write a Raft node, a CRDT or a clock in TypeScript, and watch a hostile simulator try to break it."
    />
    <Hero
      sections={sections.map(({ slug, title }) => ({ slug, title }))}
      requirements={`${sections.length} sections to read, ${exercises.length} programs to write. You need some TypeScript or JavaScript, and no account.`}
      firstExerciseHref={exercises.length > 0 ? `/exercises/${exercises[0].slug}` : "/exercises"}
    />

    <CourseSteps />
    <ExampleVerdict />

    <div class="mx-auto grid max-w-[84rem] gap-16 px-4 py-20 sm:px-8 lg:grid-cols-2">
      <LinkListing title="The chapter" href="/chapter" linkText={`All ${sections.length} sections`}>
        {sections.length === 0 && <ComingSoon>The first section is being written.</ComingSoon>}
        {sections.slice(0, 6).map(({ slug, title, minutes, summary }) => (
          <ListingItem
            key={slug}
            href={`/chapter/${slug}`}
            title={title}
            text={summary}
            note={`${minutes} min`}
          />
        ))}
      </LinkListing>
      <LinkListing
        title="The exercises"
        href="/exercises"
        linkText={`All ${exercises.length} exercises`}
      >
        {exercises.length === 0 && <ComingSoon>The first exercise is being written.</ComingSoon>}
        {exercises.slice(0, 6).map(({ slug, title, summary, minutes, unit }) => (
          <ListingItem
            key={slug}
            href={`/exercises/${slug}`}
            title={title}
            text={summary}
            note={`${unit}, ${minutes} min`}
          />
        ))}
      </LinkListing>
    </div>
  </>
));

function Hero({ sections, firstExerciseHref, requirements }: {
  sections: readonly { readonly slug: string; readonly title: string }[];
  firstExerciseHref: string;
  /** A sentence about the size of the course and what it requires. */
  requirements: string;
}) {
  return (
    <section class="mx-auto grid max-w-[84rem] items-center gap-12 px-4 pb-16 pt-14 sm:px-8 sm:pt-20 lg:grid-cols-[1.05fr_0.95fr] lg:gap-16 lg:pb-24">
      <div>
        <p class="font-mono text-[0.8125rem] text-accent">A course on distributed systems</p>
        <h1 class="mt-4 text-[2.6rem] font-semibold leading-[1.04] tracking-[-0.035em] sm:text-6xl lg:text-[4.1rem]">
          How machines agree on what is true
        </h1>
        <p class="mt-6 max-w-[34ch] font-serif text-xl leading-relaxed text-ink sm:max-w-[44ch] sm:text-[1.375rem]">
          Clocks drift, messages get lost and machines crash, and still they have to agree. Read how
          that works, build it yourself, and let an adversarial simulator try to break it.
        </p>
        <div class="mt-9 flex flex-wrap gap-3">
          {sections.length > 0 && <StartReading sections={sections} />}
          <ButtonLink href={firstExerciseHref} kind="secondary">Try an exercise</ButtonLink>
        </div>
        <p class="mt-5 text-[0.9375rem] text-muted">{requirements}</p>
      </div>
      <HeroFigure />
    </section>
  );
}

const COURSE_STEPS = [
  {
    title: "Read",
    text:
      "Short sections with interactive figures: send a message, cut a link, and see what each machine knows.",
  },
  {
    title: "Build",
    text:
      "Write clocks, replicated data types and consensus in TypeScript, in your browser. Public checks answer in a moment.",
  },
  {
    title: "Break",
    text:
      "Hidden tests run your program under adversarial schedules, and show the shortest run that breaks it.",
  },
];

function CourseSteps() {
  return (
    <section class="border-y border-line bg-panel">
      <div class="mx-auto grid max-w-[84rem] gap-x-12 gap-y-10 px-4 py-16 sm:px-8 md:grid-cols-3">
        {COURSE_STEPS.map(({ title, text }, index) => (
          <div key={title}>
            <h2 class="flex items-baseline gap-3 text-2xl font-semibold tracking-tight">
              <span class="font-mono text-sm font-medium text-accent">{index + 1}</span>
              {title}
            </h2>
            <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">{text}</p>
          </div>
        ))}
        <p class="font-serif text-[1.0625rem] leading-relaxed md:col-span-3">
          More practice, with programs that have a mistake:{" "}
          <PracticeLink href="/find">Find it</PracticeLink> in the code,{" "}
          <PracticeLink href="/break">Break it</PracticeLink> by crashing servers, or{" "}
          <PracticeLink href="/exercises#judge-it">Judge it</PracticeLink>{" "}
          with a test that you write.
        </p>
      </div>
    </section>
  );
}

function PracticeLink({ href, children }: { href: string; children: string }) {
  return (
    <a
      href={href}
      class="font-semibold text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
    >
      {children}
    </a>
  );
}

const GRADER_PROMISES = [
  {
    title: "One simulator, in browser and server",
    text:
      "The simulator in your browser is the same as on the server: the same seed gives the same run, byte for byte.",
  },
  {
    title: "Every failure comes with its explanation",
    text: "A failed check shows the few events that matter, and says which property they violate.",
  },
  {
    title: "The grader is tested, too",
    text:
      "Each exercise comes with programs that have known mistakes and must fail, and with unusual correct ones that must pass.",
  },
  {
    title: "Slow is not wrong",
    text: "Running out of time or memory is never reported as a wrong answer.",
  },
];

/** Shows an example of a failed check, and reasons to trust the grader. */
function ExampleVerdict() {
  return (
    <section class="mx-auto max-w-[84rem] px-4 pt-16 sm:px-8 sm:pt-20">
      <div class="slab rounded-2xl px-5 py-10 sm:px-12 sm:py-14">
        <div class="grid items-center gap-x-16 gap-y-10 lg:grid-cols-[minmax(0,5fr)_minmax(0,6fr)]">
          <div>
            <h2 class="max-w-[20ch] text-3xl font-semibold leading-tight tracking-tight sm:text-4xl">
              Failures that you can read and replay
            </h2>
            <p class="mt-5 max-w-[46ch] font-serif text-lg leading-relaxed text-muted">
              Messages are lost, delayed and reordered, and machines crash. The run that breaks your
              program is reduced to the events that matter: here six, and each is needed.
            </p>
            <ButtonLink
              href={`/exercises/${failureExample.slug}`}
              kind="secondary"
              class="mt-7"
            >
              Write a node that passes
            </ButtonLink>
          </div>
          <FailureExample />
        </div>
        <dl class="mt-12 grid gap-x-10 gap-y-7 sm:grid-cols-2 lg:grid-cols-4">
          {GRADER_PROMISES.map(({ title, text }) => (
            <div key={title} class="border-t border-line pt-4">
              <dt class="font-semibold">{title}</dt>
              <dd class="mt-1.5 font-serif leading-relaxed text-muted">{text}</dd>
            </div>
          ))}
        </dl>
      </div>
    </section>
  );
}

function LinkListing({ title, href, linkText, children }: {
  title: string;
  href: string;
  linkText: string;
  children: ComponentChildren;
}) {
  return (
    <section>
      <div class="flex items-baseline justify-between border-b-2 border-ink pb-3">
        <h2 class="text-2xl font-semibold tracking-tight">{title}</h2>
        <a
          href={href}
          class="touch text-sm font-medium text-accent underline-offset-4 hover:underline"
        >
          {linkText}
        </a>
      </div>
      <ol>{children}</ol>
    </section>
  );
}

function ListingItem({ href, title, text, note }: {
  href: string;
  title: string;
  text: string | undefined;
  note: string;
}) {
  return (
    <li class="border-b border-line">
      <a href={href} class="group grid grid-cols-[1fr_auto] gap-x-6 py-4">
        <span class="text-lg font-semibold group-hover:text-accent">{title}</span>
        <span class="pt-1 text-sm text-muted">{note}</span>
        {text !== undefined && (
          <span class="col-span-2 mt-1 font-serif text-[1.0625rem] text-muted">{text}</span>
        )}
      </a>
    </li>
  );
}

function ComingSoon({ children }: { children: ComponentChildren }) {
  return <li class="py-4 font-serif text-[1.0625rem] text-muted">{children}</li>;
}
