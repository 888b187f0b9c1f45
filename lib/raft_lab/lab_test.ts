import assert from "node:assert/strict";
import type { Context } from "@/engine/types.ts";
import { Random } from "@/engine/world/random.ts";
import { NODE_RADIUS } from "@/islands/figures/kit/scene/NodeDisk.tsx";
import { playAtRandom } from "@/tests/support/play_at_random.ts";
import { Simulation } from "../scene/simulation.ts";
import {
  correctLab,
  createLabSetup,
  createLabUrl,
  describeProgram,
  explainUnshareable,
  LAB_HEIGHT,
  type LabState,
  parseLabQuery,
  SERVER_COUNTS,
} from "./lab.ts";
import { LAB_PRESETS } from "./presets.ts";
import { LAB_PROGRAMS, type LabProgram } from "./programs.ts";
import { readRaftState } from "./raft_state.ts";
import { decodeActions, encodeActions } from "./timed_actions.ts";

const read = (query: string) => parseLabQuery(new URLSearchParams(query));
const DEFAULT_LAB: LabState = { preset: "calm", program: "raft", servers: 5 };

Deno.test("a link leads to the same moment, with all actions", () => {
  const text = "130x2.250c13.250h13.300m1.310p1.320u1.330k1-200.340n30.350l12-4";
  const lab: LabState = {
    preset: "two-leaders",
    program: "same-timeouts",
    servers: 7,
    moment: { actions: decodeActions(text)!, atMs: 412 },
  };

  const path = createLabUrl(lab);

  assert.equal(encodeActions(lab.moment!.actions), text);
  assert.deepEqual(read(path.slice(path.indexOf("?"))), lab);
});

Deno.test("a link opens any moment of a random run, or the lab says why there is none", () => {
  const programs = Object.keys(LAB_PROGRAMS);
  const describe = ({ world, caption, goalIndex, lossShare }: Simulation) => [
    world.step,
    world.queue.items.length,
    world.violations,
    caption,
    goalIndex,
    lossShare,
  ];
  for (const preset of Object.keys(LAB_PRESETS)) {
    const random = new Random(1, preset);
    for (const moveCount of [0, 5, 30]) {
      const program = programs[random.between(0, programs.length - 1)];
      const chosen = read(`preset=${preset}&program=${program}&servers=${random.between(3, 7)}`);
      const simulation = new Simulation(createLabSetup(chosen));
      playAtRandom(simulation, random, moveCount);
      const lab = {
        ...chosen,
        moment: { actions: simulation.pastActions, atMs: simulation.nowMs },
      };
      const url = createLabUrl(lab);
      const opened = read(url.split("?")[1]);

      assert.deepEqual(
        [explainUnshareable(lab), opened.isLinkInvalid],
        [undefined, undefined],
        url,
      );
      const replay = new Simulation(createLabSetup(opened));
      replay.load(opened.moment!.actions, opened.moment!.atMs);
      assert.deepEqual(describe(replay), describe(simulation), url);
    }
  }
  const explain = (atMs: number, count: number) => {
    const actions = Array(count).fill(decodeActions("0x1")![0]);
    return explainUnshareable({ ...DEFAULT_LAB, moment: { actions, atMs } });
  };
  assert.equal(explain(100_000.5, 300), undefined);
  for (const refusal of [explain(100_001, 0), explain(0, 301)]) assert.match(refusal!, /too long/);
});

Deno.test("a released link with a frozen server and lost messages opens the same run", () => {
  const lab = read("preset=calm&at=1271&actions=108n30.172p4");
  const simulation = new Simulation(createLabSetup(lab));
  simulation.load(lab.moment!.actions, lab.moment!.atMs);
  const { world } = simulation;

  assert.deepEqual(world.nodes.map((node) => readRaftState(world, node).term), [6, 6, 6, 0, 6]);
});

Deno.test("the lab replaces invalid parts of a link, and says so", () => {
  const invalidQueries = [
    "preset=constructor",
    "preset=",
    "preset=own",
    "program=__proto__&servers=-1",
    "servers=8",
    "servers=4.5",
    "servers=Infinity",
    "preset=bug",
    "at=200&actions=200z1",
    "at=200&actions=300x1.200x2",
    "at=200&actions=200x1.",
    "at=200&actions=200.5",
    `at=200&actions=${Array(2_000).fill("200x1").join(".")}`,
    "at=-5",
    "at=999999",
    "at=NaN&actions=%00",
    "actions=200x1",
  ];

  for (const query of invalidQueries) {
    assert.deepEqual(read(query), { ...DEFAULT_LAB, isLinkInvalid: true }, query);
  }
  assert.equal(read("preset=figure-8&servers=3").servers, 5);
});

Deno.test("no tour asks the reader to write if the program only elects leaders", () => {
  const program = "draft of raft-election";
  for (const preset of ["calm", "two-leaders", "bug", "split-vote", "attack"] as const) {
    const lab = correctLab({ ...DEFAULT_LAB, preset, program, ignoresWrites: true });

    const texts = createLabSetup(lab).goals.map(({ text }) => text).join(" ");
    assert.doesNotMatch(texts, /write/i, preset);
    assert.match(describeProgram(lab), /^This program only elects leaders/);
  }
  // The opening of another tour would change the run of a link.
  const moment = { actions: [], atMs: 300 };
  const lab = correctLab({ ...DEFAULT_LAB, program, ignoresWrites: true, moment });
  assert.equal(lab.preset, "calm");
});

Deno.test("actions on servers that do not exist change nothing", () => {
  const simulation = new Simulation(createLabSetup({ ...DEFAULT_LAB, servers: 3 }));
  const actions = "150x9.150r8.150p7.150t6.150m5.150c19.150h49.150k9-200.150d12-999.150l98-1";

  simulation.load(decodeActions(actions)!, 400);

  assert.equal(simulation.nowMs, 400);
  assert.match(simulation.caption, /leads term 1/);
});

Deno.test("a tour offers to start again once its end is out of reach", () => {
  const simulation = new Simulation(createLabSetup(read("preset=figure-8")));
  simulation.advanceTo(500);
  assert.match(simulation.goal.text, /Start n5/);

  simulation.act({ kind: "command", node: 0 });
  simulation.advanceTo(600);

  assert.doesNotMatch(simulation.goal.text, /not committed/);
  assert.equal(simulation.goal.isStuck!(simulation), true);
});

/** Plays a program's example. Returns the number of properties that were broken. */
function countBrokenProperties(lab: LabState, program: LabProgram["Program"]): number {
  const spawn = (context: Context) => new program(context) as never;
  const simulation = new Simulation({ ...createLabSetup(lab), spawn });
  simulation.advanceTo(simulation.startMs + 800);
  assert.equal(simulation.world.exception, undefined);
  return simulation.world.violations.filter((violation) => violation !== undefined).length;
}

for (const [name, { Program, example }] of Object.entries<LabProgram>(LAB_PROGRAMS)) {
  if (example === undefined) continue;
  Deno.test(`the bug ${name} breaks a property in its example, and Raft does not`, () => {
    const lab = read(`preset=bug&program=${name}`);

    assert.notEqual(countBrokenProperties(lab, Program), 0);
    assert.equal(countBrokenProperties(lab, LAB_PROGRAMS.raft.Program), 0);
  });
}

Deno.test("every server and its timer stay above the caption", () => {
  const timerRadius = NODE_RADIUS + 8;
  for (const servers of SERVER_COUNTS) {
    const { places } = createLabSetup({ ...DEFAULT_LAB, servers });
    assert.ok(places.every(({ y }) => y + timerRadius <= LAB_HEIGHT), `${servers} servers`);
  }
});
