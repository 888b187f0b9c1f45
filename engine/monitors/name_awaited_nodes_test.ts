import assert from "node:assert/strict";
import { nameAwaitedNodes } from "./name_awaited_nodes.ts";

Deno.test("nameAwaitedNodes() adds the nodes to both the message and its list of nodes", () => {
  const nodes = ["n1", "n2", "n3"];

  const named = nameAwaitedNodes({ message: "No answer.", steps: [1], nodes: [] }, new Set(nodes));

  assert.equal(named.message, "No answer. The check was waiting for n1, n2 or n3.");
  assert.deepEqual(named.nodes, nodes);
});
