import { asset } from "fresh/runtime";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { download } from "../lazy/download.ts";
import { loadExerciseFiles } from "./load_exercise_files.ts";
import { loadImage } from "./load_image.ts";
import { locateWorker } from "./locate_worker.ts";
import type { StopRequest } from "./protocol.ts";
import type { RunWorker, WorkerRequest } from "./run_client.ts";
import type { RuntimeFiles } from "./runtime.ts";

/** A worker whose first message may bring the files of its runtime. */
export interface RuntimeWorker extends RunWorker {
  postMessage(message: WorkerRequest | StopRequest | RuntimeFiles): void;
}

/** Starts a worker that runs an exercise's programs in a language. */
export function startWorker(slug: string, language: LanguageName): RunWorker {
  const url = asset(locateWorker(slug, language));
  return startWithRuntime(() => new Worker(url, { type: "module" }), slug, language, url);
}

/**
 * Starts a worker once its script and the files of its runtime have loaded, and holds back its
 * requests until then.
 *
 * @param url of the script. Default: the worker downloads it itself.
 */
export function startWithRuntime(
  start: () => RuntimeWorker,
  slug: string,
  language: LanguageName,
  url?: string,
): RunWorker {
  let worker: RuntimeWorker | undefined;
  let isTerminated = false;
  const loading = Promise.all([loadRuntimeFiles(slug, language), url && download(url)]);
  const started = loading.then(([files]) => {
    if (isTerminated) return;
    worker = start();
    worker.onmessage = (event) => proxy.onmessage?.(event);
    worker.onerror = (event) => proxy.onerror?.(event);
    if (files !== undefined) worker.postMessage(files);
  });
  const proxy: RunWorker = {
    onmessage: null,
    onerror: null,
    postMessage: (request) => void started.then(() => worker?.postMessage(request)),
    terminate() {
      isTerminated = true;
      worker?.terminate();
    },
  };
  return proxy;
}

async function loadRuntimeFiles(
  slug: string,
  language: LanguageName,
): Promise<RuntimeFiles | undefined> {
  if (getLanguage(language).imagePackages === undefined) return undefined;
  const [image, { api }] = await Promise.all([
    loadImage(language),
    loadExerciseFiles(slug, language),
  ]);
  return { image: image!, api };
}
