import { deepEqual, equal, notEqual, ok } from "node:assert/strict";
import * as fc from "fast-check";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { PROFILES } from "@/engine/world/fault_profile.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import type { Change } from "@/engine/world/to_json.ts";
import {
  createWorld,
  recordWalk,
  replayScenario,
  walkScenario,
} from "@/engine/schedulers/run_scenario.ts";
import { runScript } from "@/engine/schedulers/script.ts";
import { planPct } from "@/engine/schedulers/plan_pct.ts";
import { planSearch } from "@/engine/schedulers/plan_search.ts";
import type { Plan, RunContext, Scenario } from "@/engine/suite.ts";
import type { Moment, Monitor, Observation, TraceEvent } from "@/engine/types.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";

type Profile = keyof typeof PROFILES;

const profile = fc.constantFrom(...Object.keys(PROFILES) as Profile[]);

function createRaft(name: Profile, nodes = 3, stepsMax = 300): Scenario {
  return {
    nodes: Array.from({ length: nodes }, (_, index) => `n${index + 1}`),
    spawn: (context) => new RaftNode(context) as never,
    faults: PROFILES[name],
    stepsMax,
    settleMs: 500,
    commands: (random) =>
      Array.from({ length: 5 }, (_, index) => ({
        atMs: random.between(0, 2_000),
        command: { id: `c${index}`, client: "c", body: index as never },
      })),
  };
}

function createContext(): RunContext {
  const stats = { schedules: 0, events: 0, states: 0 };
  return { guest: trustedGuest(() => ({ RaftNode })), seed: 1, slug: "raft", stats };
}

Deno.test("replaying a random walk's schedule repeats the walk, byte for byte", async () => {
  await fc.assert(
    fc.property(profile, fc.nat(), (name, seed) => {
      const scenario = createRaft(name);
      const { schedule, trace } = recordWalk({
        runContext: createContext(),
        scenario,
        seed,
        monitors: [],
      });

      const replayed = replayScenario({ runContext: createContext(), scenario, seed, schedule });

      equal(JSON.stringify(replayed.events), JSON.stringify(trace.events));
    }),
    { numRuns: 40 },
  );
});

Deno.test("a random walk depends only on its seed, recorded or not", async () => {
  await fc.assert(
    fc.property(profile, fc.nat(), (name, seed) => {
      const options = {
        runContext: createContext(),
        scenario: createRaft(name),
        seed,
        monitors: [],
      };

      const recorded = recordWalk(options).trace;
      const recordedAgain = recordWalk(options).trace;
      const unrecorded = walkScenario(options);

      deepEqual(recordedAgain, recorded);
      equal(unrecorded.step, recorded.events.length);
      notEqual(
        JSON.stringify(recordWalk({ ...options, seed: seed + 1 }).trace.events),
        JSON.stringify(recorded.events),
      );
    }),
    { numRuns: 20 },
  );
});

Deno.test("replaying an incomplete schedule never throws, and adds no actions", async () => {
  await fc.assert(
    fc.property(
      profile,
      fc.nat(),
      fc.iterator(fc.boolean(), { minLength: Infinity }),
      (name, seed, keeps) => {
        const scenario = createRaft(name, 3, 120);
        const { schedule } = recordWalk({
          runContext: createContext(),
          scenario,
          seed,
          monitors: [],
        });
        const keptActions = schedule.filter(() => keeps.next().value);

        const replayed = replayScenario({
          runContext: createContext(),
          scenario,
          seed,
          schedule: keptActions,
        });

        ok(replayed.schedule.length <= keptActions.length);
      },
    ),
    { numRuns: 40 },
  );
});

Deno.test("every fault profile causes each of its faults", () => {
  const kindsOf = (name: Profile): Set<TraceEvent["kind"] | "torn"> => {
    const kinds = new Set<TraceEvent["kind"] | "torn">();
    for (let seed = 0; seed < 20; seed++) {
      const { trace } = recordWalk({
        runContext: createContext(),
        scenario: createRaft(name),
        seed,
        monitors: [],
      });
      for (const { kind, torn } of trace.events) kinds.add(kind).add(torn ? "torn" : kind);
    }
    return kinds;
  };
  const expected: Record<Profile, (TraceEvent["kind"] | "torn")[]> = {
    calm: [],
    lossy: ["drop", "duplicate"],
    split: ["cut", "heal", "drop", "duplicate"],
    crashes: ["crash", "restart", "torn", "duplicate"],
    chaos: ["crash", "restart", "torn", "cut", "heal", "pause", "resume", "skew", "drop"],
  };

  for (const [name, wanted] of Object.entries(expected)) {
    const kinds = kindsOf(name as Profile);
    for (const kind of wanted) ok(kinds.has(kind), `${name} never brought about ${kind}`);
    // Without faults there are no crashes, and so no messages to a crashed node, which would also
    // be dropped.
    if (name === "calm") ok(!kinds.has("drop") && !kinds.has("crash") && !kinds.has("cut"));
  }
});

/** Causes are listed by step, and refer only to events of the trace. */
Deno.test("a trace lists causes before their effects", () => {
  const { trace } = recordWalk({
    runContext: createContext(),
    scenario: createRaft("chaos"),
    seed: 7,
    monitors: [],
  });

  trace.events.forEach((event, index) => {
    equal(event.step, index + 1);
    for (const cause of event.causes) ok(cause >= 1 && cause < event.step);
  });
});

// ---- Pinned hashes: if one changes, learners' stored replays no longer work ------------------

async function hashOf(value: unknown): Promise<string> {
  // The first traces lack these details, and replays ignore them: see `isSameEvent`.
  const text = JSON.stringify(value, (key, part) => {
    if (key === "prevented" || key === "isRemoved") return undefined;
    return key === "changes" ? part.filter((each: Change) => each.before !== each.after) : part;
  });
  const bytes = new TextEncoder().encode(text);
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(digest.slice(0, 8), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

const SCRIPT = `
  timeout n1
  deliver all
  command n1 {"op":"put"}
  partition n1 | n2 n3
  run 500ms
  crash n1
  heal
  restart n1
  settle 1000ms
`;

Deno.test("traces of three seeds for each scheduler never change", async () => {
  const walks = await Promise.all([1, 2, 3].map(async (seed) => {
    const { trace } = recordWalk({
      runContext: createContext(),
      scenario: createRaft("chaos", 5),
      seed,
      monitors: [],
    });
    return await hashOf(trace);
  }));
  const scripts = await Promise.all([1, 2, 3].map(async (seed) => {
    const context = createContext();
    const recorder = new Recorder(context.guest);
    const options = {
      runContext: context,
      scenario: createRaft("lossy"),
      seed,
      monitors: [],
      recorder,
    };
    const world = createWorld(options);
    runScript(world, SCRIPT);
    return await hashOf(recorder.trace("raft", seed, world));
  }));

  const byPriority = await Promise.all([1, 2, 3].map((seed) => hashPlanRun(seed, pctOf())));
  const searches = await Promise.all([1, 2, 3].map((seed) => hashPlanRun(seed, searchOf())));

  deepEqual({ walks, scripts, byPriority, searches }, EXPECTED_HASHES);
});

/** Returns a hash of a plan's failing run and its coverage. */
async function hashPlanRun(seed: number, plan: Plan): Promise<string> {
  const context = { ...createContext(), seed };
  const { found: [run], coverage } = plan.run(context, [() => new SecondLeader()]);
  ok(run, `seed ${seed}: ${coverage}`);
  const { events } = replayScenario({ runContext: context, scenario: plan.scenario, ...run });
  return await hashOf([coverage, events]);
}

const pctOf = () =>
  planPct("pct", createRaft("calm"), {
    runs: 200,
    depth: 3,
    faults: { crashes: 1, drops: 1, duplicates: 1 },
  });

const searchOf = () =>
  planSearch("search", createRaft("calm"), {
    bounds: { timeouts: 2, crashes: 1 },
    boundsInWords: "two timeouts, one crash",
    statesMax: 50_000,
    from: "timeout n1",
  });

/** Reports the second node that becomes leader. Correct runs that are long enough have one too. */
class SecondLeader implements Monitor {
  leaders: string[] = [];

  observe({ node, step }: Moment, observation: Observation) {
    if (observation.kind !== "send") return;
    const { type } = observation.message as { type: string };
    if (type === "AppendEntries" && !this.leaders.includes(node)) this.leaders.push(node);
    if (this.leaders.length === 2) return { message: "a second leader", steps: [step] };
  }
}

const EXPECTED_HASHES = {
  walks: ["e8c0405d7bf0f24f", "92b1ae8123ccc66b", "74e4e9dc20e99b55"],
  byPriority: ["e408f177a65f6400", "264b53a64ad41b34", "fce8b20aa8b2f788"],
  searches: ["ba453abe9c13a328", "4caf70c0deddb9a2", "1a02fa541f306337"],
  scripts: ["efc164ebd4ab53e2", "10e8b036b83d584f", "b9daf5807aec2edc"],
};
