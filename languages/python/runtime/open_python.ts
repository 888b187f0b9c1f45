import { createDataLimitError, isDataLimit } from "@/engine/world/data_limit.ts";
import { ForeignObject } from "@/engine/world/foreign.ts";
import { type Exports, type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import type { OpenRuntime, Program, ProgramListeners } from "../../language.ts";
import { createOwnRandom } from "../../library_random.ts";
import { LoadError } from "../../load_error.ts";
import { PythonNotation } from "../notation.ts";
import { CheckedProgram } from "./checked_program.ts";
import { findException } from "./errors.ts";
import { FUEL_PER_STEP } from "./fuel_meter.ts";
import { type Image, unpackImage } from "./image/image_format.ts";
import { listClasses } from "./list_classes.ts";
import { isAboutRefusal, listRefusedUses, listSlips, selectWarnings } from "./list_warnings.ts";
import { describeException, type Signature } from "./load_program.ts";
import type { Instance } from "./object_store.ts";
import { restoreAliases } from "./restore_aliases.ts";
import { type Globals, type Receiver, RunningProgram, type Start } from "./running_program.ts";

/** Maximum number of calls of `print` that are kept from the top level of a file. */
const TOP_LEVEL_LOGS_MAX = 1_000;
/** Maximum number of further refusals that are listed for a file that does not load. */
const REFUSALS_SHOWN_MAX = 15;

/** A program without any of these words prints nothing in its handlers. */
const PRINTING_WORDS = /print|logging|stdout|stderr|warnings|breakpoint/;

/** Runs programs in CPython, compiled to WebAssembly. See `docs/contributing/languages.md`. */
export const openPython: OpenRuntime = (bytes) => {
  if (bytes === undefined) throw new Error("Python needs its image");
  const image = unpackImage(bytes);
  return (program, listeners = {}) => {
    const topLevelLogs: unknown[] = [];
    const keep = (text: unknown) =>
      topLevelLogs.length < TOP_LEVEL_LOGS_MAX && topLevelLogs.push(text);
    try {
      const started = new RestartingProgram(image, restoreAliases(program), topLevelLogs, {
        onLog: keep,
        probe: listeners.probe,
      });
      listeners.probe?.onOutline(started.running.outline!);
      return createGuest(started, listeners);
    } catch (error) {
      for (const text of topLevelLogs) listeners.onLog?.(text);
      throw error instanceof LoadError ? addOtherRefusals(error, image, program) : error;
    }
  };
};

/** If a refusal keeps a program from loading, lists all the others, too. */
function addOtherRefusals(error: LoadError, image: Image, program: Program): LoadError {
  if (!isAboutRefusal(error.message)) return error;
  const others = listRefusedUses(image, program)
    .filter(({ line }) => line !== error.position?.line)
    .slice(0, REFUSALS_SHOWN_MAX)
    .map(({ line, text }) => `Line ${line}: ${text}`);
  return new LoadError([error.message, ...others].join("\n\n"), error.position);
}

/** Starts a program again after it has exceeded a limit. Its old objects stay stopped. */
class RestartingProgram {
  running: RunningProgram;
  callCount = 0;
  /** True if a run has ended because the sandbox refused a call. */
  hasMetRefusal = false;
  /** By exported name: the class that stands for it in the engine. */
  readonly classes = new Map<string, typeof PythonObject>();
  #unprobed: RestartingProgram | undefined;

  /** @param topLevelLogs is filled by `onLog`. The top level runs only once, unlike in TypeScript. */
  constructor(
    readonly image: Image,
    readonly program: Program,
    readonly topLevelLogs: readonly unknown[],
    readonly listeners: ProgramListeners,
  ) {
    this.running = startProgram(image, program, listeners);
    for (const [name, kind] of Object.entries(program.exports)) {
      if (kind === "class") this.classes.set(name, defineClass(this.running.loaded.exports[name]));
    }
  }

  /** Returns the program without a probe's hooks, which change the order in which lines end. */
  withoutProbe(): RestartingProgram {
    if (this.listeners.probe === undefined) return this;
    return this.#unprobed ??= new RestartingProgram(this.image, this.program, [], {});
  }

  ensureRunning(): RunningProgram {
    const { exceeded, used, total } = this.running.meter;
    if (exceeded === undefined) return this.running;
    if (used > total) throw exceeded;
    const { probe } = this.listeners;
    return this.running = startProgram(this.image, this.program, { probe, usedFuel: used });
  }
}

/** The debugger only shows a run, so it needs no twins. */
function startProgram(image: Image, program: Program, start: Start): RunningProgram {
  const Class = start.probe === undefined ? CheckedProgram : RunningProgram;
  return new Class(image, program, start);
}

function createGuest(program: RestartingProgram, listeners: ProgramListeners): Guest {
  return {
    stateAccess: findStateAccess(program),
    source: program.program.source,
    literals: program.running.loaded.literals,
    notation: new PythonNotation(listClasses(program.running.shapes, program.program.source)),
    instantiate(random = createOwnRandom()) {
      if (listeners.onLog !== undefined) {
        program.topLevelLogs.forEach((text) => listeners.onLog!(text));
      }
      return createExports(program, random);
    },
    restart: (exports) => instances.get(exports)?.restart(),
    enter() {
      program.callCount++;
      program.ensureRunning().enter(listeners);
    },
    countOwnWork: () => program.callCount + program.running.meter.used / FUEL_PER_STEP,
    discard(exports) {
      const instance = instances.get(exports);
      if (instance !== undefined) instance.isDiscarded = true;
    },
    leave: () => program.running.leave(),
    explain(thrown) {
      if (thrown instanceof LimitExceededError) throw thrown;
      if (isDataLimit(thrown)) throw createDataLimitError((thrown as Error).message);
      const description = describeException(thrown);
      program.hasMetRefusal ||= isAboutRefusal(description);
      return description;
    },
    locate: (thrown) => findException(thrown)?.position,
    withLineListener: (onLine) => createGuest(program.withoutProbe(), { onLine }),
    withLogListener: (onLog) =>
      PRINTING_WORDS.test(program.program.source) || program.topLevelLogs.length > 0
        ? createGuest(program, { onLog })
        : undefined,
    listWarnings(hasFailed) {
      const search = program.hasMetRefusal ? listRefusedUses : listSlips;
      return selectWarnings([
        ...program.running.listNoticed(hasFailed),
        ...hasFailed ? search(program.image, program.program) : [],
      ]);
    },
    readPrivateFields: (instance) =>
      instance instanceof PythonObject ? [instance.readFields()] : [],
    readVariables: (owner) =>
      owner instanceof PythonObject
        ? owner.readVariables()
        : instances.get(owner)?.readVariables() ?? [],
  };
}

function findStateAccess({ running, program }: RestartingProgram): Guest["stateAccess"] {
  if (running.hasLargeVariables) return "none";
  // A copy of an object gets its own variables, which the program's functions would not see.
  const hasFunctions = Object.values(program.exports).includes("function");
  return running.loaded.hasState && hasFunctions ? "read" : "copy";
}

/** The handle of a result of `createExports`. */
interface ProgramInstance extends Instance {
  /** Gives it new variables. */
  restart(): void;
  readVariables(): readonly unknown[];
}

const instances = new WeakMap<object, ProgramInstance>();

/** Returns the program's functions and classes, with variables that no other call shares. */
function createExports(program: RestartingProgram, random: () => number): Exports {
  let owner: RunningProgram | undefined;
  let globals: Globals;
  const instance: ProgramInstance = {
    isDiscarded: false,
    restart() {
      if (program.running.loaded.hasState) owner = undefined;
    },
    readVariables: () => findRunning().readVariables(globals),
  };
  const findRunning = (): RunningProgram => {
    if (owner !== program.running) {
      globals = (owner = program.running).createGlobals(instance, random);
    }
    return owner;
  };
  const exports: Record<string, unknown> = {};
  instances.set(exports, instance);
  for (const name of Object.keys(program.program.exports)) {
    const Class = program.classes.get(name);
    const [signature] = program.running.loaded.exports[name];
    if (Class === undefined) {
      exports[name] = (...values: unknown[]) =>
        findRunning().callFunction(globals, signature, values);
      continue;
    }
    exports[name] = function (...values: unknown[]) {
      const running = findRunning();
      return new Class(running, running.construct(globals, name, values));
    };
    // As for a class in JavaScript. `createRaftNode` reads it.
    Object.defineProperty(exports[name], "length", {
      value: program.running.loaded.constructors[name].argumentCount,
    });
  }
  return exports;
}

/** Stands for an instance of an exported class. */
class PythonObject extends ForeignObject {
  readonly #running: RunningProgram;
  readonly #receiver: Receiver;
  /** Its fields, as long as no method has been called since they were read. */
  #fields: unknown;
  #state: unknown;

  constructor(running: RunningProgram, receiver: Receiver) {
    super();
    this.#running = running;
    this.#receiver = receiver;
  }

  static callMethod(object: PythonObject, signature: Signature, values: unknown[]): unknown {
    object.#fields = object.#state = undefined;
    return object.#running.call(object.#receiver, signature, values);
  }

  readFields(): unknown {
    return this.#fields ??= this.#running.readFields(this.#receiver);
  }

  readVariables(): readonly unknown[] {
    return this.#running.readVariables(this.#receiver.globals);
  }

  override readLabeledFields(): unknown {
    return this.#running.readLabeledFields(this.#receiver);
  }

  copy(clone: (value: unknown) => unknown): ForeignObject {
    this.#receiver.engineValues.forEach((value) => clone(value));
    const Class = this.constructor as typeof PythonObject;
    const copy = new Class(this.#running, this.#running.copy(this.#receiver));
    copy.#fields = this.#fields;
    copy.#state = this.#state;
    return copy;
  }

  override readState(): unknown {
    return this.#state ??= this.#running.readState(this.#receiver);
  }
}

function defineClass(methods: readonly Signature[]): typeof PythonObject {
  class Class extends PythonObject {}
  for (const signature of methods) {
    Object.defineProperty(Class.prototype, signature.key, {
      value(this: PythonObject, ...values: unknown[]) {
        return PythonObject.callMethod(this, signature, values);
      },
    });
  }
  return Class;
}
