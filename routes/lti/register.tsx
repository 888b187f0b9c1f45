import { type Context, HttpError, page } from "fresh";
import { registerAtPlatform, type RegistrationRequest } from "@/server/lti/registrations.ts";
import { Button } from "@/components/Button.tsx";
import { PageHead } from "@/components/Page.tsx";
import { addPlatform } from "@/server/lti/platforms.ts";
import FinishRegistration from "@/islands/FinishRegistration.tsx";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { OTHER_KEYS_MESSAGE, REGISTRATION_TICKET_PURPOSE } from "@/server/lti/registration_link.ts";
import {
  convertPlatformErrors,
  ltiToolUrlsOf,
  platformsOf,
} from "@/server/lti/platform_context.ts";

export const handler = define.handlers({
  /**
   * Asks whether to connect the learning platform that has opened this page with a registration
   * link.
   */
  async GET(ctx) {
    const { request } = await readRegistration(ctx);
    return page({ host: URL.parse(request.configurationUrl)?.host ?? "", isDone: false });
  },

  /** Registers the site at the platform, and stores the platform. */
  async POST(ctx) {
    const { invitation, actorId, request } = await readRegistration(ctx);
    const { client } = platformsOf(ctx);
    const urls = ltiToolUrlsOf(ctx);
    const platform = await convertPlatformErrors(
      ctx,
      NOT_CONNECTED_MESSAGE,
      () => registerAtPlatform(client, request, urls),
    );
    const { db, tickets } = ctx.state.services;
    if (await tickets.redeemText(invitation, REGISTRATION_TICKET_PURPOSE) === undefined) {
      throw new HttpError(400, EXPIRED_MESSAGE);
    }
    if (!await addPlatform(db, platform, actorId)) throw new HttpError(409, OTHER_KEYS_MESSAGE);
    return page({ host: new URL(platform.issuer).host, isDone: true });
  },
});

interface Registration {
  readonly invitation: string;
  /** Id of the owner who created the registration link. */
  readonly actorId: string;
  readonly request: RegistrationRequest;
}

/** Reads the URL: the registration link, and the parameters that the platform added to it. */
async function readRegistration(ctx: Context<State>): Promise<Registration> {
  platformsOf(ctx);
  const parameter = (name: string) => ctx.url.searchParams.get(name) ?? "";
  const invitation = parameter("invitation");
  const ticket = await ctx.state.services.tickets.readText(invitation, REGISTRATION_TICKET_PURPOSE);
  if (ticket === undefined) throw new HttpError(400, EXPIRED_MESSAGE);
  const configurationUrl = parameter("openid_configuration");
  if (configurationUrl === "") throw new HttpError(400, NOT_FROM_PLATFORM_MESSAGE);
  const token = parameter("registration_token") || undefined;
  return { invitation, actorId: ticket.actor, request: { configurationUrl, token } };
}

const EXPIRED_MESSAGE =
  "This registration link has expired or was used. Create a new one on the site's page " +
  "Learning platforms.";
const NOT_FROM_PLATFORM_MESSAGE =
  "Do not open this link yourself: paste it into the tool registration of your learning platform.";
const NOT_CONNECTED_MESSAGE =
  "The platform could not be connected. Check that LTI_HOSTS lists all its " +
  "hosts: the site's log names the missing one.";

export default define.page<typeof handler>(({ data: { host, isDone } }) => (
  <div class="mx-auto max-w-xl px-5 py-10 sm:py-14">
    <PageHead title="Connect Truthlab" isWholeTitle />
    <h1 class="text-3xl font-semibold tracking-tight">
      {isDone ? "Truthlab is connected" : `Connect Truthlab with ${host}?`}
    </h1>
    <p class="mt-4 font-serif text-lg leading-relaxed">
      {isDone
        ? `Courses on ${host} can now open Truthlab. Finish the registration there: you may have ` +
          "to activate the tool."
        : "Its courses can then open Truthlab, and receive scores. Truthlab gets the names and " +
          "e-mail addresses of the people who use it."}
    </p>
    <div class="mt-6">
      {isDone ? <FinishRegistration /> : (
        <form method="post">
          <Button>Connect</Button>
        </form>
      )}
    </div>
  </div>
));
