import { RequestError } from "@/server/http/request_error.ts";
import type { AccountContext } from "./account_context.ts";

export const MEMBERS_ONLY_CODE = "members-only";

/** @throws RequestError 403 if the site is closed, and the visitor is not one of its members. */
export function refuseStranger({ state }: AccountContext): void {
  if (state.isStranger) throw new RequestError(403, MEMBERS_ONLY_CODE, describeWaysIn(state));
}

/** Tells a stranger how to get into a closed site. */
export function describeWaysIn({ learner, services }: AccountContext["state"]): string {
  const ways = ["use the join code or course link from your instructor"];
  if (services.provider !== undefined) ways.unshift(`sign in with ${services.provider.name}`);
  else if (!learner?.hasAccount) ways.unshift("sign in");
  return `This server runs programs and saves work only for members. To get in, ${
    ways.join(", or ")
  }.`;
}
