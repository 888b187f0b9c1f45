import { formatRetryDelay } from "@/lib/format_retry_delay.ts";

/** Error code for a request that may or may not have taken effect. */
export const OUTCOME_UNKNOWN = "outcome-unknown";

/** A failed request to the server, with a message for the learner. */
export class ApiError extends Error {
  override name = "ApiError";
  constructor(message: string, readonly status = 0, readonly code?: string) {
    super(message);
  }
}

/** Explains a response that is no success. */
export function toApiError(response: Response, body: string): ApiError {
  const message = describeRefusal(response, readError(body, "message"));
  return new ApiError(message, response.status, readError(body, "code"));
}

function describeRefusal({ status, headers }: Response, message: string | undefined): string {
  if (message !== undefined) return message;
  if (status === 401 || status === 403) {
    return "The server refuses requests from this page. Reload the page.";
  }
  if (status === 429) {
    return `Too many requests. Try again ${
      formatRetryDelay(Number(headers.get("retry-after")) || 5)
    }.`;
  }
  if (status >= 500) return "The server has a problem. Try again in a minute.";
  return `The server rejected the request (${status}).`;
}

function readError(body: string, field: "code" | "message"): string | undefined {
  try {
    const text: unknown = JSON.parse(body).error[field];
    return typeof text === "string" && text !== "" ? text : undefined;
  } catch {
    return undefined;
  }
}
