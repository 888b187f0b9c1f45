import { HttpError } from "fresh";
import { deletePasskey } from "@/server/accounts/passkeys.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

export const handler = define.handlers({
  /** Removes the learner's passkey whose id is in the form field `remove`. */
  async POST(ctx) {
    const form = await readForm(ctx.req);
    if (!form.has("remove")) throw new HttpError(400, "The field remove is missing.");
    const { learner, services: { db } } = ctx.state;
    await deletePasskey(db, learner!.id, decodeUtf8(form.get("remove")));
    return ctx.redirect("/account", 303);
  },
});
