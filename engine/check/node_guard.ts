import type { Context, Data, Node, NodeId } from "../types.ts";
import { packBytes, unpackBytes } from "./bytes.ts";
import { findCallSite } from "./call_site.ts";

export type NodeClass = new (context: Context) => Node;

type Method = (this: Node, ...values: Data[]) => unknown;

const HANDLERS = ["onStart", "onMessage", "onTimer"] as const;

/** The remedy for work that a handler leaves for later. */
export const BE_SYNCHRONOUS =
  "Handlers must be synchronous, so wait with a message or with setTimer()";

/**
 * Stands between the nodes of one check and the simulator. Knows which node is running, ends the
 * check if one does something that cannot be judged, and converts bytes in both directions.
 */
export class NodeGuard {
  /** The guarded contexts and their functions. */
  readonly #contextParts = new WeakSet<object>();
  /** The context of the node whose constructor or handler is running. */
  running: Context | undefined;
  /** False if a property calls a handler, rather than the simulator or the search. */
  #isInHandler = false;
  /** The node that has run last. */
  #lastId: NodeId | undefined;
  readonly #tasksAfterHandler: (() => void)[] = [];
  /** The first reason why the check cannot judge the nodes. */
  #refusal: Error | undefined;

  enterHandler(): void {
    this.#isInHandler = true;
  }

  /** Ends a handler. Throws if it has been refused, even if it has caught that error. */
  leaveHandler(): void {
    this.#isInHandler = false;
    this.running = undefined;
    while (this.#tasksAfterHandler.length > 0) this.#tasksAfterHandler.shift()!();
    if (this.#refusal !== undefined) throw this.#refusal;
  }

  /** Runs a task when the running handler has ended. */
  afterHandler(task: () => void): void {
    this.#tasksAfterHandler.push(task);
  }

  /** Runs a function as if no handler were running. */
  runUnwatched<Result>(run: () => Result): Result {
    const { running } = this;
    this.running = undefined;
    try {
      return run();
    } finally {
      this.running = running;
    }
  }

  /**
   * Makes the check throw at the end of the running handler, and returns that error.
   *
   * @param stack is a stack trace that shows the line at fault.
   */
  refuse(what: string, remedy: string, stack = ""): Error {
    const site = findCallSite(stack);
    const place = site === undefined ? "" : ` at ${site}`;
    return this.#refusal ??= new Error(
      `Cannot check these nodes: ${this.#lastId} ${what}${place}. ${remedy}.`,
    );
  }

  /** Returns whether a value is a guarded context, or one of its functions. */
  isContextPart(value: object): boolean {
    return this.#contextParts.has(value);
  }

  /** Returns a context that throws outside of handlers, where its effects would be lost. */
  wrapContext(context: Context): Context {
    const guard = (name: string, method: (...values: Data[]) => Data) => (...values: Data[]) => {
      if (this.running !== undefined) return unpackBytes(method(...values.map(packBytes)));
      // The check has already failed for this work, and a second error would end the process.
      if (this.#refusal !== undefined) return;
      throw new Error(`${context.id} called ${name}() outside of a handler. ${BE_SYNCHRONOUS}`);
    };
    const guarded = Object.fromEntries(
      Object.entries(context).map(([name, part]) => [
        name,
        // Traces leave out a context, which they recognize by its `random`.
        typeof part === "function" && name !== "random" ? guard(name, part) : part,
      ]),
    );
    for (const part of [guarded, ...Object.values(guarded)]) {
      if (part === guarded || typeof part === "function") this.#contextParts.add(part);
    }
    return Object.freeze(guarded) as unknown as Context;
  }

  /**
   * Returns a subclass whose handlers throw if they are missing, or leave work for later.
   *
   * @param afterInput is called when the node has handled a message or a timer, or has thrown.
   */
  wrapClass(Class: NodeClass, afterInput?: (node: Node) => void): NodeClass {
    const assertFinished = (name: string, result?: unknown) => this.#assertFinished(name, result);
    // The simulator and the search each keep one context for a node at a time.
    let ownContext: Context;
    const enter = (): void => {
      if (this.#isInHandler) this.running = ownContext;
      this.#lastId = ownContext.id;
    };
    const guard = (name: string, handler: Method | undefined): Method =>
      function (...values) {
        if (handler === undefined) throw new TypeError(`Add a method ${name} to ${Class.name}`);
        enter();
        try {
          assertFinished(name, handler.apply(this, values.map(unpackBytes)));
        } finally {
          if (name !== "onStart") afterInput?.(this);
        }
      };
    class Guarded extends Class {
      constructor(context: Context) {
        ownContext = context;
        enter();
        super(context);
        for (const name of HANDLERS) {
          const field = Object.getOwnPropertyDescriptor(this, name)?.value;
          if (typeof field === "function") Reflect.set(this, name, guard(name, field));
        }
      }
    }
    for (const name of HANDLERS) {
      const handler = Class.prototype[name];
      if (handler === undefined && name === "onStart") continue;
      Reflect.set(Guarded.prototype, name, guard(name, handler));
    }
    // Otherwise a write to `this.constructor.count` would go to the subclass, where nobody looks.
    Guarded.prototype.constructor = Class;
    return Guarded;
  }

  #assertFinished(name: string, result: unknown): void {
    if (result instanceof Promise) {
      // The rest of the handler still runs, and must not hide this error behind another one.
      this.runUnwatched(() => result.catch(() => {}));
      throw this.refuse(`returned a promise from ${name}()`, BE_SYNCHRONOUS);
    }
    if (/Generator\]$/.test(Object.prototype.toString.call(result))) {
      throw this.refuse(`returned a generator from ${name}()`, BE_SYNCHRONOUS);
    }
  }
}
