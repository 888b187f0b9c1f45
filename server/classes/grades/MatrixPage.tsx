import { Button } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { SelectField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import Matrix from "@/islands/Matrix.tsx";
import { type MatrixView, PROGRESS } from "@/lib/matrix_view.ts";
import type { Role } from "@/lib/roles.ts";
import type { StoredCohort } from "../cohorts.ts";
import { PersonSearchField } from "@/server/people/PersonSearch.tsx";
import { HELP_RULE_TEXT } from "../needs_help/help_rule.ts";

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
        <div class="mt-6 max-w-[75ch] space-y-2 text-sm text-muted">
          <p>
            A cell has the best score, after deductions for lateness, and the number of attempts.
            Each exercise is worth 100 points. {`Times are in ${cohort.time_zone}.`}
          </p>
          <p>{`Colored cells show who needs help. ${HELP_RULE_TEXT}`}</p>
        </div>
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
      <PersonSearchField value={asked.q} />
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
            {progress === "stuck" ? "Needs help" : progress[0].toUpperCase() + progress.slice(1)}
          </option>
        ))}
      </SelectField>
      {asked.sort !== "name" && <input type="hidden" name="sort" value={asked.sort} />}
      {asked.order !== "asc" && <input type="hidden" name="order" value={asked.order} />}
      <Button kind="secondary">Show</Button>
    </form>
  );
}
