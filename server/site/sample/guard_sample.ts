import { type Context, HttpError } from "fresh";
import { findSampleId } from "@/server/classes/cohort_staff.ts";
import { isMadeUp } from "@/server/people/made_up_learners.ts";
import type { State } from "../state.ts";
import { isSampleClass } from "./sample_classes.ts";

/** The forms that work in a sample class. None of them changes who belongs to it. */
const WRITABLE_ROUTES = [
  "/teach/cohorts/:id/announcements",
  "/teach/cohorts/:id/checkoffs/:slug/:learner",
  "/teach/cohorts/:id/exercises",
  "/teach/cohorts/:id/extensions",
  "/teach/cohorts/:id/learners/:learner",
  "/teach/cohorts/:id/people/actions",
  "/teach/submissions/:id",
];
/** An imported archive would be a real class, and a personal link would admit a real student. */
const CLOSED_ROUTES = [
  "/teach/cohorts/:id/exports/archive",
  "/teach/cohorts/:id/people/links",
  "/teach/regrade",
];

const REFUSAL =
  "The sample class is made up, so it has no accounts, regrades or archive, and its " +
  "roster, staff and settings cannot change. Create a class of your own to try this.";

/** Keeps everybody but its instructor out of a sample class, and its students inside it. */
export async function guardSample(
  { req, route, params, state }: Context<State>,
  cohortId: string | null,
): Promise<void> {
  const { learner, services: { db } } = state;
  if (route === "/teach/people/:id" && isMadeUp(params.id)) throw new HttpError(403, REFUSAL);
  if (cohortId === null || !await isSampleClass(db, cohortId)) return;
  if (await findSampleId(db, learner!) !== cohortId) {
    throw new HttpError(404, "This sample class is not open to you.");
  }
  const isReading = req.method === "GET" || req.method === "HEAD";
  const isAllowed = isReading ? !CLOSED_ROUTES.includes(route!) : WRITABLE_ROUTES.includes(route!);
  if (!isAllowed) throw new HttpError(403, REFUSAL);
}
