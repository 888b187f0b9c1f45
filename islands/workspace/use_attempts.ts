import { useEffect, useState } from "preact/hooks";
import type { AttemptSummary } from "@/components/AttemptList.tsx";
import { listAttempts, type ListedAttempt } from "./api_client.ts";

const POLL_MS = 5_000;

export interface Attempt extends AttemptSummary {
  /** True if a check has failed, and the verdict is still to come. */
  readonly isFailing?: boolean;
}

/**
 * Keeps the learner's attempts, newest first, in whatever order their verdicts arrive. Polls for
 * those that no event stream follows.
 */
export function useAttempts(
  slug: string,
  initial: readonly Attempt[],
  isFollowed: (id: string) => boolean,
) {
  const [attempts, setAttempts] = useState(initial);
  const update = (news: readonly Attempt[]) => setAttempts((known) => merge(known, news));
  const refresh = () => listAttempts(slug).then((all) => update(all.map(toAttempt)), () => {});
  const needsPolling = attempts.some((each) => isWaiting(each) && !isFollowed(each.id));
  useEffect(() => {
    if (!needsPolling) return;
    const timer = setInterval(() => document.hidden || refresh(), POLL_MS);
    return () => clearInterval(timer);
  }, [needsPolling]);
  return { attempts, update, refresh };
}

export function isWaiting({ standing }: Attempt): boolean {
  return standing === "queued" || standing === "running";
}

export function toAttempt(
  { id, language, createdAt, state, verdict, comments }: ListedAttempt,
): Attempt {
  const standing = verdict?.verdict ?? (state === "queued" ? state : "running");
  return { id, language, createdAt, standing, score: verdict?.score ?? null, comments };
}

/** A late response removes neither an attempt nor a verdict. Ids ascend with time. */
function merge(known: readonly Attempt[], news: readonly Attempt[]): Attempt[] {
  const byId = new Map(known.map((attempt) => [attempt.id, attempt]));
  for (const attempt of news) {
    const before = byId.get(attempt.id);
    if (before === undefined || !isWaiting(attempt)) byId.set(attempt.id, attempt);
    else if (isWaiting(before)) byId.set(attempt.id, { ...before, ...attempt });
  }
  return [...byId.values()].sort((a, b) => a.id < b.id ? 1 : -1);
}
