import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { ButtonLink } from "@/components/Button.tsx";
import { Markup } from "@/components/Markup.tsx";
import { type DeepCheckState, describeDeepCheck } from "@/lib/deep_check_state.ts";
import { PROJECT_SLUGS } from "@/lib/learn_command.ts";
import { planNextStop } from "@/lib/next_stop.ts";
import { isInCore, type Stop } from "@/lib/path.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import Continue from "../Continue.tsx";
import { useModule } from "../lazy/use_module.ts";
import { ContinueLink } from "../path/ContinueLink.tsx";
import { ProjectOffer } from "../path/ProjectOffer.tsx";
import { UnlockedPuzzles } from "../path/UnlockedPuzzles.tsx";
import { usePath } from "../path/use_path.ts";
import { AccountAdvice } from "./AccountAdvice.tsx";

/** Says that the learner has passed the exercise, and leads on. */
export function PassNote({ exercise, isNew, deepCheck }: {
  exercise: ExerciseWork;
  /** True if the verdict has just arrived. */
  isNew: boolean;
  deepCheck?: DeepCheckState;
}) {
  const { slug, title, knownAs, hasQuestions, withholdsSolution } = exercise;
  const { labPath } = exercise.afterPass;
  const { stops } = usePath();
  const stop = stops.find(({ id }) => id === `exercise/${slug}`);
  const isRaft = slug === "raft-election";
  const warmUp = isRaft ? undefined : findWarmUp(stops, slug);
  const wayOn = <WayOn exercise={exercise} />;
  return (
    <div
      class={`pass-note mx-4 mb-3 mt-1 rounded-xl border border-good/40 bg-good/10 p-4 sm:p-5 ${
        isNew ? "new-pass" : ""
      }`}
    >
      <div class="flex items-center gap-4">
        <svg viewBox="0 0 20 20" aria-hidden="true" class="h-12 w-12 shrink-0 overflow-visible">
          <circle cx="10" cy="10" r="10" class="pass-ring fill-good" />
          <circle cx="10" cy="10" r="10" class="fill-good" />
          <path
            d="M5.5 10.5l3 3 6-7"
            class="stroke-panel"
            fill="none"
            stroke-width="2"
            stroke-linecap="round"
            stroke-linejoin="round"
          />
        </svg>
        <div class="min-w-0">
          <p class="text-xl font-semibold leading-tight tracking-tight">You solved “{title}”</p>
          {deepCheck?.state !== "failed" && <UnbrokenNote warmUp={warmUp} deepCheck={deepCheck} />}
        </div>
      </div>
      {stop !== undefined && PROJECT_SLUGS.includes(slug) && <ProjectOffer stops={stops} />}
      {knownAs !== undefined && (
        <p class="known-as mt-3">
          <Markup text={knownAs} />
        </p>
      )}
      <div class="mt-4 flex flex-wrap items-center gap-3">
        {isRaft && <OwnRaftButton>{wayOn}</OwnRaftButton>}
        {wayOn}
        {labPath !== undefined && (
          <ButtonLink href={labPath} kind="secondary">Try to break it in the lab</ButtonLink>
        )}
        {!withholdsSolution && (
          <ButtonLink href={`/exercises/${slug}/solution`} kind="secondary">
            See our solution
          </ButtonLink>
        )}
      </div>
      {!exercise.hasAccount && <AccountAdvice />}
      {stop !== undefined && <UnlockedPuzzles stop={stop} class="mt-3 text-[0.9375rem]" />}
      {hasQuestions && (
        <p class="mt-3 text-[0.9375rem]">
          Do you know why it works?{" "}
          <a href={`/exercises/${slug}/questions`} class="underline underline-offset-4">
            Explain your program
          </a>: up to three optional questions.
        </p>
      )}
    </div>
  );
}

/** The pass's one main button, which leads along the track. */
function WayOn(
  { exercise: { slug, nextStop, afterPass: { nextPart } } }: { exercise: ExerciseWork },
) {
  const { stops } = usePath();
  const next = planNextStop(stops, `exercise/${slug}`) ?? nextStop;
  if (nextPart !== undefined && next?.id === nextPart.id) {
    return (
      <ContinueLink prefix="Next part" next={{ ...nextPart, turn: "Builds on your program" }} />
    );
  }
  return (
    <div class="w-full">
      <Continue after={`exercise/${slug}`} rendered={nextStop} />
      {nextPart !== undefined && (
        <p class="mt-2 text-[0.9375rem]">
          Or go straight to the next part of your program:{" "}
          <a href={nextPart.href} class="underline underline-offset-4">{nextPart.title}</a>.
        </p>
      )}
    </div>
  );
}

function UnbrokenNote({ warmUp, deepCheck }: { warmUp?: Stop; deepCheck?: DeepCheckState }) {
  return (
    <>
      <p class="mt-1 text-[0.9375rem]">The grader tried to break your program, and couldn't.</p>
      {warmUp !== undefined && (
        <p class="mt-1 text-[0.9375rem]">
          Can you?{" "}
          <a
            href={`${warmUp.href}-exercise`}
            aria-current={false}
            class="underline underline-offset-4"
          >
            Run it in the figure
          </a>, if you like.
        </p>
      )}
      {deepCheck !== undefined && (
        <p aria-live="polite" class="mt-1 text-[0.9375rem]">{describeDeepCheck(deepCheck)}</p>
      )}
    </>
  );
}

/** Opens the figure that runs the learner's Raft. Its script is loaded on the first click. */
function OwnRaftButton({ children }: { children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  const dialog = useModule(isOpen, () => import("../own_raft/OwnRaftDialog.tsx"));
  return (
    <div class="w-full">
      <button
        type="button"
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
        class="own-raft-button"
      >
        <svg viewBox="0 0 48 44" aria-hidden="true">
          <path d="M24 7L41 19L35 37H13L7 19ZM24 7L35 37M24 7L13 37" />
          <circle cx="24" cy="7" r="6" class="leader" />
          {[[41, 19], [35, 37], [13, 37], [7, 19]].map(([x, y]) => (
            <circle key={x} cx={x} cy={y} r="5" />
          ))}
        </svg>
        <span>
          <span class="block text-[1.0625rem] font-semibold leading-snug">
            Run your Raft on five servers
          </span>{" "}
          <span class="block text-sm">Crash the leader, and watch your code elect another</span>
        </span>
      </button>
      {isOpen && dialog !== undefined && (
        <dialog.OwnRaftDialog onClose={() => setOpen(false)}>{children}</dialog.OwnRaftDialog>
      )}
    </div>
  );
}

/** Finds the warm-up whose figure can run the program of an exercise. Only the core has them. */
function findWarmUp(stops: readonly Stop[], slug: string): Stop | undefined {
  const exercise = stops.filter(isInCore).find(({ id }) => id === `exercise/${slug}`);
  return stops.find(({ kind, section }) => kind === "warm-up" && section === exercise?.section);
}
