import assert from "node:assert/strict";
import { openUpgradedDatabase } from "@/server/backups/upgrade_database.ts";
import { dumpDatabase, unpackRelease } from "@/tests/support/storage/released_data.ts";
import { runTask } from "./run_task.ts";

Deno.test("generate leaves a real site's database as it is, before and after an upgrade", async () => {
  const DATA_DIR = await unpackRelease("1.0.0");
  const args = "--learners 2 --submissions 2 --without-examples".split(" ");

  for (
    const advice of [/older version/, /real accounts or classes.*set DATA_DIR to a new folder/]
  ) {
    const dump = dumpDatabase(DATA_DIR);

    const { code, output } = await runTask("generate", args, { DATA_DIR });

    assert.equal(code, 1, output);
    assert.match(output, advice);
    assert.deepEqual(dumpDatabase(DATA_DIR), dump);
    await (await openUpgradedDatabase(DATA_DIR)).destroy();
  }
});
