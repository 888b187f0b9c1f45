import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import {
  type ListedMistakeGroup,
  listMistakeGroupsForVisitor,
  type MistakeResult,
  readMistakeResults,
} from "@/server/practice/mistake_access.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const results = await readMistakeResults(ctx.state);
    const groups = (await listMistakeGroupsForVisitor(ctx.state)).map((group) => ({
      ...group,
      results: group.tasks.map(({ mutant }) => results.get(`${group.slug}/${mutant}`)),
    }));
    return page({ groups });
  },
});

export default define.page<typeof handler>(({ data: { groups } }) => {
  const allResults = groups.flatMap(({ results }) => results);
  const foundCount = allResults.filter((result) => result === "found").length;
  return (
    <Page
      title="Find it"
      about="Each program has one mistake. Mark the line, predict what goes wrong, and watch it happen."
      width="max-w-3xl"
    >
      <h1 class="text-4xl font-semibold tracking-[-0.03em]">Find it</h1>
      <p class="mt-4 max-w-[56ch] font-serif text-lg leading-relaxed text-muted">
        Each of these programs has one mistake. Mark the line, and predict what will go wrong. Then
        watch it happen.
      </p>
      <p class="mt-4 font-semibold">You have found {foundCount} of {allResults.length} mistakes.</p>
      <ul class="mt-8">
        {groups.filter(({ access }) => access.isOpen).map((group) => (
          <OpenGroup key={group.slug} group={group} />
        ))}
      </ul>
      <ClosedGroups groups={groups} />
    </Page>
  );
});

interface ListedGroup extends ListedMistakeGroup {
  /** The learner's result in each task; undefined if they have not finished it. */
  readonly results: readonly (MistakeResult | undefined)[];
}

function OpenGroup({ group: { slug, title, about, results } }: { group: ListedGroup }) {
  return (
    <li id={slug} class="scroll-mt-20 border-t border-line py-5">
      <h2 class="text-xl font-semibold tracking-tight">{title}</h2>
      <p class="mt-1 max-w-[60ch] text-muted">{about}</p>
      <Tasks slug={slug} title={title} results={results} />
    </li>
  );
}

/** Lists the programs that the learner may not read yet, grouped by the reason. */
function ClosedGroups({ groups }: { groups: readonly ListedGroup[] }) {
  const groupsByReason = Map.groupBy(
    groups,
    ({ access }) => access.isOpen ? undefined : access.reason,
  );
  groupsByReason.delete(undefined);
  if (groupsByReason.size === 0) return null;
  return (
    <section class="border-t border-line py-5">
      <h2 class="text-xl font-semibold tracking-tight">More mistakes</h2>
      <p class="mt-1 max-w-[60ch] text-muted">
        These programs are the solutions of exercises, with one mistake each. So they open together
        with the solutions.
      </p>
      {[...groupsByReason].map(([reason, members]) => (
        <div key={reason} class="mt-4">
          <p>{reason}</p>
          <ul class="mt-2 grid gap-x-8 gap-y-1 sm:grid-cols-2">
            {members.map(({ slug, title, tasks }) => (
              <li key={slug}>
                <a
                  href={`/exercises/${slug}`}
                  class="touch underline decoration-line underline-offset-4 hover:text-accent"
                >
                  {title}
                </a>{" "}
                <span class="text-muted">{tasks.length} mistakes</span>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  );
}

function Tasks({ slug, title, results }: Pick<ListedGroup, "slug" | "title" | "results">) {
  return (
    <ol class="mt-3 flex flex-wrap gap-2.5">
      {results.map((result, index) => (
        <li key={index}>
          <a
            href={`/find/${slug}/${index + 1}`}
            class="inline-flex min-h-[2.5rem] items-center rounded-md border border-line bg-panel px-3.5 text-[0.9375rem] font-semibold hover:border-muted"
          >
            <span class="sr-only">{title}:</span> Mistake {index + 1}
            {result !== undefined && (
              <span class="ml-2 font-normal text-muted">
                {result === "found" ? "✓ found" : "answer seen"}
              </span>
            )}
          </a>
        </li>
      ))}
    </ol>
  );
}
