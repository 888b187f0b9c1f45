import type { AuthError } from "./accounts.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { AccountContext } from "./account_context.ts";

/** Returns the client's IP address, for rate limits on sign-ins. */
export function readClientAddress({ req, info, state }: AccountContext): string {
  return state.services.clientInfo.readIpAddress(req, info.remoteAddr);
}

export function statusOfAuthError({ retryAfterSeconds }: AuthError): number {
  return retryAfterSeconds === undefined ? 422 : 429;
}

export function headersOfAuthError({ retryAfterSeconds }: AuthError): Record<string, string> {
  return retryAfterSeconds === undefined ? {} : { "Retry-After": String(retryAfterSeconds) };
}

/** Converts a sign-in error to an error that API routes can throw. */
export function toRequestError({ message, retryAfterSeconds }: AuthError): RequestError {
  return retryAfterSeconds === undefined
    ? new RequestError(422, "denied", message)
    : new RequestError(429, "too-often", message, retryAfterSeconds);
}

/**
 * Limits sign-in attempts from one address.
 *
 * @throws RequestError if there were too many.
 */
export async function limitSignInAttempts(ctx: AccountContext): Promise<void> {
  const authError = await ctx.state.services.accounts.countAttempt(readClientAddress(ctx));
  if (authError !== undefined) throw toRequestError(authError);
}
