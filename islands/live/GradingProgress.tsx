import { useEffect, useState } from "preact/hooks";
import { describeMinutes } from "@/lib/describe_minutes.ts";
import { describeGradingStatus } from "./describe_grading_status.ts";
import type { GradingStatus } from "./follow_submission.ts";

const TICK_MS = 1_000;
const ADVICE_TEXT = "You can leave this page. Grading time never makes a submission late.";

/** How far a submission has got. It changes often, so keep it outside live regions. */
export function GradingProgress({ status, createdAt, isBrief, class: className }: {
  status: GradingStatus;
  createdAt: string;
  /** True for one line, which leaves room for a failing run. */
  isBrief?: boolean;
  class: string;
}) {
  const { title, detail } = describeGradingStatus(status);
  const { checks } = status.progress;
  return (
    <div class={`space-y-2 text-sm ${className}`}>
      <p class="flex justify-between gap-x-4 tabular-nums">
        <span class="font-medium">{title}</span>
        <TimeWaited since={createdAt} />
      </p>
      {!isBrief && checks && (
        <progress
          aria-label="Checks completed"
          value={checks.done}
          max={checks.all}
          class="progress-bar block w-full"
        />
      )}
      {!isBrief && detail !== "" && <p>{detail}</p>}
      {!isBrief && <p class="text-muted">{ADVICE_TEXT}</p>}
    </div>
  );
}

function TimeWaited({ since }: { since: string }) {
  const [nowMs, setNowMs] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), TICK_MS);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.floor((nowMs - Date.parse(since)) / 1000);
  const time = seconds < 60 ? `${seconds} s` : describeMinutes(Math.floor(seconds / 60));
  return <span class="shrink-0 text-muted">{seconds > 0 && `${time} so far`}</span>;
}
