import type { RunContext, Scenario } from "../suite.ts";
import type { Context, Node, NodeId } from "../types.ts";
import { toJson } from "../world/to_json.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import type { Settings } from "./options.ts";

/** A node's object for each name, in the order of the names. Undefined while the node is down. */
export type NodeObjects = readonly (object | undefined)[];

type NodeClass = new (context: Context) => Node;

/**
 * The nodes and properties of one check, as the simulator and the search need them. Turns mistakes
 * that would go unnoticed, such as an async handler, into exceptions.
 */
export class Protocol {
  readonly ids: readonly NodeId[];
  readonly scenario: Scenario;
  readonly runContext: RunContext;
  /** The nodes of the simulator's current run. `PropertyMonitor` removes those that crash. */
  readonly running: (object | undefined)[] = [];
  /** The last exception of a handler or property. */
  thrown: unknown;
  readonly #classes: readonly NodeClass[];
  readonly #contexts = new WeakSet<object>();
  /** The prototype of the object that properties get. It rejects unknown names. */
  readonly #unknownNodes: object;
  #isInHandler = false;

  constructor(readonly settings: Settings) {
    const ids = this.ids = Object.keys(settings.nodes);
    this.#classes = ids.map((id) => guardHandlers(settings.nodes[id] as NodeClass));
    this.#unknownNodes = new Proxy({}, {
      get(target, name) {
        if (typeof name === "symbol" || name === "toJSON" || name in target) {
          return Reflect.get(target, name);
        }
        throw new TypeError(`There is no node "${name}": the nodes are ${ids.join(", ")}`);
      },
    });
    const spawn = (context: Context) =>
      this.running[ids.indexOf(context.id)] = this.createNode(this.guardContext(context));
    this.scenario = { nodes: ids, spawn, stepsMax: settings.random.steps };
    const trusted = trustedGuest(() => ({}));
    const guest = {
      ...trusted,
      enter: () => this.#isInHandler = true,
      leave: () => this.#isInHandler = false,
      explain: (thrown: unknown) => trusted.explain(this.thrown = thrown),
    };
    const stats = { schedules: 0, events: 0, states: 0 };
    this.runContext = { guest, seed: settings.random.seed, slug: "", stats };
  }

  createNode(context: Context): Node {
    return new this.#classes[this.ids.indexOf(context.id)](context);
  }

  /** Returns a context that throws outside of handlers, where its effects would be lost. */
  guardContext(context: Context): Context {
    const guard = (name: string, method: (...values: unknown[]) => unknown) => {
      return (...values: unknown[]) => {
        if (this.#isInHandler) return method(...values);
        throw new Error(`${context.id} called ${name}() outside of a handler: ${BE_SYNCHRONOUS}`);
      };
    };
    const guarded = Object.fromEntries(
      Object.entries(context).map(([name, part]) => [
        name,
        typeof part === "function" ? guard(name, part) : part,
      ]),
    );
    this.#contexts.add(guarded);
    return Object.freeze(guarded) as unknown as Context;
  }

  /** Returns the first `always` property that does not hold, as the beginning of a sentence. */
  findBroken(objects: NodeObjects): string | undefined {
    for (const name in this.settings.always) {
      const result = this.evaluate("always", name, objects);
      if (result !== true) return `"${name}" ${result || "is false"}`;
    }
  }

  /** Returns whether a property holds, or else words for why it has no answer. */
  evaluate(kind: "always" | "eventually", name: string, objects: NodeObjects): boolean | string {
    const nodes = Object.create(this.#unknownNodes);
    this.ids.forEach((id, index) => nodes[id] = objects[index]);
    try {
      const result: unknown = this.settings[kind][name](nodes);
      return typeof result === "boolean" ? result : `returned ${result} instead of true or false`;
    } catch (error) {
      return `threw ${this.runContext.guest.explain(error)}`;
    }
  }

  /** Returns a line with the fields of each node. */
  describe(objects: NodeObjects): string {
    return this.ids.map((id, index) => {
      const node = objects[index];
      if (node === undefined) return `${id} is down, so properties see it as undefined`;
      const fields = JSON.stringify(toJson(node, (value) => this.#contexts.has(value)));
      return `${id}: ${fields.replaceAll(':"undefined"', ":undefined")}`;
    }).join("\n");
  }
}

const BE_SYNCHRONOUS = "handlers must be synchronous, so wait with a message or with setTimer()";

/** Returns a subclass whose handlers throw if they are missing or return a promise. */
function guardHandlers(Class: NodeClass): NodeClass {
  class Guarded extends Class {}
  for (const name of ["onStart", "onMessage", "onTimer"]) {
    const handler = Class.prototype[name];
    if (handler === undefined && name === "onStart") continue;
    Reflect.set(Guarded.prototype, name, function (this: Node, ...values: unknown[]) {
      if (handler === undefined) throw new TypeError(`Add a method ${name} to ${Class.name}`);
      const result = handler.apply(this, values);
      if (!(result instanceof Promise)) return;
      // The rest of the handler still runs, and must not hide this error behind another one.
      result.catch(() => {});
      throw new TypeError(`${name} returned a promise: ${BE_SYNCHRONOUS}`);
    });
  }
  return Guarded;
}

/** Creates the error for nodes that act differently when the same steps are repeated. */
export function createHiddenStateError(cause?: unknown): Error {
  return new Error(
    "Cannot check these nodes, since the same steps do not always have the same result. Keep a " +
      "node's state in its own fields, not in variables outside the class. Use the context instead " +
      "of Math.random() and Date.now(), and change no node in a property. A search also needs " +
      "fields without a # and without functions; `random` runs do not.",
    { cause },
  );
}
