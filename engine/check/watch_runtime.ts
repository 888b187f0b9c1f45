/** Keeps handlers away from the real clock, random numbers, timers and I/O. */
import { findBuiltInModule, globals } from "./built_ins.ts";
import { traceCallers } from "./call_site.ts";
import { BE_SYNCHRONOUS, type NodeGuard } from "./node_guard.ts";
import { listRuntimeFunctions, type RuntimeFunction } from "./runtime_functions.ts";

type Undo = () => void;
type Callable = (...values: unknown[]) => unknown;

/** Resources that Node also creates for synchronous cryptography and compression. */
const MAY_BE_SYNCHRONOUS = /REQUEST$|^ZLIB$/;

/**
 * Changes the runtime until the result is called. Outside the handlers, it works as before.
 *
 * @param simulates is true if nodes get their own clock and random numbers, as in random runs.
 */
export function watchRuntime(guard: NodeGuard, simulates: boolean): Undo {
  const undos = [
    ...listRuntimeFunctions().map((each) => intercept(guard, each, simulates)),
    // Libraries recognize a date by comparing its constructor with the global.
    replace(Date.prototype, "constructor", Date),
    ...allowLogging(guard),
    watchPromises(guard),
    watchResources(guard),
  ];
  return () => undos.forEach((undo) => undo());
}

function intercept(guard: NodeGuard, target: RuntimeFunction, simulates: boolean): Undo {
  const { owner, key, name, remedy, simulate } = target;
  const answer = (trap: "apply" | "construct", values: unknown[]): unknown => {
    if (simulates && simulate !== undefined) return simulate(guard.running!, values);
    const call = trap === "apply" ? name : `new ${name}`;
    throw guard.refuse(`called ${call}()`, remedy, trace(guard, traps[trap]!));
  };
  const traps: ProxyHandler<Callable> = {
    apply(original, receiver, values) {
      if (guard.running === undefined) return Reflect.apply(original, receiver, values);
      const result = answer("apply", values);
      return key === "Date" ? new Date(result as number).toString() : result;
    },
    construct(original, values, subclass) {
      const readsClock = guard.running !== undefined && values.length === 0;
      return Reflect.construct(original, readsClock ? [answer("construct", [])] : values, subclass);
    },
  };
  return replace(owner, key, new Proxy(Reflect.get(owner, key), traps));
}

/** Lets handlers print, although streams and test runners use tasks and the clock for that. */
function allowLogging(guard: NodeGuard): Undo[] {
  const allow = (owner: object | undefined, key: string): Undo[] => {
    const original: unknown = owner && Reflect.get(owner, key);
    if (owner === undefined || typeof original !== "function") return [];
    const apply = (_: unknown, receiver: unknown, values: unknown[]): unknown =>
      guard.runUnwatched(() => Reflect.apply(original, receiver, values));
    return [replace(owner, key, new Proxy(original, { apply }))];
  };
  return [
    ...Object.keys(console).flatMap((key) => allow(console, key)),
    ...allow(globals.process?.stdout, "write"),
    ...allow(globals.process?.stderr, "write"),
  ];
}

/** A promise is harmless if nothing waits for it and it is not rejected. Libraries make many. */
function watchPromises(guard: NodeGuard): Undo {
  const util = findBuiltInModule("node:util");
  const refuseIfRejected = (promise: Promise<unknown>): void => {
    // Nothing else tells a promise's state without waiting.
    const text = util!.inspect(promise, { depth: 1, colors: false });
    const reason = /^[^{]*\{\s*<rejected> (.*?)(?: \}|,)?$/m.exec(text)?.[1];
    if (reason === undefined) return;
    promise.catch(() => {});
    guard.refuse(`rejected a promise with ${reason}`, BE_SYNCHRONOUS, text);
  };
  const stop = findBuiltInModule("node:v8")?.promiseHooks.createHook({
    init: function init(_promise, parent) {
      if (parent === undefined || guard.running === undefined) return;
      guard.refuse("used await, then() or I/O", BE_SYNCHRONOUS, trace(guard, init));
    },
    settled(promise) {
      if (guard.running !== undefined) guard.afterHandler(() => refuseIfRejected(promise));
    },
  });
  return () => stop?.();
}

/** Notices timers and I/O, however the handler got the function that starts them. */
function watchResources(guard: NodeGuard): Undo {
  const hook = findBuiltInModule("node:async_hooks")?.createHook({
    init: function init(_id, type, _triggerId, resource) {
      if (guard.running === undefined || type === "PROMISE") return;
      const stack = trace(guard, init);
      guard.afterHandler(() => {
        const hasCallback = "ondone" in resource || "cb" in resource;
        if (MAY_BE_SYNCHRONOUS.test(type) && !hasCallback) return;
        // An interval would keep the process alive.
        if (type === "Timeout") clearTimeout(resource as never);
        guard.refuse(`started a timer, task or I/O (${type})`, BE_SYNCHRONOUS, stack);
      });
    },
  });
  hook?.enable();
  return () => hook?.disable();
}

/** Formatting a stack may read source maps, which must not count as the handler's I/O. */
function trace(guard: NodeGuard, entry: (...values: never[]) => unknown): string {
  return guard.runUnwatched(() => traceCallers(entry));
}

function replace(owner: object, key: string, value: unknown): Undo {
  const original = Object.getOwnPropertyDescriptor(owner, key);
  Reflect.defineProperty(owner, key, { value, writable: true, configurable: true });
  return () => {
    if (original === undefined) Reflect.deleteProperty(owner, key);
    else Reflect.defineProperty(owner, key, original);
  };
}
