import assert from "node:assert/strict";
import type { AuditDetail } from "@/server/audit/audit.ts";
import { describeAuditEntry } from "./describe_audit_entry.ts";

const CASES: readonly [action: string, detail: AuditDetail, text: string][] = [
  ["account.create", { means: "code" }, "Signed up with: a join code"],
  ["extension.give", { cohort: "c", days: 2, percent: null }, "Class: c; Extra days: 2"],
  [
    "cohort.change",
    { solutions_open: "due → never" },
    "Solutions open: After the due time > Never",
  ],
  ["cohort.change", { late_days_max: "none → 3" }, "Late days allowed: no limit > 3"],
  ["cohort.change", { sentScoresAgain: true }, "Sent scores again: yes"],
  ["cohort.exercise", { due: null }, "Due: not set"],
  ["grade.override", { from: "none", to: "passed 87.5" }, "none > passed, 87.5 of 100"],
  ["announcement.send", { to: "stuck" }, "To: learners who need help"],
];

Deno.test("describeAuditEntry() uses the words of the pages, and no stored names", () => {
  for (const [action, detail, text] of CASES) {
    const lines = describeAuditEntry({ action, detail })
      .map(({ label, values }) => (label ? `${label}: ` : "") + values.join(" > "));
    assert.equal(lines.join("; "), text);
  }
});
