import { generateClass } from "@/server/site/generator/generate_class.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { type Benchmark, measureMs, median } from "../benchmark.ts";
import { signIn } from "../sign_in.ts";

const CLASS_SIZE = { learners: 2_000, submissions: 200_000 };
/** Number of requests before the measured ones. They prepare statements and compile code. */
const WARM_UP_REQUESTS = 2;
const MEASURED_REQUESTS = 15;

const METHOD = `A class of ${CLASS_SIZE.learners.toLocaleString("en")} learners with ` +
  `${CLASS_SIZE.submissions.toLocaleString("en")} submissions, drawn from a fixed seed. Each ` +
  `time is from the request to the last byte over loopback, the median of ${MEASURED_REQUESTS}`;

/** Opens the matrix and the overview of a large class, by turns. */
export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const { matrixMs, overviewMs } = await withLargeClass(measurePages);
  return Object.entries<Benchmark>({
    "matrix-open": {
      unit: "ms",
      method: `${METHOD}: the matrix, sorted by points.`,
      measure: () => matrixMs,
    },
    "matrix-overview-ratio": {
      unit: "times the matrix",
      target: { atMost: 1 },
      method: `${METHOD}: the overview, against the matrix.`,
      measure: () => overviewMs / matrixMs,
    },
  });
}

async function withLargeClass<Result>(
  measure: (site: TestSite, cohortId: string) => Promise<Result>,
): Promise<Result> {
  const dataDir = await Deno.makeTempDir();
  try {
    const db = await openDatabase(dataDir);
    const id = await generateClass(db, { root: Deno.cwd(), ...CLASS_SIZE, seed: 1 });
    await db.destroy();
    const site = await startSite(dataDir);
    try {
      return await measure(site, id);
    } finally {
      await site.stop();
    }
  } finally {
    await Deno.remove(dataDir, { recursive: true });
  }
}

async function measurePages(
  site: TestSite,
  cohortId: string,
): Promise<{ matrixMs: number; overviewMs: number }> {
  const send = await signIn(site);
  const measurePage = (path: string, expectedText: string) =>
    measureMs(async () => {
      const url = `/teach/cohorts/${cohortId}${path}`;
      const response = await send(url);
      if (!(await response.text()).includes(expectedText)) {
        throw new Error(`${url} lacks "${expectedText}", and has status ${response.status}`);
      }
    });
  const matrixTimes: number[] = [];
  const overviewTimes: number[] = [];
  for (let request = 0; request < WARM_UP_REQUESTS + MEASURED_REQUESTS; request++) {
    matrixTimes.push(await measurePage("/people?sort=points&order=desc", "Next page"));
    overviewTimes.push(await measurePage("", "mistake="));
  }
  return {
    matrixMs: median(matrixTimes.slice(WARM_UP_REQUESTS)),
    overviewMs: median(overviewTimes.slice(WARM_UP_REQUESTS)),
  };
}
