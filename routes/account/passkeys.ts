import { HttpError } from "fresh";
import { canSignIn } from "@/server/accounts/account_queries.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { deletePasskey } from "@/server/accounts/passkeys.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

const LAST_WAY_MESSAGE = "The passkey was not removed, because it is your only way to sign in. " +
  "First choose a password or add another passkey.";

export const handler = define.handlers({
  /** Removes the learner's passkey whose id is in the form field `remove`. */
  async POST(ctx) {
    const form = await readForm(ctx.req);
    if (!form.has("remove")) throw new HttpError(400, "The field remove is missing.");
    const { learner, services: { db } } = ctx.state;
    await inTransaction(db, async (transaction) => {
      await deletePasskey(transaction, learner!.id, decodeUtf8(form.get("remove")));
      if (!await canSignIn(transaction, learner!.id)) throw new HttpError(409, LAST_WAY_MESSAGE);
    });
    return ctx.redirect("/account", 303);
  },
});
