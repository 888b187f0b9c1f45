import type { Moment, NodeId, Observation, Scenario, Violation } from "@/engine/mod.ts";
import { compareWith, type CorrectMonitor, spawnWatched } from "@/lib/judging/mod.ts";
import type { Event } from "./api.ts";
import type { Replica } from "./replica.ts";

/**
 * Creates a scenario in which three nodes run this program, each with a copy of the shopping list.
 */
export function createReplicaScenario(
  Program: typeof Replica,
  options: Partial<Scenario> = {},
): Scenario {
  return {
    nodes: ["n1", "n2", "n3"],
    stepsMax: 80,
    ...options,
    spawn: spawnWatched(readEvent, (context) => new Program(context)),
  };
}

/** Returns the event that the learner's monitor gets for an observation, if any. */
export function readEvent(node: NodeId, observation: Observation): Event | undefined {
  if (observation.kind !== "note" || observation.label !== "shows") return;
  return { node, ...observation.data as Omit<Event, "node"> };
}

/**
 * Creates a check that compares the reports of the learner's monitor with those of a correct one.
 */
export const createCheck = compareWith(() => new StrongConvergence());

interface ShownList {
  readonly node: NodeId;
  readonly step: number;
  readonly list: string;
}

class StrongConvergence implements CorrectMonitor {
  readonly firstLists = new Map<string, ShownList>();
  /**
   * The first list that any node had shown for the same updates as in the last event; undefined if
   * there was none.
   */
  earlierList: ShownList | undefined;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const event = readEvent(node, observation);
    if (event === undefined) return;
    const key = event.updates.toSorted().join();
    const list = `[${event.items.join(", ")}]`;
    const firstList = this.earlierList = this.firstLists.get(key);
    if (firstList === undefined) this.firstLists.set(key, { node, step, list });
    else if (firstList.list !== list) {
      return {
        message:
          `${firstList.node} showed ${firstList.list} at step ${firstList.step}, and ${node} showed ` +
          `${list} at step ${step}, although both had the same updates.`,
        steps: [firstList.step, step],
        nodes: [firstList.node, node],
      };
    }
  }

  explain(): string {
    return this.earlierList === undefined
      ? "No phone had shown a list for exactly these updates before."
      : `${this.earlierList.node} had shown the same list for these updates at step ${this.earlierList.step}.`;
  }
}
