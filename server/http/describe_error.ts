import { HttpError } from "fresh";
import { hasNullCharacterError } from "@/server/db/database_error.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";

/** Refuses a request's method, and lists those that its address supports (RFC 9110, section 15.5.6). */
export class MethodError extends HttpError {
  constructor(readonly allowedMethods: readonly string[]) {
    super(405, "");
  }
}

/** Returns the status code for an error. */
export function statusOfError(error: unknown): number {
  if (error instanceof HttpError || isErrorForUser(error)) return error.status;
  if (hasNullCharacterError(error)) return 400;
  return findStorageFault(error) === undefined ? 500 : 503;
}

/** Returns true for errors whose message and status are meant for the user. */
function isErrorForUser(
  error: unknown,
): error is Error & { status: number; code: string; retryAfterSeconds?: number } {
  return error instanceof Error && error.name === "RequestError";
}

/** Returns extra headers for an error response: Allow, Retry-After or WWW-Authenticate. */
export function headersOfError(error: unknown): Record<string, string> {
  if (error instanceof MethodError) return { "Allow": error.allowedMethods.join(", ") };
  if (statusOfError(error) === 401) return { "WWW-Authenticate": "Bearer" };
  const retryAfterSeconds = isErrorForUser(error) ? error.retryAfterSeconds : undefined;
  return retryAfterSeconds === undefined ? {} : { "Retry-After": String(retryAfterSeconds) };
}

const CODES_BY_STATUS: Record<number, string> = {
  400: "bad-request",
  401: "unauthorized",
  403: "forbidden",
  404: "not-found",
  405: "method-not-allowed",
  408: "too-slow",
  413: "too-large",
  415: "unsupported-media-type",
  503: "cannot-store",
};

export function codeOfError(error: unknown, status: number): string {
  return isErrorForUser(error) ? error.code : CODES_BY_STATUS[status] ?? "internal-error";
}

const MESSAGES_BY_STATUS: Record<number, string> = {
  403: "You do not have access to this page, or the request came from another site.",
  404: "There is no page at this address. The link may be old or incomplete.",
  405: "This address does not support that HTTP method.",
  503: "The server cannot store data at the moment. Try again in a few minutes.",
};

/** Returns the message for the visitor. Details of internal errors only go to the log. */
export function messageOfError(error: unknown, status: number): string {
  if (hasNullCharacterError(error)) return "The text contains a null character. Remove it.";
  const isForVisitors = status < 500 || isErrorForUser(error);
  if (error instanceof Error && isForVisitors && error.message !== "") return error.message;
  return MESSAGES_BY_STATUS[status] ??
    "The server had an error. Your stored data is safe.";
}
