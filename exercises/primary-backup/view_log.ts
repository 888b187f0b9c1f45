import type { Moment, NodeId, Observation } from "@/engine/mod.ts";
import { createFirstRecord, VIEW_SERVICE_ID, type ViewRecord } from "./view_service.ts";

/** Follows the view service's decisions, and the crashes that it may not know of yet. */
export class ViewLog {
  record: ViewRecord;
  /** The step at which the view service decided on the current view. */
  viewStep = 0;
  /** By server: number of its incarnations that have crashed. */
  readonly crashCounts = new Map<NodeId, number>();
  /** Servers that have restarted, but not saved their new incarnation. */
  readonly restarting = new Set<NodeId>();
  /** By server: the last step at which it lost the role of primary, although it had not crashed. */
  readonly deposedSteps = new Map<NodeId, number>();

  constructor(readonly nodes: readonly NodeId[]) {
    this.record = createFirstRecord(nodes.slice(1));
  }

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "save") this.restarting.delete(node);
    if (observation.kind === "start" && observation.restarted) this.restarting.add(node);
    else if (observation.kind === "crash" && !this.restarting.has(node)) {
      this.crashCounts.set(node, (this.crashCounts.get(node) ?? 0) + 1);
    } else if (observation.kind === "save" && node === VIEW_SERVICE_ID) {
      const primary = this.findPrimary();
      const { number } = this.record.view;
      this.record = observation.value as ViewRecord;
      if (this.record.view.number !== number) this.viewStep = step;
      if (primary !== undefined && primary !== this.record.view.primary) {
        this.deposedSteps.set(primary, step);
      }
    }
  }

  /** Returns the primary of the current view, unless it has crashed since it got that role. */
  findPrimary(): NodeId | undefined {
    const { view: { primary }, incarnations } = this.record;
    return (this.crashCounts.get(primary) ?? 0) < incarnations[primary] ? primary : undefined;
  }
}
