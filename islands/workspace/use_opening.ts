import { useEffect, useLayoutEffect } from "preact/hooks";
import type { Opening } from "@/explanations/results/choose_opening.ts";
import type { RunOutcome } from "../run/protocol.ts";
import type { Workspace } from "./use_workspace.ts";

export interface StageOpening extends Opening {
  readonly stage: number;
  readonly source: string | undefined;
}

export interface TriedProgram {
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
  const { read, change, isRestored } = workspace.memory;
  const recordOpening = (source: string | undefined, outcome: RunOutcome): void => {
    const result = outcome.kind === "done" ? outcome.stages : undefined;
    const opening = result?.opening && { ...result.opening, source, stage: result.passedCount + 1 };
    change({ tried: { source, opening } });
  };
  useLayoutEffect(() => {
    if (status.kind === "ran" && !isRestored) recordOpening(status.source, status.outcome);
  }, [status]);
  // Only a program from the earlier part gets ticks, so that nobody works on a stage that it passes.
  const hasJustArrived = carry.state === "untouched" && progress.carriedCount === undefined;
  const isAhead = shown !== "whole" && shown > progress.passedCount;
  const isDue = loadRunner !== undefined && carry.state !== "empty" &&
    (hasJustArrived || isAhead);
  useEffect(() => {
    if (!isDue) return;
    const source = program.read();
    const { tried } = read();
    // A reload shows what the page showed before, even if the program has changed since.
    const hasRun = tried !== undefined && (isRestored || source === tried.source);
    if (hasRun && !hasJustArrived) return;
    if (tried !== undefined) change({ tried: undefined });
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
  const { opening } = read().tried ?? {};
  return isAhead && opening?.stage === shown ? opening : undefined;
}
