/** Ends a command with one line of advice on a system that cannot run it. Works in Node and Deno. */
import process from "node:process";

const DENO_VERSION_MIN = "2.9.11";

export function refuseWindows() {
  if (process.platform !== "win32") return;
  refuse(
    "This command does not run on Windows itself. Use WSL: run `wsl --install` in PowerShell, " +
      "then install Node and Truthlab inside that Linux. Learners need no WSL: each exercise's " +
      'page has a command under "In your own editor".',
  );
}

/** @param {string} version such as "2.8.3". */
export function refuseOldDeno(version) {
  if (version.localeCompare(DENO_VERSION_MIN, "en", { numeric: true }) >= 0) return;
  refuse(
    `Truthlab needs Deno ${DENO_VERSION_MIN} or later, and this is Deno ${version}: ` +
      "upgrade it with `deno upgrade`, or with the package manager that installed it.",
  );
}

/** @param {string} advice */
function refuse(advice) {
  console.error(advice);
  process.exit(1);
}
