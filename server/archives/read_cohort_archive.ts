import { createHash } from "node:crypto";
import { RequestError } from "@/server/http/request_error.ts";
import { type ArchiveLine, findArchiveLineError } from "./archive_line.ts";

/** Maximum length of a line. Most of it is a verdict with its counterexamples. */
const LINE_BYTES_MAX = 64 * 1024 * 1024;
/** Maximum size of an archive after decompression, since a small file can expand to any size. */
const INFLATED_BYTES_MAX = 16 * 1024 ** 3;

const NEWLINE = 0x0a;

/**
 * Yields the validated lines of an archive, except the last one, which has the number of lines and
 * the checksum. Finishes only if both are correct.
 *
 * @throws RequestError with the line number.
 */
export async function* readCohortArchive(
  file: Blob,
): AsyncGenerator<Exclude<ArchiveLine, EndLine>> {
  const hash = createHash("sha256");
  let lineCount = 0;
  let hasEndLine = false;
  for await (const bytes of splitLines(inflate(file))) {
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
      throw createLineError(lineCount + 1, "there must be one cohort, in the first line");
    }
    hash.update(bytes);
    hash.update("\n");
    lineCount++;
    yield line;
  }
  if (!hasEndLine) {
    throw createLineError(lineCount + 1, "the end line is missing: the file is incomplete");
  }
}

type EndLine = Extract<ArchiveLine, { kind: "end" }>;

function parseLine(bytes: Uint8Array, number: number): ArchiveLine {
  let parsedLine: unknown;
  try {
    parsedLine = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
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

async function* inflate(file: Blob): AsyncGenerator<Uint8Array> {
  let byteCount = 0;
  try {
    for await (const chunk of file.stream().pipeThrough(new DecompressionStream("gzip"))) {
      byteCount += chunk.length;
      if (byteCount > INFLATED_BYTES_MAX) break;
      yield chunk;
    }
  } catch {
    throw new RequestError(
      422,
      "bad-archive",
      "The file is not a cohort archive, or it is incomplete.",
    );
  }
  if (byteCount > INFLATED_BYTES_MAX) {
    throw new RequestError(413, "too-large", "The archive is too large.");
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
      yield concat(parts, lineLength);
      [parts, lineLength] = [[], 0];
      start = end + 1;
    }
  }
  if (lineLength > 0) yield concat(parts, lineLength);
}

function concat(parts: readonly Uint8Array[], length: number): Uint8Array {
  const joined = new Uint8Array(length);
  let offset = 0;
  for (const part of parts) {
    joined.set(part, offset);
    offset += part.length;
  }
  return joined;
}
