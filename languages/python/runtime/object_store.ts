import { NotCopyableError } from "@/engine/schedulers/search/graph.ts";
import type { Pointer } from "./c_api.ts";
import { findException } from "./errors.ts";
import type { Interpreter } from "./interpreter.ts";
import { describeException } from "./load_program.ts";
import { MEMORY_BYTES_MAX } from "./machine.ts";
import type { Mirror } from "./mirrors.ts";

/** Number of new objects after which the idle ones leave Python's memory. Many jobs end sooner. */
export const NEW_OBJECTS_MAX = 4_000;
/** Fuel after which the same happens. */
const FUEL_BETWEEN_SWEEPS = 12_000_000;
/** Size above which it also happens whenever the memory has grown. */
const CROWDED_BYTES = MEMORY_BYTES_MAX / 2;
/** Number of objects that are pickled together, which is much faster than one by one. */
const BATCH_SIZE = 25;

export interface Instance {
  /** True once the engine has said that it will use none of its objects again. */
  isDiscarded: boolean;
  /**
   * True once one of its objects was pickled, or passed on without a copy. That changes what `is`
   * says and the order of sets, so a `Twin` could differ although nothing is wrong.
   */
  isDisturbed?: boolean;
}

/** An object of Python that the engine refers to. */
export class Handle {
  /** 0 while the object is only pickled. */
  pointer: Pointer = 0;
  /** The pickled object, unless it may have changed since. */
  pickled: Pickled | undefined;
  /** Its last arguments and results. */
  mirrors: Mirror[] = [];
  /** True if it was used since the last sweep. */
  isRecent = true;
  /** True if it must stay in Python's memory, since it or an object that uses it cannot be pickled. */
  isPinned = false;
  /** Why it has left Python's memory without being pickled. */
  loss: string | undefined;

  /**
   * @param instance the result of `Guest.instantiate` that it belongs to.
   * @param globals the variables that the object may share parts with, if there are any.
   */
  constructor(readonly instance: Instance, readonly globals?: Handle) {}
}

/** A pickled list of objects, and a place in it. */
export interface Pickled {
  readonly bytes: Uint8Array;
  readonly index: number;
  /** True if some parts are places in the list of its `globals`. */
  readonly refersToGlobals: boolean;
}

/**
 * Keeps Python's memory small. The engine seldom says that it has dropped an object, and a
 * FinalizationRegistry does not run during a suite. So idle objects are pickled into their handles,
 * where JavaScript's garbage collector finds them. The few that are used again are loaded again.
 */
export class ObjectStore {
  readonly #python: Interpreter;
  #loaded: Handle[] = [];
  /** Idle objects that cannot be pickled, oldest first. */
  #pinned: Handle[] = [];
  #newCount = 0;
  #fuelAtLastSweep = 0;
  #bytesAtLastSweep = 0;

  constructor(python: Interpreter) {
    this.#python = python;
  }

  /** Takes over a reference. */
  add(handle: Handle, pointer: Pointer): void {
    handle.pointer = pointer;
    this.#loaded.push(handle);
    this.#newCount++;
  }

  /** Returns a borrowed reference to an object. */
  load(handle: Handle): Pointer {
    handle.isRecent = true;
    const python = this.#python;
    const globals = handle.globals === undefined ? python.none : this.load(handle.globals);
    if (handle.pointer !== 0) return handle.pointer;
    if (handle.pickled === undefined) throw new CopyLostError(handle.loss);
    const { bytes, index, refersToGlobals } = handle.pickled;
    const buffer = python.check(python.c.PyBytes_FromStringAndSize(0, bytes.length));
    const start = python.c.PyBytes_AsString(buffer);
    python.bytes.set(bytes, start);
    const place = python.newInt(index);
    const shared = refersToGlobals ? python.hold(globals) : python.none;
    try {
      this.add(handle, python.run("unpickle", buffer, place, shared));
    } catch (error) {
      if (findException(error) === undefined) throw error;
      throw new CopyLostError(`its copy of an object does not load: ${describeException(error)}`);
    }
    return handle.pointer;
  }

  /** @throws NotCopyableError if the object contains something like a generator. */
  pickle(handle: Handle): Pickled {
    if (handle.pickled === undefined) {
      this.load(handle);
      if (!this.#pickleAll([handle])) throw new NotCopyableError(this.#explainFailure(handle));
    }
    return handle.pickled!;
  }

  isSweepDue(usedFuel: number): boolean {
    return this.#newCount >= NEW_OBJECTS_MAX || this.#isCrowded() ||
      usedFuel - this.#fuelAtLastSweep >= FUEL_BETWEEN_SWEEPS;
  }

  /** Unloads the objects that were not used since the last sweep, unless they are to be kept. */
  sweep(usedFuel: number, isKept: (handle: Handle) => boolean): void {
    const isIdle = (handle: Handle) =>
      (!handle.isRecent || handle.instance.isDiscarded) && !isKept(handle);
    const idle = this.#loaded.filter(isIdle);
    this.#loaded = this.#loaded.filter((handle) => !isIdle(handle));
    // Pickling an object may add to its globals, so these come last.
    this.#unload(idle.filter(({ globals }) => globals !== undefined));
    this.#unload(idle.filter(({ globals }) => globals === undefined));
    if (this.#isCrowded()) this.#dropOldPinned();
    for (const handle of this.#loaded) handle.isRecent = false;
    this.#python.run("collect_garbage");
    this.#newCount = 0;
    this.#fuelAtLastSweep = usedFuel;
    this.#bytesAtLastSweep = this.#python.bytes.length;
  }

  #isCrowded(): boolean {
    return this.#python.bytes.length > Math.max(CROWDED_BYTES, this.#bytesAtLastSweep);
  }

  #unload(handles: readonly Handle[]): void {
    const changed = handles.filter(({ pickled, isPinned, instance }) =>
      pickled === undefined && !isPinned && !instance.isDiscarded
    );
    for (let start = 0; start < changed.length; start += BATCH_SIZE) {
      const batch = changed.slice(start, start + BATCH_SIZE);
      if (!this.#pickleAll(batch)) batch.forEach((handle) => this.#pickleAll([handle]));
    }
    for (const handle of handles) {
      handle.instance.isDisturbed = true;
      for (const mirror of handle.mirrors.splice(0)) mirror.release(this.#python);
      if ((handle.pickled === undefined || handle.isPinned) && !handle.instance.isDiscarded) {
        if (handle.globals !== undefined) handle.globals.isPinned = true;
        this.#pinned.push(handle);
      } else {
        this.#python.release(handle.pointer);
        handle.pointer = 0;
      }
    }
  }

  /** Frees the older half of the objects that cannot be pickled. Their runs are probably over. */
  #dropOldPinned(): void {
    const old = this.#pinned.splice(0, this.#pinned.length >> 1);
    // Explaining takes long, and most objects of a program fail for one reason.
    const loss = old.length > 0 ? `its memory is full, and ${this.#explainFailure(old[0])}` : "";
    for (const handle of old) {
      if (handle.isRecent) {
        this.#loaded.push(handle);
        continue;
      }
      this.#python.release(handle.pointer);
      handle.pointer = 0;
      handle.loss = loss;
    }
  }

  #explainFailure({ pointer }: Handle): string {
    return String(this.#python.ask("explain_pickling", this.#python.hold(pointer)));
  }

  /** Pickles handles together. Either all of them have globals, or none does. */
  #pickleAll(handles: readonly Handle[]): boolean {
    const python = this.#python;
    const objects = handles.map(({ pointer }) => python.hold(pointer));
    const { globals } = handles[0];
    let buffer = globals === undefined ? python.run("pickle_all", ...objects) : python.run(
      "pickle_apart",
      ...objects,
      ...handles.map((handle) => python.hold(handle.globals!.pointer)),
    );
    const refersToGlobals = buffer === python.none && globals !== undefined && handles.length === 1;
    if (refersToGlobals) {
      const pointers = [handles[0].pointer, globals.pointer];
      buffer = python.run("pickle_sharing", ...pointers.map((each) => python.hold(each)));
      globals.pickled = undefined;
    }
    if (buffer === python.none) return false;
    const start = python.check(python.c.PyBytes_AsString(buffer));
    const bytes = python.bytes.slice(start, start + python.c.PyBytes_Size(buffer));
    python.release(buffer);
    handles.forEach((handle, index) => handle.pickled = { bytes, index, refersToGlobals });
    return true;
  }
}

/** Stops the program as a limit does. It is neither an exception of the program nor a failed check. */
class CopyLostError extends Error {
  constructor(reason = "") {
    super(`the simulator cannot go on, since ${reason.replace(/\.$/, "")}`);
  }
}
