import { hashText } from "@/engine/world/hash_text.ts";
import { Random } from "@/engine/world/random.ts";
import type { Program, ProgramListeners } from "../../language.ts";
import type { LoadError } from "../../load_error.ts";
import type { Image } from "./image/image_format.ts";
import type { Signature } from "./load_program.ts";
import type { Instance } from "./object_store.ts";
import { type Globals, type Receiver, RunningProgram, type Start } from "./running_program.ts";
import { type Step, Twin } from "./twin.ts";

/** Number of nodes that get no twin, so that a single run starts no second interpreter. */
const UNCHECKED_COUNT = 8;
/** Share of the nodes that get a twin in a long grading. Early nodes get one more often. */
const SHARE_MIN = 1 / 20;

/**
 * A program that is refused if its nodes pass data to each other inside their interpreter.
 *
 * Python has too many ways to do so to close them all, and an interpreter for each node would be too
 * slow. So a random sample of the nodes get a twin in a second interpreter, which lacks what other
 * nodes and earlier starts have left behind. A node that uses such data differs from its twin.
 */
export class CheckedProgram extends RunningProgram {
  readonly #startSecond: () => RunningProgram;
  /** Its seed is the source's hash, so that a verdict repeats. */
  readonly #random: Random;
  readonly #twins = new WeakMap<Globals, Twin>();
  #second: RunningProgram | undefined;
  #nodeCount = 0;
  #lastGlobals: Globals | undefined;
  #isPrinting = false;
  #refusal: LoadError | undefined;

  constructor(image: Image, program: Program, start: Start) {
    super(image, program, start);
    this.#startSecond = () => new RunningProgram(image, program, { isForTwins: true });
    this.#random = new Random(hashText(program.source));
  }

  override createGlobals(instance: Instance, random: () => number): Globals {
    const globals = super.createGlobals(instance, random);
    const share = Math.max(SHARE_MIN, 1 / Math.sqrt(++this.#nodeCount));
    if (this.#nodeCount > UNCHECKED_COUNT && this.#random.chance(share)) {
      this.#second ??= this.#startSecond();
      this.#twins.set(globals, new Twin(this.#second, globals));
    }
    return globals;
  }

  /** @throws LoadError if the program is refused. */
  override enter(listeners: ProgramListeners): void {
    if (this.#refusal !== undefined) throw this.#refusal;
    this.#isPrinting = listeners.onLog !== undefined;
    super.enter(listeners);
  }

  /** @throws LoadError if the program is refused, LimitExceededError */
  override leave(): void {
    super.leave();
    if (this.#refusal !== undefined) throw this.#refusal;
  }

  override construct(globals: Globals, name: string, values: readonly unknown[]): Receiver {
    return this.#check(globals, { name, values }, () => super.construct(globals, name, values));
  }

  override call(receiver: Receiver, signature: Signature, values: readonly unknown[]): unknown {
    const call = () => super.call(receiver, signature, values);
    return this.#check(receiver.globals, { receiver, signature, values }, call);
  }

  override copy(receiver: Receiver): Receiver {
    receiver.globals.instance.isDisturbed = true;
    return super.copy(receiver);
  }

  #check<Result>(globals: Globals, step: Step, body: () => Result): Result {
    const isSwitch = globals !== this.#lastGlobals;
    this.#lastGlobals = globals;
    const twin = this.#twins.get(globals);
    if (twin === undefined || globals.instance.isDisturbed) return body();
    try {
      return twin.record(step, isSwitch, body);
    } finally {
      if (this.meter.exceeded === undefined) this.#refusal ??= twin.catchUp(this.#isPrinting);
    }
  }
}
