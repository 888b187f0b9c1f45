// hidden: truthlab-hidden-7f3a
import {
  combineMonitors,
  type Data,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  type Progress,
  scriptedPlan,
  type Violation,
} from "@/engine/mod.ts";
import { nothingLost } from "@/exercises/primary-backup/answer_checks.ts";
import type { Command } from "@/exercises/primary-backup/api.ts";
import {
  AWAIT_ANSWERS,
  cluster,
  FIRST_WRITE,
  get,
  RECOVER,
} from "@/exercises/primary-backup/cluster.ts";
import { describeCommand } from "@/exercises/primary-backup/describe_command.ts";
import { everyCommandAnswered } from "@/exercises/primary-backup/progress_checks.ts";
import { ViewLog } from "@/exercises/primary-backup/view_log.ts";
import { VIEW_SERVICE_ID } from "@/exercises/primary-backup/view_service.ts";

/** A correct store stops for good here. One that acknowledges too early gets an empty primary. */
export const EMPTY_BACKUP_PLAN = scriptedPlan(
  "the primary crashes while its backup is empty",
  cluster(2),
  `${FIRST_WRITE}
  cut n2 > n3
  crash n3
  restart n3
  run 1000ms
  # @expect n1 save {"value": {"view": {"number": 2}, "isAcknowledged": false}}
  crash n2
  run 1000ms
  ${RECOVER}
  ${get("n3", "c2")}
  ${AWAIT_ANSWERS}`,
);

/** Extends `nothingLost` to an empty primary that gives no answers, and so no wrong ones. */
export const nothingLostOrVanished: MonitorFactory = (runContext, scenario) => {
  const { nodes } = scenario;
  const progress = everyCommandAnswered(runContext, scenario);
  const createMonitor = () => new VanishedWrite(progress, new ViewLog(nodes));
  return combineMonitors(nothingLost, createMonitor)(runContext, scenario);
};

interface Event {
  readonly node: NodeId;
  readonly step: number;
}

/** Follows which servers can know of a run's first write, whatever their messages contain. */
class VanishedWrite implements Monitor {
  write: Command | undefined;
  confirmation: Event | undefined;
  readonly informed = new Set<NodeId>();
  /** The last crash of an informed server. */
  crash: Event | undefined;
  /** Messages whose senders knew nothing of the write. */
  readonly uninformedMessages = new Set<Data>();

  constructor(readonly progress: Monitor, readonly views: ViewLog) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const violation = this.findLoss(this.progress.observe(moment, observation));
    this.views.observe(moment, observation);
    if (moment.node !== VIEW_SERVICE_ID) this.record(moment, observation);
    return violation;
  }

  finish(): Violation | undefined {
    return this.findLoss(this.progress.finish!());
  }

  hasJudged(): boolean | undefined {
    return this.confirmation !== undefined && this.crash !== undefined &&
      this.progress.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.progress.describeProgress?.();
  }

  private record({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "command") {
      const command = observation.command.body as Command;
      if (command.op !== "get") this.write ??= command;
      if (command.id === this.write?.id) this.informed.add(node);
    } else if (observation.kind === "reply" && observation.id === this.write?.id) {
      this.confirmation ??= { node, step };
    } else if (observation.kind === "send" && !this.informed.has(node)) {
      this.uninformedMessages.add(observation.message);
    } else if (observation.kind === "deliver" && observation.from !== VIEW_SERVICE_ID) {
      if (!this.uninformedMessages.has(observation.message)) this.informed.add(node);
    } else if (observation.kind === "crash" && this.informed.delete(node)) {
      this.crash = { node, step };
    }
  }

  private findLoss(stall: Violation | undefined): Violation | undefined {
    if (stall === undefined) return;
    const { write, confirmation, crash } = this;
    const primary = this.views.findPrimary();
    if (!write || !confirmation || !crash || !primary || this.informed.size > 0) return;
    return {
      message: `At step ${confirmation.step}, ${confirmation.node} confirmed ` +
        `${
          describeCommand(write)
        }. ${crash.node} crashed at step ${crash.step}, as the last server ` +
        `that could know of it. The view service has made ${primary} the primary, but no message ` +
        "with that write has reached it since it started.",
      steps: [confirmation.step, crash.step],
      nodes: [...new Set([confirmation.node, crash.node, primary])],
      label: "confirmed write lost",
      idleNodes: [primary],
      harmStep: confirmation.step,
    };
  }
}
