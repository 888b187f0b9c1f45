import { type Context, HttpError } from "fresh";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm, readJsonBody, readMediaType } from "@/server/http/read_body.ts";

export const handler = define.handlers({
  /**
   * Stores a submission. JSON clients get 201 with its id and page; a form post redirects to the
   * page.
   */
  async POST(ctx) {
    const isJson = readMediaType(ctx.req) === "application/json";
    const { slug, source } = isJson ? await readJson(ctx) : await readFields(ctx);
    const { learner, headers } = await ensureLearner(ctx);
    const { id } = await ctx.state.services.grading.submit(learner.id, slug, source);
    const url = `/submissions/${id}`;
    headers.set("Location", url);
    headers.set("Cache-Control", "no-store");
    if (isJson) return ctx.json({ id, url }, { status: 201, headers });
    return new Response(null, { status: 303, headers });
  },
});

interface SentProgram {
  readonly slug: string;
  readonly source: string | Uint8Array;
}

async function readJson(ctx: Context<State>): Promise<SentProgram> {
  const { slug, source } = await readJsonBody(ctx.req);
  if (typeof slug !== "string" || typeof source !== "string") {
    throw new HttpError(400, "Send { slug, source }: two strings.");
  }
  return { slug, source };
}

async function readFields(ctx: Context<State>): Promise<SentProgram> {
  const form = await readForm(ctx.req);
  const source = form.get("source");
  if (!form.has("slug") || source === undefined) {
    throw new HttpError(400, "Send the fields slug and source.");
  }
  return { slug: decodeUtf8(form.get("slug")), source: removeCarriageReturns(source) };
}

const CARRIAGE_RETURN_BYTE = 0x0d;
const LINE_FEED_BYTE = 0x0a;

/** Removes the CR before each LF: browsers end the lines of a text area with both. */
function removeCarriageReturns(bytes: Uint8Array): Uint8Array {
  return bytes.filter((byte, index) =>
    byte !== CARRIAGE_RETURN_BYTE || bytes[index + 1] !== LINE_FEED_BYTE
  );
}
