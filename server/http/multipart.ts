import { Buffer } from "node:buffer";
import { HttpError } from "fresh";
import { make } from "multipasta";

/** Receives the content of a field in pieces, which are views of the parsed chunks. */
export type FieldReceiver = (piece: Uint8Array<ArrayBuffer>) => void;

/** A parser for a multipart form (RFC 7578). Its methods throw HttpError if the form is invalid. */
export interface MultipartParser {
  write(chunk: Uint8Array<ArrayBuffer>): void;
  /** Call this after the last chunk. */
  end(): void;
}

/**
 * Maximum length of the Content-Type header. A boundary has at most 70 characters (RFC 2046, section
 * 5.1.1), and searching for a very long one is slow.
 */
const CONTENT_TYPE_LENGTH_MAX = 128;

/** Creates a parser for the body of a request. It calls `onField` at the start of each field. */
export function createMultipartParser(
  request: Request,
  onField: (name: string) => FieldReceiver,
): MultipartParser {
  const contentType = request.headers.get("content-type") ?? "";
  if (contentType.length > CONTENT_TYPE_LENGTH_MAX) rejectForm();
  let isComplete = false;
  const parser = make({
    headers: { "content-type": contentType },
    // Treat all fields as files, whose bytes are passed on unchanged.
    isFile: () => true,
    onFile({ name }) {
      const receive = onField(name);
      return (piece) => piece !== null && receive(piece as Uint8Array<ArrayBuffer>);
    },
    onField: () => {},
    onDone: () => isComplete = true,
    onError: rejectForm,
  });
  const parse = (step: () => void) => {
    try {
      if (!isComplete) step();
    } catch (error) {
      if (error instanceof HttpError) throw error;
      // The parser throws for some invalid headers, instead of calling `onError`.
      rejectForm();
    }
  };
  return {
    write: (chunk) => parse(() => parser.write(chunk)),
    end() {
      parse(parser.end);
      if (!isComplete) rejectForm();
    },
  };
}

function rejectForm(): never {
  throw new HttpError(400, "The form is invalid.");
}

/** Length that is sure to cover the boundary and headers before a file, or the boundary after it. */
const FRAME_BYTES = 1024;

/**
 * Splits the body of a form with one file so that no chunk ends in the lines around the file. The
 * parser rejects a form if a chunk ends one byte after a boundary.
 */
export async function* keepBoundariesWhole(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  let rest = new Uint8Array();
  for await (const chunk of chunks) {
    rest = Buffer.concat([rest, chunk]);
    if (rest.length < 2 * FRAME_BYTES) continue;
    yield rest.subarray(0, -FRAME_BYTES);
    rest = rest.subarray(-FRAME_BYTES);
  }
  yield rest;
}
