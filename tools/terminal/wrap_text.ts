import process from "node:process";
import { stripVTControlCharacters } from "node:util";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { type Color, createPaint } from "./paint.ts";

/** Width of the terminal that is assumed to show the text of a pipe or a file. */
export const DEFAULT_COLUMNS = 80;
const COLUMNS_MIN = 60;
/** Longer lines are hard to read. */
const COLUMNS_MAX = 110;

/** Matches the characters that take two columns: East Asian scripts, and emoji. */
const WIDE_CHARACTER = /[\u2e80-\ud7a3\uff01-\uff60\p{Emoji_Presentation}]/gu;

export interface Screen {
  readonly hasColor: boolean;
  /** Absent for a pipe or a file. Their lines stay whole, so that grep finds a sentence. */
  readonly columns?: number;
}

interface ParagraphStyle {
  /** Start of the first line. Default: two spaces. */
  readonly head?: string;
  /** Start of the other lines. Default: as many spaces as `head` is wide. */
  readonly indent?: string;
  readonly color?: Color;
}

/** Describes standard output. */
export function detectScreen(): Screen {
  const { isTTY, columns } = process.stdout;
  if (!isTTY) return { hasColor: false };
  return {
    hasColor: "Deno" in globalThis ? !Deno.noColor : !process.env.NO_COLOR,
    columns: Math.min(Math.max(columns || DEFAULT_COLUMNS, COLUMNS_MIN), COLUMNS_MAX),
  };
}

/** Formats untrusted text as an indented paragraph. Returns "" if there is no text. */
export function wrapText(text: string, screen: Screen, style: ParagraphStyle = {}): string {
  if (text === "") return "";
  const { head = "  ", indent = " ".repeat(measureWidth(head)), color } = style;
  const { hasColor, columns = Infinity } = screen;
  const paint = createPaint(hasColor);
  return escapeControlCharacters(text).split("\n")
    .flatMap((line) => breakLine(line, columns - measureWidth(head)))
    .map((line, index) => (index === 0 ? head : indent) + (color ? paint(line, color) : line))
    .join("\n");
}

/** Breaks a line at spaces, and inside any word that is wider than a line. */
export function breakLine(line: string, width: number): string[] {
  if (measureWidth(line) <= width) return [line];
  const pieces = line.split(/(?<= )/)
    .flatMap((word) => measureWidth(word.trimEnd()) > width ? [...word] : [word]);
  const lines = [""];
  let column = 0;
  for (const piece of pieces) {
    if (column + measureWidth(piece.trimEnd()) > width) {
      lines.push("");
      column = 0;
    }
    lines[lines.length - 1] += piece;
    column += measureWidth(piece);
  }
  return lines.map((each) => each.trimEnd());
}

/** Counts the lines that a text takes once the terminal has wrapped it. */
export function countLines(text: string, { columns = DEFAULT_COLUMNS }: Screen): number {
  return text.split("\n")
    .reduce((count, line) => count + Math.max(1, Math.ceil(measureWidth(line) / columns)), 0);
}

/** Joins the texts that are not empty. */
export function joinLines(texts: readonly (string | undefined)[]): string {
  return texts.filter(Boolean).join("\n");
}

function measureWidth(line: string): number {
  return stripVTControlCharacters(line).replace(WIDE_CHARACTER, "  ").length;
}
