import { actorIdOf } from "@/server/classes/load_cohort.ts";
import type { LtiContext } from "./platform_context.ts";

export const REGISTRATION_TICKET_PURPOSE = "platform-registration";
const LINK_LIFETIME_SECONDS = 24 * 3600;

export const OTHER_KEYS_MESSAGE =
  "A platform with this issuer is connected already, but with other keys. " +
  "Remove it first, if you are sure that both are the same platform.";

/** Returns the path of a link that connects one learning platform. */
export async function makeRegistrationLink(ctx: LtiContext): Promise<string> {
  const fields = { actor: actorIdOf(ctx) };
  const invitation = await ctx.state.services.tickets.issueText(
    REGISTRATION_TICKET_PURPOSE,
    fields,
    LINK_LIFETIME_SECONDS,
  );
  return `/lti/register?invitation=${encodeURIComponent(invitation)}`;
}
