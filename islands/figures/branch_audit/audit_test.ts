import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import BranchAudit from "../BranchAudit.tsx";
import { askBranch, readAudit, sendMarkers } from "./audit.ts";
import { BANK, BRANCHES, TOTAL } from "./bank.ts";

Deno.test("markers always count all the money, while asking gets too little or too much", () => {
  const signsOfErrors = new Set<number>();
  for (let seed = 0; seed < 200; seed++) {
    const simulation = new Simulation({ ...BANK, seed, goals: [{ text: "" }], describe: () => "" });
    const random = new Random(seed, "clicks");
    const read = () => readAudit(simulation.world);
    const wait = () => simulation.advanceTo(simulation.nowMs + random.between(0, 100));
    for (let round = 0; round < 5; round++) {
      for (const node of BRANCHES.keys()) {
        simulation.act(askBranch(read(), node));
        wait();
      }
      signsOfErrors.add(Math.sign(read().total - TOTAL));
      simulation.act(sendMarkers(read(), random.between(0, BRANCHES.length - 1)));
      for (let waits = 0; waits < 20 && !read().isComplete; waits++) wait();

      assert.ok(read().isComplete && read().onLinks > 0, `seed ${seed}`);
      assert.equal(read().total, TOTAL, `seed ${seed}`);
    }
  }
  assert.ok(signsOfErrors.has(-1) && signsOfErrors.has(1));
});

Deno.test("the reader gets a wrong total by asking, and the right one with markers", () => {
  const figure = new FigurePlayer(BranchAudit);
  figure.press(/^Madrid/, /^Berlin/, /^Rome/);
  figure.reachGoal("wrong total", /short/);
  figure.press("Send markers");
  figure.reachGoal("every euro once", /on the links\. That makes €300/);
  assert.notDeepEqual(figure.findTexts(/^from \w+: €[1-9]/), []);
});

Deno.test("no marker covers a transfer, and each has its own label", () => {
  const figure = new FigurePlayer(BranchAudit);
  figure.press(/^Madrid/, /^Berlin/, /^Rome/);
  figure.reachGoal("wrong total");
  for (let step = 0; step < 60; step++) {
    if (figure.findTexts(/^Send markers/).length > 0) figure.press("Send markers");
    const messages = figure.listMessages();
    for (const one of messages) {
      const near = messages.filter(({ x, y }) => Math.hypot(x - one.x, y - one.y) < 11);
      assert.deepEqual([near.length, one.label !== ""], [1, true], JSON.stringify(messages));
    }
    figure.step(1);
  }
});
