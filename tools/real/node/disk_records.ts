/**
 * The format of a node's file: a sequence of records. Each has its content's length, a checksum of
 * that length, a checksum of the content, the content, and `END_MARK`.
 */
import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";

const LENGTH_BYTES = 4;
const CHECKSUM_BYTES = 8;
const HEADER_BYTES = LENGTH_BYTES + 2 * CHECKSUM_BYTES;
/** Keeps a complete record from ending in zeros, even if one of its bits flips. */
const END_MARK = Buffer.of(0xff);

export function encodeRecord(content: Uint8Array): Buffer {
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(content.length);
  const checksums = [computeChecksum(length), computeChecksum(content)];
  return Buffer.concat([length, ...checksums, content, END_MARK]);
}

/**
 * Returns the contents of a file's records, or undefined if one is damaged. Leaves out a last record
 * that a crash has torn: its end is missing, or reads as zeros.
 */
export function decodeRecords(file: Buffer): Buffer[] | undefined {
  const contents: Buffer[] = [];
  let rest = file.subarray(0, file.findLastIndex((byte) => byte !== 0) + 1);
  while (rest.length >= HEADER_BYTES) {
    // Without its own checksum, a damaged length would make the rest of the file look torn.
    const lengthChecksum = rest.subarray(LENGTH_BYTES, LENGTH_BYTES + CHECKSUM_BYTES);
    if (!computeChecksum(rest.subarray(0, LENGTH_BYTES)).equals(lengthChecksum)) return undefined;
    const contentEnd = HEADER_BYTES + rest.readUInt32BE();
    const end = contentEnd + END_MARK.length;
    if (rest.length < end) break;
    const content = rest.subarray(HEADER_BYTES, contentEnd);
    if (!encodeRecord(content).equals(rest.subarray(0, end))) return undefined;
    contents.push(content);
    rest = rest.subarray(end);
  }
  return contents;
}

function computeChecksum(bytes: Uint8Array): Buffer {
  return createHash("sha256").update(bytes).digest().subarray(0, CHECKSUM_BYTES);
}
