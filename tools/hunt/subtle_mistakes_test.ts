import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { callGuest } from "@/engine/world/guest.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { createMutants } from "./create_mutants.ts";
import { SUBTLE_MISTAKES } from "./subtle_mistakes.ts";

const PROGRAM = `export class Node {
  round = 10;
  constructor(private context: any) {}
  onMessage(round: number) {
    if (round < this.round) return;
    this.round = round + 1;
    this.context.save("state", { round: this.round, seen: round });
    this.context.send("n2", [10, 9].sort((a, b) => a - b));
    this.context.setTimer("retry", 50);
  }
}`;

/** Gives a node an old message and a current one. Returns its calls of the context. */
function listCalls(source: string) {
  const calls: string[] = [];
  const context = { load: () => ({ round: 1, seen: 1 }) };
  for (const name of ["save", "send", "setTimer", "clearTimer"]) {
    context[name] = (...values) => calls.push(name + JSON.stringify(values).replaceAll('"', ""));
  }
  const guest = createGuest(source, { Node: "class" });
  const { Node } = guest.instantiate();
  callGuest(guest, () => {
    const node = new Node(context);
    for (const round of [9, 10]) node.onMessage(round);
  });
  return calls;
}

Deno.test("each subtle edit makes the mistake that its name says", () => {
  const rightCalls = listCalls(PROGRAM);

  const wrongCalls = createMutants(PROGRAM, SUBTLE_MISTAKES).map(({ name, source }) => [
    name.replace("Node.onMessage: ", ""),
    listCalls(source).find((call) => !rightCalls.includes(call)),
  ]);

  assert.deepEqual(Object.fromEntries(wrongCalls), {
    "finish 8 ms late": "setTimer[late 1,8]",
    "stop the timer 'retry' if round < round": "clearTimer[retry]",
    "compare round < round as text": "save[state,{round:10,seen:9}]",
    "begin round again after a restart": "save[state,{round:0,seen:10}]",
    "begin seen again after a restart": "save[state,{round:11,seen:0}]",
    "save round before the rest of 'state'": "save[state,{round:11,seen:1}]",
    "save seen before the rest of 'state'": "save[state,{round:1,seen:10}]",
    "sort a - b as text": "send[n2,[10,9]]",
  });
});
