/** Workers that run one module, which answers each message with one message. */
export interface WorkerPool<Job, Result> {
  /** Shares some jobs among the workers, and returns the results in the order of the jobs. */
  run(jobs: readonly Job[], onDone?: (job: Job, result: Result) => void): Promise<Result[]>;
  close(): void;
}

/** Starts one worker per core. An error names the `path` of its job. */
export function startWorkerPool<Job extends { readonly path: string }, Result>(
  module: URL,
): WorkerPool<Job, Result> {
  const workers = Array.from(
    { length: navigator.hardwareConcurrency },
    () => new Worker(module, { type: "module" }),
  );
  const runIn = (worker: Worker, job: Job): Promise<Result> =>
    new Promise((resolve, reject) => {
      worker.onerror = (event) => reject(new Error(`${job.path}: ${event.message}`));
      worker.onmessage = ({ data }) => resolve(data);
      worker.postMessage(job);
    });
  return {
    async run(jobs, onDone) {
      const waiting = jobs.entries();
      const results: Result[] = [];
      await Promise.all(workers.map(async (worker) => {
        for (const [index, job] of waiting) {
          results[index] = await runIn(worker, job);
          onDone?.(job, results[index]);
        }
      }));
      return results;
    },
    close: () => workers.forEach((worker) => worker.terminate()),
  };
}
