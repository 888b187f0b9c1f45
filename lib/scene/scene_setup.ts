import type { Place } from "./places.ts";
import type { SimulationSetup } from "./simulation.ts";

export interface SceneSetup extends SimulationSetup {
  /** Position of each node, in the order of the nodes. A scene is 360 units wide. */
  readonly places: readonly Place[];
  /** Virtual milliseconds per second. Default: 45, so that a message takes half a second. */
  readonly pace?: number;
}
