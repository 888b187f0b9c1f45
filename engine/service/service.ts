import type { DeclaredWorld, Fault } from "../declared_world.ts";
import { canonicalText } from "../monitors/canonical_text.ts";
import type { Scenario } from "../suite.ts";
import type { Context, Node, NodeId } from "../types.ts";
import { assertMethods } from "../world/assert_methods.ts";
import { sampleOutcomes } from "./command_draws.ts";
import { declareField, type ServiceDescription } from "./description.ts";
import { isRead } from "./single_copy.ts";

export const COMMAND_COUNT_MAX = 400;
export const BACKLOG_MAX = 12;
/** The longest delay that a swarm draws for a message without faults. */
const DELAY_MS_MAX = 30;

/** A cluster in which some nodes may have stopped for good. */
export interface Cluster extends Scenario {
  readonly stoppedNodes?: readonly NodeId[];
}

/** A valid description, with what follows from it for both suites. */
export class Service {
  readonly world: DeclaredWorld;
  #revealingUpdates: readonly string[] | undefined;

  constructor(readonly description: ServiceDescription) {
    this.world = deriveWorld(description);
  }

  /** @param nodes their ids, or their number. */
  createCluster(nodes: readonly NodeId[] | number = this.world.nodes.usual): Cluster {
    const name = this.description.node;
    return {
      nodes: typeof nodes === "number"
        ? Array.from({ length: nodes }, (_, index) => `n${index + 1}`)
        : nodes,
      stepsMax: 200,
      spawn(context, program) {
        const node = new (program[name] as new (context: Context) => Node)(context);
        return assertMethods(node, name, ["onCommand", "onMessage"]);
      },
    };
  }

  /** Lists the updates whose answers depend on the state. */
  listRevealingUpdates(): readonly string[] {
    return this.#revealingUpdates ??= [...sampleOutcomes(this.description, 8)]
      .filter(([op, outcomes]) =>
        !isRead(this.description, op) &&
        new Set(outcomes.map(({ answerText }) => answerText)).size > 1
      ).map(([op]) => op);
  }
}

function deriveWorld(description: ServiceDescription): DeclaredWorld {
  const { nodes, commands, promise, worksWith, answersWithinMs: ms } = description;
  const faults = new Set<Fault>(description.faults);
  if (faults.has("torn crash") || faults.has("power failure")) faults.add("crash");
  if (faults.has("crash")) faults.add("torn crash");
  const fields = Object.entries(commands).flatMap(([op, byName]) =>
    Object.entries(byName).map(([name, field]) => ({ op, name, field, text: canonicalText(field) }))
  );
  // Commands share a row of the limits if their fields of that name are alike.
  const values = fields.map(({ op, name, field, text }) => {
    const isAmbiguous = fields.some((other) => other.name === name && other.text !== text);
    const what = isAmbiguous ? `\`${name}\` of \`${op}\`` : `\`${name}\``;
    return [what, declareField(what, field)];
  });
  const delivered = {
    what: "without faults, messages arrive in any order, within",
    ms: DELAY_MS_MAX,
  };
  const answered = { what: "after the faults, a command is answered within", ms };
  const agreed = { what: "after the faults and the last update, all nodes agree within", ms };
  return {
    nodes: { ...nodes, usual: Math.max(nodes.min, Math.min(3, nodes.max)) },
    faults: [...faults],
    lostNodes: worksWith &&
      { "a majority": "fewer than half", "one node": "all but one" }[worksWith],
    commands: { what: "commands", countMax: COMMAND_COUNT_MAX, backlogMax: BACKLOG_MAX },
    values: Object.fromEntries(values),
    deadlines: promise === "one copy" ? { delivered, answered } : { delivered, answered, agreed },
  };
}
