/** The ways in which hosts connect the site to PostgreSQL. */
import assert from "node:assert/strict";
import { sql } from "kysely";
import { connectToPostgres } from "@/server/db/open_database.ts";
import { collectOutput, startSite, type TestSite } from "@/tests/server/start_site.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { findFreePort } from "@/tools/test/start_postgres.ts";
import {
  createServerCommand,
  makeServerFolder,
  POSTGRES,
  startOwnPostgres,
} from "./own_postgres.ts";
import { startCable } from "./start_cable.ts";

async function assertGrades({ url }: TestSite): Promise<void> {
  const response = await fetch(`${url}/api/submissions`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ slug: "gcounter", source: "export function (" }),
  });
  const { id } = await response.json();
  const headers = { cookie: response.headers.get("set-cookie")!.split(";")[0] };
  await waitUntil("there is a verdict", async () => {
    const { state } = await (await fetch(`${url}/api/submissions/${id}`, { headers })).json();
    return state === "done";
  });
}

Deno.test("behind PgBouncer in transaction mode, sites start together and leave no lock", async () => {
  await using postgres = await startOwnPostgres();
  const [folder, port] = [await makeServerFolder(), findFreePort()];
  await Deno.writeTextFile(
    `${folder}/pgbouncer.ini`,
    `[databases]\npostgres = host=127.0.0.1 port=${new URL(postgres.url).port} user=truthlab\n` +
      `[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = ${port}\nunix_socket_dir =\n` +
      "auth_type = any\npool_mode = transaction\nserver_round_robin = 1\n",
  );
  await using pooler = createServerCommand(Deno.env.get("PGBOUNCER")!, ["pgbouncer.ini"], {
    cwd: folder,
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  const poolerLog = collectOutput(pooler);
  await poolerLog.find(/process up/);
  const DATABASE_URL = `postgres://truthlab@127.0.0.1:${port}/postgres`;

  const sites = await Promise.all(
    ["0", "0", "1"].map((GRADERS) => startSite(postgres.dataDir, { DATABASE_URL, GRADERS })),
  );

  await assertGrades(sites[0]);
  for (const site of sites) assert.equal(await site.stop(), 0);
  const db = await connectToPostgres(postgres.url);
  const { rows } = await sql`select from pg_locks where locktype = 'advisory'`.execute(db);
  await db.destroy();
  assert.deepEqual(rows, []);
  // PgBouncer warns of each notification for a connection on which a client has sent LISTEN.
  assert.doesNotMatch(poolerLog.text(), /WARNING.*packet 'A'/);
});

Deno.test("TLS works with the file of a private CA, and without it the start says so", async () => {
  const folder = await makeServerFolder();
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2";
  for (
    const args of [
      "-subj /CN=School -keyout ca.key -out ca.pem",
      "-subj /CN=localhost -keyout server.key -out server.pem -CA ca.pem -CAkey ca.key " +
      "-addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE",
    ]
  ) {
    const words = `${request} ${args}`.split(" ");
    const made = await createServerCommand(Deno.env.get("OPENSSL")!, words, { cwd: folder })
      .output();
    assert.ok(made.success, new TextDecoder().decode(made.stderr));
  }
  await using postgres = await startOwnPostgres(
    ["ssl=on", `ssl_cert_file=${folder}/server.pem`, `ssl_key_file=${folder}/server.key`],
  );
  const url = `postgres://localhost:${new URL(postgres.url).port}/postgres?sslmode=verify-full`;
  const start = (DATABASE_URL: string) =>
    startSite(postgres.dataDir, { DATABASE_URL, PGUSER: "truthlab", GRADERS: "1" });

  await assert.rejects(start(url), /Cannot start: .*is not trusted: .*sslrootcert=FILE\n$/);
  const site = await start(`${url}&sslrootcert=${folder}/ca.pem`);

  await assertGrades(site);
  assert.equal(await site.stop(), 0);
});

Deno.test("a start waits for a database that is restarting, and says so", async () => {
  await using postgres = await startOwnPostgres();
  let attempts = 0;
  const closedUrl = `postgres://truthlab@127.0.0.1:${findFreePort()}/postgres`;
  using cable = await startCable({
    get url() {
      return ++attempts > 2 ? postgres.url : closedUrl;
    },
  });

  const site = await startSite(postgres.dataDir, { DATABASE_URL: cable.url, GRADERS: "0" });

  assert.match(site.printed(), /^Waiting up to 20 seconds\. Cannot use the database postgres:/m);
  assert.equal(await site.stop(), 0);
});

Deno.test("a socket works in each form of the URL, and a wrong one is reported in one line", async () => {
  // A socket's path may have only about 100 bytes.
  const folder = await makeServerFolder();
  await using postgres = await startOwnPostgres([`unix_socket_directories=${folder}`]);
  const { port } = new URL(postgres.url);
  const start = (DATABASE_URL: string, GRADERS = "0") =>
    startSite(postgres.dataDir, { DATABASE_URL, GRADERS, USER: "truthlab" });

  const sites = await Promise.all([
    start(`postgres://truthlab@localhost:${port}/postgres?host=${folder}`),
    start(`postgres://truthlab@${encodeURIComponent(folder)}:${port}/postgres`),
    start(`postgres:///postgres?host=${folder}&port=${port}`, "1"),
  ]);

  for (const site of sites) await assertGrades(site);
  for (const site of sites) assert.equal(await site.stop(), 0);
  await assert.rejects(
    start(`postgres://nobody@/postgres?host=${folder}&port=${port}`),
    /said: Cannot start: Cannot use the database postgres:.*host=.*: it rejects this user.*\n$/,
  );
});

Deno.test("another encoding than UTF8 is refused, with a command that makes a good database", async () => {
  await using postgres = await startOwnPostgres();
  const { port } = new URL(postgres.url);
  const run = async (line: string) => {
    const { success } = await new Deno.Command("sh", {
      args: ["-c", `${POSTGRES.folder}/${line}`],
      env: { PGHOST: "127.0.0.1", PGPORT: port, PGUSER: "truthlab" },
    }).output();
    assert.ok(success, line);
  };
  const start = (name: string) =>
    startSite(postgres.dataDir, { DATABASE_URL: postgres.url.replace(/\w+$/, name), GRADERS: "0" });

  for (const encoding of ["LATIN1", "SQL_ASCII"]) {
    await run(`createdb --encoding ${encoding} --template template0 ${encoding}`);
    const { message } = await start(encoding).then(
      () => assert.fail("It started"),
      (error) => error,
    );

    assert.match(message, new RegExp(`said: Cannot start: .* encoding ${encoding}, .*\n$`));
    await run(message.match(/`(.*)`/)[1].replace("NAME", `good_${encoding}`));
    assert.equal(await (await start(`good_${encoding}`)).stop(), 0);
  }
});

Deno.test("a missing password is reported in one line", async () => {
  const rules = `${await makeServerFolder()}/pg_hba.conf`;
  await Deno.writeTextFile(rules, "host all all 127.0.0.1/32 password\n");
  await using postgres = await startOwnPostgres([`hba_file=${rules}`]);

  await assert.rejects(
    startSite(postgres.dataDir, { DATABASE_URL: postgres.url, PGPASSWORD: "" }),
    /said: Cannot start: .*: it asks for a password: .*\n$/,
  );
});
