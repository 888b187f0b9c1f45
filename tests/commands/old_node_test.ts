import assert from "node:assert/strict";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

const PRETEND_OLD = 'Object.defineProperty(process.versions, "node", { value: "24.9.0" })';

for (const path of ["tools/truthlab.mjs", "_fresh/learn/launch.mjs", "_fresh/learn/program.mjs"]) {
  Deno.test(`${path} ends with one line of advice on an older Node`, async () => {
    const { code, stdout, stderr } = await new Deno.Command("node", {
      args: ["--import", `data:text/javascript,${PRETEND_OLD}`, path, "--help"],
      signal: AbortSignal.timeout(PATIENCE_MS),
    }).output();

    assert.deepEqual([code, stdout.length], [1, 0]);
    assert.match(
      new TextDecoder().decode(stderr),
      /^Truthlab needs Node 26 or later, and this is Node 24\.9\.0: install .*\n$/,
    );
  });
}
