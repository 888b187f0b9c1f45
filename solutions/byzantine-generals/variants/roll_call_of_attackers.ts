// hidden: truthlab-hidden-7f3a
// Lieutenants never say retreat: at a fixed time, those told to attack speak up.
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

const COMMANDER = "n1";
const ROLL_CALL_MS = 400;
const DECISION_MS = 800;

export class Lieutenant {
  private wasToldToAttack = false;
  private readonly attackers = new Set<string>();

  constructor(
    private readonly context: Context,
    private readonly obey: (order: Order) => void,
  ) {}

  onStart(): void {
    this.context.setTimer("roll call", ROLL_CALL_MS);
    this.context.setTimer("decision", DECISION_MS);
  }

  onMessage(from: string, order: Order): void {
    if (order !== "attack") return;
    if (from === COMMANDER) this.wasToldToAttack = true;
    else this.attackers.add(from);
  }

  onTimer(name: string): void {
    if (name === "decision") {
      this.obey(this.attackers.size >= 2 ? "attack" : "retreat");
    } else if (this.wasToldToAttack) {
      this.attackers.add(this.context.id);
      for (const peer of this.context.peers) {
        if (peer !== COMMANDER) this.context.send(peer, "attack");
      }
    }
  }
}
