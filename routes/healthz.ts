import { define } from "@/server/site/define.ts";

const BUILD_MISSING = {
  ok: false,
  fault: "build-missing",
  reason: "The build of this site was deleted or replaced, so pages may fail. Restart the site.",
};

export const handler = define.handlers({
  /** Health check: 200 if the server can serve pages, and store and grade submissions, otherwise 503. */
  async GET(ctx) {
    const { grading, build } = ctx.state.services;
    const readiness = await grading.ready();
    const isBuildMissing = await build?.isPresent() === false;
    const report = isBuildMissing ? { ...BUILD_MISSING, waiting: readiness.waiting } : readiness;
    const headers = { "Cache-Control": "no-store" };
    return ctx.json(report, { status: report.ok ? 200 : 503, headers });
  },
});
