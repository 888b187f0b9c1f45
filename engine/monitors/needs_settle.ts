import type { Monitor } from "../types.ts";

/** A monitor that judges only what follows the end of the faults. */
export interface SettleMonitor extends Monitor {
  readonly needsSettle: true;
}

/** Returns true for a monitor that can never fail in a search, since a search does not settle. */
export function needsSettle(monitor: Monitor): monitor is SettleMonitor {
  return "needsSettle" in monitor;
}
