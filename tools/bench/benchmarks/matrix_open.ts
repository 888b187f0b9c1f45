import { generateClass } from "../../generate/generate_class.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { type Benchmark, measureMs, median } from "../benchmark.ts";

const LEARNER_COUNT = 2_000;
const SUBMISSION_COUNT = 200_000;
/** Number of requests before the measured ones. They prepare statements and compile code. */
const WARM_UP_REQUESTS = 2;
const MEASURED_REQUESTS = 15;

export const benchmark: Benchmark = {
  unit: "ms",
  target: { atMost: 300 },
  method: `The matrix of a class of ${LEARNER_COUNT.toLocaleString("en")} learners with ` +
    `${
      SUBMISSION_COUNT.toLocaleString("en")
    } submissions, sorted by points, from the request to the ` +
    `last byte over loopback: the median of ${MEASURED_REQUESTS}. The class is drawn from a fixed seed.`,
  async measure() {
    const dataDir = await Deno.makeTempDir();
    try {
      const db = await openDatabase(dataDir);
      const options = {
        root: Deno.cwd(),
        learners: LEARNER_COUNT,
        submissions: SUBMISSION_COUNT,
        seed: 1,
      };
      const id = await generateClass(db, options);
      await db.destroy();
      return await measurePageMs(dataDir, `/teach/cohorts/${id}?sort=points&order=desc`);
    } finally {
      await Deno.remove(dataDir, { recursive: true });
    }
  },
};

async function measurePageMs(dataDir: string, path: string): Promise<number> {
  const site = await startSite(dataDir);
  try {
    const signInResponse = await fetch(`${site.url}/teach/open`, {
      method: "POST",
      body: new URLSearchParams({ token: site.token }),
      headers: { origin: site.url },
      redirect: "manual",
    });
    await signInResponse.body?.cancel();
    const cookie = signInResponse.headers.getSetCookie().map((text) => text.split(";")[0])
      .join("; ");
    const openPage = async () => {
      const response = await fetch(site.url + path, { headers: { cookie } });
      const text = await response.text();
      if (!text.includes(`${LEARNER_COUNT.toLocaleString("en")}</span> learners`)) {
        throw new Error(`The matrix was not shown: status ${response.status}`);
      }
    };
    for (let request = 0; request < WARM_UP_REQUESTS; request++) await openPage();
    const times: number[] = [];
    for (let request = 0; request < MEASURED_REQUESTS; request++) {
      times.push(await measureMs(openPage));
    }
    return median(times);
  } finally {
    await site.stop();
  }
}
