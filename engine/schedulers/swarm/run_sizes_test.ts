import { deepEqual } from "node:assert/strict";
import { SHORT_OUTAGE_MS_MAX } from "./fault_mix.ts";
import { MANY_COMMANDS_MIN } from "./pace.ts";
import { listRunKinds } from "./run_sizes.ts";

Deno.test("a world gets large runs only if it allows more than a small run has", () => {
  const listKinds = (moreCommands, moreOutageMs) => [
    ...listRunKinds({
      faults: [],
      commands: { countMax: MANY_COMMANDS_MIN + moreCommands },
      outageMsMax: SHORT_OUTAGE_MS_MAX + moreOutageMs,
    }).keys(),
  ];

  deepEqual(listKinds(0, 0), ["small"]);
  deepEqual(listKinds(1, 0), ["small", "many commands"]);
  deepEqual(listKinds(0, 1), ["small", "long outage"]);
});
