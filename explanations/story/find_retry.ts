import type { TraceEvent } from "@/engine/types.ts";
import { isSameData } from "@/engine/world/to_json.ts";
import type { IndexedRun } from "./indexed_run.ts";

/** What had happened to a command before its client sent it again. */
export interface Retry {
  readonly firstStep: number;
  readonly answeredStep: number | undefined;
}

/** Returns the id under which a command is answered. The clients of a store choose their own. */
export function readCommandId({ payload }: TraceEvent): string {
  const { id, body } = Object(payload);
  const ids = [Object(body).op && Object(body).id, id];
  return ids.find((each) => typeof each === "string") ?? "";
}

/** Returns undefined unless a step brings a command that a client has sent before. */
export function findRetry(event: TraceEvent, run: IndexedRun): Retry | undefined {
  const id = event.kind === "command" && !run.isScripted(event) ? readCommandId(event) : "";
  if (id === "") return undefined;
  const earlier = run.events.slice(0, event.step - 1);
  // The id of a test's own command may happen to equal one that a client has chosen.
  const first = earlier.find((each) =>
    each.kind === "command" && readCommandId(each) === id &&
    isSameData(Object(each.payload).body, Object(event.payload).body)
  );
  const answer = first && earlier.slice(first.step - 1)
    .find(({ effects }) => effects.some(({ kind, name }) => kind === "reply" && name === id));
  return first && { firstStep: first.step, answeredStep: answer?.step };
}

/** Returns the steps that first answered the retries among some steps. */
export function listFirstAnswers(steps: Iterable<number>, run: IndexedRun): number[] {
  return [...steps].flatMap((step) => findRetry(run.events[step - 1], run)?.answeredStep ?? []);
}
