import { SHARED_RUN_BYTES_MAX } from "@/engine/counterexamples/events_shown.ts";
import type { Counterexample } from "@/engine/types.ts";
import type { LanguageName } from "@/languages/languages.ts";

/** Data in a link to a counterexample. Only a short link can have the program. */
export interface SharedRun {
  /** The property that the check tests, as a sentence. `message` says how the run broke it. */
  readonly promise: string;
  readonly message: string;
  readonly counterexample: Counterexample;
  /** Language of the program. Default: TypeScript. */
  readonly language?: LanguageName;
}

/** Encodes a counterexample as a URL fragment, without its program. */
export function encodeSharedRun(shared: SharedRun): Promise<string> {
  return packSharedRun(removeProgram(shared));
}

export function removeProgram(shared: SharedRun): SharedRun {
  return {
    ...shared,
    counterexample: { ...shared.counterexample, program: "", output: undefined },
  };
}

/** Packs all of a run: JSON, deflated, in base64url. */
export async function packSharedRun(shared: SharedRun): Promise<string> {
  const bytes = await transformBytes(
    new TextEncoder().encode(JSON.stringify(shared)),
    new CompressionStream("deflate-raw"),
  );
  // `toBase64` needs newer browsers than the site does.
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""))
    .replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

/** Unpacks a fragment into unvalidated data. Returns undefined if it is not packed correctly. */
export async function unpackSharedRun(fragment: string): Promise<unknown> {
  try {
    const base64 = fragment.replace(/^#/, "").replaceAll("-", "+").replaceAll("_", "/");
    const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
    const text = new TextDecoder("utf-8", { fatal: true })
      .decode(await transformBytes(bytes, new DecompressionStream("deflate-raw")));
    return JSON.parse(text);
  } catch {
    // The link is truncated, mistyped or something else.
    return undefined;
  }
}

async function transformBytes(
  bytes: Uint8Array<ArrayBuffer>,
  transform: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  // Before version 27, Safari cannot read a stream with `for await`.
  const reader = new Blob([bytes]).stream().pipeThrough(transform).getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const chunk = part.value;
    length += chunk.length;
    // A short fragment can decompress to gigabytes.
    if (length > SHARED_RUN_BYTES_MAX) {
      await reader.cancel();
      throw new RangeError(`Cannot read more than ${SHARED_RUN_BYTES_MAX} bytes`);
    }
    chunks.push(chunk);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}
