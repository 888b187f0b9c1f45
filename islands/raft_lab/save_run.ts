/** Sends winning runs of "Break it" to the server. The browser keeps each until the server answers. */
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { readJson, UNSENT_RUNS_KEY } from "../owner/storage_keys.ts";
import { sendRequest } from "../request/send_request.ts";

/** Length of a learner's run that breaks a task's program, compared with other solutions. */
export interface TaskStanding {
  /** Number of actions in this run until a property broke. */
  readonly steps: number;
  /** Fewest steps with which the learner has solved the task. */
  readonly own: number;
  /** Fewest steps with which the task has been solved. */
  readonly fewest: number;
  /** Value of `fewest` before this run. */
  readonly previous: number;
  readonly mistake: string;
}

/** The runs that this page has sent, each as `TASK ACTIONS`. */
const sentRuns = new Set<string>();

/**
 * Stores a run on the server, however long that takes.
 *
 * @throws ApiError if the server refuses it.
 */
export async function saveRun(
  task: string,
  actions: string,
  onRetry?: () => void,
): Promise<TaskStanding> {
  const run = `${task} ${actions}`;
  sentRuns.add(run);
  setUnsent(run, true);
  const options = { method: "POST", body: { actions }, isBackground: true, onRetry } as const;
  return await sendRequest<TaskStanding>(`/api/break/${task}`, options)
    .finally(() => setUnsent(run, false));
}

/** Sends the runs that earlier pages could not save. */
export function saveUnsentRuns(): void {
  for (const run of listUnsentRuns().filter((each) => !sentRuns.has(each))) {
    const [task, actions] = run.split(" ");
    // If the server refuses the run, the browser's progress still has the win.
    saveRun(task, actions).catch(() => {});
  }
}

function listUnsentRuns(): string[] {
  const runs = readJson(getLearnerStorage(), UNSENT_RUNS_KEY);
  return Array.isArray(runs) ? runs.map(String) : [];
}

function setUnsent(run: string, isUnsent: boolean): void {
  const runs = listUnsentRuns().filter((each) => each !== run).concat(isUnsent ? [run] : []);
  try {
    if (runs.length === 0) getLearnerStorage().removeItem(UNSENT_RUNS_KEY);
    else getLearnerStorage().setItem(UNSENT_RUNS_KEY, JSON.stringify(runs));
  } catch {
    // Without storage, only this page can send the run.
  }
}
