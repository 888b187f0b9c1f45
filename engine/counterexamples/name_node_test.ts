import { deepEqual, equal } from "node:assert/strict";
import { nameNode } from "./name_node.ts";

Deno.test("a node is named by its role and its id", () => {
  const trace = { roles: { n1: "Bank", others: "Shop" } };
  deepEqual(["n1", "n11"].map((id) => nameNode(trace, id)), ["Bank n1", "Shop n11"]);
});

Deno.test("a trace without roles names a node by its id", () => {
  equal(nameNode({}, "n1"), "n1");
});
