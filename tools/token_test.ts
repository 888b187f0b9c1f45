import assert from "node:assert/strict";
import { sha256 } from "@/files/hash_files.ts";
import { createInstructorToken, readInstructorToken } from "@/server/accounts/instructor_token.ts";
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
    await createInstructorToken(dataDir, 0);
    const after = await runTokenCommand(dataDir);

    assert.deepEqual([before.code, before.output, remainingFiles], [1, "", []]);
    assert.match(before.errorOutput, /^There is no site data in .*: set DATA_DIR/);
    assert.equal(after.code, 0);
    const { hash, untilMs } = (await readInstructorToken(dataDir))!;
    assert.equal(hash, await sha256(after.output));
    assert.ok(untilMs! > Date.now() && untilMs! <= Date.now() + 30 * 60_000);
  } finally {
    await Deno.remove(dataDir, { recursive: true });
  }
});
