import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { interceptCalls } from "@/engine/counterexamples/intercept_calls.ts";
import { createRaftNode } from "@/engine/raft/create_raft_node.ts";
import { callGuest } from "@/engine/world/guest.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import { loadCheckoutRuntime } from "@/tools/exercise/load_checkout_runtime.ts";

const BASE = "class Base:\n def __init__(self, context, x): self.x = x\n";
/** Programs, each with the value that its second parameter ends up with. */
const PROGRAMS = {
  typescript: [
    ["export class RaftNode { constructor(context, public x: unknown[]) {} }", []],
    ["export class RaftNode { constructor(...all) { this.x = all[1]; } }", []],
    ["class Base { constructor(_, public x) {} } export class RaftNode extends Base {}", []],
    ["class Base { constructor(_, public x = 5) {} } export class RaftNode extends Base {}", 5],
    ["export class RaftNode { constructor(_: unknown, private x?: number) { this.x ??= 5; } }", 5],
    ["export class RaftNode { constructor(_, public x = 5) { Math.random(); } }", 5],
  ],
  python: [
    [`${BASE}class RaftNode(Base): pass`, []],
    [`${BASE}class RaftNode(Base):\n def __init__(self, *all): super().__init__(*all)`, []],
    ["import dataclasses\n@dataclasses.dataclass\nclass RaftNode:\n context: object\n x: list", []],
    ["class RaftNode:\n def __init__(self, context, x=5): self.x = x", 5],
  ],
};

for (const [language, programs] of Object.entries(PROGRAMS)) {
  Deno.test(`a constructor in ${language} gets a log only if it requires one`, async () => {
    const { image, api } = await loadCheckoutRuntime("raft-replication", language);
    const createGuest = RUNTIMES[language](image);
    for (const [source, expected] of programs) {
      const guest = createGuest({ source, api, exports: { RaftNode: "class" } });
      const program = guest.instantiate();

      const fields = callGuest(guest, () => toJson(createRaftNode(null, program)));

      assert.deepEqual(fields.x, expected, source);
      const watched = interceptCalls(guest, { RaftNode: "class" }, () => {}).instantiate();
      assert.equal(watched.RaftNode.length === 1, expected === 5, source);
    }
  });
}
