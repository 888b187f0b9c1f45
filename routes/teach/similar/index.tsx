import { page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { CONTAINED_MIN } from "@/server/submissions/similarity/find_our_matches.ts";
import {
  PARTNERS_MAX,
  selectClosestPairs,
  SIMILARITY_MIN,
  type SimilarPair,
} from "@/server/submissions/similarity/find_similar_pairs.ts";
import { GUARANTEE_THRESHOLD, NOISE_THRESHOLD } from "@/server/submissions/similarity/winnow.ts";
import { enterCohort, WorkHeader } from "@/server/site/WorkHeader.tsx";
import {
  readSectionFilter,
  SectionField,
  type SectionFilter,
} from "@/server/classes/sections/SectionField.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { readSectionsOfPeople } from "@/server/classes/sections/sections.ts";
import { define } from "@/server/site/define.ts";
import {
  findSimilarPrograms,
  type SimilarityReport,
} from "@/server/submissions/similarity/read_similarity.ts";
import { formatCount } from "@/lib/format_count.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { PersonSearchForm } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";
import { SAMPLE_SIZE } from "@/server/submissions/similarity/compare_programs.ts";

const PAIRS_SHOWN_MAX = 100;
const MATCHES_SHOWN_MAX = 500;

export const handler = define.handlers({
  async GET(ctx) {
    const report = await findSimilarPrograms(ctx);
    const { query, exercises, cohorts, mayCompareAll, programs, ours, solutionAccess } = report;
    const comparisons = [...report.comparisons.values()];
    const isTooSmall = comparisons.some(({ isTooSmall }) => isTooSmall);
    const pairs = isTooSmall ? [] : comparisons.flatMap(({ pairs }) => pairs);
    const unreadable = comparisons.flatMap(({ unreadable }) => unreadable);
    const compared = programs.size - unreadable.length;
    const similarPairs = pairs.filter(({ similarity }) => similarity >= SIMILARITY_MIN);
    const { db } = ctx.state.services;
    const cohort = await enterCohort(ctx);
    const sectionFilter = cohort && await readSectionFilter(db, cohort.id, ctx.url.searchParams);
    const section = sectionFilter?.section ?? "";
    const sections = section === "" ? undefined : await readSectionsOfPeople(db, query.cohort);
    const search = readSearchText(ctx.url);
    const foundIds = search === ""
      ? undefined
      : new Set(await findPeople(db, search, query.cohort || undefined));
    const found = new Set(
      programs.values().filter(({ learnerId }) =>
        (foundIds?.has(learnerId) ?? true) && (!sections || sections.get(learnerId) === section)
      ).map(({ id }) => id),
    );
    // One learner of a pair is enough, since people also copy from other sections.
    const foundPairs = similarPairs.filter(({ one, other }) => found.has(one) || found.has(other));
    const matches = comparisons.flatMap(({ ourMatches }) => ourMatches);
    const foundMatches = matches.filter(({ one }) => found.has(one));
    const nameOf = (id: string) => ours.get(id)?.title ?? programs.get(id)!.learnerName;
    const toRow = ({ one, other, shared, similarity }: SimilarPair): PairRow => ({
      label: `${nameOf(one)} and ${nameOf(other)}`,
      href: ours.has(other) && !solutionAccess.isOpen
        ? undefined
        : createListUrl("/teach/similar/pair", { ...query, section, one, other }),
      shared,
      similarity,
    });
    const counts = {
      pairs: similarPairs.length,
      found: foundPairs.length,
      compared,
      unreadable: unreadable.length,
      untouched: report.untouchedCount,
      matches: matches.length,
      foundMatches: foundMatches.length,
      hasAllPairs: comparisons.every(({ hasAllPairs }) => hasAllPairs),
    };
    const form = { query, exercises, cohorts, mayCompareAll, sectionFilter };
    return page({
      cohort,
      form,
      query: { ...query, section },
      search,
      counts,
      rows: (await selectClosestPairs(foundPairs, PAIRS_SHOWN_MAX)).map(toRow),
      ourRows: (await selectClosestPairs(foundMatches, MATCHES_SHOWN_MAX)).map(toRow),
      isTooSmall,
    });
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, query, search, rows, ourRows, counts, isTooSmall } = data;
  return (
    <Page title="Similar programs">
      <WorkHeader cohort={cohort} title="Similar programs" path="/teach/similar" state={state} />
      <p class="mt-4 max-w-[64ch] font-serif text-lg leading-relaxed text-muted">
        A match is a hint, not a proof. Read both programs and talk to the learners before you draw
        a conclusion.
      </p>
      <SimilarityFilterForm {...data.form} />
      {isTooSmall && (
        <p class="mt-4 max-w-4xl border-l-4 border-warn pl-4 text-[0.9375rem]">
          <strong>This exercise is too small for likeness to mean anything.</strong>{" "}
          Its solution adds little to the starter and hints, so learners who work alone can write
          nearly the same code. Their pairs are not listed.
        </p>
      )}
      <p class="mt-4 text-[0.9375rem]">
        {`${formatCount(counts.compared, "program")} compared`}
        {isTooSmall
          ? "."
          : `, ${counts.hasAllPairs || counts.pairs === 0 ? "" : "at least "}${
            counts.pairs === 1
              ? "one pair shares"
              : `${counts.pairs.toLocaleString("en")} pairs share`
          } ${SIMILARITY_MIN * 100} % or more.`}
        {` Close to one of ours: ${formatCount(counts.matches, "program")}.`}
        {counts.foundMatches > ourRows.length && ` The first ${ourRows.length} are shown.`}
        {counts.unreadable > 0 &&
          ` ${counts.unreadable} could not be read because of syntax errors.`}
        {counts.untouched > 0 &&
          ` Left out: ${
            formatCount(counts.untouched, "program")
          } unchanged from the previous part.`}
        {!isTooSmall && search !== "" &&
          ` Your search finds ${formatCount(counts.found, "pair")} of learners.`}
        {!isTooSmall && search === "" && query.section !== "" &&
          ` Somebody from ${query.section} is in ${formatCount(counts.found, "pair")} of learners.`}
        {counts.found > rows.length && ` The first ${rows.length} pairs are shown.`}
      </p>
      {counts.pairs + counts.matches > 0 && <PersonSearchForm value={search} kept={{ ...query }} />}
      <SimilarPairs title="Close to one of our programs" rows={ourRows} />
      <SimilarPairs title="Close to each other" rows={rows} />
      <MethodExplanation />
    </Page>
  );
});

interface FilterFormProps
  extends Pick<SimilarityReport, "query" | "exercises" | "cohorts" | "mayCompareAll"> {
  /** Undefined until a cohort is chosen. */
  readonly sectionFilter: SectionFilter | undefined;
}

function SimilarityFilterForm(
  { query, exercises, cohorts, mayCompareAll, sectionFilter }: FilterFormProps,
) {
  return (
    <form aria-label="Compare" class="mt-4 flex flex-wrap items-end gap-3">
      {sectionFilter && <input type="hidden" name="cohort" value={query.cohort} />}
      <SelectField label="Exercise" name="slug">
        {exercises.map(({ slug, title }) => (
          <option key={slug} value={slug} selected={slug === query.slug}>{title}</option>
        ))}
      </SelectField>
      {sectionFilter
        ? <SectionField {...sectionFilter} />
        : (
          <SelectField label="Class" name="cohort">
            {mayCompareAll && <option value="">Everybody</option>}
            {cohorts.map(({ id, name }) => (
              <option key={id} value={id} selected={id === query.cohort}>{name}</option>
            ))}
          </SelectField>
        )}
      <Button kind="secondary">Compare</Button>
    </form>
  );
}

interface PairRow {
  readonly label: string;
  /** Undefined if the comparison would show a solution that the user may not read. */
  readonly href: string | undefined;
  readonly shared: number;
  readonly similarity: number;
}

function SimilarPairs({ title, rows }: { title: string; rows: readonly PairRow[] }) {
  if (rows.length === 0) return null;
  return (
    <table class="mt-4 w-full max-w-4xl text-left text-[0.9375rem]">
      <thead class="border-b-2 border-ink text-sm">
        <tr>
          <th scope="col" class="py-2.5 pr-6 font-semibold">{title}</th>
          <th scope="col" class="py-2.5 pr-6 text-right font-semibold">Shared</th>
          <th scope="col" class="hidden py-2.5 text-right font-semibold sm:table-cell">
            Fingerprints
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, href, shared, similarity }, index) => (
          <tr key={index} class="border-b border-line hover:bg-sunken">
            <td class="py-3 pr-6 [overflow-wrap:anywhere]">
              {href === undefined ? `${label} (closed to you)` : (
                <a
                  href={href}
                  class="font-medium underline decoration-line underline-offset-4 hover:decoration-accent"
                >
                  <bdi>{label}</bdi>
                </a>
              )}
            </td>
            <td class="py-3 pr-6 text-right tabular-nums">{`${Math.round(similarity * 100)}%`}</td>
            <td class="hidden py-3 text-right tabular-nums text-muted sm:table-cell">{shared}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function MethodExplanation() {
  return (
    <section class="mt-14 max-w-[64ch]">
      <h2 class="text-2xl font-semibold tracking-tight">How they are compared</h2>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        In a class, the comparison takes the program that counts for each learner's grade.
        Otherwise, it takes their first with the best score. It ignores types, comments, layout,
        names and literals, so renaming does not hide a copy. It uses winnowing (Schleimer,
        Wilkerson and Aiken, 2003): shared passages of {GUARANTEE_THRESHOLD}{" "}
        tokens always count, and passages of fewer than {NOISE_THRESHOLD}{" "}
        never do. Code from the starter and hints, or from those of earlier parts, does not count. A
        program is compared with up to {PARTNERS_MAX}{" "}
        others in the same language: those that share its rarest passages.
      </p>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        Between learners, the percentage refers to the shorter program. With ten or more programs in
        one language, code that more than half of them share does not count. In a large class, a
        sample of {SAMPLE_SIZE}{" "}
        decides that. It does count in the comparison with our solution, its variants, the starters
        of later parts, and the programs in figures and other exercises that nearly solve this one.
        There, a program is listed if it contains {CONTAINED_MIN.usual * 100}% of one of ours, or
        {" "}
        {CONTAINED_MIN.small * 100}% of a small one. If ours is little more than the starter and
        hints, only a word-for-word copy is listed.
      </p>
    </section>
  );
}
