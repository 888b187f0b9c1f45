/** Runs the `run_autograder` of docs/gradescope.md, in a folder with Gradescope's layout. */
import assert from "node:assert/strict";
import { Ajv2020 } from "ajv/dist/2020.js";
import { ROOT } from "@/files/root.ts";
import { runTask } from "@/tests/server/run_task.ts";
import { computeTaskPermissions } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import type { GradescopeResults } from "@/tools/grade/to_gradescope.ts";
import { quoteArgument } from "@/server/quote_argument.ts";

const [STRING, NUMBER, OBJECT] = ["string", "number", "object"].map((type) => ({ type }));
const FORMAT = { enum: ["text", "html", "simple_format", "md", "ansi"] };
const VISIBILITY = { enum: ["hidden", "after_due_date", "after_published", "visible"] };

/**
 * The rules of https://gradescope-autograders.readthedocs.io/en/latest/specs/, for results with a
 * total score and no leaderboard.
 */
const isValid = new Ajv2020().compile<GradescopeResults>({
  type: "object",
  required: ["score"],
  additionalProperties: false,
  properties: {
    score: NUMBER,
    execution_time: NUMBER,
    output: STRING,
    output_format: FORMAT,
    test_output_format: FORMAT,
    test_name_format: FORMAT,
    visibility: VISIBILITY,
    stdout_visibility: VISIBILITY,
    extra_data: OBJECT,
    tests: {
      type: "array",
      items: {
        type: "object",
        additionalProperties: false,
        properties: {
          score: NUMBER,
          max_score: NUMBER,
          status: { enum: ["passed", "failed"] },
          name: STRING,
          name_format: FORMAT,
          number: STRING,
          output: STRING,
          output_format: FORMAT,
          tags: { type: "array", items: STRING },
          visibility: VISIBILITY,
          extra_data: OBJECT,
        },
      },
    },
  },
});

const SCRIPT = /^`run_autograder`.*\n\n```bash\n([^]*?)^```/m
  .exec(await Deno.readTextFile("docs/gradescope.md"))![1];
const SOLUTION = await Deno.readTextFile("solutions/gcounter/solution.ts");

/**
 * Runs the script with only `truthlab` on the PATH, so the sandbox lacks its outer layers.
 *
 * @param setup a shell command that creates the submission's files.
 */
async function runAutograder(setup: string, settings: Readonly<Record<string, string>> = {}) {
  const folder = await Deno.makeTempDir();
  try {
    for (const name of ["bin", "results", "submission"]) await Deno.mkdir(`${folder}/${name}`);
    const env = { PATH: `${folder}/bin`, ...settings };
    const flags = [`--config=${ROOT}/deno.json`, ...await computeTaskPermissions("grade", env)];
    const grade = [Deno.execPath(), "run", ...flags, `${ROOT}/tools/grade.ts`];
    const truthlab = `#!/bin/sh\nshift\nexec ${
      grade.map((word) => quoteArgument(word)).join(" ")
    } "$@"\n`;
    await Deno.writeTextFile(`${folder}/bin/truthlab`, truthlab, { mode: 0o755 });
    await Deno.writeTextFile(`${folder}/run_autograder`, SCRIPT, { mode: 0o755 });
    const { code, stderr } = await new Deno.Command(Deno.execPath(), {
      args: ["task", "--quiet", "--eval", `cd submission && ${setup} && cd .. && ./run_autograder`],
      cwd: folder,
      env: { ...env, ROOT },
      signal: AbortSignal.timeout(PATIENCE_MS),
    }).output();
    const log = new TextDecoder().decode(stderr);
    return { code, log, json: await Deno.readTextFile(`${folder}/results/results.json`) };
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

function readResults(run: Awaited<ReturnType<typeof runAutograder>>): GradescopeResults {
  assert.equal(run.code, 0, run.log);
  const results = JSON.parse(run.json);
  assert.ok(isValid(results), JSON.stringify(isValid.errors));
  return results;
}

Deno.test("a solution gets 100 points, and only staff read that the sandbox is incomplete", async () => {
  const run = await runAutograder('cp "$ROOT/solutions/gcounter/python/solution.py" program.py');

  const { score, tests, stdout_visibility } = readResults(run);
  assert.equal(score, 100);
  assert.deepEqual(new Set(tests.map(({ status }) => status)), new Set(["passed"]));
  assert.match(run.log, /the sandbox is incomplete\. Not active: .*namespaces/);
  assert.doesNotMatch(run.json, /sandbox/);
  assert.equal(stdout_visibility, "hidden");
});

Deno.test("a wrong program gets its verdict's points, with a hint, a story and its data", async () => {
  const file = await Deno.makeTempFile({ suffix: ".ts" });
  try {
    await Deno.writeTextFile(file, SOLUTION.replace(/Math\.max\(.*\)/, "count"));
    const verdict = JSON.parse((await runTask("grade", ["gcounter", file, "--json"])).stdout);

    const { score, tests } = readResults(await runAutograder('cp "$FILE" .', { FILE: file }));

    assert.ok(score > 0 && score < 100, `${score} points`);
    assert.equal(score, verdict.score);
    assert.equal(tests.length, verdict.checks.length);
    assert.match(
      tests.find(({ status }) => status === "failed")!.output,
      /Hint: [^]*your code[^]*▸ [^]*Values on [^]*with their data/,
    );
  } finally {
    await Deno.remove(file);
  }
});

Deno.test("a symbolic link to the solution gets no points", async () => {
  const run = await runAutograder(
    '/bin/ln -s "$ROOT/solutions/gcounter/solution.ts" "$ROOT/solutions/gcounter/python" .',
  );

  const { score, output } = readResults(run);
  assert.equal(score, 0);
  assert.match(output, /Your submission has no program/);
});

Deno.test("a rejected file is named, since the learner may have meant another", async () => {
  const run = await runAutograder(
    'cp "$ROOT/solutions/gcounter/solution.ts" . && echo > program.py',
  );

  assert.match(readResults(run).output, /The file is empty[^]*Graded file: program\.py$/);
});

Deno.test("a grader that cannot run gives no score", async () => {
  const { code, json, log } = await runAutograder('cp "$ROOT/solutions/gcounter/solution.ts" .', {
    GRADER_REQUIRE_OS_SANDBOX: "1",
  });

  assert.deepEqual({ code, json }, { code: 1, json: "" });
  assert.match(log, /a part of the sandbox is missing/);
});
