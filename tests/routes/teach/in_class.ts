import { findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

const { slug } = FAKE_EXERCISE;

/** Creates a cohort with the member Ada, and with Pia, who has not joined. */
async function open(site: FakeSite) {
  const { db } = site;
  const id = await joinClass(db, "ada", {
    slug,
    solutionsOpen: "never",
    dueAt: "2020-01-20T12:00:00.000Z",
  });
  await importRoster(db, id, [{ name: "Müller, Pia", email: "pia@uni.example" }], "owner");
  await confirmClaims(db, id);
  const signIn = async (role: "owner" | "assistant") => {
    const headers = await createVisitorHeaders(site, role);
    return async (path: string, fields?: Record<string, string>) => {
      const url = `/teach/cohorts/${id}${path}`;
      const body = fields && await fillForm(site.get, url, fields, headers);
      const response =
        await (fields ? site.post(url, { headers, body }) : site.get(url, { headers }));
      return {
        status: response.status,
        html: await response.text(),
        to: response.headers.get("location"),
      };
    };
  };
  const join = async (name: string) => {
    await insertLearnerIfMissing(db, { id: name, name, createdAt: "" });
    await joinCohort(db, (await findCohort(db, id))!.join_code, name);
    await confirmClaims(db, id);
  };
  const passOn = async (day: number) => {
    const [id, createdAt] = [`s${day}`, `2020-01-${day}T10:00:00.000Z`];
    await enqueueSubmission(db, {
      id,
      learnerId: "ada",
      learnerName: "",
      slug,
      source: "",
      createdAt,
    });
    await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    await storeVerdict(db, id, "w", { verdict: "passed", score: 100, json: "{}", createdAt });
  };
  const unread = async (name: string) =>
    (await listUnreadNotifications(db, name)).map(({ text }) => text).join();
  return { site, db, id, ask: await signIn("owner"), signIn, join, passOn, unread };
}

export function inClass(body: (cohort: Awaited<ReturnType<typeof open>>) => Promise<void>) {
  return withFakeSite(async (site) => await body(await open(site)));
}
