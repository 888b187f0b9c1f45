import { useEffect, useState } from "preact/hooks";
import { readDeepCheck, type Submission } from "./api_client.ts";

const POLL_DELAY_MS_MIN = 3_000;
const POLL_DELAY_MS_MAX = 120_000;

/** Returns a submission's deep check. While it is under way, asks again at growing intervals. */
export function useDeepCheck(submission: Submission | undefined): Submission["deepCheck"] {
  const [ended, setEnded] = useState<Pick<Submission, "id" | "deepCheck">>();
  useEffect(() => {
    if (submission?.deepCheck?.state !== "under way") return;
    const { id, deepCheck: known } = submission;
    let timer: ReturnType<typeof setTimeout>;
    let isStopped = false;
    const pollAfter = (delayMs: number) => {
      timer = setTimeout(async () => {
        // The verdict is complete without it, so an error only delays the next request.
        const deepCheck = await readDeepCheck(id).catch(() => known);
        if (isStopped) return;
        if (deepCheck?.state === "under way") pollAfter(Math.min(delayMs * 1.3, POLL_DELAY_MS_MAX));
        else setEnded({ id, deepCheck });
      }, delayMs);
    };
    pollAfter(POLL_DELAY_MS_MIN);
    return () => {
      isStopped = true;
      clearTimeout(timer);
    };
  }, [submission?.id]);
  return (ended?.id === submission?.id ? ended : submission)?.deepCheck;
}
