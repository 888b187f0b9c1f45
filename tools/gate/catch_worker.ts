/** A worker that judges wrong programs. It is separate since lockdown freezes all built-in objects. */
import "@/sandbox/inner/lockdown.ts";
import { type CatchJob, catchProgram, type CatchResult } from "./catch_program.ts";

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<CatchJob>) => void;
  postMessage(result: CatchResult): void;
};

workerScope.onmessage = async ({ data }) => workerScope.postMessage(await catchProgram(data));
