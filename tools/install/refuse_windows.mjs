/** Ends the process on Windows. Import it first, before any module can fail with another error. */
import process from "node:process";

if (process.platform === "win32") {
  console.error(
    "Truthlab's site does not run on Windows itself. Use WSL: run `wsl --install` in PowerShell, " +
      "then install Node and Truthlab inside that Linux. Learners need no WSL: each exercise's " +
      'page has a command under "In your own editor".',
  );
  process.exit(1);
}
