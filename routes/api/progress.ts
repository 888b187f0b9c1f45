import { type Context, HttpError } from "fresh";
import { isSyncedProgress, PROGRESS_BYTES_MAX } from "@/lib/synced_progress.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

export const handler = define.handlers({
  /** Returns the account's progress, in the format of `lib/synced_progress.ts`. */
  GET: (ctx) => respondWithProgress(ctx),

  /** Merges some entries into the account's progress, and returns all of it. */
  async POST(ctx) {
    const { learner, services } = ctx.state;
    const changes = await readJsonBody(ctx.req, PROGRESS_BYTES_MAX);
    if (!isSyncedProgress(changes)) {
      throw new HttpError(400, "Send an object with an [epoch, rank, json] for each key.");
    }
    await services.progress.merge(learner!.id, changes, hasTexts(ctx));
    return await respondWithProgress(ctx);
  },
});

/** Pages add `?marks`, since they exchange the texts as drafts. */
function hasTexts({ url }: Context<State>): boolean {
  return !url.searchParams.has("marks");
}

async function respondWithProgress(ctx: Context<State>): Promise<Response> {
  const { learner, services: { progress } } = ctx.state;
  const read = hasTexts(ctx) ? progress.readWithTexts : progress.read;
  return ctx.json(await read(learner!.id), { headers: { "Cache-Control": "no-store" } });
}
