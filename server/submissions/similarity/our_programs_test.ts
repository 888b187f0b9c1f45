import assert from "node:assert/strict";
import { listExercises } from "@/server/exercises/exercises.ts";
import { comparePrograms } from "./compare_programs.ts";
import { readGivenCode, readOurPrograms } from "./our_programs.ts";

const exercises = await listExercises(Deno.cwd());

for (
  const [slug, path] of [
    ["raft-replication", "lib/raft_lab/raft_node.ts"],
    ["raft-persistence", "exercises/raft-kv/raft.ts"],
    ["raft-election", "exercises/judge-election/raft.ts"],
    ["quorum-register", "exercises/judge-register/programs.ts"],
    ["retry-once", "exercises/judge-payments/programs.ts"],
    ["causal-broadcast", "exercises/judge-causality/forum.ts"],
  ]
) {
  Deno.test(`in ${slug}, an edited copy of ${path} matches it, and no other design does`, async () => {
    const exercise = exercises.find((each) => each.slug === slug)!;
    const all = await readOurPrograms(exercises, exercise, "typescript");
    const designs = all.filter(({ title }) => title.endsWith("our solution"));
    const ours = [all[0], ...all.filter(({ title }) => title.startsWith("the public file"))];
    const source = (await Deno.readTextFile(path)).split(/^export class \w+ extends/m)[0]
      .replaceAll("context", "ctx").replaceAll(/^ *this\.ctx\.\w+\(.*\);$/gm, "$& log();");
    const given = await readGivenCode(exercises, exercise, "typescript");

    const programs = [{ id: "copy", source }, ...designs];
    const { ourMatches } = await comparePrograms(programs, given, { ours });

    const found = ourMatches.filter(({ other }) => other !== ours[0].id)
      .map(({ one, other }) => [one, ours.find(({ id }) => id === other)!.title]);
    assert.deepEqual(found, [["copy", `the public file ${path}`]]);
  });
}
