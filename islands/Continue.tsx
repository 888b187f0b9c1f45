import { type NextStop, planNextStop } from "@/lib/next_stop.ts";
import { findStopOnward, isInTextOf, isStep, type LearnerStop, type StopId } from "@/lib/path.ts";
import { saveStopSkipped } from "./chapter/progress.ts";
import { ContinueLink } from "./path/ContinueLink.tsx";
import { Provisional } from "./path/Provisional.tsx";
import { usePath } from "./path/use_path.ts";

/** Links to the next stop. If that is on this page or behind the learner, a second link skips it. */
export default function Continue({ after, rendered, isSkip = false }: {
  /** The stop that the learner is at. */
  after?: StopId;
  /** The next stop as far as the server knows. */
  rendered?: NextStop;
  /** True for a quiet link that leaves an unfinished task. */
  isSkip?: boolean;
}) {
  const { stops, isLoaded } = usePath();
  const isPathKnown = stops.length > 0;
  const next = isPathKnown ? planNextStop(stops, after) : rendered;
  const stopsElsewhere = stops.filter((stop) => !isInTextOf(stop, after));
  const onward = isPathKnown ? findStopOnward(stopsElsewhere, after) : rendered;
  /** Counts a skip for each open stop that a link leaves behind. */
  const leave = (isLeft: (stop: LearnerStop) => boolean) => (): void => {
    for (const stop of stops.filter(isLeft)) {
      if (isStep(stop) && !stop.isDone) saveStopSkipped(stop.id);
    }
  };
  const leaveStop = leave(({ id }) => id === after);
  const skipNext = leave((stop) => [after, next?.id].includes(stop.id) || isInTextOf(stop, after));
  return (
    <Provisional until={isLoaded}>
      {isSkip
        ? <SkipLink next={onward} onClick={leaveStop} />
        : <ContinueLink next={next} onClick={leaveStop} />}
      {!isSkip && next?.id !== onward?.id && (
        <span class="mt-3 block">
          <SkipLink next={onward} onClick={skipNext} />
        </span>
      )}
    </Provisional>
  );
}

function SkipLink({ next, onClick }: { next: NextStop | undefined; onClick: () => void }) {
  return (
    <a
      href={next?.href ?? "/chapter"}
      onClick={onClick}
      aria-current={false}
      data-skip
      class="touch font-sans text-[0.9375rem] text-muted underline decoration-line underline-offset-4 hover:text-ink"
    >
      Skip for now{next !== undefined && `, and go to “${next.title}”`}
    </a>
  );
}
