import type { Context } from "../types.ts";
import { findBuiltInModule, globals } from "./built_ins.ts";
import { BE_SYNCHRONOUS } from "./node_guard.ts";

/** The date at which a random run starts. Code may well assume that `Date.now()` is never 0. */
const START_MS = Date.UTC(2030, 0);

const USE_CLOCK = "Use setTimer() for a deadline, or Date.now() with `random: { runs: 1000 }`";
const USE_RANDOM = "Use a fixed value, or Math.random() with `random: { runs: 1000 }`";
const USE_DISK = "Use the context's save() and load() instead of files";
const USE_MESSAGES = "Make the other process a node, and send it a message";

/** A function through which a handler could reach the world outside the simulator. */
export interface RuntimeFunction {
  readonly owner: object;
  readonly key: string;
  /** Its name in an error, such as "Date.now". */
  readonly name: string;
  readonly remedy: string;
  /** Computes its result in a random run. Without this, random runs refuse it too. */
  readonly simulate?: (context: Context, values: unknown[]) => unknown;
}

/** Lists those that this runtime has. */
export function listRuntimeFunctions(): RuntimeFunction[] {
  const { process, Deno, Temporal } = globals;
  const [fs, nodeCrypto] = [findBuiltInModule("node:fs"), findBuiltInModule("node:crypto")];
  const functions: RuntimeFunction[] = [];
  const add = (
    [prefix, owner]: [string, object | undefined],
    keys: string[],
    treatment: Pick<RuntimeFunction, "remedy" | "simulate">,
  ): void => {
    for (const key of keys) {
      if (owner === undefined || typeof Reflect.get(owner, key) !== "function") continue;
      functions.push({ owner, key, name: prefix + key, ...treatment });
    }
  };
  const later = { remedy: BE_SYNCHRONOUS };
  add(["", globalThis], ["setTimeout", "setInterval", "setImmediate"], later);
  add(["", globalThis], ["queueMicrotask", "fetch"], later);
  add(["process.", process], ["nextTick"], later);
  add(["AbortSignal.", globalThis.AbortSignal], ["timeout"], later);
  const subtle = globalThis.SubtleCrypto?.prototype;
  add(["crypto.subtle.", subtle], listKeys(subtle, /^(?!constructor)/), later);

  add(["fs.", fs], listKeys(fs, /Sync$/), { remedy: USE_DISK });
  add(["Deno.", Deno], listKeys(Deno, /Sync$/), { remedy: USE_DISK });
  const childProcess = findBuiltInModule("node:child_process");
  add(["child_process.", childProcess], listKeys(childProcess, /Sync$/), { remedy: USE_MESSAGES });

  const clock = { remedy: USE_CLOCK };
  add(["Date.", Date], ["now"], { ...clock, simulate: readDateMs });
  add(["", globalThis], ["Date"], { ...clock, simulate: readDateMs });
  add(["performance.", performance], ["now"], { ...clock, simulate: ({ now }) => now() });
  add(["performance.", performance], ["mark", "measure"], clock);
  add(["os.", findBuiltInModule("node:os")], ["uptime"], clock);
  add(["process.hrtime.", process?.hrtime], ["bigint"], clock);
  add(["process.", process], ["hrtime", "uptime"], clock);
  add(["Temporal.Now.", Temporal?.Now], listKeys(Temporal?.Now, /^instant$|ISO$/), clock);

  const dice = { remedy: USE_RANDOM };
  add(["Math.", Math], ["random"], { ...dice, simulate: ({ random }) => random() });
  add(["crypto.", crypto], ["getRandomValues"], { ...dice, simulate: fillAtRandom });
  add(["crypto.", crypto], ["randomUUID"], { ...dice, simulate: createUuid });
  add(["node:crypto's ", nodeCrypto], listKeys(nodeCrypto, /^random/), dice);
  return functions;
}

function listKeys(owner: object | undefined, pattern: RegExp): string[] {
  return Object.getOwnPropertyNames(owner ?? {}).filter((key) => pattern.test(key));
}

function readDateMs(context: Context): number {
  return START_MS + context.now();
}

function fillAtRandom(context: Context, [array]: unknown[]): unknown {
  const { buffer, byteOffset, byteLength } = array as ArrayBufferView;
  const bytes = new Uint8Array(buffer, byteOffset, byteLength);
  bytes.set(bytes.map(() => context.random() * 256));
  return array;
}

function createUuid(context: Context): string {
  const drawDigit = () => Math.floor(context.random() * 16).toString(16);
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", drawDigit);
}
