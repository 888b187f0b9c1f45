import type { CourseRole } from "@/server/db/platform_tables.ts";
import type { SendRequest } from "./authorized_requests.ts";
import type { LtiLaunch } from "./launches.ts";
import { listParticipants, type ParticipantList } from "./participants.ts";
import { toPlatformError } from "./platform_client.ts";

/**
 * Returns the real role of a person who opens the site. Moodle's launches do not tell: they call a
 * non-editing teacher an instructor, and a teacher who has switched roles a learner. Its list of
 * participants has the real teachers as instructors, and everybody else as learners.
 *
 * @param knownRole the person's last known role in the course.
 */
export type ConfirmRole = (
  launch: LtiLaunch,
  knownRole: CourseRole | undefined,
) => Promise<ConfirmedRole>;

export interface ConfirmedRole {
  readonly role: CourseRole;
  /** Reason why the list could not be read. The role is then the lesser of the possible ones. */
  readonly error?: string;
}

/** Time for which new students share one list, since a whole class may arrive at once. */
const SHARED_LIST_MS = 60_000;

export function createRoleConfirmer(send: SendRequest): ConfirmRole {
  const recentLists = new Map<string, { untilMs: number; list: Promise<ParticipantList> }>();
  const readList = async ({ platform, subject }: LtiLaunch, url: string, mayShare: boolean) => {
    for (const [key, { untilMs }] of recentLists) {
      if (untilMs <= Date.now()) recentLists.delete(key);
    }
    const shared = mayShare ? await recentLists.get(url)?.list.catch(() => undefined) : undefined;
    if (shared?.participants.get(subject)?.role === "student") return shared;
    const list = listParticipants({ send, platform }, url);
    recentLists.set(url, { untilMs: Date.now() + SHARED_LIST_MS, list });
    return await list;
  };
  return async (launch, knownRole) => {
    const { role, membersUrl } = launch;
    if (!isInDoubt(launch, knownRole)) return { role };
    const lesserRole = role === "instructor" ? "assistant" : role;
    if (membersUrl === undefined) {
      // No list will ever confirm the role, so an instructor who has added a link stays one.
      if (knownRole === "instructor") return { role };
      return { role: lesserRole, error: "Moodle does not offer the list of participants" };
    }
    try {
      const isNewStudent = role === "student" && knownRole === undefined;
      const { participants, isCut } = await readList(launch, membersUrl, isNewStudent);
      const listedRole = participants.get(launch.subject)?.role;
      if (listedRole === "instructor") return { role: listedRole };
      const isVisitor = role === "student" && listedRole === undefined && !isCut;
      return { role: isVisitor ? "guest" : lesserRole };
    } catch (error) {
      return { role: lesserRole, error: toPlatformError(error).message };
    }
  };
}

function isInDoubt(launch: LtiLaunch, knownRole: CourseRole | undefined): boolean {
  if (launch.product !== "moodle") return false;
  // Moodle lets only those who may edit the course add links.
  if (launch.role === "instructor") return launch.deepLinking === undefined;
  return launch.role === "student" && knownRole !== "student";
}
