/**
 * Grades submissions from the queue, in addition to a site that uses the same database. See `deno
 * task grader --help`.
 */
import { describeLeftOutExercises } from "@/files/left_out_exercises.ts";
import { ROOT } from "@/files/root.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { waitForDatabase } from "@/server/site/wait_for_database.ts";
import { exitOnError } from "@/server/start_error.ts";
import { startGradingService } from "@/server/submissions/grading_service.ts";
import { createGradingOptions, readSettings } from "@/server/site/settings.ts";
import { holdBuild } from "@/server/site/hold_build.ts";
import { listenForStop } from "@/server/site/listen_for_stop.ts";
import { prepareDataDir } from "@/server/site/serve.ts";
import { setLogDestination, writeLog } from "@/server/site/write_log.ts";
import HELP from "./help/grader.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";

await runCommand({ help: HELP, run: () => exitOnError(gradeUntilStopped) });

async function gradeUntilStopped(): Promise<void> {
  const settings = readSettings();
  using _build = await holdBuild(ROOT);
  setLogDestination(settings.logFile);
  await prepareDataDir(settings.dataDir);
  const { dataDir, databaseUrl } = settings;
  const db = await waitForDatabase(dataDir, databaseUrl);
  const limits = createRateLimiter({ db, dataDir });
  const grading = await startGradingService({
    ...createGradingOptions(settings),
    db,
    limits,
    log: writeLog,
  });
  await new Promise<void>((resolve) => {
    listenForStop(resolve);
    const warnings = settings.warnings.concat(describeLeftOutExercises(ROOT));
    for (const warning of warnings) console.log(`Warning: ${warning}`);
    // Print this last: a script that waits for the line may stop the process at once.
    const advice = grading.sandboxAdvice;
    if (advice !== undefined) console.log(`The sandbox is incomplete: ${advice}`);
    console.log(`Grading. Sandbox: ${grading.sandboxLayers}. Stop with Ctrl-C.`);
  });
  await grading.close();
  await db.destroy();
}
