import type { Database } from "@/server/db/schema.ts";
import { formatId, newId, parseId } from "../new_id.ts";
import { readEventLoopDelayMs } from "./event_loop_delay.ts";

/** The moment at which a submission arrived. It decides whether the submission is late. */
export interface Arrival {
  /** Id for the submission. It is created at the same moment, so ids sort by arrival. */
  readonly id: string;
  /** Milliseconds since 1970. */
  readonly atMs: number;
  /** An earlier time, if the site was too busy to read the submission when a minute ended. */
  readonly creditedAtMs?: number;
}

const MINUTE_MS = 60_000;
/** Maximum delay of the site that counts in a learner's favor. */
export const CREDIT_MS_MAX = 10_000;

let lastArrivalMs = 0;

/**
 * Returns the arrival of a submission whose last byte has just been read. That byte may have waited
 * for the event loop, which matters only at the end of a minute, since all deadlines are there.
 */
export function stampArrival(): Arrival {
  const arrival = { id: newId(), atMs: Date.now() };
  const delayMs = Math.min(Math.floor(readEventLoopDelayMs()), CREDIT_MS_MAX);
  // Keep the order of arrivals, since a standing finds its submission by the time.
  const creditedAtMs = Math.max(arrival.atMs - delayMs, lastArrivalMs + 1);
  const isCredited = creditedAtMs < arrival.atMs - arrival.atMs % MINUTE_MS;
  lastArrivalMs = isCredited ? creditedAtMs : arrival.atMs;
  return isCredited ? { ...arrival, creditedAtMs } : arrival;
}

/** Returns the time that counts. It never moves back to before the learner opened the solution. */
export async function chooseSubmissionTime(
  db: Database,
  { learnerId, slug }: { readonly learnerId: string; readonly slug: string },
  { atMs, creditedAtMs }: Arrival,
): Promise<number> {
  if (creditedAtMs === undefined) return atMs;
  const opening = await db.selectFrom("solution_openings")
    .where("learner_id", "=", learnerId)
    .where("slug", "=", slug)
    .where("opened_at", ">=", new Date(creditedAtMs).toISOString())
    .select("opened_at")
    .executeTakeFirst();
  return opening === undefined ? creditedAtMs : atMs;
}

/**
 * Returns the id under which to store a submission. If the learner's last attempt is from the future,
 * the clock has been set back since. The new attempt must still be listed as the newest.
 */
export async function chooseSubmissionId(
  db: Database,
  { learnerId, slug }: { readonly learnerId: string; readonly slug: string },
  arrival: Arrival,
): Promise<string> {
  const last = await db.selectFrom("submissions")
    .where("learner_id", "=", learnerId)
    .where("slug", "=", slug)
    .orderBy("id", "desc")
    .limit(1)
    .select("id")
    .executeTakeFirst();
  if (last === undefined || last.id < arrival.id) return arrival.id;
  const { ms, place } = parseId(last.id);
  return ms > Date.now() ? formatId(ms, place + 1) : arrival.id;
}
