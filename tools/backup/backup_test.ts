import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { gzipSync } from "node:zlib";
import { packTar, unpackTar } from "modern-tar";
import { sql } from "kysely";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { DATABASE_FILE, INSTRUCTOR_TOKEN_FILE, SIGNING_KEY_FILE } from "@/server/data_files.ts";
import { openSigner } from "@/server/http/signer.ts";
import { markDatabaseMoved } from "@/server/db/moved_database.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import { findSubmission } from "@/server/submissions/submissions.ts";
import { ROOT } from "@/files/root.ts";
import { makeBackup } from "@/server/backups/make_backup.ts";
import { listOwnFiles, placeOwnExercises } from "./own_exercises.ts";
import { restoreBackup } from "./restore_backup.ts";

interface BackupPaths {
  readonly dataDir: string;
  /** Path for the backup file. */
  readonly file: string;
  /** An empty folder to restore to. */
  readonly target: string;
}

/** Provides a data folder with all files of a site, and one submission. */
async function withData(body: (context: BackupPaths) => Promise<void>): Promise<void> {
  const folder = await Deno.makeTempDir();
  try {
    const dataDir = `${folder}/data`;
    await Deno.mkdir(dataDir);
    await openSigner(dataDir);
    await createInstructorToken(dataDir);
    const db = await openDatabase(dataDir);
    const commonFields = { learnerId: "ada", learnerName: "Ada", slug: "x", createdAt: "" };
    await enqueueSubmission(db, { id: "s1", source: "x".repeat(20_000), ...commonFields });
    await db.destroy();
    await body({ dataDir, file: `${folder}/backup.tar`, target: `${folder}/target` });
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

async function listNames(folder: string): Promise<string[]> {
  const names: string[] = [];
  for await (const { name } of Deno.readDir(folder)) names.push(name);
  return names.sort();
}

async function hasSubmission(dataDir: string, id: string): Promise<boolean> {
  const db = await openDatabase(dataDir);
  try {
    return await findSubmission(db, id) !== undefined;
  } finally {
    await db.destroy();
  }
}

Deno.test("restoreBackup() restores all files of makeBackup(), readable only by their owner", () =>
  withData(async ({ dataDir, file, target }) => {
    const manifest = await makeBackup(dataDir, file);

    await restoreBackup(file, target);

    assert.equal((await Deno.stat(file)).mode! & 0o777, 0o600);
    assert.deepEqual(manifest.files.map(({ name }) => name), [
      SIGNING_KEY_FILE,
      INSTRUCTOR_TOKEN_FILE,
      DATABASE_FILE,
    ]);
    assert.deepEqual(
      await listNames(target),
      [INSTRUCTOR_TOKEN_FILE, SIGNING_KEY_FILE, DATABASE_FILE].sort(),
    );
    for (const name of [SIGNING_KEY_FILE, INSTRUCTOR_TOKEN_FILE]) {
      const [before, after] = await Promise.all(
        [dataDir, target].map((folder) => Deno.readFile(`${folder}/${name}`)),
      );
      assert.deepEqual(after, before);
    }
    for (const name of await listNames(target)) {
      assert.equal((await Deno.stat(`${target}/${name}`)).mode! & 0o777, 0o600, name);
    }
    assert.ok(await hasSubmission(target, "s1"));
  }));

Deno.test("makeBackup() writes only its file, and never overwrites one", () =>
  withData(async ({ dataDir, file }) => {
    await makeBackup(dataDir, file);
    const bytes = await Deno.readFile(file);

    await assert.rejects(makeBackup(dataDir, file), {
      name: "BackupError",
      message: `${file} already exists: choose another file name`,
    });

    assert.deepEqual(await Deno.readFile(file), bytes);
    assert.deepEqual(await listNames(file.replace(/\/[^/]*$/, "")), ["backup.tar", "data"]);
  }));

Deno.test("makeBackup() writes no file if the database is damaged", () =>
  withData(async ({ dataDir, file }) => {
    const path = `${dataDir}/${DATABASE_FILE}`;
    const bytes = await Deno.readFile(path);
    bytes.fill(0xab, 4096);
    await Deno.writeFile(path, bytes);

    await assert.rejects(makeBackup(dataDir, file), /damaged|malformed/);

    assert.deepEqual(await listNames(file.replace(/\/[^/]*$/, "")), ["data"]);
  }));

Deno.test("restoreBackup() rejects a file in which any byte was changed", () =>
  withData(async ({ dataDir, file, target }) => {
    await makeBackup(dataDir, file);
    const bytes = await Deno.readFile(file);
    // Positions of bytes to damage: in the manifest, the key, the token's hash, and the first and
    // last page of the database.
    const text = new TextDecoder("latin1").decode(bytes);
    const positions = [
      text.indexOf('"sha256"') + 12,
      text.indexOf(SIGNING_KEY_FILE, 2_000) + 512,
      text.indexOf(INSTRUCTOR_TOKEN_FILE, 2_000) + 512,
      text.indexOf("SQLite format 3"),
      text.lastIndexOf("xxxx"),
    ];
    for (const place of positions) {
      const damaged = bytes.slice();
      damaged[place] ^= 1;
      await Deno.writeFile(file, damaged);

      await assert.rejects(restoreBackup(file, target), {
        name: "BackupError",
        message: /backup\.tar is damaged: .*\. Use another backup$/,
      }, `byte ${place}`);

      assert.deepEqual(await listNames(target), []);
    }
  }));

Deno.test("restoreBackup() reads a backup that was compressed with gzip", () =>
  withData(async ({ dataDir, file, target }) => {
    await makeBackup(dataDir, file);
    const compressed = gzipSync(await Deno.readFile(file));

    await Deno.writeFile(file, compressed.subarray(0, compressed.length >> 1));
    await assert.rejects(restoreBackup(file, target), /is damaged/);
    await Deno.writeFile(file, compressed);
    await restoreBackup(file, target);

    assert.ok(await hasSubmission(target, "s1"));
  }));

Deno.test("restoreBackup() rejects an incomplete file", () =>
  withData(async ({ dataDir, file, target }) => {
    await makeBackup(dataDir, file);
    const bytes = await Deno.readFile(file);
    for (const length of [0, 100, 512, 700, 2_000, bytes.length >> 1, bytes.length - 3_000]) {
      await Deno.writeFile(file, bytes.slice(0, length));

      await assert.rejects(restoreBackup(file, target), { name: "BackupError" }, `${length}`);

      assert.deepEqual(await listNames(target), []);
    }
  }));

Deno.test("restoreBackup() rejects other files", () =>
  withData(async ({ file, target }) => {
    await Deno.writeTextFile(file, "not an archive, ".repeat(1_000));
    await assert.rejects(restoreBackup(file, target), { name: "BackupError" });

    const data = new TextEncoder().encode("{}");
    await Deno.writeFile(file, await packTar([{ header: { name: "a.txt", size: 2 }, body: data }]));
    await assert.rejects(restoreBackup(file, target), /is not a backup of Truthlab/);

    await assert.rejects(restoreBackup(`${file}.none`, target), /^BackupError: There is no file/);
  }));

Deno.test("restoreBackup() unpacks nothing that its manifest does not list", () =>
  withData(async ({ dataDir, file, target }) => {
    await makeBackup(dataDir, file);
    const entries = await unpackTar(await Deno.readFile(file));
    const extra = { name: "../escaped", size: 1, type: "file" } as const;
    entries.push({ header: extra, data: new Uint8Array(1) });
    await Deno.writeFile(file, await packTar(entries));

    await assert.rejects(restoreBackup(file, target), /which is not in its manifest/);

    assert.deepEqual(await listNames(target), []);
  }));

Deno.test("restoreBackup() rejects files that are longer than their manifest says", () =>
  withData(async ({ dataDir, file, target }) => {
    await makeBackup(dataDir, file);
    const entries = await unpackTar(await Deno.readFile(file));
    const last = entries.at(-1)!;
    const data = new Uint8Array(last.header.size! + 1_000_000);
    entries[entries.length - 1] = { header: { ...last.header, size: data.length }, data };
    await Deno.writeFile(file, await packTar(entries));

    await assert.rejects(restoreBackup(file, target), /bytes instead of/);

    assert.deepEqual(await listNames(target), []);
  }));

Deno.test("restoreBackup() rejects a manifest of another shape", () =>
  withData(async ({ dataDir, file, target }) => {
    await makeBackup(dataDir, file);
    const [{ header }, ...rest] = await unpackTar(await Deno.readFile(file));
    const manifests: unknown[] = [null, 3, [], { format: 1 }, { format: 1, files: 3 }];
    manifests.push({ format: 1, files: [3] }, { format: 1, files: [{ name: "../x" }] });
    manifests.push({ format: 1, files: [{ name: DATABASE_FILE }] });
    for (const manifest of manifests) {
      const data = new TextEncoder().encode(JSON.stringify(manifest));
      const first = { header: { ...header, size: data.length }, data };
      await Deno.writeFile(file, await packTar([first, ...rest]));

      await assert.rejects(restoreBackup(file, target), { name: "BackupError" });

      assert.deepEqual(await listNames(target), []);
    }
  }));

Deno.test("restoreBackup() rejects a schema that is newer than the program", () =>
  withData(async ({ dataDir, file, target }) => {
    const db = await openDatabase(dataDir);
    await sql`insert into kysely_migration (name, timestamp) values ('9999_later', '')`.execute(db);
    await db.destroy();
    const { migration } = await makeBackup(dataDir, file);

    await assert.rejects(restoreBackup(file, target), {
      name: "DatabaseError",
      message: /newer version of this program \(it has migration 9999_later\)/,
    });

    assert.equal(migration, "9999_later");
    assert.deepEqual(await listNames(target), []);
  }));

Deno.test("restoreBackup() replaces data only on request, and moves the old data aside", () =>
  withData(async ({ dataDir, file }) => {
    await makeBackup(dataDir, file);
    const db = await openDatabase(dataDir);
    const commonFields = {
      learnerId: "bob",
      learnerName: "Bob",
      slug: "x",
      source: "",
      createdAt: "",
    };
    await enqueueSubmission(db, { id: "s2", ...commonFields });
    await db.destroy();

    await assert.rejects(restoreBackup(file, dataDir), /is not empty: add --replace/);
    assert.ok(await hasSubmission(dataDir, "s2"));
    const { replaced } = await restoreBackup(file, dataDir, { replaces: true });

    assert.ok(await hasSubmission(dataDir, "s1"));
    assert.equal(await hasSubmission(dataDir, "s2"), false);
    assert.ok(await hasSubmission(replaced!, "s2"));
  }));

Deno.test("restoreBackup() replaces a damaged database", () =>
  withData(async ({ dataDir, file }) => {
    await makeBackup(dataDir, file);
    await Deno.writeTextFile(`${dataDir}/${DATABASE_FILE}`, "not a database, ".repeat(100));

    await restoreBackup(file, dataDir, { replaces: true });

    assert.ok(await hasSubmission(dataDir, "s1"));
  }));

Deno.test("restoreBackup() never replaces a database that is in use", () =>
  withData(async ({ dataDir, file }) => {
    await makeBackup(dataDir, file);
    const db = await openDatabase(dataDir);

    await assert.rejects(restoreBackup(file, dataDir, { replaces: true }), {
      name: "DatabaseError",
      message: /^A running site uses .*: stop it first$/,
    });

    await db.destroy();
    assert.ok(await hasSubmission(dataDir, "s1"));
  }));

Deno.test("makeBackup() rejects data that were moved to a server, and restoreBackup() restores them", () =>
  withData(async ({ dataDir, file }) => {
    await makeBackup(dataDir, file);
    await markDatabaseMoved(dataDir, "postgres://db.example.org/truthlab");

    await assert.rejects(makeBackup(dataDir, `${file}.2`), /was moved to postgres:/);
    await restoreBackup(file, dataDir, { replaces: true });

    assert.ok(await hasSubmission(dataDir, "s1"));
  }));

Deno.test("restoreBackup() keeps the backup, even if it is in the data folder", () =>
  withData(async ({ dataDir }) => {
    const file = `${dataDir}/today.tar`;
    await makeBackup(dataDir, file);

    for (let times = 0; times < 2; times++) await restoreBackup(file, dataDir, { replaces: true });

    assert.ok(await hasSubmission(dataDir, "s1"));
  }));

const OWN_FILES = {
  "exercises/ids/README.md": "The task",
  [`exercises/ids/python/${"long ä ".repeat(30)}.py`]: "",
  "exercises/locks/README.md": "Another task",
  "graders/ids/grader.ts": "The grader",
  "graders/shared.ts": "A helper",
  "solutions/ids/solution.ts": "The solution",
};

function writeTexts(folder: string, texts: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(texts)) {
    Deno.mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
    Deno.writeTextFileSync(`${folder}/${path}`, text);
  }
}

function readTexts(folder: string): Record<string, string> {
  return Object.fromEntries(
    listOwnFiles(folder).map((path) => [path, Deno.readTextFileSync(`${folder}/${path}`)]),
  );
}

/** Backs up `OWN_FILES`, and restores them into the data folder. Returns their folder there. */
async function restoreOwnFiles({ dataDir, file, target }: BackupPaths): Promise<string> {
  writeTexts(`${dataDir}-own`, OWN_FILES);
  await makeBackup(dataDir, file, { folder: `${dataDir}-own`, paths: Object.keys(OWN_FILES) });
  await restoreBackup(file, target);
  return `${target}/own-exercises`;
}

Deno.test("a backup brings back own exercises and their shared files", () =>
  withData(async (paths) => {
    const [restored, own] = [await restoreOwnFiles(paths), `${paths.target}-own`];
    writeTexts(own, { "exercises/ids/README.md": "The task" });

    assert.deepEqual(await placeOwnExercises(restored, own), []);

    assert.deepEqual([readTexts(own), existsSync(restored)], [OWN_FILES, false]);
  }));

Deno.test("a restore leaves a changed exercise alone, and keeps the backup's version", () =>
  withData(async (paths) => {
    const [restored, own] = [await restoreOwnFiles(paths), `${paths.target}-own`];
    writeTexts(own, { "graders/ids/grader.ts": "A newer grader" });

    assert.deepEqual(await placeOwnExercises(restored, own), ["ids"]);

    assert.deepEqual(readTexts(own), {
      "exercises/locks/README.md": "Another task",
      "graders/ids/grader.ts": "A newer grader",
      "graders/shared.ts": "A helper",
    });
    assert.deepEqual(readTexts(restored), OWN_FILES);
  }));

Deno.test("a backup in the format without exercises leaves the restored ones in place", () =>
  withData(async (paths) => {
    const restored = await restoreOwnFiles(paths);
    await makeBackup(paths.dataDir, `${paths.file}.old`);

    await restoreBackup(`${paths.file}.old`, paths.target, { replaces: true });

    assert.deepEqual(readTexts(restored), OWN_FILES);
  }));

Deno.test("a clone's backup leaves out the built-in exercises", () => {
  assert.deepEqual(listOwnFiles(ROOT).filter((path) => path.includes("/gcounter/")), []);
});

Deno.test("restoreBackup() rejects an exercise's file that lies outside its folder", () =>
  withData(async ({ file, target }) => {
    const files = [{ name: DATABASE_FILE }, { name: "own-exercises/graders/../../../x" }];
    const body = JSON.stringify({ format: 2, files });
    const header = { name: "manifest.json", size: body.length };
    await Deno.writeFile(file, await packTar([{ header, body }]));

    await assert.rejects(restoreBackup(file, target), /lists the unknown file own-exercises/);
  }));
