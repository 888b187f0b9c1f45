import assert from "node:assert/strict";
import type { Observation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { answeredOnce, OpenCommands } from "./answered.ts";

const reply: Observation = { kind: "reply", id: "c1", result: 0 };
const crash: Observation = { kind: "crash", losesUnsynced: false };
const command = (id: string): Observation => ({
  kind: "command",
  command: { id, client: "client", body: 0 as never },
});

function feed<Result>(
  observer: { observe(moment: never, seen: Observation): Result },
  ...events: [string, Observation][]
): Result | undefined {
  return events.map(([node, seen], index) =>
    observer.observe({ node, step: index + 1, timeMs: 0, calm: CalmPeriod.NONE } as never, seen)
  ).at(-1);
}

Deno.test("answeredOnce() reports a second answer from any node, unless the first has crashed", () => {
  assert.match(feed(answeredOnce(), ["n1", reply], ["n1", reply])!.message, /n1 answered c1 twice/);
  assert.deepEqual(feed(answeredOnce(), ["n1", reply], ["n2", reply])!.nodes, ["n1", "n2"]);
  assert.equal(feed(answeredOnce(), ["n1", reply], ["n1", crash], ["n1", reply]), undefined);
});

Deno.test("OpenCommands forgets answered commands, and those of crashed or excused nodes", () => {
  const log = new OpenCommands(["n3"]);

  feed(log, ["n1", command("c1")], ["n2", command("c2")], ["n3", command("c3")]);
  feed(log, ["n1", command("c4")], ["n1", reply], ["n2", crash]);

  assert.deepEqual([...log.open.keys()], ["c4"]);
  assert.equal(log.findOpenTask()!.words, "n1 never answered c4 (step 1)");
});
