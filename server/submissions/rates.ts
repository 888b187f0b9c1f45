import type { RateLimit, RateLimiter } from "@/server/http/rate_limiter.ts";
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import { RequestError } from "@/server/http/request_error.ts";

/** Rate limits per learner and action. */
export interface LearnerRates {
  readonly submissions: RateLimit;
  readonly drafts: RateLimit;
  /** Replays of counterexamples. */
  readonly plays: RateLimit;
}

/**
 * Default rate limits. Submissions: ten at once, then one every six seconds, which is faster than
 * anyone reads verdicts. Drafts: saved while typing, maybe on several pages. Replays: one for each
 * alternative that a learner explores, and for each question to the debugger. The setting
 * SUBMISSIONS_PER_MINUTE sets other limits for submissions.
 */
export const DEFAULT_LEARNER_RATES: LearnerRates = {
  submissions: { burst: 10, perMinute: 10 },
  drafts: { burst: 30, perMinute: 60 },
  plays: { burst: 40, perMinute: 60 },
};

/**
 * Daily limit for submissions, as a multiple of the burst: 30 bursts of 10 are 300 submissions by
 * default. There is a limit since every submission is stored for good.
 */
const BURSTS_PER_DAY = 30;
const MINUTES_PER_DAY = 24 * 60;

export interface LearnerLimiter {
  /**
   * Counts an action against the learner's rate limit.
   *
   * @throws RequestError with status 429 if there are too many.
   */
  countAction(what: keyof LearnerRates, learnerId: string): Promise<void>;
}

export function createLearnerLimiter(limits: RateLimiter, rates: LearnerRates): LearnerLimiter {
  const submissionsPerDay = rates.submissions.burst * BURSTS_PER_DAY;
  const dailyLimit = {
    name: "submissions of a day",
    burst: submissionsPerDay,
    perMinute: submissionsPerDay / MINUTES_PER_DAY,
  };
  const countDailySubmission = async (learnerId: string) => {
    const retryAfterSeconds = await limits.take(dailyLimit, learnerId);
    if (retryAfterSeconds > 0) {
      throw new RequestError(
        429,
        "too-many",
        describeDailyLimit(submissionsPerDay, retryAfterSeconds),
        retryAfterSeconds,
      );
    }
  };
  return {
    async countAction(what, learnerId) {
      const retryAfterSeconds = await limits.take({ name: what, ...rates[what] }, learnerId);
      if (retryAfterSeconds > 0) {
        throw new RequestError(
          429,
          "too-many",
          RATE_LIMIT_MESSAGES[what](retryAfterSeconds),
          retryAfterSeconds,
        );
      }
      if (what === "submissions") await countDailySubmission(learnerId);
    },
  };
}

const RATE_LIMIT_MESSAGES: Readonly<Record<keyof LearnerRates, (seconds: number) => string>> = {
  submissions: (seconds) =>
    `Too many submissions. This one was not stored. Submit it again ${formatRetryDelay(seconds)}.`,
  plays: (seconds) => `Too many replays. Try again ${formatRetryDelay(seconds)}.`,
  drafts: (seconds) => `Too many saves. Try again ${formatRetryDelay(seconds)}.`,
};

function describeDailyLimit(burst: number, seconds: number): string {
  return `You have submitted ${burst} programs within a day. This one was not stored. ` +
    `Submit it again ${formatRetryDelay(seconds)}.`;
}
