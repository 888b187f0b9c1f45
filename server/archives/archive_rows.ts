import type { Insertable } from "kysely";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { NOTIFICATIONS_PATH } from "@/server/classes/announcements.ts";
import { listPassedChecks } from "@/server/db/attempt_progress.ts";
import type { Database, Schema } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { formatId, newId } from "../new_id.ts";
import type {
  AnnouncementLine,
  ArchiveLine,
  ExtensionLine,
  Holder,
  KeptAttemptLine,
  ManualGradeLine,
  MemberLine,
  RosterLine,
  SubmissionLine,
} from "./archive_line.ts";

/** Placeholder for an author with no name in the archive. */
const IMPORTED_AUTHOR = "imported";

/** The tables that an archive fills. Each refers only to earlier ones. */
const TABLES = [
  "cohort_exercises",
  "section_due_times",
  "imported_authors",
  "learners",
  "memberships",
  "roster",
  "submissions",
  "verdicts",
  "failures",
  "verdict_history",
  "remarks",
  "overrides",
  "checkoffs",
  "extensions",
  "solution_openings",
  "kept_attempts",
  "announcements",
  "notifications",
] as const;

type Table = typeof TABLES[number];

/** Size of a batch, in rows and in characters of programs and verdicts. Pages wait for one batch. */
const BATCH_ROWS = 600;
const BATCH_CHARACTERS = 2_000_000;

/** Turns the lines of an archive into rows with new ids, and inserts them in batches. */
export class ArchiveRows {
  readonly #cohortId: string;
  /** New ids, by the ids in the archive. */
  readonly #memberIds = new Map<string, string>();
  readonly #entryIds = new Map<string, string>();
  readonly #submissionIds = new Map<string, string>();
  /** New ids, by name. */
  readonly #authorIds = new Map<string, string>();
  /** New id of each member's first roster entry, by the member's id in the archive. */
  readonly #entryIdsByMember = new Map<string, string>();
  #position = 0;
  #batch = createBatch();

  constructor(cohortId: string) {
    this.#cohortId = cohortId;
  }

  /** New ids of the members so far. */
  get learnerIds(): string[] {
    return [...this.#memberIds.values()];
  }

  get isBatchFull(): boolean {
    return this.#batch.rowCount >= BATCH_ROWS || this.#batch.characters >= BATCH_CHARACTERS;
  }

  /** Adds the rows of a line to the batch. Its references must be valid. */
  add(line: ArchiveLine): void {
    const cohort_id = this.#cohortId;
    switch (line.kind) {
      case "exercise": {
        const { slug, opensAt: opens_at, dueAt: due_at } = line;
        const closed_since = line.closedSince ?? new Date().toISOString();
        return this.#addRow("cohort_exercises", {
          cohort_id,
          slug,
          opens_at,
          due_at,
          closed_since,
        });
      }
      case "section time": {
        const { section, slug, dueAt: due_at } = line;
        return this.#addRow("section_due_times", { cohort_id, section, slug, due_at });
      }
      case "member":
        return this.#addMember(line);
      case "place":
        return this.#addRosterEntry(line);
      case "submission":
        return this.#addSubmission(line);
      case "override":
        return this.#addManualGrade(line);
      case "checkoff": {
        const { slug, mark, note } = line;
        const origin = { ...this.#authorship(line), ...this.#holderOf(line) };
        return this.#addRow("checkoffs", { ...origin, slug, mark, note });
      }
      case "extension":
        return this.#addExtension(line);
      case "opened solution": {
        const holder = { ...this.#holderOf(line), cohort_id: line.isKept ? cohort_id : null };
        const opening = { slug: line.slug, opened_at: line.openedAt };
        return this.#addRow("solution_openings", { ...holder, ...opening });
      }
      case "kept attempt":
        return this.#addKeptAttempt(line);
      case "announcement":
        return this.#addAnnouncement(line);
    }
  }

  /** Inserts the batch, as part of a transaction, and starts a new one. */
  async insertBatch(transaction: Database): Promise<void> {
    const { rowsByTable, separations } = this.#batch;
    this.#batch = createBatch();
    for (const [table, rows] of rowsByTable) {
      for (const values of splitIntoBatches(rows)) {
        await transaction.insertInto(table).values(values as never).execute();
      }
    }
    for (const { learnerId, entryId } of separations) {
      await transaction.updateTable("memberships").set({ separated_from: entryId })
        .where("cohort_id", "=", this.#cohortId).where("learner_id", "=", learnerId).execute();
    }
  }

  #addRow<Name extends Table>(table: Name, row: Insertable<Schema[Name]>): void {
    this.#batch.rowsByTable.get(table)!.push(row);
    this.#batch.rowCount++;
  }

  /** Creates an id that sorts by the given time, and by the order in the file if times are equal. */
  #createId(time: string): string {
    return formatId(Date.parse(time), this.#position++);
  }

  #authorship({ createdAt, author }: { readonly createdAt: string; readonly author?: string }) {
    const author_id = author === undefined ? IMPORTED_AUTHOR : this.#authorIdOf(author);
    return { id: this.#createId(createdAt), author_id, created_at: createdAt };
  }

  #authorIdOf(name: string): string {
    if (!this.#authorIds.has(name)) {
      const id = newId();
      this.#authorIds.set(name, id);
      this.#addRow("imported_authors", { id, cohort_id: this.#cohortId, name });
    }
    return this.#authorIds.get(name)!;
  }

  #holderOf({ member, entry }: Holder) {
    return {
      cohort_id: this.#cohortId,
      learner_id: member === null ? null : this.#learnerIdOf(member),
      entry_id: entry === undefined ? null : this.#entryIds.get(entry)!,
    };
  }

  #learnerIdOf(member: string): string {
    return this.#memberIds.get(member)!;
  }

  #addMember(line: MemberLine): void {
    const { id: member, name, joinedAt, email = null, section, claimRejectedAt } = line;
    const id = newId();
    this.#memberIds.set(member, id);
    this.#addRow("learners", { id, name, created_at: joinedAt });
    const membership = { cohort_id: this.#cohortId, learner_id: id, joined_at: joinedAt, email };
    this.#addRow("memberships", { ...membership, section, claim_rejected_at: claimRejectedAt });
  }

  #addRosterEntry(line: RosterLine): void {
    const { name, email, studentNumber = null, member, separatedMembers = [], addedAt } = line;
    const id = this.#createId(addedAt);
    if (line.id !== undefined) this.#entryIds.set(line.id, id);
    if (member !== null && !this.#entryIdsByMember.has(member)) {
      this.#entryIdsByMember.set(member, id);
    }
    this.#addRow("roster", {
      id,
      cohort_id: this.#cohortId,
      name,
      email,
      student_number: studentNumber,
      section: line.section,
      learner_id: member === null ? null : this.#learnerIdOf(member),
      added_at: addedAt,
      account_deleted_at: line.accountDeletedAt ?? null,
      is_unconfirmed: line.isUnconfirmed ? 1 : 0,
      has_record: line.hasRecord ? 1 : 0,
    });
    for (const separated of separatedMembers) {
      this.#batch.separations.push({ learnerId: this.#learnerIdOf(separated), entryId: id });
    }
  }

  #addManualGrade(line: ManualGradeLine): void {
    const { member, entry, slug, state, score, reason, withdrawnAt } = line;
    this.#addRow("overrides", {
      ...this.#authorship(line),
      ...this.#holderOf({ member, entry: withdrawnAt === null ? entry : undefined }),
      slug,
      state,
      score,
      reason,
      withdrawn_at: withdrawnAt,
    });
  }

  #addKeptAttempt(line: KeptAttemptLine): void {
    const { slug, language, verdict, score, createdAt: created_at } = line;
    const id = this.#submissionIds.get(line.id) ?? this.#createId(created_at);
    const result = { slug, language, verdict, score, created_at };
    this.#addRow("kept_attempts", { id, ...this.#holderOf(line), ...result });
  }

  #addAnnouncement(line: AnnouncementLine): void {
    const { audience, slug, mistake, section, title, text, createdAt, recipients = [] } = line;
    const origin = { ...this.#authorship(line), cohort_id: this.#cohortId };
    this.#addRow("announcements", { ...origin, audience, slug, mistake, section, title, text });
    for (const { member, readAt } of recipients) {
      this.#addRow("notifications", {
        id: this.#createId(createdAt),
        learner_id: this.#learnerIdOf(member),
        kind: "announcement",
        path: NOTIFICATIONS_PATH,
        text: title,
        cohort_id: this.#cohortId,
        announcement_id: origin.id,
        created_at: createdAt,
        read_at: readAt,
      });
    }
  }

  #addExtension(line: ExtensionLine): void {
    const { member, slug, days, percent, dueAt, reason } = line;
    this.#addRow("extensions", {
      ...this.#authorship(line),
      cohort_id: this.#cohortId,
      learner_id: member === null ? null : this.#learnerIdOf(member),
      entry_id: this.#findEntryId(line),
      slug,
      days,
      percent,
      due_at: dueAt,
      is_excuse: line.isExcuse ? 1 : 0,
      reason,
    });
  }

  #findEntryId({ member, entry }: ExtensionLine): string | null {
    if (entry === undefined) return this.#entryIdsByMember.get(member!) ?? null;
    return entry === null ? null : this.#entryIds.get(entry)!;
  }

  #addSubmission(line: SubmissionLine): void {
    const { member, slug, language = DEFAULT_LANGUAGE.name, source, createdAt, verdict } = line;
    const id = this.#createId(createdAt);
    this.#submissionIds.set(line.id, id);
    const origin = { learner_id: this.#learnerIdOf(member), slug, created_at: createdAt };
    this.#batch.characters += source.length + verdict.json.length;
    this.#addRow("submissions", {
      id,
      ...origin,
      language,
      missing_languages: line.missingLanguages ? JSON.stringify(line.missingLanguages) : null,
      source,
      state: "done",
      turn: 0,
      deaths: 0,
      passed_checks: listPassedChecks(verdict.json),
    });
    this.#addRow("verdicts", {
      submission_id: id,
      verdict: verdict.verdict,
      score: verdict.score,
      json: verdict.json,
      created_at: verdict.createdAt,
      grader_hash: verdict.graderHash,
      engine_hash: verdict.engineHash,
    });
    for (const [place, { check, shape }] of verdict.failures.entries()) {
      this.#addRow("failures", { submission_id: id, check_name: check, place, shape, ...origin });
    }
    for (const { createdAt, replacedAt, ...old } of line.past) {
      this.#batch.characters += old.json.length;
      this.#addRow("verdict_history", {
        id: this.#createId(replacedAt),
        submission_id: id,
        ...old,
        created_at: createdAt,
        replaced_at: replacedAt,
        regrade_id: IMPORTED_AUTHOR,
      });
    }
    for (const comment of line.remarks) {
      const content = { submission_id: id, line: comment.line, text: comment.text };
      this.#addRow("remarks", { ...this.#authorship(comment), ...content });
    }
  }
}

function createBatch() {
  return {
    rowsByTable: new Map<Table, object[]>(TABLES.map((table) => [table, []])),
    separations: [] as { readonly learnerId: string; readonly entryId: string }[],
    rowCount: 0,
    characters: 0,
  };
}
