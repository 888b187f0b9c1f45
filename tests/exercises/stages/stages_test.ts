import { ROOT } from "@/files/root.ts";
import { checkOpening, readStages, runInStages, STAGED_SLUGS } from "./run_in_stages.ts";
import assert from "node:assert/strict";
import { describeOpening } from "@/explanations/results/choose_opening.ts";
import { getLanguage, LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { splitSuite } from "@/lib/stages/split_suite.ts";
import { readHintGroups } from "@/server/exercises/read_stages.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { writeUpToStage } from "./write_up_to_stage.ts";

const EXERCISES = await listExercises(ROOT);

Deno.test("every exercise of an hour or more has stages, which fit into its time", () => {
  for (const { slug, minutes } of EXERCISES) {
    const stageMinutes = readStages(slug).reduce((sum, stage) => sum + stage.minutes, 0);
    assert.ok(minutes < 60 || stageMinutes > 0, `${slug} has no stages`);
    assert.ok(stageMinutes <= minutes, `the stages of ${slug} take ${stageMinutes} minutes`);
  }
});

for (const slug of STAGED_SLUGS) {
  Deno.test(`${slug}: each stage has its own hints, and runs the checks that it names`, async () => {
    const { suite } = await import(`@/exercises/${slug}/examples.ts`);
    const stages = readStages(slug);

    const idleChecks = splitSuite(suite, stages).flatMap((part, index) =>
      stages[index].checks.filter((name) => !part.checks.some((check) => check.name === name)).map((
        name,
      ) => `${name} in stage ${index + 1}`)
    );

    assert.deepEqual(idleChecks, []);
    assert.equal((await readHintGroups(ROOT, slug)).length, stages.length);
  });

  for (const { name: language } of LANGUAGES) {
    const paths = locateFiles(slug, getLanguage(language));

    Deno.test(`${slug} in ${language}: the starter fails stage 1, with a run that opens it`, async () => {
      const source = await Deno.readTextFile(paths.starter);

      const result = await runInStages(slug, { source, language, current: 1 });

      assert.deepEqual([result.verdict, result.passedCount], ["failed", 0]);
      assert.match(describeOpening(result.opening!), /step/);
      assert.deepEqual(await checkOpening(slug, result.opening!, language), []);
    });

    Deno.test(`${slug} in ${language}: the solution passes all stages, and has a run to watch`, async () => {
      const source = await Deno.readTextFile(paths.solution);
      const current = readStages(slug).length;

      const { verdict, passedCount, demo } = await runInStages(slug, { source, language, current });

      assert.deepEqual({ verdict, passedCount }, { verdict: "passed", passedCount: current });
      assert.ok(demo!.run.trace.events.length > 0);
    });
  }
}

Deno.test("Run shows the earlier stage that a change has broken", async () => {
  const source = writeUpToStage(4).replace(" && isUpToDate", "");

  const { passedCount, checks } = await runInStages("raft-election", { source, current: 5 });

  assert.equal(passedCount, 1);
  assert.deepEqual(
    checks.filter(({ verdict }) => verdict !== "passed").map(({ name }) => name),
    ["up-to-date"],
  );
});
