import type { Context } from "fresh";
import type { Database, SignInMethod } from "@/server/db/schema.ts";
import type { ClientInfo } from "@/server/http/client_info.ts";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import type { TicketService } from "@/server/http/tickets.ts";
import type { Role } from "../roles.ts";

/**
 * A request as a subject sees it. A subject names only the services that it uses, so it cannot reach
 * a higher subject through the request. `Pick` drops the private fields of Fresh's class, which
 * would demand the exact state of the site.
 */
export type RequestContext<Services = unknown> = Pick<
  Context<RequestState<Services>>,
  keyof Context<unknown>
>;

/** Services that every subject may use. */
export interface CommonServices {
  readonly db: Database;
  readonly clientInfo: ClientInfo;
  readonly limits: RateLimiter;
  readonly tickets: TicketService;
  /** Writes a structured line to the log. */
  readonly log: (line: Record<string, unknown>) => void;
}

/** Says who is asking. Middlewares add it to each request as `ctx.state`. */
export interface RequestState<Services> {
  services: CommonServices & Services;
  /** From a session, a learner cookie or a token. Undefined until a learner is needed. */
  learner: Learner | undefined;
  /**
   * Id of the learner for whom this page is rendered: see `lib/page_owner.ts`. Undefined until
   * loaded.
   */
  pageOwnerId?: string;
  /** Set while a staff member sees the site as a student of this cohort. */
  studentView?: { readonly cohortId: string; readonly cohortName: string };
  /** True if the site is closed, and the visitor is not one of its members. */
  isStranger?: boolean;
  /** True for assistants, instructors and owners. */
  isStaff: boolean;
  /** True for owners, and for instructors except in cohorts in which they only assist. */
  isInstructor: boolean;
}

/** A learner or staff member. An anonymous learner is known only by a signed cookie. */
export interface Learner {
  readonly id: string;
  readonly name: string;
  /** Highest role of the learner, which may apply in some cohorts only. */
  readonly role: Role;
  /** Role outside the learner's own cohorts, if it is lower than `role`. */
  readonly siteRole?: Role;
  /** Set for staff who are also students: see `server/classes/studying_staff.ts`. */
  readonly studiedCohortIds?: readonly string[];
  /** False for anonymous learners, known by a signed cookie only. */
  readonly hasAccount: boolean;
  /** True for the learner as whom a staff member sees the site in the student view. */
  readonly isTestStudent?: boolean;
  /** Id of the session that sent the request, for learners with an account. */
  readonly sessionId?: string;
  /** Sign-in method of that session. */
  readonly means?: SignInMethod;
}
