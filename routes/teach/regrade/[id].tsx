import { type Context, HttpError, page } from "fresh";
import { Alert } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { type Verdict, VerdictLabel } from "@/components/VerdictLabel.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import {
  cancelRegrade,
  countVerdictChanges,
  listRegradeResults,
  type RegradedSubmission,
  resumeRegrade,
  type StoredRegrade,
} from "@/server/submissions/regrades/regrades.ts";
import { approveRegrade } from "@/server/submissions/regrades/regrade.ts";
import { findVisibleRegrade } from "@/server/submissions/regrades/find_visible_regrade.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import LiveRegrade from "@/islands/LiveRegrade.tsx";
import {
  REGRADE_POLICIES,
  type RegradePolicy,
  VERDICT_CHANGES,
  type VerdictChange,
} from "@/lib/verdict_change.ts";
import { actorIdOf, createFieldReader } from "@/server/classes/load_cohort.ts";
import type { State } from "@/server/site/state.ts";
import { enterCohort, WorkHeader } from "@/server/site/WorkHeader.tsx";
import { define } from "@/server/site/define.ts";
import type { Database } from "@/server/db/schema.ts";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { REASON_LENGTH_MAX, ReasonField } from "@/server/submissions/regrades/ReasonField.tsx";
import type { RegradableLearners } from "@/server/submissions/regrades/stale_verdicts.ts";
import {
  previewUndo,
  undoRegrade,
  whyNotUndoable,
} from "@/server/submissions/regrades/undo_regrade.ts";
import { UndoForm } from "@/server/submissions/regrades/UndoForm.tsx";
import {
  describeRegradeProgress,
  REGRADE_POLICY_TEXTS,
  REGRADE_SCOPE_TEXTS,
  VERDICT_CHANGE_TEXTS,
} from "@/server/submissions/regrades/regrade_texts.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { PersonSearchForm } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";
import { hasOutdatedFindings } from "@/server/submissions/regrades/count_findings.ts";
import { FindingsSummary, GradeEffect } from "@/server/submissions/regrades/FindingsEffect.tsx";
import {
  type FindingsPreview,
  previewFindings,
} from "@/server/submissions/regrades/preview_grades.ts";

const PAGE_SIZE = 25;

export const handler = define.handlers({
  GET: async (ctx) => page(await loadRegradePage(ctx)),

  async POST(ctx) {
    const regrade = await findVisibleRegrade(ctx);
    const readField = await createFieldReader(ctx.req);
    try {
      await runAction(ctx, regrade, readField);
    } catch (error) {
      if (!(error instanceof RequestError) || error.code !== "reason-missing") throw error;
      const draft = { policy: readField("policy"), error: error.message };
      return page(await loadRegradePage(ctx, draft), { status: 422 });
    }
    ctx.state.services.grading.wake();
    return ctx.redirect(`/teach/regrade/${regrade.id}`, 303);
  },
});

/** The choice in a form that lacked a reason, and the message about that. */
interface Draft {
  readonly policy: string;
  readonly error: string;
}

async function loadRegradePage(ctx: Context<State>, draft?: Draft) {
  const { db, grading } = ctx.state.services;
  const regrade = await findVisibleRegrade(ctx);
  const exercise = await grading.exercise(regrade.slug);
  const counts = await countVerdictChanges(db, regrade.id);
  const presentChanges = VERDICT_CHANGES.filter((each) => counts.has(each));
  const requestedChange = ctx.url.searchParams.get("change");
  const change = presentChanges.find((each) => each === requestedChange) ?? presentChanges[0];
  const after = ctx.url.searchParams.get("after") ?? "";
  const search = readSearchText(ctx.url);
  const query = { after, search, rosters: regrade.cohort_id ?? undefined };
  const resultsAndNext = change === undefined
    ? []
    : await listRegradeResults(db, regrade.id, { ...query, change, limit: PAGE_SIZE + 1 });
  const hasPreview = regrade.scope === "findings" && regrade.state === "running";
  return {
    draft,
    regrade,
    cohort: await enterCohort(ctx, regrade.cohort_id),
    undo: regrade.state === "applied"
      ? await loadUndo(db, regrade.id, regrade.learners)
      : undefined,
    hasPlatforms: ctx.state.services.platforms !== undefined,
    preview: hasPreview ? await previewFindings(db, regrade, regrade.learners) : undefined,
    title: exercise?.title ?? regrade.slug,
    counts: presentChanges.map((each) => ({ change: each, count: counts.get(each)! })),
    change,
    search,
    results: resultsAndNext.slice(0, PAGE_SIZE).map(parseVerdicts),
    next: resultsAndNext.length > PAGE_SIZE ? resultsAndNext[PAGE_SIZE - 1].id : undefined,
  };
}

async function loadUndo(db: Database, id: string, { instructorId }: RegradableLearners) {
  return { effect: await previewUndo(db, id), refusal: await whyNotUndoable(db, id, instructorId) };
}

async function runAction(
  ctx: Context<State>,
  regrade: StoredRegrade & { readonly learners: RegradableLearners },
  readField: FieldReader,
): Promise<void> {
  const { db } = ctx.state.services;
  const { id, learners: { instructorId } } = regrade;
  const actorId = actorIdOf(ctx);
  const reason = readField("reason").slice(0, REASON_LENGTH_MAX);
  switch (readField("action")) {
    case "cancel":
      if (await cancelRegrade(db, id, actorId)) return;
      throw new HttpError(409, "This regrade has already ended.");
    case "resume":
      if (await resumeRegrade(db, id, actorId)) return;
      throw new HttpError(
        409,
        "This dry run was not cancelled, or another regrade has taken over some of its submissions.",
      );
    case "apply": {
      const policy = REGRADE_POLICIES.find((each) => each === readField("policy"));
      if (policy === undefined) throw new HttpError(400, "Choose which changes to apply.");
      if (regrade.scope === "findings") await assertFindingsCanCount(ctx, regrade, policy);
      return await approveRegrade(db, id, { policy, reason, actorId, instructorId });
    }
    case "undo":
      return await undoRegrade(db, id, { reason, actorId, instructorId });
    default:
      throw new HttpError(400, "The action must be cancel, resume, apply or undo.");
  }
}

async function assertFindingsCanCount(
  { state: { services: { db, grading } } }: Context<State>,
  { id, slug, state }: StoredRegrade,
  policy: RegradePolicy,
): Promise<void> {
  if (policy !== "take passes") {
    throw new HttpError(
      400,
      "A finding that counts fails its submission. Apply all, or discard them.",
    );
  }
  if (state !== "running") return;
  const grader = grading.currentGraders().find((each) => each.slug === slug);
  if (grader === undefined || await hasOutdatedFindings(db, id, grader)) {
    throw new HttpError(
      409,
      "These findings are out of date. Discard the dry run, and start a new one.",
    );
  }
}

/** Old and new verdict of a submission, with the checks whose results differ. */
interface ResultWithChecks extends Omit<RegradedSubmission, "json" | "oldJson"> {
  readonly checks: readonly { name: string; before: string; after: string }[];
}

function parseVerdicts({ json, oldJson, ...result }: RegradedSubmission): ResultWithChecks {
  const [before, after] = [oldJson, json].map((text) =>
    new Map((JSON.parse(text) as SubmissionVerdict).checks.map((check) => [
      check.name,
      check.verdict === "not run" ? "not judged" : check.verdict,
    ]))
  );
  const checkNames = [...new Set([...before.keys(), ...after.keys()])];
  const checks = checkNames
    .map((name) => ({
      name,
      before: before.get(name) ?? "not there",
      after: after.get(name) ?? "not there",
    }))
    .filter((check) => check.before !== check.after);
  return { ...result, checks };
}

export default define.page<typeof handler>(({ data, state: site }) => {
  const { regrade, title, counts, change, search, results, next, preview } = data;
  const { id, state, all, tried, decided } = regrade;
  const isInDryRun = state === "running" && tried < all;
  const isChanging = state === "applying" || state === "undoing";
  const isInProgress = isInDryRun || isChanging;
  const awaitsApproval = state === "running" && !isInDryRun;
  return (
    <Page title={`Regrade of ${title}`} reloadSeconds={isInProgress ? 3 : undefined}>
      <WorkHeader
        cohort={data.cohort}
        title={`Regrade of ${title}`}
        path="/teach/regrade"
        state={site}
      />
      <RegradeOrigin regrade={regrade} />
      <p class="mt-6 text-xl font-semibold tracking-tight">
        {isInProgress ? PROGRESS_LABELS[state] : describeRegradeProgress(regrade)}
      </p>
      {awaitsApproval && data.draft === undefined && (
        <Alert class="mt-2 font-medium text-warn">
          No grade has changed yet. Look through the results, then{" "}
          <a href="#apply" class="underline">apply or discard them</a>.
        </Alert>
      )}
      {isInProgress && <LiveRegrade id={id} initialProgress={{ state, all, tried, decided }} />}
      {isChanging && (
        <p class="mt-2 max-w-[64ch] text-[0.9375rem] text-muted">
          It continues when you leave this page or the site restarts.
        </p>
      )}
      {regrade.applied_at !== null && <RegradeOutcome regrade={regrade} />}
      {state === "applied" && data.hasPlatforms && (
        <p class="mt-2 max-w-[64ch] text-[0.9375rem] text-muted">
          Changed scores go to connected gradebooks. A class’s “Grades” tab lists any that wait.
        </p>
      )}
      {isInDryRun && <ActionForm action="cancel">Cancel dry run</ActionForm>}
      {state === "cancelled" && <ActionForm action="resume">Resume dry run</ActionForm>}
      {counts.length > 0 && (
        <>
          <ChangeTabs id={id} counts={counts} current={change} />
          {!isInProgress && <PersonSearchForm value={search} kept={{ change }} />}
          {results.length === 0 && search !== ""
            ? <p class="mt-6 text-muted">Nobody with this kind of change matches.</p>
            : <ResultTable results={results} preview={preview} />}
          {next !== undefined && (
            <nav aria-label="Pages" class="mt-6 text-right font-medium text-accent">
              <a
                href={createListUrl("", { change, q: search, after: next })}
                class="hover:underline"
              >
                Next
              </a>
            </nav>
          )}
        </>
      )}
      {awaitsApproval && (
        <ApprovalForm
          counts={counts}
          preview={preview}
          draft={data.draft}
        />
      )}
      {data.undo && <UndoForm {...data.undo} error={data.draft?.error} />}
    </Page>
  );
});

/** Heading above the progress bar for each state of a regrade. Empty if there is no bar. */
const PROGRESS_LABELS = {
  running: "Dry run",
  applying: "Applying",
  cancelled: "",
  applied: "",
  undoing: "Undoing",
  undone: "",
};

function RegradeOrigin({ regrade }: { regrade: StoredRegrade }) {
  const { scope, cohort_id, cohort_name, actor_name, created_by, created_at } = regrade;
  return (
    <p class="mt-3 text-[0.9375rem] text-muted">
      {`${REGRADE_SCOPE_TEXTS[scope]}, `}
      {cohort_id === null ? "for everybody" : (
        <>
          for{" "}
          <a
            href={`/teach/cohorts/${cohort_id}`}
            class="underline decoration-line underline-offset-4 hover:decoration-accent"
          >
            {cohort_name}
          </a>
        </>
      )}
      {`, started by ${actor_name ?? created_by}, `}
      <Timestamp iso={created_at} />
    </p>
  );
}

function ActionForm({ action, children }: { action: "cancel" | "resume"; children: string }) {
  return (
    <form method="post" class="mt-6">
      <input type="hidden" name="action" value={action} />
      <Button kind="secondary">{children}</Button>
    </form>
  );
}

function RegradeOutcome({ regrade }: { regrade: StoredRegrade }) {
  const { scope, policy, reason, applied_at, undo_reason } = regrade;
  return (
    <p class="mt-2 max-w-[64ch] text-[0.9375rem] text-muted">
      {policy && scope !== "findings" && `${REGRADE_POLICY_TEXTS[policy].name}, `}
      {applied_at && <Timestamp iso={applied_at} />}.
      {reason !== "" && (
        <span class="mt-1 block whitespace-pre-line font-serif italic text-ink">“{reason}”</span>
      )}
      {undo_reason && (
        <span class="mt-1 block whitespace-pre-line">{`Reason for undoing: “${undo_reason}”`}</span>
      )}
    </p>
  );
}

type ChangeCount = { readonly change: VerdictChange; readonly count: number };

/** Tabs with the number of submissions for each kind of change. Each tab lists them. */
function ChangeTabs({ id, counts, current }: {
  id: string;
  counts: readonly ChangeCount[];
  current: VerdictChange;
}) {
  return (
    <nav aria-label="Kinds of change" class="mt-10">
      <ul class="flex flex-wrap gap-x-8 gap-y-3 border-b-2 border-ink">
        {counts.map(({ change, count }) => (
          <li key={change}>
            <a
              href={`/teach/regrade/${id}?${new URLSearchParams({ change })}`}
              aria-current={change === current ? "page" : undefined}
              class="block border-b-4 border-transparent pb-2 text-[0.9375rem] text-muted hover:text-ink [&[aria-current]]:border-accent [&[aria-current]]:text-ink"
            >
              <span class="block text-3xl font-semibold tabular-nums tracking-tight">{count}</span>
              {VERDICT_CHANGE_TEXTS[change]}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

function ResultTable(
  { results, preview }: { results: readonly ResultWithChecks[]; preview?: FindingsPreview },
) {
  return (
    <table class="mt-4 w-full text-left text-[0.9375rem]">
      <thead class="hidden border-b border-line text-sm md:table-header-group">
        <tr>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Learner</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Before</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">After</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Checks that differ</th>
          <th scope="col" class="py-2.5 font-semibold">Effect</th>
        </tr>
      </thead>
      <tbody class="block md:table-row-group">
        {results.map((result) => <ResultRow key={result.id} result={result} preview={preview} />)}
      </tbody>
    </table>
  );
}

function ResultRow({ result, preview }: { result: ResultWithChecks; preview?: FindingsPreview }) {
  const { submissionId, learnerName, createdAt, decision, checks } = result;
  return (
    <tr class="grid grid-cols-2 gap-x-4 gap-y-1.5 border-b border-line py-3.5 align-top md:table-row md:py-0">
      <td class="col-span-2 md:py-3 md:pr-6">
        <a
          href={`/teach/submissions/${submissionId}`}
          class="font-medium underline decoration-line underline-offset-4 hover:decoration-accent"
        >
          <bdi>{learnerName}</bdi>
        </a>
        <span class="block text-sm text-muted">
          <Timestamp iso={createdAt} />
        </span>
      </td>
      <td class="md:py-3 md:pr-6">
        <span class="block text-sm text-muted md:hidden">Before</span>
        <VerdictAndScore verdict={result.oldVerdict} score={result.oldScore} />
      </td>
      <td class="md:py-3 md:pr-6">
        <span class="block text-sm text-muted md:hidden">After</span>
        <VerdictAndScore verdict={result.verdict} score={result.score} />
      </td>
      <td class="col-span-2 md:py-3 md:pr-6">
        {checks.map(({ name, before, after }) => (
          <span key={name} class="block break-words text-sm">
            <span class="font-mono text-[0.8125rem]">{name}</span>
            <span class="text-muted">{`: ${before}, now ${after}`}</span>
          </span>
        ))}
        {checks.length === 0 && (
          <span class="text-sm text-muted">
            <span class="md:hidden">Checks that differ:</span> None
          </span>
        )}
      </td>
      <td class="col-span-2 text-sm text-muted md:py-3">
        {preview === undefined
          ? DECISION_TEXTS[decision ?? "none"]
          : <GradeEffect preview={preview} learnerId={result.learnerId} />}
      </td>
    </tr>
  );
}

const DECISION_TEXTS = {
  applied: "Applied",
  kept: "Kept",
  left: "Kept, since the learner is now also in another class",
  undone: "Undone",
  overtaken: "Replaced by a later regrade",
  none: "Undecided",
};

function VerdictAndScore({ verdict, score }: { verdict: string; score: number }) {
  return (
    <>
      <VerdictLabel verdict={verdict as Verdict} />
      <span class="ml-2 tabular-nums text-muted">{score}</span>
    </>
  );
}

function ApprovalForm({ counts, preview, draft }: {
  draft?: Draft;
  counts: readonly ChangeCount[];
  preview?: FindingsPreview;
}) {
  const countOf = (change: VerdictChange) =>
    counts.find((each) => each.change === change)?.count ?? 0;
  return (
    <section id="apply" class="mt-14 max-w-3xl rounded-xl border border-line bg-panel p-5 sm:p-8">
      <h2 class="text-2xl font-semibold tracking-tight">Apply</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        {preview !== undefined
          ? <FindingsSummary {...preview} />
          : `${countOf("loses pass")} would lose a pass, and ${
            countOf("lower")
          } more would lose points. `}
        Learners see their replaced verdicts, and you can undo the regrade.
      </p>
      <form method="post" class="mt-6 space-y-6">
        <input type="hidden" name="action" value="apply" />
        {preview === undefined
          ? <PolicyChoice chosen={draft?.policy} />
          : <input type="hidden" name="policy" value="take passes" />}
        <ReasonField isOptional={preview === undefined} error={draft?.error} />
        <div class="flex flex-wrap gap-3">
          <Button>Apply</Button>
          <Button kind="secondary" name="action" value="cancel" formNoValidate>
            Discard dry run
          </Button>
        </div>
      </form>
    </section>
  );
}

function PolicyChoice({ chosen = "never lower" }: { chosen?: string }) {
  return (
    <fieldset class="space-y-3">
      <legend class="text-sm font-semibold">Which changes should be applied?</legend>
      {REGRADE_POLICIES.map((policy) => (
        <label key={policy} class="flex gap-3 text-[0.9375rem]">
          <input
            type="radio"
            name="policy"
            value={policy}
            required
            checked={policy === chosen}
            class="mt-1 h-4 w-4 shrink-0 accent-current"
          />
          <span>
            <span class="block font-medium">{REGRADE_POLICY_TEXTS[policy].name}</span>
            <span class="text-muted">{REGRADE_POLICY_TEXTS[policy].description}</span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
