import { useRef, useState } from "preact/hooks";
import { AnswerMark } from "@/components/AnswerMark.tsx";
import { Button } from "@/components/Button.tsx";
import { InlineHtml } from "@/components/Html.tsx";
import { AnswerFeedback, ButtonRow, type QuestionProps } from "./QuestionParts.tsx";

/**
 * A question that asks for the right order of items. Each item has two buttons that move it, so
 * that no dragging is needed.
 */
export function OrderingQuestion(props: QuestionProps) {
  const { question, answer, onAnswer, isSolutionShown } = props;
  const { items, because } = question;
  const [order, setOrder] = useState(items.map((_, index) => index));
  const [moved, setMoved] = useState("");
  const list = useRef<HTMLOListElement>(null);
  const shownOrder = answer?.given.length === items.length ? answer.given : order;
  const move = (from: number, by: number) => {
    const newOrder = [...order];
    newOrder.splice(from + by, 0, ...newOrder.splice(from, 1));
    setOrder(newOrder);
    const text = list.current?.children[from].querySelector("[data-item]")?.textContent;
    setMoved(`${text}: now at position ${from + by + 1} of ${items.length}`);
  };
  return (
    <>
      <ol ref={list} class="mt-4 space-y-2">
        {shownOrder.map((item, place) => (
          <li
            key={item}
            class={`flex items-center gap-3 rounded-lg border py-1.5 pl-3.5 pr-2 ${
              answer === undefined
                ? "border-line"
                : items[item].place === place
                ? "border-good"
                : "border-bad"
            }`}
          >
            <span class="w-4 shrink-0 font-mono text-sm text-muted">{place + 1}</span>
            <span data-item class="min-w-0 flex-1 break-words py-1">
              <InlineHtml html={items[item].text} />
            </span>
            {answer === undefined
              ? onAnswer !== undefined && (
                <MoveButtons
                  place={place}
                  count={items.length}
                  onMove={(by) => move(place, by)}
                />
              )
              : <PlacementMark {...props} rightPlace={items[item].place} place={place} />}
          </li>
        ))}
      </ol>
      <p role="status" class="sr-only">{moved}</p>
      {onAnswer !== undefined && answer === undefined && (
        <ButtonRow>
          <Button
            type="button"
            onClick={() =>
              onAnswer({
                given: order,
                isRight: order.every((item, place) => items[item].place === place),
              })}
          >
            Check
          </Button>
        </ButtonRow>
      )}
      <AnswerFeedback
        {...props}
        reasons={isSolutionShown ? [because] : []}
        onTryAgain={() => onAnswer?.(undefined)}
      />
    </>
  );
}

const MOVE_BUTTON_CLASS =
  "inline-flex h-9 w-9 items-center justify-center rounded-md border border-line hover:border-muted disabled:opacity-40";

/**
 * Buttons that move an item up or down. The list's items have keys, so that the pressed button
 * keeps the focus when its item moves.
 */
function MoveButtons({ place, count, onMove }: {
  place: number;
  count: number;
  onMove: (by: 1 | -1) => void;
}) {
  return (
    <span class="flex shrink-0 gap-1.5">
      {([-1, 1] as const).map((by) => (
        <button
          key={by}
          type="button"
          aria-label={by < 0 ? "Move up" : "Move down"}
          // `disabled` would take the focus from the button as soon as its item reaches the end of
          // the list.
          aria-disabled={place + by < 0 || place + by >= count}
          onClick={() => place + by >= 0 && place + by < count && onMove(by)}
          class={`${MOVE_BUTTON_CLASS} [&[aria-disabled=true]]:opacity-40`}
        >
          <svg viewBox="0 0 20 20" aria-hidden="true" class="h-4 w-4">
            <path
              d={by < 0 ? "M4 12.5l6-6 6 6" : "M4 7.5l6 6 6-6"}
              fill="none"
              class="stroke-current"
              stroke-width="2"
              stroke-linecap="round"
              stroke-linejoin="round"
            />
          </svg>
        </button>
      ))}
    </span>
  );
}

function PlacementMark(
  { rightPlace, place, isSolutionShown }: QuestionProps & { rightPlace: number; place: number },
) {
  return (
    <span class="flex shrink-0 items-center gap-2 py-2 pr-1.5 text-sm text-muted">
      {isSolutionShown && rightPlace !== place && <span>belongs at {rightPlace + 1}</span>}
      <AnswerMark isRight={rightPlace === place} />
    </span>
  );
}
