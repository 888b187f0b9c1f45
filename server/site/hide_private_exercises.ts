import type { Middleware } from "fresh";
import { getActiveBuild } from "@/server/assets/active_build.ts";
import { findPersonId } from "@/server/classes/cohort_staff.ts";
import { listOpenedExercises } from "@/server/classes/list_opened_exercises.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import { createUnknownExerciseError } from "@/server/submissions/grading_service.ts";
import type { Services, State } from "./state.ts";

/**
 * Gives a request services that lack the private exercises which its visitor may not see, with their
 * submissions and shared links. So each route treats such an exercise as one that does not exist.
 */
export const hidePrivateExercises: Middleware<State> = async (ctx) => {
  const { state } = ctx;
  const { privateSlugs } = getActiveBuild();
  state.openedSlugs = await listOpenedSlugs(state, privateSlugs);
  // A platform vouches for the person only within these routes, so they check `isPrivate` themselves.
  if (ctx.route === "/lti/launch" || ctx.route === "/lti/links") return await ctx.next();
  state.services = restrictServices(state.services, privateSlugs, state.openedSlugs);
  return await ctx.next();
};

async function listOpenedSlugs(state: State, privateSlugs: readonly string[]): Promise<string[]> {
  const { learner, studentView, services: { db } } = state;
  if (learner === undefined) return [];
  const opened = await listOpenedExercises(db, learner.id, privateSlugs);
  if (studentView === undefined) return opened;
  // A test student sees no more than its staff member, who may study elsewhere.
  return await listOpenedExercises(db, (await findPersonId(state))!, opened);
}

function restrictServices(
  services: Services,
  privateSlugs: readonly string[],
  openedSlugs: readonly string[],
): Services {
  const { grading, shares } = services;
  const isHidden = (slug: string): boolean =>
    privateSlugs.includes(slug) && !openedSlugs.includes(slug);
  // The catalog also has exercises that were copied into the clone after the build.
  const isListed = ({ slug, isPrivate }: ExerciseEntry): boolean =>
    !isPrivate || openedSlugs.includes(slug);
  return {
    ...services,
    grading: {
      ...grading,
      exercises: async () => (await grading.exercises()).filter(isListed),
      async exercise(slug) {
        const exercise = await grading.exercise(slug);
        return exercise && isListed(exercise) ? exercise : undefined;
      },
      async submission(id) {
        const submission = await grading.submission(id);
        return submission && !isHidden(submission.slug) ? submission : undefined;
      },
      async submit(learnerId, slug, source, options) {
        if (isHidden(slug)) throw createUnknownExerciseError(slug);
        return await grading.submit(learnerId, slug, source, options);
      },
      async saveDraft(learnerId, slug, draft) {
        if (isHidden(slug)) throw createUnknownExerciseError(slug);
        return await grading.saveDraft(learnerId, slug, draft);
      },
      async mergeDraft(key, sent) {
        if (isHidden(key.slug)) throw createUnknownExerciseError(key.slug);
        return await grading.mergeDraft(key, sent);
      },
    },
    shares: {
      ...shares,
      async find(id) {
        const share = await shares.find(id);
        return share && !isHidden(share.slug) ? share : undefined;
      },
    },
  };
}
