import { HttpError } from "fresh";
import type { PlatformIntegration } from "./platform_integration.ts";
import { createLtiToolUrls } from "./registrations.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import type { ExerciseCatalog } from "@/server/exercises/exercises.ts";
import type { AccountServices } from "@/server/accounts/account_context.ts";

export type LtiContext = RequestContext<
  AccountServices & { readonly grading: ExerciseCatalog; readonly platforms?: PlatformIntegration }
>;

/**
 * Returns the site's integration with learning platforms.
 *
 * @throws HttpError 404 if the settings name none.
 */
export function platformsOf({ state }: LtiContext): PlatformIntegration {
  const { platforms } = state.services;
  if (platforms === undefined) throw new HttpError(404);
  return platforms;
}

/** Returns the site's URLs that learning platforms need. */
export function ltiToolUrlsOf(ctx: LtiContext) {
  return createLtiToolUrls(relyingPartyOf(ctx).origin);
}

/**
 * Runs `work`, which talks to a learning platform. If the platform fails, logs the reason, and
 * throws an error with a message for the user.
 *
 * @throws HttpError 400.
 */
export async function convertPlatformErrors<Result>(
  { state: { services } }: LtiContext,
  message: string,
  work: () => Promise<Result>,
): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof Error) || error.name !== "PlatformError") throw error;
    services.log({ level: "error", event: "platform", error: error.message });
    throw new HttpError(400, message);
  }
}
