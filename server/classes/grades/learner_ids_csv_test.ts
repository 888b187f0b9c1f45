import assert from "node:assert/strict";
import type { StoredAuditEntry } from "@/server/audit/audit.ts";
import type { Grade } from "./grades.ts";
import { writeAuditCsv } from "@/server/audit/audit_csv.ts";
import { writeGradesCsv } from "./grades_csv.ts";

/** An id as older versions made them for one learner in 64. */
const ID = "-3Jq_x0Zk-T9aB7mYw2c";
/** A formula that is as long as an id. */
const FORMULA = "-1+HYPERLINK(A1&B22)";

async function readRows(parts: AsyncIterable<string>): Promise<string[]> {
  return (await Array.fromAsync(parts)).join("").split("\r\n").slice(1, -1)
    .map((row) => row.replace(/^,+|,+$/g, ""));
}

Deno.test("the grades CSV keeps a learner's id that starts with a hyphen, but no such name", async () => {
  const grades = [ID, FORMULA].map((text) => ({ learnerId: text, learnerName: text }) as Grade);

  assert.deepEqual(await readRows(writeGradesCsv(ReadableStream.from([grades]))), [
    `${ID},'${ID}`,
    `'${FORMULA},'${FORMULA}`,
  ]);
});

Deno.test("the audit CSV keeps a learner's id that starts with a hyphen, but no such name", async () => {
  const entries = [ID, FORMULA].map((text) =>
    ({
      ...{ actorId: text, actorName: text, subject: text, subjectName: text },
      detail: {},
    }) as StoredAuditEntry
  );

  assert.deepEqual(await readRows(writeAuditCsv(ReadableStream.from([entries]))), [
    `${ID},'${ID},,${ID},'${ID}`,
    `'${FORMULA},'${FORMULA},,'${FORMULA},'${FORMULA}`,
  ]);
});
