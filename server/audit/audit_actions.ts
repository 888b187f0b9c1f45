/**
 * All audited actions: changes to grades, roles, cohorts or credentials, and exports of grades. A
 * test checks that every mutating route records one.
 */
export const AUDIT_ACTIONS = {
  "account.create": "Created an account",
  "account.delete": "Deleted an account",
  "account.merge": "Merged two accounts of a learner",
  "account.connect": "Connected their own two accounts",
  "account.export": "Exported a learner's record",
  "role.change": "Changed a role",
  "reset.make": "Created a reset link",
  "reset.revoke": "Revoked a reset link",
  "reset.use": "Used a reset link",
  "share.revoke": "Revoked a learner's shared link",
  "token.make": "Created an access token",
  "token.revoke": "Revoked an access token",
  "cohort.create": "Created a class",
  "cohort.change": "Changed a class",
  "cohort.archive": "Archived a class",
  "cohort.unarchive": "Restored a class",
  "cohort.code": "Created a new join code",
  "cohort.instructor": "Changed the instructors of a class",
  "cohort.exercise": "Changed an exercise of a class",
  "cohort.course": "Connected a course with another class",
  "cohort.import": "Imported a class",
  "cohort.export": "Exported a class",
  "member.section": "Changed a person's section",
  "roster.import": "Imported a roster",
  "roster.change": "Changed a roster entry",
  "roster.merge": "Merged two people on a roster",
  "roster.remove": "Removed a roster entry",
  "roster.export": "Exported a roster",
  "member.add": "Added a member",
  "member.remove": "Removed a member",
  "grade.override": "Set a grade by hand",
  "grade.withdraw": "Withdrew a grade set by hand",
  "grade.export": "Exported grades",
  "program.export": "Downloaded programs",
  "checkoff.mark": "Marked a checkoff",
  "checkoff.export": "Exported checkoffs",
  "extension.give": "Gave an extension",
  "extension.remove": "Removed an extension",
  "excuse.give": "Excused from an exercise",
  "excuse.remove": "Removed an excuse",
  "announcement.send": "Sent an announcement",
  "announcement.remove": "Deleted an announcement",
  "comment.add": "Commented on a submission",
  "comment.remove": "Removed a comment",
  "platform.add": "Connected a learning platform",
  "platform.remove": "Disconnected a learning platform",
  "audit.export": "Exported the audit log",
  "regrade.try": "Started a dry run of a regrade",
  "regrade.cancel": "Cancelled a regrade",
  "regrade.resume": "Resumed a regrade",
  "regrade.apply": "Applied a regrade",
  "verdict.change": "Changed a verdict by a regrade",
} as const;

export type AuditAction = keyof typeof AUDIT_ACTIONS;

export function isAuditAction(text: string): text is AuditAction {
  return Object.hasOwn(AUDIT_ACTIONS, text);
}
