import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { debugRun } from "@/debugger/debug_run.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { checkDebugger } from "./check_debugger.ts";
import { findFailure } from "./check_worker.ts";

const programs = (await readExerciseFolders(["raft-election"])).flatMap(listTestPrograms);
const failure = await findFailure(programs.find(({ path }) => path.endsWith(" one_heartbeat"))!);

/** Edits of a reply's JSON, by the complaint that each must cause. */
const LIES: Readonly<Record<string, [RegExp, string]>> = {
  "false phrase": [/"text":"step \d+"/g, '"text":"step 1"'],
  "unknown phrase": [/did not run/g, "is to blame"],
  "wrong mark": [/"ran":\[\d+,/g, '"ran":['],
  "value that the line did not have": [/"brief":"true"/g, '"brief":"false"'],
  "no answer": [/"answer":/, '"other":'],
  "step outside the story": [/"step":\d+,"sentence"/g, '"step":9999,"sentence"'],
  "notice": [/^\{/, '{"notice":"Too large.",'],
};

for (const [complaint, [truth, lie]] of Object.entries(LIES)) {
  Deno.test(`a tampered reply gets the complaint "${complaint}"`, () => {
    const tamper: typeof debugRun = (request, options) =>
      JSON.parse(JSON.stringify(debugRun(request, options)).replace(truth, lie));
    assert.match([...checkDebugger(failure, tamper).complaints].join(), new RegExp(complaint));
  });
}

Deno.test("a probe that changes the run gets a complaint", () => {
  const load: typeof failure.load = (listeners) => {
    const guest = failure.load(listeners);
    return listeners?.probe ? { ...guest, instantiate: () => ({ RaftNode: class {} }) } : guest;
  };
  assert.ok(checkDebugger({ ...failure, load }).complaints.has("the probe changes the trace"));
});
