import type { ComponentChildren } from "preact";
import { page } from "fresh";
import { ButtonLink } from "@/components/Button.tsx";
import { type ExampleFailure, FailureExample } from "@/components/failure/FailureExample.tsx";
import { PageHead } from "@/components/Page.tsx";
import { RAFT_TRACK } from "@/content/course_plan.ts";
import ChooseLanguage from "@/islands/ChooseLanguage.tsx";
import CrashTheLeader from "@/islands/figures/CrashTheLeader.tsx";
import { lazyIsland } from "@/server/assets/lazy_island.ts";
import StartOrContinue from "@/islands/StartOrContinue.tsx";
import { formatTime } from "@/islands/path/describe_progress.ts";
import { TrackChoice } from "@/islands/path/TrackPitch.tsx";
import { hasBegun, planNextStop } from "@/lib/next_stop.ts";
import {
  CORE_ID,
  isInCore,
  type LearnerStop,
  listSteps,
  type Stop,
  sumMinutes,
} from "@/lib/path.ts";
import { readExampleFailure } from "@/server/exercises/read_example_failure.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { locateEntrance, outlineTracks } from "@/server/path/track_outlines.ts";
import { define } from "@/server/site/define.ts";

const LazyCrashTheLeader = lazyIsland(CrashTheLeader, "islands/figures/CrashTheLeader.tsx");

export const handler = define.handlers({
  async GET(ctx) {
    return page(
      { stops: await listLearnerStops(ctx.state), failure: await readExampleFailure() },
      { headers: { "Cache-Control": "private, no-cache" } },
    );
  },
});

export default define.page<typeof handler>(({ data: { stops, failure }, state }) => (
  <>
    <PageHead
      title="Truthlab: how machines agree on what is true"
      isWholeTitle
      about="An interactive course on distributed systems: crash a live cluster, write Raft, a CRDT and a vector clock in TypeScript or Python, and watch a hostile simulator try to break them."
    />
    <Hero stops={stops} isClosed={state.services.isMembersOnly} />
    <CoreOverview stops={stops} />
    <TrackOverview stops={stops} />
    {failure && <ExampleVerdict failure={failure} />}
  </>
));

function Hero({ stops, isClosed }: { stops: readonly LearnerStop[]; isClosed?: boolean }) {
  const core = stops.filter(isInCore);
  const hours = Math.round(sumMinutes(core) / 30) / 2;
  const election = core.find(({ entranceOf }) => entranceOf === RAFT_TRACK.id)!;
  return (
    <section class="mx-auto grid max-w-[84rem] gap-x-16 gap-y-4 px-4 pb-14 pt-5 sm:gap-y-6 sm:px-8 sm:pt-10 lg:grid-cols-[1fr_minmax(0,34rem)] lg:pb-20">
      <div class="lg:self-end">
        <h1 class="text-[1.875rem] font-semibold leading-[1.05] tracking-[-0.035em] sm:text-6xl lg:text-[4.1rem]">
          How machines agree on what is true
        </h1>
        <p class="mb-4 mt-2 max-w-[40ch] font-serif text-lg leading-snug sm:mb-8 sm:mt-6 sm:text-[1.375rem] sm:leading-relaxed">
          Learn distributed systems by breaking them. Then write your own Raft, and take it home.
        </p>
        <div class="flex flex-wrap items-center gap-3">
          <StartOrContinue
            core={core}
            rendered={hasBegun(stops) ? planNextStop(stops) : undefined}
          />
          <ButtonLink href={locateEntrance(election)} kind="secondary">
            Go straight to Raft
          </ButtonLink>
        </div>
      </div>
      <div class="min-w-0 lg:row-span-2">
        <LazyCrashTheLeader />
      </div>
      <div class="max-w-[46ch] text-[0.9375rem] text-muted">
        <p>
          The core takes about {hours}{" "}
          hours, code included, all in your browser. You need some TypeScript, JavaScript or Python,
          and {isClosed ? "an account to submit programs" : "no account"}.
        </p>
        <p class="mt-2">
          The Raft track ends with{" "}
          <TextLink href="/progress/tracks/raft">a project to download</TextLink>: your Raft, a
          key-value store on top, and tests that cut links and crash nodes.
        </p>
        <div class="mt-3 flex items-center gap-3">
          Write and read code in <ChooseLanguage />
        </div>
      </div>
    </section>
  );
}

function CoreOverview({ stops }: { stops: readonly Stop[] }) {
  const parts = Map.groupBy(listSteps(stops, CORE_ID), ({ part }) => part!);
  return (
    <section class="border-y border-line bg-panel">
      <div class="mx-auto max-w-[84rem] px-4 py-14 sm:px-8 sm:py-16">
        <h2 class="text-3xl font-semibold tracking-tight sm:text-4xl">Play, break, build</h2>
        <p class="mt-3 max-w-[60ch] font-serif text-lg leading-relaxed text-muted">
          In each part of the core, you play with a system that runs, break one that has a bug, and
          build one that holds.
        </p>
        <ol class="mt-10 grid gap-x-10 gap-y-9 sm:grid-cols-2 lg:grid-cols-4">
          {[...parts].map(([title, partStops], index) => (
            <CorePart key={title} number={index + 1} title={title} stops={partStops} />
          ))}
        </ol>
      </div>
    </section>
  );
}

function TrackOverview({ stops }: { stops: readonly LearnerStop[] }) {
  return (
    <section class="mx-auto max-w-[84rem] px-4 pt-14 sm:px-8 sm:pt-16">
      <h2 class="text-3xl font-semibold tracking-tight sm:text-4xl">Then pick a track</h2>
      <p class="mt-3 max-w-[60ch] font-serif text-lg leading-relaxed text-muted">
        Each one ends with programs of your own. For a quick game, there are more{" "}
        <TextLink href="/break">clusters</TextLink> and <TextLink href="/find">programs</TextLink>
        {" "}
        to break.
      </p>
      <TrackChoice
        tracks={outlineTracks(stops)}
        describeTime={(id) => formatTime(listSteps(stops, id))}
      />
    </section>
  );
}

function CorePart(
  { number, title, stops }: { number: number; title: string; stops: readonly Stop[] },
) {
  return (
    <li class="border-t-2 border-ink pt-3">
      <p class="text-sm text-muted">Part {number}, {sumMinutes(stops)} minutes</p>
      <h3 class="text-xl font-semibold tracking-tight">{title}</h3>
      <ol class="mt-3 space-y-1 text-[0.9375rem] leading-snug">
        {stops.map(({ id, href, label, title }) => (
          <li key={id} class="grid grid-cols-[3.25rem_1fr] items-baseline">
            <span class="font-semibold text-accent">{label}</span>{" "}
            <a href={href} class="py-px underline-offset-4 hover:underline">{title}</a>
          </li>
        ))}
      </ol>
    </li>
  );
}

function ExampleVerdict({ failure }: { failure: ExampleFailure }) {
  return (
    <section class="mx-auto max-w-[84rem] px-4 pt-14 sm:px-8 sm:pt-20">
      <div class="slab grid items-center gap-x-16 gap-y-10 rounded-2xl px-5 py-10 sm:px-12 sm:py-14 lg:grid-cols-[minmax(0,5fr)_minmax(0,6fr)]">
        <div>
          <h2 class="max-w-[20ch] text-3xl font-semibold leading-tight tracking-tight sm:text-4xl">
            When your program fails, you see why
          </h2>
          <p class="mt-5 max-w-[46ch] font-serif text-lg leading-relaxed text-muted">
            A simulator loses your messages and crashes your servers at the worst moments. If that
            breaks your program, you get the few steps that mattered, and can replay them line by
            line.
          </p>
        </div>
        <FailureExample failure={failure} />
      </div>
    </section>
  );
}

function TextLink({ href, children }: { href: string; children: ComponentChildren }) {
  return (
    <a
      href={href}
      class="font-semibold text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
    >
      {children}
    </a>
  );
}
