/** A copy is faithful, or refused with its name and reason. `copied_parts.py` builds the values. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { cloneGraph, encodeGraph, NotCopyableError } from "@/engine/schedulers/search/graph.ts";
import type { Data } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import { callGuest } from "@/engine/world/guest.ts";
import { createPythonGuest } from "./load_python.ts";

const API = `
from typing import Protocol

class Context(Protocol):
    def send(self, message: object) -> None: ...
    def save(self, value: object) -> None: ...

class Program(Protocol):
    def list_kinds(self, _: object) -> dict[str, list[str]]: ...
    def show(self, value: object) -> str: ...
    def show_original(self, recipe: object) -> str: ...
    def show_deepcopy(self, recipe: object) -> str: ...
    def send_field(self) -> None: ...
    def save_field(self) -> None: ...
    def state(self) -> object: ...
    def show_field(self) -> str: ...
`;

/** The number of the innermost value, and the names of the parts around it. */
type Recipe = readonly [core: number, ...parts: string[]];
type Node = Record<"sendField" | "saveField" | "state" | "showField", () => Data>;

const FUNCTIONS = ["listKinds", "show", "showOriginal", "showDeepcopy"] as const;
const guest = createPythonGuest({
  source: await Deno.readTextFile("tests/python/copied_parts.py"),
  exports: { Node: "class", ...Object.fromEntries(FUNCTIONS.map((name) => [name, "function"])) },
  api: API,
});
const program = guest.instantiate();
const run = (name: (typeof FUNCTIONS)[number], value: unknown) =>
  callGuest(guest, () => (program[name] as (value: unknown) => Data)(value));

let handedOver: Data;
const handOver = (value: Data) => void (handedOver = copyData(value));
const context = { send: handOver, save: handOver };
const keep = (value: object) => value === context;
const createNode = (recipe: Recipe) =>
  callGuest(guest, () => new (program.Node as new (...values: unknown[]) => Node)(context, recipe));
const encodeNode = (node: Node) => encodeGraph(node, { keep, isOrdered: true });

const kinds = run("listKinds", null) as ReadonlyMap<string, readonly string[]>;
const names = [...kinds.values()].flat();
const hasKind = (recipe: Recipe, ...wanted: string[]) =>
  wanted.some((kind) => kinds.get(kind)!.some((name) => recipe.includes(name)));

const CORE_COUNT = 6;
const core = fc.nat(CORE_COUNT - 1);
const recipes = fc.tuple(core, fc.array(fc.constantFrom(...names), { minLength: 2, maxLength: 4 }))
  .map(([first, parts]): Recipe => [first, ...parts]);

/** Checks each part alone, and then random combinations. */
async function checkRecipes(check: (recipe: Recipe) => void): Promise<void> {
  const examples = names.map((name): [Recipe] => [[0, name]]);
  await fc.assert(fc.property(recipes, check), { examples, numRuns: examples.length + 150 });
}

/** The ways in which data leaves a node, by the name that a refusal gives the value. */
const WAYS: Readonly<Record<string, (node: Node) => Data>> = {
  "message": (node) => (node.sendField(), handedOver),
  "value": (node) => (node.saveField(), handedOver),
  "state()": (node) => copyData(node.state()),
};

/** The reasons that `docs/languages.md` lists. */
const REASONS = new RegExp(
  [
    /is (?:the (?:lambda|(?:function|method) \w+) in line \d+|a (?:function|partial|module))\. Only data/,
    /, which uses self, /,
    /is a generator, which computes its items later: /,
    /Other nodes do not know \w+: define it at the top level/,
    /refers to itself/,
  ].map(({ source }) => source).join("|"),
);

Deno.test("a value that is sent, saved or returned equals its deep copy, or is refused by name", async () => {
  await checkRecipes((recipe) => {
    const isData = !hasKind(recipe, "code", "uncopyable");
    const expected = run(
      isData && !hasKind(recipe, "beyond deepcopy") ? "showDeepcopy" : "showOriginal",
      recipe,
    );
    const node = createNode(recipe);
    for (const [name, leave] of Object.entries(WAYS)) {
      const copy = () => callGuest(guest, () => leave(node));
      if (isData) assert.equal(run("show", copy()), expected);
      else {
        assert.throws(copy, ({ message }: Error) => {
          assert.ok(message.startsWith(`a value that the simulator cannot copy: ${name}`), message);
          assert.match(message, REASONS);
          return true;
        });
      }
    }
  });
});

Deno.test("a search's copy of a node behaves like the node, or is refused by name", async () => {
  await checkRecipes((recipe) => {
    const node = createNode(recipe);
    if (hasKind(recipe, "uncopyable")) {
      return assert.throws(
        () => cloneGraph(node, keep),
        (error) => error instanceof NotCopyableError && /^self\.field.* is /.test(error.message),
      );
    }
    const copy = cloneGraph(node, keep);
    assert.equal(encodeNode(copy), encodeNode(node));
    const expected = run("showOriginal", recipe);
    // Showing uses iterators up, so the second line also finds parts that the two have in common.
    assert.equal(callGuest(guest, () => copy.showField()), expected);
    assert.equal(callGuest(guest, () => node.showField()), expected);
  });
});

Deno.test("a search tells nodes apart that differ only in their innermost value", async () => {
  await checkRecipes((recipe) => {
    const [first, ...parts] = recipe;
    if (hasKind(recipe, "uncopyable")) return;
    const text = encodeNode(createNode(recipe));
    assert.equal(encodeNode(createNode(recipe)), text);
    assert.notEqual(encodeNode(createNode([(first + 1) % CORE_COUNT, ...parts])), text);
  });
});
