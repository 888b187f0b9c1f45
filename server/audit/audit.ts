import type { AuditTable, Database } from "@/server/db/schema.ts";
import { newId } from "../new_id.ts";
import type { AuditAction } from "./audit_actions.ts";
import { type AuditReader, isReadableBy } from "./audit_reader.ts";
import { isAmong } from "@/server/db/is_among.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { isRealLearner } from "@/server/people/made_up_learners.ts";
import { isInScope, rosterName, type RosterScope } from "@/server/people/roster_names.ts";

/** A new entry for the audit log. */
export interface AuditEntry {
  /** Account that performed the action. */
  readonly actorId: string;
  readonly action: AuditAction;
  /** Id of the affected person or object: a learner, a submission, a cohort, `cohort/slug`. */
  readonly subject: string;
  /**
   * Old and new value as `from` and `to`, the reason as `reason`, and further details. Never a
   * secret such as a password, token or join code. Entries outlive the people whom they mention, so
   * use ids: never a person's name, address or student number. `eraseTexts` lists the free texts.
   */
  readonly detail?: AuditDetail;
}

/** The staff member who revokes a learner's token or shared link, and the reason. */
export interface StaffRevocation {
  readonly actorId: string;
  readonly reason: string;
}

export type AuditDetail = Readonly<Record<string, string | number | boolean | null | undefined>>;

/**
 * Records an action that changed a grade, a role or a cohort. Call it in the same transaction as
 * the change, so that neither is stored without the other.
 */
export async function recordAudit(db: Database, entry: AuditEntry): Promise<void> {
  await recordAudits(db, [entry]);
}

/** PostgreSQL and SQLite limit the number of parameters per statement. Each row needs six. */
const ROWS_PER_INSERT = 500;

export async function recordAudits(db: Database, entries: readonly AuditEntry[]): Promise<void> {
  const createdAt = new Date().toISOString();
  const real = await dropSampleEntries(db, entries);
  const rows = real.map(({ actorId, action, subject, detail = {} }): AuditTable => ({
    id: newId(),
    created_at: createdAt,
    actor_id: actorId,
    action,
    subject,
    detail: JSON.stringify(detail),
  }));
  for (let start = 0; start < rows.length; start += ROWS_PER_INSERT) {
    await db.insertInto("audit").values(rows.slice(start, start + ROWS_PER_INSERT)).execute();
  }
}

/** Entries are never deleted, and a sample class must leave nothing behind. */
async function dropSampleEntries(
  db: Database,
  entries: readonly AuditEntry[],
): Promise<AuditEntry[]> {
  const scopeOf = ({ subject, detail }: AuditEntry): string =>
    String(detail?.cohort ?? subject.split("/")[0]);
  const isListed = isAmong(db, "id", [...new Set(entries.map(scopeOf))]);
  const madeUpWork = db.selectFrom("submissions").where(isListed)
    .where(({ not }) => not(isRealLearner("learner_id"))).select("id");
  const samples = await db.selectFrom("cohorts").where(isListed).where("is_sample", "=", 1)
    .select("id").unionAll(madeUpWork).execute();
  return entries.filter((entry) => !samples.some(({ id }) => id === scopeOf(entry)));
}

/** An entry of the audit log, with the actor's name if known. */
export interface StoredAuditEntry {
  readonly id: string;
  readonly createdAt: string;
  readonly actorId: string;
  readonly actorName: string | null;
  readonly action: string;
  readonly subject: string;
  readonly subjectName: string | null;
  readonly detail: AuditDetail;
}

export interface AuditFilter {
  /** Default: an owner, who reads all entries. */
  readonly reader?: AuditReader;
  readonly action?: AuditAction;
  /**
   * Person to search for: the actor, the subject, or the author of the subject. An id, or a
   * search: see `findPeople`.
   */
  readonly person?: string;
  /** Earliest time, included. ISO 8601, UTC. */
  readonly since?: string;
  /** Latest time, excluded. ISO 8601, UTC. */
  readonly until?: string;
  /** Only entries older than the one with this id. */
  readonly before?: string;
  readonly limit: number;
}

/** Lists entries of the audit log, newest first. */
export async function listAudit(db: Database, filter: AuditFilter): Promise<StoredAuditEntry[]> {
  const { reader, action, person, since, until, before, limit } = filter;
  const nameOf = (table: string) => rosterName(reader?.cohortIds, table).$castTo<string | null>();
  const personIds = person === undefined
    ? []
    : [person, ...await findPeople(db, person, reader?.cohortIds, { includesOthers: true })];
  const rows = await db.selectFrom("audit")
    .leftJoin("learners as actor", "actor.id", "audit.actor_id")
    .leftJoin("learners as target", "target.id", "audit.subject")
    .$if(reader !== undefined, (query) => query.where(isReadableBy(reader!)))
    .$if(action !== undefined, (query) => query.where("audit.action", "=", action!))
    .$if(since !== undefined, (query) => query.where("audit.created_at", ">=", since!))
    .$if(until !== undefined, (query) => query.where("audit.created_at", "<", until!))
    .$if(before !== undefined, (query) => query.where("audit.id", "<", before!))
    .$if(person !== undefined, (query) =>
      query.where((each) =>
        each.or([
          isAmong(db, "audit.actor_id", personIds),
          isAmong(db, "audit.subject", personIds),
          each.exists(
            each.selectFrom("submissions")
              .whereRef("submissions.id", "=", "audit.subject")
              .where(isAmong(db, "submissions.learner_id", personIds))
              .select("submissions.id"),
          ),
        ])
      ))
    .orderBy("audit.id", "desc")
    .limit(limit)
    .select([
      "audit.id",
      "audit.created_at as createdAt",
      "audit.actor_id as actorId",
      nameOf("actor").as("actorName"),
      "audit.action",
      "audit.subject",
      nameOf("target").as("subjectName"),
      "audit.detail",
    ])
    .execute();
  return rows.map(({ detail, ...row }) => ({ ...row, detail: JSON.parse(detail) }));
}

/** Describes the entries that record the changes of one thing. */
export interface AuditSearch {
  readonly actions: readonly AuditAction[];
  readonly subject: string;
  /** Default: all details match. */
  readonly matches?: (detail: AuditDetail) => boolean;
}

const ENTRIES_SEARCHED_MAX = 200;

/** Returns the newest entry that matches, if it is among the subject's recent ones. */
export async function findNewestAudit(
  db: Database,
  { actions, subject, matches = () => true }: AuditSearch,
): Promise<Pick<StoredAuditEntry, "actorId" | "actorName" | "createdAt"> | undefined> {
  const rows = await db.selectFrom("audit")
    .leftJoin("learners", "learners.id", "audit.actor_id")
    .where("action", "in", actions)
    .where("subject", "=", subject)
    .orderBy("audit.id", "desc")
    .limit(ENTRIES_SEARCHED_MAX)
    .select(["actor_id as actorId", "name as actorName", "audit.created_at as createdAt", "detail"])
    .execute();
  return rows.find(({ detail }) => matches(JSON.parse(detail)));
}

const ENTRIES_PER_PAGE = 500;

/** Yields all matching entries, newest first. Reads them page by page, since there can be many. */
export async function* listAuditPages(
  db: Database,
  filter: Omit<AuditFilter, "limit" | "before">,
): AsyncGenerator<StoredAuditEntry[]> {
  let lastEntryId: string | undefined;
  for (;;) {
    const page = await listAudit(db, { ...filter, before: lastEntryId, limit: ENTRIES_PER_PAGE });
    if (page.length > 0) yield page;
    if (page.length < ENTRIES_PER_PAGE) return;
    lastEntryId = page.at(-1)!.id;
  }
}

/** An object that an id in the audit log refers to. */
export type AuditedObject =
  | { readonly kind: "cohort" | "roster entry" | "account"; readonly name: string }
  /** For a submission, `name` is the name of its learner. */
  | { readonly kind: "submission"; readonly name: string; readonly slug: string }
  | { readonly kind: "regrade"; readonly slug: string };

/**
 * Finds the objects that some ids refer to. Omits deleted ones, and the roster entries of people who
 * have deleted their data.
 */
export async function resolveAuditNames(
  db: Database,
  ids: readonly string[],
  scope?: RosterScope,
): Promise<ReadonlyMap<string, AuditedObject>> {
  if (ids.length === 0) return new Map();
  const [cohorts, accounts, entries, submissions, regrades] = await Promise.all([
    db.selectFrom("cohorts").where("id", "in", ids).where(isInScope("id", scope)).select([
      "id",
      "name",
    ]).execute(),
    db.selectFrom("learners").where("id", "in", ids).select(["id", "name"]).execute(),
    db.selectFrom("roster").where("id", "in", ids).where("account_deleted_at", "is", null).select([
      "id",
      "name",
    ]).execute(),
    db.selectFrom("submissions")
      .innerJoin("learners", "learners.id", "submissions.learner_id")
      .where("submissions.id", "in", ids)
      .select(["submissions.id", rosterName(scope).as("name"), "submissions.slug"])
      .execute(),
    db.selectFrom("regrades").where("id", "in", ids).select(["id", "slug"]).execute(),
  ]);
  return new Map<string, AuditedObject>([
    ...cohorts.map(({ id, name }) => [id, { kind: "cohort", name }] as const),
    ...accounts.map(({ id, name }) => [id, { kind: "account", name }] as const),
    ...entries.map(({ id, name }) => [id, { kind: "roster entry", name }] as const),
    ...submissions.map(({ id, ...rest }) => [id, { kind: "submission", ...rest }] as const),
    ...regrades.map(({ id, slug }) => [id, { kind: "regrade", slug }] as const),
  ]);
}
