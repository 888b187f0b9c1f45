/** Reads .xlsx, .xls and .ods files. Loaded on demand, since the library is large. */
import { strToU8, zipSync } from "fflate";
import type { CellValue, Sheet } from "hucre";
import { readOds } from "hucre/ods";
import { colToLetter, readXls, readXlsx } from "hucre/xlsx";
import {
  createEncryptedError,
  createWrongKindError,
  type WorkbookContainer,
} from "./file_kinds.ts";
import {
  COLUMNS_MAX,
  createRow,
  LINES_MAX,
  type RosterFileRow,
  type RosterSheet,
  TOO_MANY_LINES,
  UnreadableFileError,
} from "./file_rows.ts";
import { splitOds } from "./split_ods.ts";
import { createTooLargeError, unzipWorkbook } from "./unzip_workbook.ts";

const SHEETS_MAX = 30;

interface RosterWorkbook {
  /** The visible sheets that are not empty; at least one. */
  readonly sheets: readonly RosterSheet[];
  readonly warnings: readonly string[];
}

/** @throws UnreadableFileError if the file is no workbook, or empty, damaged or too large. */
export async function readWorkbook(
  bytes: Uint8Array,
  container: WorkbookContainer,
): Promise<RosterWorkbook> {
  let workbook: RosterWorkbook;
  try {
    workbook = container === "zip" ? await readZipped(bytes) : await readOldExcel(bytes);
  } catch (cause) {
    if (cause instanceof UnreadableFileError) throw cause;
    throw new UnreadableFileError(
      "This workbook could not be read: it is damaged, encrypted or in an old format. " +
        "Open it in a spreadsheet program, and save it as CSV or .xlsx.",
      { cause },
    );
  }
  const sheets = workbook.sheets.filter(({ rows }) => rows.length > 0);
  if (sheets.length > 0) return { ...workbook, sheets };
  throw new UnreadableFileError("This workbook is empty. Choose another file.");
}

/** Kinds of ZIP archives by the name of a part, or by the media type of an OpenDocument file. */
const ZIPPED_KINDS: readonly (readonly [RegExp, string])[] = [
  [/^word\//, "a Word document"],
  [/^ppt\//, "a PowerPoint presentation"],
  [/^xl\/workbook\.bin$/, "a binary Excel workbook (.xlsb)"],
  [/^Index\/.*\.iwa$/, "a Numbers or Pages document"],
  [/opendocument\.text/, "an OpenDocument text (.odt)"],
  [/opendocument\.presentation/, "an OpenDocument presentation (.odp)"],
];

/** The library gets a new archive with the parts that were measured, and so unpacks nothing. */
async function readZipped(bytes: Uint8Array): Promise<RosterWorkbook> {
  const { names, parts } = unzipWorkbook(bytes);
  const readPart = (name: string) => new TextDecoder().decode(parts.get(name));
  const mediaType = readPart("mimetype");
  if (readPart("META-INF/manifest.xml").includes("encryption-data")) throw createEncryptedError();
  if (mediaType.includes("opendocument.spreadsheet")) {
    return await readOpenDocument(readPart("content.xml"));
  }
  if (names.some((name) => /^xl\/[^/]+\.xml$/.test(name)) && !names.includes("xl/workbook.bin")) {
    return await readExcel(zipSync(Object.fromEntries(parts), { level: 0 }));
  }
  const [, kind] =
    ZIPPED_KINDS.find(([pattern]) => [mediaType, ...names].some((text) => pattern.test(text))) ??
      [];
  throw createWrongKindError(kind ?? "a ZIP archive");
}

async function readOpenDocument(content: string): Promise<RosterWorkbook> {
  const mimetype = strToU8("application/vnd.oasis.opendocument.spreadsheet");
  const sheets: { name: string; rows: RosterFileRow[] }[] = [];
  for (const { sheet, xml, lines } of splitOds(content)) {
    assertSheetCount(sheet + 1);
    const archive = zipSync({ mimetype, "content.xml": strToU8(xml) }, { level: 0 });
    const [batch] = (await readOds(archive)).sheets;
    sheets[sheet] ??= { name: batch.name, rows: [] };
    for (const { cells, line: position } of toRosterSheet(batch).rows) {
      sheets[sheet].rows.push(...lines[position - 1].map((line) => ({ cells, line })));
    }
  }
  return { sheets: sheets.map(({ name, rows }) => limitLines(name, rows)), warnings: [] };
}

/** Reads one sheet at a time, since the library fills the whole rectangle around a sheet's cells. */
async function readExcel(archive: Uint8Array): Promise<RosterWorkbook> {
  const infos: { name: string; index: number; hidden?: boolean; veryHidden?: boolean }[] = [];
  await readXlsx(archive, { sheets: (info) => infos.push(info) < 0 });
  assertSheetCount(infos.length);
  const range = `A1:${colToLetter(COLUMNS_MAX - 1)}${LINES_MAX + 1}`;
  const sheets: RosterSheet[] = [];
  const warnings: string[] = [];
  for (const { name, index, hidden, veryHidden } of infos) {
    if (hidden || veryHidden) {
      warnings.push(`The hidden sheet "${name}" was not read.`);
      continue;
    }
    const workbook = await readXlsx(archive, { sheets: [index], range, readStyles: true });
    sheets.push(...workbook.sheets.map(toRosterSheet));
  }
  return { sheets, warnings };
}

async function readOldExcel(bytes: Uint8Array): Promise<RosterWorkbook> {
  const { sheets } = await readXls(bytes);
  assertSheetCount(sheets.length);
  const hasLongNumbers = sheets.some(({ rows }) =>
    rows.some((row) => row.some((value) => Number.isInteger(value) && Number(value) > 100))
  );
  const warning = "In .xls files, leading zeros that come from a cell's format are not read. " +
    "If the student numbers lack them, save the file as .xlsx.";
  return { sheets: sheets.map(toRosterSheet), warnings: hasLongNumbers ? [warning] : [] };
}

function assertSheetCount(count: number): void {
  if (count > SHEETS_MAX) throw createTooLargeError(`${SHEETS_MAX} sheets`);
}

function toRosterSheet({ name, rows, cells }: Sheet): RosterSheet {
  const filledRows = rows.slice(0, LINES_MAX + 1).flatMap((values, row) => {
    const width = Math.min(values.findLastIndex((value) => value !== null) + 1, COLUMNS_MAX);
    const texts = Array.from({ length: width }, (_, column) => {
      const value = values[column];
      const format = typeof value === "number" && cells?.get(`${row},${column}`)?.style?.numFmt;
      return formatCell(value, format || "");
    });
    return createRow(texts, row + 1) ?? [];
  });
  return limitLines(name, filledRows);
}

function limitLines(name: string, rows: readonly RosterFileRow[]): RosterSheet {
  return rows.at(-1)?.line === TOO_MANY_LINES.line
    ? { name, rows: rows.slice(0, -1), error: TOO_MANY_LINES }
    : { name, rows };
}

/** Spreadsheet programs keep 15 digits of a number, and replace the rest by zeros. */
const EXACT_NUMBER_MAX = 1e15;

/** Returns a cell's text. A format such as `0000000` or `"S"00-000` applies to whole numbers. */
function formatCell(value: CellValue | undefined, format: string): string {
  if (value instanceof Date) return value.toJSON() ?? "";
  if (typeof value !== "number" || !Number.isInteger(value)) return String(value ?? "");
  // This notation makes the preview report a rounded student number.
  if (!Number.isSafeInteger(value) || value >= EXACT_NUMBER_MAX && value % 10 === 0) {
    return value.toExponential().toUpperCase();
  }
  const [, prefix, pattern] = /^((?:"[^"]*"|\\\D)*)(0(?:0|\\?[-/ ])*)$/.exec(format) ?? [];
  if (pattern === undefined) return String(value);
  const places = pattern.replace(/[^0]/g, "").length;
  const digits = [...String(value).padStart(places, "0")];
  const extraDigits = digits.splice(0, digits.length - places).join("");
  return `${prefix}${extraDigits}${pattern.replaceAll("0", () => digits.shift()!)}`
    .replace(/["\\]/g, "");
}
