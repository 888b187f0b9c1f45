import type { JSX } from "preact";
import { Button } from "@/components/Button.tsx";
import { formatCount } from "@/lib/format_count.ts";
import type { Database } from "@/server/db/schema.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import type { StoredCohort } from "./cohorts.ts";
import { listMembersWithLaterChanges } from "./grades/final_grades.ts";
import { listNamedMembers } from "./roster/members.ts";
import { HAS_STAFF_ROLE } from "./roster/staff_members.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";

/** Names of students whose work has changed, or who have joined the staff, since a cohort was archived. */
interface LaterChanges {
  readonly submitters: readonly string[];
  readonly staff: readonly string[];
}

const MEMBERS_PER_QUERY = 100;

/** Finds the students whose grades would change if a cohort were restored. */
export async function findLaterChanges(db: Database, cohort: StoredCohort): Promise<LaterChanges> {
  if (cohort.counts_until === null) return { submitters: [], staff: [] };
  const members = await listNamedMembers(db, cohort.id);
  const slugs = db.selectFrom("cohort_exercises").where("cohort_id", "=", cohort.id).select("slug");
  const submitters: { learner_id: string }[] = [];
  for (const ids of splitIntoBatches(members.map(({ id }) => id), MEMBERS_PER_QUERY)) {
    submitters.push(
      ...await db.selectFrom("submissions").where("learner_id", "in", ids).where(
        "slug",
        "in",
        slugs,
      )
        .where("created_at", ">", cohort.counts_until).select("learner_id").distinct().execute(),
    );
  }
  const staff = await db.selectFrom("memberships").where("cohort_id", "=", cohort.id)
    .where(HAS_STAFF_ROLE).select("learner_id").execute();
  const toNames = (rows: readonly { learner_id: string }[]): string[] => {
    const ids = new Set(rows.map(({ learner_id }) => learner_id));
    return members.filter(({ id }) => ids.has(id)).map(({ name }) => name);
  };
  const changed = (await listMembersWithLaterChanges(db, cohort.id))
    .map((learner_id) => ({ learner_id }));
  return { submitters: toNames([...submitters, ...changed]), staff: toNames(staff) };
}

const WARNING_CLASS = "mt-4 break-words rounded-xl border border-warn px-5 py-4 text-[0.9375rem]";

/** Archives or restores a cohort, and says first what that would do to its grades. */
export function ArchiveForm({ cohort, waitingScoreCount, later }: {
  cohort: StoredCohort;
  waitingScoreCount: number;
  later: LaterChanges;
}): JSX.Element {
  const isArchived = cohort.archived_at !== null;
  return (
    <section>
      <h2 class="text-xl font-semibold tracking-tight">Archive</h2>
      <p class="mt-2 max-w-[48ch] font-serif text-[1.0625rem] leading-relaxed text-muted">
        {isArchived
          ? "This class is archived. If you restore it, its join code, times and rules apply again."
          : "An archived class cannot be joined, has final grades, and lifts its times and " +
            "rules. Nothing is deleted, and you can restore it later."}
      </p>
      {!isArchived && waitingScoreCount > 0 && (
        <p class={WARNING_CLASS}>
          {`Your platform's gradebook is still waiting for ${
            formatCount(waitingScoreCount, "score")
          }, and an archived class sends nothing. `}
          <a href={`/teach/cohorts/${cohort.id}/exports`} class="text-accent underline">
            Review "Grades"
          </a>{" "}
          first.
        </p>
      )}
      {later.submitters.length > 0 && (
        <p class={WARNING_CLASS}>
          Restoring can change the grades of{" "}
          <bdi>{abridgeNames(later.submitters)}</bdi>. Work and regrades from the time when the
          class was archived would count.
        </p>
      )}
      {later.staff.length > 0 && (
        <p class={WARNING_CLASS}>
          Restoring hides the grades of{" "}
          <bdi>{abridgeNames(later.staff)}</bdi>, who joined the staff.
        </p>
      )}
      <form method="post" class="mt-4">
        <Button kind="secondary" name="deed" value={isArchived ? "unarchive" : "archive"}>
          {isArchived ? "Restore" : "Archive"}
        </Button>
      </form>
    </section>
  );
}
