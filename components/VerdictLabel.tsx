export type Verdict =
  | "passed"
  | "failed"
  | "ran out"
  | "not gradable"
  | "our fault"
  | "not run"
  | "queued"
  | "running";

const VERDICT_WORDS: Record<Verdict, string> = {
  passed: "Passed",
  failed: "Failed",
  "ran out": "Limit exceeded",
  "not gradable": "Not gradable",
  "our fault": "Grader error",
  "not run": "Not judged",
  queued: "Waiting",
  running: "Grading",
};
const VERDICT_COLORS: Record<Verdict, string> = {
  passed: "text-good",
  failed: "text-bad",
  "ran out": "text-warn",
  "not gradable": "text-warn",
  "our fault": "text-warn",
  "not run": "text-muted",
  queued: "text-muted",
  running: "text-accent",
};
const VERDICT_ICON_PATHS: Record<Verdict, string> = {
  passed: "M5.5 10.5l3 3 6-7",
  failed: "M6.5 6.5l7 7M13.5 6.5l-7 7",
  "ran out": "M10 5.5V10l3 2",
  "not gradable": "M10 5.5v5.5M10 14v.2",
  "our fault": "M10 5.5v5.5M10 14v.2",
  "not run": "M6.5 10h7",
  queued: "M10 5.5V10l3 2",
  running: "M10 5.5V10l3 2",
};

export function getVerdictText(verdict: Verdict): string {
  return VERDICT_WORDS[verdict];
}

export function chooseVerdictColor(verdict: Verdict): string {
  return VERDICT_COLORS[verdict];
}

/** Icon for a verdict. Shape and label carry the meaning, not only the color. */
export function VerdictIcon({ verdict, class: className = "h-5 w-5" }: {
  verdict: Verdict;
  class?: string;
}) {
  return (
    <svg
      viewBox="0 0 20 20"
      role="img"
      aria-label={VERDICT_WORDS[verdict]}
      class={`shrink-0 ${VERDICT_COLORS[verdict]} ${className}`}
    >
      <circle cx="10" cy="10" r="9" class="fill-current" opacity=".13" />
      <path
        d={VERDICT_ICON_PATHS[verdict]}
        class="stroke-current"
        fill="none"
        stroke-width="2"
        stroke-linecap="round"
        stroke-linejoin="round"
      />
    </svg>
  );
}

/** A verdict with its icon. */
export function VerdictLabel({ verdict }: { verdict: Verdict }) {
  return (
    <span
      class={`inline-flex items-baseline gap-1.5 whitespace-nowrap font-medium ${
        VERDICT_COLORS[verdict]
      }`}
    >
      <span aria-hidden="true" class="self-center">
        <VerdictIcon verdict={verdict} />
      </span>
      {VERDICT_WORDS[verdict]}
    </span>
  );
}
