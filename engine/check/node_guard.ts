import type { Context, Data, Node } from "../types.ts";
import { packBytes, unpackBytes } from "./bytes.ts";
import { watchEscapingWork } from "./escaped_work.ts";

export type NodeClass = new (context: Context) => Node;

type Method = (this: Node, ...values: Data[]) => unknown;

const HANDLERS = ["onStart", "onMessage", "onTimer"] as const;

const BE_SYNCHRONOUS = "handlers must be synchronous, so wait with a message or with setTimer()";

/**
 * Stands between the nodes of one check and the simulator. Turns mistakes that would go unnoticed,
 * such as an async handler, into exceptions, and converts bytes in both directions.
 */
export class NodeGuard {
  /** The guarded contexts and their functions. */
  readonly #contextParts = new WeakSet<object>();
  #isInHandler = false;
  /** The error for work that has escaped from the running handler. */
  #escape: Error | undefined;
  #hasAnyEscaped = false;

  enterHandler(): void {
    this.#isInHandler = true;
    this.#escape = undefined;
  }

  leaveHandler(): void {
    this.#isInHandler = false;
  }

  /** Runs a check. Meanwhile, a handler throws if it leaves work for later. */
  watch<Result>(run: () => Result): Result {
    return watchEscapingWork(run, {
      isWatching: () => this.#isInHandler,
      report: (what) => {
        this.#hasAnyEscaped = true;
        // An error that is created here has the handler's line in its stack.
        return this.#escape ??= new TypeError(`A handler ${what}: ${BE_SYNCHRONOUS}`);
      },
    });
  }

  /** Returns whether a value is a guarded context, or one of its functions. */
  isContextPart(value: object): boolean {
    return this.#contextParts.has(value);
  }

  /** Returns a context that throws outside of handlers, where its effects would be lost. */
  wrapContext(context: Context): Context {
    const guard = (name: string, method: (...values: Data[]) => Data) => (...values: Data[]) => {
      if (this.#isInHandler) return unpackBytes(method(...values.map(packBytes)));
      // The check has already failed for this work, and a second error would end the process.
      if (this.#hasAnyEscaped) return;
      throw new Error(`${context.id} called ${name}() outside of a handler: ${BE_SYNCHRONOUS}`);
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
    const guard = (name: string, handler: Method | undefined): Method =>
      function (...values) {
        if (handler === undefined) throw new TypeError(`Add a method ${name} to ${Class.name}`);
        try {
          assertFinished(name, handler.apply(this, values.map(unpackBytes)));
        } finally {
          if (name !== "onStart") afterInput?.(this);
        }
      };
    class Guarded extends Class {
      constructor(context: Context) {
        super(context);
        assertFinished("The constructor");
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
    return Guarded;
  }

  #assertFinished(name: string, result: unknown): void {
    if (result instanceof Promise) {
      // The rest of the handler still runs, and must not hide this error behind another one.
      result.catch(() => {});
      throw new TypeError(`${name} returned a promise: ${BE_SYNCHRONOUS}`);
    }
    if (/Generator\]$/.test(Object.prototype.toString.call(result))) {
      throw new TypeError(`${name} returned a generator, which never runs: ${BE_SYNCHRONOUS}`);
    }
    if (this.#escape !== undefined) throw this.#escape;
  }
}
