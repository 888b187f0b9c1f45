/** A worker that checks tasks. It is separate since lockdown freezes all built-in objects. */
import "@/sandbox/inner/lockdown.ts";
import { checkTask, type TaskJob } from "./check_task.ts";

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<TaskJob>) => void;
  postMessage(complaints: string[]): void;
};

workerScope.onmessage = async ({ data }) => workerScope.postMessage(await checkTask(data));
