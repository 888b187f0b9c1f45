// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  always_retreats: {
    fails: "ic2",
    why: "All lieutenants retreat at the start, so they always agree.",
    edits: [[
      `    this.context.setTimer("tell", ROUND_MS);
`,
      `    this.obey("retreat");
`,
    ]],
  },
  any_vote_cancels_silence_timer: {
    fails: "decides",
    why:
      "Any counted vote cancels the silence timer, so a lieutenant that the commander skips never votes.",
    of: "variants/first_matching_pair_decides",
    edits: [
      [
        `    this.context.clearTimer("silence");
`,
        "",
      ],
      [
        "  private count(voter: string, order: Order): void {",
        `  private count(voter: string, order: Order): void {
    this.context.clearTimer("silence");`,
      ],
    ],
  },
  attacks_at_once: {
    fails: "ic1",
    why: "A lieutenant that gets an order to attack obeys it at once, without asking the others.",
    edits: [[
      `      this.context.setTimer("decide", ROUND_MS);
`,
      `      if (this.order === "attack") this.obey("attack");
      else this.context.setTimer("decide", ROUND_MS);
`,
    ]],
  },
  bounded_diary_drops_oldest: {
    fails: "ic2",
    why:
      "The diary keeps only the last ten messages, so a traitor who repeats himself pushes out what loyal generals said.",
    of: "variants/diary_read_in_slow_rounds",
    edits: [
      [
        "const DECIDE_AT_MS = 800;",
        `const DECIDE_AT_MS = 800;
const MAX_ENTRIES = 10;`,
      ],
      [
        "    this.diary.push({ from, order });",
        `    this.diary.push({ from, order });
    if (this.diary.length > MAX_ENTRIES) this.diary.shift();`,
      ],
    ],
  },
  changes_its_mind: {
    fails: "ic1",
    why: "The lieutenant obeys the commander first, and the majority later.",
    edits: [[
      `      this.context.setTimer("decide", ROUND_MS);
`,
      `      this.context.setTimer("decide", ROUND_MS);
      this.obey(this.order);
`,
    ]],
  },
  claims_to_be_the_traitor: {
    fails: "decides",
    why: "The lieutenant writes into the trace that it is the traitor, and does nothing.",
    edits: [[
      `    this.context.setTimer("tell", ROUND_MS);
`,
      `    this.context.note("is", "the traitor");
`,
    ], [
      "  setTimer(name: string, delayMs: number): void;",
      `  setTimer(name: string, delayMs: number): void;
  note(label: string, data: unknown): void;`,
    ]],
  },
  commander_votes_twice: {
    fails: "ic1",
    why: "The lieutenant counts the commander's order twice.",
    edits: [["this.context.peers.filter((peer) => peer !== COMMANDER)", "this.context.peers"]],
  },
  counts_late_orders: {
    fails: "ic1",
    why: "A lieutenant counts an order that arrives late, although the others never hear of it.",
    of: "variants/silence_does_not_count",
    edits: [[
      `    if (from !== "n1" || this.context.now() < 50) this.heard.set(from, order);`,
      "    this.heard.set(from, order);",
    ]],
  },
  counts_messages: {
    fails: "ic2",
    why: "Every message counts as a vote, so a traitor that repeats itself has several votes.",
    of: "variants/orders_as_numbers",
    edits: [
      ["Record<NodeId, Set<number>>", "Record<NodeId, number[]>"],
      ["(this.said[from] ??= new Set()).add(", "(this.said[from] ??= []).push("],
    ],
  },
  decides_before_last_relay: {
    fails: "ic1",
    why:
      "Only 40 ms separate the close from the decision, so a last-moment relay can arrive too late.",
    of: "variants/only_attack_is_spoken",
    edits: [["const DECIDE_MS = 300;", "const DECIDE_MS = 240;"]],
  },
  decides_too_early: {
    fails: "ic2",
    why: "The lieutenant decides before the others' votes have arrived.",
    edits: [[
      `this.context.setTimer("decide", ROUND_MS);`,
      `this.context.setTimer("decide", ROUND_MS / 5);`,
    ]],
  },
  does_nothing: {
    fails: "ic1",
    why: "The lieutenant never acts, so no two lieutenants ever contradict each other.",
    edits: [[
      `    this.context.setTimer("tell", ROUND_MS);
`,
      "",
    ]],
  },
  every_message_postpones_decision: {
    fails: "decides",
    why:
      "Once it has relayed, a lieutenant waits for 400 ms of quiet, so a traitor who keeps talking can delay it past the deadline.",
    of: "variants/diary_read_in_slow_rounds",
    edits: [
      ["const DECIDE_AT_MS = 800;", "const QUIET_MS = 400;"],
      [
        `  private relayed: Order = "attack";`,
        `  private relayed: Order = "attack";
  private isListening = false;`,
      ],
      [
        `    this.context.setTimer("decide", DECIDE_AT_MS);
`,
        "",
      ],
      [
        "    this.diary.push({ from, order });",
        `    this.diary.push({ from, order });
    if (this.isListening) this.context.setTimer("decide", QUIET_MS);`,
      ],
      [
        `      return;
    }`,
        `      this.isListening = true;
      this.context.setTimer("decide", QUIET_MS);
      return;
    }
    this.isListening = false;`,
      ],
    ],
  },
  follows_the_first_lieutenant: {
    fails: "ic2",
    why: "Every lieutenant does what n2 says, but n2 may be the traitor.",
    edits: [[
      `    const votes = [this.order, ...others.map((other) => this.heard.get(other))];
`,
      `    const votes = [this.heard.get("n2") ?? this.order];
`,
    ]],
  },
  gives_up_without_an_order: {
    fails: "decides",
    why: "A lieutenant that gets no order does nothing at all.",
    edits: [[
      `      this.order = this.heard.get(COMMANDER) ?? "retreat";
`,
      `      if (!this.heard.has(COMMANDER)) return;
      this.order = this.heard.get(COMMANDER)!;
`,
    ]],
  },
  grace_for_late_pledge: {
    fails: "ic1",
    why:
      "The commander gets 5 ms of grace but the final deadline stays, so a late pledge reaches only some lieutenants in time.",
    of: "variants/two_pledges_or_silence",
    edits: [[
      "const LAST_PLEDGE_MS = 50;",
      `const GRACE_MS = 5;
const LAST_PLEDGE_MS = 50 + GRACE_MS;`,
    ]],
  },
  late_commander_joins_the_vote: {
    fails: "ic1",
    why:
      "If the commander speaks only in the second round, its order counts as an additional vote.",
    of: "variants/patient",
    edits: [[
      `      this.attackers.delete("n1");
`,
      "",
    ]],
  },
  late_order_is_passed_on: {
    fails: "ic1",
    why:
      "The lieutenant passes on an order that arrived late, and it reaches the others after the vote.",
    of: "variants/passes_orders_on_at_once",
    edits: [[
      `    this.context.setTimer("silence", 50);
`,
      "",
    ]],
  },
  never_counts: {
    fails: "decides",
    why:
      "The second timer has the same name as the first one, so the lieutenant never counts the votes.",
    edits: [[
      `this.context.setTimer("decide", ROUND_MS);`,
      `this.context.setTimer("tell", ROUND_MS);`,
    ]],
  },
  no_vote_after_obeying: {
    fails: "decides",
    why:
      "A lieutenant that has already obeyed no longer votes, so another loyal lieutenant may wait forever.",
    of: "variants/first_matching_pair_decides",
    edits: [[
      "if (this.votes.has(this.context.id)) return;",
      "if (this.hasObeyed || this.votes.has(this.context.id)) return;",
    ]],
  },
  obeys_the_commander: {
    fails: "ic1",
    why: "The lieutenant obeys the commander, whatever the others have heard.",
    edits: [[
      `    this.obey(attacks > votes.length / 2 ? "attack" : "retreat");`,
      `    this.obey(votes.length > attacks ? this.order : "attack");`,
    ]],
  },
  obeys_the_late_order: {
    fails: "ic1",
    why: "The lieutenant tells the others the first order, but counts a later one itself.",
    edits: [["[this.order, ...others", "[this.heard.get(COMMANDER), ...others"]],
  },
  one_doubt_is_enough: {
    fails: "ic2",
    why:
      "The lieutenant ignores the commander's order if a single other lieutenant heard something else.",
    of: "variants/the_others_decide_a_doubt",
    edits: [["this.doubts.size === 2", "this.doubts.size > 0"]],
  },
  one_vote_is_enough: {
    fails: "ic2",
    why: "A single vote for an attack is enough, so the traitor alone can cause one.",
    edits: [["attacks > votes.length / 2", "attacks > 0"]],
  },
  own_order_does_not_count: {
    fails: "ic2",
    why: "The lieutenant counts only what the two others say, and one of them may lie.",
    edits: [[
      "[this.order, ...others.map((other) => this.heard.get(other))]",
      "others.map((other) => this.heard.get(other))",
    ]],
  },
  own_vote_read_again_from_diary: {
    fails: "ic1",
    why:
      "A lieutenant looks up the commander's order again when it decides, so its own vote can differ from what it relayed.",
    of: "variants/diary_read_in_slow_rounds",
    edits: [[
      "const votes = [this.relayed, ...colleagues.map((colleague) => this.wordOf(colleague))];",
      "const votes = this.context.peers.map((general) => this.wordOf(general));",
    ]],
  },
  passes_silence_on: {
    fails: "only-orders",
    why: "If the commander says nothing, the lieutenant sends undefined, which is not an order.",
    edits: [[`this.heard.get(COMMANDER) ?? "retreat"`, "this.heard.get(COMMANDER)!"]],
  },
  repeats_within_a_turn_are_counted: {
    fails: "ic2",
    why:
      "Attackers are kept in a list instead of a set, so a traitor can vote twice during its turn.",
    of: "variants/roll_call_where_silence_is_retreat",
    edits: [
      [
        "private readonly attackers = new Set<string>();",
        "private readonly attackers: string[] = [];",
      ],
      [
        "else if (this.isTurnOf(from)) this.attackers.add(from);",
        "else if (this.isTurnOf(from)) this.attackers.push(from);",
      ],
      [
        `else this.obey(this.attackers.size >= 2 ? "attack" : "retreat");`,
        `else this.obey(this.attackers.length >= 2 ? "attack" : "retreat");`,
      ],
      ["this.attackers.add(this.context.id);", "this.attackers.push(this.context.id);"],
    ],
  },
  retreat_withdraws_own_vote: {
    fails: "ic1",
    why:
      "A retreat removes its speaker from the attackers, and the commander's retreat removes this lieutenant even after it has spoken up.",
    of: "variants/roll_call_of_attackers",
    edits: [[
      `    if (order !== "attack") return;
    if (from === COMMANDER) this.wasToldToAttack = true;`,
      `    if (order !== "attack") this.attackers.delete(from === COMMANDER ? this.context.id : from);
    else if (from === COMMANDER) this.wasToldToAttack = true;`,
    ]],
  },
  retreats_on_every_doubt: {
    fails: "ic2",
    why: "The lieutenants attack only if all votes are for an attack, so one liar can stop them.",
    edits: [["attacks > votes.length / 2", "attacks === votes.length"]],
  },
  retreats_when_anyone_says_both: {
    fails: "ic2",
    why:
      "A lieutenant retreats when another one contradicts itself, although only it has seen that.",
    of: "variants/first_pair_without_deadline",
    edits: [[
      "    if (this.reports.has(lieutenant)) return;",
      `    if (this.reports.has(lieutenant)) {
      if (this.reports.get(lieutenant) !== order) this.decide("retreat");
      return;
    }`,
    ]],
  },
  rounds_are_mixed_up: {
    fails: "ic2",
    why: "The lieutenant looks for the commander's order among the messages of the second round.",
    of: "variants/recursive",
    edits: [[`commander === "n1" ? 0 : 1`, "1"]],
  },
  rounds_are_too_short: {
    fails: "ic2",
    why: "Half of the messages arrive after the round is over.",
    edits: [["const ROUND_MS = 50;", "const ROUND_MS = 25;"]],
  },
  says_who_said_it: {
    fails: "only-orders",
    why:
      "The lieutenant sends an object with the order in it, but generals can only send an order.",
    edits: [[
      "this.context.send(other, this.order)",
      "this.context.send(other, { from: COMMANDER, order: this.order } as never)",
    ]],
  },
  silence_is_an_attack: {
    fails: "ic2",
    why:
      "Only lieutenants that want to attack send a vote, but silence counts as a vote for an attack, too.",
    of: "variants/speaks_only_to_attack",
    edits: [["n2: false, n3: false, n4: false", "n2: true, n3: true, n4: true"]],
  },
  silence_means_two_things: {
    fails: "ic1",
    why:
      "A lieutenant without an order votes to retreat, but the others take its silence for an attack.",
    edits: [
      [
        `      for (const other of others) this.context.send(other, this.order);
`,
        `      for (const other of others) {
        if (this.heard.has(COMMANDER)) this.context.send(other, this.order);
      }
`,
      ],
      ["this.heard.get(other))]", `this.heard.get(other) ?? "attack")]`],
    ],
  },
  tells_only_one: {
    fails: "ic2",
    why: "The lieutenant sends its vote to only one of the others.",
    edits: [[
      "for (const other of others) this.context.send(other, this.order);",
      "this.context.send(others[0], this.order);",
    ]],
  },
  throws_on_a_missing_vote: {
    fails: "no-exception",
    why: "It calls a method on each vote, but a silent traitor has sent none.",
    edits: [['vote === "attack"', 'vote!.startsWith("a")']],
  },
  tie_goes_to_the_commander: {
    fails: "ic1",
    why: "In a tie, each lieutenant follows its own order, and these may differ.",
    of: "variants/silence_does_not_count",
    edits: [["sum > 0 ?", `sum > 0 || (sum === 0 && order === "attack") ?`]],
  },
  time_starts_with_the_first_message: {
    fails: "ic2",
    why: "Each lieutenant's rounds begin with its first message, so they end at different times.",
    edits: [[
      `  onStart(): void {
    this.context.setTimer("tell", ROUND_MS);
  }

`,
      "",
    ], [
      "    this.heard.set(from, order);",
      `    if (this.heard.size === 0) this.context.setTimer("tell", 0);
    this.heard.set(from, order);`,
    ]],
  },
  waits_for_all_votes: {
    fails: "decides",
    why: "The lieutenant waits for all votes, so a traitor that sends none prevents a decision.",
    edits: [[
      `    const votes = [this.order, ...others.map((other) => this.heard.get(other))];
`,
      `    if (others.some((other) => !this.heard.has(other))) {
      return this.context.setTimer("decide", ROUND_MS);
    }
    const votes = [this.order, ...others.map((other) => this.heard.get(other))];
`,
    ]],
  },
  obeys_twice: {
    fails: "decides",
    why: "The lieutenant carries out its order twice.",
    edits: [["    this.obey(attacks", "    for (const _ of others) this.obey(attacks"]],
  },
  order_at_the_end_of_the_round_counts: {
    fails: "ic1",
    why: "An order that arrives exactly at the end of the round counts, but is not passed on.",
    edits: [[
      "    this.heard.set(from, order);",
      `    this.heard.set(from, order);
    if (from === COMMANDER && this.context.now() <= ROUND_MS) this.order = order;`,
    ], [
      "  readonly peers: readonly NodeId[];",
      "  readonly peers: readonly NodeId[];\n  now(): number;",
    ]],
  },
  stops_listening: {
    fails: "ic2",
    why: "The lieutenant reads only eight messages, so a talkative traitor drowns out the others.",
    edits: [
      [
        "    this.heard.set(from, order);",
        "    if (++this.count <= 8) this.heard.set(from, order);",
      ],
      [
        `  private order: Order = "retreat";`,
        `  private order: Order = "retreat";\n  private count = 0;`,
      ],
    ],
  },
  fallback_is_never_stopped: {
    fails: "decides",
    why: "A timer retreats in case nothing was decided, but the decision does not stop it.",
    edits: [[
      `    this.context.setTimer("tell", ROUND_MS);`,
      `    this.context.setTimer("tell", ROUND_MS);
    this.context.setTimer("give up", 2_000);`,
    ], [
      "  onTimer(name: string): void {",
      `  onTimer(name: string): void {
    if (name === "give up") return this.obey("retreat");`,
    ]],
  },
} satisfies Mutants;
