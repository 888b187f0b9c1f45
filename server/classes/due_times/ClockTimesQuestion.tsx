import { Button } from "@/components/Button.tsx";
import { formatCount } from "@/lib/format_count.ts";
import type { StoredCohort } from "../cohorts.ts";
import { listClockTimes } from "./clock_times.ts";
import { formatLocalTime } from "./zoned_time.ts";

/** Asks an instructor which clock times they typed, if an old release has left that unknown. */
export function ClockTimesQuestion(
  { cohort }: { cohort: Pick<StoredCohort, "id" | "time_zone" | "clock_times"> },
) {
  const doubtful = listClockTimes(cohort).filter(({ formerOffset }) => formerOffset !== undefined);
  if (doubtful.length === 0) return null;
  const [{ at, offset, formerOffset }] = doubtful;
  return (
    <form
      method="post"
      action={`/teach/cohorts/${cohort.id}/clock-times`}
      class="mt-3 rounded-lg bg-warn/10 px-4 py-3 text-[0.9375rem]"
    >
      <p>
        <strong>
          {`${formatCount(doubtful.length, "opening or due time")} may be an hour off.`}
        </strong>{" "}
        {`The daylight saving rules for ${cohort.time_zone} have changed. ` +
          "Which of these two times did you type? " +
          "Your answer applies to all future opening and due times."}
      </p>
      <div class="mt-3 flex flex-wrap gap-3">
        <Button kind="secondary" name="typed" value="former">
          {`${formatLocalTime(at, formerOffset!)}: correct the times`}
        </Button>
        <Button kind="secondary" name="typed" value="current">
          {`${formatLocalTime(at, offset)}: keep them`}
        </Button>
      </div>
    </form>
  );
}
