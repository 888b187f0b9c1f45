/** Height of an event's row, in pixels. */
export const EVENT_ROW_HEIGHT = 40;
/** Maximum factor by which rows grow if there is space. */
const ROW_STRETCH_MAX = 1.5;
/** Height of a row that stands for hidden events, in pixels. */
const FOLDED_ROW_HEIGHT = 28;
/** Height of a row that stands for repeated events, and describes them in up to two lines. */
const DESCRIBED_ROW_HEIGHT = 46;
/** Space for labels above the first event, in pixels. */
const TOP_SPACE = 12;
/** Minimum number of consecutive events to hide. */
const FOLDED_EVENTS_MIN = 5;

/** A row of the diagram: one event, or several hidden ones. */
export interface DiagramRow {
  /** Index of the first event. */
  readonly from: number;
  /** Index after the last event. */
  readonly to: number;
  readonly isFolded: boolean;
  /** Description of hidden events that repeat earlier ones. */
  readonly description?: string;
  /** Top edge, in pixels. */
  readonly y: number;
  readonly height: number;
}

export interface DiagramLayout {
  readonly rows: readonly DiagramRow[];
  /** Vertical center of each event's row, in pixels. */
  readonly eventYs: readonly number[];
  /** For each event, true if it has its own row. */
  readonly isShown: readonly boolean[];
  readonly height: number;
}

/**
 * Returns the rows of the diagram from top to bottom. Consecutive events that are not to be shown
 * share one row. `describe` returns the description of the events from `from` to `to`, if any.
 */
export function layOutRows(
  count: number,
  shouldShow: (row: number) => boolean | undefined,
  describe: (from: number, to: number) => string | undefined = () => undefined,
): DiagramLayout {
  const rows: DiagramRow[] = [];
  const rowYs: number[] = [];
  const isShown: boolean[] = [];
  let y = TOP_SPACE;
  const addRow = (from: number, to: number, isFolded: boolean) => {
    const description = isFolded ? describe(from, to) : undefined;
    const foldedHeight = description ? DESCRIBED_ROW_HEIGHT : FOLDED_ROW_HEIGHT;
    const height = isFolded ? foldedHeight : EVENT_ROW_HEIGHT;
    rows.push({ from, to, isFolded, y, height, ...description && { description } });
    for (let row = from; row < to; row++) {
      rowYs[row] = y + height / 2;
      isShown[row] = !isFolded;
    }
    y += height;
  };
  for (let row = 0; row < count;) {
    let end = row;
    while (end < count && !shouldShow(end)) end++;
    if (end - row >= FOLDED_EVENTS_MIN || describe(row, end)) addRow(row, end, true);
    else for (let each = row; each < end; each++) addRow(each, each + 1, false);
    if (end < count) addRow(end, end + 1, false);
    row = end + 1;
  }
  return { rows, eventYs: rowYs, isShown, height: y };
}

/**
 * Inserts space above the first row and above single events. `spaceAbove` maps the index of an
 * event to the space above it, in pixels.
 */
export function insertSpace(
  layout: DiagramLayout,
  spaceAbove: ReadonlyMap<number, number>,
  spaceAboveAll = 0,
): DiagramLayout {
  if (spaceAbove.size === 0 && spaceAboveAll === 0) return layout;
  let shift = spaceAboveAll;
  const rowYs = [...layout.eventYs];
  const rows = layout.rows.map((diagramRow) => {
    const space = spaceAbove.get(diagramRow.from) ?? 0;
    const y = diagramRow.y + shift;
    shift += space;
    for (let row = diagramRow.from; row < diagramRow.to; row++) rowYs[row] += shift;
    return { ...diagramRow, y, height: diagramRow.height + space };
  });
  return { ...layout, eventYs: rowYs, rows, height: layout.height + shift };
}

/** Increases the height of the rows if the diagram has space left. */
export function stretchRows(layout: DiagramLayout, availableHeight: number): DiagramLayout {
  const factor = Math.min(ROW_STRETCH_MAX, availableHeight / layout.height);
  if (factor <= 1) return layout;
  return {
    ...layout,
    height: layout.height * factor,
    eventYs: layout.eventYs.map((y) => y * factor),
    rows: layout.rows.map((diagramRow) => ({
      ...diagramRow,
      y: diagramRow.y * factor,
      height: diagramRow.height * factor,
    })),
  };
}
