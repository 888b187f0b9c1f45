import { type NextStop, planNextStop } from "@/lib/next_stop.ts";
import { isInTextOf, isStep, type LearnerStop, type StopId } from "@/lib/path.ts";
import { saveStopSkipped } from "./chapter/progress.ts";
import { ContinueLink } from "./path/ContinueLink.tsx";
import { Provisional } from "./path/Provisional.tsx";
import { usePath } from "./path/use_path.ts";

/** Links to the next stop of the path that the learner has not done. */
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
  const isOnThisPage = isPathKnown && next !== undefined && isInTextOf(next, after);
  const stopsElsewhere = stops.filter((stop) => !isInTextOf(stop, after));
  /** Counts a skip for each open stop that a link leaves behind. */
  const leave = (isLeft: (stop: LearnerStop) => boolean) => (): void => {
    for (const stop of stops.filter(isLeft)) {
      if (isStep(stop) && !stop.isDone) saveStopSkipped(stop.id);
    }
  };
  const leaveStop = leave(({ id }) => id === after);
  const leavePage = leave((stop) => stop.id === after || isInTextOf(stop, after));
  const Link = isSkip ? SkipLink : ContinueLink;
  return (
    <Provisional until={isLoaded}>
      <Link next={next} onClick={leaveStop} />
      {isOnThisPage && (
        <span class="mt-3 block">
          <SkipLink next={planNextStop(stopsElsewhere, after)} onClick={leavePage} />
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
      class="touch font-sans text-[0.9375rem] text-muted underline decoration-line underline-offset-4 hover:text-ink"
    >
      Skip for now{next !== undefined && `, and go to “${next.title}”`}
    </a>
  );
}
