import type { NodeId } from "../types.ts";
import { findBuiltInModule, globals } from "./built_ins.ts";
import { ClosureReader, type Scope } from "./closure_reader.ts";
import { listOutsideNames, listOutsideWrites } from "./outside_names.ts";
import { listRuntimeFunctions, type RuntimeFunction } from "./runtime_functions.ts";

/** Functions that need no search for saved references, since `watchRuntime` sees their effect. */
const NOTICED_FUNCTIONS = /^set[A-Z]|nextTick$/;

/** Hidden parts that belong to a value, as opposed to its class or its code. */
const OWN_HIDDEN_PART = /^#|^\[\[(?:TargetFunction|BoundThis)/;

/** The way in which a node reaches a value. */
interface Origin {
  readonly id: NodeId;
  readonly variable: string;
  /** The source of the function that names the variable. */
  readonly code: string;
}

type Part = [key: string, value: unknown];

/**
 * Watches the variables outside the nodes that their code names, directly or through other functions.
 * All nodes and runs share such a variable, and it survives crashes, so it must not change. Packages
 * are left out, since most have caches. Without the inspector, only the nodes' classes are seen.
 */
export class OutsideVariables {
  readonly #reader = new ClosureReader();
  readonly #harmless: readonly string[];
  readonly #runtimeFunctions = new Map<unknown, RuntimeFunction>();
  readonly #ownScriptIds = new Set<string | undefined>();
  readonly #seen = new Set<unknown>([globalThis, console]);
  readonly #queue: [object, Origin][] = [];
  /** Functions that each throw if a part of the state has changed. */
  readonly #assertions: (() => void)[] = [];

  constructor(harmless: readonly string[]) {
    this.#harmless = harmless;
    this.#seen.add(globals.process?.stdout).add(globals.process?.stderr);
    for (const each of listRuntimeFunctions()) {
      this.#seen.add(each.owner);
      if (NOTICED_FUNCTIONS.test(each.name)) continue;
      this.#runtimeFunctions.set(Reflect.get(each.owner, each.key), each);
    }
  }

  /** Records the state around a node's class. Throws if code there writes to a variable. */
  watch(id: NodeId, Class: object & { readonly name: string }): void {
    this.#ownScriptIds.add(this.#reader.read(Class)["[[FunctionLocation]]"]?.scriptId);
    this.assertNoWrites(id, Class);
    this.#reach([Class.name, Class], { id, variable: Class.name, code: readSource(Class) });
    while (this.#queue.length > 0) this.#record(...this.#queue.pop()!);
  }

  /** Throws if the text of a function, or of a class that it extends, writes to a variable. */
  assertNoWrites(id: NodeId, code: unknown): void {
    for (let at = code; typeof at === "function"; at = Object.getPrototypeOf(at)) {
      if (at !== code && this.#isLibrary(at)) return;
      // The text alone can make a local variable look like an outside one.
      const scopes = this.#reader.readScopes(at);
      const exists = (name: string): boolean =>
        scopes.length === 0 || scopes.some(({ object }) => name in object);
      // `add` and `set` of another class may return a new value. If not, the change will show.
      const isCollection = (name: string): boolean =>
        mayBeCollection(scopes.map((scope) => readVariable(scope, name)).find(Boolean));
      const variable = listOutsideWrites(readSource(at), isCollection)
        .find((name) => exists(name) && !this.#harmless.includes(name));
      if (variable !== undefined) throw createChangeError(`the code of ${id} changes`, variable);
    }
  }

  /** Throws if anything has changed since `watch`. This also sees a write through an alias. */
  assertUnchanged(): void {
    for (const assertion of this.#assertions) assertion();
  }

  close(): void {
    this.#reader.close();
  }

  #reach([key, value]: Part, origin: Origin): void {
    const saved = this.#runtimeFunctions.get(value);
    // A module's namespace also holds functions that the code does not use.
    const isUsed = origin.code.includes(key) || key === "[[TargetFunction]]";
    // In a field, as in a schema, `Date` stands for the class.
    const isClass = value === Date && key !== origin.variable;
    if (saved !== undefined && isUsed && !isClass) throw createSavedFunctionError(origin, saved);
    const isObject = typeof value === "function" || (typeof value === "object" && value !== null);
    if (!isObject || this.#seen.has(value)) return;
    this.#seen.add(value);
    this.#queue.push([value, origin]);
  }

  #record(value: object, origin: Origin): void {
    if (typeof value === "function") {
      if (this.#isLibrary(value)) return;
      this.#recordVariables(value, origin.id);
    }
    const prototype = Object.getPrototypeOf(value);
    const Class: unknown = typeof value === "function" ? prototype : prototype?.constructor;
    this.#reach(["[[Class]]", Class], origin);
    if (this.#harmless.includes(origin.variable)) return;
    // A generator does not show its state, but each use changes it.
    if (findBuiltInModule("node:util")?.types.isGeneratorObject(value)) {
      throw createChangeError(`${origin.id} sees changes to`, origin.variable);
    }
    const parts = this.#listParts(value);
    for (const part of parts) this.#reach(part, origin);
    this.#assertions.push(() => {
      const [before, after] = [parts.flat(), this.#listParts(value).flat()];
      const isSame = before.length === after.length &&
        before.every((part, index) => Object.is(part, after[index]));
      if (!isSame) throw createChangeError(`${origin.id} sees changes to`, origin.variable);
    });
  }

  #recordVariables(user: object, id: NodeId): void {
    const code = readSource(user);
    const names = listOutsideNames(code).filter((name) => !this.#harmless.includes(name));
    const before = this.#readVariables(user, names);
    if (names.includes("globalThis")) this.#recordGlobals(id, code);
    for (const [variable, value] of before) {
      this.#reach([variable, value], { id, variable, code });
      if (typeof value === "function" && !this.#isLibrary(value)) this.assertNoWrites(id, value);
    }
    this.#assertions.push(() => {
      for (const [name, value] of this.#readVariables(user, names)) {
        if (Object.is(value, before.get(name))) continue;
        throw createChangeError(`${id} sees changes to`, name);
      }
    });
  }

  #recordGlobals(id: NodeId, code: string): void {
    for (const [, variable] of code.matchAll(/\bglobalThis\.([\w$]+)/g)) {
      const { value } = Object.getOwnPropertyDescriptor(globalThis, variable) ?? {};
      const isData = typeof value === "object" && mayBeCollection(value);
      if (isData) this.#reach([variable, value], { id, variable, code });
    }
    const before = describeGlobals();
    this.#assertions.push(() => {
      if (describeGlobals() !== before) {
        throw createChangeError(`${id} sees changes to`, "globalThis");
      }
    });
  }

  #readVariables(user: object, names: readonly string[]): Map<string, unknown> {
    const scopes = this.#reader.readScopes(user);
    const variables = new Map<string, unknown>();
    for (const name of names) {
      const scope = scopes.find(({ object }) => name in object);
      if (scope === undefined || scope.description === "Global") continue;
      variables.set(name, readVariable(scope, name));
    }
    return variables;
  }

  /** Calls no getter. */
  #listParts(value: object): Part[] {
    // A URL fills its caches when it is read.
    if (value instanceof URL) return [["href", value.href]];
    const parts = Reflect.ownKeys(value).map((key): Part => {
      const field = Object.getOwnPropertyDescriptor(value, key);
      return [String(key), field?.get ?? field?.value];
    });
    if (value instanceof Date) parts.push(["time", value.getTime()]);
    if (value instanceof DataView) parts.push(["bytes", new Uint8Array(value.buffer).join()]);
    if (value instanceof Map || value instanceof Set) {
      for (const [key, item] of value.entries()) parts.push(["key", key], ["item", item]);
    }
    const code = typeof value === "function" ? value : value.constructor;
    if (!isBound(code) && !readSource(code).includes(".#")) return parts;
    const hidden = Object.entries(this.#reader.read(value));
    return [...parts, ...hidden.filter(([key]) => OWN_HIDDEN_PART.test(key))];
  }

  #isLibrary(code: object): boolean {
    if (readSource(code).endsWith("{ [native code] }")) return !isBound(code);
    const location = this.#reader.read(code)["[[FunctionLocation]]"];
    if (location === undefined || this.#ownScriptIds.has(location.scriptId)) return false;
    return this.#reader.isLibrary(location.scriptId);
  }
}

/** Returns undefined for a variable that is declared further down, and has no value yet. */
function readVariable({ object }: Scope, name: string): unknown {
  try {
    return Reflect.get(object, name);
  } catch (error) {
    if (!(error instanceof ReferenceError)) throw error;
  }
}

const COLLECTIONS = [Object, Array, Map, Set, WeakMap, WeakSet, Uint8Array];

/** Returns true also for a value that is unknown. */
function mayBeCollection(value: unknown): boolean {
  return typeof value !== "object" || COLLECTIONS.some((Class) => value?.constructor === Class);
}

/** Leaves out the values of objects, since the runtime loads many of its own on first use. */
function describeGlobals(): string {
  return Object.keys(globalThis).map((key) => {
    const { value = {} } = Object.getOwnPropertyDescriptor(globalThis, key)!;
    return `${key} ${Object(value) === value ? "" : String(value)}`;
  }).join();
}

function isBound(code: unknown): boolean {
  return typeof code === "function" && /^bound /.test(code.name);
}

function readSource(code: unknown): string {
  return typeof code === "function" ? Function.prototype.toString.call(code) : "";
}

function createChangeError(subject: string, variable: string): Error {
  return new Error(
    `Cannot check these nodes: ${subject} \`${variable}\`, which is outside its fields. All nodes ` +
      "and runs share such a variable, and it survives crashes. Move the state into a field. " +
      describeOption(variable),
  );
}

function createSavedFunctionError({ id, variable }: Origin, saved: RuntimeFunction): Error {
  const remedy = saved.simulate === undefined
    ? saved.remedy
    : `Call ${saved.name}() directly, so that random runs can simulate it`;
  return new Error(
    `Cannot check these nodes: ${id} uses \`${variable}\`, which holds the real ${saved.name}(). ` +
      `${remedy}. ${describeOption(variable)}`,
  );
}

function describeOption(variable: string): string {
  return `If it never affects what a node does, add \`harmlessVariables: ["${variable}"]\`.`;
}
