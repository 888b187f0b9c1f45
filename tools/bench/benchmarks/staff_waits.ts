import { startSite } from "@/tests/server/start_site.ts";
import type { Benchmark } from "../benchmark.ts";
import type { Extent } from "../benchmark_exercise.ts";
import { createLargeClass, SUBMISSIONS_PER_STUDENT } from "../staff/large_class.ts";
import { listSteps } from "../staff/staff_steps.ts";
import { SITE_SETTINGS, type StepWaits, walkStaffRoutes } from "../staff/walk_staff_routes.ts";

const CLASS_SIZES = { sample: [300], all: [300, 3_000] };
/** The requests that are reported separately, since only writes wait for a transaction. */
const GROUPS = [
  { name: "page", waiter: "pageMs", steps: /./, during: "any request" },
  { name: "submission-behind-read", waiter: "submissionMs", steps: /^GET/, during: "a GET" },
  { name: "submission-behind-change", waiter: "submissionMs", steps: /^POST/, during: "a POST" },
] as const;

/** Reports how long another visitor waits while an owner uses every staff route. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const benchmarks: [string, Benchmark][] = [];
  for (const students of CLASS_SIZES[extent]) {
    const waits = await measureWaits(students);
    for (const { name, waiter, steps, during } of GROUPS) {
      const [longest] = waits.filter(({ step }) => steps.test(step))
        .sort((one, other) => other[waiter] - one[waiter]);
      benchmarks.push([`staff-waits-${students}-${name}`, {
        unit: `ms, for ${longest.step}`,
        method: "The most CPU time that the site's main thread used while another visitor's " +
          `request was pending, during ${during} to any staff route, in a class of ${students} ` +
          `students with ${SUBMISSIONS_PER_STUDENT} submissions each.`,
        measure: () => longest[waiter],
      }]);
    }
  }
  return benchmarks;
}

async function measureWaits(students: number): Promise<StepWaits[]> {
  const dataDir = await Deno.makeTempDir();
  try {
    await createLargeClass(dataDir, students);
    const site = await startSite(dataDir, SITE_SETTINGS);
    return await Array.fromAsync(walkStaffRoutes(site, listSteps())).finally(site.stop);
  } finally {
    await Deno.remove(dataDir, { recursive: true });
  }
}
