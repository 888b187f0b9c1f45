/** The tasks of "Find it": what learners see when they have answered. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { parse } from "yaml";
import { countRows } from "@/engine/counterexamples/fold_events.ts";
import { runSuite } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { ROOT } from "@/files/root.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { locateImage } from "@/languages/images.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { openPython } from "@/languages/python/runtime/open_python.ts";
import { readMistakeGroups } from "@/tools/build/compile_mistakes.ts";
import { COUNTEREXAMPLE_EVENTS_MAX } from "@/tools/check/grade_programs.ts";

/** Seed of the public checks in the browser. */
const SEED = 1;

const groups = await readMistakeGroups(ROOT);
const createPythonGuest = openPython(await Deno.readFile(await locateImage(ROOT, PYTHON)));

Deno.test("all chosen mutants exist", async () => {
  const describedTasks = parse(await Deno.readTextFile("puzzles/find_it.yaml"));
  const siteTasks = groups.filter(({ kind }) => kind === "exercise").map(({ slug, tasks }) =>
    [slug, tasks.map(({ mutant }) => mutant)] as const
  );
  assert.deepEqual(
    siteTasks,
    Object.entries(describedTasks).map(([slug, texts]) => [slug, Object.keys(texts!)]),
  );
});

for (const { slug, kind, apis, tasks } of groups) {
  const folder = kind === "puzzle" ? "puzzles" : "exercises";
  const { suite } = await import(`@/${folder}/${slug}/examples.ts`) as { suite: Suite };
  const run = (source: string) =>
    runSuite(suite, createGuest(source, suite.exports), { seed: SEED }).checks;

  Deno.test(`${slug}: each mistake breaks a public check in a short run`, () => {
    for (const { mutant, source, lines, why } of tasks) {
      const failed = run(source).filter(({ verdict }) => verdict === "failed");
      const lengths = failed.flatMap(({ counterexample }) =>
        counterexample === null ? [] : [countRows(counterexample)]
      );
      assert.ok(
        Math.min(...lengths) <= COUNTEREXAMPLE_EVENTS_MAX,
        `${slug}: ${mutant} breaks no public check`,
      );
      assert.ok(lines.length > 0 && lines.length <= 4, `${slug}: ${mutant} is at ${lines}`);
      assert.match(why, /^(?:[A-Z]|n1 ).*\.$/);
    }
  });

  if (kind === "puzzle") {
    Deno.test(`${slug}: the programs in Python fail exactly as the originals do`, () => {
      const summarize = (checks: readonly CheckResult[]) =>
        checks.map(({ name, verdict, message }) => ({ name, verdict, message }));
      const runPython = (source: string) => {
        const guest = createPythonGuest({ source, api: apis!.python, exports: suite.exports });
        return summarize(runSuite(suite, guest, { seed: SEED }).checks);
      };
      for (const { mutant, source, translations: { python } } of tasks) {
        assert.deepEqual(runPython(python!.source), summarize(run(source)), mutant);
        const [first, last] = python!.whereLines;
        assert.ok(
          first <= python!.lines[0] && python!.lines[0] <= last,
          `${mutant} is in no method`,
        );
      }
      const [{ corrected, translations }] = tasks;
      assert.deepEqual(runPython(translations.python!.corrected), summarize(run(corrected)));
    });

    Deno.test(`${slug}: messages quote the texts, and no run sends a text that does not exist`, () => {
      for (const { source } of tasks) {
        for (const { message, counterexample } of run(source)) {
          if (counterexample === null) continue;
          assert.match(message, / "\w+"/);
          assert.doesNotMatch(JSON.stringify(counterexample.trace), /"text":null/);
        }
      }
    });
  }

  Deno.test(`${slug}: the correct program passes the public checks`, () => {
    const failed = run(tasks[0].corrected).filter(({ verdict }) => verdict !== "passed");
    assert.deepEqual(failed.map(({ name }) => name), []);
  });
}
