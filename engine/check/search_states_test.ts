/** Compares the search with an enumeration that shares no code with the engine. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { check, type Context } from "../mod.ts";

const IDS = ["a", "b"];
const VALUES = 3;
const TIMERS = ["short", "long"];

/** An effect. A message of rank 1 may cause messages of rank 0, so every run ends. */
type Effect = { kind: "send" | "save" | "write" | "timer"; number: number };
interface Rule {
  value: number;
  effects: Effect[];
}
/** By node, by its value, and by input: a message of rank 0 or 1, or one of the timers. */
type Rules = Rule[][][];
interface Faults {
  crashes: number;
  losses: number;
  duplicates: number;
  timeouts: number;
}

const exactly = <Item>(length: number, item: fc.Arbitrary<Item>) =>
  fc.array(item, { minLength: length, maxLength: length });
const anyEffect = fc.record({
  kind: fc.constantFrom("send", "save", "write", "timer"),
  number: fc.nat(1),
});
const anyRule = fc.record({
  value: fc.nat(VALUES - 1),
  effects: fc.array(anyEffect, { maxLength: 2 }),
});
const anyRules = exactly(IDS.length, exactly(VALUES, exactly(4, anyRule)));
const anyFaults = fc.record({
  crashes: fc.nat(1),
  losses: fc.nat(1),
  duplicates: fc.nat(1),
  timeouts: fc.nat(2),
});

function listEffects({ effects }: Rule, input: number, faults: Faults): Effect[] {
  return effects.filter(({ kind }) =>
    !(kind === "send" && input === 0) && !(kind === "timer" && faults.timeouts === 0)
  );
}

function createNodes(rules: Rules, faults: Faults) {
  class Node {
    value = 0;
    constructor(readonly context: Context<number>) {}
    onStart() {
      this.value = this.context.load("value") as number ?? 0;
      this.context.send(this.context.peers[0], 1);
    }
    onMessage(_from: string, input: number) {
      const rule = rules[IDS.indexOf(this.context.id)][this.value][input];
      this.value = rule.value;
      for (const { kind, number } of listEffects(rule, input, faults)) {
        if (kind === "send") this.context.send(IDS[number], 0);
        else if (kind === "timer") this.context.setTimer(TIMERS[number], 10 + 90 * number);
        else this.context[kind]("value", this.value);
      }
    }
    onTimer(name: string) {
      this.onMessage("", 2 + TIMERS.indexOf(name));
    }
  }
  return { a: Node, b: Node };
}

interface State {
  /** A node's value is null while it is down, and so is an empty disk or cache. */
  nodes: { value: number | null; disk: number | null; cache: number | null; timers: boolean[] }[];
  /** Receiver, rank and sender. */
  messages: number[][];
  left: Faults;
}

function listSuccessors(state: State, rules: Rules, faults: Faults): State[] {
  const successors: State[] = [];
  const add = (fault: keyof Faults | undefined, change: (next: State) => unknown) => {
    if (fault !== undefined && state.left[fault] === 0) return;
    const next: State = JSON.parse(JSON.stringify(state));
    if (fault !== undefined) next.left[fault]--;
    change(next);
    next.messages.sort();
    successors.push(next);
  };
  const crash = (node: State["nodes"][number], cache: number | null) =>
    Object.assign(node, { value: null, cache, timers: [false, false] });
  const handle = (at: number, input: number, take: (next: State) => unknown) => {
    const rule = rules[at][state.nodes[at].value!][input];
    const effects = listEffects(rule, input, faults);
    const run = (next: State, count: number) => {
      const node = next.nodes[at];
      take(next);
      node.value = rule.value;
      for (const { kind, number } of effects.slice(0, count)) {
        if (kind === "send") next.messages.push([number, 0, at]);
        else if (kind === "timer") node.timers[number] = true;
        else if (kind === "write") node.cache = rule.value;
        else [node.disk, node.cache] = [rule.value, null];
      }
      if (count < effects.length) crash(node, null);
    };
    add(undefined, (next) => run(next, effects.length));
    effects.forEach((_, count) => add("crashes", (next) => run(next, count)));
  };
  state.messages.forEach(([to, rank, from], place) => {
    const take = (next: State) => next.messages.splice(place, 1);
    if (state.nodes[to].value !== null) handle(to, rank, take);
    add("losses", take);
    add("duplicates", (next) => next.messages.push([to, rank, from]));
  });
  state.nodes.forEach(({ value, disk, cache, timers }, at) => {
    if (value === null) {
      return add(undefined, (next) => {
        next.nodes[at].value = cache ?? disk ?? 0;
        next.messages.push([1 - at, 1, at]);
      });
    }
    for (const kept of [null, cache]) add("crashes", (next) => crash(next.nodes[at], kept));
    timers.forEach((isSet, timer) => {
      if (!isSet || state.left.timeouts === 0) return;
      handle(at, 2 + timer, (next) => {
        next.nodes[at].timers[timer] = false;
        next.left.timeouts--;
      });
    });
  });
  return successors;
}

/** Returns the fewest steps to each pair of values, the final pairs, and the number of states. */
function enumerate(rules: Rules, faults: Faults, skipsIgnored = false) {
  const nodes = IDS.map(() => ({ value: 0, disk: null, cache: null, timers: [false, false] }));
  const queue: [State, number][] = [[{ nodes, messages: [[0, 1, 1], [1, 1, 0]], left: faults }, 0]];
  const seen = new Set([JSON.stringify(queue[0][0])]);
  const steps = new Map<string, number>();
  const ends = new Set<string>();
  for (const [state, depth] of queue) {
    const values = state.nodes.map(({ value }) => value);
    if (!steps.has(values.join())) steps.set(values.join(), depth);
    if (state.messages.length === 0 && !values.includes(null)) ends.add(values.join());
    for (const next of listSuccessors(state, rules, faults)) {
      const isIgnored = next.messages.length < state.messages.length &&
        JSON.stringify({ ...next, messages: state.messages }) === JSON.stringify(state);
      if (isIgnored && skipsIgnored) continue;
      const key = JSON.stringify(next);
      if (!seen.has(key)) queue.push([next, depth + 1]);
      seen.add(key);
    }
  }
  return { steps, ends, count: seen.size };
}

const pairOf = ({ a, b }: Record<string, { value: number } | undefined>) =>
  [a?.value, b?.value].join();

Deno.test("always sees exactly the reachable states, and fails after the fewest steps", async () => {
  await fc.assert(
    fc.property(anyRules, anyFaults, fc.nat(), (rules, faults, choice) => {
      const { steps } = enumerate(rules, faults);
      const nodes = createNodes(rules, faults);
      const seen = new Set<string>();
      const { states } = check({
        nodes,
        faults,
        always: { p: (nodes) => seen.add(pairOf(nodes)).size > 0 },
      });
      assert.equal(states, enumerate(rules, { ...faults, losses: 0 }, true).count);
      assert.deepEqual(seen, new Set(steps.keys()));

      const [pair, step] = [...steps][choice % steps.size];
      assert.throws(
        () => check({ nodes, faults, always: { p: (nodes) => pairOf(nodes) !== pair } }),
        { message: new RegExp(`^At ${step === 0 ? "the start" : `step ${step}`}, "p" is false`) },
      );
    }),
    { numRuns: 40 },
  );
});

Deno.test("eventually and eventuallyAlways fail exactly if a run can end without the property", async () => {
  await fc.assert(
    fc.property(anyRules, anyFaults, fc.nat(), fc.boolean(), (rules, someFaults, choice, lasts) => {
      const faults = { ...someFaults, timeouts: 0 };
      const { ends } = enumerate(rules, faults);
      const nodes = createNodes(rules, faults);
      const properties = { p: (nodes: Parameters<typeof pairOf>[0]) => ends.has(pairOf(nodes)) };
      const awaitEnd = () =>
        check({ nodes, faults, [lasts ? "eventuallyAlways" : "eventually"]: properties });
      awaitEnd();
      ends.delete([...ends][choice % ends.size]);
      assert.throws(awaitEnd, /"p" (stays false|does not stay true)/);
    }),
    { numRuns: 40 },
  );
});
