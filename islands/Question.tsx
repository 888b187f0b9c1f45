import { useEffect, useRef, useState } from "preact/hooks";
import { Html } from "@/components/Html.tsx";
import { QUESTION_INSTRUCTIONS } from "@/components/question_texts.ts";
import { QuestionAnswer } from "@/components/QuestionAnswer.tsx";
import type { Question } from "@/lib/section.ts";
import { loadProgress, saveAnswer, type StoredAnswer } from "./chapter/progress.ts";
import { getQuestionElementId, type QuestionProps } from "./chapter/QuestionParts.tsx";
import { ChoiceQuestion } from "./chapter/ChoiceQuestion.tsx";
import { OrderingQuestion } from "./chapter/OrderingQuestion.tsx";
import { LessonDraftNotes } from "./drafts/DraftNotes.tsx";
import { useDraft } from "./drafts/use_draft.ts";
import { type FollowedValue, followValue } from "./owner/watch_storage.ts";

/** A question of the chapter, with feedback after the answer. The answer is stored. */
export default function QuestionCard({ question, ignoreAnswersBeforeMs }: {
  question: Question;
  /**
   * Only for questions that are shown outside of their section. Answers from before this time do
   * not count, so the question is asked again. In milliseconds since 1970.
   */
  ignoreAnswersBeforeMs?: number;
}) {
  const { key, kind, ask } = question;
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
  const AnswerForm = kind === "open"
    ? OpenQuestion
    : kind === "order"
    ? OrderingQuestion
    : ChoiceQuestion;
  return (
    <section
      ref={card}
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
      <AnswerForm
        question={question}
        answer={answer}
        onAnswer={isScriptLoaded ? changeAnswer : undefined}
        isSolutionShown={answer?.isRight === true || wantsSolution}
        onShowSolution={setWantsSolution}
      />
      {!isScriptLoaded && <AnswerWithoutScript question={question} />}
    </section>
  );
}

/** Follows the stored answer to a question. One from before `sinceMs` counts as no answer. */
function useStoredAnswer(key: string, sinceMs = 0): {
  readonly answer: StoredAnswer | undefined;
  readonly isScriptLoaded: boolean;
  save(answer: StoredAnswer | undefined): void;
} {
  const [answer, setAnswer] = useState<StoredAnswer>();
  const [stored, setStored] = useState<FollowedValue<StoredAnswer | undefined>>();
  useEffect(() => {
    const read = () => loadProgress().answers[key];
    const show = (found: StoredAnswer | undefined) =>
      setAnswer((found?.at ?? 0) >= sinceMs ? found : undefined);
    const followed = followValue({
      read,
      write: (value: StoredAnswer | undefined) => saveAnswer(key, value),
      show,
    });
    show(read());
    setStored(followed);
    return followed.stop;
  }, []);
  return {
    answer,
    isScriptLoaded: stored !== undefined,
    save(newAnswer) {
      setAnswer(newAnswer);
      stored!.save(newAnswer && { ...newAnswer, at: Date.now() });
    },
  };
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

/**
 * A question that readers answer in their own words. Afterwards they can compare their answer with
 * a model answer.
 */
function OpenQuestion({ question, answer, onAnswer }: QuestionProps) {
  const id = `${getQuestionElementId(question)}-text`;
  const [text, setText] = useState("");
  const draft = useDraft(`answer/${question.key}`, (text) => setText(text ?? ""));
  if (onAnswer === undefined) return null;
  const saveText = (text: string) => {
    setText(text);
    draft.edit(text);
    // Spaces and line breaks are no answer yet.
    if (text.trim() === "") onAnswer(undefined);
    else if (answer === undefined) onAnswer({ given: [], isRight: true });
  };
  return (
    <>
      <label for={id} class="mt-4 block text-sm text-muted">
        Your answer, which instructors don't see
      </label>
      <textarea
        id={id}
        rows={4}
        autocomplete="off"
        value={text}
        onInput={(event) => saveText(event.currentTarget.value)}
        class="mt-1.5 block w-full rounded-lg border border-line bg-sunken px-3.5 py-2.5 leading-relaxed"
      />
      <LessonDraftNotes draft={draft} />
      <details class="mt-4">
        <summary class="inline-flex min-h-[2.5rem] items-center rounded-md border border-line px-4 text-[0.9375rem] font-semibold hover:border-muted">
          Show a model answer
        </summary>
        <Html html={question.model} class="prose prose-small mt-3" />
      </details>
    </>
  );
}
