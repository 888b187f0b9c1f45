import { define } from "@/server/site/define.ts";

/** Returns metrics for Prometheus. */
export const handler = define.handlers(async (ctx) => {
  const { grading, metrics } = ctx.state.services;
  const text = await metrics.formatText(await grading.stats());
  const headers = { "Content-Type": metrics.contentType, "Cache-Control": "no-store" };
  return ctx.text(text, { headers });
});
