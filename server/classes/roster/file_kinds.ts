/** Tells workbooks and text from the other files that instructors may choose by mistake. */
import { Buffer } from "node:buffer";
import { UnreadableFileError } from "./file_rows.ts";

/** The outer format of a workbook: a ZIP archive (.xlsx, .ods) or a compound file (.xls). */
export type WorkbookContainer = "zip" | "compound";

/** Returns an error for a file that is something else, such as "a PDF document". */
export function createWrongKindError(kind: string): UnreadableFileError {
  return new UnreadableFileError(
    `This file is ${kind}, which cannot be read as a roster. Copy the list and paste it below, ` +
      "or open it in a spreadsheet program and save it as CSV or .xlsx.",
  );
}

export function createEncryptedError(): UnreadableFileError {
  return new UnreadableFileError(
    "This file is encrypted. Open it with its password, and save it as CSV or .xlsx without one.",
  );
}

/** Kinds of files by their first bytes, read as Latin-1. */
const BINARY_KINDS: readonly (readonly [RegExp, string])[] = [
  [/^%PDF-/, "a PDF document"],
  [/^(?:\x89PNG|\xff\xd8\xff|GIF8[79]a|II\*\0|MM\0\*|RIFF.{4}WEBP|BM.{4}\0{4})/s, "a picture"],
  [/^.{4}ftyp(?:hei|mif1|avif)/s, "a picture"],
  [/^(?:.\x8b.[^ -~]|7z\xbc\xaf|Rar!|\xfd7zXZ|BZh\d1AY)/s, "a compressed archive"],
  [/^SQLite format 3/, "a database"],
];

/** Kinds of compound files by the name of a stream in them. */
const COMPOUND_KINDS = {
  WordDocument: "a Word document",
  "PowerPoint Document": "a PowerPoint presentation",
  "__substg1.0_": "an Outlook message",
};

/**
 * Returns the container of a file that may be a workbook; undefined for one that may be text.
 *
 * @throws UnreadableFileError for the kinds of files that are neither.
 */
export function detectWorkbook(bytes: Uint8Array): WorkbookContainer | undefined {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const start = buffer.toString("latin1", 0, 16);
  if (start.startsWith("PK\x03\x04") || start.startsWith("PK\x05\x06")) return "zip";
  if (start.startsWith("\xd0\xcf\x11\xe0")) {
    const hasStream = (name: string) => buffer.includes(Buffer.from(name, "utf16le"));
    if (hasStream("EncryptedPackage")) throw createEncryptedError();
    const kind = Object.entries(COMPOUND_KINDS).find(([name]) => hasStream(name))?.[1];
    if (kind !== undefined) throw createWrongKindError(kind);
    return "compound";
  }
  const kind = BINARY_KINDS.find(([pattern]) => pattern.test(start))?.[1];
  if (kind !== undefined) throw createWrongKindError(kind);
}

const TEXT_KINDS: readonly (readonly [RegExp, string])[] = [
  [/^\{\\rtf/, "a Rich Text document"],
  [/^\s*<(?:!doctype html|html|head|meta|body|table|div)[\s>]/i, "a web page (HTML)"],
  [/^\s*<(?:\?xml|svg\s)/, "an XML document"],
  [/^\s*(?:\[\s*)*(?:\{\s*"|\[\s*")/, "a JSON document"],
  [/^BEGIN:VCARD/i, "a set of contact cards (vCard)"],
];

const SAMPLE_LENGTH = 4096;

/** @throws UnreadableFileError if decoded text is markup, such as HTML. */
export function assertNoMarkup(text: string): void {
  const sample = text.slice(0, SAMPLE_LENGTH);
  const kind = TEXT_KINDS.find(([pattern]) => pattern.test(sample))?.[1];
  if (kind !== undefined) throw createWrongKindError(kind);
}

/** Returns true for many control characters. A few only mean that the text is damaged. */
export function isBinary(text: string): boolean {
  const sample = text.slice(0, SAMPLE_LENGTH);
  const controlCount = sample.match(/[^\P{Cc}\s]/gu)?.length ?? 0;
  return controlCount > 4 && controlCount * 20 > sample.length;
}
