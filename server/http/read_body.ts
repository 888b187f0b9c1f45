import { Buffer } from "node:buffer";
import { HttpError } from "fresh";
import { FORM_KEY_FIELD } from "@/lib/form_key.ts";
import { SOURCE_BYTES_MAX } from "@/lib/program_size.ts";
import { DATA_DEPTH_MAX, isFlat } from "@/lib/shapes.ts";
import { createMultipartParser, keepBoundariesWhole } from "./multipart.ts";

/**
 * Maximum size of a body. Encoding can make a program six times as long, and forms have other
 * fields.
 */
export const BODY_BYTES_MAX = 8 * SOURCE_BYTES_MAX;

/**
 * Maximum number of form fields. A form may have one for each person of a large cohort, but parsing
 * half a million is a denial of service.
 */
const FIELDS_MAX = 10_000;

/** Maximum nesting of a JSON body: a program's data, and the fields around it. */
const JSON_DEPTH_MAX = DATA_DEPTH_MAX + 50;

/** Room for the boundaries and headers that a form adds to an uploaded file. */
const UPLOAD_OVERHEAD_BYTES = 16 * 1024;

/** Time limits for receiving a body: the usual one, and one for uploads of megabytes. */
const BODY_TIMEOUT_MS = 60_000;
const LARGE_BODY_TIMEOUT_MS = 15 * 60_000;

/** Reads a request's body. Fails if it is too long, or arrives too slowly. */
export async function readBody(
  request: Request,
  bytesMax = BODY_BYTES_MAX,
  timeoutMs = bytesMax === BODY_BYTES_MAX ? BODY_TIMEOUT_MS : LARGE_BODY_TIMEOUT_MS,
): Promise<Uint8Array<ArrayBuffer>> {
  const chunks = await Array.fromAsync(streamBody(request, bytesMax, timeoutMs));
  // A Blob would wait for another thread, and so delay the arrival of a submission.
  return new Uint8Array(Buffer.concat(chunks));
}

/** Reads a body until it ends or exceeds `bytesMax`, and leaves all of it for the next reader. */
export async function peekAtBody(request: Request, bytesMax: number): Promise<Buffer> {
  const { body } = request.clone();
  if (body === null) return Buffer.alloc(0);
  const timeoutMs = bytesMax === BODY_BYTES_MAX ? BODY_TIMEOUT_MS : LARGE_BODY_TIMEOUT_MS;
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of withTimeout(body, timeoutMs)) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > bytesMax) break;
  }
  return Buffer.concat(chunks);
}

/** Yields the chunks of a request's body. Fails if it is too long, or arrives too slowly. */
async function* streamBody(
  request: Request,
  bytesMax: number,
  timeoutMs: number,
): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  assertSize(Number(request.headers.get("content-length")), bytesMax);
  if (request.body === null) return;
  let length = 0;
  for await (const chunk of withTimeout(request.body, timeoutMs)) {
    length += chunk.length;
    assertSize(length, bytesMax);
    yield chunk;
  }
}

function assertSize(bytes: number, bytesMax: number): void {
  if (bytes <= bytesMax) return;
  throw new HttpError(413, `This is too large: the limit is ${formatSizeLimit(bytesMax)}.`);
}

/** Formats a limit in whole KiB or MiB. */
export function formatSizeLimit(bytes: number): string {
  return bytes < 1 << 20 ? `${bytes >> 10} KiB` : `${bytes >> 20} MiB`;
}

/** Yields the chunks of a stream, and fails if it does not end in time. */
async function* withTimeout<Chunk>(
  stream: ReadableStream<Chunk>,
  timeoutMs: number,
): AsyncGenerator<Chunk> {
  const reader = stream.getReader();
  let isTooSlow = false;
  // Canceling ends the pending read. Racing each read against one promise for the timeout would
  // keep all chunks in memory until that promise settles.
  const cancel = () => reader.cancel().catch(() => {});
  const timer = setTimeout(() => {
    isTooSlow = true;
    cancel();
  }, timeoutMs);
  try {
    for (;;) {
      const { done, value } = await reader.read().catch(rejectDisconnect);
      if (isTooSlow) throw new HttpError(408, TOO_SLOW_MESSAGE);
      if (done) return;
      yield value;
    }
  } finally {
    clearTimeout(timer);
    cancel();
  }
}

/**
 * Rejects a request whose client disconnected while sending it: that is status 400, not a server
 * error.
 */
function rejectDisconnect(): never {
  throw new HttpError(400, "The request was incomplete. Nothing was stored. Send it again.");
}

const TOO_SLOW_MESSAGE = "The request was too slow. Nothing was stored. Send it again.";

/** Returns the fields of a JSON object, or no fields for any other body. */
export async function readJsonBody(
  request: Request,
  bytesMax = BODY_BYTES_MAX,
): Promise<Record<string, unknown>> {
  if (readMediaType(request) !== "application/json") {
    throw new HttpError(415, "Send JSON as application/json.");
  }
  const fields = parseJson(await readBody(request, bytesMax, BODY_TIMEOUT_MS));
  if (isFlat(fields, JSON_DEPTH_MAX)) return fields;
  throw new HttpError(400, `The JSON is nested too deeply: the limit is ${JSON_DEPTH_MAX} levels.`);
}

function parseJson(bytes: Uint8Array): Record<string, unknown> {
  try {
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes)) ?? {};
  } catch {
    throw new HttpError(400, "The body is not JSON.");
  }
}

/**
 * Returns the fields of a posted form as bytes, so that callers can reject invalid UTF-8. Leaves out
 * the form's key, so that no page sends it again.
 */
export async function readForm(
  request: Request,
  bytesMax = BODY_BYTES_MAX,
): Promise<Map<string, Uint8Array<ArrayBuffer>>> {
  const fields = await readAllFields(request, bytesMax);
  fields.delete(FORM_KEY_FIELD);
  return fields;
}

async function readAllFields(
  request: Request,
  bytesMax: number,
): Promise<Map<string, Uint8Array<ArrayBuffer>>> {
  const type = readMediaType(request);
  // Forms in this encoding are slow to decode, so they always have the usual size limit. Large
  // uploads use multipart.
  if (type === "application/x-www-form-urlencoded") return parseUrlEncoded(await readBody(request));
  const bytes = await readBody(request, bytesMax);
  if (type !== "multipart/form-data") {
    throw new HttpError(415, "Send a form, or JSON as application/json.");
  }
  const fields = new Map<string, Uint8Array<ArrayBuffer>>();
  let count = 0;
  const parser = createMultipartParser(request, (name) => {
    assertFieldCount(++count);
    fields.set(name, new Uint8Array());
    return (piece) => fields.set(name, piece);
  });
  // With the body as one chunk, each field is one piece, and nothing is copied.
  parser.write(bytes);
  parser.end();
  return fields;
}

/**
 * Yields the content of a form's file while it arrives, without keeping it in memory. Yields nothing
 * if the form has no such field.
 */
export async function* streamUploadedFile(
  request: Request,
  fieldName: string,
  bytesMax: number,
): AsyncGenerator<Uint8Array> {
  if (readMediaType(request) !== "multipart/form-data") return;
  const pieces: Uint8Array[] = [];
  let [count, length] = [0, 0];
  const parser = createMultipartParser(request, (name) => {
    assertFieldCount(++count);
    return (piece) => {
      if (name !== fieldName) return;
      length += piece.length;
      assertSize(length, bytesMax);
      pieces.push(piece);
    };
  });
  const body = streamBody(request, bytesMax + UPLOAD_OVERHEAD_BYTES, LARGE_BODY_TIMEOUT_MS);
  for await (const chunk of keepBoundariesWhole(body)) {
    parser.write(chunk);
    yield* pieces.splice(0);
  }
  parser.end();
}

/**
 * Rejects forms with too many fields.
 *
 * @throws HttpError if there are more than `FIELDS_MAX`.
 */
function assertFieldCount(count: number): void {
  if (count > FIELDS_MAX) {
    throw new HttpError(400, `The form has too many fields: the limit is ${FIELDS_MAX}.`);
  }
}

export function readMediaType(request: Request): string {
  return (request.headers.get("content-type") ?? "").split(";")[0].trim().toLowerCase();
}

export function decodeUtf8(bytes: Uint8Array | undefined): string {
  return new TextDecoder().decode(bytes);
}

const PLUS_BYTE = 0x2b;
const PERCENT_BYTE = 0x25;
const AMPERSAND_BYTE = 0x26;
const EQUALS_BYTE = 0x3d;
const SPACE_BYTE = 0x20;

/** Parses a form like URLSearchParams, but without replacing invalid UTF-8. */
function parseUrlEncoded(bytes: Uint8Array): Map<string, Uint8Array<ArrayBuffer>> {
  const fields = new Map<string, Uint8Array<ArrayBuffer>>();
  let start = 0;
  for (let count = 1; start < bytes.length; count++) {
    assertFieldCount(count);
    const separator = bytes.indexOf(AMPERSAND_BYTE, start);
    const end = separator < 0 ? bytes.length : separator;
    const equals = bytes.subarray(start, end).indexOf(EQUALS_BYTE);
    const nameEnd = equals < 0 ? end : start + equals;
    fields.set(
      decodeUtf8(decodePercent(bytes.subarray(start, nameEnd))),
      decodePercent(bytes.subarray(Math.min(nameEnd + 1, end), end)),
    );
    start = end + 1;
  }
  return fields;
}

function decodePercent(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const decoded = new Uint8Array(bytes.length);
  let length = 0;
  for (let index = 0; index < bytes.length; index++) {
    const hex = String.fromCharCode(bytes[index + 1], bytes[index + 2]);
    if (bytes[index] === PERCENT_BYTE && /^[0-9a-fA-F]{2}$/.test(hex)) {
      decoded[length++] = parseInt(hex, 16);
      index += 2;
    } else {
      decoded[length++] = bytes[index] === PLUS_BYTE ? SPACE_BYTE : bytes[index];
    }
  }
  return decoded.slice(0, length);
}
