import assert from "node:assert/strict";
import { MessagesInFlight } from "./messages_in_flight.ts";
import type { PendingEvent } from "./world.ts";

for (const askedAt of [1, 50, 199]) {
  Deno.test(`a link has the same messages if it is first listed after ${askedAt} of them`, () => {
    const inFlight = new MessagesInFlight(2);
    for (let ordinal = 1; ordinal <= 200; ordinal++) {
      const message = { from: 1, node: 0, ordinal, isGone: false } as PendingEvent;
      inFlight.add(message);
      if (ordinal === askedAt) inFlight.listOn(0, 1);
      if (ordinal % 60 !== 10) inFlight.remove(message);
    }

    assert.deepEqual([...inFlight.listOn(1, 0).keys()], [10, 70, 130, 190]);
    assert.deepEqual([inFlight.listOn(0, 1).size, inFlight.count], [0, 4]);
  });
}
