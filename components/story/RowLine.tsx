import type { NodeId, Trace, TraceEvent } from "@/engine/types.ts";
import type { StoryRow } from "@/explanations/story/story.ts";
import { toLaneX } from "./lay_out_lanes.ts";
import { SentenceText } from "./SentenceText.tsx";

/** One row of a story: its step, its mark on the lanes, its time and its sentence. */
export function RowLine({ row, trace, previous }: {
  row: StoryRow;
  trace: Trace;
  /** The row above. A time that stays the same is not repeated. */
  previous?: StoryRow;
}) {
  const { kind, sentence, timeMs, failureLabel } = row;
  const isSameTime = previous !== undefined && Math.round(previous.timeMs) === Math.round(timeMs);
  return (
    <span class={`story-line story-${kind} ${failureLabel ? "story-failed" : ""}`}>
      {kind === "step" && (
        <>
          <span class="story-number">
            <span class="sr-only">Step</span> {row.step}
          </span>
          <svg class="story-mark" aria-hidden="true">
            <Mark event={trace.events[row.step - 1]} nodes={trace.nodes} />
          </svg>
        </>
      )}
      {kind === "fold" && (
        <span class="sr-only">
          {row.firstStep === row.lastStep
            ? `Step ${row.firstStep}`
            : `Steps ${row.firstStep} to ${row.lastStep}`}
        </span>
      )}{" "}
      <span class={isSameTime ? "sr-only" : "story-time"}>
        <span class="sr-only">{kind === "fold" ? "until" : "at"}</span> {Math.round(timeMs)} ms
      </span>{" "}
      <span class="story-sentence">
        <SentenceText sentence={sentence} />
      </span>{" "}
      {failureLabel && <span class="sr-only">(failure)</span>}{" "}
      {failureLabel && <b class="story-label">{failureLabel}</b>}
    </span>
  );
}

/** A dot on the node's lane, a cross for a crash, or a line across links that are cut or healed. */
function Mark({ event, nodes }: { event: TraceEvent; nodes: readonly NodeId[] }) {
  const { kind, node, torn } = event;
  if (kind === "cut" || kind === "heal") {
    return <line class={kind === "cut" ? "text-bad" : "text-good"} x2="100%" />;
  }
  if (node === null || !nodes.includes(node)) return null;
  return (
    <svg x={toLaneX(nodes.indexOf(node), nodes.length)}>
      <circle class="story-halo" r="9" />
      {kind === "crash" || torn
        ? <path d="M-5 -5l10 10m0 -10l-10 10" />
        : <circle class="story-dot" r="4.25" />}
    </svg>
  );
}
