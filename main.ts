import type { App } from "fresh";
import type { State } from "@/server/access/state.ts";
import { createApp } from "@/server/app.ts";
import { listSections } from "@/server/chapter/sections.ts";
import { WARM_UP_REQUEST } from "@/server/http/log_requests.ts";
import { openServices } from "@/server/open_services.ts";
import { exitOnError } from "@/server/start_error.ts";
import { startScoreSender } from "@/server/lti/send_scores.ts";
import { startMailSender } from "@/server/mail/send_notifications.ts";
import { readSettings } from "@/server/settings.ts";
import { refuseArguments, serve } from "@/server/serve.ts";

const settings = await exitOnError(() => {
  refuseArguments(Deno.args);
  return readSettings();
});
const services = await exitOnError(() => openServices(settings));

export const app: App<State> = createApp(services);

if (import.meta.main) {
  await exitOnError(async () => {
    const handler = app.handler();
    // The first request waits until all routes are loaded. Send it, and load the chapter, before the
    // port opens, so that no visitor has to wait.
    const [health] = await Promise.all([handler(WARM_UP_REQUEST), listSections()]);
    await health.body?.cancel();
    const { platforms } = services;
    const { mail } = settings;
    const senders = [
      platforms && startScoreSender({ ...services, platforms }),
      mail && startMailSender(services, mail),
    ];
    await serve(handler, { ...settings, grading: services.grading });
    await Promise.all(senders.map((sender) => sender?.close()));
    await services.db.destroy();
  });
}
