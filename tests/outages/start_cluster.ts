import assert from "node:assert/strict";
import { type GraderProcess, startGrader } from "@/tests/postgres/start_grader.ts";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { startOwnPostgres } from "./own_postgres.ts";
import { startCable } from "./start_cable.ts";

export type Cluster = Awaited<ReturnType<typeof startCluster>>;
export type Member = Cluster["members"][number];

/** Starts PostgreSQL, two web processes and two graders, all four at once on the empty database. */
export async function startCluster() {
  const database = await startOwnPostgres();
  const startMember = async (name: string) => {
    const cable = await startCable(database);
    const settings = {
      DATA_DIR: database.dataDir,
      DATABASE_URL: cable.url,
      SUBMISSIONS_PER_MINUTE: "1000",
    };
    const start = (): Promise<TestSite | GraderProcess> =>
      name.startsWith("web")
        ? startSite(database.dataDir, { ...settings, GRADERS: "0" })
        : startGrader({ ...settings, GRADERS: "1" });
    const processes = [await start()];
    return {
      name,
      cable,
      /** All its processes so far. The last one is running. */
      processes,
      get process() {
        return processes.at(-1)!;
      },
      get url() {
        return (this.process as Partial<TestSite>).url;
      },
      startAgain: async () => void processes.push(await start()),
    };
  };
  const members = await Promise.all(["web 1", "web 2", "grader 1", "grader 2"].map(startMember));
  return {
    database,
    members,
    webs: members.filter(({ url }) => url !== undefined),
    assertAllRunning() {
      for (const { name, process } of members) {
        assert.ok(!process.hasEnded(), `${name} has exited: ${process.printed().slice(-2_000)}`);
      }
    },
    async [Symbol.asyncDispose]() {
      for (const { process, cable } of members) {
        if (!process.hasEnded()) await process.kill();
        cable[Symbol.dispose]();
      }
      await database.stop();
    },
  };
}
