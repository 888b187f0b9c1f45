import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import CopyAddress from "@/islands/CopyAddress.tsx";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { isAtLeast, siteRoleOf } from "../roles.ts";
import {
  listCohortInstructors,
  listPossibleStaff,
  type PossibleStaffMember,
} from "./cohort_instructors.ts";
import type { StoredCohort } from "./cohorts.ts";
import { formatInTimeZone } from "./due_times/zoned_time.ts";
import { type Invitation, INVITATION_DAYS, listInvitations } from "./staff_invitations.ts";

interface StaffRow {
  readonly id: string;
  readonly name: string;
  readonly kind: "instructor" | "assistant";
  readonly note: string;
}

interface CohortStaff {
  readonly rows: readonly StaffRow[];
  readonly candidates: readonly PossibleStaffMember[];
  readonly invitations: readonly Invitation[];
}

const PLATFORM_NOTE = "assistant on the learning platform";

export async function readCohortStaff(ctx: RequestContext, cohortId: string): Promise<CohortStaff> {
  const { learner, services: { db } } = ctx.state;
  const instructors = await listCohortInstructors(db, cohortId);
  const assistants = await db.selectFrom("cohort_assistants")
    .innerJoin("learners", "learners.id", "cohort_assistants.learner_id")
    .leftJoin("passwords", "passwords.learner_id", "learners.id")
    .where("cohort_id", "=", cohortId).orderBy("learners.id")
    .select(["learners.id", "learners.name", "passwords.email", "is_invited"]).execute();
  const rows = [
    ...instructors.map(({ id, name, role }): StaffRow => ({
      id,
      name,
      kind: "instructor",
      note: role,
    })),
    ...sortByName(assistants).map(({ id, name, email, is_invited }): StaffRow => {
      const note = email === null ? "assistant" : `assistant, ${email}`;
      return { id, name, kind: "assistant", note: is_invited ? note : PLATFORM_NOTE };
    }),
  ];
  const seesColleagues = isAtLeast(siteRoleOf(learner!), "assistant");
  const candidates = (await listPossibleStaff(db, cohortId))
    .filter(({ wasRemoved }) => seesColleagues || wasRemoved);
  return { rows, candidates, invitations: await listInvitations(db, "cohort_id", cohortId) };
}

/** The part of a cohort's settings that lists, removes and invites staff. */
export function StaffSection({ cohort, staff }: { cohort: StoredCohort; staff: CohortStaff }) {
  const { rows, candidates, invitations } = staff;
  return (
    <section id="staff" class="scroll-mt-20">
      <h2 class="text-xl font-semibold tracking-tight">Staff</h2>
      <p class="mt-2 max-w-[48ch] font-serif text-[1.0625rem] leading-relaxed text-muted">
        Assistants see work and grades, comment, mark checkoffs, give extensions and write to
        learners. Instructors and the site's owners also change, grade and export the class.
      </p>
      <ul class="mt-3 border-t border-line">
        {rows.length === 0 && <li class="border-b border-line py-2.5">Only owners.</li>}
        {rows.map(({ id, name, kind, note }) => (
          <li key={kind + id} class="flex items-center gap-4 border-b border-line py-2.5">
            <span class="min-w-0 flex-1 [overflow-wrap:anywhere]">
              <bdi>{name}</bdi> <span class="block text-sm text-muted">{note}</span>
            </span>
            <form method="post">
              <input type="hidden" name={kind} value={id} />
              <Button
                kind="secondary"
                name="deed"
                value={`remove ${kind}`}
                aria-label={`Remove ${name}`}
              >
                Remove
              </Button>
            </form>
          </li>
        ))}
      </ul>
      {candidates.length > 0 && (
        <form method="post" class="mt-4 flex items-end gap-3">
          <div class="min-w-0 flex-1">
            <SelectField label="Add a colleague" name="instructor">
              {candidates.map(({ id, name, kind, wasRemoved }) => (
                <option key={id} value={id}>
                  {`${name} (${wasRemoved ? "removed " : ""}${kind})`}
                </option>
              ))}
            </SelectField>
          </div>
          <Button kind="secondary" name="deed" value="add instructor">Add</Button>
        </form>
      )}
      {cohort.archived_at === null && (
        <Invitations invitations={invitations} timeZone={cohort.time_zone} />
      )}
    </section>
  );
}

function Invitations(
  { invitations, timeZone }: { invitations: readonly Invitation[]; timeZone: string },
) {
  return (
    <div id="invitations" class="mt-6 scroll-mt-20 space-y-3">
      <h3 class="font-semibold">Invite assistants</h3>
      <p class="max-w-[52ch] text-sm text-muted">
        {`Create a link for each assistant. It admits one person, within ${INVITATION_DAYS} days.`}
      </p>
      <form method="post">
        <Button kind="secondary" name="deed" value="invite">Create invitation link</Button>
      </form>
      {invitations.toReversed().map(({ code, expiresAt }) => (
        <form key={code} method="post" class="border-t border-line pt-3">
          <CopyAddress path={`/account/invitation?code=${code}`} />
          <input type="hidden" name="code" value={code} />
          <p class="mt-2 flex items-center justify-between gap-4 text-sm text-muted">
            {`Unused. Works until ${formatInTimeZone(expiresAt, timeZone)}.`}
            <Button kind="secondary" class="shrink-0" name="deed" value="revoke invitation">
              Revoke link
            </Button>
          </p>
        </form>
      ))}
    </div>
  );
}
