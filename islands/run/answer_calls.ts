import { OutputBuffer } from "@/engine/counterexamples/output_buffer.ts";
import type { Data } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import { formatData } from "@/engine/world/format_data.ts";
import { type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import { PythonNotation } from "@/languages/python/notation.ts";
import type {
  Call,
  CallOutcome,
  CallsAnswer,
  CallsRequest,
  ProgramCall,
  ProgramSource,
} from "./call_protocol.ts";
import { formatCall, type Notation, translateText } from "./format_call.ts";
import type { Runtime } from "./runtime.ts";
import { toErrorOutcome } from "./to_error_outcome.ts";

/** Maximum size of a result, in characters of its text. */
const RESULT_LENGTH_MAX = 2_000;

type Callable = ((...args: Data[]) => unknown) & (new (...args: Data[]) => unknown);

/** A call has no result. The message is for the learner. */
class CallError extends Error {}

interface LoadedProgram extends Notation {
  readonly guest: Guest;
  /** Records what the program prints in `run`. Repeating earlier calls must print nothing. */
  listen<Result>(run: () => Result): Result;
}

/** Returns a function that runs calls of a learner's program in the sandbox. Only for workers. */
export function createCallAnswerer(runtime: Runtime): (request: CallsRequest) => CallsAnswer {
  let lastGuest: Guest | undefined;
  let buffer = new OutputBuffer();
  let isListening = false;
  const onLog = (...values: unknown[]) => isListening && buffer.add(values);
  const listen = <Result>(run: () => Result): Result => {
    isListening = true;
    try {
      return run();
    } finally {
      isListening = false;
    }
  };
  const load = (program: ProgramSource): Guest => {
    const guest = runtime.createGuest(program, { onLog });
    guest.instantiate();
    return guest;
  };
  const answer = ({ source, exports, calls }: CallsRequest): CallsAnswer => {
    try {
      const guest = lastGuest?.source === source
        ? lastGuest
        : listen(() => load({ source, exports }));
      lastGuest = guest;
      const classes = guest.notation instanceof PythonNotation ? guest.notation.classes : undefined;
      const program = { ...runtime, classes, guest, listen };
      return { outcomes: calls.map((call) => answerCall(program, call)) };
    } catch (error) {
      return { problem: toErrorOutcome(error).reason };
    }
  };
  return (request) => {
    buffer = new OutputBuffer();
    const result = answer(request);
    const printed = buffer.output?.lines.map(({ text }) => text);
    return { ...result, ...printed && { printed } };
  };
}

function answerCall(program: LoadedProgram, call: ProgramCall): CallOutcome {
  try {
    const result = runFromStart(program, call);
    if (formatData(result).length <= RESULT_LENGTH_MAX) return { result };
    const problem = `${formatCall(call, program)} returned too much. ` +
      `A result may have up to ${RESULT_LENGTH_MAX} characters.`;
    return { problem };
  } catch (error) {
    if (error instanceof CallError) return { problem: error.message };
    throw error;
  }
}

/** Evaluates the program again, so that a result depends on nothing but the call. */
function runFromStart(program: LoadedProgram, call: ProgramCall): Data {
  const exports = program.guest.instantiate() as Record<string, Callable>;
  const callOn = (target: unknown, { name }: Call) => (args: Data[]) => {
    const method = (target as Record<string, unknown>)[name];
    if (typeof method !== "function") throw new TypeError(`${name} is not a function`);
    return Reflect.apply(method, target, args);
  };
  let target: unknown = exports;
  if (call.instance !== undefined) {
    const { construction, history } = call.instance;
    target = runMetered(program, construction, (args) => new exports[construction.name](...args));
    for (const earlierCall of history) {
      runMetered(program, earlierCall, callOn(target, earlierCall));
    }
  }
  const run = (args: Data[]) => copyData(callOn(target, call)(args), "the result");
  return program.listen(() => runMetered(program, call, run));
}

/** Runs one call with fuel, and checks that it leaves its arguments alone. */
function runMetered<Result>(
  program: LoadedProgram,
  call: Call,
  run: (args: Data[]) => Result,
): Result {
  const { guest } = program;
  const args = copyData(call.args) as Data[];
  let ending: { result: Result; argsText: string } | { thrown: unknown };
  try {
    guest.enter();
    try {
      const result = run(args);
      // Copying can run the program's getters, so it needs fuel, too. Each argument is copied by
      // itself, since only then does `copyData` look for its original in another language.
      ending = { result, argsText: formatData(args.map((arg) => copyData(arg, "an argument"))) };
    } catch (thrown) {
      ending = { thrown };
    }
    guest.leave("thrown" in ending ? ending.thrown : undefined);
    if ("thrown" in ending) {
      const verb = translateText("threw", program);
      throw new CallError(`${formatCall(call, program)} ${verb} ${guest.explain(ending.thrown)}.`);
    }
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error;
    throw new CallError(`${formatCall(call, program)} ${describeLimit(error)}`);
  }
  if (ending.argsText === formatData(call.args)) return ending.result;
  throw new CallError(
    `${formatCall(call, program)} changed an argument. Change a copy of it instead.`,
  );
}

function describeLimit({ limit, position, message }: LimitExceededError): string {
  if (limit !== "fuel") return `was stopped. ${message}`;
  const where = position === undefined ? "" : ` in line ${position.line}`;
  return `ran too long and was stopped${where}. Look for a loop that never ends.`;
}
