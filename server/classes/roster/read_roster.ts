import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { decodeRosterText, DEFAULT_ENCODING } from "./decode_text.ts";
import { throwDecodingError } from "./encoding_error.ts";
import type { RosterSheet } from "./file_rows.ts";
import { assertNoMarkup, detectWorkbook } from "./file_kinds.ts";
import { parseRosterText } from "./parse_rows.ts";
import { readSheet, type SheetLayout, type SheetReading } from "./read_sheet.ts";

/** The instructor's corrections of the detected format. */
export interface RosterChoices extends Partial<SheetLayout> {
  /** A key of `ROSTER_ENCODINGS` in `decode_text.ts`. Default: UTF-8. */
  readonly encoding?: string;
  /** Index of a workbook's sheet. */
  readonly sheet?: number;
}

/** The students in a roster file, and how the file was interpreted. */
export interface RosterFile extends SheetReading {
  /** Missing if there is nothing to choose: for a workbook, or text with a byte-order mark. */
  readonly encoding?: string;
  /** Names of a workbook's sheets, without the empty ones. Text files have none. */
  readonly sheetNames: readonly string[];
  /** Index of the sheet that was read. */
  readonly sheet: number;
  /** Notes on the file as a whole, such as the sheets that were not read. */
  readonly warnings: readonly string[];
}

/**
 * Reads a roster from a workbook, a text file or pasted text. Detects separator, sheet, titles and
 * columns. `match_people.ts` then matches the people with those on the roster.
 *
 * @throws UnreadableFileError if the file is of another kind, damaged or too large.
 * @throws EncodingError if it needs another encoding.
 */
export async function readRoster(
  bytes: Uint8Array,
  choices: RosterChoices = {},
): Promise<RosterFile> {
  const container = detectWorkbook(bytes);
  if (container === undefined) {
    const { encoding = DEFAULT_ENCODING } = choices;
    const text = decodeRosterText(bytes, encoding) ?? await throwDecodingError(bytes, encoding);
    assertNoMarkup(text);
    return {
      ...readSheet(await parseRosterText(text), choices),
      encoding: getBOMEncoding(bytes) === null ? encoding : undefined,
      sheetNames: [],
      sheet: 0,
      warnings: [],
    };
  }
  const { readWorkbook } = await import("./read_workbook.ts");
  const { sheets, warnings } = await readWorkbook(bytes, container);
  const isChosen = sheets[choices.sheet ?? -1] !== undefined;
  const sheet = isChosen ? choices.sheet! : findBestSheet(sheets);
  const sheetNames = sheets.map(({ name }) => name ?? "");
  const otherNames = sheetNames.toSpliced(sheet, 1).map((name) => `"${name}"`).join(", ");
  const sheetWarning = `Only the sheet "${sheetNames[sheet]}" was read, not ${otherNames}. ` +
    "You can choose another one below, and import one after the other.";
  return {
    ...readSheet(sheets[sheet], choices),
    sheetNames,
    sheet,
    warnings: sheets.length > 1 ? [sheetWarning, ...warnings] : warnings,
  };
}

/** Returns the index of the first sheet with the most students, counting clear cases first. */
function findBestSheet(sheets: readonly RosterSheet[]): number {
  if (sheets.length === 1) return 0;
  const ratings: number[] = [];
  for (const sheet of sheets) {
    const { entries, titleLine } = readSheet(sheet, {});
    const identified = entries.filter(({ email, studentNumber }) => email ?? studentNumber);
    const fraction = entries.length / (entries.length + 1);
    ratings.push(identified.length + (titleLine > 0 ? fraction : fraction / 2));
  }
  return ratings.indexOf(Math.max(...ratings));
}
