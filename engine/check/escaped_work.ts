/** Notices work that a handler leaves for later. It would run after the check has passed. */

/** The parts of Node's `process` that are used here. Deno has them too, and browsers do not. */
interface NodeProcess {
  getBuiltinModule?(name: "node:v8"): {
    readonly promiseHooks?: {
      onInit(hook: (promise: object, parent: object | undefined) => void): () => void;
    };
  };
}

/** Matches a stack whose second call is in the runtime's own code, as for `console.log`. */
const CALLED_BY_RUNTIME = /^.*\n.*\n *at (?:.* \()?(?:node|ext):/;

/**
 * Runs a synchronous function, and reports each timer, task and promise callback that it starts while
 * `isWatching` returns true. Starting a timer or task then throws the result of `report`. A promise
 * that nothing waits for is harmless, and libraries make many.
 */
export function watchEscapingWork<Result>(
  run: () => Result,
  { isWatching, report }: { isWatching(): boolean; report(what: string): Error },
): Result {
  const { process } = globalThis as { process?: NodeProcess };
  const intercept = (owner: object | undefined, name: string): (() => void) | undefined => {
    const original: unknown = owner && Reflect.get(owner, name);
    if (typeof original !== "function") return;
    Reflect.set(owner!, name, (...values: unknown[]): unknown => {
      const isAllowed = !isWatching() || CALLED_BY_RUNTIME.test(new Error().stack ?? "");
      if (isAllowed) return original.apply(owner, values);
      throw report(`called ${name}()`);
    });
    return () => Reflect.set(owner!, name, original);
  };
  const undos = [
    ...["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]
      .map((name) => intercept(globalThis, name)),
    intercept(process, "nextTick"),
    process?.getBuiltinModule?.("node:v8").promiseHooks?.onInit((_promise, parent) => {
      if (parent !== undefined && isWatching()) report("used await or then()");
    }),
  ];
  try {
    return run();
  } finally {
    for (const undo of undos) undo?.();
  }
}
