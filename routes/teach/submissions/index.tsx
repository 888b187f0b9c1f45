import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { StaffNav } from "@/components/StaffNav.tsx";
import { VerdictLabel } from "@/components/VerdictLabel.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import type { Attempt } from "@/server/submissions/grading_service.ts";
import { findRosterScope, findSubmissionScope } from "@/server/classes/cohort_staff.ts";
import { define } from "@/server/site/define.ts";
import { chooseDisplayedVerdict } from "@/server/submissions/Attempts.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { PersonSearchForm } from "@/server/people/PersonSearch.tsx";
import { withRosterNames } from "@/server/people/roster_names.ts";
import { readSearchText } from "@/server/people/search_text.ts";

const PAGE_SIZE = 50;

export const handler = define.handlers({
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const before = ctx.url.searchParams.get("before") ?? undefined;
    const [search, scope] = [readSearchText(ctx.url), await findRosterScope(ctx)];
    const learnerIds = search === "" ? undefined : await findPeople(db, search, scope);
    // Read one more than the page shows, to know whether there are older ones.
    const submissionsAndNext = await grading.newest({
      limit: PAGE_SIZE + 1,
      before,
      ...findSubmissionScope(ctx),
      learnerIds,
    });
    const submissions = await withRosterNames(db, submissionsAndNext.slice(0, PAGE_SIZE), scope);
    const titles = Object.fromEntries(
      (await grading.exercises()).map(({ slug, title }) => [slug, title]),
    );
    const oldestShownId = submissionsAndNext.length > PAGE_SIZE
      ? submissions.at(-1)!.id
      : undefined;
    return page({ submissions, titles, search, oldestShownId, isFirst: before === undefined });
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { submissions, titles, search, oldestShownId, isFirst } = data;
  const createUrl = (before = "") => createListUrl("/teach/submissions", { q: search, before });
  return (
    <Page title="Submissions" padding="medium">
      <StaffNav currentPath="/teach/submissions" user={state.learner!} />
      <h1 class="mt-8 text-4xl font-semibold tracking-[-0.03em]">Submissions</h1>
      {(submissions.length > 0 || search !== "") && <PersonSearchForm value={search} />}
      {submissions.length === 0
        ? (
          <p class="mt-8 max-w-[50ch] font-serif text-xl text-muted">
            {!isFirst
              ? "There is nothing older."
              : search === ""
              ? "Nobody has submitted anything yet."
              : "Nobody who matches has submitted anything."}
          </p>
        )
        : (
          <table class="mt-8 w-full text-left text-[0.9375rem]">
            <thead class="hidden border-b-2 border-ink text-sm md:table-header-group">
              <tr>
                <th scope="col" class="py-2.5 pr-6 font-semibold">Verdict</th>
                <th scope="col" class="py-2.5 pr-6 font-semibold">Learner</th>
                <th scope="col" class="py-2.5 pr-6 font-semibold">Exercise</th>
                <th scope="col" class="py-2.5 pr-6 font-semibold">First failed check</th>
                <th scope="col" class="py-2.5 pr-6 text-right font-semibold">Points</th>
                <th scope="col" class="py-2.5 text-right font-semibold">Time</th>
              </tr>
            </thead>
            <tbody class="block border-t-2 border-ink md:table-row-group md:border-0">
              {submissions.map((submission) => (
                <SubmissionRow
                  key={submission.id}
                  submission={submission}
                  title={titles[submission.slug] ?? submission.slug}
                />
              ))}
            </tbody>
          </table>
        )}
      <nav aria-label="Pages" class="mt-6 flex gap-6 font-medium text-accent">
        {!isFirst && <a href={createUrl()} class="hover:underline">Newest</a>}
        {oldestShownId !== undefined && (
          <a href={createUrl(oldestShownId)} class="ml-auto hover:underline">
            Older
          </a>
        )}
      </nav>
    </Page>
  );
});

function SubmissionRow({ submission, title }: { submission: Attempt; title: string }) {
  const { id, learnerName, createdAt, verdict, failed } = submission;
  return (
    <tr class="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 border-b border-line py-3.5 hover:bg-sunken md:table-row md:py-0">
      <td class="md:py-3 md:pr-6 md:align-middle">
        <VerdictLabel verdict={chooseDisplayedVerdict(submission)} />
      </td>
      <td class="text-right [overflow-wrap:anywhere] md:py-3 md:pr-6 md:align-middle md:text-left">
        {learnerName}
      </td>
      <td class="md:py-3 md:pr-6 md:align-middle">
        <a
          href={`/teach/submissions/${id}`}
          class="font-medium underline decoration-line underline-offset-4 hover:decoration-accent"
        >
          {title}
        </a>
      </td>
      <td class="hidden font-mono text-[0.8125rem] text-muted md:table-cell md:py-3 md:pr-6 md:align-middle">
        {failed ?? ""}
      </td>
      <td class="hidden text-right tabular-nums md:table-cell md:py-3 md:pr-6 md:align-middle">
        {verdict?.score ?? ""}
      </td>
      <td class="text-right text-muted md:py-3 md:align-middle">
        <Timestamp iso={createdAt} />
      </td>
    </tr>
  );
}
