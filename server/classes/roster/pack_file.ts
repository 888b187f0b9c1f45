import { Buffer } from "node:buffer";
import { HttpError } from "fresh";

/** Maximum size of a roster file: the gradebook of a large class with a hundred columns. */
export const ROSTER_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Encodes a file as text for a hidden form field, so that the import gets the same bytes as the
 * preview.
 */
export async function encodeFileAsText(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const packed = new Blob([bytes]).stream().pipeThrough(new CompressionStream("gzip"));
  return Buffer.from(await new Response(packed).arrayBuffer()).toString("base64");
}

/**
 * Decodes a file that `encodeFileAsText` has encoded.
 *
 * @throws HttpError if it does not come from `encodeFileAsText`, or if the file is too large.
 */
export async function decodeFileFromText(text: string): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  try {
    const packed = new Blob([Buffer.from(text, "base64")]).stream();
    for await (const chunk of packed.pipeThrough(new DecompressionStream("gzip"))) {
      length += chunk.length;
      if (length > ROSTER_BYTES_MAX) break;
      chunks.push(chunk);
    }
  } catch {
    throw new HttpError(400, "The upload failed. Choose the file again.");
  }
  if (length > ROSTER_BYTES_MAX) {
    throw new HttpError(413, "The roster is too large: the limit is 16 MiB.");
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}
