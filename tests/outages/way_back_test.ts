/**
 * Runs the lines that the manual and the site give for a backup and for the way back from an upgrade.
 * The old version is its data: it serves nothing here.
 */
import assert from "node:assert/strict";
import { sql } from "kysely";
import { Migrator } from "kysely/migration";
import { listFiles } from "@/files/hash_files.ts";
import { describeWayBack } from "@/server/backups/upgrade_messages.ts";
import { connectToPostgres } from "@/server/db/open_database.ts";
import { runTask } from "@/tests/server/run_task.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { readManualLines } from "@/tests/support/read_manual_lines.ts";
import { dumpDatabase, listNames, unpackRelease } from "@/tests/support/storage/released_data.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import { POSTGRES, startOwnPostgres } from "./own_postgres.ts";

/** The programs of the manual. `started` records that a line has reached the start of the site. */
const PROGRAMS = `
data() { name="$1"; shift; "$DENO" run -RWE --config "$PROJECT/deno.json" "$PROJECT/tools/$name.ts" "$@"; }
truthlab() { if [ "$1" = start ]; then echo started; else data "$@"; fi; }
npx() { shift 4; truthlab "$@"; }
alias truthlab-task=data
alias deploy/install.sh="echo started; :"
systemctl() { :; }; npm() { :; }; git() { :; }
deno() { if [ "$2" = --quiet ]; then shift 2; data "$@"; fi; }
podman() {
  case "$1" in
    exec) shift 2; "$@" ;;
    cp) command cp "\${2#truthlab:}" "$3" ;;
    run)
      until [ "$1" = truthlab ]; do shift; done
      if [ "$2" = sh ]; then eval "$4"; else shift; "$@"; fi ;;
    start) echo started ;;
  esac
}
compose() { if [ "$3" = up ]; then echo started; fi; }
alias podman-compose=compose
runuser() { shift 3; "$@"; }
`;

interface Host {
  /** Stands for the manual's folders, except the data's. */
  readonly folder: string;
  readonly env: { readonly DATA_DIR: string } & Readonly<Record<string, string>>;
}

async function runLines(lines: string, { folder, env }: Host) {
  const script = lines.replaceAll(/(?<=[\s":])\/data\b/g, env.DATA_DIR)
    .replaceAll(/\/opt\/truthlab\b|\/var\/backups\/truthlab/g, folder)
    .replaceAll("/var/lib/truthlab", env.DATA_DIR)
    .replaceAll("postgres://...", env.DATABASE_URL);
  const { stdout, stderr } = await new Deno.Command("sh", {
    args: ["-c", PROGRAMS + script],
    cwd: folder,
    env: {
      ...env,
      DENO: Deno.execPath(),
      PROJECT: Deno.cwd(),
      PATH: `${POSTGRES.folder}:${Deno.env.get("PATH")}`,
    },
    stdin: "null",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).output();
  const [output, errors] = [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes));
  return { output, errors };
}

async function follow(lines: string, host: Host): Promise<string> {
  const { output, errors } = await runLines(lines, host);
  assert.equal(errors, "", lines);
  return output;
}

/** Starts the new version, which migrates the data, and adds a submission. */
async function useNewVersion({ env }: Host): Promise<void> {
  const site = await startSite(env.DATA_DIR, { DATABASE_URL: "", ...env, GRADERS: "0" });
  const response = await fetch(`${site.url}/api/submissions`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ slug: "gcounter", source: "// a → b" }),
  });
  assert.equal(response.status, 201, await response.text());
  assert.equal(await site.stop(), 0);
}

for (const installation of ["clone", "npm", "service", "container"] as const) {
  Deno.test(`the printed way back (${installation}) restores SQLite exactly, each time`, async () => {
    const DATA_DIR = await unpackRelease("1.5.0");
    const host = { folder: await Deno.makeTempDir(), env: { DATA_DIR } };
    const before = dumpDatabase(DATA_DIR);

    for (const round of [1, 2]) {
      await useNewVersion(host);
      assert.notDeepEqual(dumpDatabase(DATA_DIR), before);
      const backups = listNames(DATA_DIR).filter((name) => name.endsWith(".tar"));
      assert.equal(backups.length, round);
      const text = describeWayBack(DATA_DIR, `${DATA_DIR}/${backups.at(-1)}`, 53, installation);

      const output = await follow(text.replace(/^\S.*/gm, ""), host);

      assert.match(text, /^ .*af880499/m);
      // Only these two know their settings, so the others leave the start to the operator.
      const isStarted = installation === "service" || installation === "container";
      assert.equal(output.endsWith("\nstarted\n"), isStarted);
      assert.equal(text.includes("Then start it"), !isStarted);
      assert.deepEqual(dumpDatabase(DATA_DIR), before);
    }
  });
}

Deno.test("a container's second backup has the new data, and each one can be restored", async () => {
  const read = (text: string) => readManualLines("docs/backups.md", "In a container", text);
  const folder = await Deno.makeTempDir();
  const host = { folder, env: { DATA_DIR: `${folder}/volume` } };
  const states = [];
  for (const day of [0, 1]) {
    await useNewVersion(host);
    await follow(`date() { echo ${day}; }\n${read("backup")}`, host);
    states.push(dumpDatabase(host.env.DATA_DIR));
  }

  for (const [day, state] of states.entries()) {
    const output = await follow(read("restore").replace("FILE", `truthlab-${day}.tar`), host);

    assert.match(output, /\nstarted\n$/);
    assert.deepEqual(dumpDatabase(host.env.DATA_DIR), state);
  }
  assert.deepEqual((await listFiles(folder, ["volume"])).filter((path) => /\.tar$/.test(path)), []);
});

/** Creates the tables of release 1.1.0, whose migrations never change, with one learner's work. */
async function createOldTables(url: string): Promise<void> {
  const paths = (await listFiles(".", ["server/db/migrations"])).filter((path) =>
    /\/\d+_/.test(path)
  );
  const migrations = Object.fromEntries(
    await Promise.all(
      paths.slice(0, 27).map(async (
        path,
      ) => [path.match(/\w+(?=\.ts)/), await import(`@/${path}`)]),
    ),
  );
  const db = await connectToPostgres(url);
  const provider = { getMigrations: () => Promise.resolve(migrations) };
  assert.equal((await new Migrator({ db, provider }).migrateToLatest()).error, undefined);
  await sql`insert into learners (id, name, created_at) values ('ada', 'Äda', '2026-01-01');
    insert into submissions (id, learner_id, slug, source, created_at, state, turn, deaths)
    values ('1', 'ada', 'gcounter', '// →', '2026-01-01', 'queued', 0, 0)`.execute(db);
  await db.destroy();
}

Deno.test("the way back from an upgrade restores PostgreSQL exactly, or changes no data", async () => {
  await using postgres = await startOwnPostgres();
  const { port } = new URL(postgres.url);
  const DATABASE_URL = `postgres://site@127.0.0.1:${port}/site`;
  const superuser = { PGHOST: "127.0.0.1", PGPORT: port, PGUSER: "truthlab" };
  const env = { ...superuser, DATA_DIR: postgres.dataDir, DATABASE_URL };
  const host = { folder: await Deno.makeTempDir(), env };
  const read = (text: string) => readManualLines("docs/postgresql.md", "Back up and restore", text);
  const dump = async (schema = "public") =>
    (await follow(`pg_dump --no-owner --table '${schema}.*' postgres://...`, host))
      .replace(/^\\.*/gm, "");
  const [createdb] = readManualLines("docs/postgresql.md", "Set up", "createdb").match(
    /.*createdb.*/,
  )!;
  await follow(`createuser site; ${createdb.replaceAll("truthlab", "site")}`, host);
  await createOldTables(DATABASE_URL);
  for (const name of ["session.key", "instructor.sha256", "platforms.key"]) {
    await Deno.writeTextFile(`${env.DATA_DIR}/${name}`, "ab".repeat(16));
  }
  for (const name of ["exercises", "graders", "solutions"]) {
    await Deno.mkdir(`${host.folder}/${name}`);
  }
  const before = await dump();
  // The manual names the replaced schema after the current second.
  const readRestore = (second: number) => `date() { echo ${second}; }\n${read("pg_restore")}`;

  for (const round of [1, 2]) {
    await follow(read("pg_dump"), host);
    assert.equal((await runTask("migrate", [], env)).code, 0);
    await useNewVersion(host);
    assert.notEqual(await dump(), before);

    await follow(readRestore(round), host);

    assert.equal(await dump(), before);
  }
  assert.match(await dump("replaced_*"), /a → b/);

  await follow("truncate --size 20000 truthlab.dump", host);
  assert.match((await runLines(readRestore(3), host)).errors, /pg_restore: error/);
  assert.equal(await dump(), before);
  await runLines(readRestore(4).replace(/pg_restore --file .*/, ""), host);
  await assert.rejects(useNewVersion(host), /Cannot start: .*restore the backup again.*\n$/);
});
