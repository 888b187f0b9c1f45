import { SOURCE_BYTES_MAX, SOURCE_SIZE_MAX } from "@/lib/program_size.ts";
import { RequestError } from "@/server/http/request_error.ts";

/**
 * Decodes a submission.
 *
 * @throws RequestError if it is empty, too long, or not UTF-8.
 */
export function decodeSource(source: Uint8Array | string): string {
  const text = decodeDraft(source);
  if (text.trim() === "") {
    throw new RequestError(422, "empty", "The file is empty. Write your program first.");
  }
  return text;
}

/**
 * Decodes a draft, which may be empty.
 *
 * @throws RequestError if it is too long, or not UTF-8.
 */
export function decodeDraft(source: Uint8Array | string): string {
  const bytes = typeof source === "string" ? new TextEncoder().encode(source) : source;
  assertSourceSize(bytes.length);
  const text = typeof source === "string" ? source : decodeText(bytes);
  // Reject NUL characters: no program needs them, and databases cut the text there.
  if (!text.isWellFormed() || text.includes("\0")) throw createInvalidTextError();
  return text;
}

/**
 * @param subject begins the message.
 * @throws RequestError if a text of this size is too long.
 */
export function assertSourceSize(byteCount: number, subject = "The file"): void {
  if (byteCount <= SOURCE_BYTES_MAX) return;
  const size = Math.ceil(byteCount / 1024);
  throw new RequestError(
    413,
    "too-large",
    `${subject} has ${size} KiB. The limit is ${SOURCE_SIZE_MAX}.`,
  );
}

function decodeText(bytes: Uint8Array): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw createInvalidTextError();
  }
}

function createInvalidTextError(): RequestError {
  return new RequestError(415, "not-utf-8", "The file is not text in UTF-8: save it as UTF-8.");
}
