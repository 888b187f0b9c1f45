import type { Command, Context, Node, NodeId, Scenario } from "@/engine/mod.ts";
import type { Obey, Order } from "./api.ts";
import { Commander, COMMANDER_ID } from "./commander.ts";
import { MESSAGE_DELAY_MS_MAX, OBEYED_WITHIN_MS } from "./times.ts";
import { Traitor, type TraitorStrategy } from "./traitor.ts";

/** Label of the trace note that shows which order a lieutenant obeys. */
export const OBEYS_LABEL = "obeys";

type LieutenantClass = new (context: Context, obey: Obey) => Node;

/** A scenario with four generals. One of them may be a traitor. */
export interface GeneralsScenario extends Scenario {
  readonly traitor: NodeId | undefined;
}

/**
 * Creates a scenario with four generals. `strategy` chooses the traitor's messages. Without a
 * traitor, all generals are loyal.
 */
export function createGeneralsScenario(
  traitor?: NodeId,
  strategy: TraitorStrategy = () => [],
): GeneralsScenario {
  return {
    traitor,
    nodes: [COMMANDER_ID, "n2", "n3", "n4"],
    spawn(context, { Lieutenant }) {
      if (context.id === traitor) return new Traitor(context, strategy);
      if (context.id === COMMANDER_ID) return new Commander(context);
      return new (Lieutenant as LieutenantClass)(
        createLieutenantContext(context),
        createObeyFunction(context),
      );
    },
    faults: { delayMs: [1, MESSAGE_DELAY_MS_MAX - 1] },
    // The part of a run with random faults has no steps: the traitor is the only fault.
    stepsMax: 0,
    settleMs: OBEYED_WITHIN_MS,
    commands: (random) => [{
      atMs: 0,
      node: COMMANDER_ID,
      command: createOrderCommand(random.pick(["attack", "retreat"])),
    }],
  };
}

function createOrderCommand(order: Order): Command {
  return { id: "order", client: "emperor", body: order as never };
}

/** Keeps the program's own notes from passing for calls of `obey`. */
function createLieutenantContext(context: Context): Context {
  const note: Context["note"] = (label, data) =>
    context.note(label === OBEYS_LABEL ? `my ${label}` : label, data);
  return Object.freeze({ ...context, note: Object.freeze(note) });
}

function createObeyFunction(context: Context): Obey {
  return Object.freeze((order: Order) => context.note(OBEYS_LABEL, order));
}
