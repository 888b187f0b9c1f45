import { readPrivatePassages } from "@/server/chapter/search_index.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Returns the passages that this visitor's browser adds to the public search index. */
  async GET(ctx) {
    const passages = await readPrivatePassages(ctx.state.openedSlugs);
    return ctx.json(passages, { headers: { "Cache-Control": "no-store" } });
  },
});
