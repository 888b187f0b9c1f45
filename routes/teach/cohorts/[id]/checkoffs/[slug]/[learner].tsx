import { type Context, HttpError, page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import ProgramQuiz from "@/islands/ProgramQuiz.tsx";
import { CheckoffHistory } from "@/server/classes/checkoffs/CheckoffHistory.tsx";
import {
  type CheckoffKey,
  findPassingSubmissionId,
  isMark,
  listCheckoffs,
  MARK_LABELS,
  markCheckoff,
  withdrawCheckoff,
} from "@/server/classes/checkoffs/checkoffs.ts";
import {
  actorIdOf,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { hasQuestions, QUESTION_COUNTS } from "@/server/exercises/program_question.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { RequestError } from "@/server/http/request_error.ts";
import {
  hasRandomName,
  STAFF_NAME_FIELD,
  StaffNameField,
  storeStaffName,
} from "@/server/learners/StaffNameField.tsx";
import { askerOf } from "@/server/submissions/grader/replay_queue.ts";
import ProgramButtons from "@/islands/ProgramButtons.tsx";
import { toFileName } from "@/server/people/to_file_name.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

const FORM_ID = "checkoff";
const NOTE_LENGTH_MAX = 1_000;
const NOTE_LIMIT = `${NOTE_LENGTH_MAX.toLocaleString("en")} characters`;
const CONFLICT_MESSAGE = "Not saved: this learner got another mark while your page was open. " +
  "It is shown below. Save again to replace it.";

const WITHDRAWAL_CONFLICT_MESSAGE =
  "Not withdrawn: this learner got another mark while your page was open. It is shown below.";

/** Submitted values of the form, and the reason why it was rejected. */
type MarkDraft = Readonly<Record<"mark" | "note" | "signature" | "error", string>> & {
  /** The newest checkoff that the author has seen. Default: the one that the page shows. */
  readonly replacedId?: string;
};

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadCheckoffPage(ctx));
  },

  /** Stores or withdraws a mark, and returns to the list. */
  async POST(ctx) {
    const { key, listUrl } = await loadCheckoffPage(ctx);
    const readField = await createFieldReader(ctx.req);
    const [mark, signature] = ["mark", STAFF_NAME_FIELD].map(readField);
    const note = readField("note").replaceAll("\r\n", "\n");
    const refuse = async (error: string, status = 422) => {
      // Only the page that reports a conflict counts as having shown the other mark.
      const replacedId = status === 409 ? undefined : readField("replaces");
      const draft = { mark, note, signature, error, replacedId };
      return page(await loadCheckoffPage(ctx, draft), { status });
    };
    const { db } = ctx.state.services;
    const actorId = actorIdOf(ctx);
    const learnerId = encodeURIComponent(key.learner_id);
    if (readField("withdraw") !== "") {
      return await withdrawCheckoff(db, { ...key, id: readField("withdraw") }, actorId)
        ? ctx.redirect(`${listUrl}&withdrawn=${learnerId}`, 303)
        : await refuse(WITHDRAWAL_CONFLICT_MESSAGE, 409);
    }
    if (!isMark(mark)) return await refuse("Choose a mark.");
    if (note.length > NOTE_LENGTH_MAX) return await refuse(`Shorten the note to ${NOTE_LIMIT}.`);
    const nameError = await storeStaffName(ctx, readField);
    if (nameError !== undefined) return await refuse(nameError);
    const checkoff = { ...key, mark, note, author_id: actorId };
    return await markCheckoff(db, checkoff, readField("replaces"))
      ? ctx.redirect(`${listUrl}&saved=${learnerId}`, 303)
      : await refuse(CONFLICT_MESSAGE, 409);
  },
});

async function loadCheckoffPage(ctx: Context<State>, draft?: MarkDraft) {
  const { params: { slug, learner: learnerId }, state: { services: { db } } } = ctx;
  const cohort = await loadCohort(ctx);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const exercise = exercises.filter(hasQuestions).find((each) => each.slug === slug);
  if (exercise === undefined) throw new HttpError(404, "That exercise has no checkoffs here.");
  const person = (await listPeople(db, cohort.id)).find(({ member }) => member?.id === learnerId);
  if (person === undefined) throw new HttpError(404, "This person is not a member of this class.");
  if (learnerId === actorIdOf(ctx)) throw new HttpError(403, "Ask a colleague for your checkoff.");
  const key = { cohort_id: cohort.id, learner_id: learnerId, slug };
  const [checkoffs, needsName] = await Promise.all([listCheckoffs(db, key), hasRandomName(ctx)]);
  const program = ctx.req.method === "GET" ? await loadProgram(ctx, key) : undefined;
  const filter = { exercise: slug, section: ctx.url.searchParams.get("section") ?? "" };
  const listUrl = createListUrl(`/teach/cohorts/${cohort.id}/checkoffs`, filter);
  return {
    cohort,
    exercise,
    name: person.name,
    key,
    checkoffs,
    needsName,
    listUrl,
    draft,
    program,
  };
}

/** Loads the learner's program with new questions. On a busy site, staff ask their own. */
async function loadProgram(ctx: Context<State>, key: CheckoffKey) {
  const { db, grading } = ctx.state.services;
  const submission = await grading.submission(await findPassingSubmissionId(db, key) ?? "");
  if (submission === undefined) return undefined;
  const count = QUESTION_COUNTS.checkoff;
  const questions = await grading.makeQuestions(askerOf(ctx), submission, count)
    .catch((error) => error instanceof RequestError ? [] : Promise.reject(error));
  return { source: submission.source, language: submission.language, questions };
}

export default define.page<typeof handler>(({ data, url }) => {
  const { cohort, exercise, name, checkoffs, needsName, listUrl, draft, program } = data;
  const trail = [
    { href: `/teach/cohorts/${cohort.id}`, label: cohort.name },
    { href: listUrl, label: "Checkoffs" },
  ];
  return (
    <Page title={`Checkoff with ${name}`}>
      <Breadcrumbs trail={trail} />
      <div class="mt-3 flex flex-wrap items-center justify-between gap-4">
        <h1 class="min-w-0 break-words text-2xl font-semibold tracking-[-0.03em]">
          <bdi>{name}</bdi>{" "}
          <span class="block text-lg sm:ml-2 sm:inline font-normal tracking-normal text-muted">
            {exercise.title}
          </span>
        </h1>
        {program && (
          <ButtonLink href={url.pathname + url.search} kind="secondary">New questions</ButtonLink>
        )}
      </div>
      {program && <ProgramQuiz {...program} isForStaff />}
      {program && (
        <ProgramButtons
          author={toFileName(name)}
          source={program.source}
          slug={exercise.slug}
          language={program.language}
        />
      )}
      {!program && !draft && <p class="mt-6">This learner has no passing program.</p>}
      <MarkForm
        action={url.pathname + url.search}
        draft={draft}
        replacedId={draft?.replacedId ?? checkoffs.at(0)?.id ?? ""}
        needsName={needsName}
      />
      <CheckoffHistory checkoffs={checkoffs} timeZone={cohort.time_zone} />
      {checkoffs.length > 0 && (
        <form method="post" class="mt-4">
          <Button kind="secondary" name="withdraw" value={checkoffs[0].id}>
            {`Withdraw “${MARK_LABELS[checkoffs[0].mark]}”`}
          </Button>
        </form>
      )}
      <MarkBar chosen={draft?.mark} />
    </Page>
  );
});

function MarkForm({ action, draft, replacedId, needsName }: {
  action: string;
  draft?: MarkDraft;
  replacedId: string;
  needsName: boolean;
}) {
  return (
    <form id={FORM_ID} method="post" action={action} class="mt-8 grid max-w-2xl gap-5">
      {draft && <FormError>{draft.error}</FormError>}
      <input type="hidden" name="replaces" value={replacedId} />
      <label class="text-sm font-semibold">
        {`Note, shown to the learner (optional, up to ${NOTE_LIMIT})`}
        <textarea
          id="note"
          name="note"
          rows={3}
          maxLength={NOTE_LENGTH_MAX}
          class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem] font-normal"
        >
          {draft?.note}
        </textarea>
      </label>
      {needsName && <StaffNameField value={draft?.signature} />}
      <p class="text-sm text-muted">
        The note is saved with the mark. A mark changes no score here, but instructors can export it
        as a grade.
      </p>
    </form>
  );
}

/** Stays in view during the talk. It is outside its form, since the questions have forms too. */
function MarkBar({ chosen }: { chosen?: string }) {
  return (
    <div class="checkoff-mark">
      <fieldset class="flex min-w-0 flex-1 gap-1.5 sm:flex-none sm:gap-3">
        <legend class="sr-only">Mark</legend>
        {Object.entries(MARK_LABELS).map(([value, label]) => (
          <label
            key={value}
            class="flex min-h-[2.75rem] flex-auto flex-col items-center justify-center gap-x-2 whitespace-nowrap rounded-md border border-line px-1.5 py-1 text-[0.8125rem] font-medium hover:border-muted sm:flex-row sm:px-4 sm:text-base [&:has(:checked)]:border-accent"
          >
            <input
              type="radio"
              form={FORM_ID}
              name="mark"
              value={value}
              required
              checked={value === chosen}
            />
            {label}
          </label>
        ))}
      </fieldset>
      <Button form={FORM_ID}>Save mark</Button>
      <a href="#note" class="hidden text-sm underline underline-offset-4 sm:block">Add a note</a>
    </div>
  );
}
