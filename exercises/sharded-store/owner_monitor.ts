import type { Moment, Monitor, MonitorFactory, Observation, Violation } from "@/engine/mod.ts";
import type { Command, Config, GroupId } from "./api.ts";
import type { Cluster } from "./cluster.ts";
import { describeCommand, readClientCommand, sortSteps } from "./commands.ts";
import { readPublishedConfig } from "./controller.ts";

/**
 * Checks that only the owner answers a command that was sent once. The monitor cannot see which
 * configuration a group is in, so it assumes the oldest one that explains all answers so far.
 */
export const onlyOwnerAnswers: MonitorFactory = (_, scenario) =>
  new OnlyOwnerAnswers([(scenario as Cluster).firstConfig]);

/** An answer which shows that its shard has reached this configuration or a later one. */
interface Evidence {
  readonly number: number;
  readonly group: GroupId;
  readonly step: number;
}

interface NewCommand {
  readonly command: Command;
  readonly step: number;
  /** The evidence for its shard when it was sent. */
  readonly evidence: Evidence | undefined;
}

class OnlyOwnerAnswers implements Monitor {
  readonly sentIds = new Set<string>();
  /** The commands that have been neither answered nor retried, by id. */
  readonly newCommands = new Map<string, NewCommand>();
  readonly evidenceByShard = new Map<number, Evidence>();
  hasSeenAnswer = false;

  constructor(readonly configs: Config[]) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const config = readPublishedConfig(node, observation);
    if (config !== undefined) this.configs.push(config);
    const command = readClientCommand(observation);
    if (command !== undefined) this.recordCommand(command, step);
    if (observation.kind !== "reply") return;
    const answered = this.newCommands.get(observation.id);
    this.newCommands.delete(observation.id);
    this.hasSeenAnswer ||= answered !== undefined;
    return answered && this.checkAnswer(answered, node, step);
  }

  hasJudged(): boolean {
    return this.hasSeenAnswer;
  }

  private recordCommand(command: Command, step: number): void {
    const { id, shard } = command;
    if (this.sentIds.has(id)) this.newCommands.delete(id);
    else this.newCommands.set(id, { command, step, evidence: this.evidenceByShard.get(shard) });
    this.sentIds.add(id);
  }

  private checkAnswer(answered: NewCommand, group: GroupId, step: number): Violation | undefined {
    const { command: { shard }, evidence } = answered;
    const number = this.configs.findIndex(({ number, owners }) =>
      number >= (evidence?.number ?? 0) && owners[shard] === group
    );
    if (number < 0) return reportAnswer(answered, group, step);
    if (number > (this.evidenceByShard.get(shard)?.number ?? 0)) {
      this.evidenceByShard.set(shard, { number, group, step });
    }
  }
}

function reportAnswer(answered: NewCommand, group: GroupId, step: number): Violation {
  const { command, evidence } = answered;
  const reason = evidence === undefined
    ? `no configuration had given shard ${command.shard} to ${group}`
    : `${evidence.group} had already answered for shard ${command.shard} at step ` +
      `${evidence.step}, and ${group} has not owned it in configuration ${evidence.number} or later`;
  return {
    message: `At step ${step}, ${group} answered ${describeCommand(command)}, which was first ` +
      `sent at step ${answered.step}. But ${reason}. Two groups could then have different values.`,
    steps: sortSteps(evidence?.step ?? step, answered.step, step),
    nodes: [group, evidence?.group ?? group],
    label: "not the owner",
  };
}
