import { openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { createVisitor, SITE, type Visitor } from "@/tests/routes/repeats/visitor.ts";
import type { TestSite } from "@/tests/server/start_site.ts";
import { SLUG } from "./large_class.ts";
import type { Scene, Step } from "./staff_steps.ts";
import { type Waits, watchWaits } from "./watch_waits.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";

export interface StepWaits extends Waits {
  readonly step: string;
}

/** Settings of the site: only staff work uses its time, and the other visitor is never refused. */
export const SITE_SETTINGS = { GRADERS: "0", SUBMISSIONS_PER_MINUTE: "100000" };

/** Takes each step as the owner, and yields the waits that it causes for another visitor. */
export async function* walkStaffRoutes(
  site: TestSite,
  steps: readonly Step[],
): AsyncGenerator<StepWaits> {
  const [owner, visitor] = [connectVisitor(site), connectVisitor(site)];
  const token = await createInstructorToken(site.dataDir);
  await owner.press("/teach/open", "form:has([name=token])", { token });
  // The first requests compile code, and make the visitor a learner.
  await watchWaits(site.pid, visitor, () => Promise.resolve());
  await using db = await openDatabase(site.dataDir);
  const scene = { db, owner, ...await readIds(db) };
  for (const [step, run] of steps) {
    yield { step, ...await watchWaits(site.pid, visitor, () => run(scene)) };
  }
}

/** Returns a visitor whose requests throw if the site fails or refuses a form. */
function connectVisitor({ url }: TestSite): Visitor {
  return createVisitor(async (request) => {
    const { method, headers } = request;
    if (headers.has("origin")) headers.set("origin", url);
    const body = request.body && await request.blob();
    const init = { method, headers, body, redirect: "manual" } as const;
    const response = await fetch(request.url.replace(SITE, url), init);
    if (response.status < (method === "GET" ? 500 : 400)) return response;
    throw new Error(`${method} ${request.url} has status ${response.status}`);
  });
}

async function readIds(db: Database): Promise<Omit<Scene, "db" | "owner">> {
  const cohort = await db.selectFrom("cohorts").select("id").executeTakeFirstOrThrow();
  const passed = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("slug", "=", SLUG).where("verdict", "=", "passed")
    .select(["id", "learner_id"]).limit(2).execute();
  const submissionIds = passed.map(({ id }) => id);
  return { cohortId: cohort.id, learnerId: passed[0].learner_id, submissionIds };
}
