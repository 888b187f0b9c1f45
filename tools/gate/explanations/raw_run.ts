/** Replays a counterexample to its end, and records everything. It uses none of the explaining code. */
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import { type Scenario, scenarioOfRun, type Suite } from "@/engine/suite.ts";
import type { Counterexample, Effect, Monitor, TraceEvent, Violation } from "@/engine/types.ts";
import { instantiateForNode } from "@/engine/world/fresh_instance.ts";
import {
  callGuest,
  countRequiredArguments,
  type Exports,
  type Guest,
} from "@/engine/world/guest.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import { toJson } from "@/engine/world/to_json.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import { type Fact, Facts } from "./facts.ts";

export interface RawMessage {
  readonly from: string;
  readonly to: string;
  readonly step: number;
  readonly payload: unknown;
  /** The steps at which it or a duplicate arrived, and at which one of them was dropped. */
  readonly arrivals: number[];
  readonly drops: number[];
}

export interface RawRun {
  readonly events: readonly TraceEvent[];
  readonly messages: readonly RawMessage[];
  readonly facts: Facts;
  readonly world: World;
  readonly violation: Violation | undefined;
  /** The nodes that have created an object of the learner's class, or that call its functions. */
  readonly ownNodes: ReadonlySet<string>;
  /** By step of the trace: the fields of that object at the step's node, if a handler runs. */
  readonly fieldsByStep: ReadonlyMap<number, FieldStates>;
}

export interface FieldStates {
  readonly before: unknown;
  readonly after: unknown;
}

class MessageRecorder extends Recorder {
  readonly messages: RawMessage[] = [];
  readonly #byName = new Map<string, RawMessage>();
  readonly #lastOrdinals = new Map<string, number>();
  onHandled = (_node: string, _step: number) => {};

  override effect(world: World, effect: Effect, sent?: PendingEvent): void {
    super.effect(world, effect, sent);
    if (sent === undefined) return;
    const [from, to] = [world.nodes[sent.from], world.nodes[sent.node]];
    const payload = toJson(sent.payload);
    this.messages.push({ from, to, step: world.step, payload, arrivals: [], drops: [] });
    this.#add(sent, this.messages.at(-1)!);
  }

  override duplicate(world: World, message: PendingEvent): void {
    super.duplicate(world, message);
    this.#add(message, this.#find(message));
  }

  override deliver(world: World, message: PendingEvent, torn?: number): void {
    super.deliver(world, message, torn);
    this.#find(message).arrivals.push(world.step);
  }

  override drop(world: World, message: PendingEvent): void {
    super.drop(world, message);
    this.#find(message).drops.push(world.step);
  }

  override afterHandler(world: World, index: number): void {
    super.afterHandler(world, index);
    this.onHandled(world.nodes[index], world.step);
  }

  #add({ from, node }: PendingEvent, message: RawMessage): void {
    const ordinal = (this.#lastOrdinals.get(`${from} ${node}`) ?? 0) + 1;
    this.#lastOrdinals.set(`${from} ${node}`, ordinal);
    this.#byName.set(`${from} ${node} ${ordinal}`, message);
  }

  #find({ from, node, ordinal }: PendingEvent): RawMessage {
    return this.#byName.get(`${from} ${node} ${ordinal}`)!;
  }
}

export function recordRawRun(
  suite: Suite,
  guest: Guest,
  claim: Counterexample,
): RawRun {
  const { check, plan } = findPlan(suite, claim)!;
  const original = scenarioOfRun(plan, claim.seed);
  const objects = new Map<string, object>();
  const ownNodes = new Set<string>();
  const spawn: Scenario["spawn"] = (context, program) => {
    objects.delete(context.id);
    let isSpawning = true;
    const onCreated = (object: object) => {
      if (isSpawning) ownNodes.add(context.id) && objects.set(context.id, object);
    };
    const watched = watchClasses(suite, program, onCreated);
    const node = original.spawn(context, withOwnStandIns(watched, guest));
    isSpawning = false;
    // One monitor watches all nodes, and clocks that are plain data have no class.
    if (suite.exports.Monitor || !Object.values(suite.exports).includes("class")) {
      ownNodes.add(context.id);
    }
    return node;
  };
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed: claim.seed, slug: suite.slug, stats };
  const recorder = new MessageRecorder(guest);
  const lastFields = new Map<string, unknown>();
  const fieldsByStep = new Map<number, FieldStates>();
  recorder.onHandled = (node, step) => {
    if (step > claim.trace.events.length || !objects.has(node)) return;
    const after = readFields(objects.get(node)!, guest);
    fieldsByStep.set(step, { before: lastFields.get(node), after });
    lastFields.set(node, after);
  };
  const observed: Fact[] = [];
  const observer: Monitor = {
    observe: (moment, seen) => void observed.push({ ...moment, ...seen }),
  };
  const monitors = check.monitor ? [check.monitor(runContext, original)] : [];
  const scenario = { ...original, spawn };
  const world = createWorld({
    runContext,
    scenario,
    seed: claim.seed,
    monitors,
    observer,
    recorder,
  });
  replay(world, claim.schedule);
  const { events, messages } = recorder;
  const [violation] = world.violations;
  const facts = new Facts(observed, world.nodes);
  return {
    events,
    messages,
    facts,
    world,
    violation,
    ownNodes,
    fieldsByStep,
  };
}

function readFields(object: object, guest: Guest): unknown {
  const isContext = (part: object) => "peers" in part && "random" in part;
  return callGuest(guest, () => toJson(object, isContext, guest.listPrivateFields));
}

function watchClasses(
  suite: Suite,
  program: Exports,
  onCreated: (object: object) => void,
): Exports {
  const watch = (Class: unknown) => {
    function Watched(...values: unknown[]): object {
      const object = Reflect.construct(Class as new () => object, values);
      onCreated(object);
      return object;
    }
    return Object.defineProperty(Watched, "length", { value: countRequiredArguments(Class) });
  };
  return Object.fromEntries(
    Object.entries(program).map((
      [name, value],
    ) => [name, suite.exports[name] === "class" ? watch(value) : value]),
  );
}

/** Lets `instantiateAgain` give each stand-in its own top-level variables, as in the graded run. */
function withOwnStandIns(program: Exports, guest: Guest): Exports {
  const unused = [program];
  const instantiate: Guest["instantiate"] = (random) => unused.pop() ?? guest.instantiate(random);
  return instantiateForNode({ ...guest, instantiate }, () => 0);
}
