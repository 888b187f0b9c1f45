import assert from "node:assert/strict";
import {
  createFirstInstructorToken,
  isInstructorToken,
} from "@/server/accounts/instructor_token.ts";

/** Runs `deno task token` with a data folder, and returns its result. */
async function runTokenCommand(dataDir: string) {
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-prompt", "--cached-only", "-R", "-W", "-E", "tools/token.ts"],
    env: { NO_COLOR: "1", DATA_DIR: dataDir },
    stdin: "null",
  }).output();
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
