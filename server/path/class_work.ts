import type { ClassNote } from "@/lib/contents_data.ts";
import type { StopId } from "@/lib/path.ts";
import { type Assignment, listCohortNames } from "@/server/classes/assignments.ts";
import type { Database, NotificationTable } from "@/server/db/schema.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import type { LearnerPath } from "./learner_stops.ts";

/** What a learner's classes expect of them, and their unread news. */
export interface ClassWork {
  readonly cohortNames: readonly string[];
  /** The assigned exercises, the most urgent first. Empty if `remark` says it all. */
  readonly assignedIds: readonly StopId[];
  readonly remark?: string;
  readonly notes: Readonly<Partial<Record<StopId, readonly ClassNote[]>>>;
}

export const NO_CLASS_WORK: ClassWork = { cohortNames: [], assignedIds: [], notes: {} };

const TONE_BY_URGENCY: Partial<Record<Assignment["urgency"], ClassNote["tone"]>> = {
  "come back": "warning",
  "due": "strong",
  "overdue": "warning",
};

export async function readClassWork(
  db: Database,
  learnerId: string,
  { stops, assignments }: LearnerPath,
): Promise<ClassWork> {
  const exercises = stops.filter(({ kind }) => kind === "exercise")
    .map(({ id }) => ({ id, slug: id.slice("exercise/".length) }));
  const cohortNames = await listCohortNames(db, learnerId, assignments);
  const news = await listUnreadNotifications(db, learnerId);
  const notes = Object.fromEntries(exercises.map(({ id, slug }) => {
    const isOwn = (each: { slug: string | null }): boolean => each.slug === slug;
    return [id, listNotes(assignments.filter(isOwn), news.filter(isOwn), cohortNames.length > 1)];
  }));
  const assignedIds = [...new Set(assignments.map(({ slug }): StopId => `exercise/${slug}`))];
  const hasTimes = assignments.some(({ dueAt, text }) => dueAt !== null || text !== "");
  if (assignedIds.length === exercises.length && !hasTimes) {
    const remark = "All exercises are assigned, and none has a due time.";
    return { cohortNames, notes, assignedIds: [], remark };
  }
  const remark = assignedIds.length === 0 ? "No exercises are assigned yet." : undefined;
  return { cohortNames, notes, assignedIds, remark };
}

function listNotes(
  assignments: readonly Assignment[],
  news: readonly Pick<NotificationTable, "kind" | "text">[],
  namesCohort: boolean,
): ClassNote[] {
  // A new due time and a request to come back have their line among the assignments.
  const asksToComeBack = assignments.some(({ urgency }) => urgency === "come back");
  const otherNews = news.filter(({ kind }) =>
    kind !== "due" && !(kind === "checkoff" && asksToComeBack)
  );
  return [
    ...otherNews.map(({ text }): ClassNote => ({ text, tone: "strong", isNew: true })),
    ...assignments.filter(({ text }) => text !== "").map(({ cohortName, urgency, text }) => ({
      text: namesCohort ? `${cohortName}: ${text}` : text,
      tone: TONE_BY_URGENCY[urgency] ?? "quiet",
      isNew: otherNews.length < news.length,
    })),
  ];
}
