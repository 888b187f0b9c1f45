/** A worker that checks tasks. It is separate since lockdown freezes all built-in objects. */
import "@/sandbox/inner/lockdown.ts";
import { checkTask, type TaskJob, type TaskResult } from "./check_task.ts";

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<TaskJob>) => void;
  postMessage(result: TaskResult): void;
};

workerScope.onmessage = async ({ data }) => workerScope.postMessage(await checkTask(data));
