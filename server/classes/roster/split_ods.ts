import { COLUMNS_MAX, LINES_MAX } from "./file_rows.ts";
import { createTooLargeError } from "./unzip_workbook.ts";

/** A few filled rows of one sheet, as a `content.xml` of their own. */
export interface OdsBatch {
  /** Index of the sheet. */
  readonly sheet: number;
  readonly xml: string;
  /** The lines on which each row stands: several for a repeated one. */
  readonly lines: readonly (readonly number[])[];
}

/** Maximum number of cells in the filled rows of an .ods file, with all repetitions. */
const CELLS_MAX = 5_000_000;

const BATCH_LENGTH = 256 * 1024;

/**
 * Splits the `content.xml` of an .ods file into small documents, so that the library needs little
 * memory. Takes the repetition of rows away from the library: a few bytes can repeat a cell billions
 * of times, and LibreOffice does so for formatted rows that are empty.
 *
 * @throws UnreadableFileError if the cells are too many.
 */
export function* splitOds(content: string): Generator<OdsBatch> {
  let cellCount = 0;
  for (const [sheet, table] of content.split(/(?=<table:table\s)/).slice(1).entries()) {
    const nameAttribute = /\stable:name="[^"<]{0,200}"/.exec(table)?.[0] ?? "";
    const wrap = (rows: string) =>
      `<document><body><spreadsheet><table${nameAttribute}>${rows}</table></spreadsheet></body></document>`;
    let [rows, lines] = ["", [] as number[][]];
    for (const { cells, firstLine, height } of listFilledRows(table)) {
      const { xml, width } = simplifyCells(cells);
      cellCount += height * width;
      if (cellCount > CELLS_MAX) {
        throw createTooLargeError(`${CELLS_MAX.toLocaleString("en")} cells`);
      }
      rows += `<table-row>${xml}</table-row>`;
      lines.push(Array.from({ length: height }, (_, index) => firstLine + index));
      if (rows.length < BATCH_LENGTH) continue;
      yield { sheet, xml: wrap(rows), lines };
      [rows, lines] = ["", []];
    }
    yield { sheet, xml: wrap(rows), lines };
  }
}

/** Lists the rows with content, also those in groups, up to the first one beyond `LINES_MAX`. */
function* listFilledRows(table: string) {
  let line = 1;
  for (const row of table.split(/<table:table-row(?=[\s>/])/).slice(1)) {
    const start = row.indexOf(">") + 1;
    const count = readCount(/number-rows-repeated="(\d+)"/.exec(row.slice(0, start))?.[1]);
    const cells = row.slice(start, Math.max(start, row.indexOf("</table:table-row>")));
    if (/value-type|<text:p/.test(cells)) {
      const firstLine = Math.min(line, LINES_MAX + 1);
      yield { cells, firstLine, height: Math.min(count, LINES_MAX + 2 - firstLine) };
      if (line + count > LINES_MAX + 1) return;
    }
    line += count;
  }
}

/** Matches the attributes that make the library keep or create data that a roster does not need. */
const UNUSED_ATTRIBUTES =
  /(table:(?:style-name|formula|number-(?:rows-\w+|columns-spanned))|text:c|xlink:href)(?=\s*=)/g;

/** Matches the type of a number that is shown as plain digits, perhaps with leading zeros. */
const TYPE_OF_DIGITS = /office:value-type="float"(?=[^<>]{0,500}>\s*<text:p>\d+<)/g;

const COLUMN_REPEAT = /table:number-columns-repeated\s*=\s*(?:"([^"<]*)"|'([^'<]*)')?/g;

/** Limits the repetition of a row's cells, and returns an upper bound for their number. */
function simplifyCells(cells: string): { xml: string; width: number } {
  let width = cells.split("<").length;
  const xml = cells.replace(UNUSED_ATTRIBUTES, "unused-$1")
    .replace(TYPE_OF_DIGITS, 'office:value-type="string"')
    .replace(COLUMN_REPEAT, (_, doubleQuoted, singleQuoted) => {
      const count = Math.min(readCount(doubleQuoted ?? singleQuoted), COLUMNS_MAX);
      width += count;
      return `table:number-columns-repeated="${count}"`;
    });
  return { xml, width };
}

function readCount(text: string | undefined): number {
  return Math.max(parseInt(text ?? "") || 1, 1);
}
