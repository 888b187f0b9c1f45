/** The parts of Node's API that a check uses. Deno has them too, and browsers do not. */

type PromiseHook = (promise: Promise<unknown>, parent?: Promise<unknown>) => void;

/** A connection to the inspector of the current process. */
export interface InspectorSession {
  connect(): void;
  disconnect(): void;
  on(event: string, listener: (message: { params: Record<string, string> }) => void): void;
  post(method: string, params: object, callback: (error: unknown, reply: unknown) => void): void;
}

interface Modules {
  "node:async_hooks": {
    createHook(hooks: {
      init(id: number, type: string, triggerId: number, resource: object): void;
    }): { enable(): void; disable(): void };
  };
  "node:child_process": object;
  "node:crypto": object;
  "node:fs": object;
  "node:inspector": { Session: new () => InspectorSession };
  "node:os": object;
  "node:util": {
    inspect(value: unknown, options: object): string;
    readonly types: { isGeneratorObject(value: unknown): boolean };
  };
  "node:v8": {
    promiseHooks: { createHook(hooks: { init: PromiseHook; settled: PromiseHook }): () => void };
  };
}

interface Globals {
  readonly process?: {
    readonly stdout?: object;
    readonly stderr?: object;
    readonly hrtime?: object;
    nextTick(task: () => void): void;
    getBuiltinModule?<Name extends keyof Modules>(name: Name): Modules[Name];
  };
  readonly Deno?: {
    readonly permissions: { querySync(permission: object): { readonly state: string } };
  };
  readonly Temporal?: { readonly Now: object };
}

/** The global object, with the parts that only some runtimes have. */
export const globals = globalThis as unknown as Globals;

/** Returns one of Node's modules without importing it, so that the engine loads in browsers. */
export function findBuiltInModule<Name extends keyof Modules>(
  name: Name,
): Modules[Name] | undefined {
  return globals.process?.getBuiltinModule?.(name);
}
