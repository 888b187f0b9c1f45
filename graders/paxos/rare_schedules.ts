// hidden: truthlab-hidden-7f3a
/** Schedules that random runs seldom find. Each runs several times, with the nodes in other roles. */
import { type Plan, planWalks, type Random, type World } from "@/engine/mod.ts";
import { Director } from "./director.ts";
import { createNestedCluster } from "./nested_ids.ts";

const RUNS = 20;

export const RARE_SCHEDULES: readonly Plan[] = [
  plan("an old Accept arrives after a higher promise", 3, (run, [a, b, c], random) => {
    run.collectPromises(a, [a, b]);
    run.collectPromises(c, [c, b]);
    if (random.chance(0.7)) run.restart(random.pick([b, c]));
    run.deliverAll(run.ask(a, "Accept", [a, b, c]));
  }),

  plan("an Accept arrives without its Prepare, and then a lower one", 3, (run, nodes, random) => {
    const [a, b, c] = nodes;
    run.collectPromises(a, [a, b]);
    run.collectPromises(b, [b, a]);
    run.deliverAll(run.ask(b, "Accept", [b, c]));
    if (random.chance(0.5)) run.restart(c);
    run.deliverAll(run.ask(a, "Accept", [c]));
    run.collectPromises(a, [a, c]);
  }),

  plan("a proposer promises a higher ballot while it waits", 3, (run, [a, b, c], random) => {
    run.urge(a);
    const promises = run.ask(a, "Prepare", [a, b]);
    run.collectPromises(c, [c, a]);
    if (random.chance(0.5)) run.deliverAll(run.ask(c, "Accept", [c, a]));
    run.deliverAll(promises);
    run.deliverAll(run.ask(a, "Accept", [a, b]));
    run.collectPromises(b, [b, a]);
  }),

  plan("a proposer restarts, and gets its old promises again", 3, (run, [a, b, c], random) => {
    if (random.chance(0.5)) run.urge(a);
    run.urge(a);
    const promises = run.ask(a, "Prepare", random.pick([[b, c], [a, b]]));
    const copies = run.copy(promises);
    run.deliverAll(promises);
    run.restart(a);
    for (let count = 0; count < 2; count++) {
      run.urge(a);
      run.deliverAll(run.copy(copies));
    }
    run.collectPromises(a, [a, c]);
  }),

  plan("promises arrive twice, or during the next ballot", 5, (run, [a, b, c, d], random) => {
    run.urge(a);
    const promises = run.ask(a, "Prepare", [a, b]);
    if (random.chance(0.5)) run.deliverAll([...promises, ...run.copy(promises)]);
    run.urge(a);
    run.deliverAll([...promises, ...run.ask(a, "Prepare", random.pick([[a, c], [a, d]]))]);
  }),

  plan("Accepted arrives twice, or during the next ballot", 5, (run, [a, b, c, d, e], random) => {
    run.collectPromises(a, [a, b, c]);
    const answers = run.ask(a, "Accept", [a, b]);
    if (random.chance(0.5)) run.deliverAll([...answers, ...run.copy(answers)]);
    run.collectPromises(a, [a, d, e]);
    run.deliverAll([...answers, ...run.ask(a, "Accept", [a, d])]);
  }),

  plan("two accepted ballots are many rounds apart", 3, (run, [a, b, c], random) => {
    run.collectPromises(b, [b, a]);
    run.collectPromises(a, [a, b]);
    run.ask(a, "Accept", [a]);
    // The later ballot gets one more digit, which makes it the lower one as text.
    for (let left = random.between(1, 7); left > 0; left--) {
      for (const proposer of [c, b]) {
        // A proposer may keep its ballot until an acceptor rejects it.
        run.deliverAll(run.ask(proposer, "Accept", [proposer]));
        run.collectPromises(proposer, [b, c]);
      }
    }
    run.ask(b, "Accept", [b, c]);
    run.deliverAll(run.ask(c, "Accept", [c]));
    run.collectPromises(c, [c, a]);
  }),

  plan("a promise with a value arrives after the majority", 3, (run, [a, b, c]) => {
    run.collectPromises(a, [a, b]);
    run.ask(a, "Accept", [a]);
    run.collectPromises(c, [c, b]);
    run.deliverAll(run.ask(c, "Prepare", [a]));
    run.propose(c);
    run.deliverAll(run.ask(c, "Accept", [c, b]));
  }),

  plan("more promises report the older of two values", 5, (run, [a, b, c, d, e], random) => {
    run.collectPromises(a, [a, b, c]);
    run.deliverAll(run.ask(a, "Accept", [a, b]));
    run.collectPromises(e, [e, d, c]);
    run.deliverAll(run.ask(e, "Accept", random.pick([[e, d], [e, d, c]])));
    const proposer = random.pick([a, b, d]);
    if (random.chance(0.5)) run.restart(proposer);
    run.collectPromises(proposer, [a, b, d]);
    run.deliverAll(run.ask(proposer, "Accept", [a, b, d]));
  }),

  plan("a majority has one value, from different ballots", 5, (run, [a, b, c, d, e], random) => {
    run.collectPromises(a, [a, b, c]);
    run.deliverAll(run.ask(a, "Accept", [a, b]));
    run.collectPromises(d, [d, b, e]);
    run.deliverAll(run.ask(d, "Accept", random.pick([[d], [d, e]])));
    run.collectPromises(random.pick([a, b, d]), [a, b, d]);
  }),

  plan("a higher Prepare arrives after a value is chosen", 3, (run, [a, b, c], random) => {
    for (let count = random.between(1, 3); count > 0; count--) run.urge(c);
    run.collectPromises(a, [a, b]);
    run.deliverAll(run.ask(a, "Accept", [a, b]));
    run.deliverAll(run.listAnnouncements([a, b]));
    for (let count = random.between(0, 2); count > 0; count--) {
      for (const node of [a, b]) run.restart(node);
    }
    run.deliverAll(run.ask(c, "Prepare", [a, b, c]));
    run.deliverAll(run.ask(c, "Accept", [a, b, c]));
  }),

  plan("a lower Accept arrives after a value is chosen", 3, (run, [a, b, c], random) => {
    run.collectPromises(c, [c, b]);
    run.collectPromises(a, [a, b]);
    run.deliverAll(run.ask(a, "Accept", [a, b]));
    run.deliverAll(run.listAnnouncements([a, b]));
    if (random.chance(0.5)) run.restart(random.pick([a, b]));
    run.deliverAll(run.ask(c, "Accept", [a, b, c]));
    run.collectPromises(c, [c, random.pick([a, b])]);
  }),

  plan("nodes learn the value after a higher promise", 3, (run, [a, b, c], random) => {
    run.collectPromises(a, [a, b]);
    const answers = run.ask(a, "Accept", [a, b]);
    run.collectPromises(c, [c, b]);
    run.deliverAll(answers);
    run.deliverAll(run.listAnnouncements());
    if (random.chance(0.7)) run.restart(c);
    run.ask(a, random.pick(["Prepare", "Accept"]), [c]);
  }),

  plan("a node learns another value than it has accepted", 3, (run, [a, b, c], random) => {
    run.collectPromises(a, [a, b]);
    run.ask(a, "Accept", [a]);
    run.collectPromises(c, [c, b]);
    if (random.chance(0.5)) run.ask(c, "Prepare", [a]);
    run.deliverAll(run.ask(c, "Accept", [c, b]));
    for (const message of run.listAnnouncements()) {
      run.deliver(message, message.node === a ? random.pick([1, 1, 2, undefined]) : undefined);
    }
    if (random.chance(0.7)) run.restart(a);
    run.propose(a);
    run.collectPromises(b, [b, a]);
  }),

  plan("an old refusal arrives after a higher ballot", 3, (run, [a, b, c]) => {
    run.collectPromises(c, [c, b]);
    run.ask(c, "Accept", [a]);
    for (let count = 0; count < 3; count++) run.urge(b);
    run.ask(b, "Prepare", [b]);
    run.urge(a);
    const refusals = run.ask(a, "Prepare", [b]);
    const copies = run.copy(refusals);
    run.deliverAll(refusals);
    run.collectPromises(a, [b, c]);
    run.deliverAll(copies);
    run.collectPromises(a, [a, b]);
  }),

  plan("an acceptor crashes in an Accept without its Prepare", 3, (run, [a, b, c], random) => {
    run.urge(a, [a, c]);
    run.copy(run.listMessages([a], [c]));
    run.deliverAll(run.ask(a, "Prepare", [a, c]));
    run.collectPromises(b, [b, a]);
    run.ask(b, "Accept", [c], (request) => run.deliver(request, random.between(1, 3)));
    run.ask(a, "Prepare", [c]);
    run.ask(a, "Accept", [c]);
  }),

  plan("only one promise reports the chosen value", 7, (run, nodes, random) => {
    const [first, second] = [nodes.slice(0, 4), nodes.slice(3)];
    run.collectPromises(first[0], first);
    run.ask(first[0], "Accept", first);
    run.collectPromises(random.pick(second), second);
  }),

  plan("an acceptor crashes while it replaces its value", 3, (run, [a, b, c], random) => {
    run.collectPromises(a, [a, b]);
    run.ask(a, "Accept", [a]);
    run.collectPromises(c, [c, b]);
    run.ask(c, "Accept", [a], (request) => run.deliver(request, random.between(1, 3)));
    run.collectPromises(b, [b, a]);
    run.deliverAll(run.ask(b, "Accept", [b, a]));
  }),
];

function plan(
  name: string,
  size: number,
  direct: (run: Director, nodes: readonly number[], random: Random) => void,
): Plan {
  const walk = (world: World, random: Random) => {
    const director = new Director(world, random);
    direct(director, random.shuffle(director.nodes), random);
    director.replayRequests();
  };
  return planWalks(name, { ...createNestedCluster(size), walk }, RUNS);
}
