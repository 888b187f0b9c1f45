import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    return Response.json(
      { stops: await listLearnerStops(ctx.state) },
      { headers: { "Cache-Control": "no-store" } },
    );
  },
});
