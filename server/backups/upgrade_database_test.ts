import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { sql } from "kysely";
import { unpackTar } from "modern-tar";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { dumpDatabase, listNames, unpackRelease } from "@/tests/support/storage/released_data.ts";
import RELEASES from "./releases.json" with { type: "json" };
import { openUpgradedDatabase } from "./upgrade_database.ts";

async function upgrade(dataDir: string): Promise<void> {
  await (await openUpgradedDatabase(dataDir)).destroy();
}

function listBackups(dataDir: string): string[] {
  return listNames(dataDir).filter((name) => name.endsWith(".tar"));
}

function execute(dataDir: string, statement: string): void {
  using db = new DatabaseSync(`${dataDir}/${DATABASE_FILE}`);
  db.exec(statement);
}

/** Returns the manifest of a backup, and the content of its database. */
async function readBackup(path: string) {
  const folder = await Deno.makeTempDir();
  for (const { header, data } of await unpackTar(await Deno.readFile(path))) {
    await Deno.writeFile(`${folder}/${header.name}`, data!);
  }
  const manifest = JSON.parse(await Deno.readTextFile(`${folder}/manifest.json`));
  return { manifest, names: listNames(folder), dump: dumpDatabase(folder) };
}

for (const [version, { commit }] of Object.entries(RELEASES)) {
  Deno.test(`an upgrade from ${version} leaves a backup in its format, and names its commit`, async () => {
    const dataDir = await unpackRelease(version);
    const [names, dump] = [listNames(dataDir), dumpDatabase(dataDir)];

    await upgrade(dataDir);
    await upgrade(dataDir);

    const [name, ...others] = listBackups(dataDir);
    const backup = await readBackup(`${dataDir}/${name}`);
    assert.deepEqual(others, []);
    assert.equal(Deno.statSync(`${dataDir}/${name}`).mode! & 0o777, 0o600);
    assert.equal(backup.manifest.format, 1);
    assert.deepEqual(backup.names, [...names, "manifest.json"].sort());
    assert.deepEqual(backup.dump, dump);
    const text = await Deno.readTextFile(`${dataDir}/how-to-go-back.txt`);
    assert.ok(text.includes(`Truthlab ${version} (commit ${commit})`), text);
  });
}

Deno.test("a new database gets no backup", async () => {
  const dataDir = await Deno.makeTempDir();

  await upgrade(dataDir);

  assert.deepEqual(listNames(dataDir), [DATABASE_FILE]);
});

Deno.test("openDatabase() leaves an older database as it is", async () => {
  const dataDir = await unpackRelease("1.5.0");
  const dump = dumpDatabase(dataDir);

  await assert.rejects(openDatabase(dataDir), /older version .*: start the site/);

  assert.deepEqual(dumpDatabase(dataDir), dump);
});

Deno.test("each upgrade after going back saves the latest work, and three backups stay", async () => {
  const dataDir = await unpackRelease("1.5.0");
  const saved = [];
  for (const round of [1, 2, 3, 4]) {
    await unpackRelease("1.5.0", dataDir);
    execute(dataDir, `update learners set name = 'Round ${round}'`);
    saved.push(dumpDatabase(dataDir));

    await upgrade(dataDir);
  }

  const backups = listBackups(dataDir).map((name) => readBackup(`${dataDir}/${name}`));
  assert.deepEqual((await Promise.all(backups)).map(({ dump }) => dump), saved.slice(1));
});

Deno.test("failed upgrades change no data, and neither add nor remove a backup", async () => {
  const dataDir = await unpackRelease("1.5.0");
  await upgrade(dataDir);
  await unpackRelease("1.5.0", dataDir);
  // A late migration creates this table.
  execute(dataDir, "create table request_keys (id text)");
  const [names, dump] = [listNames(dataDir), dumpDatabase(dataDir)];
  // As after a kill.
  await Deno.mkdir(`${dataDir}/.upgrade`);
  await Deno.writeTextFile(`${dataDir}/.upgrade/backup.tar`, "");

  for (let attempt = 0; attempt < 4; attempt++) {
    await assert.rejects(upgrade(dataDir), /already exists\. The database is unchanged/);
  }

  assert.deepEqual([listNames(dataDir), dumpDatabase(dataDir)], [names, dump]);
});

Deno.test("an upgrade refuses while the old version is running", async () => {
  const dataDir = await unpackRelease("1.5.0");
  using running = new DatabaseSync(`${dataDir}/${DATABASE_FILE}`);
  running.exec("pragma journal_mode = wal; select * from learners");

  await assert.rejects(upgrade(dataDir), /A running site uses .*: stop it first/);

  assert.deepEqual(listBackups(dataDir), []);
});

Deno.test("a newer database is refused with the latest backup that this version opens", async () => {
  const dataDir = await Deno.makeTempDir();
  const db = await openDatabase(dataDir);
  await sql`insert into kysely_migration (name, timestamp) values ('9999_later', '')`.execute(db);
  await db.destroy();
  for (const name of ["2030Z-48", "2031Z-53", "2032Z-9998"]) {
    await Deno.writeTextFile(`${dataDir}/before-upgrade-${name}.tar`, "");
  }

  await assert.rejects(upgrade(dataDir), /newer version[^]* restore \S+-2031Z-53\.tar --replace$/);
});
