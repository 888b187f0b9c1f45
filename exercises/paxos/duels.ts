import {
  allDoneWithin,
  CalmPeriod,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type OpenTask,
} from "@/engine/mod.ts";
import { WaitingClients } from "./answers.ts";
import type { Ballot } from "./api.ts";
import { ANSWER_MS } from "./cluster.ts";
import { readMessage } from "./messages.ts";

/** A node still takes part in a duel if it has started a ballot this recently. */
const RECENT_MS = ANSWER_MS / 2;

/** Checks that no client misses its deadline while several nodes keep starting ballots. */
export function watchDuels(): Monitor {
  return allDoneWithin(new ClientsOfDuelists([]), ANSWER_MS);
}

class ClientsOfDuelists extends WaitingClients {
  readonly lastBallots = new Map<NodeId, { readonly ballot: Ballot; readonly timeMs: number }>();
  /** By step: the time of its command. */
  readonly askedMs = new Map<number, number>();
  calm = CalmPeriod.NONE;

  override observe(moment: Moment, observation: Observation): void {
    super.observe(moment, observation);
    const { node, step, timeMs } = moment;
    this.calm = moment.calm;
    if (observation.kind === "command") this.askedMs.set(step, timeMs);
    if (observation.kind !== "send") return;
    const message = readMessage(observation.message);
    if (message?.type !== "Prepare" || message.ballot === this.lastBallots.get(node)?.ballot) {
      return;
    }
    this.lastBallots.set(node, { ballot: message.ballot, timeMs });
  }

  hasTask(): boolean {
    return this.open.size > 0 && this.lastBallots.size >= 2;
  }

  override findOpenTask(): OpenTask | undefined {
    const task = super.findOpenTask();
    if (task === undefined) return;
    const deadlineMs = Math.max(this.calm.startMs, this.askedMs.get(task.step)!) + ANSWER_MS;
    const recent = [...this.lastBallots.values()]
      .filter(({ timeMs }) => deadlineMs - timeMs <= RECENT_MS);
    return recent.length >= 2 ? task : undefined;
  }
}
