import { type Kysely, sql } from "kysely";
import { type Migration, Migrator } from "kysely/migration";
import * as submissions from "./migrations/0001_submissions.ts";
import * as drafts from "./migrations/0002_drafts.ts";
import * as audit from "./migrations/0003_audit.ts";
import * as tokens from "./migrations/0004_tokens.ts";
import * as cohorts from "./migrations/0005_cohorts.ts";
import * as accounts from "./migrations/0006_accounts.ts";
import * as regrades from "./migrations/0007_regrades.ts";
import * as credentials from "./migrations/0008_credentials.ts";
import * as draftBegun from "./migrations/0009_draft_begun.ts";
import * as hints from "./migrations/0010_hints.ts";
import * as shares from "./migrations/0011_shares.ts";
import * as limits from "./migrations/0012_limits.ts";
import * as resetLinks from "./migrations/0013_reset_links.ts";
import * as cohortRegrades from "./migrations/0014_cohort_regrades.ts";
import * as largeClass from "./migrations/0015_large_class.ts";
import * as decidedRegrades from "./migrations/0016_decided_regrades.ts";
import * as chargeOfCohorts from "./migrations/0017_charge_of_cohorts.ts";
import * as textOrder from "./migrations/0018_text_order.ts";
import * as rostersAndLateWork from "./migrations/0019_rosters_and_late_work.ts";
import * as extensions from "./migrations/0020_extensions.ts";
import * as sharedPrograms from "./migrations/0021_shared_programs.ts";
import * as notifications from "./migrations/0022_notifications.ts";
import * as learningPlatforms from "./migrations/0023_learning_platforms.ts";
import * as taskRuns from "./migrations/0024_task_runs.ts";
import * as studentViews from "./migrations/0025_student_views.ts";
import * as courseStaff from "./migrations/0026_course_staff.ts";
import * as expectedExtensions from "./migrations/0027_expected_extensions.ts";
import * as notificationCohorts from "./migrations/0028_notification_cohorts.ts";
import * as whoIsWho from "./migrations/0029_who_is_who.ts";
import * as courseGradebooks from "./migrations/0030_course_gradebooks.ts";
import * as languages from "./migrations/0031_languages.ts";
import * as checkoffs from "./migrations/0032_checkoffs.ts";
import * as heartbeats from "./migrations/0033_heartbeats.ts";
import * as upgradeNotices from "./migrations/0034_upgrade_notices.ts";
import * as firstFailures from "./migrations/0035_first_failures.ts";
import * as needsHelp from "./migrations/0036_needs_help.ts";
import * as mistakes from "./migrations/0037_mistakes.ts";
import * as decimalScores from "./migrations/0038_decimal_scores.ts";
import * as deletedLearners from "./migrations/0039_deleted_learners.ts";
import * as rulesSince from "./migrations/0040_rules_since.ts";
import * as comparedGradebooks from "./migrations/0041_compared_gradebooks.ts";
import * as deepChecks from "./migrations/0042_deep_checks.ts";
import * as gradebookDecisions from "./migrations/0043_gradebook_decisions.ts";
import * as sectionsAndExcuses from "./migrations/0044_sections_and_excuses.ts";
import * as sectionAnnouncements from "./migrations/0045_section_announcements.ts";
import * as stages from "./migrations/0046_stages.ts";
import * as solutionOpenings from "./migrations/0047_solution_openings.ts";
import * as staffInvitations from "./migrations/0048_staff_invitations.ts";
import * as slowJobs from "./migrations/0049_slow_jobs.ts";
import * as finalGradesAndReasons from "./migrations/0050_final_grades_and_reasons.ts";
import * as sampleClasses from "./migrations/0051_sample_classes.ts";
import * as waitingScores from "./migrations/0052_waiting_scores.ts";
import * as archivedStudents from "./migrations/0053_archived_students.ts";
import * as progress from "./migrations/0054_progress.ts";
import * as requestKeys from "./migrations/0055_request_keys.ts";
import * as draftVersions from "./migrations/0056_draft_versions.ts";
import * as ownClasses from "./migrations/0057_own_classes.ts";
import * as exportsAndClockTimes from "./migrations/0058_exports_and_clock_times.ts";
import * as classRecords from "./migrations/0059_class_records.ts";
import * as rosterProof from "./migrations/0060_roster_proof.ts";
import * as familiarAddress from "./migrations/0061_familiar_address.ts";
import * as failuresOfLearner from "./migrations/0062_failures_of_learner.ts";
import * as textsOfDeleted from "./migrations/0063_texts_of_deleted.ts";
import { DatabaseError } from "./database_error.ts";
import { inTransaction, isPostgres } from "./in_transaction.ts";
import type { Database } from "./schema.ts";

/** All migrations in order. Never change a released one; add a new one. */
const MIGRATIONS: Readonly<Record<string, Migration>> = {
  "0001_submissions": submissions,
  "0002_drafts": drafts,
  "0003_audit": audit,
  "0004_tokens": tokens,
  "0005_cohorts": cohorts,
  "0006_accounts": accounts,
  "0007_regrades": regrades,
  "0008_credentials": credentials,
  "0009_draft_begun": draftBegun,
  "0010_hints": hints,
  "0011_shares": shares,
  "0012_limits": limits,
  "0013_reset_links": resetLinks,
  "0014_cohort_regrades": cohortRegrades,
  "0015_large_class": largeClass,
  "0016_decided_regrades": decidedRegrades,
  "0017_charge_of_cohorts": chargeOfCohorts,
  "0018_text_order": textOrder,
  "0019_rosters_and_late_work": rostersAndLateWork,
  "0020_extensions": extensions,
  "0021_shared_programs": sharedPrograms,
  "0022_notifications": notifications,
  "0023_learning_platforms": learningPlatforms,
  "0024_task_runs": taskRuns,
  "0025_student_views": studentViews,
  "0026_course_staff": courseStaff,
  "0027_expected_extensions": expectedExtensions,
  "0028_notification_cohorts": notificationCohorts,
  "0029_who_is_who": whoIsWho,
  "0030_course_gradebooks": courseGradebooks,
  "0031_languages": {
    up: (db: Kysely<never>) => languages.up(db).then(() => upgradeNotices.keepTypeScript(db)),
  },
  "0032_checkoffs": checkoffs,
  "0033_heartbeats": heartbeats,
  "0034_upgrade_notices": upgradeNotices,
  "0035_first_failures": firstFailures,
  "0036_needs_help": needsHelp,
  "0037_mistakes": mistakes,
  "0038_decimal_scores": decimalScores,
  "0039_deleted_learners": deletedLearners,
  "0040_rules_since": rulesSince,
  "0041_compared_gradebooks": comparedGradebooks,
  "0042_deep_checks": deepChecks,
  "0043_gradebook_decisions": gradebookDecisions,
  "0044_sections_and_excuses": sectionsAndExcuses,
  "0045_section_announcements": sectionAnnouncements,
  "0046_stages": stages,
  "0047_solution_openings": solutionOpenings,
  "0048_staff_invitations": staffInvitations,
  "0049_slow_jobs": slowJobs,
  "0050_final_grades_and_reasons": finalGradesAndReasons,
  "0051_sample_classes": sampleClasses,
  "0052_waiting_scores": waitingScores,
  "0053_archived_students": archivedStudents,
  "0054_progress": progress,
  "0055_request_keys": requestKeys,
  "0056_draft_versions": draftVersions,
  "0057_own_classes": ownClasses,
  "0058_exports_and_clock_times": exportsAndClockTimes,
  "0059_class_records": classRecords,
  "0060_roster_proof": rosterProof,
  "0061_familiar_address": familiarAddress,
  "0062_failures_of_learner": failuresOfLearner,
  "0063_texts_of_deleted": textsOfDeleted,
};

/** Number of this program's last migration. */
export const LAST_MIGRATION = Math.max(...Object.keys(MIGRATIONS).map((name) => parseInt(name)));

/** Thrown if the database has tables of another version of the program. */
export class DatabaseVersionError extends DatabaseError {
  /** Number of the database's last migration. */
  readonly migration: number;

  constructor(readonly age: "older" | "newer", lastMigration: string) {
    super(
      age === "older"
        ? "The database was made by an older version of this program: start the site to upgrade it"
        : `The database was made by a newer version of this program (it has migration ${lastMigration}): ` +
          "update the program, or restore a backup from before the upgrade",
    );
    this.migration = parseInt(lastMigration);
  }
}

/** Returns how the database differs from the program. Undefined if it is empty or up to date. */
export async function findVersionError(
  db: Kysely<never>,
): Promise<DatabaseVersionError | undefined> {
  const applied = await listAppliedMigrations(db);
  const last = applied.toSorted().at(-1)!;
  if (applied.some((name) => !Object.hasOwn(MIGRATIONS, name))) {
    return new DatabaseVersionError("newer", last);
  }
  const isOlder = applied.length > 0 && applied.length < Object.keys(MIGRATIONS).length;
  return isOlder ? new DatabaseVersionError("older", last) : undefined;
}

/** Applies all missing migrations in one transaction. If none is missing, it takes no lock. */
export async function migrate(db: Kysely<never>): Promise<void> {
  if ((await listAppliedMigrations(db)).length === Object.keys(MIGRATIONS).length) return;
  const database = db as unknown as Database;
  // The dialect for SQLite starts its own transaction.
  await (isPostgres(database) ? inTransaction(database, runMigrator) : runMigrator(database));
}

async function runMigrator(db: Database): Promise<void> {
  const provider = { getMigrations: () => Promise.resolve(MIGRATIONS) };
  const { error } = await new Migrator({ db, provider }).migrateToLatest();
  if (error !== undefined) throw error;
}

async function listAppliedMigrations(db: Kysely<never>): Promise<string[]> {
  const tables = await db.introspection.getTables({ withInternalKyselyTables: true });
  if (!tables.some((table) => table.name === "kysely_migration")) return [];
  const { rows } = await sql<{ name: string }>`select name from kysely_migration`.execute(db);
  return rows.map((row) => row.name);
}
