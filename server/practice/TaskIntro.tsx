import type { EarlierTaskResults } from "./earlier_task_results.ts";

/** Introduces a task of "Break it", and explains how to act before a message arrives. */
export function TaskIntro(
  { fewestStepsText, hasWrites }: Pick<EarlierTaskResults, "fewestStepsText" | "hasWrites">,
) {
  return (
    <>
      This Raft has a mistake. We know a way to break it with{" "}
      {fewestStepsText}. To act while a message is on its way, slow time down or pause it.
      {hasWrites &&
        " Messages that are sent at the same moment can overtake each other: pause, and press Write twice."}
    </>
  );
}
