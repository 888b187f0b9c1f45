import type { Data } from "@/engine/types.ts";
import { encode } from "@/engine/world/encode.ts";
import { mirrors } from "@/engine/world/foreign.ts";
import type { Pointer } from "./c_api.ts";
import type { DataReader } from "./data_reader.ts";
import type { DataWriter } from "./data_writer.ts";
import { NotDataError } from "./errors.ts";
import type { FuelMeter } from "./fuel_meter.ts";
import type { Interpreter } from "./interpreter.ts";
import type { Handle, Instance } from "./object_store.ts";

/** Number of arguments and results of an object that stay connected after a handler has ended. */
const LASTING_MIRRORS_MAX = 4;
/** Maximum size of such a value. Larger ones occur only in checks that make all calls at once. */
const LASTING_PARTS_MAX = 64;

/** Number of unchangeable arguments that are kept for their next use. */
const FROZEN_COUNT_MAX = 1_024;

/**
 * The owners of mirrors, by their key. A copy may be a grader's constant, which must not keep the
 * interpreter of a finished run in memory.
 */
const owners = new Map<symbol, Mirrors>();

/** A copy in the engine, with its original in Python. */
export class Mirror {
  /** True after `release`. The copy is then plain data again. */
  isReleased = false;
  #latest: Data;
  #callCount: number;

  constructor(
    readonly ownerKey: symbol,
    readonly pointer: Pointer,
    readonly copy: object,
    readonly partCount: number,
    readonly instance: Instance,
    callCount: number,
  ) {
    this.#latest = copy as Data;
    this.#callCount = callCount;
  }

  read(): Data {
    const owner = this.isReleased ? undefined : owners.get(this.ownerKey);
    if (owner === undefined) return this.copy as Data;
    if (this.#callCount !== owner.callCount) {
      this.#latest = owner.readAgain(this);
      this.#callCount = owner.callCount;
    }
    return this.#latest;
  }

  release(python: Interpreter): void {
    this.isReleased = true;
    python.release(this.pointer);
  }
}

/**
 * Connects arguments and results to their originals in Python. Copying would hide the mistakes that
 * some checks look for: a `merge` that changes its argument, or two replicas that share a dict. So a
 * result that is passed on is the same object in Python, and `copyData` sees what became of it.
 */
export class Mirrors {
  /** Number of calls into the program so far. Any of them may have changed an original. */
  callCount = 0;
  readonly #key = Symbol();
  readonly #meter: FuelMeter;
  readonly #reader: DataReader;
  readonly #writer: DataWriter;
  readonly #handlesWithNewMirrors: Handle[] = [];
  /** Arguments that Python cannot change. Checks compare each timestamp with many others. */
  readonly #frozen = new Map<object, Pointer>();

  constructor(
    readonly python: Interpreter,
    meter: FuelMeter,
    reader: DataReader,
    writer: DataWriter,
  ) {
    this.#meter = meter;
    this.#reader = reader;
    this.#writer = writer;
    owners.clear();
  }

  countCall(): void {
    this.callCount++;
  }

  /** Returns a new reference to an argument for a method of `handle`. */
  write(handle: Handle, value: Data): Pointer {
    const writer = this.#writer;
    if (typeof value !== "object" || value === null) return writer.write(value);
    const frozen = this.#frozen.get(value);
    if (frozen !== undefined) {
      handle.instance.isDisturbed = true;
      return this.python.hold(frozen);
    }
    const known = mirrors.get(value);
    if (known instanceof Mirror && known.ownerKey === this.#key && !known.isReleased) {
      handle.instance.isDisturbed = known.instance.isDisturbed = true;
      return this.python.hold(known.pointer);
    }
    const { mutableCount, partCount } = writer;
    const pointer = writer.write(value);
    if (writer.mutableCount > mutableCount) {
      this.#add(handle, pointer, value, writer.partCount - partCount);
    } else if (writer.partCount - partCount <= LASTING_PARTS_MAX) this.#keepFrozen(value, pointer);
    return pointer;
  }

  /** Copies a result of a method of `handle`. */
  read(handle: Handle, pointer: Pointer, name: string): Data {
    const reader = this.#reader;
    const { mutableCount, partCount } = reader;
    const value = reader.read(pointer, "exact", name);
    if (reader.mutableCount > mutableCount) {
      this.#add(handle, pointer, value as object, reader.partCount - partCount);
    }
    return value;
  }

  /** Returns the mirror's own copy if the original has not changed. */
  readAgain({ pointer, copy }: Mirror): Data {
    return this.#meter.guard(() => {
      const current = this.#readOrExplain(pointer);
      if (isIdentical(current, copy)) return copy as Data;
      const currentText = encode(current);
      if (currentText === encode(copy as Data)) return copy as Data;
      // The way into Python alone can change the order of a set.
      const unchanged = this.#writer.write(copy as Data);
      const unchangedText = encode(this.#readOrExplain(unchanged));
      this.python.release(unchanged);
      return currentText === unchangedText ? copy as Data : current;
    });
  }

  /** No call of the program is running, so an original that has stopped being data is only a change. */
  #readOrExplain(pointer: Pointer): Data {
    try {
      return this.#reader.read(pointer, "exact", "value");
    } catch (error) {
      if (error instanceof NotDataError) return error.message;
      throw error;
    }
  }

  /** Ends a handler or a check: keeps only the last few mirrors of each object. */
  releaseOld(): void {
    if (this.#handlesWithNewMirrors.length === 0) return;
    this.#meter.guard(() => {
      for (const handle of this.#handlesWithNewMirrors) {
        const firstKept = handle.mirrors.length - LASTING_MIRRORS_MAX;
        handle.mirrors = handle.mirrors.filter((mirror, index) => {
          const isKept = index >= firstKept && mirror.partCount <= LASTING_PARTS_MAX;
          if (!isKept) mirror.release(this.python);
          return isKept;
        });
      }
    });
    this.#handlesWithNewMirrors.length = 0;
  }

  #keepFrozen(value: object, pointer: Pointer): void {
    if (this.#frozen.size >= FROZEN_COUNT_MAX) {
      this.#frozen.forEach((kept) => this.python.release(kept));
      this.#frozen.clear();
    }
    this.#frozen.set(value, this.python.hold(pointer));
  }

  #add(handle: Handle, pointer: Pointer, copy: object, partCount: number): void {
    const held = this.python.hold(pointer);
    const mirror = new Mirror(this.#key, held, copy, partCount, handle.instance, this.callCount);
    if (!owners.has(this.#key)) owners.set(this.#key, this);
    mirrors.set(copy, mirror);
    handle.mirrors.push(mirror);
    if (this.#handlesWithNewMirrors.at(-1) !== handle) this.#handlesWithNewMirrors.push(handle);
  }
}

/** Returns true for equal dicts of numbers and strings, the most common originals, without `encode`. */
function isIdentical(one: unknown, other: unknown): boolean {
  if (!(one instanceof Map && other instanceof Map) || one.size !== other.size) return false;
  const keys = other.keys();
  let isSame = true;
  one.forEach((value, key) => {
    isSame &&= key === keys.next().value && Object.is(value, other.get(key));
  });
  return isSame;
}
