import { asset } from "fresh/runtime";
import { useEffect, useLayoutEffect, useMemo, useReducer, useRef, useState } from "preact/hooks";
import type { Output } from "@/engine/types.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { saveStopDone } from "../chapter/progress.ts";
import { download } from "../lazy/download.ts";
import { CallClient } from "../run/call_client.ts";
import { loadImage } from "../run/load_image.ts";
import { locateWorker } from "../run/locate_worker.ts";
import type { RuntimeFiles } from "../run/runtime.ts";
import { readLanguage, useLanguage } from "../use_language.ts";
import { findMistake } from "./find_mistake.ts";
import { loadExerciseCode } from "./load_exercise_code.ts";
import { createStarterProgram, LearnerProgram, type Program } from "./program.ts";
import { createFunctionCode, type LearnerCode, type WarmUp } from "./warm_up.ts";

/** Result of the last run. Text in backticks is code. */
export interface RunReport {
  readonly kind: "running" | "wrong" | "right" | "loaded";
  readonly text: string;
  /** The program's output in this run. */
  readonly output?: Output;
}

/** A warm-up with its state on the page. The object stays the same until one of its fields changes. */
export interface WarmUpState {
  readonly warmUp: WarmUp;
  readonly language: LanguageName;
  /** The code that drives the figure. Each run that loads replaces it. */
  readonly program: Program;
  /** The program's problem so far. Any later call of the figure can reveal one. */
  readonly problem: Program["problem"];
  /** True if `program` is the learner's function, and gets all examples right. */
  readonly isRight: boolean;
  readonly report: RunReport | undefined;
  /** Runs code at the learner's request. If it is right, it counts as their solution. */
  readonly runFunction: (source: string) => Promise<void>;
  /** Runs code that was stored earlier. */
  readonly restoreFunction: (source: string) => Promise<void>;
  readonly runExercise: () => Promise<void>;
}

/** Runs the learner's code for a figure, and renders the figure again when results arrive. */
export function useWarmUp(warmUp: WarmUp): WarmUpState {
  const [language] = useLanguage();
  const starter = useMemo(
    () => ({ program: createStarterProgram(warmUp, language), isRight: false }),
    [warmUp, language],
  );
  const [running, setRunning] = useState(starter);
  const [report, setReport] = useState<RunReport>();
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const { program } = running;
  useLayoutEffect(() => program.subscribe(() => redraw(undefined)), [program]);
  useEffect(() => () => program.close(), [program]);
  const lastRunNumber = useRef(0);
  // The editor now shows other code, so the last run no longer belongs to it.
  useLayoutEffect(() => {
    lastRunNumber.current++;
    setReport(undefined);
    setRunning(starter);
  }, [starter]);

  const { problem } = program;
  const state = useMemo((): WarmUpState => {
    const run = async (start: () => Promise<StartedRun>, onRight?: () => void) => {
      const runNumber = ++lastRunNumber.current;
      setReport({ kind: "running", text: "Running…" });
      const { program, report } = await start().catch(({ message }: Error): StartedRun => ({
        report: { kind: "wrong", text: message },
      }));
      if (runNumber !== lastRunNumber.current) return program?.close();
      setReport({ ...report, output: program?.printed.output });
      // The figure keeps its program if the new one cannot run at all.
      if (program === undefined || program.fatalProblem !== undefined) return program?.close();
      setRunning({ program, isRight: report.kind === "right" });
      if (report.kind === "right") onRight?.();
    };
    const start = (source: string) =>
      startFunction(warmUp, createFunctionCode(warmUp, language, source));
    const markDone = () => saveStopDone(`warm-up/${warmUp.name}`);
    return {
      warmUp,
      language,
      ...running,
      problem,
      report,
      runFunction: (source) => run(() => start(source), markDone),
      restoreFunction: (source) => run(() => start(source)),
      runExercise: () => run(() => startExercise(warmUp, language)),
    };
  }, [warmUp, language, running, problem, report]);
  useExerciseLink(warmUp, language, state.runExercise);
  return state;
}

/** Runs the exercise's program when the learner follows the link that a pass offers. */
function useExerciseLink(
  { name, exercise }: WarmUp,
  language: LanguageName,
  run: () => void,
): void {
  useEffect(() => {
    // The first rendering has the default language, and a change of language would end the run.
    if (exercise === undefined || language !== readLanguage()) return;
    const runIfLinked = () => {
      if (location.hash !== `#warm-up-${name}-exercise`) return;
      // With another address, the link works a second time.
      history.replaceState(history.state, "", `#warm-up-${name}`);
      run();
    };
    runIfLinked();
    addEventListener("hashchange", runIfLinked);
    return () => removeEventListener("hashchange", runIfLinked);
  }, [language]);
}

interface StartedRun {
  readonly program?: LearnerProgram;
  readonly report: RunReport;
}

async function startFunction(warmUp: WarmUp, code: LearnerCode): Promise<StartedRun> {
  const program = await createProgram("function", code);
  const mistake = await findMistake(warmUp, program);
  return mistake === undefined
    ? { program, report: { kind: "right", text: warmUp.whatToTry } }
    : { program, report: { kind: "wrong", text: mistake } };
}

async function startExercise({ exercise }: WarmUp, language: LanguageName): Promise<StartedRun> {
  const { programName, whatToTry } = exercise!;
  const program = await createProgram("exercise", await loadExerciseCode(exercise!, language));
  await program.load();
  const { fatalProblem } = program;
  return fatalProblem === undefined
    ? { program, report: { kind: "loaded", text: whatToTry } }
    : { program, report: { kind: "wrong", text: `In your ${programName}: ${fatalProblem}` } };
}

async function createProgram(
  kind: LearnerProgram["kind"],
  code: LearnerCode,
): Promise<LearnerProgram> {
  const { language, api } = code;
  const url = asset(locateWorker("calls", language.name));
  const [image] = await Promise.all([loadImage(language.name), download(url)]);
  const client = new CallClient(() => {
    const worker = new Worker(url);
    if (image !== undefined) worker.postMessage({ image, api } satisfies RuntimeFiles);
    return worker;
  });
  return new LearnerProgram(kind, code, client);
}
