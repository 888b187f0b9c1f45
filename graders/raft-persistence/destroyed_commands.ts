// hidden: truthlab-hidden-7f3a
/** A check for programs that destroy answered commands, and then stall instead of contradicting them. */
import {
  CalmPeriod,
  canonicalText,
  type Check,
  type Data,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Progress,
  scriptedPlan,
  type Violation,
} from "@/engine/mod.ts";
import {
  cluster,
  describeRaftProgress,
  DONE_WITHIN_MS,
  elect,
  judgeEachCalm,
  RECOVERY_MS,
} from "@/engine/raft/mod.ts";
import { replicate } from "@/graders/raft-replication/leader_steps.ts";

/** A value that a log and a snapshot both contain word for word. */
const VALUE = "worth keeping";

const scenario = cluster(2);

const PLAN = scriptedPlan(
  "five commands are answered, and both nodes lose power",
  scenario,
  elect("n1", "n2") + replicate("n1", "n2", `first = ${VALUE}`) +
    [2, 3, 4, 5].map((number) => replicate("n1", "n2", `x = ${number}`)).join("") +
    `power off n1\npower off n2\nsettle`,
);

/** Adds the plan to a check about answered commands, and watches it with a monitor of its own. */
export function withDestroyedCommands(check: Check): Check {
  const monitor = () => judgeEachCalm(new DestroyedCommand());
  return { ...check, plans: [...check.plans, { plan: PLAN, monitor }] };
}

/**
 * Reports an answered command that is neither applied again nor on any disk. The disks alone prove
 * nothing, since a program may encode what it saves. A stall alone may have other causes.
 */
class DestroyedCommand implements Monitor {
  calm = CalmPeriod.NONE;
  commandId: string | undefined;
  answer: Moment | undefined;
  /** By node: its last crash since the answer. */
  readonly crashSteps = new Map<NodeId, number>();
  /** By node and key: the last value that was saved or written. */
  readonly disks = new Map<string, Data>();
  isAppliedAgain = false;

  observe(moment: Moment, observation: Observation): undefined {
    this.calm = moment.calm;
    const { kind } = observation;
    if (kind === "command" && hasValue(observation.command.body)) {
      this.commandId = observation.command.id;
    } else if (kind === "reply" && observation.id === this.commandId) {
      if (Object(observation.result).ok === true) this.answer ??= { ...moment };
    } else if (kind === "save" || kind === "write") {
      this.disks.set(`${moment.node} ${observation.key}`, observation.value);
    } else if (kind === "crash" && this.answer !== undefined) {
      this.crashSteps.set(moment.node, moment.step);
    } else if (kind === "apply" && this.crashSteps.has(moment.node)) {
      this.isAppliedAgain ||= hasValue(observation.command);
    }
  }

  finish(): Violation | undefined {
    const { answer, crashSteps } = this;
    if (answer === undefined || !this.hasJudged() || this.isAppliedAgain) return;
    if ([...this.disks.values()].some(hasValue)) return;
    const [first, second] = crashSteps.values();
    return {
      message: `${answer.node} told a client at step ${answer.step} that command ` +
        `${this.commandId} is done. The nodes crashed at step ${first} and step ${second}. ` +
        "Neither applied the command again, and neither has it on its disk.",
      steps: [answer.step, first, second],
      nodes: [...crashSteps.keys()],
    };
  }

  describeProgress(): Progress {
    return describeRaftProgress(scenario.nodes);
  }

  hasJudged(): boolean {
    return this.crashSteps.size >= 2 && this.calm.countMs(0) >= RECOVERY_MS + DONE_WITHIN_MS;
  }
}

function hasValue(data: Data): boolean {
  return canonicalText(data).includes(VALUE);
}
