import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { startSite } from "@/tests/server/start_site.ts";
import type { Benchmark } from "../benchmark.ts";
import { simulateHall } from "../hall/simulate_hall.ts";
import { startNginx } from "@/tests/proxies/start_proxies.ts";
import { findTestProgram, TEST_PROGRAMS } from "../../test/test_programs.ts";
import { MissingProgramError } from "../require_program.ts";
import { readMemoryMb } from "../read_process.ts";
import { runInBrowser } from "../run_in_browser.ts";

const SLUG = "gcounter";
/** The duration only bounds the wait, so that a slow machine passes too. */
const HALL = { learnerCount: 300, arrivalMs: 150_000, durationMs: 600_000 };
const METHOD = "300 learners at one address arrive within 150 seconds, behind the documented " +
  "nginx. Each joins, half of them with a password, repeats the requests of a first visit, and " +
  "submits Python. Each also leaves a download of Python unfinished.";

export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const found = await findTestProgram(TEST_PROGRAMS.nginx);
  if ("advice" in found) throw new MissingProgramError(found.advice);
  const site = await startSite();
  try {
    const paths = await runInBrowser<string[]>(
      "tools/bench/hall/record_first_visit.ts",
      site.url,
      SLUG,
    );
    await using nginx = await startNginx({ program: found.path, siteUrl: site.url });
    const source = await Deno.readTextFile(`solutions/${SLUG}/python/solution.py`);
    const program = { slug: SLUG, language: "python", source };
    const joinCode = await createClass(site.dataDir);
    const startMs = performance.now();
    const failures = await simulateHall({ ...HALL, url: nginx.url, joinCode, paths, program });
    const seconds = (performance.now() - startMs) / 1_000;
    const { peak: peakMb } = await readMemoryMb(site.pid);
    return [
      ["hall-first-visit", {
        unit: "requests",
        target: { atMost: 100 },
        method: "A new Chromium opens the page for joining, the first section and an exercise, " +
          "chooses Python, and presses Run.",
        measure: () => paths.length,
      }],
      ["hall-refused", {
        unit: `learners refused or never done${failures.length > 0 ? `: ${failures[0]}` : ""}`,
        target: { atMost: 0 },
        method: METHOD,
        measure: () => failures.length,
      }],
      ["hall-duration", { unit: "s until all are done", method: METHOD, measure: () => seconds }],
      ["hall-memory", {
        unit: "MB",
        target: { atMost: 400 },
        method: `${METHOD} The peak of the web process.`,
        measure: () => peakMb,
      }],
    ];
  } finally {
    await site.stop();
  }
}

/** Returns the join code of a new cohort. */
async function createClass(dataDir: string): Promise<string> {
  const db = await openDatabase(dataDir);
  try {
    const id = await createCohort(
      db,
      {
        name: "The hall",
        timeZone: "UTC",
        lateRule: "mark",
        latePercent: 10,
        hiddenNames: "all",
        solutionsOpen: "passed",
      },
      { actorId: "bench", slugs: [SLUG] },
    );
    return (await findCohort(db, id))!.join_code;
  } finally {
    await db.destroy();
  }
}
