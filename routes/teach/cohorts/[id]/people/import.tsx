import { type Context, HttpError, page } from "fresh";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { mailPersonalLinks } from "@/server/classes/roster/personal_links.ts";
import { listCourses } from "@/server/lti/courses.ts";
import type { State } from "@/server/site/state.ts";
import { Alert, FormError } from "@/components/Alert.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import {
  importRoster,
  type PlannedRosterEntry,
  planRosterImport,
} from "@/server/classes/roster/roster.ts";
import { define } from "@/server/site/define.ts";
import { formatCount } from "@/lib/format_count.ts";
import type { ScoreLoss } from "@/server/classes/grades/lowered_scores.ts";
import {
  ConfirmLoweredScores,
  readConsent,
  tryCohortChange,
} from "@/server/classes/grades/LoweredScores.tsx";
import { runCohortChange } from "@/server/classes/run_cohort_change.ts";
import { actorIdOf, listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { EncodingChoices } from "@/server/classes/roster/EncodingChoices.tsx";
import { EncodingError } from "@/server/classes/roster/encoding_error.ts";
import { type LineNote, UnreadableFileError } from "@/server/classes/roster/file_rows.ts";
import type { RosterFile } from "@/server/classes/roster/read_roster.ts";
import {
  readRosterChoices,
  RosterChoicesForm,
} from "@/server/classes/roster/RosterChoicesForm.tsx";
import { listImportedValues } from "@/server/classes/roster/replaced_person_values.ts";
import { describeSectionChanges } from "@/server/classes/sections/describe_section_changes.ts";
import type { Database } from "@/server/db/schema.ts";
import { toFieldReader } from "@/server/forms/posted_form.ts";
import { saveForm, toStoredValues } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

/** Maximum size of a roster file: the gradebook of a large class with a hundred columns. */
const ROSTER_BYTES_MAX = 16 * 1024 * 1024;

/** Maximum number of notes of each kind in the preview. The rest is only counted. */
const LINES_SHOWN_MAX = 200;
const PEOPLE_SHOWN_MAX = 500;

export const handler = define.handlers({
  async GET(ctx) {
    return page<PageData>({ cohort: await loadCohort(ctx) });
  },

  /** Shows a preview of the people in a file. Imports them after the instructor has confirmed. */
  async POST(ctx) {
    const { db, readRoster } = ctx.state.services;
    const cohort = await loadCohort(ctx);
    const form = await readForm(ctx.req, ROSTER_BYTES_MAX);
    const bytes = await readUploadedFile(form);
    const refuse = (error: string) => page<PageData>({ cohort, error }, { status: 422 });
    if (bytes.length === 0) {
      return refuse("The file is empty. Choose another one, or paste its lines.");
    }
    let roster: RosterFile;
    try {
      roster = await readRoster(bytes, readRosterChoices((name) => decodeUtf8(form.get(name))));
    } catch (error) {
      if (error instanceof EncodingError) {
        const undecoded = { error, packed: await encodeFileAsText(bytes) };
        return page<PageData>({ cohort, undecoded }, { status: 422 });
      }
      if (error instanceof UnreadableFileError) return refuse(error.message);
      throw error;
    }
    const readField = toFieldReader(form);
    const mailsLinks = await shouldMailLinks(ctx, cohort);
    let lowered: Preview["lowered"];
    if (readField("deed") === "import") {
      const pageUrl = `/teach/cohorts/${cohort.id}/people`;
      let query = "";
      const change = async (transaction: Database): Promise<void> => {
        const actorId = actorIdOf(ctx);
        query = `added=${await importRoster(transaction, cohort.id, roster.entries, actorId)}`;
        const scope = { cohortId: cohort.id, recipients: "new" } as const;
        if (mailsLinks) query += `&mailed=${await mailPersonalLinks(transaction, scope, actorId)}`;
      };
      const scores = await saveForm(db, {
        readField,
        pageUrl,
        list: async (db) =>
          listImportedValues(await planRosterImport(db, cohort.id, roster.entries)),
        save: (db) =>
          tryCohortChange(() => runCohortChange(db, cohort.id, readConsent(readField), change)),
      });
      if (scores === undefined) return ctx.redirect(`${pageUrl}?${query}`, 303);
      const exercises = await listCohortExerciseEntries(ctx, cohort.id);
      lowered = { scores, titles: new Map(exercises.map(({ slug, title }) => [slug, title])) };
    }
    const planned = await planRosterImport(db, cohort.id, roster.entries);
    const changes = planned.flatMap(({ entry: { name }, sectionChange }) =>
      sectionChange ? { ...sectionChange, name } : []
    );
    const dueTimeNotes = await describeSectionChanges(db, cohort.id, changes);
    const preview = {
      roster,
      planned,
      dueTimeNotes,
      lowered,
      mailsLinks,
      packed: await encodeFileAsText(bytes),
    };
    return page<PageData>({ cohort, preview });
  },
});

/** The students of a connected course come through its platform, and need no link. */
async function shouldMailLinks({ state }: Context<State>, cohort: StoredCohort): Promise<boolean> {
  const { db, sendsMail } = state.services;
  if (!sendsMail || cohort.archived_at !== null) return false;
  return (await listCourses(db, cohort.id)).length === 0;
}

async function readUploadedFile(form: Awaited<ReturnType<typeof readForm>>) {
  const packedFile = decodeUtf8(form.get("packed"));
  if (packedFile !== "") return await decodeFileFromText(packedFile);
  const file = form.get("file");
  return (file?.length ? file : form.get("text")) ?? new Uint8Array();
}

interface PageData {
  readonly cohort: Awaited<ReturnType<typeof loadCohort>>;
  readonly preview?: Preview;
  /** A file that needs another encoding. */
  readonly undecoded?: { readonly error: EncodingError; readonly packed: Preview["packed"] };
  readonly error?: string;
}

interface Preview {
  readonly roster: RosterFile;
  readonly planned: readonly PlannedRosterEntry[];
  readonly dueTimeNotes: readonly string[];
  readonly mailsLinks: boolean;
  /** Scores that the import would lower, and the titles of exercises by slug. */
  readonly lowered?: { scores: readonly ScoreLoss[]; titles: ReadonlyMap<string, string> };
  /**
   * The uploaded file as text, which the form sends again when the instructor confirms: see
   * `encodeFileAsText`.
   */
  readonly packed: string;
}

export default define.page<typeof handler>(({ data, state }) => (
  <Page title={`Import a roster: ${data.cohort.name}`}>
    <CohortHeader
      cohort={data.cohort}
      title="Import a roster"
      currentTab="/people"
      role={state.learner!.role}
    />
    <div class="mt-8 max-w-4xl">
      <ImportStep {...data} />
    </div>
  </Page>
));

function ImportStep({ cohort: { id }, preview, undecoded, error }: PageData) {
  if (preview !== undefined) return <ImportPreview preview={preview} id={id} />;
  if (undecoded === undefined) return <ChooseFile error={error} />;
  return (
    <form method="post" enctype="multipart/form-data">
      <input type="hidden" name="packed" value={undecoded.packed} />
      <EncodingChoices error={undecoded.error} />
      <ButtonLink href={`/teach/cohorts/${id}/people/import`} kind="secondary" class="mt-6">
        Choose another file
      </ButtonLink>
    </form>
  );
}

function ChooseFile({ error }: { error: string | undefined }) {
  return (
    <form method="post" enctype="multipart/form-data" class="grid max-w-3xl gap-6">
      <p class="max-w-[60ch] font-serif text-lg leading-relaxed text-muted">
        Choose the list of participants or the gradebook that your learning platform exports, or any
        table with names. You get a preview before anything is saved.
      </p>
      {error !== undefined && <FormError id="file-error">{error}</FormError>}
      <label class="text-sm font-semibold">
        {`Excel, OpenDocument, CSV or text file, up to ${ROSTER_BYTES_MAX >> 20} MiB`}
        <input
          type="file"
          name="file"
          accept=".xlsx,.xls,.ods,.csv,.tsv,.txt,text/csv,text/plain,text/tab-separated-values"
          aria-describedby={error === undefined ? undefined : "file-error"}
          class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 font-normal"
        />
      </label>
      <label class="text-sm font-semibold">
        Or paste its lines, or the recipients of an e-mail
        <textarea
          name="text"
          rows={8}
          placeholder="name,email,student number,section"
          class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 font-mono text-sm font-normal"
        />
      </label>
      <div>
        <Button>Preview</Button>
      </div>
    </form>
  );
}

function ImportPreview({ preview, id }: { preview: Preview; id: string }) {
  const { roster, planned, packed } = preview;
  const { errors, skipped } = roster;
  const newCount = planned.filter(({ change }) => change === "new").length;
  const alreadyListedCount = planned.length - newCount;
  const movedCount = planned.filter(({ oldSection }) => oldSection !== undefined).length;
  const hasChanges = planned.some(({ change }) => change !== "unchanged");
  // The question about scores comes later in the form, and must get the focus.
  const Summary = preview.lowered ? "div" : Alert;
  return (
    <form method="post" enctype="multipart/form-data">
      <input type="hidden" name="packed" value={packed} />
      <SeenField values={toStoredValues(listImportedValues(planned))} />
      <Summary>
        <h2 class="text-2xl font-semibold tracking-tight">
          {planned.length === 0 && errors.length === 0
            ? "No people found"
            : newCount === 1
            ? "1 new person"
            : `${newCount} new people`}
          {errors.length > 0 &&
            `, ${errors.length} ${errors.length === 1 ? "mistake" : "mistakes"}`}
        </h2>
        <p class="mt-2 text-muted">
          {alreadyListedCount > 0 &&
            `${alreadyListedCount} ${
              alreadyListedCount === 1 ? "is" : "are"
            } on the roster already. `}
          Nothing is stored yet.
          {preview.mailsLinks && " When you import, new people get their personal link by e-mail."}
        </p>
      </Summary>
      {movedCount > 0 && (
        <p class="mt-2 font-medium text-warn">
          {`${formatCount(movedCount, "student")} will move to another section. ` +
            'To keep the current sections, choose "Change it" and set "Section" to "None".'}
        </p>
      )}
      {preview.dueTimeNotes.map((note) => <p key={note} class="mt-2 break-words">{note}</p>)}
      {/* The first button is the one that Enter presses: it updates the preview and imports nothing. */}
      <RosterChoicesForm roster={roster} />
      {preview.lowered && (
        <ConfirmLoweredScores
          {...preview.lowered}
          cancelUrl={`/teach/cohorts/${id}/people`}
          action={{ name: "deed", value: "import" }}
        />
      )}
      <FileLines title="These lines have mistakes and will be left out" lines={errors} areErrors />
      <FileLines title="These lines are not students and will be left out" lines={skipped} />
      <FileLines title="Check these lines" lines={listDoubts(preview)} />
      <div class="mt-6 flex flex-wrap gap-3">
        {hasChanges && (
          <Button name="deed" value="import">
            {newCount === 0
              ? "Update the roster"
              : `Add ${newCount === 1 ? "1 person" : `${newCount} people`}`}
          </Button>
        )}
        <ButtonLink href={`/teach/cohorts/${id}/people/import`} kind="secondary">
          Choose another file
        </ButtonLink>
      </div>
      {planned.length > 0 && <PlannedEntries planned={planned} />}
    </form>
  );
}

/** Lists the doubts about the file itself, and its conflicts with the roster. */
function listDoubts({ roster, planned }: Preview): LineNote[] {
  const conflicts = planned.flatMap(({ entry, conflict }, index) =>
    conflict === undefined
      ? []
      : [{ line: roster.entryLines[index], message: `${entry.name}: ${conflict}` }]
  );
  return [...roster.doubts, ...conflicts].sort((one, other) => one.line - other.line);
}

function FileLines({ title, lines, areErrors = false }: {
  title: string;
  lines: readonly LineNote[];
  areErrors?: boolean;
}) {
  if (lines.length === 0) return null;
  return (
    <section
      class={`mt-6 rounded-xl border px-5 py-4 ${
        areErrors ? "border-bad/50 bg-bad/10" : "border-line"
      }`}
    >
      <h3 class="font-semibold">{title}</h3>
      <ul class="mt-2 space-y-1 text-[0.9375rem]">
        {lines.slice(0, LINES_SHOWN_MAX).map(({ line, message }, index) => (
          <li key={index} class="break-words">
            <span class="font-medium tabular-nums">{`Line ${line}: `}</span>
            {message}
          </li>
        ))}
      </ul>
      {lines.length > LINES_SHOWN_MAX && (
        <p class="mt-2">{`And ${lines.length - LINES_SHOWN_MAX} more.`}</p>
      )}
    </section>
  );
}

/** Changes to known people come first, then new people. */
function rankChange({ change }: PlannedRosterEntry): number {
  return ["new", "unchanged"].indexOf(change);
}

function PlannedEntries({ planned }: { planned: Preview["planned"] }) {
  const isCut = planned.length > PEOPLE_SHOWN_MAX;
  const shown = isCut
    ? planned.toSorted((one, other) => rankChange(one) - rankChange(other)).slice(
      0,
      PEOPLE_SHOWN_MAX,
    )
    : planned;
  return (
    <table class="mt-6 w-full text-left text-[0.9375rem]">
      {isCut && (
        <caption class="pb-2 text-left text-muted">
          {`${PEOPLE_SHOWN_MAX} of ${
            formatCount(planned.length, "row")
          } are shown, with changes first.`}
        </caption>
      )}
      <thead class="border-b-2 border-ink text-sm">
        <tr>
          <th scope="col" class="py-2 pr-6 font-semibold">Name</th>
          <th scope="col" class="hidden py-2 pr-6 font-semibold sm:table-cell">E-mail</th>
          <th scope="col" class="hidden py-2 pr-6 font-semibold sm:table-cell">Student number</th>
          <th scope="col" class="w-2/5 py-2 font-semibold sm:w-1/4">On the roster</th>
        </tr>
      </thead>
      <tbody>
        {shown.map((each, index) => (
          <tr key={index} class="border-b border-line align-top">
            <td class="break-words py-2 pr-6">
              <bdi>{each.entry.name}</bdi>
              {each.entry.section && (
                <span class="block text-sm text-muted [overflow-wrap:anywhere]">
                  {`Section: ${each.entry.section}`}
                </span>
              )}
              {/* Hidden on phones, which have no room for these columns. */}
              {[each.entry.email, each.entry.studentNumber].filter(Boolean).map((text) => (
                <span key={text} class="block break-all text-sm text-muted sm:hidden">
                  {text}
                </span>
              ))}
            </td>
            <td class="hidden break-all py-2 pr-6 text-muted sm:table-cell">
              {each.entry.email ?? "none"}
            </td>
            <td class="hidden break-all py-2 pr-6 text-muted sm:table-cell">
              {each.entry.studentNumber ?? "none"}
            </td>
            <td class="py-2 [overflow-wrap:anywhere]">{describeChange(each)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function describeChange(planned: PlannedRosterEntry): string {
  const { entry, change, knownName, oldEmail, oldSection } = planned;
  const existsText = knownName === undefined ? "exists" : `exists as ${knownName}`;
  const changeTexts = {
    new: "new",
    "filled in": `${existsText}, will be completed`,
    "new address": `${existsText}, address changes from ${oldEmail} to ${entry.email}`,
    "new section": existsText,
    unchanged: existsText,
  };
  return [
    changeTexts[change],
    oldSection && `moves from ${oldSection} to ${entry.section}`,
  ].filter(Boolean).join("; ");
}

/**
 * Encodes a file as text for a hidden form field, so that the import gets the same bytes as the
 * preview.
 */
async function encodeFileAsText(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const packed = new Blob([bytes]).stream().pipeThrough(new CompressionStream("gzip"));
  return (await new Response(packed).bytes()).toBase64();
}

/**
 * Decodes a file that `encodeFileAsText` has encoded.
 *
 * @throws HttpError if it does not come from `encodeFileAsText`, or if the file is too large.
 */
async function decodeFileFromText(text: string): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  try {
    const packed = new Blob([Uint8Array.fromBase64(text)]).stream();
    for await (const chunk of packed.pipeThrough(new DecompressionStream("gzip"))) {
      length += chunk.length;
      if (length > ROSTER_BYTES_MAX) break;
      chunks.push(chunk);
    }
  } catch {
    throw new HttpError(400, "The upload failed. Choose the file again.");
  }
  if (length > ROSTER_BYTES_MAX) {
    throw new HttpError(413, "The roster is too large: the limit is 16 MiB.");
  }
  return await new Blob(chunks).bytes();
}
