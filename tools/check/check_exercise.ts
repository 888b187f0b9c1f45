import { listPlans } from "@/engine/check_plans.ts";
import type { Exercise } from "@/engine/exercise_files.ts";
import type { Suite } from "@/engine/suite.ts";
import { ENTRY_POINTS } from "@/files/entry_points.ts";
import { HIDDEN_LINE } from "@/server/exercises/hidden_program.ts";
import { parseStages } from "@/server/exercises/parse_stages.ts";
import { splitHintsByStage } from "@/server/exercises/split_hints.ts";
import { UPGRADE_ADVICE } from "@/server/exercises/deleted_names.ts";
import { buildMutants, locateMutant } from "@/tools/mutants/build_mutants.ts";
import { buildVariants } from "@/tools/mutants/correct_programs.ts";
import { readExpectedFailure } from "@/tools/mutants/program_text.ts";
import { parseImports, resolveImport } from "../sources/parse_imports.ts";
import { checkStages } from "./check_stages.ts";
import { checkWorld } from "./check_world.ts";
import type { ExerciseFolders } from "./exercise_folders.ts";
import { findHintProblems, findUnknownRuns } from "./find_hint_problems.ts";

const HINT_COUNT = 3;

/**
 * Checks an exercise's files without running anything. Returns errors, each with its location and a
 * fix.
 *
 * @param importers the exercises that may import its files. Default: only itself.
 */
export function checkExerciseFiles(
  folders: ExerciseFolders,
  importers: readonly ExerciseFolders[] = [folders],
): string[] {
  const { slug, files } = folders;
  return [
    ...findMissingFiles(slug, files),
    ...findUnusedFiles(folders, importers),
    ...checkTexts(slug, files),
    ...[...files].flatMap(([path, text]) => checkFirstLines(path, text)),
    ...[...files].flatMap(([path, text]) => findHiddenImports(path, text)),
    ...findInternalImports(files),
    ...buildVariants(folders).complaints.values(),
    ...buildMutants(folders).complaints.values(),
  ];
}

const REQUIRED_FILES = ["exercise.ts", "README.md", "api.ts", "starter.ts"];
const OPTIONAL_FILES = ["hints.md", "examples.ts"];

const SOLUTIONS_FILES = [
  "solution.ts",
  "mutants.ts",
  "variants.ts",
  "survivors.ts",
  "families.ts",
  "signatures.txt",
];

function findMissingFiles(slug: string, files: ReadonlyMap<string, string>): string[] {
  const required = [
    ...REQUIRED_FILES.map((name) => `exercises/${slug}/${name}`),
    // Without either, both suites follow from the description of a service.
    ...files.has(`exercises/${slug}/examples.ts`) ? [`graders/${slug}/grader.ts`] : [],
    `solutions/${slug}/solution.ts`,
  ];
  return required.filter((path) => !files.has(path)).map((path) =>
    `${path} is missing: write it, or see what \`deno task new exercise\` creates`
  );
}

/** Finds unexpected files, and helper modules that nothing imports. */
function findUnusedFiles(
  { slug, files }: ExerciseFolders,
  importers: readonly ExerciseFolders[],
): string[] {
  const importedPaths = new Set(
    importers.flatMap((each) => [...each.files])
      .filter(([path]) => path.split("/")[1] === slug || path.startsWith("graders/"))
      .flatMap(([path, text]) => listImportedPaths(path, text)),
  );
  return [...files.keys()].filter((path) => {
    const [folder, , ...rest] = path.split("/");
    const name = rest.join("/");
    if (folder === "solutions") {
      return !SOLUTIONS_FILES.includes(name) && !/^(?:variants|wrong)\/[a-z0-9_]+\.ts$/.test(name);
    }
    const isKnown = REQUIRED_FILES.includes(name) || OPTIONAL_FILES.includes(name);
    if (folder === "exercises" && isKnown) return false;
    if (name === "grader.ts" || /_test\.ts$/.test(name)) return false;
    return !importedPaths.has(path);
  }).map((path) => `${path}: nothing in ${slug} uses it: delete it, or import it`);
}

function listImportedPaths(path: string, text: string): string[] {
  return path.endsWith(".ts")
    ? parseImports(path, text).map(({ specifier }) =>
      specifier.startsWith("@/")
        ? specifier.slice(2)
        : specifier.replace(/^\.\//, path.replace(/[^/]+$/, ""))
    )
    : [];
}

/** Finds imports that would stop the site's build, since browsers would get hidden code. */
function findHiddenImports(path: string, text: string): string[] {
  if (!/^exercises\/.*(?<!_test)\.ts$/.test(path)) return [];
  return parseImports(path, text).flatMap(({ specifier, isTypeOnly, line }) => {
    const target = resolveImport(path, specifier, {});
    return !isTypeOnly && "path" in target && /^(?:graders|solutions)\//.test(target.path)
      ? [`${path}:${line}: learners must not see ${target.path}: move what you need to exercises/`]
      : [];
  });
}

/** Finds imports of Truthlab's own files, which any release can change. */
function findInternalImports(files: ReadonlyMap<string, string>): string[] {
  const modules = [...files].filter(([path]) => /(?<!_test)\.ts$/.test(path));
  const complaints = modules.flatMap(([path, text]) =>
    parseImports(path, text).flatMap(({ specifier, line }) => {
      const target = resolveImport(path, specifier, {});
      return "path" in target && isInternal(target.path)
        ? [`${path}:${line}: ${specifier} is not an entry point`]
        : [];
    })
  );
  if (complaints.length === 0) return [];
  const entryPoints = ENTRY_POINTS.map((path) => `@/${path}`).join(", ");
  return [[...complaints, `Import only from ${entryPoints}.`, UPGRADE_ADVICE].join("\n")];
}

function isInternal(path: string): boolean {
  return !/^(?:exercises|graders|solutions)\//.test(path) && !ENTRY_POINTS.includes(path);
}

function findHintCountProblem(markdown: string, readme: string): string | undefined {
  const groups = splitHintsByStage(markdown);
  if (groups.length > 1) {
    const stageCount = parseStages(readme).length;
    if (groups.length === stageCount && groups.every(({ length }) => length > 0)) return;
    return `must match the README's ${stageCount} stages: give each a heading and at least one hint`;
  }
  const count = groups.flat().length;
  if (count === HINT_COUNT) return;
  return `has ${count} hints: write ${HINT_COUNT}, with a line --- between them`;
}

function checkTexts(slug: string, files: ReadonlyMap<string, string>): string[] {
  const complaints: string[] = [];
  const folder = `exercises/${slug}`;
  const readme = files.get(`${folder}/README.md`);
  const headings = readme?.match(/^##? .*$/gm) ?? [];
  if (readme !== undefined && headings.at(-1) !== "## Done means") {
    complaints.push(`${folder}/README.md: end it with a section "## Done means"`);
  }
  const hints = files.get(`${folder}/hints.md`);
  const hintsProblem = hints !== undefined && findHintCountProblem(hints, readme ?? "");
  if (hintsProblem) complaints.push(`${folder}/hints.md ${hintsProblem}`);
  const starter = files.get(`${folder}/starter.ts`);
  if (starter !== undefined && !starter.includes("TODO")) {
    complaints.push(`${folder}/starter.ts: mark with TODO what the learner must write`);
  }
  return complaints;
}

function checkFirstLines(path: string, text: string): string[] {
  const [topFolder, , subfolder] = path.split("/");
  if (topFolder === "exercises") return [];
  const lines = text.split("\n");
  const isWrongProgram = subfolder === "wrong";
  const complaints: string[] = [];
  if (isWrongProgram && readExpectedFailure(text) === undefined) {
    complaints.push(`${path}: in line 1, name the check that it must fail: // FAILS: <check>`);
  }
  if (lines[isWrongProgram ? 1 : 0] !== HIDDEN_LINE) {
    complaints.push(`${path}: line ${isWrongProgram ? 2 : 1} must be: ${HIDDEN_LINE}`);
  }
  return complaints;
}

export interface LoadedExercise {
  readonly slug: string;
  readonly exercise: Exercise;
  readonly examples: Suite;
  readonly grader: Suite;
}

const PUBLIC_CHECKS_RANGE = [3, 10] as const;

/** Checks an exercise's metadata, and the checks and plans of its suites. */
export function checkExerciseDeclarations(
  loaded: LoadedExercise,
  folders: ExerciseFolders,
  slugs: readonly string[],
): string[] {
  const { slug, exercise, examples, grader } = loaded;
  const place = `exercises/${slug}/exercise.ts`;
  const { checkHints = {} } = exercise;
  const complaints = [
    ...findHintProblems(checkHints),
    ...findUnknownRuns(checkHints, [...examples.checks, ...grader.checks]),
  ].map((problem) => `${place}: ${problem}`);
  for (const need of exercise.needs) {
    if (!slugs.includes(need)) complaints.push(`${place} needs ${need}: there is no such exercise`);
  }
  const { continues } = exercise;
  if (continues !== undefined && (continues === slug || !slugs.includes(continues))) {
    complaints.push(`${place} continues ${continues}: name another exercise that exists`);
  }
  for (const [path, suite] of [["exercises", examples], ["graders", grader]] as const) {
    complaints.push(...checkSuite(`${path}/${slug}`, suite, slug));
  }
  const readme = folders.files.get(`exercises/${slug}/README.md`) ?? "";
  complaints.push(...checkWorld(readme, examples, grader), ...checkStages(readme, examples));
  const publicCheckCount = examples.checks.length;
  // With stages, learners meet only a few new checks at a time.
  const hasTooMany = publicCheckCount > PUBLIC_CHECKS_RANGE[1] && parseStages(readme).length === 0;
  if (publicCheckCount < PUBLIC_CHECKS_RANGE[0] || hasTooMany) {
    complaints.push(
      `exercises/${slug}: its public suite has ${publicCheckCount} checks: write ${
        PUBLIC_CHECKS_RANGE.join(" to ")
      }`,
    );
  }
  const names = ["no-exception", ...grader.checks.map((check) => check.name)];
  const expectedFailures = [
    ...[...folders.files].map(([path, text]) => [path, readExpectedFailure(text)]),
    ...Object.entries(folders.mutants).map((
      [name, { fails }],
    ) => [locateMutant(slug, name), fails]),
  ];
  for (const [path, name] of expectedFailures) {
    if (name === undefined || names.includes(name)) continue;
    complaints.push(
      `${path} must fail ${name}, which is not a check: choose one of ${names.join(", ")}`,
    );
  }
  return complaints;
}

function checkSuite(place: string, suite: Suite, slug: string): string[] {
  const complaints: string[] = [];
  if (suite.slug !== slug) {
    complaints.push(`${place}: its suite has the slug ${suite.slug}: expected ${slug}`);
  }
  const names = suite.checks.map((check) => check.name);
  for (const { name, promise, plans } of suite.checks) {
    if (!/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(name)) {
      complaints.push(`${place}: the check "${name}": use a name like no-lost-writes`);
    }
    if (!/^[A-Z].*\.$/.test(promise) && !/^[a-z]+ .*\.$/.test(promise)) {
      complaints.push(`${place}: ${name}: write its promise as a sentence with a period`);
    }
    if (plans.length === 0) complaints.push(`${place}: ${name} has no plan: add one`);
    if (names.indexOf(name) !== names.lastIndexOf(name)) {
      complaints.push(`${place}: two checks are called ${name}: rename one`);
    }
  }
  return [...complaints, ...checkPlanNames(place, suite)];
}

/**
 * Checks that plans have unique names: a counterexample refers to its plan by name, and would
 * otherwise be replayed with the wrong one.
 */
function checkPlanNames(place: string, { checks }: Suite): string[] {
  const names = listPlans(checks).map((plan) => plan.name);
  const duplicateNames = new Set(names.filter((name, index) => names.indexOf(name) !== index));
  return [...duplicateNames].map((name) => `${place}: two plans are called "${name}": rename one`);
}
