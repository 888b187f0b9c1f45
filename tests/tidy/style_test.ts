import assert from "node:assert/strict";
import { listProject, listSources, readSource } from "@/tools/sources/list_sources.ts";
import { measureFunctions } from "./measure_functions.ts";

/** Maximum length of a function in lines, exclusive. */
const LINES_MAX = 70;

/** Files that may print. */
const PRINTING = /^tools\/|^main\.ts$|^server\/site\/(?:serve|write_log)\.ts$/;

/** Files are called `snake_case.ts` or `PascalCase.tsx`, except for routes. */
const FILE_NAME = /^(?:[a-z0-9_]+(?:\.(?:entry|d))?\.ts|[A-Z][A-Za-z0-9]*\.tsx)$/;
const ROUTE_NAME = /^(?:_?[a-z0-9_-]+|\[(?:\.\.\.)?[a-z_]+\])\.tsx?$/;

async function findComplaints(
  judge: (path: string, source: string) => readonly string[],
): Promise<string[]> {
  const complaints: string[] = [];
  for (const path of await listSources()) complaints.push(...judge(path, await readSource(path)));
  return complaints;
}

/** Returns a message for each line that matches a pattern. */
function linesWith(
  source: string,
  pattern: RegExp,
  describeLine: (line: number) => string,
): string[] {
  return source.split("\n").flatMap((line, index) =>
    pattern.test(line) ? [describeLine(index + 1)] : []
  );
}

Deno.test(`functions stay under ${LINES_MAX} lines`, async () => {
  const tooLong = await findComplaints((path, source) =>
    source.split("\n").length < LINES_MAX
      ? []
      : measureFunctions(source).flatMap(({ name, line, lines }) =>
        lines < LINES_MAX ? [] : [`${path}:${line}: ${name} has ${lines} lines: split it`]
      )
  );

  assert.deepEqual(tooLong, []);
});

Deno.test("measureFunctions() counts lines and names functions", () => {
  const source = "const a = () => {\n  return 1;\n};\nclass B {\n  c(): number {\n    return 2;\n" +
    "  }\n}\nexport default function D() {\n  return <p>{[1].map((e) => e)}</p>;\n}\n";

  const measured = measureFunctions(source).map(({ name, line, lines }) => [name, line, lines]);

  assert.deepEqual(measured, [["a", 1, 3], ["c", 5, 3], ["D", 9, 3], ["children", 10, 1]]);
});

Deno.test("learners see starters and the comments of api.ts without wrapped lines", async () => {
  const paths = (await listProject())
    .filter((path) => /^exercises\/[^/]+\/(?:starter|api)\.ts$/.test(path));
  assert.ok(paths.length > 0);
  const tooWide: string[] = [];
  for (const path of paths) {
    // The formatter joins short lines of code to lines of up to 100 characters.
    const pattern = path.endsWith("api.ts") ? /^(?= *(?:\/?\*|\/\/)).{81}/ : /^.{81}/;
    tooWide.push(...linesWith(await readSource(path), pattern, (line) => `${path}:${line}`));
  }

  assert.deepEqual(tooWide, []);
});

Deno.test("files are named in snake_case, components in PascalCase", async () => {
  const misnamed = (await listProject()).filter((path) => /\.tsx?$/.test(path)).filter((path) => {
    const name = path.split("/").at(-1)!;
    const isRoute = path.startsWith("routes/");
    return !FILE_NAME.test(name) && !(isRoute && ROUTE_NAME.test(name)) &&
      !/^[a-z0-9_]+_test\.tsx$/.test(name);
  });

  assert.deepEqual(misnamed, []);
});

Deno.test("only commands print to the console", async () => {
  const prints = await findComplaints((path, source) =>
    PRINTING.test(path) ? [] : linesWith(
      source,
      /^\s*console\.(?:log|info|debug|table)\(/,
      (line) => `${path}:${line}: take out what it prints`,
    )
  );

  assert.deepEqual(prints, []);
});

Deno.test("all transactions use inTransaction()", async () => {
  const complaints = await findComplaints((path, source) =>
    path === "server/db/in_transaction.ts" || path.startsWith("tests/tidy/") ? [] : linesWith(
      source,
      /\.(?:transaction|startTransaction)\(/,
      (line) => `${path}:${line}: use inTransaction() of server/db/in_transaction.ts`,
    )
  );

  assert.deepEqual(complaints, []);
});

/** Tests of SQLite's file or query plans. */
const SQLITE_TESTS = [
  "server/db/full_disk_test.ts",
  "server/give_way_test.ts",
  "server/db/open_database_test.ts",
  "tests/postgres/copy_tables_test.ts",
  "tests/server/backup_test.ts",
  "server/backups/upgrade_database_test.ts",
  "tools/backup/backup_test.ts",
  "server/db/migrate_test.ts",
  "tests/server/upgrade_test.ts",
];

Deno.test("tests of storage run on both databases", async () => {
  const complaints = await findComplaints((path, source) =>
    !path.endsWith("_test.ts") || SQLITE_TESTS.includes(path) ? [] : linesWith(
      source,
      /\bopenDatabase\((?:dataDir|scratch\.dataDir)\)/,
      (line) => `${path}:${line}: use withDatabase() of tests/support/storage/test_storage.ts`,
    )
  );

  assert.deepEqual(complaints, []);
});

Deno.test("routes write no SQL, so their tests run on one database", async () => {
  const complaints = await findComplaints((path, source) =>
    !path.startsWith("routes/") || path.endsWith("_test.ts") ? [] : linesWith(
      source,
      /\b(?:selectFrom|insertInto|updateTable|deleteFrom)\(|\bsql[.`]/,
      (line) => `${path}:${line}: move the query to its subject in server/`,
    )
  );

  assert.deepEqual(complaints, []);
});

Deno.test("only the page frame writes titles", async () => {
  const frames = ["components/Page.tsx", "routes/_app.tsx"];
  const complaints = await findComplaints((path, source) =>
    !/^(?:routes|server|components)\/.*\.tsx$/.test(path) || frames.includes(path) ? [] : linesWith(
      source,
      /· Truthlab|<Head>/,
      (line) => `${path}:${line}: use Page or PageHead of components/Page.tsx`,
    )
  );

  assert.deepEqual(complaints, []);
});

Deno.test("no file path is taken from a URL, in which a space is %20", async () => {
  const complaints = await findComplaints((path, source) =>
    linesWith(
      source,
      /import\.meta\.url\)\.pathname/,
      (line) => `${path}:${line}: use import.meta.dirname, or fileURLToPath`,
    )
  );

  assert.deepEqual(complaints, []);
});

Deno.test("no comment says that something is still to do", async () => {
  const left = await findComplaints((path, source) =>
    path.startsWith("tests/tidy/") || path.startsWith("tools/") ? [] : linesWith(
      source,
      /\b(?:TODO|FIXME|XXX)\b/,
      (line) => `${path}:${line}: do it, or make an issue of it`,
    )
  );

  assert.deepEqual(left, []);
});

Deno.test("no test is marked as the only one to run", async () => {
  const only = await findComplaints((path, source) =>
    linesWith(
      source,
      /\b(?:test|it|describe)\.only\(|^\s*only: true/,
      (line) => `${path}:${line}: take "only" out`,
    )
  );

  assert.deepEqual(only, []);
});

/** Matches a pause. A timer without a delay only yields to other tasks. */
const SLEEP =
  /waitForTimeout|networkidle|\bdelay: \d|setTimeout.*timers\/promises|setTimeout\((?:resolve|next|done), /;
const FILES_WITH_PAUSES = [
  // These set the pace of polls and of simulated traffic.
  "tests/support/wait_until.ts",
  "tests/outages/start_learners.ts",
  // These contain the pattern only as text.
  "tests/tidy/style_test.ts",
  "languages/typescript/runtime/create_refusal_error_test.ts",
];

Deno.test("no test sleeps, or waits for an idle network", async () => {
  const sleeps = await findComplaints((path, source) =>
    !/^tests\/|_test\.tsx?$/.test(path) || FILES_WITH_PAUSES.includes(path) ? [] : linesWith(
      source,
      SLEEP,
      (line) => `${path}:${line}: wait for an event, use waitUntil(), or fake the clock`,
    )
  );

  assert.deepEqual(sleeps, []);
});

Deno.test("no task asks for all permissions", async () => {
  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));
  const commands = Object.entries(tasks as Record<string, { command: string }>);

  for (const [name, { command }] of commands) {
    assert.doesNotMatch(command, /\s(?:-A|--allow-all)\b/, `deno.json: the task ${name}`);
  }
});

Deno.test("graders leave the world's queue to the engine", async () => {
  const complaints = await findComplaints((path, source) =>
    !path.startsWith("graders/") ? [] : linesWith(
      source,
      /\.queue\b|\{[^}]*\bqueue\b[^}]*\} = /,
      (line) => `${path}:${line}: steer the run with SteeredNetwork`,
    )
  );

  assert.deepEqual(complaints, []);
});
