import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { callGuest } from "@/engine/world/guest.ts";
import { LoadError } from "@/languages/load_error.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { MISSING_GLOBALS } from "./known_globals.ts";

/** Loads a program and creates its node. Returns the message of the `LoadError`, if there is one. */
function start(source: string): string | undefined {
  try {
    const guest = createGuest(source, { Node: "class" });
    const { Node } = guest.instantiate() as { Node: new () => unknown };
    callGuest(guest, () => new Node());
  } catch (error) {
    if (error instanceof LoadError) return error.message;
    throw error;
  }
}

function listPlaces(message = ""): string[] {
  return message.match(/^Lines? .*(?= is not available here\.$)/gm) ?? [];
}

Deno.test("all refusals are reported at once, with their lines and the code to write", () => {
  const message = start(`import { Log } from "./log.ts";
import { setTimeout as sleep } from "node:timers/promises";
namespace Tools { work(); } sleep();
export class Node extends Log {
  onStart() { setTimeout(() => {}, 1); }
  async ask() { await Promise.all([]); }
  async tell() { clearTimeout(setTimeout(() => {}, 1)); }
}`);

  assert.deepEqual(listPlaces(message), [
    "Line 1: `import`",
    "Line 2: `import`",
    "Line 3: `namespace`",
    "Lines 5 and 7: `setTimeout`",
    "Line 7: `clearTimeout`",
    "Lines 6 and 7: `async`",
    "Line 6: `await`",
    "Line 6: `Promise`",
  ]);
  assert.match(message!, /Paste the code of your other files.*no packages/s);
  assert.equal(message!.match(/^ {2}this\.context\.(setTimer|send)\(/gm)!.length, 2);
});

Deno.test("missing globals stop a program only if it reaches one, and then all are reported", () => {
  const unused = "function test() { Deno.exit(); }";
  const node = "export class Node { timer = setInterval(() => {}, 1); }";

  assert.equal(start(`${unused}\nexport class Node {}`), undefined);
  assert.deepEqual(listPlaces(start(`${unused}\n${node}`)), [
    "Line 1: `Deno`",
    "Line 2: `setInterval`",
  ]);
  assert.deepEqual(listPlaces(start(`require("a");\n${node}`)), [
    "Line 1: `require`",
    "Line 2: `setInterval`",
  ]);
});

Deno.test("the advice names the context only if the program gets one", () => {
  const body = "async work() { setTimeout(fetch); }";

  assert.doesNotMatch(start(`export class Node { constructor(id) {} ${body} }`)!, /context/);
  assert.match(start(`export class Node { constructor(ctx) {} ${body} }`)!, /context\.setTimer/);
});

Deno.test("the longest report fits into a verdict", () => {
  const line = `import "a"; import "./a"; export * from "a"; export * from "./a"; \
async () => { for await (a of await import("a")) import("./a"); using b = import.meta; }; \
eval; $meter$; ${[...MISSING_GLOBALS.keys()].join()};\n`;

  const message = start(`${"\n".repeat(10_000)}${line.repeat(20)}class Node { onStart() {} }`)!;

  assert.match(message, /^Lines 10001, .* and 12 more: `import`/);
  assert.ok(message.length < 8_000, `${message.length} characters`);
});
