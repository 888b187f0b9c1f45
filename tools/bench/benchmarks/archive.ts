import { ARCHIVE_BYTES_MAX } from "@/server/archives/archive_file.ts";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { createArchiveClass } from "../archive_class.ts";
import { type Benchmark, measureMs } from "../benchmark.ts";
import type { Extent } from "../benchmark_exercise.ts";

const MIB = 1024 * 1024;
/** The full size stays a little below the limit, since it can only be estimated beforehand. */
const SIZES = {
  sample: { learners: 40, archiveBytes: ARCHIVE_BYTES_MAX / 16 },
  all: { learners: 600, archiveBytes: ARCHIVE_BYTES_MAX * 0.97 },
};
const MEMORY_CAP_MB = 1_000;
/** Pause between two requests for a page during the import. */
const POLL_MS = 500;

/** Exports a cohort from a site whose memory is capped, and imports the archive there again. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const size = SIZES[extent];
  const { submissions, archiveMib, exportMs, importMs, slowestPageMs, peakMb } =
    await measureRoundTrip(size);
  const setting = `A class of ${size.learners} learners with ` +
    `${submissions.toLocaleString("en")} submissions that have real counterexamples, on a ` +
    `site under prlimit --data of ${MEMORY_CAP_MB} MB`;
  const report = (value: number, unit: string, what: string, atMost?: number): Benchmark => ({
    unit,
    target: atMost === undefined ? undefined : { atMost },
    method: `${setting}: ${what}.`,
    measure: () => value,
  });
  return Object.entries({
    "archive-size": report(archiveMib, "MiB", "the size of its archive"),
    "archive-export": report(exportMs / 1000, "s", "the download of its archive over loopback"),
    "archive-import": report(importMs / 1000, "s", "from the upload until the class is complete"),
    "archive-import-to-export": report(importMs / exportMs, "times", "the ratio of the two", 3),
    "archive-page-during-import": report(slowestPageMs, "ms", "the slowest answer of /exercises"),
    "archive-memory": report(peakMb, "MB", "the site's peak resident memory", MEMORY_CAP_MB),
  });
}

async function measureRoundTrip(size: typeof SIZES[Extent]) {
  const dataDir = await Deno.makeTempDir();
  try {
    const { cohortId, submissions } = await createArchiveClass(dataDir, size);
    const site = await startSite(dataDir, {}, ["prlimit", `--data=${MEMORY_CAP_MB * 1e6}`]);
    try {
      const request = await signIn(site);
      await (await request("/exercises")).text();
      let archive = new Blob();
      const exportMs = await measureMs(async () => {
        archive = await (await request(`/teach/cohorts/${cohortId}/exports/archive`)).blob();
      });
      const times = await measureImport(request, archive);
      return {
        submissions,
        archiveMib: archive.size / MIB,
        exportMs,
        ...times,
        peakMb: await readPeakMb(site),
      };
    } finally {
      await site.stop();
    }
  } finally {
    await Deno.remove(dataDir, { recursive: true });
  }
}

/** Sends an instructor's request, and follows redirects. With a body, it is a POST. */
type SendRequest = (path: string, body?: BodyInit) => Promise<Response>;

async function signIn({ url, token }: TestSite): Promise<SendRequest> {
  const response = await fetch(`${url}/teach/open`, {
    method: "POST",
    body: new URLSearchParams({ token }),
    headers: { origin: url },
    redirect: "manual",
  });
  await response.body?.cancel();
  const cookie = response.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
  const headers = { cookie, origin: url };
  return (path, body) =>
    fetch(new URL(path, url), { method: body === undefined ? "GET" : "POST", headers, body });
}

async function measureImport(request: SendRequest, archive: Blob) {
  let isImporting = true;
  let slowestPageMs = 0;
  const openPages = async () => {
    while (isImporting) {
      const ms = await measureMs(async () => await (await request("/exercises")).text());
      slowestPageMs = Math.max(slowestPageMs, ms);
      await pause();
    }
  };
  const [importMs] = await Promise.all([
    measureMs(() => importArchive(request, archive)).finally(() => isImporting = false),
    openPages(),
  ]);
  return { importMs, slowestPageMs };
}

async function importArchive(request: SendRequest, archive: Blob): Promise<void> {
  const form = new FormData();
  form.set("archive", archive, "cohort.truthlab.gz");
  let response = await request("/teach/cohorts/import", form);
  while (response.headers.has("refresh")) {
    await response.text();
    await pause();
    response = await request(response.url);
  }
  const error = (await response.text()).match(/id="archive-error"[^>]*>([^<]*)/)?.[1];
  if (error === undefined && response.ok) return;
  throw new Error(`The import failed with status ${response.status}: ${error}`);
}

function pause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, POLL_MS));
}

async function readPeakMb({ pid }: TestSite): Promise<number> {
  // Runs `cat`, since reading /proc directly would need all permissions.
  const { stdout } = await new Deno.Command("cat", { args: [`/proc/${pid}/status`] }).output();
  return Number(new TextDecoder().decode(stdout).match(/VmHWM:\s*(\d+)/)![1]) * 1024 / 1e6;
}
