import assert from "node:assert/strict";
import type { DeclaredWorld } from "../declared_world.ts";
import { allDoneWithin, type OpenTask } from "../monitors/all_done.ts";
import { runSuite } from "../run_suite.ts";
import type { Plan, Scenario, Suite } from "../suite.ts";
import type { Command, Context, Monitor, Node, NodeId } from "../types.ts";
import { withPublicPlans } from "../with_public_plans.ts";
import { withStandIns } from "../with_stand_ins.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { planWalks } from "./plan_walks.ts";
import { scriptedPlan } from "./scripted_plan.ts";
import { SteeredNetwork } from "./steered_network.ts";

const DEADLINE_MS = 2_000;

type Flaw = "none" | "silent" | "answers once" | "dead after a restart";

/** Answers a command once its first peer has echoed it. */
class Echoing implements Node {
  isDead: boolean;

  constructor(readonly context: Context, readonly flaw: Flaw) {
    this.isDead = flaw === "silent";
  }

  onStart(): void {
    if (this.flaw === "dead after a restart") this.isDead = this.context.load("started") === true;
    this.context.save("started", true);
  }

  onCommand({ id }: Command): void {
    if (!this.isDead) this.onTimer(id);
    if (this.flaw === "answers once") this.isDead = true;
  }

  onTimer(id: string): void {
    this.context.send(this.context.peers[0], { id, isEcho: false });
    this.context.setTimer(id, 900);
  }

  onMessage(from: NodeId, { id, isEcho }: { id: string; isEcho: boolean }): void {
    if (!isEcho) return this.context.send(from, { id, isEcho: true });
    this.context.clearTimer(id);
    this.context.reply(id, null);
  }
}

function monitor(): Monitor {
  const open = new Map<string, OpenTask>();
  return allDoneWithin({
    findOpenTask: () => open.values().next().value,
    observe({ step }, seen) {
      if (seen.kind === "command") open.set(seen.command.id, { words: "No answer", step });
      else if (seen.kind === "reply") open.delete(seen.id);
      else if (seen.kind === "crash") open.clear();
    },
  }, DEADLINE_MS);
}

const cluster = (flaw: Flaw): Scenario => ({
  nodes: ["n1", "n2"],
  spawn: (context) => new Echoing(context, flaw),
  stepsMax: 20,
});

const createSuite = (...plans: Plan[]): Suite => ({
  slug: "test",
  exports: {},
  checks: [{ name: "answers", promise: "It answers.", monitor, plans }],
});
const grade = (suite: Suite) => runSuite(suite, trustedGuest(() => ({})), { seed: 1 }).verdict;
const play = (scenario: Scenario, script: string) =>
  grade(createSuite(scriptedPlan("a script", scenario, script)));

for (const lastLine of ["", "settle 100ms", "restart n1"]) {
  Deno.test(`a run gets the whole deadline and a new command after "${lastLine}"`, () => {
    const script = `command n1 1\ndrop n1>n2?\n${lastLine}`;

    assert.equal(play(cluster("none"), script), "passed");
    assert.equal(play(cluster("silent"), script), "failed");
    assert.equal(play(cluster("answers once"), script), "failed");
  });
}

Deno.test("a run in which a scripted peer has spoken gets no end", () => {
  const scenario = withStandIns(cluster("silent"), ["n2"], (context) => ({
    onCommand: ({ id }) => {
      context.reply(id, null);
      context.send("n1", { id, isEcho: false });
    },
  }));

  assert.equal(play(scenario, "command n1 1"), "failed");
  assert.notEqual(play(scenario, "command n2 1\ncommand n1 1"), "failed");
});

function createCalmSuite(flaw: Flaw, faults: DeclaredWorld["faults"]): Suite {
  const plans = [..."abcdefghijkl"].map((name) =>
    scriptedPlan(name, cluster(flaw), "command n1 1\ndeliver all")
  );
  return { ...createSuite(...plans), world: { nodes: { min: 2, usual: 2, max: 2 }, faults } };
}

Deno.test("some hidden runs first cut the power, if the world allows crashes", () => {
  const gradeIn = (flaw: Flaw, faults: DeclaredWorld["faults"]) =>
    grade(withPublicPlans(createCalmSuite(flaw, faults)));

  assert.equal(gradeIn("dead after a restart", ["crash"]), "failed");
  assert.equal(gradeIn("dead after a restart", ["loss"]), "passed");
  assert.equal(gradeIn("none", ["crash"]), "passed");
});

Deno.test("a public run gets no further fault in Submit, so it ends as it does in Run", () => {
  const examples = createCalmSuite("dead after a restart", ["crash"]);
  const hidden = { ...examples, ...createSuite() };

  assert.equal(grade(examples), "passed");
  assert.equal(grade(withPublicPlans(hidden, examples)), "passed");
});

Deno.test("the end of a steered run delivers what its network has held back", () => {
  class Holding extends SteeredNetwork {
    protected override isManual(): boolean {
      return true;
    }
  }
  const scenario: Scenario = {
    ...cluster("none"),
    walk(world, random) {
      world.command(0, { id: "c1", client: "a", body: null });
      world.drop(world.messagesOn(0, 1).get(1)!);
      new Holding(world, random).run(1_000);
    },
  };

  assert.equal(grade(createSuite(planWalks("steered", scenario, 1))), "passed");
});

Deno.test("a hidden script runs on until a slow node meets the expectation after a run", () => {
  const script = "command n1 1\ndrop n1>n2\nrun 100ms\nexpect n1 reply";
  const suite = withPublicPlans(createSuite(scriptedPlan("a script", cluster("none"), script)));

  const { checks } = runSuite(suite, trustedGuest(() => ({})), { seed: 1 });

  assert.equal(checks[1].coverage, 'the scenario "a script"');
});
