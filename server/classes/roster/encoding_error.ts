/** Explains why a roster is not text, and lists the encodings in which it would be. */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { findControlCharacter } from "@/server/learners/learner_name.ts";
import { decodeRosterText, ROSTER_ENCODINGS } from "./decode_text.ts";
import { assertNoMarkup, createWrongKindError, isBinary } from "./file_kinds.ts";
import { UnreadableFileError } from "./file_rows.ts";
import { giveWay } from "@/server/give_way.ts";

export interface EncodingPreview {
  /** A key of `ROSTER_ENCODINGS`. */
  readonly encoding: string;
  /** A few of the file's cells in this encoding. */
  readonly cells: readonly string[];
}

/** A file that can be read once the instructor has chosen one of these encodings. */
export class EncodingError extends UnreadableFileError {
  constructor(message: string, readonly previews: readonly EncodingPreview[]) {
    super(message);
  }
}

/** Throws the error for bytes that `decodeRosterText` has rejected. */
export async function throwDecodingError(bytes: Uint8Array, chosen: string): Promise<never> {
  const encoding = getBOMEncoding(bytes) ?? chosen;
  const text = new TextDecoder(encoding).decode(bytes);
  assertNoMarkup(text);
  const reason = describeFirstError(text, encoding);
  const previews = await previewEncodings(bytes);
  if (previews.length > 0) throw new EncodingError(reason, previews);
  if (isBinary(text)) throw createWrongKindError("binary data of an unknown kind");
  throw new UnreadableFileError(`${reason} Correct that line, and save the file as "CSV UTF-8".`);
}

/** @param text has U+FFFD in place of invalid bytes. */
function describeFirstError(text: string, encoding: string): string {
  const index = text.search(/\ufffd|[^\P{Cc}\s]/u);
  const line = text.slice(0, index).split(/\r\n?|\n/).length;
  const character = findControlCharacter(text.charAt(index));
  const detail = character === undefined ? "" : `: it contains a control character (${character})`;
  return `Line ${line} of this file is not valid text in ${ROSTER_ENCODINGS[encoding]}${detail}.`;
}

async function previewEncodings(bytes: Uint8Array): Promise<EncodingPreview[]> {
  const previews: EncodingPreview[] = [];
  for (const encoding of Object.keys(ROSTER_ENCODINGS)) {
    const text = decodeRosterText(bytes, encoding);
    if (text !== undefined) previews.push({ encoding, cells: pickCells(text) });
    await giveWay();
  }
  return previews;
}

const NON_ASCII = /[^\p{ASCII}]/u;
const SEARCHED_LENGTH = 64 * 1024;
const CELLS_SHOWN = 5;
const CELL_LENGTH_SHOWN = 40;

/** Picks the first cells with letters beyond ASCII, since only those tell encodings apart. */
function pickCells(text: string): string[] {
  const start = Math.max(0, text.search(NON_ASCII) - CELL_LENGTH_SHOWN / 2);
  const cells = text.slice(start, start + SEARCHED_LENGTH).split(/[,;|"\t\r\n]/)
    .map((cell) => cell.trim().slice(0, CELL_LENGTH_SHOWN)).filter(Boolean);
  const accentedCells = cells.filter((cell) => NON_ASCII.test(cell));
  return [...new Set(accentedCells.length > 0 ? accentedCells : cells)].slice(0, CELLS_SHOWN);
}
