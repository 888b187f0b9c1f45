import { findBuiltInModule, globals, type InspectorSession } from "./built_ins.ts";

/** The global through which values pass to and from the inspector. */
const MAILBOX = "truthlab.mailbox";

/** Matches the address of a package's or the runtime's code. */
const LIBRARY_URL = /^(?:node|ext|https?):|[\\/](?:node_modules|deno[\\/]npm)[\\/]/;

interface Property {
  readonly name: string;
  readonly value?: object;
}

/** The parts of the inspector's replies that are used here. */
interface Reply {
  readonly result?: { readonly objectId?: string };
  readonly internalProperties?: readonly Property[];
  readonly privateProperties?: readonly Property[];
}

/** One level of the variables around a function. */
export interface Scope {
  /** For example "Module" or "Global". */
  readonly description: string;
  /** The variables' current values. */
  readonly object: object;
}

/** The parts of an object that JavaScript hides, including its members with a #. */
interface HiddenParts {
  readonly "[[FunctionLocation]]"?: { readonly scriptId: string };
  readonly "[[Scopes]]"?: ArrayLike<Scope>;
  readonly [name: string]: unknown;
}

/**
 * Reads the variables around a function, through V8's inspector in this process. It opens no port.
 * Where there is no inspector, or no permission to use it, it finds nothing.
 */
export class ClosureReader {
  readonly #session = connect();
  #libraryIds: Set<string> | undefined;

  read(value: object): HiddenParts {
    if (this.#session === undefined) return {};
    const mailbox = { value, parts: [] };
    Reflect.set(globalThis, MAILBOX, mailbox);
    const expression = `globalThis["${MAILBOX}"].value`;
    const objectId = this.#post("Runtime.evaluate", { expression }).result?.objectId;
    const { internalProperties = [], privateProperties = [] } = this
      .#post("Runtime.getProperties", { objectId, ownProperties: true });
    const properties = [...internalProperties, ...privateProperties];
    this.#post("Runtime.callFunctionOn", {
      objectId,
      functionDeclaration: `(...parts) => { globalThis["${MAILBOX}"].parts = parts; }`,
      arguments: properties.map(({ value }) => value ?? {}),
    });
    Reflect.deleteProperty(globalThis, MAILBOX);
    return Object.fromEntries(properties.map(({ name }, index) => [name, mailbox.parts[index]]));
  }

  /** Lists the variables around a function, from the inside out. */
  readScopes(code: object): Scope[] {
    return Array.from(this.read(code)["[[Scopes]]"] ?? []);
  }

  /** Returns whether a script belongs to a package or the runtime. The first call is slow. */
  isLibrary(scriptId: string): boolean {
    if (this.#libraryIds === undefined) {
      const ids = this.#libraryIds = new Set();
      this.#session?.on("Debugger.scriptParsed", ({ params }) => {
        if (LIBRARY_URL.test(params.url)) ids.add(params.scriptId);
      });
      this.#post("Debugger.enable", {});
      this.#post("Debugger.disable", {});
    }
    return this.#libraryIds.has(scriptId);
  }

  close(): void {
    this.#session?.disconnect();
  }

  #post(method: string, params: object): Reply {
    const process = globals.process!;
    const { nextTick } = process;
    const tasks: (() => void)[] = [];
    let reply: Reply = {};
    // The inspector replies at once, but Deno delivers the reply in a task. A check cannot wait.
    process.nextTick = (task) => tasks.push(task);
    try {
      this.#session!.post(method, params, (_error, result) => reply = result ?? {});
    } finally {
      process.nextTick = nextTick;
    }
    for (const task of tasks) task();
    return reply;
  }
}

function connect(): InspectorSession | undefined {
  // Without the permission, Deno would prompt for it.
  const permission = globals.Deno?.permissions.querySync({ name: "sys", kind: "inspector" });
  if (permission !== undefined && permission.state !== "granted") return;
  try {
    const session = new (findBuiltInModule("node:inspector")!.Session)();
    session.connect();
    return session;
  } catch {
    // Browsers have no such module, and Node's permission model may forbid it.
    return undefined;
  }
}
