import assert from "node:assert/strict";
import { suite } from "@/exercises/gcounter/examples.ts";
import { rejectDeletedFields } from "./deleted_names.ts";

Deno.test("a suite with a deleted field is rejected, instead of giving other points", () => {
  const [check] = suite.checks;
  const reject = (changes) => () => rejectDeletedFields("own", { ...suite, ...changes });

  assert.doesNotThrow(reject({}));
  assert.throws(reject({ penalties: {} }), /own\/grader\.ts: .* has penalties\. .* CHANGELOG/);
  assert.throws(reject({ checks: [{ ...check, weight: 2 }] }), /has weight\./);
  assert.throws(
    reject({ checks: [{ ...check, plans: [{ scenario: {}, survey() {} }] }] }),
    /has survey\./,
  );
});
