// hidden: truthlab-hidden-7f3a
// The lieutenants speak in turn and only to say attack, so silence stands for retreat.
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

const COMMANDER = "n1";
/** The time at which each lieutenant's turn begins. */
const TURNS = new Map([
  ["n2", 150],
  ["n3", 350],
  ["n4", 550],
]);
const TURN_MS = 100;
const DECISION_MS = 800;

export class Lieutenant {
  private wasToldToAttack = false;
  private readonly attackers = new Set<string>();

  constructor(
    private readonly context: Context,
    private readonly obey: (order: Order) => void,
  ) {}

  onStart(): void {
    this.context.setTimer("speak", TURNS.get(this.context.id) ?? 0);
    this.context.setTimer("decide", DECISION_MS);
  }

  onMessage(from: string, order: Order): void {
    if (order !== "attack") return;
    if (from === COMMANDER) this.wasToldToAttack = true;
    else if (this.isTurnOf(from)) this.attackers.add(from);
  }

  onTimer(name: string): void {
    if (name === "speak") this.speak();
    else this.obey(this.attackers.size >= 2 ? "attack" : "retreat");
  }

  private speak(): void {
    if (!this.wasToldToAttack) return;
    this.attackers.add(this.context.id);
    for (const peer of this.context.peers) {
      if (peer !== COMMANDER) this.context.send(peer, "attack");
    }
  }

  private isTurnOf(lieutenant: string): boolean {
    const elapsedMs = this.context.now() - (TURNS.get(lieutenant) ?? Infinity);
    return elapsedMs >= 0 && elapsedMs < TURN_MS;
  }
}
