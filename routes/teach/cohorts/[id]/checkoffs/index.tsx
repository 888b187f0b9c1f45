import { page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { needsCheckoff } from "@/server/classes/checkoffs/checkoff_states.ts";
import { Mark } from "@/server/classes/checkoffs/CheckoffHistory.tsx";
import { type CheckoffStudent, listCheckoffStudents } from "@/server/classes/checkoffs/students.ts";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import { filterPeople, findIdentifier } from "@/server/classes/roster/list_people.ts";
import { readSectionFilter, SectionField } from "@/server/classes/sections/SectionField.tsx";
import { hasQuestions } from "@/server/exercises/program_question.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { define } from "@/server/site/define.ts";
import { PersonSearchField } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";

const GROUPS = ["To be seen", "Asked to come back", "Seen", "Excused"] as const;

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const exercises = (await listCohortExerciseEntries(ctx, cohort.id)).filter(hasQuestions);
    const wanted = ctx.url.searchParams.get("exercise");
    const slug = (exercises.find((each) => each.slug === wanted) ?? exercises.at(0))?.slug ?? "";
    const { db } = ctx.state.services;
    const sectionFilter = await readSectionFilter(db, cohort.id, ctx.url.searchParams);
    const all = await listCheckoffStudents(db, cohort.id, slug, sectionFilter.section);
    const search = readSearchText(ctx.url);
    const students = filterPeople(all, search);
    return page({ cohort, exercises, slug, search, sectionFilter, students });
  },
});

function groupOf({ isExcused, state }: CheckoffStudent) {
  if (isExcused) return "Excused";
  if (needsCheckoff(state)) return state === "unmarked" ? "To be seen" : "Asked to come back";
  return state === undefined ? "Not passed" : "Seen";
}

export default define.page<typeof handler>(({ data, state, url: { searchParams } }) => {
  const { cohort, exercises, slug, search, students } = data;
  const saved = students.find(({ id, checkoff }) => checkoff && id === searchParams.get("saved"));
  const withdrawn = students.find(({ id }) => id === searchParams.get("withdrawn"));
  const groups = Object.groupBy(students, groupOf);
  return (
    <Page title={`Checkoffs: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title="Checkoffs"
        currentTab="/exercises"
        role={state.learner!.role}
      />
      {(saved || withdrawn) && (
        <p role="status" class="mt-6 break-words font-medium text-good">
          {saved ? "Saved" : "Withdrew"} the mark for <bdi>{(saved ?? withdrawn)!.name}</bdi>.
        </p>
      )}
      <p class="mt-6 max-w-[70ch] text-[0.9375rem] text-muted">
        In a checkoff, a learner explains their program to you for five minutes. Choose a name to
        get the program, with questions about it and their answers.
      </p>
      {slug === ""
        ? <p class="mt-6">None of this class's exercises has questions.</p>
        : (
          <div class="max-w-4xl">
            <form class="mt-6 flex flex-wrap items-end gap-3">
              <SelectField label="Exercise" name="exercise">
                {exercises.map(({ slug: value, title }) => (
                  <option key={value} value={value} selected={value === slug}>{title}</option>
                ))}
              </SelectField>
              <SectionField {...data.sectionFilter} />
              <PersonSearchField value={search} />
              <Button kind="secondary">Show</Button>
            </form>
            {GROUPS.filter((title) => title !== "Excused" || title in groups).map((title) => (
              <Group
                key={title}
                title={title}
                students={groups[title]}
                cohort={cohort}
                slug={slug}
                section={data.sectionFilter.section}
              />
            ))}
            <p class="mt-10 text-muted">
              {`Without a passing program so far: ${groups["Not passed"]?.length ?? 0}`}
            </p>
          </div>
        )}
    </Page>
  );
});

function Group({ title, students = [], cohort, slug, section = "" }: {
  title: string;
  students: readonly CheckoffStudent[] | undefined;
  cohort: StoredCohort;
  slug: string;
  section: string | undefined;
}) {
  const path = `/teach/cohorts/${cohort.id}/checkoffs/${slug}`;
  return (
    <section aria-label={title} class="mt-10">
      <h2 class="border-b-2 border-ink pb-2 text-xl font-semibold tracking-tight">
        {`${title} (${students.length})`}
      </h2>
      <ul>
        {students.map((student) => (
          <li key={student.id} class="grid gap-x-6 border-b border-line py-2.5 sm:grid-cols-2">
            <span class="min-w-0 break-words">
              {student.member === null ? <bdi class="mr-2 font-medium">{student.name}</bdi> : (
                <a
                  href={createListUrl(`${path}/${encodeURIComponent(student.id)}`, { section })}
                  class="touch mr-2 font-medium text-accent hover:underline"
                >
                  <bdi>{student.name}</bdi>
                </a>
              )} <span class="text-sm text-muted">{findIdentifier(student)}</span>
            </span>
            {student.checkoff && <Mark checkoff={student.checkoff} timeZone={cohort.time_zone} />}
          </li>
        ))}
      </ul>
    </section>
  );
}
