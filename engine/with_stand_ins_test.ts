import { deepEqual } from "node:assert/strict";
import { runScript } from "./schedulers/script.ts";
import type { Scenario } from "./suite.ts";
import type { Monitor } from "./types.ts";
import { withStandIns } from "./with_stand_ins.ts";
import { listProvidedNodes } from "./world/recorder.ts";
import { ScriptedPeer } from "./world/scripted_peer.ts";
import { trustedGuest } from "./world/trusted_guest.ts";
import { World } from "./world/world.ts";

const cluster: Scenario = {
  nodes: ["n1", "n2", "n3"],
  spawn: (context) => ({ onStart: () => context.send("n1", "hello") }),
  stepsMax: 10,
};

/** Runs a script, and returns who sends what, and the nodes that count as the exercise's code. */
function run(scenario: Scenario, script: string): { sent: string[]; provided: string[] } {
  const sent: string[] = [];
  const observer: Monitor = {
    observe({ node }, seen): undefined {
      if (seen.kind === "send") sent.push(`${node} ${seen.message}`);
    },
  };
  const world = new World({ ...scenario, guest: trustedGuest(() => ({})), seed: 1, observer });
  runScript(world, script);
  return { sent, provided: Object.keys(listProvidedNodes(world).provided ?? {}) };
}

Deno.test("withStandIns() makes nodes silent, also after a restart", () => {
  deepEqual(run(withStandIns(cluster, ["n3"]), "crash n3\nsettle 100ms"), {
    sent: ["n1 hello", "n2 hello"],
    provided: ["n3"],
  });
});

Deno.test("withStandIns() puts scripted peers in the place of the nodes that match", () => {
  const scenario = withStandIns(cluster, (id) => id !== "n1", (own) => new ScriptedPeer(own));

  deepEqual(run(scenario, 'command n2 {"to":"n1","message":"scripted"}'), {
    sent: ["n1 hello", "n2 scripted"],
    provided: ["n2", "n3"],
  });
});
