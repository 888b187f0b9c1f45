import { Buffer } from "node:buffer";
import { Unzip, UnzipInflate } from "fflate";
import { createEncryptedError } from "./file_kinds.ts";
import { UnreadableFileError } from "./file_rows.ts";

export const UNPACKED_BYTES_MAX = 32 * 1024 * 1024;
const PARTS_MAX = 2_000;

/** Deflate expands data about 1,000 times at most, so one chunk becomes 4 MB at most. */
const CHUNK_BYTES = 4 * 1024;

/** Matches the parts that hold cells and their formats. Pictures and charts stay packed. */
const NEEDED_PART =
  /^(?:mimetype|content\.xml|META-INF\/manifest\.xml|\[Content_Types\]\.xml|_rels\/\.rels|xl\/(?:_rels\/|worksheets\/)?[^/]+\.(?:xml|rels))$/;

export function createTooLargeError(limit: string): UnreadableFileError {
  return new UnreadableFileError(
    `This workbook is too large: the limit is ${limit}. Save the sheet with the students as CSV.`,
  );
}

/**
 * Unpacks the needed parts of an .xlsx or .ods file, and lists the names of all parts. Counts the
 * bytes that come out, since the sizes that an archive declares can be wrong.
 *
 * @throws UnreadableFileError if the archive is too large or encrypted.
 */
export function unzipWorkbook(
  bytes: Uint8Array,
): { names: string[]; parts: Map<string, Uint8Array> } {
  // Bit 0 of the first entry's flags.
  if (bytes[6] & 1) throw createEncryptedError();
  const names: string[] = [];
  const parts = new Map<string, Uint8Array>();
  let [unpackedBytes, openPartCount] = [0, 0];
  let failure: unknown;
  const unzip = new Unzip((file) => {
    if (names.push(file.name) > PARTS_MAX) failure ??= createTooLargeError(`${PARTS_MAX} parts`);
    if (failure !== undefined || !NEEDED_PART.test(file.name)) return;
    const chunks: Uint8Array[] = [];
    openPartCount++;
    file.ondata = (error, chunk, isLast) => {
      if (error) return void (failure ??= error);
      chunks.push(chunk);
      unpackedBytes += chunk.length;
      if (unpackedBytes > UNPACKED_BYTES_MAX) {
        failure ??= createTooLargeError(`${UNPACKED_BYTES_MAX >> 20} MiB when unpacked`);
      } else if (isLast) {
        parts.set(file.name, Buffer.concat(chunks));
        openPartCount--;
      }
    };
    file.start();
  });
  unzip.register(UnzipInflate);
  for (let chunk = 0; chunk * CHUNK_BYTES < bytes.length; chunk++) {
    const end = (chunk + 1) * CHUNK_BYTES;
    unzip.push(bytes.subarray(chunk * CHUNK_BYTES, end), end >= bytes.length);
    if (failure !== undefined) throw failure;
  }
  if (openPartCount > 0) throw new Error("The archive ends in the middle of a part.");
  return { names, parts };
}
