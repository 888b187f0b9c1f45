import assert from "node:assert/strict";
import type { Data } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import { callGuest } from "@/engine/world/guest.ts";
import { loadPython } from "./load_python.ts";

const SCRIPTED = { type: "Vote", isGranted: true, voters: [] };
const PLAIN_CLASS = "class Vote:\n  def __init__(self, a, b): self.is_granted, self.voters = a, b";
const DATACLASS = "@dataclass\nclass Vote:\n  is_granted: bool\n  voters: list";
const OTHER_PLAIN_CLASS = "class Vote:\n  def __init__(self, a, b): self.a, self.b = a, b";
const OTHER_DATACLASS = "@dataclass\nclass Vote:\n  a: int = 0\n  b: int = 0";

/** Returns the values of a list as they leave Python, and the modules of the classes that arrive. */
function send(ownClass: string, list: string): { sent: Data[]; modules: string } {
  const source = `import api
from dataclasses import dataclass
${ownClass}
def call(value): return ${list}
def show(value: "api.Vote"):
  assert all("class" not in vars(each) and "type" not in vars(each) for each in value)
  return " ".join(type(each).__module__ for each in value)`;
  const guest = loadPython(source, { call: "function", show: "function" });
  const { call, show } = guest.instantiate() as Record<string, (value: unknown) => Data>;
  const sent = callGuest(guest, () => copyData(call(null))) as Data[];
  return { sent, modules: callGuest(guest, () => show([...sent, SCRIPTED])) as string };
}

Deno.test("a program can use a class of the API beside its own of the same name", () => {
  for (const own of [PLAIN_CLASS, DATACLASS, OTHER_PLAIN_CLASS, OTHER_DATACLASS]) {
    const { sent, modules } = send(own, "[api.Vote(True, []), Vote(True, [])]");

    assert.equal(modules, "api program api", own);
    assert.deepEqual(sent[0], SCRIPTED);
    assert.equal(Object(sent[1]).type === "Vote", own.includes("is_granted"), own);
  }
});

Deno.test("a program's class replaces that of the API only if they have a field in common", () => {
  for (const own of [PLAIN_CLASS, DATACLASS, OTHER_PLAIN_CLASS, OTHER_DATACLASS]) {
    const expected = own.includes("is_granted") ? "program program" : "program api";

    assert.equal(send(own, "[Vote(True, [])]").modules, expected, own);
  }
});
