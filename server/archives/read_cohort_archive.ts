import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { constants, gunzipSync } from "node:zlib";
import { RequestError } from "@/server/http/request_error.ts";
import {
  type ArchiveLine,
  COHORT_ARCHIVE_FORMAT,
  type EndLine,
  findArchiveLineError,
} from "./archive_line.ts";
import { createReferenceChecker } from "./check_references.ts";

/** Maximum length of a line. Most of it is a verdict with its counterexamples. */
const LINE_BYTES_MAX = 64 * 1024 * 1024;
/** Maximum number of lines, whose ids are kept in memory. */
const LINES_MAX = 2_000_000;
/** Maximum size of an archive after unpacking, since a small file can become very large. */
const UNPACKED_BYTES_MAX = 8 * 1024 ** 3;

/** Number of bytes at the start of an archive that are sure to contain its first line. */
export const ARCHIVE_HEAD_BYTES = 2048;

const NEWLINE = 0x0a;
const UTF8_DECODER = new TextDecoder("utf-8", { fatal: true });

/**
 * Rejects a file whose first bytes are not those of an archive, packed or unpacked. Some browsers
 * unpack what they download.
 */
export function assertArchiveHead(head: Uint8Array): void {
  const [firstLine] = new TextDecoder().decode(unpackHead(head)).split("\n", 1);
  if (firstLine.includes(`"${COHORT_ARCHIVE_FORMAT}"`)) return;
  throw new RequestError(
    422,
    "bad-archive",
    "The file is not a class archive. Download one from a class's page of exports.",
  );
}

function unpackHead(head: Uint8Array): Uint8Array {
  try {
    return isGzip(head) ? gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH }) : head;
  } catch {
    return new Uint8Array();
  }
}

function isGzip(head: Uint8Array): boolean {
  return head[0] === 0x1f && head[1] === 0x8b;
}

/**
 * Yields the validated lines of an archive, except the last one, which has the number of lines and
 * the checksum. Finishes only if both are correct.
 *
 * @throws RequestError with the line number.
 */
export async function* readCohortArchive(
  file: AsyncIterable<Uint8Array<ArrayBuffer>>,
  unpackedBytesMax = UNPACKED_BYTES_MAX,
): AsyncGenerator<Exclude<ArchiveLine, EndLine>> {
  const findReferenceError = createReferenceChecker();
  const hash = createHash("sha256");
  let lineCount = 0;
  let hasEndLine = false;
  for await (const bytes of splitLines(limitSize(unpack(file), unpackedBytesMax))) {
    if (hasEndLine) throw createLineError(lineCount + 1, "nothing may follow the end line");
    const line = parseLine(bytes, lineCount + 1);
    if (line.kind === "end") {
      if (line.lines !== lineCount || line.sha256 !== hash.digest("hex")) {
        throw createLineError(
          lineCount + 1,
          "the checksum is wrong: the file was changed or is incomplete",
        );
      }
      hasEndLine = true;
      continue;
    }
    if ((line.kind === "cohort") !== (lineCount === 0)) {
      throw createLineError(lineCount + 1, "there must be one class, in the first line");
    }
    const error = findReferenceError(line);
    if (error !== undefined) throw createLineError(lineCount + 1, error);
    if (lineCount >= LINES_MAX) throw createSizeError(`${LINES_MAX.toLocaleString("en")} lines`);
    hash.update(bytes);
    hash.update("\n");
    lineCount++;
    yield line;
  }
  if (!hasEndLine) {
    throw createLineError(lineCount + 1, "the end line is missing: the file is incomplete");
  }
}

function parseLine(bytes: Uint8Array, number: number): ArchiveLine {
  let parsedLine: unknown;
  try {
    parsedLine = JSON.parse(UTF8_DECODER.decode(bytes));
  } catch {
    throw createLineError(number, "it is not JSON in UTF-8");
  }
  const error = findArchiveLineError(parsedLine);
  if (error !== undefined) throw createLineError(number, error);
  return parsedLine as ArchiveLine;
}

function createLineError(line: number, what: string): RequestError {
  return new RequestError(422, "bad-archive", `Line ${line} of the archive: ${what}.`);
}

function createSizeError(limit: string): RequestError {
  return new RequestError(413, "too-large", `The archive is too large: the limit is ${limit}.`);
}

/** Yields the bytes of a file, unpacked if it is gzipped. */
async function* unpack(file: AsyncIterable<Uint8Array<ArrayBuffer>>): AsyncGenerator<Uint8Array> {
  const chunks = file[Symbol.asyncIterator]();
  const first = await chunks.next();
  if (first.done) return;
  const allChunks = (async function* () {
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => chunks };
  })();
  if (!isGzip(first.value)) return yield* allChunks;
  try {
    yield* ReadableStream.from(allChunks).pipeThrough(new DecompressionStream("gzip"));
  } catch {
    throw new RequestError(
      422,
      "bad-archive",
      "The archive is damaged or incomplete. Download it again.",
    );
  }
}

async function* limitSize(
  chunks: AsyncIterable<Uint8Array>,
  bytesMax: number,
): AsyncGenerator<Uint8Array> {
  let byteCount = 0;
  for await (const chunk of chunks) {
    byteCount += chunk.length;
    if (byteCount > bytesMax) throw createSizeError(`${bytesMax / 1024 ** 3} GiB when unpacked`);
    yield chunk;
  }
}

async function* splitLines(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let parts: Uint8Array[] = [];
  let lineLength = 0;
  for await (const chunk of chunks) {
    let start = 0;
    for (;;) {
      const end = chunk.indexOf(NEWLINE, start);
      const part = chunk.subarray(start, end < 0 ? undefined : end);
      parts.push(part);
      lineLength += part.length;
      if (lineLength > LINE_BYTES_MAX) {
        throw new RequestError(422, "bad-archive", "A line of the archive is too long.");
      }
      if (end < 0) break;
      yield parts.length === 1 ? part : Buffer.concat(parts);
      [parts, lineLength] = [[], 0];
      start = end + 1;
    }
  }
  if (lineLength > 0) yield Buffer.concat(parts);
}
