import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { SourcePosition } from "@/engine/types.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import type { Definition } from "../language/protocol.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { useCarry } from "./use_carry.ts";
import { useCodeDisplay } from "./use_code_display.ts";
import { useLatestWork } from "./use_latest_work.ts";
import { type ProgramEditor, useProgram } from "./use_program.ts";
import { useRunResult } from "./use_run_result.ts";
import { useShortcuts } from "./use_shortcuts.ts";
import { type LearnerStages, useStages } from "./use_stages.ts";
import { useWorkInLanguage, type WorkInLanguage } from "./use_work_in_language.ts";

/** What the state of a workspace needs from its panes and its frame. */
export interface WorkspaceLayout {
  /** Brings a part into view. */
  open(part: "task" | "hints" | "code" | "result"): void;
  /** Restores a maximized pane, or else returns to the text. */
  escape(): void;
  /** False while the learner is only reading. The type checker and the workers wait until then. */
  readonly isInUse: boolean;
  /** The element in which shortcuts work. Default: the whole page. */
  readonly keyScope?: RefObject<HTMLElement | null>;
}

/** The file that the code pane shows. */
export interface OpenFile {
  /** "submitted" is the program of an earlier attempt, while its run is shown. */
  readonly name: "program" | "api" | "submitted";
  /** The part of the API file to show. Default: its beginning. */
  readonly definition?: Definition;
}

export type Workspace = ReturnType<typeof useWorkspace>;

/** State of a workspace: the program, and the result of the last Run or Submit. */
export function useWorkspace(exercise: ExerciseWork, layout: WorkspaceLayout) {
  const work = useWorkInLanguage(exercise);
  const { language, files } = work;
  const edition = { slug: exercise.slug, language, files };
  const [file, openFile] = useState<OpenFile>({ name: "program" });
  useEffect(() => openFile(({ name }) => ({ name })), [language]);
  const program: ProgramEditor = useProgram({
    ...edition,
    checksTypes: layout.isInUse,
    onChange: () => carry.handleChange(),
    onRun: () => run(),
    showApi: (definition) => openFile({ name: "api", definition }),
  });
  const carry = useCarry({ ...edition, program });
  const memory = useLatestWork(exercise, language);
  const result = useRunResult({
    ...exercise,
    memory,
    language,
    warmsUp: layout.isInUse && program.hasEditor,
    read: program.read,
    isUntouched: carry.state === "untouched",
    givenSource: files?.beginning.source,
  });
  const staging = useStages({ ...exercise, attempts: result.ownAttempts }, language, memory);
  const start = (operation: () => void): void => {
    // A page that is hidden after a sign-out still gets the keys.
    if (files === undefined || getPageOwner().ownership !== "own") return;
    layout.open("result");
    operation();
  };
  const run = (): void => start(() => runWithDraft(exercise, program, () => result.run(staging)));
  const send = (): void => start(result.send);
  const openProgram = () => {
    layout.open("code");
    openFile({ name: "program" });
  };
  useShortcuts({
    run,
    submit: send,
    escape: layout.escape,
    openResult: () => layout.open("result"),
    openProgram() {
      openProgram();
      (program.editor.current ?? program.textarea.current)?.focus();
    },
  }, layout.keyScope);
  return {
    ...work,
    ...result,
    ...useCodeDisplay({ program, layout, openFile, status: result.status }),
    exercise,
    file,
    openFile,
    program,
    carry,
    memory,
    staging,
    run,
    send,
    ...createWaysToHelp(work, staging, layout),
    /** Goes to a place in the program. */
    jump(place: SourcePosition) {
      openProgram();
      program.jump(place);
    },
  };
}

/** Running the unchanged starter is work too, and staff know of work only by its draft. */
function runWithDraft(exercise: ExerciseWork, program: ProgramEditor, run: () => void): void {
  if (exercise.needsSubmission) program.draft.begin(program.read());
  run();
}

/** Returns the functions that bring the task, the hints or a recipe into view. */
function createWaysToHelp(work: WorkInLanguage, staging: LearnerStages, layout: WorkspaceLayout) {
  return {
    openTask: () => layout.open("task"),
    openHints: () => layout.open("hints"),
    openRecipe(number: number) {
      staging.show(number);
      layout.open("task");
      requestAnimationFrame(() => work.revealRecipe(number));
    },
  };
}
