import type { ComponentChildren } from "preact";
import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import Matrix from "@/islands/Matrix.tsx";
import {
  defaultSortOf,
  matrixUrl,
  type MatrixView,
  PROGRESS,
  type Progress,
} from "@/lib/matrix_view.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { PersonSearchField } from "@/server/people/PersonSearch.tsx";
import type { Role } from "../../roles.ts";
import { CohortHeader } from "../CohortHeader.tsx";
import type { StoredCohort } from "../cohorts.ts";
import { type CohortContext, listCohortExerciseEntries } from "../load_cohort.ts";
import { HELP_RULE_TEXT } from "../needs_help/help_rule.ts";
import { RosterLinks } from "../roster/RosterLinks.tsx";
import { SectionField } from "../sections/SectionField.tsx";
import { listProgramGroups, type ProgramGroup } from "./matching_people.ts";
import { readMatrixView } from "./read_matrix_view.ts";
import { WORKING_TITLE } from "./WorkingList.tsx";

export interface MatrixPageData {
  readonly cohort: StoredCohort;
  readonly view: MatrixView;
  readonly groups: readonly ProgramGroup[];
}

export async function readMatrixPage(
  ctx: CohortContext,
  cohort: StoredCohort,
): Promise<MatrixPageData> {
  const { db } = ctx.state.services;
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const view = await readMatrixView(db, cohort.id, { exercises, params: ctx.url.searchParams });
  return { cohort, view, groups: await listProgramGroups(db, cohort.id, view.asked) };
}

/** A cohort's page "People": the matrix, with its filter. Children appear above the filter. */
export function MatrixPage({ data, state, platform, children }: {
  data: MatrixPageData;
  state: {
    learner?: { role: Role };
    isInstructor: boolean;
    services: { sendsMail: boolean };
  };
  platform?: string;
  children?: ComponentChildren;
}) {
  const { cohort, view } = data;
  const { isInstructor } = state;
  const isEmpty = view.members + view.notJoined === 0;
  const links = (
    <RosterLinks
      cohort={cohort}
      isEmpty={isEmpty}
      hasMembers={view.members > 0}
      isAwaitingPeople={view.notJoined > 0}
      sendsMail={state.services.sendsMail}
      mayChange={isInstructor}
      platform={platform}
    />
  );
  return (
    <Page title={`People: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/people"
        role={state.learner!.role}
      >
        {!isEmpty && links}
      </CohortHeader>
      {isEmpty && links}
      {children}
      {!isEmpty && <MatrixFilterForm {...data} />}
      {isInstructor && view.asked.progress === "not on roster" && view.total > 0 && (
        <p role="note" class="mt-4 max-w-[75ch] rounded-lg bg-warn/10 px-4 py-3 text-[0.9375rem]">
          These people may be on the roster under another name. Choose “Edit” on a row, then
          “Merge”: they keep their work, and get their section, due times and student number. If
          somebody is new, save their address or student number there instead.
        </p>
      )}
      {view.asked.progress === "needs checkoff" && <CheckoffNote {...view} />}
      <Matrix view={view} isInstructor={isInstructor} />
      {view.members > 0 && (
        <div class="mt-6 max-w-[75ch] space-y-2 text-sm text-muted">
          <p>
            A cell has the best score, after deductions for lateness, and the number of attempts.
            Each exercise is worth 100 points. “Working” means that there is only a draft, which
            earns no points, and gives the time of its last change.{" "}
            {`Times are in ${cohort.time_zone}.`}
          </p>
          <p>{`Colored cells show who needs help. ${HELP_RULE_TEXT}`}</p>
        </div>
      )}
    </Page>
  );
}

function CheckoffNote({ cohortId, exercises, rows, asked }: MatrixView) {
  const waiting = exercises.find(({ slug }) => rows.some((row) => row.checkoffs[slug]?.isNeeded));
  const filter = { exercise: asked.exercise || (waiting?.slug ?? ""), section: asked.section };
  const url = createListUrl(`/teach/cohorts/${cohortId}/checkoffs`, filter);
  return (
    <p role="note" class="mt-4 text-[0.9375rem] text-muted">
      Students who have passed and have no mark, or were asked to come back.
      {asked.exercise === "" && " Until you choose an exercise, only exercises with marks count."}
      {" "}
      <a href={url} class="text-accent underline">Hold checkoffs</a>
    </p>
  );
}

const PROGRESS_LABELS: Readonly<Record<Progress, string>> = {
  "passed": "Passed",
  "not passed": "Not passed yet",
  "working": "Not passed yet, on track",
  "not begun": "Nothing submitted",
  "only draft": WORKING_TITLE,
  "no draft": "Not begun",
  "stuck": "Needs help",
  "behind": "Behind",
  "needs checkoff": "Needs a checkoff",
  "not on roster": "Not on the roster",
  "no section": "Without a section",
  "excused": "Excused",
  "extended": "Has more time",
  "not joined": "Not joined",
};

function MatrixFilterForm({ view, groups }: MatrixPageData) {
  const { asked, exercises, sections, cohortId } = view;
  // Only saved links still ask for "working".
  const states = PROGRESS.filter((each) => each !== "working" || each === asked.progress);
  return (
    <form
      role="search"
      action={matrixUrl(cohortId)}
      class="mt-4 flex flex-wrap items-end gap-3 xl:mr-56 xl:mt-2"
    >
      <div class="flex w-full gap-3 sm:w-auto [&>*]:flex-1 sm:[&>*]:flex-auto">
        <SectionField sections={sections} section={asked.section || undefined} />
        <SelectField label="Exercise" name="exercise">
          <option value="">Any</option>
          {exercises.map(({ slug, title }) => (
            <option key={slug} value={slug} selected={slug === asked.exercise}>{title}</option>
          ))}
        </SelectField>
        <SelectField label="State" name="progress">
          <option value="">Any</option>
          {states.map((progress) => (
            <option key={progress} value={progress} selected={progress === asked.progress}>
              {PROGRESS_LABELS[progress]}
            </option>
          ))}
        </SelectField>
      </div>
      <PersonSearchField value={asked.q} />
      {asked.sort !== defaultSortOf(asked) && (
        <input
          type="hidden"
          name="sort"
          value={asked.sort}
        />
      )}
      {asked.order !== "asc" && <input type="hidden" name="order" value={asked.order} />}
      <Button kind="secondary">Show</Button>
      {groups.map(({ field, label }) => (
        <label key={field} class="flex w-full items-center gap-3 text-[0.9375rem]">
          <input
            type="checkbox"
            name={field}
            value={asked[field]}
            checked
            class="h-4 w-4 shrink-0"
          />
          {`Only: ${label}`}
        </label>
      ))}
    </form>
  );
}
