import assert from "node:assert/strict";
import { CalmPeriod, type Observation } from "@/engine/mod.ts";
import { ViewLog } from "@/exercises/primary-backup/view_log.ts";
import { VIEW_SERVICE_ID } from "@/exercises/primary-backup/view_service.ts";

Deno.test("a restart that crashes before it saves its incarnation does not use one up", () => {
  const log = new ViewLog([VIEW_SERVICE_ID, "s"]);
  const observe = (node: string, observation: Observation) =>
    log.observe(
      { node, step: 1, timeMs: 0, overdueMs: -Infinity, calm: CalmPeriod.NONE },
      observation,
    );
  const crash = { kind: "crash", losesUnsynced: true } as const;
  const restart = { kind: "start", restarted: true } as const;

  for (const observation of [crash, restart, crash, restart]) observe("s", observation);
  observe("s", { kind: "save", key: "incarnation", value: 2 });
  const value = { ...log.record, incarnations: { s: 2 } };
  observe(VIEW_SERVICE_ID, { kind: "save", key: "view", value });

  assert.equal(log.findPrimary(), "s");
  observe("s", crash);
  assert.equal(log.findPrimary(), undefined);
});
