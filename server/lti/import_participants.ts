import { readCourseRole } from "./claims.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { listCourses } from "./courses.ts";
import { findPlatformById } from "./platforms.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { convertPlatformErrors, type LtiContext, platformsOf } from "./platform_context.ts";

/**
 * Adds the students of the cohort's courses to its roster.
 *
 * @returns the number of new people.
 * @throws HttpError if a platform does not answer.
 */
export async function importParticipants(
  ctx: LtiContext,
  cohortId: string,
): Promise<number> {
  const { services } = platformsOf(ctx);
  const { db } = ctx.state.services;
  let addedCount = 0;
  for (const { platform_id, members_url } of await listCourses(db, cohortId)) {
    const platform = await findPlatformById(db, platform_id);
    if (platform === undefined || members_url === null) continue;
    const participants = await convertPlatformErrors(
      ctx,
      NO_PARTICIPANTS_MESSAGE,
      () => services.listParticipants(platform, members_url),
    );
    const entries = participants.filter(({ roles }) => readCourseRole(roles) === "learner")
      .flatMap(({ name = "", email = "", studentNumber }) =>
        name + email === ""
          ? []
          : [{ name: name || email, email: email || null, studentNumber: studentNumber ?? null }]
      );
    addedCount += await importRoster(db, cohortId, entries, actorIdOf(ctx));
  }
  return addedCount;
}

const NO_PARTICIPANTS_MESSAGE =
  "The learning platform did not send the participants of the course. Nothing was " +
  "changed. Try again later, or import a file.";
