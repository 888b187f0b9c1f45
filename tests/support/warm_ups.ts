import assert from "node:assert/strict";
import { createCallAnswerer } from "@/islands/run/answer_calls.ts";
import { findMistake } from "@/islands/warm_ups/find_mistake.ts";
import { LearnerProgram, type Program } from "@/islands/warm_ups/program.ts";
import { ProgramPlayback } from "@/islands/warm_ups/program_playback.ts";
import { createFunctionCode, type LearnerCode, type WarmUp } from "@/islands/warm_ups/warm_up.ts";
import { locateImage } from "@/languages/images.ts";
import { LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { openPython } from "@/languages/python/runtime/open_python.ts";
import { Simulation, type SimulationSetup } from "@/lib/scene/simulation.ts";
import { openTypeScript } from "@/sandbox/inner/create_guest.ts";

const createPythonGuest = openPython(await Deno.readFile(await locateImage(".", PYTHON)));

/** Loads code into the sandbox, without a worker. */
export function loadCode(code: LearnerCode, kind: LearnerProgram["kind"]): LearnerProgram {
  const { language, api } = code;
  const createGuest = language === PYTHON ? createPythonGuest : openTypeScript();
  const answerCalls = createCallAnswerer({
    language,
    api,
    createGuest: (program) => createGuest({ ...program, api }),
  });
  return new LearnerProgram(kind, code, {
    ask: (request) => Promise.resolve(structuredClone(answerCalls(structuredClone(request)))),
    close: () => {},
  });
}

/** Loads a text in TypeScript as a warm-up's function, or as the program of its exercise. */
export function loadProgram(
  warmUp: WarmUp,
  source: string,
  kind: LearnerProgram["kind"] = "function",
): LearnerProgram {
  const code = createFunctionCode(warmUp, "typescript", source);
  const { exports } = kind === "exercise" ? warmUp.exercise! : code;
  return loadCode({ ...code, exports }, kind);
}

/** Loads the solution of a warm-up's exercise in Python. */
export async function loadPythonSolution({ exercise }: WarmUp): Promise<LearnerProgram> {
  const paths = locateFiles(exercise!.slug, PYTHON);
  const source = await Deno.readTextFile(paths.solution);
  const api = await Deno.readTextFile(paths.api);
  return loadCode({ source, exports: exercise!.exports, language: PYTHON, api }, "exercise");
}

/**
 * Checks in each language that the solution is right, the starter is wrong, and `runStarter` agrees
 * with it.
 */
export async function assertWarmUpWorks(warmUp: WarmUp): Promise<void> {
  for (const { name } of LANGUAGES) {
    const load = (source: string) => loadCode(createFunctionCode(warmUp, name, source), "function");
    assert.equal(await findMistake(warmUp, load(warmUp.code[name].solution)), undefined);
    const starter = load(warmUp.code[name].starter);
    assert.match(await findMistake(warmUp, starter) ?? "", /but it should return/);
    for (const { args } of warmUp.examples) {
      const outcome = await starter.ask(warmUp.function, args);
      assert.deepEqual(outcome, { result: warmUp.runStarter(...args) });
    }
  }
}

/** Starts a scene's simulation. `playTo` advances it, and waits for the program when necessary. */
export function playWithProgram(
  program: Program,
  createSetup: (program: Program) => SimulationSetup,
): { readonly simulation: Simulation; readonly playTo: (timeMs: number) => Promise<void> } {
  const playback = new ProgramPlayback(program);
  const { knownUntilMs } = playback;
  const simulation = new Simulation({ ...createSetup(program), knownUntilMs });
  playback.simulation = simulation;
  program.subscribe(() => playback.replay());
  const waitForResults = () =>
    new Promise<void>((resolve) => {
      const unsubscribe = program.subscribe(() => {
        unsubscribe();
        resolve();
      });
    });
  const playTo = async (timeMs: number) => {
    while (program.isWaiting || simulation.nowMs < timeMs) {
      if (program.isWaiting) await waitForResults();
      else simulation.advanceTo(Math.min(timeMs, simulation.nowMs + 10));
    }
  };
  return { simulation, playTo };
}
