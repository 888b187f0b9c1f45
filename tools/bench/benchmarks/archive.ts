import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { ARCHIVE_BYTES_MAX } from "@/server/archives/archive_file.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { createArchiveClass } from "../archive_class.ts";
import { type Benchmark, measureMs } from "../benchmark.ts";
import type { Extent } from "../benchmark_exercise.ts";
import { readCpuMs, readMemoryMb } from "../read_process.ts";
import { requireProgram } from "../require_program.ts";
import { type SendRequest, signIn } from "../sign_in.ts";

const MIB = 1024 * 1024;
/** The full size stays a little below the limit, since it can only be estimated beforehand. */
const SIZES = {
  sample: { learners: 40, archiveBytes: ARCHIVE_BYTES_MAX / 16 },
  all: { learners: 600, archiveBytes: ARCHIVE_BYTES_MAX * 0.97 },
};
/** The lowest limit under which the site starts, since its child processes inherit it. */
const MEMORY_CAP_MB = DEFAULT_LIMITS.dataMb;
/** Pause between two requests for a page during the import. */
const POLL_MS = 500;

/** Exports a cohort from a site whose memory is capped, and imports the archive there again. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const size = SIZES[extent];
  const { submissions, archiveMib, exportMs, importMs, slowestPageMs, cpuRatio, peakMb } =
    await measureRoundTrip(size);
  const setting = `A class of ${size.learners} learners with ` +
    `${submissions.toLocaleString("en")} submissions that have real counterexamples, on a ` +
    `site under prlimit --data of ${MEMORY_CAP_MB} MB`;
  const report = (value: number, unit: string, what: string): Benchmark => ({
    unit,
    method: `${setting}: ${what}.`,
    measure: () => value,
  });
  return Object.entries<Benchmark>({
    "archive-size": report(archiveMib, "MiB", "the size of its archive"),
    "archive-export": report(exportMs / 1000, "s", "the download of its archive over loopback"),
    "archive-import": report(importMs / 1000, "s", "from the upload until the class is complete"),
    "archive-import-to-export": {
      unit: "times the export",
      target: { atMost: 3 },
      method: `${setting}: the site's CPU time for the two.`,
      measure: () => cpuRatio,
    },
    "archive-page-during-import": report(slowestPageMs, "ms", "the slowest answer of /exercises"),
    "archive-memory": {
      unit: "MB",
      target: { atMost: MEMORY_CAP_MB },
      method: `${setting}: the site's peak resident memory.`,
      measure: () => peakMb,
    },
  });
}

async function measureRoundTrip(size: typeof SIZES[Extent]) {
  await requireProgram("prlimit", "util-linux");
  const dataDir = await Deno.makeTempDir();
  try {
    const { cohortId, submissions } = await createArchiveClass(dataDir, size);
    const site = await startSite(dataDir, {}, ["prlimit", `--data=${MEMORY_CAP_MB * MIB}`]);
    try {
      const request = await signIn(site);
      await (await request("/exercises")).text();
      let archive = new Blob();
      const startCpuMs = await readCpuMs(site.pid);
      const exportMs = await measureMs(async () => {
        archive = await (await request(`/teach/cohorts/${cohortId}/exports/archive`)).blob();
      });
      const exportedCpuMs = await readCpuMs(site.pid);
      const times = await measureImport(request, archive);
      return {
        submissions,
        archiveMib: archive.size / MIB,
        exportMs,
        ...times,
        cpuRatio: (await readCpuMs(site.pid) - exportedCpuMs) / (exportedCpuMs - startCpuMs),
        peakMb: (await readMemoryMb(site.pid)).peak,
      };
    } finally {
      await site.stop();
    }
  } finally {
    await Deno.remove(dataDir, { recursive: true });
  }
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
