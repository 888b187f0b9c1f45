import { toTermClass } from "./LogCell.tsx";

export const SVG_CELL_HEIGHT = 21;

export interface SvgLogCellProps {
  /** The cell's center is at (x, 0). */
  readonly x: number;
  readonly width: number;
  readonly label: string;
  /** Without a term, the cell is dashed, or green if it is solid. */
  readonly term?: number;
  /** A small number after the label. Default: the term, unless the label is the term. */
  readonly subscript?: number;
  readonly isSolid?: boolean;
  /** True to show the cell in red, since it is the result of a fault or mistake. */
  readonly isWrong?: boolean;
}

/** A `LogCell` for figures. Its parent describes it to screen readers. */
export function SvgLogCell(props: SvgLogCellProps) {
  const { x, width, label, term, isSolid = false, isWrong = false } = props;
  const { subscript = label === String(term) ? undefined : term } = props;
  const color = isWrong ? "log-wrong" : toTermClass(term) || "log-termless";
  return (
    <g
      class={`log-svg-cell ${color} ${isSolid || isWrong ? "log-applied" : ""}`}
      transform={`translate(${x} 0)`}
    >
      <rect x={-width / 2} y={-SVG_CELL_HEIGHT / 2} width={width} height={SVG_CELL_HEIGHT} rx={4} />
      <text y={4}>
        {label}
        {subscript !== undefined && <tspan dx={2} dy={2.5}>{subscript}</tspan>}
      </text>
    </g>
  );
}
