/** Ends a command with one line of advice on a system that cannot run it. Works in Node and Deno. */

const DENO_VERSION_MIN = "2.9.11";

/** In Deno, the first use of `process` takes longer than the rest of a launcher. */
export function isWindows() {
  return "Deno" in globalThis ? Deno.build.os === "windows" : process.platform === "win32";
}

export function refuseWindows() {
  if (!isWindows()) return;
  refuse(
    "This command does not run on Windows itself. Use WSL: run `wsl --install` in PowerShell, " +
      "then install Node and Truthlab inside that Linux. Learners need no WSL: each exercise's " +
      'page has a command under "In your own editor".',
  );
}

/** @param {string} version such as "2.8.3". */
export function refuseOldDeno(version) {
  // A numeric `localeCompare` would load the data for sorting text.
  const [actual, minimum] = [version, DENO_VERSION_MIN]
    .map((text) => text.replace(/\d+/g, (digits) => digits.padStart(5, "0")));
  if (actual >= minimum) return;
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
