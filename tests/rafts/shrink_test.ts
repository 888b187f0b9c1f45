import assert from "node:assert/strict";
import * as fc from "fast-check";
import { PROFILES } from "@/engine/world/fault_profile.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import { replayScenario, walkScenario } from "@/engine/schedulers/run_scenario.ts";
import { shrink } from "@/engine/counterexamples/shrink.ts";
import { evaluateRaft } from "./evaluate_raft.ts";
import { RAFT_CHECKS, type RaftCheck } from "./raft_checks.ts";
import { createRaftScenario, createRunContext } from "./create_raft_scenario.ts";
import { WRONG_RAFTS } from "./wrong_rafts.ts";

const FOUND_BY_WALKS = WRONG_RAFTS.filter(({ script, fails }) =>
  script === undefined && fails !== "no-exception"
);

Deno.test("shrink() never adds actions, keeps the check, and returns a minimal schedule", async () => {
  let failures = 0;
  await fc.assert(
    fc.property(
      fc.constantFrom(...FOUND_BY_WALKS),
      fc.constantFrom(...Object.keys(PROFILES) as (keyof typeof PROFILES)[]),
      fc.nat(),
      ({ mutations, fails, nodeCount = 3 }, profile, seed) => {
        const context = createRunContext(evaluateRaft(mutations));
        const monitor = () => RAFT_CHECKS[fails as RaftCheck](nodeCount);
        const scenario = createRaftScenario(nodeCount, PROFILES[profile]);
        const recorder = new Recorder(context.guest);
        const world = walkScenario({
          runContext: context,
          scenario,
          seed,
          monitors: [monitor()],
          recorder,
        });
        const isFailing = (schedule: typeof recorder.schedule) =>
          replayScenario({ runContext: context, scenario, seed, schedule, monitor: monitor() })
            .violation;

        const shrunk = shrink({
          runContext: context,
          scenario,
          seed,
          schedule: recorder.schedule,
          monitor,
        });

        assert.equal(shrunk === undefined, world.violations[0] === undefined);
        if (shrunk === undefined) return;
        failures++;
        assert.ok(shrunk.schedule.length <= recorder.schedule.length);
        const replayed = replayScenario({
          runContext: context,
          scenario,
          ...shrunk,
          monitor: monitor(),
        });
        assert.deepEqual(replayed.violation, shrunk.violation);
        assert.deepEqual(replayed.events.slice(0, shrunk.events.length), shrunk.events);
        assert.equal(shrunk.isMinimal, true);
        shrunk.schedule.forEach((_, place) => {
          assert.equal(isFailing(shrunk.schedule.toSpliced(place, 1)), undefined);
        });
      },
    ),
    { numRuns: 60 },
  );
  assert.ok(failures > 0, "no run failed");
});

Deno.test("shrink() removes rounds from loops that depend on each other", () => {
  const wrongRaft = WRONG_RAFTS.find(({ name }) => name === "appends what it has already")!;
  const context = createRunContext(evaluateRaft(wrongRaft.mutations));
  const monitor = () => RAFT_CHECKS["log-matching"]();
  const scenario = createRaftScenario(3, PROFILES.crashes);
  const recorder = new Recorder(context.guest);
  walkScenario({ runContext: context, scenario, seed: 698, monitors: [monitor()], recorder });

  const shrunk = shrink({
    runContext: context,
    scenario,
    seed: 698,
    schedule: recorder.schedule,
    monitor,
  });

  // Without this, 71 actions are left: a long log, and a leader that goes back one entry at a time.
  assert.ok(shrunk!.schedule.length <= 24, `${shrunk!.schedule.length} actions`);
});
