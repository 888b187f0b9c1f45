import assert from "node:assert/strict";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { createDraft } from "@/lib/draft.ts";
import { encodeSharedRun } from "@/lib/share_link.ts";
import { formatUtcDate } from "@/server/practice/daily_task.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";
import { findSubmission } from "@/server/submissions/submissions.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { saveDraft } from "./account_cases.ts";
import { type RepeatCases, type Scene, slug } from "./scene.ts";
import { SITE, type Visitor } from "./visitor.ts";

export const PROGRAM = { slug, source: "let a = 1;" };
const DRAFT = createDraft({ writer: "page", counter: 1, text: "let a;" });
const DAILY_TASK = `/api/break/day/${formatUtcDate()}`;

export const LEARNER_CASES: RepeatCases = {
  "POST /api/submissions, by a script": ({ ada }) => () =>
    ada.send("POST", "/api/submissions", PROGRAM),
  "POST /api/submissions, as a first write": ({ guest }) => () =>
    guest.send("POST", "/api/submissions", PROGRAM),
  "POST /api/submissions, by a form": ({ ada }) => () =>
    ada.press(`/exercises/${slug}`, "form[action='/api/submissions']", PROGRAM),
  "PUT /api/exercises/:slug/draft": ({ ada }) => () => saveDraft(ada),
  "PUT /api/exercises/:slug/draft, as a first write": ({ guest }) => () => saveDraft(guest),
  "PUT /api/drafts": ({ ada }) => () => ada.send("PUT", `/api/drafts?name=${slug}`, DRAFT),
  "PUT /api/drafts, as a first write": ({ guest }) => () =>
    guest.send("PUT", "/api/drafts?name=answer/summary/why", DRAFT),
  "POST /api/exercises/:slug/hints, by a script": ({ guest }) => () =>
    guest.send("POST", `/api/exercises/${slug}/hints`, { number: 1 }),
  "POST /api/exercises/:slug/hints, by a form": ({ ada }) => () =>
    ada.press(`/exercises/${slug}`, "form[action$='/hints']"),
  "POST /api/progress": ({ ada }) => () =>
    ada.send("POST", "/api/progress", { "reading|read|flp": [0, 1, "true"] }),
  "POST /api/submissions/:id/hint": async (scene) => {
    const id = await storeAttempt(scene, "failed");
    await scene.db.updateTable("mistakes").set({ state: "done", family: "a", does: "b" }).execute();
    return () => scene.ada.send("POST", `/api/submissions/${id}/hint`, {});
  },
  "POST /api/submissions/:id/plays": async (scene) => {
    const id = await storeAttempt(scene, "failed");
    return () => scene.ada.send("POST", `/api/submissions/${id}/plays`, { check: "order" });
  },
  "POST /exercises/:slug/solution": async (scene) => {
    await scene.db.updateTable("cohorts").set({ solutions_open: "due" }).execute();
    await storeAttempt(scene, "failed");
    return () => scene.ada.press(`/exercises/${slug}/solution`, "Open the solution");
  },
  "POST /api/shares": ({ guest }) => () => shareRun(guest),
  "POST /api/shares/:id/plays": async ({ guest, ada, db }) => {
    await db.deleteFrom("cohort_exercises").execute();
    const { id } = await shareRun(guest, { program: PROGRAM.source });
    return () => ada.send("POST", `/api/shares/${id}/plays`, {});
  },
  "POST /t/:id": async ({ ada }) => {
    const { url } = await shareRun(ada);
    return () => ada.press("/account/links", `form[action='${url}']`);
  },
  "POST /progress/core": async (scene) => {
    await storeAttempt(scene, "passed");
    return () => scene.ada.press("/progress/core", "Create a link");
  },
  "POST /api/break/:task": ({ guest }) => () =>
    guest.send("POST", "/api/break/two-leaders-one-term", { actions: "160t5" }),
  "POST /api/break/day/:date": async ({ guest }) => {
    const { run } = await (await guest.browser.fetch(`${SITE}${DAILY_TASK}/solution`)).json();
    return () => guest.send("POST", DAILY_TASK, { actions: run });
  },
  "POST /api/break/day/:date/calls": ({ guest }) => () =>
    guest.send("POST", `${DAILY_TASK}/calls`, { actions: "", untilMs: 100 }),
  "POST /find/:slug/:number": async ({ guest }) => {
    const group = (await listMistakeGroups()).find(({ slug }) => slug === "line-by-line")!;
    const line = String(group.tasks[0].lines[0]);
    return () => guest.press("/find/line-by-line/1", "Check my answer", { line });
  },
};

/** Stores a graded submission of Ada, and returns its id. */
export async function storeAttempt(
  { db, grading, ada }: Scene,
  verdict: "passed" | "failed",
): Promise<string> {
  const failed = verdict === "failed" ? ["order"] : [];
  const id = await storeGraded(db, { learnerId: ada.id, slug, verdict, failed });
  const { source, created_at, json } = (await findSubmission(db, id))!;
  grading.all.push({
    ...{ id, learnerId: ada.id, learnerName: "Ada", slug, source, createdAt: created_at },
    ...{ language: "typescript", state: "done", verdict: JSON.parse(json!) },
  });
  return id;
}

export async function shareRun(visitor: Visitor, fields = {}) {
  const recorded = createTestCounterexample([createTestEvent(1, { payload: "election" })]);
  const counterexample = { ...recorded, trace: { ...recorded.trace, slug }, check: "order" };
  const shared = await encodeSharedRun({ promise: "A.", message: "B.", counterexample });
  const response = await visitor.send("POST", "/api/shares", { shared, ...fields });
  assert.equal(response.status, 201);
  return await response.json() as { id: string; url: string };
}
