import { Random } from "@/engine/world/random.ts";
import type { TestSite } from "@/tests/server/start_site.ts";
import { readOwnCpuMs } from "./benchmark.ts";
import { drawProgram, type ProgramMix } from "./program_mix.ts";
import { readCpuMs, readMemoryMb } from "./read_process.ts";

/** Requests of the simulated learners in a load test, and their rates. */
export interface SimulatedLoad {
  readonly learners: number;
  /** Submissions per second, over all learners. */
  readonly submissionsPerSecond: number;
  readonly submissions: number;
  /** Page views per second, over all learners. */
  readonly pagesPerSecond: number;
  readonly slug: string;
  readonly mix: ProgramMix;
  readonly seed: number;
}

/** Results of a load test. Response times are in milliseconds, until the last byte. */
export interface LoadMeasurements {
  readonly verdictTimesMs: number[];
  /** For the programs that fail a check: the time until the first failing run. */
  readonly failureTimesMs: number[];
  readonly pageTimesMs: number[];
  readonly draftTimesMs: number[];
  /** Descriptions of failed requests. There should be none. */
  readonly failures: string[];
  /** Resident memory of the server in MB, measured every two seconds. */
  readonly memoryMb: number[];
  /** Time from the first submission to the last verdict, in milliseconds. */
  readonly tookMs: number;
  /** CPU time of the server's process and of this one; 0 if not measured. */
  readonly cpuMs: { readonly server: number; readonly learners: number };
}

const PAGES = ["exercise", "chapter", "start"] as const;

/** Matches the start of an event with a failing run. */
const FAILING_RUN = /event: failure|"counterexample":\{/;

/** Time between saving a draft and submitting it. */
const DRAFT_TO_SUBMISSION_MS = 1_000;

/**
 * Simulates learners who use a site over loopback. They do not wait for each other, nor for the
 * site: their schedule is fixed in advance, so a slow site gets just as many requests.
 */
export async function simulateLearners(
  { site, load, measuresServer: isMeasuring = false }: {
    readonly site: Pick<TestSite, "url" | "pid">;
    readonly load: SimulatedLoad;
    /** True to measure memory and CPU time, too. Needs `cat`. */
    readonly measuresServer?: boolean;
  },
): Promise<LoadMeasurements> {
  const measurements: LoadMeasurements & { tookMs: number; cpuMs: LoadMeasurements["cpuMs"] } = {
    verdictTimesMs: [],
    failureTimesMs: [],
    pageTimesMs: [],
    draftTimesMs: [],
    failures: [],
    memoryMb: [],
    tookMs: 0,
    cpuMs: { server: 0, learners: 0 },
  };
  const learners = Array.from(
    { length: load.learners },
    () => new Learner(site.url, load, measurements),
  );
  const random = new Random(load.seed, "load");
  const cpuBefore = isMeasuring ? [await readCpuMs(site.pid), readOwnCpuMs()] : undefined;
  const startMs = performance.now();
  const memoryTimer = isMeasuring
    ? setInterval(async () => measurements.memoryMb.push((await readMemoryMb(site.pid)).now), 2_000)
    : undefined;
  const submissionIntervalMs = 1_000 / load.submissionsPerSecond;
  const actions: Promise<void>[] = [];
  for (let number = 0; number < load.submissions; number++) {
    // Let learners submit in turn, at slightly irregular times.
    const learner = learners[number % learners.length];
    const source = drawProgram(load.mix, random);
    const atMs = startMs + DRAFT_TO_SUBMISSION_MS + (number + random.unit()) * submissionIntervalMs;
    actions.push(runAt(atMs - DRAFT_TO_SUBMISSION_MS, () => learner.saveDraft(source)));
    actions.push(runAt(atMs, () => learner.submit(source)));
  }
  const pageViewCount = Math.floor(
    (load.submissions * submissionIntervalMs * load.pagesPerSecond) / 1_000,
  );
  for (let number = 0; number < pageViewCount; number++) {
    const learner = random.pick(learners);
    const atMs = startMs + DRAFT_TO_SUBMISSION_MS + (number * 1_000) / load.pagesPerSecond;
    actions.push(runAt(atMs, () => learner.openPage(random.pick(PAGES))));
  }
  await Promise.all(actions);
  clearInterval(memoryTimer);
  measurements.tookMs = performance.now() - startMs - DRAFT_TO_SUBMISSION_MS;
  if (cpuBefore !== undefined) {
    const server = await readCpuMs(site.pid) - cpuBefore[0];
    measurements.cpuMs = { server, learners: readOwnCpuMs() - cpuBefore[1] };
  }
  return measurements;
}

async function runAt(atMs: number, action: () => Promise<void>): Promise<void> {
  const delayMs = Math.max(0, atMs - performance.now());
  await new Promise((resolve) => setTimeout(resolve, delayMs));
  await action();
}

class Learner {
  readonly #url: string;
  readonly #load: SimulatedLoad;
  readonly #measurements: LoadMeasurements;
  #cookie = "";
  /**
   * Resolves when the learner's previous draft or submission is done, since each learner sends one
   * at a time.
   */
  #lastRequest: Promise<void> = Promise.resolve();

  constructor(url: string, load: SimulatedLoad, measurements: LoadMeasurements) {
    this.#url = url;
    this.#load = load;
    this.#measurements = measurements;
  }

  saveDraft(source: string): Promise<void> {
    return this.#enqueue(() =>
      this.#measure(this.#measurements.draftTimesMs, async () => {
        await this.#send(`/api/exercises/${this.#load.slug}/draft`, "PUT", { source });
      })
    );
  }

  /** Submits a program, and follows the event stream until there is a verdict. */
  submit(source: string): Promise<void> {
    return this.#enqueue(() =>
      this.#measure(this.#measurements.verdictTimesMs, async () => {
        const startMs = performance.now();
        const { slug } = this.#load;
        const { id } = JSON.parse(await this.#send("/api/submissions", "POST", { slug, source }));
        let hasRun = false;
        const events = await this.#send(
          `/api/submissions/${id}/events`,
          "GET",
          undefined,
          (text) => {
            if (hasRun || !FAILING_RUN.test(text)) return;
            hasRun = true;
            this.#measurements.failureTimesMs.push(performance.now() - startMs);
          },
        );
        if (!events.includes("\nevent: verdict\n")) throw new Error("received no verdict");
      })
    );
  }

  async openPage(page: typeof PAGES[number]): Promise<void> {
    const paths = { exercise: `/exercises/${this.#load.slug}`, chapter: "/chapter", start: "/" };
    await this.#measure(this.#measurements.pageTimesMs, async () => {
      await this.#send(paths[page], "GET");
    });
  }

  #enqueue(action: () => Promise<void>): Promise<void> {
    return this.#lastRequest = this.#lastRequest.then(action);
  }

  async #measure(timesMs: number[], action: () => Promise<void>): Promise<void> {
    const startMs = performance.now();
    try {
      await action();
      timesMs.push(performance.now() - startMs);
    } catch (error) {
      this.#measurements.failures.push(error instanceof Error ? error.message : String(error));
    }
  }

  async #send(
    path: string,
    method: string,
    body?: unknown,
    onText?: (part: string) => void,
  ): Promise<string> {
    const headers: Record<string, string> = { Cookie: this.#cookie };
    if (body !== undefined) headers["Content-Type"] = "application/json";
    const init = { method, headers, body: body === undefined ? undefined : JSON.stringify(body) };
    const response = await fetch(this.#url + path, init);
    let text = "";
    for await (const part of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
      text += part;
      onText?.(part);
    }
    if (!response.ok) {
      throw new Error(`${method} ${path}: ${response.status} ${text.slice(0, 200)}`);
    }
    this.#cookie = response.headers.get("Set-Cookie")?.split(";")[0] ?? this.#cookie;
    return text;
  }
}
