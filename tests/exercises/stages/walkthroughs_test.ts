/** For one exercise: `EXERCISE=paxos deno task test tests/exercises/stages/walkthroughs_test.ts`. */
import {
  checkOpening,
  listFailures,
  readStages,
  replayFailures,
  runInStages,
  STAGED_SLUGS,
} from "./run_in_stages.ts";
import assert from "node:assert/strict";
import { splitSuite } from "@/lib/stages/split_suite.ts";
import { failPartsOfScripts } from "./fail_parts_of_scripts.ts";
import { applyInTurn, readWalkthrough, writeUpToStage } from "./write_up_to_stage.ts";

/** Stages that open with their goal alone, and why. */
const WITHOUT_OPENING = {
  "gossip-membership 2": "an unwritten handler",
  "paxos 7": "a long run",
  "raft-replication 2": "a long run",
  "raft-snapshots 5": "an exception",
  "sharded-store 5": "a long run",
};

const chosen = Deno.env.get("EXERCISE");

for (const slug of chosen ? [chosen] : STAGED_SLUGS) {
  const walkthrough = await readWalkthrough(slug);
  const write = (count: number) => writeUpToStage(count, slug, walkthrough);

  for (const [index, { slips }] of walkthrough.entries()) {
    const current = index + 1;

    Deno.test(`${slug}: a program that is written up to stage ${current} passes exactly that far`, async () => {
      const result = await runInStages(slug, { source: write(current), current });

      assert.deepEqual(listFailures(result.checks), []);
      assert.equal(result.passedCount, current);
      assert.ok(result.demo!.run.trace.events.length > 0);
      const hasOpening = result.hasMore && !(`${slug} ${current + 1}` in WITHOUT_OPENING);
      assert.equal(result.opening !== undefined, hasOpening, result.opening?.message);
      if (hasOpening) assert.deepEqual(await checkOpening(slug, result.opening), []);
    });

    Deno.test(`${slug}: stage ${current} stops each slip, with runs that the mended program passes`, async (test) => {
      const right = write(current);
      const unwritten = [right, write(index)] as const;
      for (const [name, edits] of Object.entries({ "is not written": unwritten, ...slips })) {
        await test.step(name, async () => {
          const source = applyInTurn(right, edits);

          const { passedCount, checks } = await runInStages(slug, { source, current });

          assert.equal(passedCount, index, `passes ${passedCount} stages. ${listFailures(checks)}`);
          assert.deepEqual(listFailures(await replayFailures(slug, checks, right)), []);
        });
      }
    });
  }

  Deno.test(`${slug}: shrinking a script does not lead out of its stage`, async () => {
    const { suite } = await import(`@/exercises/${slug}/examples.ts`);
    const stages = readStages(slug);

    for (const [index, part] of splitSuite(suite, stages).slice(0, -1).entries()) {
      if (stages[index].needsWholeScripts) continue;
      const [failure] = failPartsOfScripts(part, write(index + 1));
      assert.equal(
        failure,
        undefined,
        `stage ${index + 1} needs <!-- scripts: whole -->. ${failure}`,
      );
    }
  });
}
