import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { RequestError } from "@/server/http/request_error.ts";
import { ARCHIVE_HEAD_BYTES, assertArchiveHead } from "./read_cohort_archive.ts";

/** Maximum size of an uploaded archive. */
export const ARCHIVE_BYTES_MAX = 256 * 1024 * 1024;

/** Size of one read. A chunk is unpacked at once, and can become a thousand times as large. */
const CHUNK_BYTES = 16 * 1024;

/** An uploaded archive on disk. */
export interface ArchiveFile {
  /** SHA-256 of the file, in hexadecimal. */
  readonly sha256: string;
  /** Yields the file's bytes. Call it only once. */
  read(): AsyncIterable<Uint8Array<ArrayBuffer>>;
  /** Returns the share of the file that has been read, from 0 to 1. */
  progress(): number;
  /** Frees the file's space. */
  close(): void;
}

/**
 * Writes an upload to a file in a folder. The file is deleted as soon as it is open, so the operating
 * system frees its space when it is closed, even after a crash.
 *
 * @throws RequestError if the upload is empty, or does not start like an archive.
 */
export async function saveArchiveFile(
  upload: AsyncIterable<Uint8Array>,
  folder: string,
): Promise<ArchiveFile> {
  const path = `${folder}/.upload-${crypto.randomUUID()}`;
  const file = await Deno.open(path, { createNew: true, read: true, write: true, mode: 0o600 });
  try {
    await Deno.remove(path);
    const hash = createHash("sha256");
    let size = 0;
    for await (const chunk of checkHead(upload)) {
      hash.update(chunk);
      size += chunk.length;
      for (let at = 0; at < chunk.length;) at += await file.write(chunk.subarray(at));
    }
    await file.seek(0, Deno.SeekMode.Start);
    return { sha256: hash.digest("hex"), ...createReader(file, size) };
  } catch (error) {
    file.close();
    throw error;
  }
}

/** Passes an upload on, but rejects another kind of file at its first bytes. */
async function* checkHead(upload: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let head = new Uint8Array();
  for await (const chunk of upload) {
    if (head.length < ARCHIVE_HEAD_BYTES) {
      head = Buffer.concat([head, chunk.subarray(0, ARCHIVE_HEAD_BYTES - head.length)]);
      if (head.length === ARCHIVE_HEAD_BYTES) assertArchiveHead(head);
    }
    yield chunk;
  }
  if (head.length === 0) throw new RequestError(422, "bad-archive", "Choose a file.");
  if (head.length < ARCHIVE_HEAD_BYTES) assertArchiveHead(head);
}

function createReader(file: Deno.FsFile, size: number): Omit<ArchiveFile, "sha256"> {
  let position = 0;
  return {
    async *read() {
      for (;;) {
        const chunk = new Uint8Array(CHUNK_BYTES);
        const length = await file.read(chunk);
        if (length === null) return;
        position += length;
        yield chunk.subarray(0, length);
      }
    },
    progress: () => position / size,
    close: () => file.close(),
  };
}
