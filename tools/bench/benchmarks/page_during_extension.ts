import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { type Benchmark, measureMs } from "../benchmark.ts";
import { EXTENDED_CLASS_TEXT, withExtendedClass } from "../extended_class.ts";
import { signIn } from "../sign_in.ts";

/** Number of requests before the measured ones. They compile code. */
const WARM_UP_REQUESTS = 3;

export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const { slowestPageMs, extensionMs } = await withExtendedClass(async ({ dataDir, cohortId }) => {
    const site = await startSite(dataDir);
    return await measurePages(site, cohortId).finally(site.stop);
  });
  const method = "The slowest answer for the list of exercises, which a signed-in user opens " +
    `again and again while everybody gets one more day for all exercises, in ${EXTENDED_CLASS_TEXT}.`;
  return [
    ["page-during-extension", { unit: "ms", method, measure: () => slowestPageMs }],
    ["page-during-extension-to-extension", {
      unit: "times the whole extension",
      // An extension that blocks the site makes it 1.
      target: { atMost: 0.25 },
      method,
      measure: () => slowestPageMs / extensionMs,
    }],
  ];
}

async function measurePages(
  site: TestSite,
  cohortId: string,
): Promise<{ slowestPageMs: number; extensionMs: number }> {
  const send = await signIn(site);
  const load = async (path: string, status: number, body?: BodyInit) => {
    const response = await send(path, body, "manual");
    await response.text();
    if (response.status !== status) throw new Error(`${path} has status ${response.status}`);
  };
  const path = `/teach/cohorts/${cohortId}/people/actions`;
  const fields = readFormFields(await (await send(`${path}?action=extend&all=on`)).text(), "days");
  const openPage = () => load("/exercises", 200);
  for (let request = 0; request < WARM_UP_REQUESTS; request++) await openPage();

  let isDone = false;
  const times: number[] = [];
  const openPages = async () => {
    while (!isDone) times.push(await measureMs(openPage));
  };
  const form = new URLSearchParams({ ...fields, deed: "save", days: "1", reason: "Outage" });
  const extend = () => load(path, 303, form);
  const [extensionMs] = await Promise.all([
    measureMs(extend).finally(() => isDone = true),
    openPages(),
  ]);
  return { slowestPageMs: Math.max(...times), extensionMs };
}
