import type { Suite } from "@/engine/suite.ts";
import type { RunAnswer } from "@/islands/run/protocol.ts";
import type { WorkerRequest } from "@/islands/run/run_client.ts";
import { openRuntime } from "@/islands/run/runtime.ts";
import { type RunWorkerScope, serveRuns } from "@/islands/run/serve.ts";
import { getLanguage } from "@/languages/languages.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import type { RuntimeInput } from "./runtime_input.ts";

/** Runs the browser's worker in this process. Its function returns the last answer to a request. */
export function openLocalWorker(
  suite: Suite,
  { language, image, api = "" }: RuntimeInput,
): (request: WorkerRequest, onAnswer?: (answer: RunAnswer) => void) => RunAnswer {
  const scope: RunWorkerScope = { onmessage: null, postMessage() {} };
  const runtime = openRuntime(getLanguage(language), RUNTIMES[language], image && { image, api });
  serveRuns(suite, runtime, { scope });
  return (data, onAnswer) => {
    let lastAnswer: RunAnswer = { kind: "ready" };
    scope.postMessage = (answer) => {
      lastAnswer = answer;
      onAnswer?.(answer);
    };
    scope.onmessage!({ data } as MessageEvent);
    return lastAnswer;
  };
}
