import type { App } from "fresh";
import { describeLeftOutExercises } from "@/files/left_out_exercises.ts";
import { ROOT } from "@/files/root.ts";
import type { State } from "@/server/site/state.ts";
import { createApp } from "@/server/site/app.ts";
import { listSections } from "@/server/chapter/sections.ts";
import {
  describeMissingExercises,
  listMissingExercises,
} from "@/server/classes/missing_exercises.ts";
import { holdBuild } from "@/server/site/hold_build.ts";
import { WARM_UP_REQUEST } from "@/server/site/log_requests.ts";
import { describeLowFileLimit } from "@/server/site/open_files.ts";
import { openServices } from "@/server/site/open_services.ts";
import { startScoreSender } from "@/server/lti/send_scores.ts";
import { startMailSender } from "@/server/notifications/send_notifications.ts";
import { readSettings } from "@/server/site/settings.ts";
import { refuseArguments, serve } from "@/server/site/serve.ts";
import { exitOnError } from "@/server/start_error.ts";
import { watchEventLoop } from "@/server/submissions/event_loop_delay.ts";
import { loadTraceValidator } from "@/server/submissions/grader/validate_counterexample.ts";

const settings = await exitOnError(() => {
  refuseArguments(Deno.args);
  return readSettings();
});
const build = await exitOnError(() => holdBuild(ROOT));
const services = await exitOnError(() => openServices(settings));

export const app: App<State> = createApp({ ...services, build });

if (import.meta.main) await start();

/** Serves the site until the process gets a signal. With the real Fresh, its build entry calls this. */
export async function start(): Promise<void> {
  await exitOnError(async () => {
    const handler = app.handler();
    // The first request waits until all routes are loaded. Send it, load the chapter and compile the
    // schema of traces before the port opens, so that no visitor has to wait.
    const [health] = await Promise.all([handler(WARM_UP_REQUEST), listSections()]);
    loadTraceValidator();
    await health.body?.cancel();
    const { platforms } = services;
    const { mail } = settings;
    const senders = [
      platforms && startScoreSender({ ...services, platforms }),
      mail && startMailSender(services, mail),
    ];
    const { db, grading } = services;
    const slugs = (await grading.exercises()).map(({ slug }) => slug);
    const missing = await listMissingExercises(db, slugs, "all");
    const warnings = settings.warnings.concat(
      describeLeftOutExercises(ROOT),
      missing.length > 0 ? describeMissingExercises(missing) : [],
      await grading.findHoldReason() ?? [],
      describeLowFileLimit(Deno.env.get("OPEN_FILES_LIMIT")) ?? [],
    );
    using _delay = watchEventLoop();
    await serve(handler, { ...settings, warnings, db, grading });
    await Promise.all(senders.map((sender) => sender?.close()));
    await db.destroy();
  });
}
