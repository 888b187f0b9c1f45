import type { AccountServices } from "@/server/accounts/account_context.ts";
import type { ArchiveServices } from "@/server/archives/archive_imports.ts";
import type { readRoster } from "@/server/classes/roster/read_roster.ts";
import type { CommonServices, RequestState } from "@/server/learners/request_context.ts";
import type { PlatformIntegration } from "@/server/lti/platform_integration.ts";
import type { ProgressService } from "@/server/accounts/account_progress.ts";
import type { TaskRunService } from "@/server/practice/task_runs.ts";
import type { GradingService } from "@/server/submissions/grading_service.ts";
import type { HeldBuild } from "./hold_build.ts";
import type { Metrics } from "./metrics.ts";
import type { Operator } from "./operator_settings.ts";

/** Services that are opened once at start and available to every request. */
export interface Services extends CommonServices, AccountServices, ArchiveServices {
  readonly grading: GradingService;
  /** Learning platforms, if the settings name any. */
  readonly platforms?: PlatformIntegration;
  /** Undefined in tests that run the routes without `main.ts`. */
  readonly build?: HeldBuild;
  readonly readRoster: typeof readRoster;
  readonly taskRuns: TaskRunService;
  readonly progress: ProgressService;
  readonly metrics: Metrics;
  /** True if learners can get notifications by e-mail. */
  readonly sendsMail: boolean;
  /** True on a closed site: see `members_only.ts`. */
  readonly isMembersOnly?: boolean;
  readonly operator: Operator;
  /** If set, allows reading the metrics without a session. */
  readonly metricsToken?: string;
}

/** Data that middlewares add to a request for its handler and page: `ctx.state`. */
export interface State extends RequestState<Services> {
  /** Identifies the request in the log and on error pages. */
  requestId: string;
  /** The private exercises that the visitor may see. */
  openedSlugs: readonly string[];
  /** The cohort of a page whose path does not name it: see `enterCohort`. */
  enteredCohortId?: string;
  /** Nonce of the scripts in a stored page that a repeated request gets again. */
  replayedNonce?: string;
  /** Color scheme that the reader has chosen. Undefined: follow the system. */
  theme: ColorTheme | undefined;
}

export type ColorTheme = "light" | "dark";
