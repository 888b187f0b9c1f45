import type { Database } from "@/server/db/schema.ts";
import { formatId, newId, parseId } from "../new_id.ts";

/** The moment at which a submission arrived. It decides whether the submission is late. */
export interface Arrival {
  /** Id for the submission. It is created at the same moment, so ids sort by arrival. */
  readonly id: string;
  /** Milliseconds since 1970. */
  readonly atMs: number;
}

/** Returns the arrival of a submission that has just been received. */
export function stampArrival(): Arrival {
  return { id: newId(), atMs: Date.now() };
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
