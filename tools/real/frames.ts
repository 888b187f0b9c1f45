/** Frames divide a stream into messages: four bytes of length, and then the body. */
import { Buffer } from "node:buffer";

export const FRAME_HEADER_BYTES = 4;

export function encodeFrame(body: Uint8Array): Buffer {
  const header = Buffer.alloc(FRAME_HEADER_BYTES);
  header.writeUInt32BE(body.length);
  return Buffer.concat([header, body]);
}

/** Returns the bodies of all complete frames, and the beginning of the next frame. */
export function splitFrames(bytes: Buffer): { bodies: Buffer[]; rest: Buffer } {
  const bodies: Buffer[] = [];
  let rest = bytes;
  while (rest.length >= FRAME_HEADER_BYTES + readFrameLength(rest)) {
    const end = FRAME_HEADER_BYTES + readFrameLength(rest);
    bodies.push(rest.subarray(FRAME_HEADER_BYTES, end));
    rest = rest.subarray(end);
  }
  return { bodies, rest };
}

/** Returns the length that a frame announces, or 0 if its header is incomplete. */
export function readFrameLength(bytes: Buffer): number {
  return bytes.length < FRAME_HEADER_BYTES ? 0 : bytes.readUInt32BE();
}
