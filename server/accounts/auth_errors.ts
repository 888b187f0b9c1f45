import type { AuthError } from "./accounts.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { type Place, readBrowserOwner } from "./familiar_places.ts";
import { isAuthError } from "./sign_in_limiter.ts";
import type { AccountContext } from "./account_context.ts";

/** Returns the client's IP address, for rate limits on sign-ins. */
export function readClientAddress({ req, info, state }: AccountContext): string {
  return state.services.clientInfo.readIpAddress(req, info.remoteAddr);
}

export async function readPlace(ctx: AccountContext): Promise<Place> {
  return { ipAddress: readClientAddress(ctx), owner: await readBrowserOwner(ctx) };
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

/** Runs an attempt to sign in, within the limits of the client's address. See `LimitAttempt`. */
export function limitAttempt<Result>(
  ctx: AccountContext,
  attempt: () => Promise<Result | AuthError>,
): Promise<Result | AuthError> {
  return ctx.state.services.accounts.limitAttempt({ ipAddress: readClientAddress(ctx) }, attempt);
}

/**
 * Like `limitAttempt`, for a proof that cannot be guessed, such as a passkey. A browser that has
 * signed in before has limits of its own, which others at its address cannot use up.
 */
export async function limitProof<Result>(
  ctx: AccountContext,
  attempt: () => Promise<Result | AuthError>,
): Promise<Result | AuthError> {
  const attempter = {
    ipAddress: readClientAddress(ctx),
    browserOwner: await readBrowserOwner(ctx),
  };
  return await ctx.state.services.accounts.limitAttempt(attempter, attempt);
}

/** Like `limitAttempt` or `limitProof`, but throws its errors as RequestError. */
export async function limitAttemptOrThrow<Result>(
  ctx: AccountContext,
  attempt: () => Promise<Result | AuthError>,
  limit: typeof limitAttempt = limitAttempt,
): Promise<Result> {
  const result = await limit(ctx, attempt);
  if (isAuthError(result)) throw toRequestError(result);
  return result;
}
