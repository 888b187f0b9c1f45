import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { recordCluster } from "@/lib/raft_lab/record_cluster.ts";
import { canRunInLab, ignoresWrites } from "@/lib/raft_lab/runs_in_lab.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listCorrectPrograms } from "@/tools/mutants/correct_programs.ts";
import { growRaft } from "./grown_raft/grow_raft.ts";

/** Commands for all servers, since any of them may lead. */
const COMMANDS = Array.from({ length: 24 }, (_, number) => ({
  atMs: 1_000 + 20 * number,
  action: { kind: "command" as const, node: number % 3 },
}));

Deno.test("the lab can run the programs of the exercises that it offers", async () => {
  const offered = (await listExercises(Deno.cwd())).filter(canRunInLab);
  assert.equal(offered.length, 3);
  for (const { slug } of offered) {
    const program = await import(`@/solutions/${slug}/solution.ts`);

    const calls = recordCluster(
      trustedGuest(() => program),
      { servers: 3, seed: 1, actions: COMMANDS, untilMs: 2_000 },
    );

    assert.deepEqual(calls.filter(({ threw }) => threw !== undefined), [], slug);
    const hasEntries = calls.some(({ state }) => state.log.length > 0);
    assert.equal(hasEntries, !ignoresWrites(slug), slug);
  }
});

Deno.test("the lab shows applied entries as committed, however a program keeps them", async () => {
  const [folders] = await readExerciseFolders(["raft-replication"]);
  const grown = growRaft("typescript", "raft-replication");
  const hidden = `let journal;\n${
    grown.replace("#journal: api.Entry[];", "").replaceAll("this.#journal", "journal")
  }`;
  const programs = [
    ...listCorrectPrograms(folders),
    { name: "private", text: grown },
    { name: "hidden", text: hidden },
  ];
  const readBody = (command) => command?.body ?? command ?? null;
  for (const { name, text } of programs) {
    const guest = createGuest(text, { RaftNode: "class" });

    const calls = recordCluster(guest, { servers: 3, seed: 1, actions: COMMANDS, untilMs: 2_000 });

    const applied = calls.flatMap(({ effects, state }) =>
      effects.filter(({ kind }) => kind === "apply").map((effect) => ({ ...effect, ...state }))
    );
    assert.ok(applied.length > 0, name);
    for (const { index, command, log, commitIndex } of applied) {
      assert.equal(readBody(log[index - 1]?.command), readBody(command), name);
      assert.ok(index <= commitIndex && log[index - 1].term > 0, name);
    }
    if (text === grown) assert.ok(calls.some(({ state }) => state.log.length > state.commitIndex));
  }
});

Deno.test("the lab finds a program's term by its values, and shows that a restart loses it", async () => {
  const solution = await Deno.readTextFile("solutions/raft-replication/solution.ts");
  const source = solution.replaceAll(/(this\.|private )term\b/g, "$1epoch")
    .replace("class RaftNode {", "class RaftNode { longTermPlan = 99; voters = 7;");
  const actions = [
    { atMs: 1_000, action: { kind: "crash" as const, node: 0 } },
    { atMs: 1_999, action: { kind: "restart" as const, node: 0 } },
  ];

  const calls = recordCluster(createGuest(source, { RaftNode: "class" }), {
    servers: 3,
    seed: 1,
    actions,
    untilMs: 1_999,
  });

  assert.match(source, /epoch.*longTermPlan|longTermPlan.*epoch/s);
  assert.equal(calls.find(({ state }) => state.role === "leader")?.state.term, 1);
  assert.deepEqual(calls.find(({ state }) => state.role === "candidate")?.state.votes.length, 1);
  assert.equal(calls.at(-1)!.state.term, 0);
});
