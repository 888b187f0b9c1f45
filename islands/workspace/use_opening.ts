import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { Opening } from "@/explanations/results/choose_opening.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { RunOutcome } from "../run/protocol.ts";
import type { Workspace } from "./use_workspace.ts";

export interface StageOpening extends Opening {
  readonly stage: number;
  readonly source: string | undefined;
}

interface TriedProgram {
  readonly source: string | undefined;
  readonly opening?: StageOpening;
}

/**
 * Keeps the run that opens the first stage which the program fails. It comes from the last Run. If
 * there was none for this program, the program is tried quietly when a stage is shown.
 */
export function useOpening(workspace: Workspace): StageOpening | undefined {
  const { language, status, staging, carry, program, loadRunner, exercise: { stages } } = workspace;
  const { progress, shown } = staging;
  const [tried, setTried] = useState<Partial<Record<LanguageName, TriedProgram>>>({});
  const recordOpening = (source: string | undefined, outcome: RunOutcome): void => {
    const result = outcome.kind === "done" ? outcome.stages : undefined;
    const opening = result?.opening && { ...result.opening, source, stage: result.passedCount + 1 };
    setTried((all) => ({ ...all, [language]: { source, opening } }));
  };
  useLayoutEffect(() => {
    if (status.kind === "ran") recordOpening(status.source, status.outcome);
  }, [status]);
  // Only a program from the earlier part gets ticks, so that nobody works on a stage that it passes.
  const hasJustArrived = carry.state === "untouched" && progress.carriedCount === undefined;
  const isAhead = shown !== "whole" && shown > progress.passedCount;
  const isDue = loadRunner !== undefined && carry.state !== "empty" &&
    (hasJustArrived || isAhead);
  useEffect(() => {
    if (!isDue) return;
    const source = program.read();
    // A Run that changes the shown stage gets here before it is recorded.
    const hasRun = source === tried[language]?.source ||
      (status.kind === "ran" && source === status.source);
    if (hasRun && !hasJustArrived) return;
    // Up to the current stage, a failure ends the run without a wait for further seeds.
    const request = hasJustArrived ? staging.request! : { stages, current: stages.length };
    loadRunner().then(async (runner) => {
      const outcome = await runner?.runQuietly(source, request);
      if (outcome === undefined || outcome.kind === "stopped") return;
      recordOpening(source, outcome);
      // Meanwhile, the draft from another browser may have replaced the program.
      if (hasJustArrived && outcome.kind === "done" && program.read() === source) {
        staging.recordArrival(outcome.stages!.passedCount);
      }
    });
  }, [isDue, hasJustArrived, language, shown]);
  const { opening } = tried[language] ?? {};
  return isAhead && opening?.stage === shown ? opening : undefined;
}
