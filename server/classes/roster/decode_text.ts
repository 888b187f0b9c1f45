import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { isBinary } from "./file_kinds.ts";

/** Encodings that an instructor can choose: older spreadsheet programs use one of them. */
export const ROSTER_ENCODINGS: Readonly<Record<string, string>> = {
  "utf-8": "UTF-8",
  "windows-1252": "Windows-1252 (Western Europe)",
  "windows-1250": "Windows-1250 (Central Europe)",
  "windows-1251": "Windows-1251 (Cyrillic)",
  "windows-1253": "Windows-1253 (Greek)",
  "windows-1254": "Windows-1254 (Turkish)",
  "windows-1255": "Windows-1255 (Hebrew)",
  "windows-1256": "Windows-1256 (Arabic)",
  "windows-1257": "Windows-1257 (Baltic)",
  "macintosh": "Mac OS Roman",
  "shift_jis": "Shift JIS (Japanese)",
  "gb18030": "GB 18030 (Chinese)",
  "big5": "Big5 (Chinese)",
  "euc-kr": "EUC-KR (Korean)",
  "utf-16le": "UTF-16",
  "utf-16be": "UTF-16 (big-endian)",
};

export const DEFAULT_ENCODING = "utf-8";

/**
 * Decodes a text file. A byte-order mark takes precedence over `encoding`. Returns undefined if the
 * bytes are not text in that encoding.
 */
export function decodeRosterText(bytes: Uint8Array, encoding: string): string | undefined {
  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? encoding, { fatal: true });
  try {
    const text = decoder.decode(bytes);
    // UTF-16 without a mark is often valid UTF-8, with a NUL beside each letter.
    return text.includes("\0") || isBinary(text) ? undefined : text;
  } catch {
    return undefined;
  }
}
