import { useState } from "preact/hooks";
import { AnswerMark } from "@/components/AnswerMark.tsx";
import { Button } from "@/components/Button.tsx";
import { InlineHtml } from "@/components/Html.tsx";
import { AnswerFeedback, ButtonRow, type QuestionProps } from "./QuestionParts.tsx";

/**
 * A question with one correct option. In questions of the kind "find", the options are events,
 * numbered in the order in which they happen.
 */
export function ChoiceQuestion(props: QuestionProps) {
  const { question, answer, onAnswer, isSolutionShown } = props;
  const { key, kind, options, because } = question;
  const [chosen, setChosen] = useState<number>();
  const shownIndex = answer?.given[0] ?? chosen;
  const clearAnswer = () => {
    setChosen(undefined);
    onAnswer?.(undefined);
  };
  const rightIndex = options.findIndex(({ isRight }) => isRight);
  // Explains why the chosen option is wrong, then why the right one is right.
  const reasons = new Set([
    options[shownIndex ?? rightIndex].because,
    ...isSolutionShown ? [options[rightIndex].because, because] : [],
  ]);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (chosen === undefined) return;
        onAnswer?.({ given: [chosen], isRight: options[chosen].isRight });
      }}
    >
      <ol class="mt-4 space-y-2">
        {options.map(({ text, isRight }, index) => (
          <li key={text}>
            <label
              class={`flex items-start gap-3 rounded-lg border px-3.5 py-2.5 [&:has(:focus-visible)]:outline [&:has(:focus-visible)]:outline-2 [&:has(:focus-visible)]:outline-accent ${
                getOptionClass({
                  isAnswered: answer !== undefined,
                  isShown: shownIndex === index,
                  isRight: isRight && isSolutionShown,
                })
              }`}
            >
              <input
                type="radio"
                name={key}
                value={String(index)}
                checked={shownIndex === index}
                disabled={answer !== undefined}
                onChange={() => setChosen(index)}
                class="mt-1 h-4 w-4 shrink-0 accent-[rgb(var(--accent))]"
              />
              {kind === "find" && (
                <span class="w-5 shrink-0 text-right font-mono text-sm leading-6 text-muted">
                  {index + 1}
                </span>
              )}
              <span class="min-w-0 flex-1 break-words">
                <InlineHtml html={text} />
              </span>
              {answer !== undefined && (isRight && isSolutionShown || shownIndex === index) && (
                <AnswerMark isRight={isRight} />
              )}
            </label>
          </li>
        ))}
      </ol>
      {onAnswer !== undefined && answer === undefined && (
        <ButtonRow>
          <Button disabled={chosen === undefined}>Check</Button>
        </ButtonRow>
      )}
      <AnswerFeedback {...props} reasons={[...reasons]} onTryAgain={clearAnswer} />
    </form>
  );
}

function getOptionClass(
  state: { isAnswered: boolean; isShown: boolean; isRight: boolean },
): string {
  const { isAnswered, isShown, isRight } = state;
  if (!isAnswered) {
    return isShown
      ? "cursor-pointer border-accent"
      : "cursor-pointer border-line hover:border-muted";
  }
  if (isRight) return "border-good";
  return isShown ? "border-bad" : "border-line text-muted";
}
