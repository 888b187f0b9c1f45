/** Downloads for all parts of a page that load later. They outlast an outage. */

/** Why a part of the page is missing, or may not fit the others. */
export type DownloadProblem = "retrying" | "outdated" | "broken";

/** Sent to the window when the result of `getDownloadProblem` may have changed. */
export const DOWNLOAD_EVENT = "truthlab:download";

/** Time without data after which a download counts as failed. */
const SILENCE_MS_MAX = 60_000;
const RETRY_DELAY_MS_MIN = 1_000;
const RETRY_DELAY_MS_MAX = 15_000;

const failingAttempts = new Set<unknown>();
/** URLs that the site no longer has, or only in the version of another build. */
const outdatedUrls = new Set<string>();
/** Errors of modules that have arrived, but do not run. */
const moduleErrors = new Set<unknown>();

export function getDownloadProblem(): DownloadProblem | undefined {
  if (outdatedUrls.size > 0) return "outdated";
  if (moduleErrors.size > 0) return "broken";
  return failingAttempts.size > 0 ? "retrying" : undefined;
}

export function noteModuleError(error: unknown): void {
  note(moduleErrors, error, true);
}

/** Repeats an attempt until it succeeds. Never rejects: `DownloadNotice` tells the learner. */
export async function keepTrying<Result>(attempt: () => Promise<Result>): Promise<Result> {
  try {
    for (let failureCount = 0;; failureCount++) {
      try {
        return await attempt();
      } catch (error) {
        if (failureCount === 0) console.info(error);
        note(failingAttempts, attempt, true);
      }
      await new Promise((resolve) => {
        setTimeout(resolve, Math.min(RETRY_DELAY_MS_MIN * 2 ** failureCount, RETRY_DELAY_MS_MAX));
        addEventListener("online", resolve, { once: true });
      });
    }
  } finally {
    note(failingAttempts, attempt, false);
  }
}

function note<Item>(problems: Set<Item>, item: Item, hasProblem: boolean): void {
  if (hasProblem) problems.add(item);
  else problems.delete(item);
  dispatchEvent(new Event(DOWNLOAD_EVENT));
}

/** Downloads a file of the site. Never rejects. */
export function download(url: string): Promise<Blob> {
  return keepTrying(() => downloadOnce(url));
}

/** @throws Error if the network fails or stays silent, or the server responds with an error. */
export async function downloadOnce(
  url: string,
  onBytes?: (receivedBytes: number) => void,
): Promise<Blob> {
  const silence = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let receivedBytes = 0;
  const noteProgress = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => silence.abort(), SILENCE_MS_MAX);
    onBytes?.(receivedBytes);
  };
  try {
    noteProgress();
    const response = await fetch(url, { signal: silence.signal });
    // The site redirects a request with the id of an earlier build.
    note(outdatedUrls, url, response.status === 404 || response.redirected);
    if (!response.ok) throw new Error(`${url} answered ${response.status}`);
    const reader = response.body!.getReader();
    const chunks: Uint8Array<ArrayBuffer>[] = [];
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      chunks.push(next.value);
      receivedBytes += next.value.length;
      noteProgress();
    }
    return new Blob(chunks);
  } finally {
    clearTimeout(timer);
  }
}
