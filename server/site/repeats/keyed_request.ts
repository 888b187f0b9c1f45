import { createHash, createHmac } from "node:crypto";
import { type Context, HttpError } from "fresh";
import { FORM_KEY_FIELD } from "@/lib/form_key.ts";
import { OWNER_PARAMETER } from "@/lib/page_owner.ts";
import { BODY_BYTES_MAX, peekAtBody, readMediaType } from "@/server/http/read_body.ts";
import type { State } from "../state.ts";
import { readCredential } from "./sender.ts";

/** A request with a key. The hashes are those of `RequestKeyTable`. */
export interface KeyedRequest {
  /** True if the key came in a form's field, and not in the header. */
  readonly isForm: boolean;
  readonly lifetimeMs: number;
  readonly keyHash: string;
  readonly credentialHash: string;
  readonly senderHash: string;
  readonly contentHash: string;
  /** Encrypts the answer. It follows from the key and the content, and is never stored. */
  readonly secret: Uint8Array;
}

export const KEY_LIFETIME_MS = 24 * 3600_000;
/** A PUT does no harm if it runs again. So the keys of many draft saves never push out a submission's. */
const PUT_KEY_LIFETIME_MS = 3600_000;
const KEY_HEADER = "Idempotency-Key";
const KEY_LENGTH_MAX = 255;
/** Bytes of a staff member's body that are compared. A longer upload streams to its route. */
const STAFF_BYTES_MAX = 4 * 1024 * 1024;
/** Room for boundaries, whose length may differ between two sends of a multipart form. */
const BOUNDARY_BYTES = 16 * 1024;
/** Length of a stored hash: 132 bits in base64. */
const HASH_LENGTH = 22;

const KEY_PATTERNS_BY_TYPE = new Map([
  ["application/x-www-form-urlencoded", new RegExp(`(?:^|&)${FORM_KEY_FIELD}=(\\w+)`)],
  ["multipart/form-data", new RegExp(`; name="${FORM_KEY_FIELD}"\r\n\r\n(\\w+)`)],
]);

/**
 * Reads the key and the content of a request. Returns undefined if it has no key.
 *
 * @throws HttpError if the header is invalid, or the body does not arrive.
 */
export async function readKeyedRequest(ctx: Context<State>): Promise<KeyedRequest | undefined> {
  const headerKey = readHeaderKey(ctx.req);
  const fieldPattern = KEY_PATTERNS_BY_TYPE.get(readMediaType(ctx.req));
  if (headerKey === undefined && fieldPattern === undefined) return undefined;
  const body = await readComparedBody(ctx);
  const key = headerKey ?? fieldPattern?.exec(body)?.[1];
  if (key === undefined) return undefined;

  const isForm = headerKey === undefined;
  const content = hashContent(ctx, body);
  const credential = readCredential(ctx);
  const derive = (text: string) => createHmac("sha256", key).update(text).digest();
  const hash = (text: string) => derive(text).toString("base64url").slice(0, HASH_LENGTH);
  return {
    isForm,
    lifetimeMs: ctx.req.method === "PUT" ? PUT_KEY_LIFETIME_MS : KEY_LIFETIME_MS,
    // A form keeps its key when it is edited, so other content makes it another request.
    keyHash: hash(isForm ? `form ${content}` : "header"),
    credentialHash: hash(`credential ${credential}`),
    senderHash: hash(`sender ${ctx.state.learner?.id ?? credential}`),
    contentHash: hash(`content ${content}`),
    secret: derive(`secret ${content}`),
  };
}

function readHeaderKey(request: Request): string | undefined {
  const key = request.headers.get(KEY_HEADER)?.replace(/^"(.*)"$/, "$1");
  if (key === undefined || (key.length > 0 && key.length <= KEY_LENGTH_MAX)) return key;
  throw new HttpError(400, `${KEY_HEADER} must have 1 to ${KEY_LENGTH_MAX} characters.`);
}

/** Returns the body with one character for each byte, without the boundaries of a multipart form. */
async function readComparedBody({ req, state }: Context<State>): Promise<string> {
  const bytesMax = state.isStaff ? STAFF_BYTES_MAX : BODY_BYTES_MAX;
  const bytes = await peekAtBody(req, bytesMax);
  const [, boundary] = /boundary="?([^";]{1,70})/i.exec(req.headers.get("content-type") ?? "") ??
    [];
  const text = bytes.toString("latin1");
  const body = boundary === undefined ? text : text.replaceAll(`--${boundary}`, "--");
  // Reading stopped at the end of some chunk, so cut at a place that does not depend on that.
  return bytes.length > bytesMax ? body.slice(0, bytesMax - BOUNDARY_BYTES) : body;
}

function hashContent({ req, url }: Context<State>, body: string): string {
  const query = new URLSearchParams(url.search);
  // A script adds this parameter, and may have loaded between two sends.
  query.delete(OWNER_PARAMETER);
  return createHash("sha256").update(`${req.method} ${url.pathname}?${query}\n`)
    .update(body, "latin1").digest("hex");
}
