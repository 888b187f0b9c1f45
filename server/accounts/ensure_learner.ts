import type { Learner } from "@/server/learners/request_context.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import { readClientAddress } from "./auth_errors.ts";
import type { AccountContext } from "./account_context.ts";
import { refuseStranger } from "./refuse_stranger.ts";

/**
 * Returns the current learner, or creates an anonymous one with its cookie.
 *
 * @throws RequestError for a stranger on a closed site, or if the client's address has created
 * too many.
 */
export async function ensureLearner(
  ctx: AccountContext,
): Promise<{ learner: Learner; headers: Headers }> {
  refuseStranger(ctx);
  const headers = new Headers();
  if (ctx.state.learner === undefined) {
    const retryAfterSeconds = await ctx.state.services.anonymousLearnerLimiter.take(
      readClientAddress(ctx),
    );
    // The error code calls anonymous learners newcomers. API clients may depend on it, so it stays.
    if (retryAfterSeconds > 0) {
      throw new RequestError(
        429,
        "too-many-newcomers",
        describeLearnerLimit(retryAfterSeconds),
        retryAfterSeconds,
      );
    }
    const { learner, cookie } = await ctx.state.services.sessions.newLearner(ctx.req);
    headers.append("Set-Cookie", cookie);
    ctx.state.learner = learner;
  }
  return { learner: ctx.state.learner, headers };
}

function describeLearnerLimit(retryAfterSeconds: number): string {
  return "Too many new visitors from your network: " +
    `try again ${formatRetryDelay(retryAfterSeconds)}, or sign in.`;
}
