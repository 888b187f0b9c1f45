import type { Generated } from "kysely";

/** The tables about learning platforms. */
export interface PlatformTables {
  platforms: PlatformTable;
  courses: CourseTable;
  course_people: CoursePersonTable;
  line_items: LineItemTable;
  sent_scores: SentScoreTable;
  cell_changes: CellChangeTable;
}

/**
 * A learning platform such as Canvas or Moodle. People open the site from its courses (LTI 1.3).
 */
export interface PlatformTable {
  id: string;
  /** Name for people, such as "Canvas". */
  name: string;
  issuer: string;
  /** The site's id at the platform. */
  client_id: string;
  /** The only deployment to accept; null: all deployments of this client. */
  deployment_id: string | null;
  /** URL to which browsers are redirected to sign in. */
  login_url: string;
  /** URL that issues access tokens for the platform's services. */
  token_url: string;
  /** Audience of requests for access tokens; null: the token URL. */
  token_audience: string | null;
  /** URL of the keys with which the platform signs. */
  keys_url: string;
  added_at: string;
}

/** A course of a learning platform, and the cohort that belongs to it. */
export interface CourseTable {
  id: string;
  platform_id: string;
  deployment_id: string;
  /** The platform's id for the course, unique within the deployment. */
  context_id: string;
  cohort_id: string;
  title: string;
  /** The platform's software, such as "moodle"; null until the next launch. */
  product: string | null;
  /** URL of the gradebook's columns; null if the site may not list or add any. */
  line_items_url: string | null;
  /** URL of the participants; null if the site may not read them. */
  members_url: string | null;
  /** 1 if the site adds a column for an exercise that has none. */
  makes_columns: Generated<number>;
  /** 1 if missing work is sent as 0 once it is due. */
  sends_zeros: Generated<number>;
  /** Increases when the course's students, columns or settings change. */
  version: Generated<number>;
  /** Time at which the site next reads the list of columns, in milliseconds since 1970. */
  columns_due_at_ms: Generated<number>;
  /** End of the time that one process has to add a column, in milliseconds since 1970. */
  adding_until_ms: Generated<number>;
  /** The platform's answer when it last refused to list or add columns; null after a success. */
  columns_error: string | null;
  /** End of the pause after an outage, in milliseconds since 1970. */
  paused_until_ms: Generated<number>;
  /** Number of outages since the platform last answered. */
  outages: Generated<number>;
  /** Reason of the last outage; null once the platform has answered again. */
  outage_error: string | null;
  /** Findings of the last update of the roster, as JSON: see `UpdateFindings`. */
  update_findings: string | null;
  hold: CourseHold | null;
  /** Time of the last score or launch: see `noteActivity`. Null before the first score. */
  active_at: string | null;
  /** What staff have been notified of: see `listNotices`. Null if nothing needs them. */
  notices: string | null;
  /** Number of scores that were held or had failed when the site last planned the course. */
  waiting_count: Generated<number>;
  /** Time at which the course got its cohort. Earlier work may be from another term. */
  linked_at: Generated<string>;
}

/**
 * A surprise in a course. After a "reset", or while it is "quiet", all changes to its gradebook wait
 * for approval. After an "upgrade", only those without new work do.
 */
export type CourseHold = "reset" | "quiet" | "upgrade";

/**
 * A person's role in a course.
 *
 * - "administrator": an instructor who need not be enrolled
 * - "guest": neither a student nor staff, such as a designer, an observer or a test student
 * - "absent": not among the course's participants
 */
export type CourseRole =
  | "student"
  | "assistant"
  | "instructor"
  | "administrator"
  | "guest"
  | "absent";

/** The last known role of an account in a course. */
export interface CoursePersonTable {
  course_id: string;
  learner_id: string;
  role: CourseRole;
  /** Address from the last launch, for staff only. A student's is on the roster. */
  email: string | null;
}

/** A column of a course's gradebook. An exercise can have several. */
export interface LineItemTable {
  id: string;
  course_id: string;
  url: string;
  slug: string;
  /** 1 if it is known to belong to a link in the course. */
  has_link: number;
  /** 1 if it has been in the platform's list of columns. */
  was_listed: number;
  /** The resource id in that list when it was last read. It changes when the link is changed. */
  listed_slug: string | null;
  /** Its title in the gradebook. */
  label: string | null;
  /** The platform's id of its link. */
  link_id: string | null;
  /** 1 if the gradebook no longer has it. Its row stays for the decisions and changes in it. */
  is_deleted: Generated<number>;
  /** 1 if staff know that its exercise has other columns too. */
  is_double_accepted: Generated<number>;
  maximum: number | null;
  /** The maximum before a change that staff have not dealt with; null if there is none. */
  earlier_maximum: number | null;
  /** Time of the last score in the exercise's other columns, when the site found this one. */
  sent_elsewhere_at: string | null;
  /** Time of the next comparison, in milliseconds since 1970; 0 if it is wanted at once. */
  compare_at_ms: Generated<number>;
  compared_at: string | null;
  /** Cause of the last comparison's failure, and the platform's answer; null after a success. */
  results_refusal: RefusalCause | null;
  results_error: string | null;
  /** Time from which the site counts as not permitted to read it; null after a successful read. */
  unreadable_at_ms: number | null;
}

/** Reason why a gradebook did not take a score. */
export type RefusalCause =
  | "outage"
  | "error"
  | "not a student"
  | "locked"
  | "unpublished"
  | "no attempts"
  | "closed"
  | "not allowed"
  | "newer grade"
  | "unknown";

/**
 * The way in which a cell differs from the site's last value. It is "missing" if the platform no
 * longer lists it, and "changed" if it has another value or feedback, or was emptied.
 */
export type Finding = "missing" | "changed";

/**
 * The decision of staff about a cell.
 *
 * - "keep": leave it alone
 * - "ask again": leave it alone and ask, since a teacher's value was lost or its column has changed
 * - "send": write the site's score once
 * - "restore": write an earlier value, and keep it
 */
export type Decision = "keep" | "ask again" | "send" | "restore";

/** A cell of a gradebook: the last score that it accepted, and the attempts since then. */
export interface SentScoreTable {
  line_item_id: string;
  learner_id: string;
  /** Cohort and exercise from which the last score came. */
  cohort_id: string;
  slug: string;
  /** Null if the cell is empty. */
  score: number | null;
  sent_at: string | null;
  /** Time of the last submission that was reported to the gradebook. */
  submitted_at: string | null;
  /** 1 if an attempt got no answer, so that the cell may hold another score than `score`. */
  is_in_doubt: number;
  /** 1 if the cell may hold a zero that the site sent for missing work. */
  is_automatic: Generated<number>;
  /** 1 from an excuse until the next score. A teacher may have excused the student there too. */
  was_excused: number | null;
  /** Result of the last comparison; null if it found no difference, or a score was sent since. */
  finding: Finding | null;
  /**
   * The value that the cell showed last, on the site's scale; null if it was empty. Without a
   * finding, it differs from `score` only if the gradebook converts scores.
   */
  found_score: number | null;
  found_feedback: string | null;
  decision: Decision | null;
  /** The site's score when staff decided, or the value to restore. */
  decided_score: number | null;
  decided_feedback: string | null;
  decided_by: string | null;
  /** Score of the last attempt; null if it was to empty the cell. */
  tried_score: number | null;
  /** Timestamp of the last attempt, in milliseconds since 1970. Each attempt has a later one. */
  timestamp_ms: number;
  /** Cause of the last failure, and the platform's answer; null after a success. */
  refusal: RefusalCause | null;
  error: string | null;
  /** Number of failures since the last success. */
  failures: number;
  /** Earliest time for sending `tried_score` again, in milliseconds since 1970. */
  next_try_at_ms: number;
}

/** The reason for a change to a cell. "lost" is the only one that the site did not make. */
export type ChangeReason =
  | "submission"
  | "manual grade"
  | "recalculated"
  | "sent again"
  | "no score"
  | "excused"
  | "excuse removed"
  | "zero"
  | "zero withdrawn"
  | "changed link"
  | "restored"
  | "lost";

/** A change to a cell of a gradebook. Scores are on the site's scale, and null for an empty cell. */
export interface CellChangeTable {
  id: string;
  line_item_id: string;
  learner_id: string;
  slug: string;
  old_score: number | null;
  old_feedback: string | null;
  /** 0 if the site may not read the cell, so that the old value is only the last one it knew. */
  was_read: number;
  new_score: number | null;
  reason: ChangeReason;
  /** The member of staff who approved it; null if it was automatic. */
  decided_by: string | null;
  /** Timestamp of the attempt that made it: see `SentScoreTable`. */
  timestamp_ms: number | null;
  created_at: string;
}
