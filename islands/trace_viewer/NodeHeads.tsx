import type { LaneGrid } from "./lane_grid.ts";
import type { NodeView } from "./cluster_state.ts";
import { shortenContent } from "./label_message.ts";
import { summarizeNode } from "./summarize_node.ts";
import { estimateTextWidth } from "./text_width.ts";

/**
 * Total space to the left and right of a chip's text, in pixels. A chip shows a node's role and
 * term.
 */
const CHIP_PADDING = 14;
const LOG_CELL_WIDTH = 15;
/** Font size for estimating the width of a name, which is bold, with some space around it. */
const NAME_FONT_SIZE = 16;

/** Column heads: each node's name, and its role, term and log after the selected event. */
export function NodeHeads({ nodes, expectsLogs, grid: { width, laneWidth, xOf } }: {
  nodes: readonly NodeView[];
  /** True to leave room for logs that are not known yet. */
  expectsLogs: boolean;
  grid: LaneGrid;
}) {
  const summaries = nodes.map(summarizeNode);
  const hasLogs = summaries.some(({ log = [] }) => log.length > 0);
  const cellsMax = Math.max(1, Math.floor((laneWidth - 16) / LOG_CELL_WIDTH));
  const isNarrow = nodes.some(({ name }) => estimateTextWidth(name, NAME_FONT_SIZE) > laneWidth);
  return (
    <svg
      width={width}
      height={hasLogs || expectsLogs ? 76 : 54}
      aria-hidden="true"
      class="trace-heads"
    >
      {nodes.map(({ id, name, isScripted, isRunning, isPaused }, lane) => {
        const { role, term, log, value = isScripted ? "test" : "" } = summaries[lane];
        const state = !isRunning ? "down" : isPaused ? "paused" : role ?? value;
        const termText = isRunning && term !== undefined ? `term ${term}` : "";
        const possibleTexts = state !== "" && termText !== ""
          ? [`${state}, ${termText}`, `${state} ${term}`, termText]
          : [state || termText];
        const fits = (text: string) => estimateTextWidth(text) <= laneWidth - CHIP_PADDING - 2;
        const chipText = possibleTexts.find(fits) ?? shortenContent(possibleTexts[0], fits);
        const chipClass = !isRunning || isPaused ? "down" : role ?? "plain";
        const chipWidth = estimateTextWidth(chipText) + CHIP_PADDING;
        return (
          <g key={id} transform={`translate(${xOf(id)} 0)`}>
            <NodeName id={id} name={name} isNarrow={isNarrow} />
            {chipText !== "" && (
              <g class={`trace-chip trace-${chipClass}`}>
                <rect x={-chipWidth / 2} y="27" width={chipWidth} height="19" rx="9.5" />
                <text y="40.5">{chipText}</text>
              </g>
            )}
            {isRunning && hasLogs && log !== undefined && <Log terms={log} cellsMax={cellsMax} />}
          </g>
        );
      })}
    </svg>
  );
}

/** A node's role in the task and its id: side by side, or on two lines if the lanes are narrow. */
function NodeName({ id, name, isNarrow }: { id: string; name: string; isNarrow: boolean }) {
  const role = name.slice(0, -id.length);
  if (role === "") return <text class="trace-id" y="19">{id}</text>;
  return isNarrow
    ? (
      <>
        <text y="13" font-size="10.5" font-weight="600">{role}</text>
        <text class="trace-id" y="25.5">{id}</text>
      </>
    )
    : (
      <text y="19" font-size="14" font-weight="600">
        {role}
        <tspan class="trace-id">{id}</tspan>
      </text>
    );
}

/** The terms of a log's last entries. */
function Log({ terms, cellsMax }: { terms: readonly number[]; cellsMax: number }) {
  const shownTerms = terms.slice(-cellsMax);
  const startX = -shownTerms.length * LOG_CELL_WIDTH / 2;
  if (shownTerms.length === 0) return <text class="trace-empty" y="65">empty log</text>;
  return (
    <g class="trace-log">
      {shownTerms.map((term, index) => (
        <g key={index} transform={`translate(${startX + index * LOG_CELL_WIDTH} 0)`}>
          <rect x="0.5" y="53" width={LOG_CELL_WIDTH - 1} height="17" rx="2" />
          <text x={LOG_CELL_WIDTH / 2} y="65.5">{term}</text>
        </g>
      ))}
    </g>
  );
}
