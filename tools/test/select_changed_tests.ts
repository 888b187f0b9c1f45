/** Finds the tests that a change can break, for `deno task test --changed`. */
import { dirname, join } from "node:path/posix";
import { findReachable, type ImportGraph } from "./import_graph.ts";
import { isBelow } from "./test_sets.ts";

/**
 * Tests of files that they neither import nor name, such as the routes, which the site finds by
 * listing a folder. A row also applies if one of its files uses a changed file.
 */
export const INDIRECT_TESTS: readonly (readonly [files: RegExp, ...tests: string[]])[] = [
  [/^routes\//, "tests/routes", "tests/server"],
  [/^routes\/.*\.tsx$/, "tests/e2e/journey_test.ts", "tests/e2e/plain_pages_test.ts"],
  [/^routes\/(?:api\/)?(?:account|owner|passkeys|path|progress|token)/, "tests/e2e/account"],
  [/^routes\/(?:api\/)?(?:break|find|lab)\//, "tests/e2e/practice"],
  [/^routes\/(?:api\/)?(?:exercises|shares|submissions|t|theatre)\b/, "tests/e2e/workspace"],
  [/^routes\/(?:chapter|glossary|index|search)\b/, "tests/e2e/chapter"],
  [/^routes\/(?:lti|notifications|student-view|teach)\b/, "tests/e2e/teach", "tests/terms"],
  [
    /^routes\/(?:learn|api\/submissions)\b/,
    "tests/commands/learn_test.ts",
    "tests/commands/submit_test.ts",
  ],
  [/^routes\/offline|^islands\/offline\/|^server\/assets\//, "tests/e2e/offline_test.ts"],
  [
    /^routes\/_app|\.css$|^(?:fresh|static|tools\/build)\//,
    "tests/routes",
    "tests/e2e",
    "tests/browsers",
  ],

  [/^content\//, "server/path", "tools/check", "tests/e2e/chapter", "tests/e2e/figures"],
  [/^islands\/figures\//, "tests/e2e/figures"],
  [/^islands\/(?:language|run)\//, "tests/e2e/workspace", "tests/browsers"],
  [/^puzzles\//, "server/practice", "tests/exercises/find_it_test.ts", "tests/e2e/practice"],

  [/^(?:exercises|graders|solutions)\//, "tests/exercises", "tests/python/exercises_test.ts"],
  [/^exercises\//, "server", "tests/routes", "tests/e2e/workspace"],
  [/^(?:engine|lib)\//, "tests/package", "tests/releases"],
  [
    /^(?:languages|sandbox)\//,
    "sandbox",
    "tests/hostile",
    "tests/python",
    "tests/e2e/journey_test.ts",
    "tests/e2e/workspace/python_test.ts",
    "tests/e2e/workspace/same_trace_test.ts",
  ],

  [/^main\.ts$/, "tests/server"],
  [
    /^server\/(?:db|submissions\/queue)\//,
    "tests/kill",
    "tests/load",
    "tests/outages",
    "tests/postgres",
  ],
  [/^tools\/[^/]+$|^tools\/install\/|^deploy\/|^deno\.|^package\.json$/, "tests/commands"],
];

/** The files whose behavior the gate checks. A group captures the exercise, if there is only one. */
const GATE_FILES = /^(?:exercises|graders|solutions)\/([^/]+)\/|^(?:languages|sandbox|tools\/gate)/;

/** For more exercises, grading all their variants would take as long as a score. */
const GATE_EXERCISES_MAX = 3;

export interface ChangedTests {
  readonly testFiles: readonly string[];
  /** The exercises to pass to the gate: none for all. Undefined if it need not run. */
  readonly gateSlugs?: readonly string[];
}

/** For each file, the files that import it, or that contain its path as a string. */
export type UserGraph = ReadonlyMap<string, readonly string[]>;

/**
 * Turns the imports around, and adds what a file loads by its path, such as a worker, a script or
 * a page of the manual.
 */
export function readUserGraph(imports: ImportGraph, projectFiles: readonly string[]): UserGraph {
  const files = new Set(projectFiles);
  const uses = [...imports].filter(([user]) => files.has(user)).flatMap(([user, imported]) => {
    const named = listNamedPaths(user).filter((path) => files.has(path) && canLoad(user, path));
    return [...imported, ...named].map((used) => ({ user, used }));
  });
  const usesByFile = Map.groupBy(uses, ({ used }) => used);
  return new Map([...usesByFile].map(([used, each]) => [used, each.map(({ user }) => user)]));
}

/** Returns the strings that could be paths, except those of imports, which may be of types only. */
function listNamedPaths(user: string): string[] {
  const strings = Deno.readTextFileSync(user).matchAll(/(?<!from |import\()"([\w./-]+)"/g);
  const resolve = (text: string): string => text.startsWith(".") ? join(dirname(user), text) : text;
  return Array.from(strings, ([, text]) => resolve(text));
}

/** Tests load files from anywhere. Source that names a file of another folder only passes it on. */
function canLoad(user: string, path: string): boolean {
  if (isTest(path)) return false;
  return isTest(user) || user.startsWith("tests/") || user.split("/")[0] === path.split("/")[0];
}

function isTest(path: string): boolean {
  return /_test\.tsx?$/.test(path);
}

/** Selects the tests that use a changed file, directly or through other files. */
export function selectChangedTests(
  allTestFiles: readonly string[],
  changedFiles: readonly string[],
  users: UserGraph,
): ChangedTests {
  const affected = findReachable(users, changedFiles);
  const sources = affected.filter((path) => !isTest(path));
  // Data, such as a hostile program, and modules that have only types or are found by listing.
  const unimported = changedFiles.filter((path) =>
    !isTest(path) && !(/\.tsx?$/.test(path) && users.has(path))
  );
  const paths = [
    ...INDIRECT_TESTS.flatMap(([files, ...tests]) =>
      sources.some((path) => files.test(path)) ? tests : []
    ),
    ...unimported.flatMap((path) => findFolderWithTests(path, allTestFiles) ?? []),
  ];
  return {
    testFiles: allTestFiles.filter((file) =>
      affected.includes(file) || paths.some((path) => isBelow(file, path))
    ),
    gateSlugs: chooseGateSlugs(sources),
  };
}

/** Returns the closest folder above a file that has tests, other than the project's root. */
function findFolderWithTests(path: string, allTestFiles: readonly string[]): string | undefined {
  for (let folder = dirname(path); folder !== "."; folder = dirname(folder)) {
    if (allTestFiles.some((file) => isBelow(file, folder))) return folder;
  }
}

function chooseGateSlugs(sources: readonly string[]): readonly string[] | undefined {
  const matches = sources.map((path) => path.match(GATE_FILES)).filter((match) => match !== null);
  if (matches.length === 0) return undefined;
  const slugs = [...new Set(matches.map(([, slug]) => slug))];
  const isFewExercises = slugs.length <= GATE_EXERCISES_MAX && slugs.every(Boolean);
  return isFewExercises ? slugs : [];
}
