/** Puts the details of audit entries into words. Entries never change, so old keys stay here. */
import type { StoredAuditEntry } from "@/server/audit/audit.ts";
import { AUDIT_ACTIONS } from "@/server/audit/audit_actions.ts";
import { MARK_LABELS } from "@/server/classes/checkoffs/checkoffs.ts";
import { SETTINGS } from "@/server/classes/CohortForm.tsx";
import {
  REGRADE_POLICY_TEXTS,
  REGRADE_SCOPE_TEXTS,
} from "@/server/submissions/regrades/regrade_texts.ts";

/** A line about an entry. Its values may still be ids, slugs or times. */
export interface AuditLine {
  readonly label?: string;
  /** One value, or the old and the new one. */
  readonly values: readonly string[];
}

interface Wording {
  readonly label: string;
  readonly choices?: Readonly<Record<string, string>>;
}

/** Other keys are plain words already, such as `title` or `restoredGrades`. */
const WORDINGS: Readonly<Record<string, Wording>> = {
  ...Object.fromEntries(Object.values(SETTINGS).map((setting) => [setting.column, setting])),
  late_days_max: { label: "Late days allowed", choices: { none: "no limit" } },
  action: { label: "Action", choices: AUDIT_ACTIONS },
  cohort: { label: "Class" },
  days: { label: "Extra days" },
  entry: { label: "Person" },
  exercise: {
    label: "Exercise",
    choices: { due: "all that are due", "with-due-time": "all with a due time" },
  },
  format: {
    label: "Format",
    choices: { canvas: "Canvas", moodle: "Moodle", csv: "CSV", json: "JSON" },
  },
  issuer: { label: "Address" },
  joined: { label: "Account", choices: { false: "separated from this person" } },
  makesColumns: { label: "Adds gradebook columns" },
  means: {
    label: "Signed up with",
    choices: {
      code: "a join code",
      password: "a password",
      passkey: "a passkey",
      provider: "another site",
    },
  },
  merged: { label: "Merged with" },
  moved: { label: "Moved to another section" },
  percent: { label: "Extra time in percent" },
  policy: {
    label: "Rule",
    choices: Object.fromEntries(
      Object.entries(REGRADE_POLICY_TEXTS).map(([key, { name }]) => [key, name]),
    ),
  },
  proof: {
    label: "Proof",
    choices: { link: "the personal link", provider: "single sign-on", staff: "confirmed by staff" },
  },
  scope: { label: "Which submissions", choices: REGRADE_SCOPE_TEXTS },
  to: {
    label: "To",
    choices: {
      all: "everybody",
      stuck: "learners who need help",
      chosen: "chosen people",
      "shared mistake": "learners who share a mistake",
    },
  },
};

/** Describes all details except the reason. */
export function describeAuditEntry(
  { action, detail }: Pick<StoredAuditEntry, "action" | "detail">,
): AuditLine[] {
  const { reason: _, ...all } = detail;
  const { from, to, ...others } = all;
  // In these actions, `from` and `to` are days or recipients.
  const isChange = !["audit.export", "announcement.send"].includes(action) &&
    (from !== undefined || to !== undefined);
  const lines = Object.entries(isChange ? others : all)
    // An exercise without a time is news, but an extension's unused amount is not.
    .filter(([, value]) => (value ?? "") !== "" || action === "cohort.exercise")
    .map(([key, value]) => {
      const { label, choices } = WORDINGS[key] ?? { label: spellOut(key) };
      const text = String(value ?? "not set");
      const words = typeof value === "boolean" ? { true: "yes", false: "no", ...choices } : choices;
      const values = action === "cohort.change" ? text.split(" → ") : [text];
      return { label, values: values.map((each) => lookUp(words, each)) };
    });
  return isChange ? [{ values: [from, to].map(describeState) }, ...lines] : lines;
}

/** Describes a role, a mark, or a grade such as "passed 80". */
function describeState(value: unknown): string {
  return lookUp(MARK_LABELS, String(value ?? "none")).replace(/\b ([\d.]+)$/, ", $1 of 100");
}

function lookUp(words: Wording["choices"], text: string): string {
  return words !== undefined && Object.hasOwn(words, text) ? words[text] : text;
}

function spellOut(key: string): string {
  return key[0].toUpperCase() + key.slice(1).replace(/_|(?=[A-Z])/g, " ").toLowerCase();
}
