import { Button } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import Matrix from "@/islands/Matrix.tsx";
import { type MatrixView, PROGRESS, STUCK_AFTER_SUBMISSIONS } from "@/lib/matrix_view.ts";
import type { Role } from "@/lib/roles.ts";
import type { StoredCohort } from "../cohorts.ts";

/** A cohort's page "Learners": the matrix, with its filter. */
export function MatrixPage({ cohort, joinUrl, view, role, otherInstructorNames }: {
  cohort: StoredCohort;
  joinUrl: string;
  view: MatrixView;
  role: Role;
  otherInstructorNames: readonly string[] | undefined;
}) {
  return (
    <Page title={`Learners: ${cohort.name}`} width="max-w-[96rem]">
      <CohortHeader
        cohort={cohort}
        currentTab="/learners"
        role={role}
        otherInstructorNames={otherInstructorNames}
      />
      {view.members > 0 && <MatrixFilterForm view={view} />}
      <Matrix view={view} joinUrl={joinUrl} />
      {view.members > 0 && (
        <p class="mt-6 max-w-[75ch] text-sm text-muted">
          {`Times are in ${cohort.time_zone}. A learner is stuck if they have not passed and their last ` +
            `${STUCK_AFTER_SUBMISSIONS} or more graded submissions failed first at the same check. The score is the ` +
            "best one, after deductions for lateness, followed by the number of attempts. "}
          Each exercise is worth 100 points. Colored cells show learners who are stuck.
        </p>
      )}
    </Page>
  );
}

function MatrixFilterForm({ view: { asked, exercises, cohortId } }: { view: MatrixView }) {
  return (
    <form
      action={`/teach/cohorts/${cohortId}/learners`}
      class="mt-8 flex flex-wrap items-end gap-3"
    >
      <div class="w-full sm:w-56">
        <TextField label="Name" name="q" type="search" value={asked.q} />
      </div>
      <SelectField label="Exercise" name="exercise">
        <option value="">Any</option>
        {exercises.map(({ slug, title }) => (
          <option key={slug} value={slug} selected={slug === asked.exercise}>{title}</option>
        ))}
      </SelectField>
      <SelectField label="State" name="progress">
        <option value="">Any</option>
        {PROGRESS.map((progress) => (
          <option key={progress} value={progress} selected={progress === asked.progress}>
            {progress[0].toUpperCase() + progress.slice(1)}
          </option>
        ))}
      </SelectField>
      {asked.sort !== "name" && <input type="hidden" name="sort" value={asked.sort} />}
      {asked.order !== "asc" && <input type="hidden" name="order" value={asked.order} />}
      <Button kind="secondary">Show</Button>
    </form>
  );
}
