import { useEffect, useState } from "preact/hooks";
import { listenToEvents } from "./live/listen_to_events.ts";

/**
 * Progress of a regrade: the number of all submissions, of those graded again (`tried`), and of
 * those whose new verdict has been applied or rejected (`decided`).
 */
interface Progress {
  readonly state: "running" | "cancelled" | "applying" | "applied" | "undoing" | "undone";
  readonly all: number;
  readonly tried: number;
  readonly decided: number;
}

/** Shows the progress of a regrade, and reloads the page when its state changes. */
export default function LiveRegrade(
  { id, initialProgress }: { id: string; initialProgress: Progress },
) {
  const [progress, setProgress] = useState(initialProgress);
  useEffect(() => {
    const close = listenToEvents(`/teach/regrade/${id}/events`, {
      on: {
        progress(data) {
          const newProgress = data as Progress;
          setProgress(newProgress);
          if (newProgress.state === initialProgress.state && !isDryRunFinished(newProgress)) return;
          close();
          location.reload();
        },
      },
    });
    return close;
  }, []);
  const { state, all, tried, decided } = progress;
  const [count, label] = state === "running" ? [tried, "tried"] : [decided, "decided"];
  return (
    <div class="mt-3 max-w-xl">
      <progress
        class="progress-bar w-full"
        value={count}
        max={all}
        aria-label={`Submissions ${label}`}
      />
      <p class="mt-2 text-sm tabular-nums text-muted">{`${count} of ${all} ${label}`}</p>
    </div>
  );
}

/** Returns true if the dry run is complete, so that the instructor can approve it. */
function isDryRunFinished({ state, all, tried }: Progress): boolean {
  return state === "running" && tried === all;
}
