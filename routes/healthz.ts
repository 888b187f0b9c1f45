import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Health check: 200 if the server can accept and grade submissions, otherwise 503. */
  async GET(ctx) {
    const report = await ctx.state.services.grading.ready();
    const headers = { "Cache-Control": "no-store" };
    return ctx.json(report, { status: report.ok ? 200 : 503, headers });
  },
});
