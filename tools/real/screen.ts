import process from "node:process";
import type { TerminalSize } from "./format_view.ts";
import { watchTerminal } from "./watch_terminal.ts";

const CSI = "\x1b[";
/** Switches to the alternate screen, without a cursor and without line wrapping. */
const ENTER = `${CSI}?1049h${CSI}?25l${CSI}?7l`;
const LEAVE = `${CSI}?7h${CSI}?25h${CSI}?1049l`;
/** Styles of the rows of nodes: the leader's is bold and green, that of a dead node red. */
const ROW_STYLES = [[/^n\d[ \d]+leader/, "1;32"], [/^n\d +down/, "31"]] as const;

/** The whole terminal, with its keys. */
export class Screen {
  #shownLines: readonly string[] = [];
  #shownSize = "";
  readonly #onData: (data: unknown) => void;
  readonly #endWatch: () => void;

  static isAvailable(): boolean {
    return Boolean(process.stdin.isTTY && process.stdout.isTTY) && process.env.TERM !== "dumb";
  }

  /** @param onLost called if the terminal is closed, or the process that started this one ends. */
  constructor(onKey: (key: string) => void, onLost: () => void) {
    this.#onData = (data) => {
      const text = String(data);
      // Arrows and function keys arrive as escape sequences, which contain letters.
      if (!text.startsWith("\x1b")) [...text.toLowerCase()].forEach(onKey);
    };
    this.#endWatch = watchTerminal(onLost);
    process.stdin.setRawMode(true);
    process.stdin.on("data", this.#onData).resume();
    process.stdout.write(ENTER);
  }

  /** Some terminals report no size. */
  get size(): TerminalSize {
    return { columns: process.stdout.columns || 80, rows: process.stdout.rows || 24 };
  }

  /** Writes only the lines that have changed, since terminals drop a selection that is redrawn. */
  draw(lines: readonly string[]): void {
    const size = JSON.stringify([this.size, lines.length]);
    const isResized = size !== this.#shownSize;
    const changes = lines.map((line, row) =>
      isResized || line !== this.#shownLines[row] ? `${CSI}${row + 1}H${CSI}2K${style(line)}` : ""
    );
    process.stdout.write((isResized ? `${CSI}2J` : "") + changes.join(""));
    this.#shownLines = lines;
    this.#shownSize = size;
  }

  close(): void {
    this.#endWatch();
    process.stdin.off("data", this.#onData).pause();
    process.stdout.write(LEAVE);
    process.stdin.setRawMode(false);
  }
}

function style(line: string): string {
  const code = ROW_STYLES.find(([pattern]) => pattern.test(line))?.[1];
  return code === undefined || process.env.NO_COLOR ? line : `${CSI}${code}m${line}${CSI}0m`;
}
