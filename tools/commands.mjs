// @ts-check
/** The table of commands. It is JavaScript, since the installed program reads it with Node. */
import * as authorHelp from "./install/author_help.mjs";

/**
 * @typedef {object} Command A task of deno.json, whose program is `tools/NAME.ts`.
 * @property {readonly string[]} flags Its minimal permissions. `permissions.ts` fills in each `$name`.
 * @property {"site" | "grader"} [build] What to build before it starts.
 * @property {boolean} [needsAllPackages] Whether it needs the packages for development.
 * @property {boolean} [needsSettings] If they are invalid, it may only read them and report that.
 * @property {InstalledCommand} [installed] Present if the installed program has it too.
 * @property {string} [instead] Advice for users of the installed program, which lacks it.
 */

/**
 * @typedef {object} InstalledCommand
 * @property {string} summary Its line in `truthlab --help`.
 * @property {string} [authorHelp] Marks a command for authors, which runs unbundled in a workspace.
 * @property {readonly string[]} [checkoutOptions] Options that use files of Truthlab itself.
 * @property {boolean} [ignoresExercises] It loads no exercise, so a draft cannot break it.
 * @property {boolean} [writesExercises] It runs in EXERCISES_DIR.
 * @property {boolean} [isService] It runs until it is stopped.
 */

/**
 * Variables that `readSettings` reads. The site gets permission to read these and the variables of
 * its libraries.
 */
export const SETTINGS_VARIABLES = [
  "HOST",
  "PORT",
  "DATA_DIR",
  "GRADER_REQUIRE_OS_SANDBOX",
  "SUBMISSIONS_PER_MINUTE",
  "METRICS_TOKEN",
  "GRADERS",
  "DEEP_CHECK",
  "DATABASE_URL",
  "TRUST_PROXY",
  "MEMBERS_ONLY",
  "OIDC_ISSUER",
  "OIDC_CLIENT_ID",
  "OIDC_CLIENT_SECRET",
  "OIDC_NAME",
  "OIDC_HOSTS",
  "LTI_HOSTS",
  "SMTP_URL",
  "MAIL_FROM",
  "SITE_URL",
  "SITE_OPERATOR",
  "SITE_HELP",
  "LOG_FILE",
  "EXERCISES_DIR",
];

/** For commands whose input and output can be in any folder. */
const ANY_FILE = ["--allow-read", "--allow-write"];

const BUILD_FLAGS = [
  "--allow-read=$project,$packages",
  "--allow-write=_fresh",
  // All variables, since esbuild's child process gets a copy of them.
  "--allow-env",
  "--allow-run=$esbuild,$deno",
];

/** For a process with a database and graders. */
const SERVER_FLAGS = [
  // Limits the memory for new objects. Requests create many short-lived ones, and without the
  // limit, a busy server holds 60 MB more than it uses. Old objects would grow to three times
  // the live ones before V8 collects them.
  "--v8-flags=--max-semi-space-size=4,--heap-growing-percent=50",
  // Aborts a request's signal only if the client has left. Without it, Deno prints a warning.
  "--unstable-no-legacy-abort",
  "--allow-read=$project,$data,$deno,$databaseSocket,$databaseFiles",
  "--allow-write=$data,$databaseSocket,$log",
  // The sandbox's tools find each other on the PATH. `launch.sh` sets OPEN_FILES_LIMIT.
  `--allow-env=${SETTINGS_VARIABLES},$esbuildVariables,PATH,OPEN_FILES_LIMIT,$databaseVariables`,
  "--allow-run=$deno,$sandbox",
  // The size of the memory decides how many gradings can be paused.
  "--allow-sys=systemMemoryInfo",
];

/** esbuild and SES read all variables. */
const SCORING_FLAGS = ["--allow-read=$project,$packages,$deno", "--allow-env"];

/** The runner starts other Deno processes, each with the permissions of its group of tests. */
const TEST_FLAGS = [
  // Browsers and sandboxing tools can be anywhere on the PATH.
  "--allow-read",
  "--allow-write=$temp",
  "--allow-env",
  "--allow-sys=uid",
  // Needed to find a free port.
  "--allow-net=127.0.0.1",
  "--allow-run=$deno,$setpriv,$git,$sandbox,$esbuild,$postgres",
];

const GRADING_FLAGS = [
  "--allow-read",
  "--allow-env=GRADER_REQUIRE_OS_SANDBOX,PATH,$esbuildVariables",
  "--allow-run=$deno,$sandbox",
];

/** @type {Readonly<Record<string, Command>>} */
export const COMMANDS = {
  start: {
    flags: [...SERVER_FLAGS, "--allow-net=$siteHosts,$databaseHost"],
    needsSettings: true,
    installed: { summary: "serve the site, until Ctrl-C", isService: true },
  },
  token: {
    flags: [...ANY_FILE, "--allow-env"],
    installed: { summary: "create a new instructor's token", ignoresExercises: true },
  },
  backup: {
    flags: [...ANY_FILE, `--allow-env=${SETTINGS_VARIABLES},OWN_EXERCISES_DIR`],
    installed: { summary: "write the site's data to one file", ignoresExercises: true },
  },
  restore: {
    flags: [...ANY_FILE, `--allow-env=${SETTINGS_VARIABLES},OWN_EXERCISES_DIR`],
    installed: { summary: "restore a backup", ignoresExercises: true },
  },
  grade: {
    flags: GRADING_FLAGS,
    build: "grader",
    installed: { summary: "grade a file with an exercise's hidden checks" },
  },
  submit: {
    flags: [
      "--allow-net",
      "--allow-read",
      "--allow-env=TRUTHLAB_TOKEN,HOME,USERPROFILE,XDG_CONFIG_HOME",
    ],
    installed: { summary: "submit a file to a site" },
  },
  replay: {
    flags: GRADING_FLAGS,
    build: "grader",
    installed: { summary: "print a counterexample, and run it again" },
  },
  grader: {
    flags: [...SERVER_FLAGS, "--allow-net=$databaseHost"],
    build: "site",
    needsSettings: true,
    installed: { summary: "grade submissions for sites that share a database", isService: true },
  },
  migrate: {
    flags: [
      "--allow-read=$project,$databaseSocket,$databaseFiles",
      "--allow-write=$databaseSocket",
      "--allow-net=$databaseHost",
      `--allow-env=${SETTINGS_VARIABLES},$postgresVariables`,
    ],
    installed: { summary: "upgrade a PostgreSQL database to this version", ignoresExercises: true },
  },
  "migrate:postgres": {
    flags: [
      ...ANY_FILE,
      "--allow-net=$databaseHost",
      `--allow-env=${SETTINGS_VARIABLES},$postgresVariables`,
    ],
    installed: { summary: "move the site's data to PostgreSQL", ignoresExercises: true },
  },
  new: {
    flags: [
      "--allow-read=.,$project",
      "--allow-write=exercises,graders,solutions,content,deno.json,tsconfig.json,.truthlab",
    ],
    installed: {
      summary: "create an exercise in EXERCISES_DIR",
      ignoresExercises: true,
      writesExercises: true,
    },
  },
  check: {
    // All variables, since the YAML parser reads one of its own. A new API needs a new grader bundle.
    flags: [
      "--allow-read",
      "--allow-run=$deno,$sandbox,$esbuild",
      "--allow-env",
      "--allow-write=_fresh,exercises,$ownExercises,$knownResults",
    ],
    build: "site",
    needsAllPackages: true,
    installed: { summary: "check the exercises in EXERCISES_DIR", authorHelp: authorHelp.CHECK },
  },
  mutant: {
    flags: ["--allow-read=.,$project", "--allow-env", "--allow-write=solutions"],
    installed: {
      summary: "edit one of an exercise's wrong or unusual programs",
      authorHelp: authorHelp.MUTANT,
      checkoutOptions: ["--break"],
      writesExercises: true,
    },
  },
  hunt: {
    flags: ["--allow-read=.", "--allow-env"],
    installed: {
      summary: "look for automatic mutants that a grader misses",
      authorHelp: authorHelp.HUNT,
    },
  },
  gate: {
    flags: [
      ...SCORING_FLAGS,
      "--allow-write=tools/gate/plans.json",
      "--allow-run=$deno,$sandbox,$git",
    ],
    build: "grader",
    installed: {
      summary: "check quickly that your graders still work",
      authorHelp: authorHelp.GATE,
      checkoutOptions: ["--thorough"],
    },
  },
  score: {
    flags: [
      ...SCORING_FLAGS,
      "--allow-write=server/submissions/grader_score",
      "--allow-run=$deno,$sandbox,$esbuild",
    ],
    build: "grader",
    installed: {
      summary: "grade all known programs, and check their points",
      authorHelp: authorHelp.SCORE,
      checkoutOptions: ["--stale", "--write"],
    },
  },
  generate: {
    flags: [...SERVER_FLAGS, "--allow-net=$databaseHost"],
    build: "site",
    needsSettings: true,
    installed: { summary: "fill a database with a large class, to try the site" },
  },
  build: { flags: BUILD_FLAGS, instead: "Other commands build what they need" },
  dev: {
    flags: [...BUILD_FLAGS, "--allow-net=127.0.0.1,$address"],
    instead: '"truthlab start" serves your exercises',
  },
  ok: {
    flags: TEST_FLAGS,
    build: "site",
    needsAllPackages: true,
    instead: '"truthlab check" checks your exercises',
  },
  test: {
    flags: TEST_FLAGS,
    needsAllPackages: true,
    instead: '"truthlab check" checks your exercises',
  },
  bench: {
    flags: ["--allow-read", "--allow-env", "--allow-run=$deno"],
    build: "site",
    needsAllPackages: true,
    instead: '"truthlab score SLUG" prints how long grading takes',
  },
  pack: {
    flags: [...ANY_FILE, "--allow-env", "--allow-run=$esbuild,$deno,npm"],
    build: "site",
    needsAllPackages: true,
  },
  exercise: {
    flags: [...ANY_FILE, "--allow-env", "--allow-run=$deno"],
    instead: 'Each exercise\'s page has a command under "In your own editor"',
  },
  real: {
    flags: [
      "--allow-read",
      "--allow-write=$temp",
      "--allow-env",
      "--allow-net=127.0.0.1",
      "--allow-run=$deno",
    ],
    instead: "The learner's command, which the site offers, has it too",
  },
};

export const INSTALLED_COMMANDS = Object.keys(COMMANDS).filter((name) => COMMANDS[name].installed);

/** @param {string} name */
export function findCommand(name) {
  if (Object.hasOwn(COMMANDS, name)) return COMMANDS[name];
  throw new Error(`There is no command "${name}": add it to tools/commands.mjs`);
}

/** @param {string} name */
export function locateSource(name) {
  return name === "start" ? "main.ts" : `tools/${name.replace(":", "_")}.ts`;
}

/**
 * Returns the path of a command's help. It is plain text, so that a launcher can print it without
 * installing, building or starting anything.
 *
 * @param {string} name
 */
export function locateHelp(name) {
  return name === "start" ? "server/site/help.txt" : `tools/help/${name.replace(":", "_")}.txt`;
}

/** @param {readonly string[]} args */
export function asksForHelp(args) {
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  return args.slice(0, end).some((arg) => arg === "--help" || arg === "-h");
}

/**
 * Returns a command's flags for `deno run`, or undefined if they depend on the settings or on the
 * machine. Only then does a launcher need `permissions.ts`.
 *
 * @param {string} name
 * @param {string} project the project's folder.
 */
export function listFixedPermissions(name, project) {
  const { flags } = findCommand(name);
  if (flags.some((flag) => /\$(?!project\b)/.test(flag))) return undefined;
  return ["--cached-only", ...flags.map((flag) => flag.replace("$project", () => project))];
}
