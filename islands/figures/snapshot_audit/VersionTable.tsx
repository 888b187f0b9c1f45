import { SvgLogCell } from "@/components/log/SvgLogCell.tsx";
import type { World } from "@/engine/world/world.ts";
import { LogSlot } from "../kit/scene/Log.tsx";
import { readAuditor, readBank, readReplica, REPLICAS, TOTAL, VERSIONS_MAX } from "./audit.ts";

const HOLDERS = ["Ana", "Ben"];
const COLUMN_WIDTH = 31;
const CELL_WIDTH = 28;
const ROW_HEIGHT = 25;
/** Center of the first column. */
const LEFT = 118;

/**
 * The versions at both replicas, with a column for each timestamp. Those that the last audit read
 * are filled.
 */
export function VersionTable({ world, y }: { world: World; y: number }) {
  const { answers, total } = readAuditor(world).lastAudit!;
  const first = readBank(world).timestamp - VERSIONS_MAX + 1;
  const timestamps = Array.from({ length: VERSIONS_MAX }, (_, column) => first + column);
  const isWrong = total !== TOTAL;
  const words = answers.map(({ balance, timestamp }, row) =>
    `${HOLDERS[row]} had €${balance} at time ${timestamp}`
  );
  return (
    <g transform={`translate(0 ${y})`} role="img" aria-label={`Last audit: ${words.join(", ")}`}>
      <text x={52} class="scene-aside text-[11px]">timestamp</text>
      {timestamps.map((timestamp, column) => (
        <text key={column} x={LEFT + column * COLUMN_WIDTH} class="scene-aside text-[11px]">
          {timestamp}
        </text>
      ))}
      {REPLICAS.map((id, row) => (
        <g
          key={id}
          class="scene-log text-[11px]"
          transform={`translate(0 ${18 + row * ROW_HEIGHT})`}
        >
          <text x={52} y={4}>{HOLDERS[row]}, in {id}</text>
          {timestamps.map((timestamp, column) => (
            <Cell
              key={column}
              x={LEFT + column * COLUMN_WIDTH}
              balance={readReplica(world, id).versions
                .find((version) => version.timestamp === timestamp)?.balance}
              isRead={answers[row].timestamp === timestamp}
              isWrong={isWrong}
            />
          ))}
        </g>
      ))}
      <text x={324} y={22} class="scene-aside text-[11px]">last audit</text>
      <text x={324} y={42} class={`text-[16px] ${isWrong ? "scene-bad" : ""}`}>€{total}</text>
    </g>
  );
}

/** A version, or a dashed outline if it has not arrived yet. */
function Cell({ x, balance, isRead, isWrong }: {
  x: number;
  balance: number | undefined;
  isRead: boolean;
  isWrong: boolean;
}) {
  if (balance === undefined) return <SvgLogCell x={x} width={CELL_WIDTH} label="" />;
  if (isRead) {
    return (
      <SvgLogCell x={x} width={CELL_WIDTH} label={String(balance)} isSolid isWrong={isWrong} />
    );
  }
  return (
    <>
      <LogSlot x={x} width={CELL_WIDTH} />
      <text x={x} y={4}>{balance}</text>
    </>
  );
}
