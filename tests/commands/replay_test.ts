/** `deno task grade` and `deno task replay` with a program in Python. */
import assert from "node:assert/strict";
import { runTask } from "@/tests/server/run_task.ts";

Deno.test("a .py file is graded, and its counterexample replays with or without the verdict", async () => {
  const solution = await Deno.readTextFile("solutions/raft-election/python/solution.py");
  const folder = await Deno.makeTempDir();
  const replay = async (content: unknown) => {
    await Deno.writeTextFile(`${folder}/failure.json`, JSON.stringify(content));
    return await runTask("replay", [`${folder}/failure.json`, "--unfold"]);
  };
  try {
    // The node throws at the first vote that it gets.
    const source = solution.replace(
      /(def on_message\([^]*?:\n)/,
      "$1" +
        '        assert not hasattr(message, "vote_granted")\n',
    );
    await Deno.writeTextFile(`${folder}/program.py`, source);
    const graded = await runTask("grade", ["raft-election", `${folder}/program.py`, "--json"]);
    assert.equal(graded.code, 1, graded.output);
    const verdict = JSON.parse(graded.stdout);
    const [{ counterexample }] = verdict.checks.filter(
      (check: { counterexample: unknown }) => check.counterexample !== null,
    );

    for (const { code, output } of [await replay(verdict), await replay(counterexample)]) {
      assert.equal(code, 0, output);
      assert.match(output, /vote_granted[^]*Values on [^]*Run again: the same/);
      assert.doesNotMatch(output, /has changed/);
    }
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});
