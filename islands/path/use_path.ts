import { useEffect, useState } from "preact/hooks";
import type { LearnerStop } from "@/lib/path.ts";
import { PROGRESS_EVENT } from "../chapter/progress.ts";
import { sendRequest } from "../request/send_request.ts";
import { addBrowserMarks, recallServerMarks, saveServerMarks } from "./browser_marks.ts";

const PATH_EVENT = "truthlab:path";

/** One request serves all islands of a page. */
let serverStops: Promise<readonly LearnerStop[] | undefined> | undefined;

/** Asks the server again what is done. Call it once the server has stored a pass or a win. */
export function refreshPath(): void {
  serverStops = undefined;
  dispatchEvent(new Event(PATH_EVENT));
}

/**
 * Returns the path with everything that the learner has done, and follows changes. Returns
 * `renderedStops` on the server and at first. Without a network, it adds what the browser has stored.
 */
export function usePath(
  renderedStops: readonly LearnerStop[] = [],
): { readonly stops: readonly LearnerStop[]; readonly isLoaded: boolean } {
  const [stops, setStops] = useState<readonly LearnerStop[]>();
  const [isLoaded, setIsLoaded] = useState(false);
  useEffect(() => {
    const update = async () => {
      const request = serverStops ??= fetchStops();
      const fetchedStops = await request;
      if (request !== serverStops) return;
      setStops(addBrowserMarks(fetchedStops ?? recallServerMarks(renderedStops)));
      setIsLoaded(true);
    };
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener(PATH_EVENT, update, { signal });
    addEventListener(PROGRESS_EVENT, update, { signal });
    addEventListener("pagehide", ({ persisted }) => persisted && setIsLoaded(false), { signal });
    // All islands share these listeners, so they stay.
    addEventListener("online", refreshPath);
    addEventListener("pageshow", refreshIfRestored);
    update();
    return () => listening.abort();
  }, []);
  return { stops: stops ?? renderedStops, isLoaded };
}

/** "Back" can restore a page as it was before the learner did a task. */
function refreshIfRestored({ persisted }: PageTransitionEvent): void {
  if (persisted) refreshPath();
}

async function fetchStops(): Promise<readonly LearnerStop[] | undefined> {
  try {
    const { stops } = await sendRequest<{ stops: readonly LearnerStop[] }>("/api/path");
    saveServerMarks(stops);
    return stops;
  } catch {
    return undefined;
  }
}
