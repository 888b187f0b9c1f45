import process from "node:process";
import { listPermissions } from "../permissions.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { assertBuildAllowed } from "./explain_build_error.ts";

/** Shows the progress of a build that has work to do, and builds the grader on a second core. */
export class BuildActivity {
  /** Resolves when no other process of this build is running. Never rejects. */
  graderBuilt: Promise<unknown> = Promise.resolve();
  readonly #isFullBuild: boolean;
  readonly #runningSteps = new Set<string>();
  #doneCount = 0;
  #hasBegun = false;

  /** @param isFullBuild false for `deno task dev`, whose builds are too short for another process. */
  constructor(isFullBuild: boolean) {
    this.#isFullBuild = isFullBuild;
  }

  /**
   * Call this before a step runs, and dispose of the result afterwards.
   *
   * @throws StartError if the shell's limits are too low for a build.
   */
  begin(step: string): Disposable {
    assertBuildAllowed();
    if (!this.#hasBegun && this.#isFullBuild) this.graderBuilt = buildGraderAhead();
    this.#hasBegun = true;
    this.#runningSteps.add(step);
    this.#showProgress();
    return {
      [Symbol.dispose]: () => {
        this.#runningSteps.delete(step);
        this.#doneCount++;
        this.#showProgress();
      },
    };
  }

  #showProgress(): void {
    const [current = "grader"] = this.#runningSteps;
    showProgressLine(`Building the site, step ${this.#doneCount + 1}: ${current}`, process.stderr);
  }
}

/** If this fails, the build does the same work itself, and reports the error. */
async function buildGraderAhead(): Promise<void> {
  try {
    const flags = await listPermissions("build");
    const args = ["run", ...flags, "tools/build/build_grader.ts", "--cold"];
    await new Deno.Command(Deno.execPath(), { args, stdin: "null" }).output();
  } catch {
    // This process may not start Deno.
  }
}
