/** Marks an answer as right or wrong, with an icon and a label for screen readers. */
export function AnswerMark({ isRight }: { isRight: boolean }) {
  return (
    <svg
      viewBox="0 0 20 20"
      role="img"
      aria-label={isRight ? "Right" : "Wrong"}
      class={`h-5 w-5 shrink-0 ${isRight ? "text-good" : "text-bad"}`}
    >
      <path
        d={isRight ? "M4.5 10.5l4 4 7-9" : "M5.5 5.5l9 9M14.5 5.5l-9 9"}
        fill="none"
        class="stroke-current"
        stroke-width="2.4"
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </svg>
  );
}
