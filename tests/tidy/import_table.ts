import { ENTRY_POINTS } from "@/files/entry_points.ts";
import {
  type FoundImport,
  type ImportTarget,
  parseImports,
  resolveImport,
} from "@/tools/sources/parse_imports.ts";

/** The allowed imports of a folder, in addition to its own files. */
interface Rule {
  /** Folders that it may import: `a/b` for a subfolder or file, `type a` for types only. */
  readonly may: readonly string[];
  /** Allowed packages. Default: all. */
  readonly packages?: readonly string[];
  /** The reason for the rule, which is part of the error message. */
  readonly because: string;
}

/** Stands for the project's root in the table. */
const ROOT = "(root)";

const SITE_FOLDERS = [
  "components",
  "content",
  "type debugger",
  "engine",
  "exercises",
  "explanations",
  "files",
  "fresh",
  "islands",
  "languages",
  "lib",
  "server",
];
const ONLY_SUBMISSIONS = "only server/submissions reaches graders, solutions and the sandbox";

/**
 * The subjects of `server/`, lowest first, each with the files that it offers to the others. A
 * subject imports only lower ones, so there is no cycle. `site` and the routes put the subjects
 * together, and may use all their files.
 */
const SUBJECTS: Readonly<Record<string, readonly string[] | "all">> = {
  // Connections, schema and migrations, but no queries.
  db: "all",
  // Bodies, cookies, errors, the content security policy and the rate limiter.
  http: "all",
  // Built files, the list for offline use, and lazy islands.
  assets: ["lazy_island.ts", "remove_unused_builds.ts"],
  // People as staff see them: roster names, searching and sorting.
  people: "all",
  audit: ["audit.ts"],
  // Saving a staff form without overwriting a colleague's change.
  forms: ["SeenField.tsx", "posted_form.ts", "save_form.ts"],
  chapter: ["sections.ts"],
  // The learner behind a request.
  learners: "all",
  exercises: [
    "TaskText.tsx",
    "TaskVersions.tsx",
    "apply_edits.ts",
    "exercises.ts",
    "gradebook_columns.ts",
    "hidden_program.ts",
    "hints.ts",
    "language_files.ts",
    "load_suites.ts",
    "parse_stages.ts",
    "program_question.ts",
    "public_check_hints.ts",
    "read_stages.ts",
    "read_task_rules.ts",
    "render_hints.ts",
    "variant.ts",
  ],
  // Storage and delivery. Each text is defined in the subject that sends it.
  notifications: ["notifications.ts"],
  // Classes and their staff, rosters, due times and grades.
  classes: [
    "CohortForm.tsx",
    "announcements.ts",
    "assignments.ts",
    "cohort_instructors.ts",
    "cohort_notes.ts",
    "cohort_rules.ts",
    "cohort_staff.ts",
    "cohorts.ts",
    "load_cohort.ts",
    "missing_exercises.ts",
    "removed_staff.ts",
    "run_cohort_change.ts",
    "staff_invitations.ts",
    "studying_staff.ts",
    "due_times/clock_times.ts",
    "due_times/due_time.ts",
    "due_times/excuses.ts",
    "due_times/follow_time_zone_rules.ts",
    "due_times/late_score.ts",
    "due_times/learner_due_time.ts",
    "due_times/schedule.ts",
    "due_times/transfer_roster_extensions.ts",
    "grades/class_scores.ts",
    "grades/final_grades.ts",
    "grades/grades.ts",
    "grades/kept_attempts.ts",
    "grades/lowered_scores.ts",
    "grades/manual_grades.ts",
    "grades/uncounted_submissions.ts",
    "grades/matrix.ts",
    "grades/parse_score.ts",
    "grades/pending_work.ts",
    "grades/roster_grades.ts",
    "grades/round_score.ts",
    "grades/score_max.ts",
    "grades/solution_openings.ts",
    "grades/standings.ts",
    "grades/summarize_attempts.ts",
    "mistakes/describe_mistake.ts",
    "mistakes/refresh_mistakes.ts",
    "roster/entry_holdings.ts",
    "roster/join_code.ts",
    "roster/leave_record.ts",
    "roster/list_people.ts",
    "roster/link_entries.ts",
    "roster/match_people.ts",
    "roster/members.ts",
    "roster/open_claims.ts",
    "roster/own_claims.ts",
    "roster/people_limit.ts",
    "roster/roster.ts",
    "roster/roster_entries.ts",
    "roster/staff_members.ts",
    "sections/section_name.ts",
    "sections/store_sections.ts",
  ],
  // Drafts, the queue, grading, regrades, shares and access to solutions.
  submissions: [
    "EmbeddedExercise.tsx",
    "drafts.ts",
    "exercise_progress.ts",
    "grading_service.ts",
    "load_exercise_work.ts",
    "public_submission.ts",
    "save_draft.ts",
    "deep_checks/read_deep_check.ts",
    "deep_checks/refresh_deep_checks.ts",
    "grader/validate_counterexample.ts",
    "queue/queue.ts",
    "regrades/regrades.ts",
    "regrades/verdict_counts.ts",
    "shares/shares.ts",
    "solutions/solution_access.ts",
  ],
  // Export and import of a whole class.
  archives: [],
  // The games: clusters and programs to break.
  practice: ["mistake_access.ts", "mistakes.ts", "task_runs.ts"],
  // A learner's way through the sections, games and exercises.
  path: ["learner_stops.ts", "stops.ts"],
  // Sign-in, sessions and tokens; merging, exporting and deleting a learner's data.
  accounts: [
    "account_context.ts",
    "account_queries.ts",
    "accounts.ts",
    "instructor_token.ts",
    "relying_party.ts",
  ],
  lti: ["lti_key.ts"],
  // Writing backups, and the upgrade of a database, which begins with one.
  backups: [],
  // Settings, startup, middleware, access rules and metrics.
  site: [],
};

const RULES: Readonly<Record<string, Rule>> = {
  files: { may: [], packages: [], because: "every command finds its files with it" },
  lib: {
    may: ["engine", "languages/languages.ts", "lib/search"],
    packages: ["preact", "valibot"],
    because: "the server and the browser share it",
  },
  "lib/raft_lab": {
    may: [
      "engine",
      "explanations/state",
      "lib/is_record.ts",
      "lib/scene",
      "type exercises/raft-replication/api.ts",
    ],
    packages: [],
    because: "the server judges a game with the code that plays it in the browser",
  },
  "lib/workspace": {
    may: ["languages/languages.ts", "lib", "type components", "type engine", "type explanations"],
    packages: [],
    because: "it says what the server gives to the workspace",
  },
  "lib/search": {
    may: [],
    packages: ["minisearch", "stemmer"],
    because: "the site and the browser search the same index",
  },
  "lib/stages": {
    may: ["type engine", "engine/check_plans.ts"],
    packages: [],
    because: "the site, the browser and the terminal all read an exercise's stages",
  },
  engine: {
    may: [],
    packages: ["pure-rand", "fflate"],
    because: "the engine is pure and the same in both homes",
  },
  exercises: {
    may: ENTRY_POINTS,
    packages: [],
    because: "an exercise is what the learner may see, and only those on Raft share files",
  },
  graders: {
    may: [...ENTRY_POINTS, "exercises"],
    packages: [],
    because: "a grader knows its own exercise only, and those whose checks it inherits",
  },
  solutions: {
    may: [...ENTRY_POINTS, "exercises"],
    packages: [],
    because: "a solution knows its own exercise only",
  },
  puzzles: { may: ["engine"], packages: [], because: "browsers run its checks" },
  languages: {
    may: ["engine", "files", "lib"],
    packages: ["node:buffer", "@lezer/javascript", "@lezer/python", "acorn", "sucrase"],
    because: "a language runs in the browser too, and knows neither exercises nor the sandbox",
  },
  sandbox: {
    may: ["debugger", "engine", "type explanations", "files", "languages", "lib", "sandbox/inner"],
    because: "the sandbox must not depend on exercises",
  },
  "sandbox/inner": {
    may: ["engine", "languages", "lib"],
    because: "the lockdown runs in the browser too",
  },
  fresh: { may: ["files"], because: "it stands in for a library" },
  explanations: {
    may: [
      "engine",
      "lib",
      "languages/hints.ts",
      "languages/python/spell_data.ts",
      "type languages",
    ],
    packages: [],
    because: "pages, the terminal and Gradescope share its words, so it knows no DOM",
  },
  debugger: {
    may: ["engine", "explanations", "lib", "languages/probe.ts", "type languages"],
    packages: [],
    because: "it runs wherever a program does, and knows neither a language nor an exercise",
  },
  components: {
    may: [
      "type debugger",
      "explanations",
      "lib",
      "fresh",
      "languages/languages.ts",
      "type engine",
      "engine/counterexamples/kept_steps.ts",
      "engine/counterexamples/message_type.ts",
      "engine/counterexamples/name_node.ts",
      "engine/counterexamples/split_sentence.ts",
      "engine/linearizability/client_operations.ts",
      "engine/world/data_types.ts",
      "engine/world/provided_code.ts",
    ],
    because: "an island inside a component arrives as children",
  },
  islands: {
    may: [
      "components",
      "debugger",
      "engine",
      "exercises",
      "explanations",
      "languages",
      "lib",
      "fresh",
      "sandbox/inner",
      "type sandbox/questions",
    ],
    because: "an island is sent to the browser",
  },
  content: { may: ["lib/path.ts"], because: "it is the course's text and order, and nothing else" },
  server: { may: SITE_FOLDERS, because: ONLY_SUBMISSIONS },
  "server/submissions": {
    may: [...SITE_FOLDERS, "graders", "solutions", "sandbox"],
    because: "a subject knows no route",
  },
  routes: { may: SITE_FOLDERS, because: ONLY_SUBMISSIONS },
  [ROOT]: { may: ["files", "fresh", "server"], because: "main.ts only starts the server" },
  tools: { may: ["*"], because: "" },
  tests: { may: ["*"], because: "" },
};

/** Folders that no other folder may import. */
const NEVER_IMPORTED = ["tests", "tools"];

/** Folders whose subfolders may not import each other. */
const SLUG_FOLDERS = ["exercises", "graders", "solutions"];

/** The later Raft exercises and their graders inherit checks from these. */
const INHERITED_FOLDERS = /^(?:exercises|graders)\/raft-(?:election|replication|persistence)\//;

/** Returns all forbidden imports of a file, as `file:line imports x: rule`. */
export function findForbidden(
  path: string,
  source: string,
  packages: Readonly<Record<string, string>> = {},
): string[] {
  return findForbiddenAmong(path, parseImports(path, source), packages);
}

/** Like `findForbidden`, for imports that are already parsed. */
export function findForbiddenAmong(
  path: string,
  imports: readonly FoundImport[],
  packages: Readonly<Record<string, string>>,
): string[] {
  return imports.flatMap(({ specifier, isTypeOnly, line }) => {
    const target = resolveImport(path, specifier, packages);
    const complaint = reachesIntoAdapter(path, specifier)
      ? 'import only "fresh" and "fresh/runtime", since the real Fresh can take their place'
      : findComplaint(path, target, isTypeOnly);
    return complaint === undefined ? [] : [`${path}:${line} imports ${specifier}: ${complaint}`];
  });
}

/** Returns whether a file outside `fresh/` imports one of its files, and not through the import map. */
function reachesIntoAdapter(path: string, specifier: string): boolean {
  const target = resolveImport(path, specifier, {});
  return "path" in target && folderOf(target.path) === "fresh" && folderOf(path) !== "fresh";
}

function findComplaint(
  path: string,
  target: ImportTarget,
  isTypeOnly: boolean,
): string | undefined {
  const home = folderOf(path);
  const rule = RULES[home];
  if (rule === undefined) {
    return `no rule for ${home}/: add one to tests/tidy/import_table.ts`;
  }
  if ("package" in target) {
    const name = target.package.match(/^(?:@[^/]+\/)?[^/]+/)![0];
    const isAllowed = isTest(path) || isTypeOnly ||
      (rule.packages?.includes(name) ?? true);
    return isAllowed ? undefined : `${home} may not import packages, since ${rule.because}`;
  }
  const targetFolder = folderOf(target.path);
  if (SLUG_FOLDERS.includes(home) && SLUG_FOLDERS.includes(targetFolder)) {
    const inherits = /^(?:exercises|graders)\/raft-/.test(path) &&
      INHERITED_FOLDERS.test(target.path);
    if (subfolderOf(path) !== subfolderOf(target.path) && !inherits) {
      return `${subfolderOf(path)} may not import ${
        subfolderOf(target.path)
      }, since ${rule.because}`;
    }
  }
  const isShared = /^(?:engine|lib)\//.test(target.path);
  if (SLUG_FOLDERS.includes(home) && isShared && !ENTRY_POINTS.includes(target.path)) {
    return `use one of ${listOf(ENTRY_POINTS)}, since authors copy the exercises`;
  }
  if (rule.may[0] === "*" || isTest(path)) return undefined;
  if (path.startsWith("server/") && target.path.startsWith("server/")) {
    return findSubjectComplaint(path, target.path);
  }
  if (path.startsWith("server/") && targetFolder === "islands" && !target.path.endsWith(".tsx")) {
    return "server may import only components from islands: move what both use to lib";
  }
  if (home === targetFolder) return undefined;
  if (path === "server/version.ts" && target.path === "deno.json") return undefined;
  if (NEVER_IMPORTED.includes(targetFolder)) return `nobody imports ${targetFolder}`;
  if (mayImport(rule, target.path, isTypeOnly)) return undefined;
  return `${home} may import ${listOf(rule.may)}, since ${rule.because}`;
}

function findSubjectComplaint(path: string, targetPath: string): string | undefined {
  if (isOutsideSubjects(targetPath)) return undefined;
  if (isOutsideSubjects(path)) return "a file that all subjects use may import none of them";
  const [own, other] = [path, targetPath].map(subfolderOf);
  const names = Object.keys(SUBJECTS);
  const unknown = [own, other].find((name) => !names.includes(name));
  if (unknown !== undefined) {
    return `${unknown} is no subject: add it to tests/tidy/import_table.ts`;
  }
  if (own === other || own === "site") return undefined;
  if (names.indexOf(other) > names.indexOf(own)) {
    return `${own} may import only the subjects listed before it, since there must be no cycle`;
  }
  const offered = SUBJECTS[other];
  if (offered === "all" || offered.includes(targetPath.slice(`server/${other}/`.length))) {
    return undefined;
  }
  return `${other} offers ${listOf(offered)} to other subjects`;
}

function isOutsideSubjects(path: string): boolean {
  return /^server\/[^/]+$/.test(path);
}

function mayImport(rule: Rule, path: string, isTypeOnly: boolean): boolean {
  const folder = folderOf(path);
  return rule.may.some((allowed) => {
    const name = allowed.replace(/^type /, "");
    if (name !== allowed && !isTypeOnly) return false;
    return folder === name || path === name || path.startsWith(`${name}/`) ||
      folder.startsWith(`${name}/`);
  });
}

/** Tests may import more than the code that they test. */
function isTest(path: string): boolean {
  return /_test\.tsx?$/.test(path);
}

function listOf(may: readonly string[]): string {
  return may.length === 0 ? "nothing" : may.join(", ");
}

function subfolderOf(path: string): string {
  return path.split("/")[1];
}

function folderOf(path: string): string {
  const inner = Object.keys(RULES).find((name) =>
    name.includes("/") && path.startsWith(`${name}/`)
  );
  return inner ?? (path.includes("/") ? path.split("/")[0] : ROOT);
}
