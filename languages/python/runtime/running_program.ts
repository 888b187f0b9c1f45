import type { Data } from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import type { Program, ProgramListeners } from "../../language.ts";
import type { Outline } from "../../probe.ts";
import type { Pointer } from "./c_api.ts";
import { DataReader } from "./data_reader.ts";
import { DataWriter } from "./data_writer.ts";
import { type Ask, EngineCalls, isEngineValue } from "./engine_calls.ts";
import { FUEL_PER_CALL } from "./errors.ts";
import { FieldsReader } from "./fields_reader.ts";
import { FuelMeter } from "./fuel_meter.ts";
import type { Image } from "./image/image_format.ts";
import { Interpreter } from "./interpreter.ts";
import { LabeledFieldsReader } from "./labeled_fields_reader.ts";
import { isComparison, KnownAnswers } from "./known_answers.ts";
import { listNoticed } from "./list_warnings.ts";
import {
  compileProgram,
  type LoadedProgram,
  loadProgram,
  type Signature,
  type Use,
} from "./load_program.ts";
import { Mirrors } from "./mirrors.ts";
import { Handle, type Instance, ObjectStore, type Pickled } from "./object_store.ts";
import { ProbeHooks } from "./probe_hooks.ts";
import { Shapes } from "./shapes.ts";
import { StateReader } from "./state_reader.ts";

/** Fuel for pickling all idle objects. */
const SWEEP_FUEL = 50 * FUEL_PER_CALL;
/** Fuel for a call that also reports to a probe. */
const PROBED_CALL_FUEL = 10 * FUEL_PER_CALL;
/** Fuel for a twin's call. It may take a little more than the node's, since the heaps differ. */
const TWIN_CALL_FUEL = 2 * FUEL_PER_CALL;

/** Maximum size of the pickled variables that a search reads. It keeps them for each state. */
const READ_VARIABLES_BYTES_MAX = 4_000;

/** The variables outside of objects, which belong to one call of `instantiate`. */
export class Globals extends Handle {
  ask: Ask = (_request, answer) => answer();

  constructor(instance: Instance, readonly random: () => number) {
    super(instance);
  }
}

/** An object of the program, or the program itself, when the engine calls it. */
export interface Receiver {
  readonly globals: Globals;
  /** The object. For a function at the top level, it is `globals`. */
  readonly handle: Handle;
  /** The context and the functions that its constructor got. */
  readonly engineValues: readonly object[];
}

export interface Start extends ProgramListeners {
  /** Fuel that the submission has used so far. Default: 0. */
  readonly usedFuel?: number;
  /** True for the second interpreter of a `CheckedProgram`. No check sees its values. */
  readonly isForTwins?: boolean;
}

/** A program in an interpreter of its own, until it exceeds a limit. */
export class RunningProgram {
  readonly meter: FuelMeter;
  readonly loaded: LoadedProgram;
  readonly shapes: Shapes;
  /** Set if the program was compiled for a probe. */
  readonly outline: Outline | undefined;
  readonly #hooks: ProbeHooks | undefined;
  readonly #python: Interpreter;
  readonly #module: Pointer;
  readonly #store: ObjectStore;
  readonly #writer: DataWriter;
  readonly #reader: DataReader;
  readonly #fieldsReader: FieldsReader;
  #labeledFieldsReader: LabeledFieldsReader | undefined;
  readonly #mirrors: Mirrors | undefined;
  readonly #stateReader: StateReader;
  readonly #engineCalls: EngineCalls;
  /** The variables outside of objects, as the top level of the file has left them. */
  readonly #initialGlobals: Pickled;
  readonly #knownAnswers = new Map<string, KnownAnswers>();
  #installedGlobals: Handle | undefined;
  #caller: Receiver | undefined;
  #listeners: ProgramListeners;

  /**
   * @param start `onLog` receives what the top level of the file prints.
   * @throws GuestError, LimitExceededError
   */
  constructor(image: Image, program: Program, start: Start) {
    this.#listeners = { onLog: start.onLog };
    const python = this.#python = new Interpreter(image);
    const meter = this.meter = new FuelMeter(python, start.usedFuel ?? 0, program.fuelTotal);
    this.#connect();
    compileProgram(python, meter, program);
    if (start.isForTwins) meter.perCall = TWIN_CALL_FUEL;
    if (start.probe !== undefined) {
      meter.perCall = PROBED_CALL_FUEL;
      const createReader = this.#createReader.bind(this);
      this.#hooks = meter.guard(() => new ProbeHooks(python, program.source, createReader));
    }
    this.loaded = loadProgram(python, meter, program);
    this.outline = meter.guard(() => this.#hooks?.readOutline(program.source));
    const shapes = this.shapes = meter.guard(() => new Shapes(python));
    const writer = this.#writer = new DataWriter(python, shapes);
    const reader = this.#reader = meter.guard(() => new DataReader(python, shapes));
    this.#fieldsReader = meter.guard(() => new FieldsReader(python, shapes));
    if (!start.isForTwins) this.#mirrors = new Mirrors(python, meter, reader, writer);
    this.#stateReader = meter.guard(() => new StateReader(python, shapes));
    this.#engineCalls = new EngineCalls(
      python,
      { loaded: this.loaded, api: program.api ?? "" },
      reader,
      writer,
    );
    this.#store = new ObjectStore(python);
    for (const [name, kind] of Object.entries(this.loaded.hasState ? {} : program.exports)) {
      const [signature] = this.loaded.exports[name];
      if (kind === "function" && isComparison(signature)) {
        this.#knownAnswers.set(signature.name, new KnownAnswers());
      }
    }
    this.#module = meter.guard(() => python.run("get_module"));
    this.#initialGlobals = meter.guard(() => {
      const globals = new Handle({ isDiscarded: false });
      this.#store.add(globals, python.run("read_globals"));
      return this.#store.pickle(globals);
    });
  }

  /** True if the file's top level leaves too much data for `readVariables`, such as a large table. */
  get hasLargeVariables(): boolean {
    return this.#initialGlobals.bytes.length > READ_VARIABLES_BYTES_MAX;
  }

  /** Returns new variables for the outside of objects, with their first values. */
  createGlobals(instance: Instance, random: () => number): Globals {
    const globals = new Globals(instance, random);
    globals.pickled = this.#initialGlobals;
    return globals;
  }

  enter(listeners: ProgramListeners): void {
    const { meter } = this;
    if (this.#store.isSweepDue(meter.used)) {
      // A probe would take an object that was pickled and loaded again for a new one.
      const isKept = (handle: Handle) =>
        handle === this.#installedGlobals || this.#hooks !== undefined;
      meter.guard(() => this.#store.sweep(meter.used, isKept), SWEEP_FUEL);
    }
    if (listeners !== this.#listeners) {
      const flags = [listeners.onLine !== undefined, listeners.onLog !== undefined];
      meter.guard(() =>
        this.#python.run("listen", ...flags.map((flag) => this.#writer.write(flag)))
      );
      this.#listeners = listeners;
    }
    this.#engineCalls.random.reset();
    meter.start();
  }

  /** @throws LimitExceededError */
  leave(): void {
    const { meter } = this;
    meter.stop();
    if (meter.exceeded !== undefined) throw meter.exceeded;
    this.#mirrors?.releaseOld();
  }

  /** Creates an instance of an exported class. */
  construct(globals: Globals, name: string, values: readonly unknown[]): Receiver {
    const python = this.#python;
    const engineValues = values.filter(isEngineValue);
    const handle = new Handle(globals.instance, this.loaded.hasState ? globals : undefined);
    const receiver = { globals, handle, engineValues };
    return this.#runAs(receiver, () => {
      const pointers = values.map((value) =>
        isEngineValue(value)
          ? this.#engineCalls.write(value, engineValues.indexOf(value))
          : this.#writer.write(value as Data)
      );
      this.#mirrors?.countCall();
      this.#store.add(receiver.handle, python.call(this.#module, python.name(name), pointers));
      return receiver;
    });
  }

  /** Calls a function at the top level, unless its answer is known. */
  callFunction(globals: Globals, signature: Signature, values: readonly unknown[]): unknown {
    const call = () => this.call({ globals, handle: globals, engineValues: [] }, signature, values);
    const known = this.#knownAnswers.get(signature.name);
    const { onLine, onLog, probe } = this.#listeners;
    const isWatched = onLine !== undefined || onLog !== undefined || probe !== undefined;
    return known === undefined || isWatched ? call() : known.get(values[0], values[1], call);
  }

  /** Calls a method of an object, or a function at the top level. */
  call(receiver: Receiver, signature: Signature, values: readonly unknown[]): unknown {
    const python = this.#python;
    const { handle, globals, engineValues } = receiver;
    const { name, result, isAsync } = signature;
    // A node's handlers get copies that no check looks at again.
    const isNode = engineValues.length > 0 && typeof engineValues[0] === "object";
    const mirrors = isNode ? undefined : this.#mirrors;
    return this.#runAs(receiver, () => {
      const object = this.#store.load(handle);
      handle.pickled = undefined;
      // With frozen prototypes, `map` is much slower than a loop.
      const pointers: Pointer[] = [];
      for (let index = 0; index < values.length; index++) {
        const value = values[index] as Data;
        pointers.push(mirrors?.write(handle, value) ?? this.#writer.write(value));
      }
      this.#mirrors?.countCall();
      const self = handle === globals ? this.#module : object;
      const pointer = python.call(self, python.name(name), pointers);
      if (isAsync) python.run("refuse_unstarted", python.hold(pointer));
      const value = this.#readResult(handle, pointer, result);
      python.release(pointer);
      return value;
    });
  }

  readFields({ handle, engineValues }: Receiver): unknown {
    return this.meter.guard(() => this.#fieldsReader.read(this.#store.load(handle), engineValues));
  }

  readLabeledFields({ handle, engineValues }: Receiver): unknown {
    return this.meter.guard(() => {
      this.#labeledFieldsReader ??= new LabeledFieldsReader(this.#python, this.shapes);
      return this.#labeledFieldsReader.read(this.#store.load(handle), engineValues);
    });
  }

  listNoticed(hasFailed: boolean): ProgramWarning[] {
    return listNoticed(this.#python, this.meter, hasFailed);
  }

  /** @throws NotCopyableError */
  copy(receiver: Receiver): Receiver {
    const pickled = receiver.handle.pickled ??
      this.meter.guard(() => this.#store.pickle(receiver.handle));
    let { globals } = receiver;
    if (this.loaded.hasState) {
      globals = new Globals(globals.instance, globals.random);
      globals.pickled = this.meter.guard(() => this.#store.pickle(receiver.globals));
    }
    const handle = new Handle(globals.instance, receiver.handle.globals && globals);
    handle.pickled = pickled;
    return { globals, handle, engineValues: receiver.engineValues };
  }

  /** Returns all that an object's behavior depends on, which includes the variables outside of it. */
  readState({ handle, globals }: Receiver): unknown {
    if (this.loaded.hasState && !this.hasLargeVariables) return this.readVariables(globals, handle);
    return this.meter.guard(() => this.#stateReader.read(this.#store.load(handle), []));
  }

  /** Returns the variables outside of objects, and any objects that may share parts with them. */
  readVariables(globals: Globals, ...objects: Handle[]): unknown[] {
    const python = this.#python;
    if (!this.loaded.hasState || this.hasLargeVariables) return [];
    return this.meter.guard(() => {
      const pointers = [globals, ...objects].map((each) => python.hold(this.#store.load(each)));
      const list = python.run("list_variables", ...pointers);
      const variables = this.#stateReader.read(list, []) as unknown[];
      python.release(list);
      return variables;
    });
  }

  /** Makes the next call start as if another node had run before it. */
  uninstallGlobals(): void {
    this.#installedGlobals = undefined;
  }

  /** Runs Python with a receiver's variables, and with access to its context only. */
  #runAs<Result>(receiver: Receiver, body: () => Result): Result {
    const outerCaller = this.#caller;
    this.#caller = receiver;
    try {
      return this.meter.guard(() => {
        if (this.loaded.hasState) this.#installGlobals(receiver.globals);
        return this.#hooks === undefined ? body() : this.#hooks.watch(this.#listeners.probe, body);
      });
    } finally {
      this.#caller = outerCaller;
    }
  }

  /** Returns a function that copies an object for a probe. It keeps the object alive. */
  #createReader(pointer: Pointer): () => unknown {
    const engineValues = this.#caller?.engineValues ?? [];
    this.#python.hold(pointer);
    return () => this.meter.guard(() => this.#fieldsReader.read(pointer, engineValues));
  }

  #installGlobals(globals: Handle): void {
    const pointer = this.#store.load(globals);
    globals.pickled = undefined;
    if (globals === this.#installedGlobals) return;
    this.#python.run("install_globals", this.#python.hold(pointer));
    this.#installedGlobals = globals;
  }

  #readResult(handle: Handle, pointer: Pointer, { kind, name }: Use): unknown {
    if (kind === "none" || pointer === this.#python.none) return undefined;
    if (kind === "plain") return this.#reader.read(pointer, kind, name);
    return this.#mirrors === undefined
      ? this.#reader.read(pointer, "exact", name)
      : this.#mirrors.read(handle, pointer, name);
  }

  /** Gives Python the only four functions that lead out of it, apart from a probe's hooks. */
  #connect(): void {
    const python = this.#python;
    const callEngine = (values: readonly Pointer[]) =>
      this.#caller !== undefined
        ? this.#engineCalls.call(this.#caller, values)
        // The library passes only a place, and has its own answer outside of a handler.
        : values.length === 1
        ? python.none
        : python.raise("TypeError", "Only a handler can use the context");
    const listen = (name: string, listener: (values: readonly Pointer[]) => void) =>
      python.newFunction(name, (values) => {
        listener(values);
        return python.none;
      });
    python.run(
      "connect",
      python.newFunction("call_engine", callEngine),
      listen("on_raise", ([, , exception]) => python.stopAtLimit(exception)),
      listen("on_line", ([, line]) => this.#listeners.onLine?.(python.c.PyLong_AsDouble(line))),
      listen("on_print", ([text]) => this.#listeners.onLog?.(python.strings.read(text))),
    );
  }
}
