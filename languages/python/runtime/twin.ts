import type { Data } from "@/engine/types.ts";
import { encode } from "@/engine/world/encode.ts";
import { LimitExceededError } from "@/engine/world/guest.ts";
import type { ProgramListeners } from "../../language.ts";
import { LoadError } from "../../load_error.ts";
import { isPlace } from "./interpreter.ts";
import type { Signature } from "./load_program.ts";
import type { Handle } from "./object_store.ts";
import type { Globals, Receiver, RunningProgram } from "./running_program.ts";

/** The engine creates an object of a class, or calls a method or function. */
export type Step =
  & { readonly values: readonly unknown[] }
  & ({ readonly name: string } | { readonly receiver: Receiver; readonly signature: Signature });

/** A step as the node took it. */
interface Call {
  readonly step: Step;
  /** True if another node has run since this one's last call, which empties its caches. */
  readonly isSwitch: boolean;
  readonly requests: Request[];
  /** Returns its result again, or throws its error. */
  readonly finish: () => unknown;
}

/** A node's call of its context, its clock or its random numbers. */
interface Request {
  readonly text: string;
  /** The calls back into the node that the engine made before it answered. */
  readonly calls: Call[];
  readonly answer: () => Data;
}

const SILENT: ProgramListeners = {};
const PRINTING: ProgramListeners = { onLog() {} };

const REFUSAL = "A node behaves differently when it runs in an interpreter of its own, although " +
  "it gets the same input. So it uses data that another node, or the same node before a crash, " +
  "has left in the interpreter. Real processes share no memory: keep a node's data in its own " +
  "attributes, and pass it on only as the task describes.";

/** Repeats the calls of one node in a second interpreter, and compares what both do. */
export class Twin {
  readonly #program: RunningProgram;
  readonly #globals: Globals;
  /** The twin's objects, by the node's. */
  readonly #receivers = new Map<Handle, Receiver>();
  /** The lists to which the node's next call and next request belong. */
  #calls: Call[] = [];
  #requests: Request[] = [];
  #depth = 0;

  constructor(program: RunningProgram, original: Globals) {
    this.#program = program;
    this.#globals = program.createGlobals(original.instance, original.random);
    original.ask = (request, answer) =>
      this.#depth === 0 ? answer() : this.#recordRequest(encode(request), answer);
  }

  /** Runs a call of the node itself. */
  record<Result>(step: Step, isSwitch: boolean, body: () => Result): Result {
    const [calls, outerRequests] = [this.#calls, this.#requests];
    const requests: Request[] = this.#requests = [];
    this.#depth++;
    const finish = capture(body);
    this.#depth--;
    this.#requests = outerRequests;
    calls.push({ step, isSwitch, requests, finish });
    return finish();
  }

  /** Repeats the recorded calls, unless one is still running. Returns an error if one differs. */
  catchUp(isPrinting: boolean): LoadError | undefined {
    if (this.#depth > 0) return undefined;
    const [call] = this.#calls.splice(0);
    const { instance } = this.#globals;
    if (instance.isDisturbed) return undefined;
    try {
      this.#program.enter(isPrinting ? PRINTING : SILENT);
      // Entering may have pickled its objects.
      if (!instance.isDisturbed) this.#repeat(call);
      this.#program.leave();
      return undefined;
    } catch (error) {
      if (!(error instanceof LimitExceededError)) throw error;
      const { step } = call;
      const defined = "name" in step
        ? this.#program.loaded.constructors[step.name]
        : step.signature;
      const line = error.position?.line ?? defined.line;
      if (!isPlace(line)) return new LoadError(REFUSAL, undefined);
      return new LoadError(`Line ${line}: ${REFUSAL}`, { line });
    }
  }

  #recordRequest(text: string, body: () => Data): Data {
    const [requests, outerCalls] = [this.#requests, this.#calls];
    const calls: Call[] = this.#calls = [];
    const answer = capture(body);
    this.#calls = outerCalls;
    requests.push({ text, calls, answer });
    return answer();
  }

  /** @throws LimitExceededError if the twin differs. No `except` can catch that. */
  #repeat({ step, isSwitch, requests, finish }: Call): void {
    const outerAsk = this.#globals.ask;
    this.#globals.ask = (request) => {
      const recorded = requests.shift();
      if (recorded?.text !== encode(request)) stop();
      recorded.calls.forEach((call) => this.#repeat(call));
      return recorded.answer();
    };
    if (isSwitch) this.#program.uninstallGlobals();
    const result = capture(() => this.#take(step));
    this.#globals.ask = outerAsk;
    const { exceeded } = this.#program.meter;
    if (exceeded !== undefined) throw exceeded;
    const outcome = describeOutcome(step, result);
    if (requests.length > 0 || outcome !== describeOutcome(step, finish)) stop();
    if (outcome === CREATED) {
      this.#receivers.set((finish() as Receiver).handle, result() as Receiver);
    }
  }

  #take(step: Step): unknown {
    const globals = this.#globals;
    if ("name" in step) return this.#program.construct(globals, step.name, step.values);
    const receiver = this.#receivers.get(step.receiver.handle) ??
      { globals, handle: globals, engineValues: [] };
    return this.#program.call(receiver, step.signature, step.values);
  }
}

const CREATED = "created";

function describeOutcome(step: Step, finish: () => unknown): string {
  try {
    const result = finish();
    return "name" in step ? CREATED : `returned ${encode(result as Data)}`;
  } catch (error) {
    return `threw ${(error as Error).name}: ${(error as Error).message}`;
  }
}

/** Runs a function. Returns one that returns the same result, or throws the same error. */
function capture<Result>(body: () => Result): () => Result {
  try {
    const result = body();
    return () => result;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

function stop(): never {
  throw new LimitExceededError("output", REFUSAL);
}
