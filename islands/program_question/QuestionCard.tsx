import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { AnswerMark } from "@/components/AnswerMark.tsx";
import { Button } from "@/components/Button.tsx";
import { PhraseText } from "@/components/PhraseText.tsx";
import type { ProgramQuestion } from "@/sandbox/questions/question.ts";
import { ChangeExcerpt, type ColoredProgram } from "./ChangedProgram.tsx";
import {
  askQuestion,
  describeOutcome,
  explainWrongOption,
  introduceChange,
} from "./describe_outcome.ts";
import { RunDiagram } from "./RunDiagram.tsx";

interface QuestionCardProps extends ColoredProgram {
  readonly question: ProgramQuestion;
  readonly title: string;
  /** The program with the question's change. */
  readonly program: ComponentChildren;
  readonly isForStaff: boolean;
  /** True if the card replaces another one, which had the focus. */
  readonly takesFocus: boolean;
  /** The buttons that lead to other questions. */
  readonly children: ComponentChildren;
}

/** A question with its program, run and options. The answer is not stored. */
export function QuestionCard(props: QuestionCardProps) {
  const { question, title, program, isForStaff, takesFocus, children } = props;
  const { options, answer } = question;
  const [chosen, setChosen] = useState<number>();
  const [checked, setChecked] = useState<number>();
  const [wantsAnswer, setWantsAnswer] = useState(false);
  const isSolved = wantsAnswer || checked === answer;
  const heading = useRef<HTMLHeadingElement>(null);
  const feedback = useRef<HTMLDivElement>(null);
  useEffect(() => void (takesFocus && heading.current!.focus()), []);
  useEffect(() => {
    // The pressed button may be gone, and the reason may be below the edge of the window.
    if (isSolved || checked !== undefined) feedback.current!.focus();
  }, [checked, isSolved]);
  return (
    <section aria-labelledby="quiz-title" class="quiz">
      <div class="quiz-question">
        <h2 ref={heading} id="quiz-title" tabindex={-1} class="text-sm font-semibold text-accent">
          {title}
        </h2>
        <p id="quiz-text" class="mt-1 font-semibold">{askQuestion(question)}</p>
      </div>
      {program}
      <Runs {...props} isSolved={isSolved} marked={isSolved ? answer : chosen} />
      <form
        class="quiz-answers"
        onSubmit={(event) => {
          event.preventDefault();
          setChecked(chosen);
        }}
      >
        <fieldset aria-labelledby="quiz-text" disabled={isSolved} class="min-w-0 space-y-2">
          {options.map((_, index) => (
            <Option
              key={index}
              question={question}
              index={index}
              isChosen={index === chosen}
              isJudged={index === checked || (isSolved && index === answer)}
              onChoose={() => setChosen(index)}
            />
          ))}
        </fieldset>
        <div ref={feedback} tabindex={-1} class="quiz-feedback">
          {isSolved && <Solution question={question} isRight={checked === answer} />}
          {!isSolved && checked !== undefined && <Reason {...props} index={checked} />}
        </div>
        <div class="mt-3 flex flex-wrap gap-2">
          {!isSolved && <Button disabled={chosen === checked}>Check</Button>}
          {!isSolved && (isForStaff || checked !== undefined) && (
            <Button
              type="button"
              kind="secondary"
              onClick={() => setWantsAnswer(true)}
            >
              Show the answer
            </Button>
          )}
          <span class="ml-auto flex gap-2">{children}</span>
        </div>
        <AnswerWithoutScript question={question} />
      </form>
    </section>
  );
}

/** The diagram. After the answer, it shows the changed run, and the reader can compare the two. */
function Runs({ question: { run, changedRun, options }, isForStaff, isSolved, marked }: {
  question: ProgramQuestion;
  isForStaff: boolean;
  isSolved: boolean;
  /** The option whose step is selected. */
  marked: number | undefined;
}) {
  const [wantsChange, setWantsChange] = useState(true);
  const showsChange = isSolved && wantsChange;
  return (
    <div class="quiz-runs">
      <div class="quiz-run-choice">
        {!isSolved && <p>Without the change. Select a step for details.</p>}
        {isSolved && [false, true].map((isChanged) => (
          <button
            key={isChanged}
            type="button"
            aria-pressed={isChanged === showsChange}
            onClick={() => setWantsChange(isChanged)}
          >
            {isChanged ? "With the change" : "Without the change"}
          </button>
        ))}
      </div>
      <RunDiagram
        key={showsChange}
        run={showsChange ? changedRun : run}
        isOthers={isForStaff}
        step={marked === undefined ? 1 : options[marked].step}
      />
    </div>
  );
}

interface OptionTextProps {
  readonly question: ProgramQuestion;
  readonly index: number;
}

function Option(
  { isChosen, isJudged, onChoose, ...text }:
    & OptionTextProps
    & { isChosen: boolean; isJudged: boolean; onChoose: () => void },
) {
  const isRight = text.index === text.question.answer;
  const judgedClass = isRight ? "border-good" : "border-bad";
  const border = isJudged ? judgedClass : isChosen ? "border-accent" : "border-line";
  return (
    <label class={`quiz-option ${border}`}>
      <input type="radio" name="option" checked={isChosen} onChange={onChoose} />
      <span class="min-w-0 flex-1 break-words">
        <OptionText {...text} />
      </span>
      {isJudged && <AnswerMark isRight={isRight} />}
    </label>
  );
}

function OptionText({ question: { options, run }, index }: OptionTextProps) {
  return (
    <>
      {describeOutcome(options[index], run.trace).map((phrase, index) => (
        <span key={index}>
          {" "}
          <PhraseText phrase={phrase} />
        </span>
      ))}
    </>
  );
}

function AnswerWithoutScript({ question }: { question: ProgramQuestion }) {
  return (
    <noscript>
      <details class="mt-3">
        <summary>Show the answer</summary>
        <OptionText question={question} index={question.answer} />
      </details>
    </noscript>
  );
}

function Reason({ question, index, lines, language }: OptionTextProps & ColoredProgram) {
  const option = question.options[index];
  return (
    <>
      <p>
        <strong class="text-bad">Not quite.</strong>
        {` ${explainWrongOption(question, index)} ${introduceChange(option)}`}
      </p>
      <ChangeExcerpt lines={lines} language={language} change={option.change} />
    </>
  );
}

function Solution({ question, isRight }: { question: ProgramQuestion; isRight: boolean }) {
  const { options, answer, promise } = question;
  const { step, differences } = options[answer];
  const isSame = differences.length === 0;
  return (
    <>
      <p>
        {isRight && <strong class="text-good">Right.</strong>} {isSame
          ? "The changed line runs, but nobody can tell yet."
          : `The change first shows in step ${step}. You can compare both runs in the diagram.`}
      </p>
      <p class="mt-3 font-semibold">
        Why does it matter? Say what could go wrong with this change, in this run or another.
      </p>
      <details class="mt-1">
        <summary class="text-accent underline underline-offset-2">Compare your answer</summary>
        {promise === undefined
          ? "A short search found no broken promise. To search further, make the change and press Run."
          : `The change is a bug. The public checks find that it breaks this promise: “${promise}”`}
      </details>
    </>
  );
}
