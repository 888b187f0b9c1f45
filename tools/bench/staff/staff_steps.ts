/** What an owner does in the benchmark `staff-waits`: open every staff page, and send every form. */
import { setTimeout as sleep } from "node:timers/promises";
import { PROGRESS, SORTS } from "@/lib/matrix_view.ts";
import type { Database } from "@/server/db/schema.ts";
import { findAudience, ROUTE_ACCESS } from "@/server/site/access.ts";
import { type Fields, SITE, type Visitor } from "@/tests/routes/repeats/visitor.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";
import { SLUG } from "./large_class.ts";

/** The site, and ids of things in its class. */
export interface Scene {
  readonly db: Database;
  readonly owner: Visitor;
  readonly cohortId: string;
  readonly learnerId: string;
  readonly submissionIds: readonly string[];
}

export type Step = readonly [name: string, run: (scene: Scene) => Promise<unknown>];
type Change = (scene: Scene, name: string) => Promise<unknown>;

const CLASS = "/teach/cohorts/:id";
const POLL_MS = 200;
const SIGNATURE = { signature: "Grace Hopper" };
const MESSAGE = { title: "Exam", text: "Come at ten.", ...SIGNATURE };

/** Queries that make a page do other work. Each page is also opened without one. */
const QUERIES: Readonly<Record<string, readonly string[]>> = {
  "/teach/audit": ["person=an", "format=csv"],
  [`${CLASS}/exports/grades`]: ["format=json", "format=canvas&checkoffs=on"],
  [`${CLASS}/extensions`]: ["q=an"],
  [`${CLASS}/people`]: [
    "q=an",
    ...[...SORTS, "last_name"].map((sort) => `sort=${sort}`),
    ...PROGRESS.map((progress) => `progress=${progress}`),
  ],
  [`${CLASS}/people/actions`]: ["action=extend", "action=extend&all=on"],
  "/teach/people": ["q=an"],
  "/teach/regrade": ["cohort=:id"],
  "/teach/similar": [`cohort=:id&slug=${SLUG}`, `slug=${SLUG}&q=an`],
  "/teach/similar/pair": [`cohort=:id&slug=${SLUG}&one=:one&other=:other`],
  "/teach/submissions": ["cohort=:id", "cohort=:id&q=an", `slug=${SLUG}&verdict=failed`],
};

/** Pages for students, which the owner opens as a student of the class. */
const STUDENT_PAGES = ["/", "/exercises", `/exercises/${SLUG}`, "/progress", "/notifications"];

/** The changes, in an order in which each is possible. A name starts with the route. */
const CHANGES: readonly (readonly [name: string, run: Change])[] = [
  [`${CLASS}/announcements`, press("form:has([name=title])", MESSAGE)],
  [`${CLASS}/checkoffs/:slug/:learner`, press("Save mark", { mark: "partly", ...SIGNATURE })],
  [
    `${CLASS}/learners/:learner?exercise=:slug`,
    press("Set grade", { score: "80", reason: "Oral" }),
  ],
  [`${CLASS}/people`, press("form:has([value=code]) button")],
  [`${CLASS}/people/:person`, press("Save", { name: "Pia Ray" })],
  ["/teach/submissions/:id", press("Comment", { line: "1", text: "Why?", ...SIGNATURE })],
  ["/teach/cohorts/new", press("Create class", { name: "Spring" })],
  ["/teach/cohorts/import", importArchive],
  [`${CLASS}/people/import`, importRoster],
  [`${CLASS}/exercises`, press("Save all", toTimeFields("gcounter", { due: "2037-01-31T23:59" }))],
  [`${CLASS}/settings (late penalty)`, press("Save", { latePercent: "5" })],
  [everybody("write"), press("button[value=save]", MESSAGE)],
  [everybody("extend"), press("Give more time", { days: "2", reason: "Outage" })],
  [everybody("excuse"), press("Excuse", { "excuse-gcounter": "on", reason: "Outage" })],
  [everybody("section"), press("Set section", { "new-section": "Evening" })],
  [`${CLASS}/extensions`, press("form:has([name=remove]) button")],
  ["/teach/regrade?cohort=:id", press("Start dry run", { slug: SLUG, scope: "all" })],
  ["/teach/regrade/:id (dry run)", finishDryRun],
  ["/teach/regrade/:id (apply)", applyRegrade],
  ["/teach/regrade/:id (undo)", undoRegrade],
  [`${CLASS}/settings (archive)`, press("Archive")],
  [`${CLASS}/settings (restore)`, press("Restore")],
  ["/teach/sample", openAndRemoveSample],
];

/** Routes whose forms the benchmark does not send, and why. */
export const UNSENT_FORMS: Readonly<Record<string, string>> = {
  "/metrics": "changes nothing",
  "/teach": "dismisses one notice",
  [`${CLASS}/clock-times`]: "needs a change of the time zone rules",
  [`${CLASS}/exports`]: "needs a learning platform",
  [`${CLASS}/people/claims`]: "needs students who have just signed up",
  [`${CLASS}/people/links`]: "needs a mail server",
  "/teach/people": "changes one account",
  "/teach/people/:id": "changes one account",
  "/teach/platforms": "needs a learning platform",
};

export function listStaffRoutes(): string[] {
  return Object.keys(ROUTE_ACCESS)
    .filter((route) => !["anyone", "own", "account"].includes(findAudience(route, "GET")!));
}

/** Lists all steps. Pages come first, and again when the changes have added more to show. */
export function listSteps(): Step[] {
  const pages = listStaffRoutes()
    .flatMap((route) => [route, ...QUERIES[route]?.map((query) => `${route}?${query}`) ?? []])
    .map((path): Step => [`GET ${path}`, (scene) => open(scene, path)]);
  const changes = CHANGES.map(([name, run]): Step => [`POST ${name}`, (scene) => run(scene, name)]);
  return [...pages, ["GET a student's pages", openStudentPages], ...changes, ...pages];
}

async function fillIn(scene: Scene, name: string): Promise<string> {
  const { db, cohortId, learnerId, submissionIds: [one, other] } = scene;
  const regrade = await db.selectFrom("regrades").select("id").executeTakeFirst();
  return name.replace(/ \(.*/, "")
    .replace(/(?<=(?:submissions|show)\/):id|:one/, one).replace(":other", other)
    .replace(/(?<=teach\/people\/):id|:learner|:person/, learnerId)
    .replace(/(?<=regrade\/):id/, regrade?.id ?? "none")
    .replace(":id", cohortId).replace(":slug", SLUG);
}

async function open(scene: Scene, name: string): Promise<void> {
  const response = await scene.owner.browser.fetch(SITE + await fillIn(scene, name));
  const isEndless = name.endsWith("/events");
  for await (const _ of response.body ?? []) if (isEndless) break;
}

function press(button: string, fields?: Fields): Change {
  return async (scene, name) => await scene.owner.press(await fillIn(scene, name), button, fields);
}

function everybody(action: string): string {
  return `${CLASS}/people/actions?action=${action}&all=on`;
}

async function openStudentPages(scene: Scene): Promise<void> {
  await press("View as student")(scene, CLASS);
  for (const path of STUDENT_PAGES) await open(scene, path);
  await scene.owner.press("/exercises", "Back to teaching");
}

/** Imports the class's own roster, with a third of the students in another section. */
async function importRoster(scene: Scene, name: string): Promise<void> {
  const { owner } = scene;
  const roster = await owner.browser.visit(SITE + await fillIn(scene, `${CLASS}/people/export`));
  const text = roster.text.replaceAll("Lab 1", "Lab 4");
  const preview = await owner.press(await fillIn(scene, name), "Preview", { text });
  await owner.press(preview, "button[value=import]");
}

async function importArchive(scene: Scene, name: string): Promise<void> {
  const { db, owner } = scene;
  const file = await owner.browser.fetch(SITE + await fillIn(scene, `${CLASS}/exports/archive`));
  await owner.press(name, "Import", { archive: new File([await file.blob()], "a.truthlab.gz") });
  await waitForRow(db.selectFrom("audit").where("action", "=", "cohort.import").select("id"));
}

async function openAndRemoveSample({ db, owner }: Scene): Promise<void> {
  await owner.press("/teach", "form[action='/teach/sample']");
  const sample = await db.selectFrom("cohorts").orderBy("id", "desc").select("id")
    .executeTakeFirstOrThrow();
  await owner.press(`/teach/cohorts/${sample.id}`, "form[action*='?remove=']");
}

/** Gives every program of the dry run 50 points, since grading them would take hours. */
async function finishDryRun(scene: Scene): Promise<void> {
  const result = { verdict: "failed", score: 50 } as const;
  const json = JSON.stringify({ ...result, hashes: {}, checks: [] });
  const graded_at = new Date().toISOString();
  await scene.db.updateTable("regrade_jobs")
    .set({ ...result, json, graded_at, state: "done", change: "higher" }).execute();
  await open(scene, "/teach/regrade/:id");
}

/** Applies only the first verdicts: the site takes a few at a time, so more would add nothing. */
async function applyRegrade(scene: Scene, name: string): Promise<void> {
  const { db } = scene;
  const first = db.selectFrom("regrade_jobs").select("id").limit(200);
  await db.deleteFrom("regrade_jobs").where("id", "not in", first).execute();
  await press("Apply", { policy: "never lower", reason: "A fix" })(scene, name);
  await waitForRow(db.selectFrom("regrades").where("state", "=", "applied").select("id"));
}

async function undoRegrade(scene: Scene, name: string): Promise<void> {
  await press("Undo regrade", { reason: "Too soon" })(scene, name);
  await waitForRow(scene.db.selectFrom("regrades").where("state", "=", "undone").select("id"));
}

/** Waits for a background job, for at most half an hour. */
async function waitForRow(query: { executeTakeFirst(): Promise<unknown> }): Promise<void> {
  const signal = AbortSignal.timeout(30 * 60_000);
  while (await query.executeTakeFirst() === undefined) await sleep(POLL_MS, undefined, { signal });
}
