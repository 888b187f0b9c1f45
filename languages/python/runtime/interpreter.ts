import { OFFSET, type Pointer } from "./c_api.ts";
import { FUEL_PER_CALL, StopError, toError } from "./errors.ts";
import type { Image } from "./image/image_format.ts";
import { Machine } from "./machine.ts";
import { Strings } from "./strings.ts";

/** CPython's flag for a C function that gets its arguments as an array. */
const FAST_CALL = 0x80;
/** Maximum number of arguments that a host function reads. */
const ARGUMENTS_MAX = 8;
/** Room for the arguments of nested calls. Python's own limit of depth is reached long before. */
const STACK_BYTES = 65_536;
/** Maximum number of frames that are searched for a line of the program. */
const FRAMES_MAX = 2_000;
/** Bits of an int's tag: its number of 30-bit digits, and 0 if positive, 1 if zero, 2 if negative. */
const INT_TAG = { lengthShift: 3, signMask: 0b11 };
/** CPython has one immortal object for each int up to this one. */
const SHARED_INT_MAX = 256;

/** A function of the host. It gets borrowed references, and returns a new one, or 0 for an error. */
export type HostFunction = (values: readonly Pointer[]) => Pointer;

/** Calls Python's functions, and lets Python call the host's. */
export class Interpreter extends Machine {
  readonly strings = new Strings(this);
  readonly none = this.c._Py_NoneStruct.value;
  readonly true = this.c._Py_TrueStruct.value;
  readonly false = this.c._Py_FalseStruct.value;
  readonly intType = this.c.PyLong_Type.value;
  readonly #sharedInts: Int32Array;
  /** The module `inside/host.py`. */
  readonly #hostModule: Pointer;
  readonly #names = new Map<string, Pointer>();
  /** The exception that Python has raised last. */
  #exception = this.none;
  /** The work that the host may still do for the running call, in parts of copied values. */
  #hostFuel = 0;
  /** The free part of a stack with the arguments of the calls that are running. */
  #stackTop: Pointer;
  readonly #stackEnd: Pointer;

  constructor(image: Image) {
    super(image);
    this.refuel(FUEL_PER_CALL);
    this.#sharedInts = new Int32Array(SHARED_INT_MAX + 1).map((_, n) => this.c.PyLong_FromLong(n));
    this.#hostModule = this.c.PyImport_AddModule(this.newText("host"));
    this.#stackTop = this.c.malloc(STACK_BYTES);
    this.#stackEnd = this.#stackTop + STACK_BYTES;
  }

  refuel(amount: number): void {
    this.c.fuel.value = amount;
    this.#hostFuel = amount;
  }

  /** Takes fuel for work that the host does on the program's behalf. */
  charge(amount: number): void {
    if ((this.#hostFuel -= amount) < 0) throw new StopError("fuel");
  }

  /** Returns a borrowed reference to a string that is never released. */
  name(text: string): Pointer {
    let pointer = this.#names.get(text);
    if (pointer === undefined) this.#names.set(text, pointer = this.strings.write(text));
    return pointer;
  }

  typeOf(pointer: Pointer): Pointer {
    return this.words[(pointer + OFFSET.typeOfObject) >> 2];
  }

  /** Returns a new reference to an int of at most 32 bits. */
  newInt(value: number): Pointer {
    const isShared = value >= 0 && value <= SHARED_INT_MAX;
    return isShared ? this.#sharedInts[value] : this.c.PyLong_FromLong(value);
  }

  /** Returns undefined for anything but an int of at most 30 bits. */
  readSmallInt(pointer: Pointer): number | undefined {
    const tag = this.words[(pointer + OFFSET.tagOfInt) >> 2];
    if (this.typeOf(pointer) !== this.intType || tag >> INT_TAG.lengthShift > 1) return undefined;
    return Math.imul(1 - (tag & INT_TAG.signMask), this.words[(pointer + OFFSET.digitsOfInt) >> 2]);
  }

  /** Calls a method. Takes over the references to the arguments, and returns a new one. */
  call(self: Pointer, name: Pointer, values: readonly Pointer[]): Pointer {
    const { words } = this;
    const list = this.#stackTop;
    const top = list + 4 * (1 + values.length);
    if (top > this.#stackEnd) throw new StopError("depth");
    words[list >> 2] = self;
    for (let index = 0; index < values.length; index++) {
      words[(list >> 2) + 1 + index] = values[index];
    }
    this.#stackTop = top;
    const result = this.c.PyObject_VectorcallMethod(name, list, 1 + values.length, 0);
    this.#stackTop = list;
    for (let index = 0; index < values.length; index++) this.release(values[index]);
    return this.check(result);
  }

  /** Calls a function of `inside/host.py`, like `call`. */
  run(name: string, ...values: Pointer[]): Pointer {
    return this.call(this.#hostModule, this.name(name), values);
  }

  /** Calls a function of `inside/host.py` that returns a description as JSON. */
  ask<Answer>(name: string, ...values: Pointer[]): Answer {
    const text = this.run(name, ...values);
    const answer = JSON.parse(this.strings.read(text));
    this.release(text);
    return answer;
  }

  /** Returns the result of a C function, or throws the exception that its 0 stands for. */
  check(result: Pointer): Pointer {
    if (result !== 0) return result;
    const exception = this.c.PyErr_GetRaisedException();
    this.stopAtLimit(exception);
    const [name, message, isValueError, line, column] = this.ask<unknown[]>(
      "explain",
      this.hold(exception),
    );
    this.release(this.#exception);
    this.#exception = exception;
    throw toError({
      name: String(name),
      message: String(message),
      isValueError: isValueError === true,
      position: isPlace(line) ? { line, ...isPlace(column) && { column } } : undefined,
    });
  }

  /** Stops Python if an exception says that it has run out of memory or depth. */
  stopAtLimit(exception: Pointer): void {
    const type = this.typeOf(exception);
    const { PyExc_MemoryError, PyExc_RecursionError } = this.c;
    if (type === this.words[PyExc_MemoryError.value >> 2]) throw new StopError("memory");
    if (type === this.words[PyExc_RecursionError.value >> 2]) throw new StopError("depth");
  }

  /** Returns a new reference to a Python function that calls the host. */
  newFunction(name: string, f: HostFunction): Pointer {
    const code = this.addFunction((_module, list, count) => {
      const values: Pointer[] = [];
      for (let index = 0; index < Math.min(count, ARGUMENTS_MAX); index++) {
        values.push(this.words[(list >> 2) + index]);
      }
      return f(values);
    });
    const definition = [this.newText(name), code, FAST_CALL, 0];
    const pointer = this.c.malloc(4 * definition.length);
    this.words.set(definition, pointer >> 2);
    return this.c.PyCFunction_NewEx(pointer, 0, 0);
  }

  /** Raises an exception in a host function, which must return the result. */
  raise(type: "TypeError" | "ValueError", message: string): 0 {
    const text = this.strings.write(message);
    this.c.PyErr_SetObject(this.words[this.c[`PyExc_${type}`].value >> 2], text);
    this.release(text);
    return 0;
  }

  /** Raises the last exception again, in a host function that has called back into Python. */
  raiseAgain(): 0 {
    this.c.PyErr_SetRaisedException(this.hold(this.#exception));
    return 0;
  }

  /** Returns the line of the program at which Python was interrupted, if it can still be found. */
  findLine(): number | undefined {
    const { c } = this;
    try {
      this.refuel(FUEL_PER_CALL);
      let frame = c.PyEval_GetFrame();
      for (let depth = 0; frame !== 0 && depth < FRAMES_MAX; depth++) {
        const line = c.PyFrame_GetLineNumber(frame);
        if (isPlace(line) && this.#isProgramFrame(frame)) return line;
        frame = c.PyFrame_GetBack(frame);
      }
    } catch {
      // The interruption has left the interpreter in no state to answer.
    }
    return undefined;
  }

  #isProgramFrame(frame: Pointer): boolean {
    const code = this.c.PyObject_GetAttr(frame, this.name("f_code"));
    return this.strings.read(this.c.PyObject_GetAttr(code, this.name("co_filename"))) ===
      "program.py";
  }
}

/** Maximum line or column that a position may name. */
const PLACE_MAX = 100_000;

export function isPlace(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 1 && (value as number) <= PLACE_MAX;
}
