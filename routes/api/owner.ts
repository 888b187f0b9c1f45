import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /**
   * Returns only the header `Page-Owner`, with which an open page notices that somebody else has
   * signed in: see `server/site/page_owner.ts`.
   */
  GET: () => new Response(null, { status: 204, headers: { "Cache-Control": "no-store" } }),
});
