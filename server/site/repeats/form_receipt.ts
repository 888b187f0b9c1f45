/**
 * Tells the repeat of a form from a deliberate second use, as after the Back button. The answer to
 * a form leaves a receipt in a cookie. If a browser sends that receipt with another form, it has seen
 * the answer and moved on, so the site forgets the first form.
 */
import type { Context } from "fresh";
import { createCookieJar } from "@/server/http/cookies.ts";
import type { State } from "../state.ts";
import { KEY_LIFETIME_MS } from "./keyed_request.ts";
import type { RowId } from "./request_keys.ts";

const RECEIPT_COOKIE = "last-form";

/** Returns the row of the last form whose answer reached this browser. */
export function readReceipt({ req, state }: Context<State>): RowId | undefined {
  const value = createCookieJar(state.services.clientInfo.isSecure).read(req, RECEIPT_COOKIE);
  const match = /^([\w-]+)\.([\w-]+)$/.exec(value ?? "");
  return match === null ? undefined : { keyHash: match[1], credentialHash: match[2] };
}

/** Returns the Set-Cookie header with the receipt for a form. */
export function createReceipt({ req, state }: Context<State>, row: RowId): string {
  const cookie = { value: `${row.keyHash}.${row.credentialHash}`, maxAge: KEY_LIFETIME_MS / 1000 };
  return createCookieJar(state.services.clientInfo.isSecure)
    .createSetCookieHeader(req, RECEIPT_COOKIE, cookie);
}
