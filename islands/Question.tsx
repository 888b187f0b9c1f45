import { useEffect, useRef, useState } from "preact/hooks";
import { QuestionAnswer } from "@/components/QuestionAnswer.tsx";
import type { Question } from "@/lib/section.ts";
import type { StoredAnswer } from "./chapter/progress.ts";
import { getQuestionElementId, QuestionFrame } from "./chapter/QuestionParts.tsx";
import { ChoiceQuestion } from "./chapter/ChoiceQuestion.tsx";
import { OrderingQuestion } from "./chapter/OrderingQuestion.tsx";
import { useStoredAnswer } from "./chapter/use_stored_answer.ts";

/** A question with a right answer, and feedback after the answer. The answer is stored. */
export default function QuestionCard({ question, ignoreAnswersBeforeMs }: {
  question: Question;
  /**
   * Only for questions that are shown outside of their section. Answers from before this time do
   * not count, so the question is asked again. In milliseconds since 1970.
   */
  ignoreAnswersBeforeMs?: number;
}) {
  const { key, kind } = question;
  // Outside of its section, a question may be next to one of another section that has the same id.
  const id = ignoreAnswersBeforeMs === undefined
    ? getQuestionElementId(question)
    : `question-${key.replace("/", "-")}`;
  const { answer, isScriptLoaded, save } = useStoredAnswer(key, ignoreAnswersBeforeMs);
  const [wantsSolution, setWantsSolution] = useState(false);
  const card = useRef<HTMLElement>(null);
  const hadFocus = useRef(false);
  const changeAnswer = (newAnswer: StoredAnswer | undefined) => {
    hadFocus.current = card.current!.contains(document.activeElement);
    save(newAnswer);
    setWantsSolution(false);
  };
  useEffect(() => {
    // The pressed button may now be disabled or gone: keep the focus inside the card.
    const hasLostFocus = hadFocus.current && !card.current!.querySelector(":focus:enabled");
    hadFocus.current = false;
    if (!hasLostFocus) return;
    card.current!.querySelector<HTMLElement>(":is(button, input):enabled")?.focus();
  }, [answer]);
  const AnswerForm = kind === "order" ? OrderingQuestion : ChoiceQuestion;
  return (
    <QuestionFrame question={question} id={id} cardRef={card}>
      <AnswerForm
        question={question}
        answer={answer}
        onAnswer={isScriptLoaded ? changeAnswer : undefined}
        isSolutionShown={answer?.isRight === true || wantsSolution}
        onShowSolution={setWantsSolution}
      />
      {!isScriptLoaded && <AnswerWithoutScript question={question} />}
    </QuestionFrame>
  );
}

/** Shown until the script has loaded, so that the answer is available without JavaScript. */
function AnswerWithoutScript({ question }: { question: Question }) {
  return (
    <details class="mt-4">
      <summary class="inline-flex min-h-[2.5rem] items-center rounded-md border border-line px-4 text-[0.9375rem] font-semibold hover:border-muted">
        Show the answer
      </summary>
      <div class="mt-3">
        <QuestionAnswer question={question} />
      </div>
    </details>
  );
}
