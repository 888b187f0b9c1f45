import type { ClientCommand, Clients } from "../types.ts";

/** Returns clients that send only these commands, once the cluster has recovered: see `Progress`. */
export function sendLast(...commands: readonly ClientCommand[]): Clients {
  return { next: () => undefined, afterRecovery: () => commands };
}
