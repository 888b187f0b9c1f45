import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

export const SLUG = FAKE_EXERCISE.slug;
export const ADA = "ada@uni.example";
export const PASSWORD = "correct horse battery";
export const SETTINGS = {
  name: "Autumn",
  timeZone: "UTC",
  lateRule: "percent",
  latePercent: 10,
  hiddenNames: "all",
  solutionsOpen: "due",
} as const;
export const EXTEND = { action: "extend", deed: "save", reason: "Ill" };

/** Returns noon of a day in January 2020. The exercise is due on the tenth. */
export const on = (day: number) => `2020-01-${day}T12:00:00.000Z`;

function readCookies(response: Response): string {
  return response.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
}

/** A cohort, with what its instructor and its learners can do. */
export class Course {
  constructor(
    readonly site: FakeSite,
    readonly id: string,
    readonly code: string,
    readonly cookie: string,
  ) {}

  async read(path: string, cookie = this.cookie): Promise<string> {
    return await (await this.site.get(this.#resolve(path), { headers: { cookie } })).text();
  }

  async send(path: string, fields: Record<string, string>, cookie = this.cookie) {
    const [url, headers] = [this.#resolve(path), { cookie }];
    const body = await fillForm(this.site.get, url, fields, headers);
    const response = await this.site.post(url, { headers, body });
    return { status: response.status, html: await response.text(), cookie: readCookies(response) };
  }

  #resolve(path: string): string {
    return path.startsWith("/") ? path : `/teach/cohorts/${this.id}/${path}`;
  }

  /** Signs up with the join code, and leaves the claim open. Each name has its own password. */
  async claim(name: string, email = `${name.replaceAll(" ", ".")}@home.example`) {
    const fields = { code: this.code, name, email, password: PASSWORD + name };
    const { cookie } = await this.send("/account/sign-up", fields, "");
    const { id } = await this.site.db.selectFrom("learners").where("name", "=", name).select("id")
      .executeTakeFirstOrThrow();
    return { id, cookie };
  }

  /** Signs up, and lets staff settle the claim. */
  async join(name: string, email?: string) {
    const account = await this.claim(name, email);
    await confirmClaims(this.site.db, this.id);
    return account;
  }

  /** Imports a person, and returns the id of their entry. */
  async list(name: string, email: string | null): Promise<string> {
    await importRoster(this.site.db, this.id, [{ name, email }], "eve");
    return (await listRoster(this.site.db, this.id)).find((entry) => entry.name === name)!.id;
  }

  async extend(days: number, ...ids: string[]): Promise<void> {
    const people = Object.fromEntries(ids.map((id) => [`learner-${id}`, "on"]));
    const { status } = await this.send("people/actions", { ...people, ...EXTEND, days: `${days}` });
    assert.equal(status, 303);
  }

  async pass(learnerId: string, created_at: string): Promise<void> {
    const { db } = this.site;
    const id = `${created_at} ${learnerId}`;
    const submission = { id, learner_id: learnerId, slug: SLUG, source: "", created_at };
    await db.insertInto("submissions").values({ ...submission, state: "done", turn: 0, deaths: 0 })
      .execute();
    await db.insertInto("verdicts")
      .values({ submission_id: id, verdict: "passed", score: 100, json: "{}", created_at })
      .execute();
    await refreshStandings(db, { learnerId });
  }

  /** Returns each member's own name, score and due time. */
  async grades() {
    return (await listGrades(this.site.db, this.id))
      .map(({ learnerName, score, dueAt }) => [learnerName, score, dueAt]);
  }

  /** Returns each person's name on the roster, and that of their account. */
  async people() {
    return (await listPeople(this.site.db, this.id))
      .map(({ name, member }) => [name, member?.name]);
  }
}

export async function inCourse(body: (course: Course) => Promise<void>): Promise<void> {
  await withFakeSite(async (site) => {
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const id = await createCohort(site.db, SETTINGS, { actorId: "eve", slugs: [] });
    const exercise = { cohort_id: id, slug: SLUG, opens_at: null, due_at: on(10) };
    await setCohortExercise(site.db, exercise, "eve");
    const { join_code } = (await findCohort(site.db, id))!;
    await body(new Course(site, id, join_code, readCookies(signedIn)));
  });
}
