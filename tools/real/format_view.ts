import { formatCount } from "@/lib/format_count.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { quoteArgument } from "@/server/quote_argument.ts";
import { countEntries, LOOPBACK, type NodeStatus, type Role } from "./protocol.ts";
import type { HttpServers } from "./serve_http.ts";

const LOG_WIDTH_MAX = 36;
const EVENTS_SHOWN_MAX = 6;
/** Minimum width of a terminal that gets all columns and the long texts. */
const WIDE_COLUMNS_MIN = 64;

export interface NodeView {
  readonly id: string;
  readonly state: Role | "starting" | "down";
  readonly pid: number | undefined;
  readonly status: NodeStatus;
}

/** Everything that the live view shows. */
export interface View {
  /** Lines about the programs and their files. */
  readonly heading: readonly string[];
  readonly nodes: readonly NodeView[];
  readonly answeredCount: number;
  readonly waitingCount: number;
  readonly events: readonly string[];
  readonly http: Pick<HttpServers, "ports" | "tokenPath">;
}

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

/** Returns lines that fit a terminal. A small one always keeps the nodes and the keys. */
export function formatView(view: View, { columns, rows }: TerminalSize): string[] {
  const isWide = columns >= WIDE_COLUMNS_MIN;
  const nodes = [
    ...formatNodes(view.nodes, columns),
    `${formatCount(view.answeredCount)} operations answered, ${view.waitingCount} waiting`,
    "",
  ];
  const keys = isWide
    ? "[k] kill leader  [a] kill all  [r] restart  [q] quit and check"
    : "[k] kill [a] all [r] restart [q] quit";
  let freeRows = rows - nodes.length - 1;
  const takeIfRoom = (lines: readonly string[], reservedRows = 0) => {
    if (lines.length + reservedRows > freeRows) return [];
    freeRows -= lines.length;
    return lines;
  };
  const curlLines = takeIfRoom([...formatCurlLines(view.http, columns), ""]);
  const headingLines = [...view.heading.flatMap((line) => wrap(line, columns)), ""];
  const heading = takeIfRoom(headingLines, EVENTS_SHOWN_MAX / 2);
  const eventCount = Math.max(0, Math.min(EVENTS_SHOWN_MAX, freeRows - 1));
  const recentEvents = view.events.slice(Math.max(0, view.events.length - eventCount));
  // The space stays reserved, so that the lines below do not move while the learner copies them.
  const events = Array.from({ length: eventCount }, (_, index) => recentEvents[index] ?? "");
  return [...heading, ...nodes, ...takeIfRoom([...events, ""]), ...curlLines, keys]
    .slice(0, rows).map((line) => escapeControlCharacters(line).slice(0, columns).trimEnd());
}

/** Returns example requests in the first layout that fits, since a cut line cannot be pasted. */
export function formatCurlLines(
  { ports: [one, two, three], tokenPath }: View["http"],
  columns = Infinity,
): string[] {
  const curl = `curl -K ${quoteArgument(tokenPath)}`;
  const examples = [
    [`-X PUT -d 42 ${LOOPBACK}:${one}/seats`, "set"],
    [`-d -1 ${LOOPBACK}:${two}/seats`, "add"],
    [`${LOOPBACK}:${three}/seats`, "read"],
  ];
  const width = examples[0][0].length;
  const layouts = [
    examples.map(([request, comment]) => `  ${curl} ${request.padEnd(width)}  # ${comment}`),
    examples.map(([request]) => `${curl} ${request}`),
    examples.flatMap(([request]) => [`${curl} \\`, `  ${request}`]),
  ];
  const lines = layouts.find((layout) => layout.every(({ length }) => length <= columns));
  if (lines === undefined) return ["Widen this window to see curl lines."];
  return ["Try this in another terminal:", ...lines];
}

function formatNodes(nodes: readonly NodeView[], columns: number): string[] {
  const isWide = columns >= WIDE_COLUMNS_MIN;
  const formatRow = ([id, pid, state, term, entries]: readonly string[]) =>
    `${id.padEnd(4)}${isWide ? `${pid.padStart(8)}  ` : ""}${state.padEnd(9)}` +
    `${term.padStart(5)}${entries.padStart(8)}  `;
  const header = formatRow(["", "pid", "role", "term", "entries"]);
  const width = Math.max(0, Math.min(LOG_WIDTH_MAX, columns - header.length));
  const longest = Math.max(...nodes.map(({ status }) => countEntries(status)));
  const entriesPerCell = Math.max(1, longest / width);
  return [
    header + (isWide ? "committed log, by term" : "log"),
    ...nodes.map(({ id, pid, state, status }) => {
      const cells = [id, pid ?? "", state, status.term, formatCount(countEntries(status))];
      return formatRow(cells.map(String)) + drawLog(status, entriesPerCell);
    }),
  ];
}

/** Draws a log to scale. Each cell shows the last digit of its entries' term. */
function drawLog({ log }: NodeStatus, entriesPerCell: number): string {
  let drawing = "";
  let entryCount = 0;
  for (const { term, length } of log) {
    entryCount += length;
    drawing = drawing.padEnd(Math.round(entryCount / entriesPerCell), String(term % 10));
  }
  return drawing;
}

/** Breaks a line between words, and inside a word that is too long. */
function wrap(line: string, columns: number): string[] {
  return line.match(new RegExp(`\\S.{0,${columns - 1}}(?= |$)|\\S{${columns}}`, "g")) ?? [];
}
