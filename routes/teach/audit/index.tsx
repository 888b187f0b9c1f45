import { type Context, page } from "fresh";
import { type ComponentChildren, Fragment } from "preact";
import { Button } from "@/components/Button.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import {
  type AuditedObject,
  type AuditFilter,
  listAudit,
  listAuditPages,
  recordAudit,
  resolveAuditNames,
  type StoredAuditEntry,
} from "@/server/audit/audit.ts";
import { AUDIT_ACTIONS, isAuditAction } from "@/server/audit/audit_actions.ts";
import type { AuditReader } from "@/server/audit/audit_reader.ts";
import { filterCohortsOfInstructor } from "@/server/classes/cohort_instructors.ts";
import { isOwner } from "@/server/classes/cohort_staff.ts";
import { listCohorts } from "@/server/classes/cohorts.ts";
import { StaffNav } from "@/server/classes/StaffNav.tsx";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import type { State } from "@/server/site/state.ts";
import { describeAuditEntry } from "@/server/site/describe_audit_entry.ts";
import { define } from "@/server/site/define.ts";
import { writeAuditCsv } from "@/server/audit/audit_csv.ts";
import { createDownloadResponse } from "@/server/http/download.ts";

const PAGE_SIZE = 50;

export const handler = define.handlers({
  /** Shows a page of entries. With `format=csv`, downloads all matching entries. */
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const query = readQuery(ctx.url.searchParams);
    const reader = await findReader(ctx);
    if (ctx.url.searchParams.get("format") === "csv") {
      return await exportEntries(ctx, query, reader);
    }
    // Read one more entry than the page shows, to know whether there are older ones.
    const entries = await listAudit(db, {
      ...toAuditFilter(query),
      reader,
      limit: PAGE_SIZE + 1,
    });
    const lines = entries.slice(0, PAGE_SIZE);
    const olderUrl = entries.length > PAGE_SIZE
      ? createAuditUrl({ ...query, before: lines.at(-1)!.id })
      : "";
    const newestUrl = query.before === "" ? "" : createAuditUrl({ ...query, before: "" });
    const [objects, exercises] = await Promise.all([
      resolveAuditNames(db, lines.flatMap(listIds), reader?.cohortIds),
      grading.exercises(),
    ]);
    const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
    return page({ query, lines, names: { objects, titles }, olderUrl, newestUrl });
  },
});

async function findReader(ctx: Context<State>): Promise<AuditReader | undefined> {
  if (isOwner(ctx)) return undefined;
  const { db } = ctx.state.services;
  const cohorts = await filterCohortsOfInstructor(db, await listCohorts(db), actorIdOf(ctx));
  return { id: actorIdOf(ctx), cohortIds: cohorts.map(({ id }) => id) };
}

async function exportEntries(
  ctx: Context<State>,
  query: AuditQuery,
  reader?: AuditReader,
): Promise<Response> {
  const { db } = ctx.state.services;
  const { before: _, ...filters } = query;
  // The text of the filter may be a learner's name.
  const logged = { ...filters, person: filters.person && "not recorded" };
  const detail = Object.fromEntries(Object.entries(logged).filter(([, value]) => value !== ""));
  const entry = { actorId: actorIdOf(ctx), action: "audit.export", subject: "audit" } as const;
  await recordAudit(db, { ...entry, detail });
  const filter = { ...toAuditFilter({ ...filters, before: "" }), reader };
  const csvChunks = writeAuditCsv(listAuditPages(db, filter));
  const body = ReadableStream.from(csvChunks).pipeThrough(new TextEncoderStream());
  return createDownloadResponse(body, { name: "audit.csv", type: "text/csv; charset=utf-8" });
}

/** Returns the ids in an audit entry that the page replaces with names. */
function listIds({ subject, detail }: StoredAuditEntry): string[] {
  return [subject.split("/")[0], ...Object.values(detail)].filter((id) => typeof id === "string");
}

/** Values of the filter form; empty by default. */
interface AuditQuery {
  readonly action: string;
  readonly person: string;
  readonly from: string;
  readonly to: string;
  /** Id of the entry before which the page begins. */
  readonly before: string;
}

function readQuery(params: URLSearchParams): AuditQuery {
  const read = (name: string) => (params.get(name) ?? "").trim();
  const action = read("action");
  return {
    action: isAuditAction(action) ? action : "",
    person: read("person"),
    from: readDay(read("from")),
    to: readDay(read("to")),
    before: read("before"),
  };
}

/** Returns the date if it is valid, such as `2026-12-22`, otherwise "". */
function readDay(text: string): string {
  return /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text)) ? text : "";
}

const DAY_MS = 24 * 3_600_000;

function toAuditFilter(
  { action, person, from, to, before }: AuditQuery,
): Omit<AuditFilter, "limit"> {
  const dayAfter = to === "" ? undefined : new Date(Date.parse(to) + DAY_MS).toISOString();
  return {
    ...isAuditAction(action) && { action },
    ...person !== "" && { person },
    ...from !== "" && { since: `${from}T00:00:00.000Z` },
    ...dayAfter !== undefined && { until: dayAfter },
    ...before !== "" && { before },
  };
}

function createAuditUrl(query: AuditQuery): string {
  const filledFields = Object.entries(query).filter(([, value]) => value !== "");
  return `/teach/audit?${new URLSearchParams(filledFields)}`;
}

export default define.page<typeof handler>(({ data, state }) => {
  const { query, lines, names, olderUrl, newestUrl } = data;
  return (
    <Page title="Audit log">
      <StaffNav currentPath="/teach/audit" user={state.learner!} />
      <h1 class="mt-8 text-4xl font-semibold tracking-[-0.03em]">Audit log</h1>
      <p class="mt-4 max-w-[60ch] font-serif text-lg leading-relaxed text-muted">
        Changes to grades, staff, classes and sign-in methods, with time, person and previous value.
        Instructors see the entries about their own classes. Nobody can edit an entry, but the
        reasons given for a person are erased when they delete their data.
      </p>
      <AuditFilterForm query={query} />
      {lines.length === 0
        ? <p class="mt-10 font-serif text-xl text-muted">No matching entries.</p>
        : <AuditTable entries={lines} names={names} />}
      <nav aria-label="Pages" class="mt-6 flex gap-6 font-medium text-accent">
        {newestUrl !== "" && <a href={newestUrl} class="hover:underline">Newest</a>}
        {olderUrl !== "" && <a href={olderUrl} class="ml-auto hover:underline">Older</a>}
      </nav>
    </Page>
  );
});

function AuditFilterForm({ query }: { query: AuditQuery }) {
  return (
    <form
      role="search"
      aria-label="Audit log"
      class="mt-8 grid items-end gap-4 sm:grid-cols-2 lg:grid-cols-[2fr_2fr_1fr_1fr_auto]"
    >
      <SelectField label="Action" name="action">
        <option value="">All actions</option>
        {Object.entries(AUDIT_ACTIONS).map(([action, words]) => (
          <option key={action} value={action} selected={action === query.action}>{words}</option>
        ))}
      </SelectField>
      <TextField label="Name, e-mail, student number or id" name="person" value={query.person} />
      <TextField label="From" name="from" type="date" value={query.from} />
      <TextField label="Until" name="to" type="date" value={query.to} />
      <div class="flex gap-3">
        <Button kind="secondary">Show</Button>
        <Button kind="secondary" name="format" value="csv">As CSV</Button>
      </div>
    </form>
  );
}

/** Names of the objects that entries mention, by id, and titles of exercises, by slug. */
interface AuditNames {
  readonly objects: ReadonlyMap<string, AuditedObject>;
  readonly titles: ReadonlyMap<string, string>;
}

function AuditTable(
  { entries, names }: { entries: readonly StoredAuditEntry[]; names: AuditNames },
) {
  return (
    <table class="mt-10 w-full text-left text-[0.9375rem]">
      <thead class="hidden border-b-2 border-ink text-sm md:table-header-group">
        <tr>
          <th scope="col" class="py-2.5 pr-6 font-semibold">When</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Who</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">What</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Subject</th>
          <th scope="col" class="py-2.5 font-semibold">Details</th>
        </tr>
      </thead>
      <tbody class="block border-t-2 border-ink md:table-row-group md:border-0">
        {entries.map((entry) => <AuditRow key={entry.id} entry={entry} names={names} />)}
      </tbody>
    </table>
  );
}

function AuditRow({ entry, names }: { entry: StoredAuditEntry; names: AuditNames }) {
  const { createdAt, actorId, actorName, action } = entry;
  return (
    <tr class="grid gap-y-1 border-b border-line py-3.5 md:table-row md:py-0">
      <td class="text-muted md:py-3 md:pr-6 md:align-top">
        <Timestamp iso={createdAt} />
      </td>
      <td class="md:py-3 md:pr-6 md:align-top">
        <NameOrId id={actorId} name={actorName} />
      </td>
      <td class="font-medium md:min-w-[9.5rem] md:py-3 md:pr-6 md:align-top">
        {isAuditAction(action) ? AUDIT_ACTIONS[action] : action}
      </td>
      <td class="md:py-3 md:pr-6 md:align-top">
        <AuditSubject entry={entry} names={names} />
      </td>
      <td class="break-words md:py-3 md:align-top">
        <AuditDetails entry={entry} names={names} />
      </td>
    </tr>
  );
}

/** Shows a name, or the id if there is no name. */
function NameOrId({ id, name }: { id: string; name: string | null }) {
  if (name !== null) return <bdi title={id}>{name}</bdi>;
  return <span class="break-all font-mono text-[0.8125rem] text-muted">{id}</span>;
}

/** Subject of an audit entry, linked if it has a page. */
function AuditSubject({ entry, names }: { entry: StoredAuditEntry; names: AuditNames }) {
  const { action, subject, subjectName, detail } = entry;
  if (subjectName === null) return <SubjectLink id={subject} names={names} />;
  const { cohort } = detail;
  const isMember = typeof cohort === "string" && names.objects.has(cohort) &&
    /^(?:grade|checkoff|excuse|extension|account|member\.add)/.test(action);
  if (isMember) {
    const href = `/teach/cohorts/${cohort}/learners/${encodeURIComponent(subject)}`;
    return <TextLink href={href} text={<bdi>{subjectName}</bdi>} />;
  }
  if (!/^(?:reset|share|token)\./.test(action)) return <NameOrId id={subject} name={subjectName} />;
  return (
    <TextLink
      href={`/teach/people/${encodeURIComponent(subject)}`}
      text={<bdi>{subjectName}</bdi>}
    />
  );
}

/**
 * Link to a cohort, an exercise of a cohort (`cohort/slug`), a submission or a regrade, with its
 * name.
 */
function SubjectLink({ id, names: { objects, titles } }: { id: string; names: AuditNames }) {
  const [objectId, slug] = id.split("/");
  const object = objects.get(objectId);
  const titleOf = (text: string) => titles.get(text) ?? text;
  switch (object?.kind) {
    case undefined:
      return <NameOrId id={id} name={id === "audit" ? "Audit log" : null} />;
    case "cohort": {
      const text = slug === undefined ? object.name : `${titleOf(slug)}, ${object.name}`;
      const exercisePath = slug === undefined ? "" : `/exercises/${slug}`;
      return <TextLink href={`/teach/cohorts/${objectId}${exercisePath}`} text={text} />;
    }
    case "account":
    case "roster entry":
      return <NameOrId id={id} name={object.name} />;
    case "submission":
      return (
        <TextLink
          href={`/teach/submissions/${objectId}`}
          text={
            <>
              <bdi>{object.name}</bdi>, {titleOf(object.slug)}
            </>
          }
        />
      );
    case "regrade":
      return (
        <TextLink
          href={`/teach/regrade/${objectId}`}
          text={`Regrade of ${titleOf(object.slug)}`}
        />
      );
  }
}

function TextLink({ href, text }: { href: string; text: ComponentChildren }) {
  return <a href={href} class="break-words underline decoration-line underline-offset-4">{text}</a>;
}

function AuditDetails({ entry, names }: { entry: StoredAuditEntry; names: AuditNames }) {
  return (
    <>
      {describeAuditEntry(entry).map(({ label, values }) => (
        <p key={label}>
          {label && (
            <>
              <span class="text-muted">{label}:</span>
              {" "}
            </>
          )}
          {values.map((text, index) => (
            <Fragment key={index}>
              {index > 0 && <span role="img" aria-label="became" class="mx-1.5">→</span>}
              <bdi>
                <DetailValue text={text} names={names} />
              </bdi>
            </Fragment>
          ))}
        </p>
      ))}
      {entry.detail.reason && <p class="font-serif italic">“{entry.detail.reason}”</p>}
    </>
  );
}

/** Formats a time, an exercise or a name, or returns the text itself. */
function DetailValue({ text, names }: { text: string; names: AuditNames }) {
  if (names.objects.has(text)) return <SubjectLink id={text} names={names} />;
  if (/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(text)) return <Timestamp iso={text} />;
  return <>{names.titles.get(text) ?? text}</>;
}
