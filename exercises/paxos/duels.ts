import {
  allDoneWithin,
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
  /** The latest time that the run is known to reach. */
  endMs = 0;

  override observe(moment: Moment, observation: Observation): void {
    super.observe(moment, observation);
    const { node, timeMs } = moment;
    if (observation.kind === "settle") this.endMs = timeMs + Math.min(observation.forMs, ANSWER_MS);
    if (observation.kind !== "send") return;
    const message = readMessage(observation.message);
    if (message?.type !== "Prepare" || message.ballot === this.lastBallots.get(node)?.ballot) {
      return;
    }
    this.lastBallots.set(node, { ballot: message.ballot, timeMs });
  }

  override findOpenTask(): OpenTask | undefined {
    const recent = [...this.lastBallots.values()]
      .filter(({ timeMs }) => this.endMs - timeMs <= RECENT_MS);
    return recent.length >= 2 ? super.findOpenTask() : undefined;
  }
}
