/**
 * Installs the npm packages of deno.json into the current folder. As a program, it takes a
 * `PackageSet` as its argument. It imports no package, since none may be there yet.
 */
import { existsSync } from "node:fs";
import process from "node:process";
import { StartError } from "@/server/start_error.ts";
import { assertBuildAllowed, explainBuildError } from "../build/explain_build_error.ts";
import { runCommand } from "../terminal/run_command.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import {
  hasPackages,
  listPackages,
  locateStamp,
  type PackageSet,
  STAMPS_FOLDER,
} from "./packages.ts";

/** A module that tells Deno what to install. It is also the lock of installations. */
const IMPORTS_PATH = "_fresh/packages.mjs";

const PROXY_VARIABLES = ["HTTPS_PROXY", "https_proxy", "ALL_PROXY", "all_proxy"];
const PROGRESS_MS = 200;

async function installPackages(set: PackageSet): Promise<void> {
  assertBuildAllowed();
  await Deno.mkdir("_fresh", { recursive: true });
  using lock = await Deno.open(IMPORTS_PATH, { write: true, create: true });
  await lock.lock(true);
  if (await hasPackages(set)) return;
  // Until the end, the folder may be a mix of two versions.
  if (existsSync(STAMPS_FOLDER)) await Deno.remove(STAMPS_FOLDER, { recursive: true });
  await Deno.mkdir(STAMPS_FOLDER, { recursive: true });
  if (!process.stderr.isTTY) console.error("Downloading packages, once");
  showProgress();
  const timer = setInterval(showProgress, PROGRESS_MS);
  try {
    const specifiers = listPackages(".", set).map((specifier) => JSON.stringify(specifier));
    // One package first, so that a missing network is reported in seconds.
    await installImports([`import ${specifiers[0]};`]);
    // Deno fetches dynamic imports one at a time, and reuses its connection. Otherwise it opens
    // hundreds at once, and waits for the name lookups that a resolver drops.
    await installImports(specifiers.map((specifier) => `import(${specifier});`));
    // It reports a failed download only for static imports.
    await installImports(specifiers.map((specifier) => `import ${specifier};`));
  } finally {
    clearInterval(timer);
    showProgressLine("", process.stderr);
  }
  await Deno.writeTextFile(await locateStamp(set), "");
}

function showProgress(): void {
  const folder = "node_modules/.deno";
  const entries = existsSync(folder) ? [...Deno.readDirSync(folder)] : [];
  const count = entries.filter(({ name }) => name.includes("@")).length;
  showProgressLine(`Downloading packages, once: ${count} so far`, process.stderr);
}

/** Installs only the packages that some statements import. A plain `deno install` takes all. */
async function installImports(statements: readonly string[]): Promise<void> {
  await Deno.writeTextFile(IMPORTS_PATH, statements.join("\n"));
  const { success, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["install", "--quiet", "--unstable-npm-lazy-caching", "--entrypoint", IMPORTS_PATH],
    env: { NO_COLOR: "1", RUST_BACKTRACE: "0" },
    stdin: "null",
  }).output();
  if (!success) throw new StartError(describeFailure(new TextDecoder().decode(stderr)));
}

/** Deno's first line says what failed, and its last one gives the root cause. */
function describeFailure(output: string): string {
  const lines = output.trim().split("\n").map((line) =>
    line.replace(/^error: |^\s*(?:\d+: )?/, "")
  );
  const reason = [...new Set([lines[0], lines.at(-1)])].join(": ");
  if (!output.includes("error sending request")) return `Cannot install the packages: ${reason}`;
  const proxy = PROXY_VARIABLES.find((name) => Deno.env.get(name));
  const advice = /certificate|UnknownIssuer/.test(output)
    ? "set DENO_CERT to the file of your network's certificate authority"
    : `check ${proxy === undefined ? "the network" : `the proxy in ${proxy}`}, and start again`;
  return `Cannot download packages from the npm registry (${lines.at(-1)}): ${advice}`;
}

if (import.meta.main) {
  await runCommand({
    help: "Installs the packages: those of the site, or all.",
    argumentCount: [1, 1],
    async run(_, [set]) {
      await installPackages(set as PackageSet).catch(explainBuildError);
    },
  });
}
