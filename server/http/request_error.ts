/** Reports that a request was rejected and nothing was stored. The message is for the learner. */
export class RequestError extends Error {
  override name = "RequestError";
  constructor(
    readonly status: 400 | 403 | 404 | 409 | 413 | 415 | 422 | 429 | 503,
    readonly code: string,
    message: string,
    /** Time after which the client may try again, for the Retry-After header. */
    readonly retryAfterSeconds?: number,
  ) {
    super(message);
  }
}
