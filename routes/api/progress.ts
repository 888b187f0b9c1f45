import { HttpError } from "fresh";
import { isSyncedProgress, PROGRESS_BYTES_MAX } from "@/lib/synced_progress.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { define } from "@/server/site/define.ts";

const HEADERS = { "Cache-Control": "no-store" };

export const handler = define.handlers({
  /** Returns the account's progress, in the format of `lib/synced_progress.ts`. */
  async GET(ctx) {
    const { learner, services } = ctx.state;
    return ctx.json(await services.progress.read(learner!.id), { headers: HEADERS });
  },

  /** Merges some entries into the account's progress, and returns all of it. */
  async POST(ctx) {
    const { learner, services } = ctx.state;
    const changes = await readJsonBody(ctx.req, PROGRESS_BYTES_MAX);
    if (!isSyncedProgress(changes)) {
      throw new HttpError(400, "Send an object with an [epoch, rank, json] for each key.");
    }
    return ctx.json(await services.progress.merge(learner!.id, changes), { headers: HEADERS });
  },
});
