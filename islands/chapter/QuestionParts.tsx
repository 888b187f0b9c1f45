import type { ComponentChildren, Ref } from "preact";
import { Button } from "@/components/Button.tsx";
import { Html } from "@/components/Html.tsx";
import { QUESTION_INSTRUCTIONS } from "@/components/question_texts.ts";
import type { Question } from "@/lib/section.ts";
import type { StoredAnswer } from "./progress.ts";

export interface QuestionProps {
  readonly question: Question;
  /** The reader's answer, if any. */
  readonly answer: StoredAnswer | undefined;
  /** Sets or clears the answer; undefined until the script has loaded. */
  readonly onAnswer: ((answer: StoredAnswer | undefined) => void) | undefined;
  /** True after a right answer, or if the reader has asked to see it after a wrong one. */
  readonly isSolutionShown: boolean;
  readonly onShowSolution: (isShown: boolean) => void;
}

/** Returns the id of a question's card. */
export function getQuestionElementId({ key }: Question): string {
  return `question-${key.split("/")[1]}`;
}

/** The card around a question and the form for its answer. */
export function QuestionFrame({ question: { kind, ask }, id, cardRef, children }: {
  question: Question;
  id: string;
  cardRef?: Ref<HTMLElement>;
  children: ComponentChildren;
}) {
  return (
    <section
      ref={cardRef}
      id={id}
      aria-labelledby={`${id}-kind ${id}-ask`}
      class="scroll-mt-20 rounded-xl border border-line bg-panel px-5 py-5 font-sans text-base leading-normal sm:px-6"
    >
      <h3 id={`${id}-kind`} class="text-sm font-semibold text-accent">
        {QUESTION_INSTRUCTIONS[kind]}
      </h3>
      <div id={`${id}-ask`}>
        <Html html={ask} class="prose prose-small mt-2" />
      </div>
      {children}
    </section>
  );
}

/**
 * Feedback for an answer. The element exists before there is an answer, since screen readers only
 * announce changes.
 */
export function AnswerFeedback(
  { answer, isSolutionShown, onShowSolution, reasons, onTryAgain }: QuestionProps & {
    reasons: readonly string[];
    onTryAgain: () => void;
  },
) {
  return (
    <>
      <div role="status">
        {answer !== undefined && (
          <div class="mt-4 border-t border-line pt-4">
            <p class={`font-semibold ${answer.isRight ? "text-good" : "text-bad"}`}>
              {answer.isRight ? "Right." : "Not quite."}
            </p>
            {reasons.filter((html) => html !== "").map((html) => (
              <Html key={html} html={html} class="prose prose-small mt-1.5" />
            ))}
          </div>
        )}
      </div>
      {answer !== undefined && (
        <ButtonRow>
          <Button type="button" kind="secondary" onClick={onTryAgain}>Try again</Button>
          {!answer.isRight && (
            <Button
              type="button"
              kind="secondary"
              onClick={() => onShowSolution(!isSolutionShown)}
            >
              {isSolutionShown ? "Hide the answer" : "Show the answer"}
            </Button>
          )}
        </ButtonRow>
      )}
    </>
  );
}

export function ButtonRow({ children }: { children: ComponentChildren }) {
  return <div class="mt-4 flex flex-wrap gap-3">{children}</div>;
}
