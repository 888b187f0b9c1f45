// hidden: truthlab-hidden-7f3a
import { type Command, type Context, type Node, type NodeId, planSwarm } from "@/engine/mod.ts";
import { createUnluckyClients, spawnWatched } from "@/lib/judging/mod.ts";
import { INITIAL_VALUE, type Request } from "@/exercises/judge-register/programs.ts";
import { readEvent } from "@/exercises/judge-register/register.ts";
import { WORLD } from "@/exercises/judge-register/world.ts";

const SERVER_ID = "n1";

/** Finds the value for an unlucky read among all that the register has had, oldest first. */
const WRONG_READS: readonly ((history: readonly string[]) => string | undefined)[] = [
  (history) => history.at(-2),
  (history) => history.at(-2),
  (history) => history.at(-3),
  (history) => history.at(1),
  (history) => history.at(0),
  () => "Ana1",
];

/** The mistakes that the server of one run makes at unlucky commands. */
interface Mistakes {
  readonly read: typeof WRONG_READS[number];
  /** True if the value of an unlucky read becomes the register's value again. */
  readonly restores: boolean;
  readonly losesWrites: boolean;
}

type Message =
  | { readonly id: string; readonly request: Request; readonly isUnlucky: boolean }
  | { readonly id: string; readonly value: string };

/**
 * A register whose only copy is on one server. The network decides when each command takes effect
 * and when its answer comes, so any linearizable run can occur.
 */
class DrawnRegister implements Node {
  private readonly openIds = new Set<string>();

  constructor(private readonly context: Context, private readonly mistakes: Mistakes) {}

  onCommand({ id, client, body: request }: Command): void {
    this.openIds.add(id);
    this.context.send(SERVER_ID, { id, request, isUnlucky: client === "unlucky" });
  }

  onMessage(from: NodeId, message: Message): void {
    const { context } = this;
    const { id } = message;
    if ("value" in message) {
      if (this.openIds.delete(id)) context.reply(id, message.value);
      return;
    }
    const value = context.load(id) ?? this.perform(message.request, message.isUnlucky);
    context.save(id, value);
    context.send(from, { id, value });
  }

  private perform(request: Request, isUnlucky: boolean): string {
    const { read, restores, losesWrites } = this.mistakes;
    const history = (this.context.load("history") ?? [INITIAL_VALUE]) as readonly string[];
    const isWrite = request.op === "write";
    const value = isWrite
      ? request.value
      : (isUnlucky ? read(history) : undefined) ?? history.at(-1)!;
    if (isWrite ? !(isUnlucky && losesWrites) : isUnlucky && restores) {
      this.context.save("history", [...history, value]);
    }
    return value;
  }
}

export const swarmPlan = planSwarm(WORLD, {
  work: 22_000,
  setUp(nodes, random) {
    const mistakes: Mistakes = {
      read: random.pick(WRONG_READS),
      restores: random.chance(0.4),
      losesWrites: random.chance(0.2),
    };
    return {
      nodes,
      faults: {
        delayMs: [1, random.pick([10, 60, 300])],
        // The commands of one node may stay open while many others come and go.
        links: {
          "n2>n1": { delayMs: [1, random.pick([10, 300])] },
          "n1>n2": { delayMs: [1, random.pick([10, 2_000])] },
        },
      },
      spawn: spawnWatched(readEvent, (context) => new DrawnRegister(context, mistakes)),
    };
  },
  createClients(context) {
    const { random, values } = context;
    // A monitor may try every order, so the last command makes a run eight times as expensive.
    const countMax = WORLD.commands.countMax - (random.chance(0.06) ? 0 : 1);
    const commandCount = Math.min(context.commandCount, countMax);
    const clients = createUnluckyClients({ random, commandCount }, ({ index, isUnlucky }) => ({
      id: values.text(WORLD.values.id),
      client: isUnlucky ? "unlucky" : "client",
      // Only reads can show a mistake, and only after writes.
      body: random.chance(0.85 - 0.8 * index / (commandCount - 1))
        ? { op: "write", value: values.text(WORLD.values.name) }
        : { op: "read" },
    }));
    // Each open command multiplies the work of a monitor, so few runs have many.
    let room = random.pick([2, 3, 3, 3, 4, 4, 5]);
    return {
      next: () => room > 0 ? clients.next() : undefined,
      observe(moment, observation) {
        clients.observe(moment, observation);
        if (observation.kind === "command") room--;
        else if (observation.kind === "reply") room++;
      },
    };
  },
});
