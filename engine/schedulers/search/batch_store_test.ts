import { deepEqual, equal, notEqual } from "node:assert/strict";
import type { Observation } from "../../types.ts";
import { selectKinds } from "../../world/observed_kinds.ts";
import { BatchStore } from "./batch_store.ts";

const send = (message: number): Observation => ({ kind: "send", to: "n2", message });
const save = (value: number): Observation => ({ kind: "save", key: "term", value });

Deno.test("BatchStore gives steps the same batch if they differ only in kinds that nobody observes", () => {
  const batches = new BatchStore(selectKinds("send"));

  const batch = batches.intern("n1", [save(1), send(1), send(2)]);

  deepEqual(batch.seen, [send(1), send(2)]);
  equal(batches.intern("n1", [send(1), save(2), send(2)]), batch);
  notEqual(batches.intern("n1", [send(2), send(1)]).id, batch.id);
  notEqual(batches.intern("n3", [send(1), send(2)]).id, batch.id);
});

Deno.test("BatchStore selects the same part from batches that look the same to one monitor", () => {
  const batches = new BatchStore(selectKinds("send", "save"));
  const [one, other] = [1, 2].map((term) => batches.intern("n1", [save(term), send(1)]));

  equal(batches.select(one, selectKinds("send")), batches.select(other, selectKinds("send")));
  deepEqual(batches.select(one, selectKinds("save")).seen, [save(1)]);
  deepEqual(batches.select(other, selectKinds("save")).seen, [save(2)]);
});
