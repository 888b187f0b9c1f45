import type { ComponentChildren } from "preact";
import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { ROOT } from "@/files/root.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";
import { define } from "@/server/site/define.ts";
import { readApis } from "@/server/submissions/grader/hash_graders.ts";
import {
  type PartOfTotal,
  readGraderScores,
  type ScoreFigures,
  type ScoreHashes,
  sumGraderScores,
} from "@/server/submissions/grader_score/score.ts";
import type { GradingService } from "@/server/submissions/grading_service.ts";
import { listVersions } from "@/server/submissions/regrades/stale_verdicts.ts";
import { UNSEEN_TRIAL } from "@/server/submissions/grader_score/unseen_programs.ts";
import { UnseenRounds } from "@/server/submissions/grader_score/UnseenRounds.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const { grading } = ctx.state.services;
    return page(await Promise.all(LANGUAGES.map((language) => readScores(language, grading))));
  },
});

async function readScores(language: Language, grading: GradingService) {
  const scores = await readGraderScores(ROOT, language);
  const exercises = await grading.exercises();
  const apis = await readApis(ROOT, exercises.map(({ slug }) => slug), language);
  const versions = grading.currentGraders().flatMap(listVersions);
  const isCurrent = ({ engine, grader }: ScoreHashes): boolean =>
    versions.some(({ engineHash, graderHash }) => engineHash === engine && graderHash === grader);
  const suffix = language === DEFAULT_LANGUAGE ? "" : ` in ${language.title}`;
  const rows = exercises.flatMap(({ slug, title }) =>
    scores.filter((score) => score.slug === slug).map((score) => ({
      title,
      titleWithLanguage: title + suffix,
      score,
      hasChanged: !isCurrent(score.hashes),
    }))
  );
  const unscored = exercises.filter(({ slug }) =>
    apis.has(slug) && scores.every((score) => score.slug !== slug)
  )
    .map(({ title }) => title + suffix);
  return { language, rows, unscored };
}

type LanguageScores = Awaited<ReturnType<typeof readScores>>;
type ScoredExercise = LanguageScores["rows"][number];

export default define.page<typeof handler>(({ data }) => (
  <Page
    title="How the grader is tested"
    about="How many wrong programs the grader catches, and how many unusual but correct ones it accepts, for each exercise."
    padding="large"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em] sm:text-5xl">How the grader is tested</h1>
    <p class="mt-5 max-w-[60ch] font-serif text-xl leading-relaxed text-muted">
      A grader must catch every mistake, and accept every correct program, however unusual. So every
      exercise comes with programs that have known mistakes and must fail, and with unusual correct
      programs that must pass. All of them run in the same sandbox as yours.
    </p>
    <Scores languages={data} />
  </Page>
));

function Scores({ languages }: { languages: readonly LanguageScores[] }) {
  const rows = languages.flatMap(({ rows }) => rows);
  const unscoredTitles = languages.flatMap(({ unscored }) => unscored);
  return (
    <>
      <VersionNote rows={rows} unscoredTitles={unscoredTitles} />
      {rows.length > 0 && (
        <>
          <ScoreSummary total={sumGraderScores(rows.map(({ score }) => score))} />
          <UnseenRounds />
          {languages.filter(({ rows }) => rows.length > 0).map(({ language, rows }) => (
            <ScoreTable key={language.name} language={language} rows={rows} />
          ))}
          <HashList rows={rows} />
        </>
      )}
    </>
  );
}

/** Says which version the figures are from, and which exercises have none. */
function VersionNote(
  { rows, unscoredTitles }: { rows: readonly ScoredExercise[]; unscoredTitles: readonly string[] },
) {
  const versions = new Intl.ListFormat("en").format(
    new Set(rows.map(({ score }) => score.version)),
  );
  return (
    <div role="note" class="mt-6 max-w-[70ch] space-y-2 text-[0.9375rem] leading-relaxed">
      {rows.length > 0 && (
        <p>
          {`The figures for known programs were measured with Truthlab ${versions}.`}
          {rows.some(({ hasChanged }) => hasChanged) &&
            " The grading code has changed since, so they may differ on this site."}
        </p>
      )}
      {unscoredTitles.length > 0 && (
        <p>
          <strong class="font-semibold">Not graded yet:</strong> {unscoredTitles.join(", ")}.
        </p>
      )}
    </div>
  );
}

function ScoreSummary({ total }: { total: ScoreFigures }) {
  const [raft, others] = [UNSEEN_TRIAL.raft.caught, UNSEEN_TRIAL.others.caught];
  const unseen = { count: raft.count + others.count, of: raft.of + others.of };
  const figures: readonly [string, PartOfTotal, string][] = [
    ["Unseen mistakes caught", unseen, `by version ${UNSEEN_TRIAL.version}, at the first try`],
    ["Known mistakes caught", total.wrongByName, "each by the expected check"],
    ["Correct programs accepted", total.right, "solutions and unusual correct programs"],
    ["Failures explained", total.explained, "in at most 30 events, with repeats folded"],
  ];
  return (
    <dl class="mt-12 grid border-t-2 border-ink sm:grid-cols-2 xl:grid-cols-4">
      {figures.map(([name, share, note]) => (
        <div
          key={name}
          class="border-b border-line py-6 xl:border-l xl:px-8 xl:first:border-l-0 xl:first:pl-0"
        >
          <dt class="font-medium">{name}</dt>
          <dd class="mt-2">
            <span class="text-5xl font-semibold tabular-nums tracking-[-0.04em]">
              {share.count.toLocaleString("en")}
            </span>
            <span class="ml-2 text-lg text-muted">of {share.of.toLocaleString("en")}</span>
            <span class="mt-2 block text-[0.9375rem] text-muted">{note}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}

const SCORE_COLUMNS: readonly [string, (row: ScoreFigures) => ComponentChildren][] = [
  ["Checks", ({ checks }) => checks],
  ["Wrong caught", ({ wrong }) => <PartOfTotalCell share={wrong} />],
  ["By the named check", ({ wrongByName }) => <PartOfTotalCell share={wrongByName} />],
  ["Right accepted", ({ right }) => <PartOfTotalCell share={right} />],
  ["Starter fails", ({ starters }) => <PartOfTotalCell share={starters} />],
  ["Explained", ({ explained }) => <PartOfTotalCell share={explained} />],
  ["To pass,\u00a0s", ({ passedMs }) => <GradingTimes sortedTimesMs={passedMs} />],
  ["To fail,\u00a0s", ({ failedMs }) => <GradingTimes sortedTimesMs={failedMs} />],
  ["Schedules", ({ schedules }) => schedules.toLocaleString("en")],
  ["Events", ({ events }) => events.toLocaleString("en")],
  ["States", ({ states }) => states.toLocaleString("en")],
];

function ScoreTable({ language, rows }: Pick<LanguageScores, "language" | "rows">) {
  const total = sumGraderScores(rows.map(({ score }) => score));
  return (
    <section class="mt-16">
      <h2 class="text-2xl font-semibold tracking-tight">
        {`Known programs in ${language.title}, by exercise`}
      </h2>
      <p class="mt-3 max-w-[64ch] text-[0.9375rem] text-muted">
        Times are CPU seconds for the median and the slowest verdict, including the start of the
        sandbox. Schedules, events and states are totals over all programs.
      </p>
      <table class="mt-6 w-full text-left text-[0.9375rem]">
        <thead class="hidden border-b-2 border-ink align-bottom text-sm xl:table-header-group">
          <tr>
            <th scope="col" class="py-2.5 pr-4 font-semibold">Exercise</th>
            {SCORE_COLUMNS.map(([title]) => (
              <th key={title} scope="col" class="py-2.5 pl-4 text-right font-semibold">{title}</th>
            ))}
          </tr>
        </thead>
        <tbody class="block border-t-2 border-ink xl:table-row-group xl:border-0">
          {rows.map(({ title, score }) => (
            <ScoreRow key={score.slug} row={score}>
              <a
                href={`/exercises/${score.slug}`}
                class="underline decoration-line underline-offset-4 hover:decoration-accent"
              >
                {title}
              </a>
            </ScoreRow>
          ))}
          {rows.length > 1 && <ScoreRow row={total}>Total</ScoreRow>}
        </tbody>
      </table>
    </section>
  );
}

function ScoreRow({ row, children }: { row: ScoreFigures; children: ComponentChildren }) {
  return (
    <tr class="grid gap-x-10 border-b border-line py-4 sm:grid-cols-2 md:grid-cols-3 xl:table-row xl:py-0">
      <th
        scope="row"
        class="col-span-full pb-2 text-lg font-semibold xl:py-3 xl:pr-4 xl:text-[0.9375rem] xl:font-medium"
      >
        {children}
      </th>
      {SCORE_COLUMNS.map(([title, read]) => (
        <td
          key={title}
          class="flex justify-between gap-3 py-1 tabular-nums xl:table-cell xl:py-3 xl:pl-4 xl:text-right"
        >
          <span class="text-sm text-muted xl:hidden">{title}</span>
          <span class="whitespace-nowrap">{read(row)}</span>
        </td>
      ))}
    </tr>
  );
}

function PartOfTotalCell({ share: { count, of } }: { share: PartOfTotal }) {
  const isComplete = count === of;
  return <span class={isComplete ? "" : "font-semibold text-bad"}>{`${count} of ${of}`}</span>;
}

function GradingTimes({ sortedTimesMs }: { sortedTimesMs: readonly number[] }) {
  if (sortedTimesMs.length === 0) return <>–</>;
  const formatSeconds = (ms: number) => (ms / 1_000).toFixed(1);
  return (
    <span>
      {formatSeconds(sortedTimesMs[sortedTimesMs.length >> 1])}
      <span class="text-muted">, {formatSeconds(sortedTimesMs.at(-1)!)}</span>
    </span>
  );
}

function HashList({ rows }: { rows: readonly ScoredExercise[] }) {
  const parts: readonly [keyof ScoreHashes, string][] = [
    ["engine", "Engine"],
    ["grader", "Grader"],
    ["programs", "Programs"],
    ["setup", "Setup"],
  ];
  return (
    <section class="mt-16">
      <h2 class="text-2xl font-semibold tracking-tight">Versions</h2>
      <p class="mt-3 max-w-[64ch] font-serif text-[1.0625rem] leading-relaxed text-muted">
        With the repository, <code class="text-[0.85em] text-ink">deno task score</code>{" "}
        repeats this test. The figures apply to the files with these hashes. The setup includes the
        seed and the limits. Every verdict contains the hashes of its engine and grader.
      </p>
      <dl class="mt-6 border-t border-line">
        {rows.map(({ titleWithLanguage: title, score, hasChanged }) => (
          <div
            key={title}
            class="grid gap-x-8 gap-y-1 border-b border-line py-4 text-sm lg:grid-cols-[14rem_1fr]"
          >
            <dt>
              <span class="block text-[0.9375rem] font-medium">{title}</span>
              <span class="text-muted">
                {`${score.version}, `}
                <Timestamp iso={score.date} />
              </span>
              {hasChanged && <span class="block text-warn">changed since</span>}
            </dt>
            <dd class="space-y-1">
              {parts.map(([part, name]) => (
                <span key={part} class="grid gap-x-4 sm:grid-cols-[6rem_1fr]">
                  <span class="text-muted">{name}</span>
                  <span class="break-all font-mono text-[0.8125rem]">
                    {score.hashes[part]}
                  </span>
                </span>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
