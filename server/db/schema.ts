import type { Generated, Kysely } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import type { RegradePolicy, VerdictChange, VerdictKind } from "@/lib/verdict_change.ts";
import type { Role } from "../roles.ts";
import type { PlatformTables } from "./platform_tables.ts";

/** All tables. Times are ISO 8601 in UTC, except for columns whose name ends in ms. */
export interface Schema extends PlatformTables {
  learners: LearnerTable;
  sessions: SessionTable;
  passwords: PasswordTable;
  passkeys: PasskeyTable;
  identities: IdentityTable;
  reset_links: ResetLinkTable;
  submissions: SubmissionTable;
  verdicts: VerdictTable;
  drafts: DraftTable;
  audit: AuditTable;
  verdict_history: VerdictHistoryTable;
  regrades: RegradeTable;
  regrade_jobs: RegradeJobTable;
  gradings: VerdictCountTable;
  tokens: TokenTable;
  hints: HintTable;
  shares: ShareTable;
  task_runs: TaskRunTable;
  /** The `SyncedProgress` of accounts, as JSON. */
  progress: { learner_id: string; entries: string };
  cohorts: CohortTable;
  cohort_exercises: CohortExerciseTable;
  section_due_times: SectionDueTimeTable;
  solution_openings: SolutionOpeningTable;
  /** Extensions and excuses. */
  extensions: ExtensionTable;
  announcements: AnnouncementTable;
  student_views: TestStudentTable;
  notifications: NotificationTable;
  cohort_instructors: CohortInstructorTable;
  cohort_assistants: CohortAssistantTable;
  removed_staff: RemovedStaffTable;
  staff_invitations: StaffInvitationTable;
  memberships: MembershipTable;
  roster: RosterTable;
  removals: RemovalTable;
  standings: StandingTable;
  /** Manual grades. */
  overrides: ManualGradeTable;
  checkoffs: CheckoffTable;
  kept_attempts: KeptAttemptTable;
  class_submissions: ClassSubmissionTable;
  /** The authors of an imported cohort's records. They have no account here. */
  imported_authors: { id: string; cohort_id: string; name: string };
  failures: FailedCheckTable;
  mistakes: MistakeTable;
  deep_checks: DeepCheckTable;
  /** Comments on lines of submissions. */
  remarks: CommentTable;
  limits: RateLimitTable;
  used_tickets: UsedTicketTable;
  request_keys: RequestKeyTable;
  heartbeats: HeartbeatTable;
}

export type Database = Kysely<Schema>;

export interface LearnerTable {
  id: string;
  /** The learner's name as instructors see it. */
  name: string;
  created_at: string;
  role: Generated<Role>;
  /**
   * Role outside the cohorts in which they are instructor or assistant. Null: the same as `role`.
   */
  site_role: Role | null;
  /** Time of the sign-up; null for anonymous learners. */
  account_since: string | null;
  /** 0 if they have turned off e-mail about their class. */
  wants_mail: Generated<number>;
  /** JSON list of the changes by upgrades that this instructor has dismissed. */
  seen_changes: Generated<string | null>;
}

/** A browser that is signed in to an account. */
export interface SessionTable {
  /** SHA-256 of the cookie's value, so that reading this table is not enough to sign in. */
  id_hash: string;
  learner_id: string;
  created_at: string;
  /** Time of the last request, updated at most every few minutes. */
  used_at: string;
  expires_at: string;
  /** Sign-in method. */
  means: SignInMethod;
  /** Description of the browser, for the list of sessions. */
  browser: string;
  /** Hash of the instructor token that created the session. A new token ends the session. */
  token_hash: string | null;
}

/** E-mail address and password hash of an account. */
export interface PasswordTable {
  learner_id: string;
  /** E-mail address in lower case. It is not verified, and may be shared: see `tryPassword`. */
  email: string;
  /** Format: see `checkPassword`. */
  hash: string;
  changed_at: string;
  /** Keyed hash of the network address of the last sign-in. */
  address_hash?: string | null;
}

/** The public part of a passkey (W3C, Web Authentication Level 3, section 4). */
export interface PasskeyTable {
  /** The credential's id, in base64url. */
  id: string;
  learner_id: string;
  /** Name that the owner gave it. */
  name: string;
  /** Public key in COSE format, in base64url. */
  public_key: string;
  /**
   * Signature counter of the authenticator. A smaller number than before suggests that the passkey
   * was copied.
   */
  counter: number;
  created_at: string;
  used_at: string | null;
}

/** Links an account to an identity at an OpenID Connect provider. */
export interface IdentityTable {
  issuer: string;
  subject: string;
  learner_id: string;
  created_at: string;
  /** Address that the provider vouched for at the last sign-in, in lower case. */
  verified_email?: string | null;
}

/** A reset link. Each learner has at most one. */
export interface ResetLinkTable {
  learner_id: string;
  /** SHA-256 of the link's secret, so that reading this table is not enough to sign in. */
  hash: string;
  /** Staff member who created it. */
  author_id: string;
  created_at: string;
  expires_at: string;
}

export type SignInMethod = "token" | "code" | "password" | "passkey" | "provider" | "link";

/** A submission. This table is also the queue. */
export interface SubmissionTable {
  /** Id of the submission. Ids sort by creation time. */
  id: string;
  learner_id: string;
  slug: string;
  language: Generated<LanguageName>;
  /** JSON list of the languages that its exercise lacked at the time; null if it had all. */
  missing_languages: Generated<string | null>;
  source: string;
  created_at: string;
  state: "queued" | "running" | "done";
  /** Position in the queue; the lowest comes first: see `enqueueSubmission`. */
  turn: number;
  /** Id of the worker that is grading it, or has paused that. */
  lease_owner: string | null;
  /** End of the lease, in milliseconds since 1970. After it, other graders may take over. */
  lease_until_ms: number | null;
  /**
   * Number of times that the grader's child process crashed while grading this submission.
   * Exceeding a time or memory limit does not count.
   */
  deaths: number;
  /** JSON of a `FirstFailure`, from its confirmation until the verdict. */
  first_failure: Generated<string | null>;
  /** 1 once it has had a first look, and waits for the rest of its grading: see `first_failures.ts`. */
  is_postponed: Generated<number>;
  /** 1 once its grading has run long: see `queue/worker.ts`. */
  is_slow: Generated<number>;
  /**
   * JSON list of the checks that it passed; null if it passed none or all. Updated with the verdict,
   * which is too large to read for this.
   */
  passed_checks: Generated<string | null>;
}

/** The current verdict of a submission, which has at most one. */
export interface VerdictTable {
  submission_id: string;
  verdict: VerdictKind;
  score: number;
  /** The complete verdict, as JSON. */
  json: string;
  created_at: string;
  /** Versions that produced the verdict; empty if unknown. */
  grader_hash: Generated<string>;
  engine_hash: Generated<string>;
}

/** A learner's unfinished program, warm-up or written answer, in one language. */
export interface DraftTable {
  learner_id: string;
  slug: string;
  language: Generated<LanguageName>;
  /** The text of the first version. */
  source: string;
  /** JSON of a `Draft`, without that text. If it is null, `source` is the only version. */
  versions: string | null;
  /** Increases by one with each change. */
  version: number;
  updated_at: string;
  /** Time of the first version; null if it was not recorded. */
  begun_at: string | null;
}

/** An entry of the audit log. Only `eraseTexts` changes one. */
export interface AuditTable {
  /** Ids are in order of creation. */
  id: string;
  created_at: string;
  actor_id: string;
  /** One of `AUDIT_ACTIONS`. */
  action: string;
  /** Id of the affected person or object. */
  subject: string;
  /** JSON object with details. */
  detail: string;
}

/** An access token for a learner's own programs. */
export interface TokenTable {
  /** SHA-256 of the token, in hexadecimal. The token itself is not stored. */
  hash: string;
  learner_id: string;
  /** Name of the token, unique per learner. */
  name: string;
  created_at: string;
  /** Time of the last use, to the minute; null if it was never used. */
  used_at: string | null;
}

/** A hint that a learner has opened. */
export interface HintTable {
  id: string;
  learner_id: string;
  slug: string;
  /** Number of the hint, from 1. Hints are opened in order. */
  number: number;
  shown_at: string;
}

/** A counterexample, a program, or a learner's results in the core, with a short public link. */
export interface ShareTable {
  /** Random part of the link, which cannot be guessed. */
  id: string;
  /** Owner of the share; only they and staff can revoke it. */
  learner_id: string;
  kind: "run" | "program" | "core";
  /** SHA-256 of the content, to store the same one only once per learner. Fixed for the core. */
  hash: string;
  /** Slug of the exercise. Empty for the core. */
  slug: string;
  /** The promise of the failed check, or the title of the program's exercise or of the page. */
  promise: string;
  /** The compressed counterexample (see `encodeSharedRun`), the program, or a `SharedCore`. */
  content: string;
  /** Language of the program. A link without one may have the default. */
  language: Generated<LanguageName>;
  created_at: string;
}

/** A learner's best run in a task of "Break it", or answer to a task of "Find it". */
export interface TaskRunTable {
  learner_id: string;
  /** Key of the task. Those of "Find it" start with `find/`. */
  task: string;
  /** Number of the learner's actions until a property broke; 1 in "Find it". */
  steps: number;
  /**
   * The actions, in the format of the lab's links. In "Find it": "found", or "shown" if the learner
   * asked for the answer.
   */
  actions: string;
  created_at: string;
}

/** A class that does exercises together. */
export interface CohortTable {
  id: string;
  name: string;
  /** IANA name of the time zone for opening and due times. */
  time_zone: string;
  /** JSON list of the `ClockTime` of each future time. Null if a release before 2.0 stored them. */
  clock_times: Generated<string | null>;
  join_code: string;
  created_at: string;
  /** Time of archiving. Nobody can join an archived cohort, and its rules no longer apply. */
  archived_at: string | null;
  /**
   * Later submissions do not count. Set while the cohort is archived: to that time, or to the time
   * of the upgrade if an older release archived it.
   */
  counts_until: Generated<string | null>;
  /** 1 for a made-up cohort that shows an instructor the dashboards. */
  is_sample: Generated<number>;
  late_rule: LateRule;
  /** Percentage deducted per started late day, if the late rule is "percent". */
  late_percent: number;
  /**
   * Time at which the cohort stopped accepting late work; null if it still accepts it, or never
   * did.
   */
  late_refused_since: string | null;
  /**
   * Percentage that was deducted per late day before `late_refused_since`; 0 if late work was only
   * marked.
   */
  late_percent_before: number | null;
  /** Number of days after a learner's due time for which late work is accepted; null for no limit. */
  late_days_max: number | null;
  /** Time since which late work has had a last day. Earlier submissions keep their scores. */
  late_days_since: string | null;
  hidden_names: HiddenNamesRule;
  solutions_open: SolutionAccessRule;
  languages: Generated<LanguageRule>;
  /** Time at which `languages` was set. Earlier submissions count in any language. */
  languages_since: Generated<string | null>;
  /** A language that an upgrade has added since the cohort was created. */
  new_language: Generated<LanguageName | null>;
  /**
   * Hash of the archive that the cohort was imported from, and of the instructor who imported it.
   * Null for other cohorts, and for an unfinished import that was abandoned.
   */
  import_key: string | null;
  /** Progress of an unfinished import; otherwise null. */
  import_percent: number | null;
}

/** Treatment of submissions after the due time: marked as late, reduced score, or refused. */
export type LateRule = "mark" | "percent" | "refuse";

/** Rule for the names of hidden checks in verdicts: show none, those of failed checks, or all. */
export type HiddenNamesRule = "none" | "failed" | "all";

/** Condition for seeing solutions: after passing, after the due time, after both, or never. */
export type SolutionAccessRule = "passed" | "due" | "passed and due" | "never";

/** Languages in which a cohort accepts submissions: all of them, or only one. */
export type LanguageRule = "all" | LanguageName;

/** An exercise of a cohort. */
export interface CohortExerciseTable {
  cohort_id: string;
  slug: string;
  opens_at: string | null;
  due_at: string | null;
  /** Time since which it has refused work before `opens_at`. Earlier submissions count. */
  closed_since?: string | null;
}

/** The first time since joining a cohort that a member opened a solution without having passed. */
export interface SolutionOpeningTable {
  /** Null if only a roster entry has it. */
  learner_id: string | null;
  /** Set if a cohort has kept it from a deleted account. It then applies only there. */
  cohort_id?: string | null;
  /** The entry that keeps it. A removal clears this, so that a readmission lifts the penalty. */
  entry_id?: string | null;
  slug: string;
  opened_at: string;
}

/** A due time that replaces the cohort's for one section. It may be earlier or later. */
export interface SectionDueTimeTable {
  cohort_id: string;
  section: string;
  slug: string;
  due_at: string;
}

/**
 * More time for a person of a cohort, or an excuse. Exactly one of `days`, `percent`, `due_at` and
 * `is_excuse` is set.
 */
export interface ExtensionTable {
  id: string;
  cohort_id: string;
  /** The member; null if the person has not joined. */
  learner_id: string | null;
  /** Roster entry to which it belongs; null if it was given to a member without one. */
  entry_id: string | null;
  /** Exercise that it applies to. Empty: all exercises of the cohort. */
  slug: string;
  /** Extra calendar days. */
  days: number | null;
  /** Extra time, as a percentage of the time that the cohort has. */
  percent: number | null;
  /** New due time. */
  due_at: string | null;
  /** 1 if the person is excused from the exercise. An excuse always has a slug. */
  is_excuse?: number;
  reason: string;
  author_id: string;
  created_at: string;
}

/** A message from an instructor to members of a cohort. */
export interface AnnouncementTable {
  id: string;
  cohort_id: string;
  /**
   * "stuck": only members who needed help, or had `mistake`, when it was sent. "chosen": only those
   * who were ticked, or in `section`.
   */
  audience: "all" | "stuck" | "chosen";
  section: Generated<string | null>;
  /** Exercise of the audience "stuck"; null for any exercise. */
  slug: string | null;
  /** The mistake that its recipients shared, in the words of `describeMistake` for one program. */
  mistake: Generated<string | null>;
  title: string;
  text: string;
  author_id: string;
  created_at: string;
}

/** A test student. A staff member uses it to see a cohort's exercises as its members do. */
export interface TestStudentTable {
  learner_id: string;
  cohort_id: string;
  staff_id: string;
}

/** A notification about something new in the learner's class. */
export interface NotificationTable {
  id: string;
  learner_id: string;
  kind:
    | "comment"
    | "grade"
    | "checkoff"
    | "due"
    | "announcement"
    | "finding"
    | "gradebook"
    | "removal"
    | "staff";
  /** Slug of the exercise; null if it is not about a single one. */
  slug: string | null;
  /** Path of the page that shows what is new. Opening it marks the notification as read. */
  path: string;
  text: string;
  /** Null if it is not about a single cohort, such as a comment on a submission. */
  cohort_id: string | null;
  announcement_id: string | null;
  created_at: string;
  read_at: string | null;
  /** Earliest time for an e-mail. Null if it was sent, or could not be sent. */
  mail_after: string | null;
}

/** Instructors of a cohort. Only they and owners may regrade it. */
export interface CohortInstructorTable {
  cohort_id: string;
  learner_id: string;
  added_at: string;
}

/** An assistant of one cohort, by invitation or from a learning platform. */
export interface CohortAssistantTable {
  cohort_id: string;
  learner_id: string;
  added_at: string;
  /** 1 if they joined by an invitation. A learning platform removes only the others. */
  is_invited?: number;
}

/** A person whom an instructor took off a cohort's staff. No link or platform brings them back. */
export interface RemovedStaffTable {
  cohort_id: string;
  learner_id: string;
  role: "instructor" | "assistant";
}

/** An unused link that makes one person an assistant. */
export interface StaffInvitationTable {
  code: string;
  cohort_id: string;
  expires_at: string;
  /** 1 for a link of a release up to 1.7, which all of the cohort's assistants may know. */
  was_shared: Generated<number>;
}

export interface MembershipTable {
  cohort_id: string;
  learner_id: string;
  joined_at: string;
  /** Address that the learner gave when joining, in lower case. Nobody verifies it. */
  email: string | null;
  /** Roster entry from which an instructor separated them. Only an instructor matches them again. */
  separated_from: string | null;
  /** Time at which staff decided that none of the roster's entries until then is theirs. */
  claim_rejected_at?: string | null;
  /** The same as on their roster entry, if they have one: see `syncSections`. */
  section?: string | null;
  /** While the cohort is archived: 1 if they were its student until then, -1 if its staff. */
  stays_student?: number;
}

/** A former member who can return only if an instructor readmits them. */
export interface RemovalTable {
  cohort_id: string;
  learner_id: string;
  removed_at: string;
  /** Address that they gave when joining. */
  email: string | null;
  /** JSON of their `RosterEntry`; null if they had none. */
  entry: string | null;
}

/** A person on a cohort's roster. */
export interface RosterTable {
  id: string;
  cohort_id: string;
  name: string;
  email: string | null;
  /** The university's number for this person. */
  student_number: string | null;
  section?: string | null;
  /** Id of the member who has proved that this entry is theirs; null until then. */
  learner_id: string | null;
  /** Secret of the entry's personal link. Null until the link is needed. */
  personal_code?: string | null;
  /** Earliest time for the e-mail with that link; null if none is waiting. */
  mail_after?: string | null;
  added_at: string;
  /** Time at which its last member deleted their data; null once somebody has claimed it again. */
  account_deleted_at?: string | null;
  /** 1 if it keeps the record of a member whose claim was open, until staff merge or save it. */
  is_unconfirmed?: number;
  /** 1 if a deleted account has left its scores to it. Until 1.7, a deletion erased them. */
  has_record?: number;
}

/**
 * A member's progress in an exercise: one row for all submissions, used by the matrix. Computed
 * from other tables and updated in the same transaction: see `refreshStandings`.
 */
export interface StandingTable {
  cohort_id: string;
  learner_id: string;
  slug: string;
  /**
   * "passed" if any attempt passed, otherwise the result of the latest graded one, or "queued"
   * before the first verdict.
   */
  state: StandingState;
  /** The best score after deductions for late work, or the manual grade. */
  score: number;
  /** 1 if `score` comes from a late submission. */
  is_late: number;
  /** Time of the submission that counts, or would without the manual grade; null if none does. */
  counted_at: string | null;
  attempts: number;
  /** Times of the first and the last submission; null if there is only a manual grade. */
  first_at: string | null;
  last_at: string | null;
  passed_at: string | null;
  /** Number of submissions up to and including the first that passed. */
  attempts_to_pass: number | null;
  /** First failed check of the newest graded submission; null if the exercise is passed. */
  failing_check: string | null;
  /**
   * Number of consecutive graded submissions, up to the latest one, with `failing_check` as the
   * first failed check.
   */
  failing_run: number;
  /** Number of the latest attempts that brought no progress: see `countStalledAttempts`. */
  stalled_attempts: number;
  /** Id of the current manual grade. */
  override_id: string | null;
  updated_at: string;
}

export type StandingState = VerdictKind | "queued";

/** A manual grade. A withdrawn one stays in its account's history. */
export interface ManualGradeTable {
  id: string;
  cohort_id: string;
  /** Null if only a roster entry has it. */
  learner_id: string | null;
  /** Roster entry with which it stays: see `roster_grades.ts`. Null for most grades. */
  entry_id?: string | null;
  slug: string;
  state: "passed" | "failed";
  /** Has at most two decimals. */
  score: number;
  reason: string;
  author_id: string;
  created_at: string;
  withdrawn_at: string | null;
}

/** A mark from a talk about a member's program. The newest counts, and none changes a score. */
export interface CheckoffTable {
  id: string;
  cohort_id: string;
  /** Null if only a roster entry has it. */
  learner_id: string | null;
  /** Set if the cohort has kept it from a deleted account. */
  entry_id?: string | null;
  slug: string;
  mark: "explained" | "partly" | "come back";
  /** The author's note, shown to the learner. May be empty. */
  note: string;
  author_id: string;
  created_at: string;
}

/** The result of a submission, as one cohort keeps it: see `kept_attempts.ts`. */
export interface KeptAttemptTable {
  /** Id of the submission, which may be gone. */
  id: string;
  cohort_id: string;
  /** Null if only a roster entry has it. */
  learner_id: string | null;
  entry_id?: string | null;
  slug: string;
  language: LanguageName;
  created_at: string;
  verdict: VerdictKind;
  /** The score before deductions for late work. */
  score: number;
}

/** A fact about a submission in one cohort that its other tables no longer show. */
export interface ClassSubmissionTable {
  submission_id: string;
  cohort_id: string;
  /** "counted": it counted there until its learner was removed. The others keep it from counting. */
  status: "counted" | "earlier class" | "merged later";
}

/** A failed check of a submission. Computed from the verdict, and updated with it. */
export interface FailedCheckTable {
  submission_id: string;
  check_name: string;
  /** Position among the failed checks, from 0. */
  place: number;
  slug: string;
  learner_id: string;
  /** Unused, and empty in new rows. Stored rows and the format of class archives have it. */
  shape: string;
  /** Creation time of the submission. */
  created_at: string;
}

/**
 * A graded program that did not pass, and the name of its mistake: see `refreshMistakes`. This table
 * is also the queue of programs that wait for a name.
 */
export interface MistakeTable {
  submission_id: string;
  learner_id: string;
  slug: string;
  /** 1 for the learner's latest graded program in the exercise. */
  is_latest: number;
  verdict: VerdictKind;
  /** The first check that failed. */
  check_name: string | null;
  /** SHA-256 of language and source. Equal programs are named only once. */
  program_hash: string;
  /** Id of the family of wrong programs that it fails like; null if none is known. */
  family: string | null;
  /** The sentence of that family: "forgets its vote in a crash". */
  does: string | null;
  /** 1 if the program is the starter, or unchanged from the earlier part. It then has no family. */
  is_starter: Generated<number>;
  /** The first stage that it fails, from 1, or one more than the last. Null if unknown. */
  stage: number | null;
  /** Time of the last analysis before which it had no name. */
  analyzed_ms: Generated<number | null>;
  /** Version of the families that it was compared with; null before that. */
  version: string | null;
  state: "queued" | "running" | "done";
  lease_owner: string | null;
  lease_until_ms: number | null;
  /** Number of attempts to name it that ended in a crash. */
  deaths: Generated<number>;
  /** Time at which the learner first opened the name as a hint. */
  shown_at: string | null;
}

/**
 * The deep check of a submission that has passed: see `refreshDeepChecks`. This table is also its
 * queue. No grade is computed from it.
 */
export interface DeepCheckTable {
  submission_id: string;
  learner_id: string;
  slug: string;
  /** 1 for the learner's latest passing program in the exercise. */
  is_latest: number;
  state: "queued" | "running" | "done";
  lease_owner: string | null;
  lease_until_ms: number | null;
  /** Number of attempts at the next slice that ended in a crash. */
  deaths: Generated<number>;
  /** Number of slices that have ended, and of their runs. */
  slices: Generated<number>;
  runs: Generated<number>;
  /** SHA-256 of exercise, language and source. Null before the first slice, like the next three. */
  program_hash: string | null;
  /** Versions that ran the slices. */
  grader_hash: string | null;
  engine_hash: string | null;
  /** Time of the last slice. */
  checked_at: string | null;
  /** The score and the JSON of the verdict with the run that breaks the program, if there is one. */
  finding_score: number | null;
  finding: string | null;
}

/** An instructor's comment on a line of a submission. */
export interface CommentTable {
  id: string;
  submission_id: string;
  /** The cohort whose staff see it. Null: all staff who see the submission. */
  cohort_id?: string | null;
  /** Line number, from 1. */
  line: number;
  text: string;
  author_id: string;
  created_at: string;
}

/** A verdict that a regrade has replaced. Never deleted. */
export interface VerdictHistoryTable {
  id: string;
  submission_id: string;
  verdict: VerdictKind;
  score: number;
  json: string;
  /** Creation time of the verdict. */
  created_at: string;
  replaced_at: string;
  /** JSON of the `Outcome` that the regrade's archived cohort had kept instead of it, if any. */
  final_outcome?: string | null;
  /** The regrade that replaced it, with the suffix "-undo" if undoing the regrade did. */
  regrade_id: string;
  /** The instructor's reason, shown to the learner. */
  reason: string;
}

/**
 * A regrade: an exercise's submissions are graded again, first in a dry run.
 */
export interface RegradeTable {
  id: string;
  slug: string;
  /** Limits the regrade to members of this cohort; null for all learners. */
  cohort_id: string | null;
  /** Submissions of each learner to regrade. "findings": those that the deep check has broken. */
  scope: "all" | "latest" | "best" | "findings";
  state: "running" | "cancelled" | "applying" | "applied" | "undoing" | "undone";
  created_at: string;
  created_by: string;
  /** Version of the grader in the dry run, for the default language. */
  grader_hash: string;
  engine_hash: string;
  /**
   * Policy for applying the new verdicts, chosen when the regrade is approved; null before that.
   */
  policy: RegradePolicy | null;
  reason: string;
  applied_at: string | null;
  applied_by: string | null;
  undone_by?: string | null;
  undo_reason?: string | null;
  /** Id of the process that applies or undoes it. */
  lease_owner: string | null;
  lease_until_ms: number | null;
}

/**
 * A submission in a regrade, with the verdict of its dry run. This table is also the queue of dry
 * runs.
 */
export interface RegradeJobTable {
  id: string;
  regrade_id: string;
  submission_id: string;
  state: "queued" | "running" | "done";
  lease_owner: string | null;
  lease_until_ms: number | null;
  deaths: number;
  is_slow: Generated<number>;
  /** Verdict and score of the submission when the dry run began. */
  old_verdict: VerdictKind;
  old_score: number;
  verdict: VerdictKind | null;
  score: number | null;
  json: string | null;
  graded_at: string | null;
  /** Versions that produced the new verdict. Null if they are unknown: then the regrade's apply. */
  grader_hash: string | null;
  engine_hash: string | null;
  /** Difference between the new verdict and the old one; null before the dry run. */
  change: VerdictChange | null;
  /**
   * Decision about the new verdict: it replaced the old one, or the old one was kept. "left": the
   * old one was kept since the learner had left the cohort, or joined another instructor's.
   * "undone": an undo has withdrawn the decision. "overtaken": the same, but a later regrade had
   * already replaced the new verdict.
   */
  decision: "applied" | "kept" | "left" | "undone" | "overtaken" | null;
}

/**
 * Number of a learner's verdicts for an exercise, by version of grader and engine. Counting the
 * verdicts themselves would be slow, since they are large. Updated with them: see
 * `refreshVerdictCounts`.
 */
export interface VerdictCountTable {
  learner_id: string;
  slug: string;
  grader_hash: string;
  engine_hash: string;
  verdicts: number;
}

/** Rate-limit state. Keys are hashed; a row whose limit has fully recovered is deleted. */
export interface RateLimitTable {
  /** Hash of the limit's name and the address or account. */
  key: string;
  /** Time at which the full burst is allowed again, in microseconds since 1970. */
  full_at_us: number;
}

/** A single-use ticket that has been used: see `TicketService`. */
export interface UsedTicketTable {
  id: string;
  /** Expiry time of the ticket, in milliseconds since 1970. After that, the row is deleted. */
  until_ms: number;
}

/** A recent request that had a key: see `server/site/repeats/`. The key itself is not stored. */
export interface RequestKeyTable {
  key_hash: string;
  /** Hash of the sender's token or cookies. The key is the secret of this hash and the next two. */
  credential_hash: string;
  /** Hash of the sender's id, which recognizes them in another session until there is an answer. */
  sender_hash: string;
  /** Hash of the method, the URL and the body. */
  content_hash: string;
  /** The learner who is signed in after the answer. Null until there is an answer. */
  learner_id: string | null;
  /** 1 if the request came from an account, or signed in to one. */
  has_account: number;
  /** Approximate size of the row. */
  bytes: number;
  /** Renewed while the request runs. If it passes without an answer, the outcome is unknown. */
  running_until_ms: number;
  expires_ms: number;
  /** The encrypted answer. */
  answer: string | null;
}

/** When something last happened that all processes need to know: see `heartbeats.ts`. */
export interface HeartbeatTable {
  name: "storage" | "grader" | "rejected-verdict" | "outside-visit";
  at_ms: number;
  /** Text without meaning, which gives the write its size. */
  filler: string;
}
