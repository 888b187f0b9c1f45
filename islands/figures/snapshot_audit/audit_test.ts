import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import SnapshotAudit from "../SnapshotAudit.tsx";
import { AUDIT_LINKS, AUDITED_BANK, readAuditor } from "./audit.ts";

/** Makes links slow and fast at random, and returns the auditor. */
function playAtRandom(usesTimestamp: boolean) {
  const simulation = new Simulation({ ...AUDITED_BANK, goals: [{ text: "" }], describe: () => "" });
  const random = new Random(1, "clicks");
  assert.ok(!readAuditor(simulation.world).hasSeenWrongTotal);
  if (usesTimestamp) simulation.act({ kind: "command", node: 3, body: null });
  for (let click = 0; click < 500; click++) {
    const [from, to] = AUDIT_LINKS[random.between(0, AUDIT_LINKS.length - 1)];
    simulation.act({ kind: "slow", from, to, isSlow: random.chance(0.5) });
    simulation.advanceTo(simulation.nowMs + random.between(1, 150));
  }
  assert.equal(simulation.world.exception, undefined);
  return readAuditor(simulation.world);
}

Deno.test("an audit that reads the newest versions can get a wrong total", () => {
  assert.ok(playAtRandom(false).hasSeenWrongTotal);
});

Deno.test("an audit at one timestamp gets the right total, from old versions or by waiting", () => {
  const { hasSeenWrongTotal, seenKinds } = playAtRandom(true);

  assert.ok(!hasSeenWrongTotal);
  assert.deepEqual(seenKinds, new Set(["newest", "older", "waited"]));
});

Deno.test("the reader's audit over slow links adds up only at one timestamp", () => {
  const figure = new FigurePlayer(SnapshotAudit);
  figure.press(/^Slow down .* Madrid and Audit/);
  figure.reachGoal("make a read arrive late");
  figure.press("Read at one timestamp");
  figure.reachGoal("An old version answered");
  figure.press(/^Slow down .* Bank and Berlin/);
  figure.reachGoal("Early or late");
});
