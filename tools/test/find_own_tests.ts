/** Finds the tests that were written for a file. Most other tests reach it too, through a site. */
import { basename, dirname } from "node:path/posix";
import { findReachable, type ImportGraph } from "./import_graph.ts";
import { listRuns } from "./select_tests.ts";
import { findTestSet, isBelow, type TestRun } from "./test_sets.ts";
import { STYLESHEET, TEST_SUBJECTS } from "./test_subjects.ts";

/** Lists the quick tests, and the slow tests of the changed files. */
export function listRunsForChanges(
  allFiles: readonly string[],
  changedFiles: readonly string[],
  graph: ImportGraph,
): TestRun[] {
  const runs = listRuns(allFiles);
  const slowFiles = runs.filter((run) => findTestSet(run) !== "quick").map(({ file }) => file);
  const ownTests = findOwnTests([...new Set(slowFiles)], changedFiles, graph);
  return runs.filter((run) => findTestSet(run) === "quick" || ownTests.includes(run.file));
}

/** Returns those of some tests that belong to the changed files. The graph covers all source. */
export function findOwnTests(
  tests: readonly string[],
  changedFiles: readonly string[],
  graph: ImportGraph,
): string[] {
  const matchers = tests.map((test) => ({ test, matches: createSubjectMatcher(test, graph) }));
  const importers = reverseGraph(graph);

  function findForSource(path: string): string[] {
    // A file without tests gets those of its nearest importers.
    const seen = new Set<string>();
    let files = [path];
    while (files.length > 0) {
      const found = matchers.filter(({ matches }) => files.some(matches));
      if (found.length > 0) return found.map(({ test }) => test);
      for (const file of files) seen.add(file);
      const users = new Set(files.flatMap((file) => importers.get(file) ?? []));
      files = [...users].filter((file) => !seen.has(file) && !isBelow(file, "tests"));
    }
    return [];
  }

  function findForHelper(path: string): string[] {
    if (importers.has(path)) return findReachable(importers, [path]);
    // Nothing imports data, so it belongs to the nearest folder with tests.
    for (let folder = dirname(path); folder !== "tests"; folder = dirname(folder)) {
      const found = tests.filter((test) => isBelow(test, folder));
      if (found.length > 0) return found;
    }
    return [];
  }

  const found = new Set(changedFiles.flatMap((path) => {
    if (/_test\.tsx?$/.test(path)) return [path];
    if (isBelow(path, "tests")) return findForHelper(path);
    return (path.endsWith(".css") ? [path, STYLESHEET] : [path]).flatMap(findForSource);
  }));
  return tests.filter((test) => found.has(test));
}

/** Returns a function that says whether a source file is one of a test's subjects. */
export function createSubjectMatcher(test: string, graph: ImportGraph): (path: string) => boolean {
  const text = Deno.readTextFileSync(test);
  const imports = graph.get(test) ?? [];
  const listed = Object.entries(TEST_SUBJECTS).filter(([path]) => isBelow(test, path))
    .flatMap(([, subjects]) => subjects);
  const name = normalizeName(basename(test));
  // Many other tests use an exercise only as an example.
  const testsExercises = /^tests\/(?:exercises|python)\//.test(test);
  return (path) => {
    if (dirname(path) === dirname(test) || imports.includes(path)) return true;
    if (listed.some((subject) => isBelow(path, subject))) return true;
    const slug = /^(?:exercises|graders|solutions)\/([^/]+)\//.exec(path)?.[1];
    if (slug !== undefined) return testsExercises && text.includes(slug);
    // Unit tests have common names, and quote paths as sample data.
    if (!isBelow(test, "tests")) return false;
    return text.includes(`"${path}"`) || path.split("/").map(normalizeName).includes(name);
  };
}

/** Makes `trace_viewer`, `TraceViewer.tsx` and `trace_viewer_test.ts` equal. */
function normalizeName(name: string): string {
  return name.replace(/(?:_test)?\.\w+$|[-_]/g, "").toLowerCase();
}

function reverseGraph(graph: ImportGraph): ImportGraph {
  const edges = [...graph].flatMap(([from, imports]) => imports.map((to) => ({ from, to })));
  const edgesByTarget = Map.groupBy(edges, ({ to }) => to);
  return new Map([...edgesByTarget].map(([to, edges]) => [to, edges.map(({ from }) => from)]));
}
