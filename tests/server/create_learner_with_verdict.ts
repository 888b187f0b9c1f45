import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import type { FakeSite } from "./with_fake_site.ts";

/** Creates a learner with a submission that got this verdict, and returns the learner's cookie. */
export async function createLearnerWithVerdict(
  { post, db }: FakeSite,
  { slug, verdict }: { readonly slug: string; readonly verdict: VerdictKind },
): Promise<string> {
  const body = JSON.stringify({ slug, source: "let mine = 1;\n" });
  const headers = { "content-type": "application/json" };
  const response = await post("/api/submissions", { body, headers });
  const cookie = response.headers.get("set-cookie")!.split(";")[0];
  const learnerId = decodeURIComponent(cookie).match(/learner:([\w-]+)/)![1];
  const id = `real-${learnerId}`;
  const createdAt = "2026-11-25T00:00:00.000Z";
  await enqueueSubmission(db, { id, learnerId, learnerName: "x", slug, source: "", createdAt });
  await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1 });
  await storeVerdict(db, id, "worker", { verdict, score: 0, json: "{}", createdAt });
  return cookie;
}
