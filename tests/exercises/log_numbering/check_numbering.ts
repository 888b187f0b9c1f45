import assert from "node:assert/strict";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "@/tools/check/grade_programs.ts";
import { startWorkerPool } from "@/tools/check/worker_pool.ts";
import { restyle, STYLES } from "../../support/restyle/restyle.ts";

const SLUGS = ["raft-replication", "raft-persistence", "raft-snapshots"];
/** Minimum share of the runs whose log gets a numbering. */
const NUMBERED_SHARE_MIN = 0.97;

const RIGHT_PROGRAMS = [
  ...await readExerciseFolders(SLUGS, "typescript"),
  ...await readExerciseFolders(SLUGS, "python"),
].flatMap(listTestPrograms).filter(({ kind }) => kind === "solution" || kind === "variant");

/** Traces do not record top-level state. */
const RECORDED_STYLES = STYLES.filter((style) => style !== "top-level state");

/** All right programs, and every third one in another style. */
export const PROGRAMS: readonly TestProgram[] = RIGHT_PROGRAMS.flatMap((program, index) => {
  const style = RECORDED_STYLES[index % RECORDED_STYLES.length];
  const source = index % 3 === 0 && restyle(program.source, style, program.language);
  return source
    ? [program, { ...program, source, path: `${program.path} with ${style}` }]
    : [program];
});

export async function checkNumbering(
  test: Deno.TestContext,
  programs: readonly TestProgram[],
): Promise<void> {
  const pool = startWorkerPool<TestProgram, string[]>(new URL("judge_worker.ts", import.meta.url));
  const verdicts: string[] = [];
  for (const program of programs) {
    await test.step(program.path, async () => {
      const [own] = await pool.run([program]);
      verdicts.push(...own);
      assert.deepEqual(own.filter((verdict) => verdict !== "right" && verdict !== "plain"), []);
    });
  }
  pool.close();
  const numberedCount = verdicts.filter((verdict) => verdict !== "plain").length;
  assert.ok(
    numberedCount / verdicts.length >= NUMBERED_SHARE_MIN,
    `${numberedCount} of ${verdicts.length}`,
  );
}
