import type { RequestContext } from "@/server/learners/request_context.ts";
import type { ShareService } from "@/server/submissions/shares/shares.ts";
import type { AccessTokenService } from "./access_tokens.ts";
import type { AccountService } from "./accounts.ts";
import type { AnonymousLearnerLimiter } from "./anonymous_learner_limiter.ts";
import type { PasskeyService } from "./passkeys.ts";
import type { SignInProvider } from "./provider.ts";
import type { ResetLinkService } from "./reset_links.ts";
import type { SessionService } from "./sessions.ts";

export interface AccountServices {
  readonly sessions: SessionService;
  readonly anonymousLearnerLimiter: AnonymousLearnerLimiter;
  readonly accounts: AccountService;
  readonly passkeys: PasskeyService;
  readonly resetLinks: ResetLinkService;
  /** Shared links, which can be revoked like tokens. */
  readonly shares: ShareService;
  readonly tokens: AccessTokenService;
  /** OpenID Connect provider for signing in, if the site uses one. */
  readonly provider?: SignInProvider;
}

export type AccountContext = RequestContext<AccountServices>;
