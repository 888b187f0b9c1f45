import { type Command, type Context, markProvided, type Node } from "@/engine/mod.ts";

/** Id of the commander's node. All other nodes are lieutenants. */
export const COMMANDER_ID = "n1";

/** A loyal commander, who passes his order on immediately. */
export class Commander implements Node {
  constructor(private readonly context: Context) {
    markProvided(this);
  }

  onCommand({ body }: Command): void {
    for (const peer of this.context.peers) this.context.send(peer, body);
  }
}
