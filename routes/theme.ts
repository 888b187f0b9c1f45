import { serialize } from "hono/utils/cookie";
import { HttpError } from "fresh";
import { define } from "@/server/site/define.ts";
import { parseLocalPath } from "@/server/http/parse_local_path.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

export const handler = define.handlers({
  /** Stores the reader's color theme, and returns to the previous page. */
  async POST(ctx) {
    const form = await readForm(ctx.req);
    const theme = decodeUtf8(form.get("theme"));
    if (theme !== "light" && theme !== "dark") {
      throw new HttpError(400, "The theme must be light or dark.");
    }
    const response = ctx.redirect(parseLocalPath(decodeUtf8(form.get("from"))) ?? "/", 303);
    const maxAge = 400 * 24 * 3600;
    const cookie = serialize("theme", theme, { path: "/", sameSite: "Lax", maxAge });
    response.headers.append("Set-Cookie", cookie);
    return response;
  },
});
