import assert from "node:assert/strict";
import {
  createFirstInstructorToken,
  isInstructorToken,
} from "@/server/accounts/instructor_token.ts";
import { createTaskCommand } from "@/tests/server/run_task.ts";

/** Runs `deno task token` with a data folder, and returns its result. */
async function runTokenCommand(dataDir: string) {
  const command = await createTaskCommand("token", [], { DATA_DIR: dataDir });
  const { code, stdout, stderr } = await command.output();
  const [output, errorOutput] = [stdout, stderr].map((each) =>
    new TextDecoder().decode(each).trim()
  );
  return { code, output, errorOutput };
}

Deno.test("deno task token replaces a site's token, and creates none in another folder", async () => {
  const dataDir = await Deno.makeTempDir();
  try {
    const before = await runTokenCommand(dataDir);
    const remainingFiles = await Array.fromAsync(Deno.readDir(dataDir));
    const first = await createFirstInstructorToken(dataDir);
    const after = await runTokenCommand(dataDir);

    assert.deepEqual([before.code, before.output, remainingFiles], [1, "", []]);
    assert.match(before.errorOutput, /^There is no site data in .*: set DATA_DIR/);
    assert.equal(after.code, 0);
    assert.ok(await isInstructorToken(dataDir, after.output));
    assert.ok(!await isInstructorToken(dataDir, first!));
  } finally {
    await Deno.remove(dataDir, { recursive: true });
  }
});
