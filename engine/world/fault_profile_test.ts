import { deepEqual, equal, ok } from "node:assert/strict";
import { faultsOfLink, NO_FAULTS, PROFILES } from "./fault_profile.ts";

Deno.test("NO_FAULTS causes no faults, and clocks agree", () => {
  const { loss, duplication, slow, crashRate, partitionRate, pauseRate, clockJumpRate } = NO_FAULTS;

  deepEqual(
    [loss, duplication, slow, crashRate, partitionRate, pauseRate, clockJumpRate],
    [0, 0, 0, 0, 0, 0, 0],
  );
  deepEqual([NO_FAULTS.clockStartMs, NO_FAULTS.clockDrift], [0, 0]);
});

Deno.test("every profile sets every field, with valid probabilities and ranges", () => {
  for (const [name, faults] of Object.entries(PROFILES)) {
    deepEqual(Object.keys(faults).sort(), Object.keys(NO_FAULTS).sort(), name);
    const { loss, duplication, slow, torn, powerFailure, oneWay, partial, held } = faults;
    for (const share of [loss, duplication, slow, torn, powerFailure, oneWay, partial, held]) {
      ok(share >= 0 && share <= 1, `${name}: ${share}`);
    }
    for (const [least, most] of [faults.delayMs, faults.slowMs, faults.downMs, faults.pauseMs]) {
      ok(least <= most, name);
    }
  }
});

Deno.test("faultsOfLink() applies the settings of one direction of a link", () => {
  const faults = { ...NO_FAULTS, loss: 0.1, links: { "n1>n2": { loss: 0.9 } } };

  equal(faultsOfLink(faults, "n1", "n2").loss, 0.9);
  deepEqual(faultsOfLink(faults, "n1", "n2").delayMs, NO_FAULTS.delayMs);
  equal(faultsOfLink(faults, "n2", "n1"), faults);
});
