// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

const SAVE_BALLOT = `    this.context.save("ballot", ballot);\n`;
const REMEMBER_PROMISE = "    this.remember({ promised: ballot, accepted });\n";
const REMEMBER_ACCEPT = "    this.remember({ promised: proposal.ballot, accepted: proposal });\n";
const SEND_ACCEPTED = `    this.send(proposer, { type: "Accepted", ballot: proposal.ballot });\n`;
const IGNORE_OLD_ANSWERS = "else if (ballot !== attempt?.ballot) return;";

export default {
  accept_does_not_raise_promise: {
    fails: "keeps-promises",
    why: "An acceptor that missed a ballot's Prepare accepts it, and then accepts a lower one.",
    edits: [["promised: proposal.ballot,", "promised: this.acceptor.promised,"]],
  },
  accepted_before_saving: {
    fails: "reports-accepted",
    why: "The acceptor sends Accepted before it saves, so a crash in between loses the value.",
    edits: [[REMEMBER_ACCEPT + SEND_ACCEPTED, SEND_ACCEPTED + REMEMBER_ACCEPT]],
  },
  accepted_of_old_ballot_counts: {
    fails: "majority-accepted",
    why: "A late Accepted for an earlier ballot counts for the current one.",
    edits: [[
      IGNORE_OLD_ANSWERS,
      `else if (attempt === undefined) return;
    else if (message.type === "Promise" && ballot !== attempt.ballot) return;
    else if (message.type === "Accepted" && attempt.value === undefined) return;`,
    ]],
  },
  answers_with_proposal: {
    fails: "validity",
    why: "A value that was taken over from a promise is answered together with its ballot.",
    edits: [["reply(id, attempt.value!)", "reply(id, attempt.highest ?? attempt.value!)"]],
  },
  backoff_without_limit: {
    fails: "answers",
    why: "The delay doubles with each retry, so after a long outage the next one is minutes away.",
    edits: [
      ["  private waiting:", "  private retries = 0;\n  private waiting:"],
      ["RETRY_MS * (1 +", "RETRY_MS * 2 ** this.retries++ * (1 +"],
    ],
  },
  ballot_from_number_in_id: {
    fails: "unique-ballots",
    why: "The ballot ends in the number of the node's id, which may exceed the cluster's size.",
    edits: [["this.nodes.indexOf(this.context.id) + 1", "Number(this.context.id.slice(1))"]],
  },
  ballot_not_saved: {
    fails: "unique-ballots",
    why: "After a restart, the proposer uses a ballot again, with another client's value.",
    of: "variants/messages_to_itself",
    edits: [[SAVE_BALLOT, ""]],
  },
  ballots_from_zero: {
    fails: "message-shape",
    why: "The first node's first ballot is 0, which also stands for no ballot.",
    edits: [["indexOf(this.context.id) + 1", "indexOf(this.context.id)"]],
  },
  counts_duplicate_promises: {
    fails: "majority-promised",
    why: "A promise that arrives twice counts twice.",
    edits: [["promisedBy.add(acceptor)", "promisedBy.add(acceptor + attempt.promisedBy.size)"]],
  },
  empty_value_is_no_value: {
    fails: "adopts-value",
    why: "The proposer takes a reported empty string for no value.",
    edits: [["attempt.highest?.value ??", "attempt.highest?.value ||"]],
  },
  forgets_vote_after_learning: {
    fails: "reports-accepted",
    why: "A node that learns the chosen value deletes its saved vote, but still answers Prepare.",
    of: "variants/polls_first",
    edits: [[
      `save("chosen", value);`,
      `save("chosen", value);\nthis.context.save("accepted", null);`,
    ]],
  },
  half_is_a_majority: {
    fails: "agreement",
    why: "Half of the nodes count as a majority, so two halves choose different values.",
    edits: [["nodes.size > this.nodes.length / 2", "nodes.size >= this.nodes.length / 2"]],
  },
  ignores_rejections: {
    fails: "any-majority",
    why: "The proposer counts up round by round, and never catches up with a much higher ballot.",
    edits: [["Math.max(this.highestSeen, ballot)", "this.highestSeen"]],
  },
  implied_promise_not_saved: {
    fails: "keeps-promises",
    why: "An Accept raises the promise only in memory, so a restart lowers it again.",
    of: "variants/polls_first",
    edits: [[`context.save("promised",`, `if (value === undefined) context.save("promised",`]],
  },
  late_promise_changes_value: {
    fails: "unique-ballots",
    why: "Each promise beyond the majority makes the proposer pick the ballot's value again.",
    edits: [["    if (attempt.value !== undefined) return;\n", ""]],
  },
  most_reported_value_wins: {
    fails: "adopts-value",
    why: "The proposer takes the value that most promises report, even if another one is newer.",
    of: "variants/messages_to_itself",
    edits: [[
      "const value = attempt.value = highest?.value ??",
      `const values = [...attempt.promises.values()].flatMap((each) => each?.value ?? []);
    const repeated = values.find((each, index) => values.indexOf(each) < index);
    const value = attempt.value = repeated ?? highest?.value ??`,
    ]],
  },
  outage_inflates_timeout: {
    fails: "answers",
    why: "The retry delay follows the time that the promises took, even if that was minutes.",
    edits: [
      ["  private waiting:", "  private preparedAtMs = 0;\n  private waiting:"],
      [SAVE_BALLOT, `${SAVE_BALLOT}    this.preparedAtMs = this.context.now();\n`],
      [
        "    attempt.value = attempt.highest",
        `    const tookMs = this.context.now() - this.preparedAtMs;
    this.context.setTimer("retry", tookMs / 8 + RETRY_MS * (1 + this.context.random()));
    attempt.value = attempt.highest`,
      ],
    ],
  },
  own_accept_not_saved: {
    fails: "agreement",
    why: "A proposer accepts its own ballot only in memory.",
    edits: [[
      REMEMBER_ACCEPT,
      `    if (proposer === this.context.id) {
      this.acceptor = { promised: proposal.ballot, accepted: proposal };
    } else ${REMEMBER_ACCEPT.trimStart()}`,
    ]],
  },
  own_accept_unchecked: {
    fails: "majority-accepted",
    why: "A proposer counts itself as an acceptor, even if it has promised a higher ballot since.",
    edits: [[
      "    attempt.acceptedBy.add(acceptor);",
      "    attempt.acceptedBy.add(acceptor).add(this.context.id);",
    ]],
  },
  promise_not_saved: {
    fails: "keeps-promises",
    why: "A promise is kept only in memory, so the acceptor breaks it after a crash.",
    edits: [[REMEMBER_PROMISE, "    this.acceptor = { promised: ballot, accepted };\n"]],
  },
  promise_of_old_ballot_counts: {
    fails: "majority-promised",
    why: "A late promise for an earlier ballot counts for the current one.",
    edits: [[
      IGNORE_OLD_ANSWERS,
      `else if (attempt === undefined) return;
    else if (message.type === "Accepted" && ballot !== attempt.ballot) return;`,
    ]],
  },
  recovery_saves_the_promise_first: {
    fails: "reports-accepted",
    why:
      "At a restart, the acceptor saves its promise alone and then adds what it accepted, so a crash in between loses the value.",
    edits: [[
      `    this.highestSeen = (context.load("ballot") ?? 0) as Ballot;
`,
      `    this.highestSeen = (context.load("ballot") ?? 0) as Ballot;
    const { promised, accepted } = this.acceptor;
    this.remember({ promised, accepted: null });
    if (accepted !== null) this.remember({ promised, accepted });
`,
    ]],
  },
  reports_promised_ballot: {
    fails: "reports-accepted",
    why: "A promise reports the accepted value with the last promised ballot instead of its own.",
    edits: [[
      "const { accepted } = this.acceptor;",
      `const { promised, accepted: last } = this.acceptor;
    const accepted = last && { ballot: promised, value: last.value };`,
    ]],
  },
  retries_at_once: {
    fails: "duels-end",
    why: "A rejected proposer starts its next ballot at once, and ruins the one that beat it.",
    edits: [[
      `else if (message.type === "Reject") this.noticeBallot(message.promised);`,
      `else if (message.type === "Reject") {
      this.noticeBallot(message.promised);
      if (ballot === attempt?.ballot) this.prepare();
    }`,
    ]],
  },
  retries_in_lockstep: {
    fails: "duels-end",
    why: "All proposers retry after the same time, so they keep interrupting each other.",
    edits: [[" * (1 + this.context.random())", ""]],
  },
  throws_on_an_empty_promise: {
    fails: "no-exception",
    why: "The proposer reads the ballot of a promise's proposal, even if there is none.",
    edits: [["accepted && accepted.ballot", "accepted!.ballot"]],
  },
  trusts_majority_of_equal_values: {
    fails: "majority-accepted",
    why: "A value counts as chosen if a majority reports it, even from different ballots.",
    edits: [[
      "    if (!this.isMajority(attempt.promisedBy)) return;\n",
      `    attempt.reports = [...attempt.reports ?? [], [acceptor, accepted?.value]];
    if (!this.isMajority(attempt.promisedBy)) return;
    if (accepted && attempt.reports.every(([, value]) => value === accepted.value)) {
      for (const { id } of this.waiting) this.context.reply(id, accepted.value);
    }
`,
    ]],
  },
  value_and_ballot_saved_apart: {
    fails: "reports-accepted",
    why: "A crash between two saves leaves the new ballot with the old value.",
    of: "variants/repeats_until_rejected",
    edits: [[
      `      context.save("accepted", { ballot, value: message.value });`,
      `      context.save("accepted", { value: message.value, ...context.load("accepted"), ballot });
      context.save("accepted", { ballot, value: message.value });`,
    ]],
  },
  voters_in_a_string: {
    fails: "any-majority",
    why: "Duplicates are found by searching a string of ids, so n1 looks like a duplicate of n11.",
    edits: [[
      "    attempt.acceptedBy.add(acceptor);",
      `    if ([...attempt.acceptedBy].join().includes(acceptor)) return;
    attempt.acceptedBy.add(acceptor);`,
    ]],
  },
  ballots_reserved_one_late: {
    fails: "unique-ballots",
    why: "The proposer saves twelve ballots at a time, but only after it has used a thirteenth.",
    of: "variants/messages_to_itself",
    edits: [
      ["  private waiting:", "  private reserved = -Infinity;\n  private waiting:"],
      [
        SAVE_BALLOT,
        `    if (ballot > this.reserved + nodes.length) {
      this.reserved = ballot + 11 * nodes.length;
      this.context.save("ballot", this.reserved);
    }\n`,
      ],
    ],
  },
  log_emptied_before_snapshot: {
    fails: "reports-accepted",
    why: "The acceptor empties its full log before it saves the snapshot that replaces it.",
    edits: [
      [
        `(context.load("acceptor") ??`,
        `(context.load("log")?.at(-1) ?? context.load("acceptor") ??`,
      ],
      [
        `    this.context.save("acceptor", acceptor);`,
        `    const log = this.context.load("log") ?? [];
    this.context.save("log", log.length < 12 ? [...log, acceptor] : []);
    if (log.length >= 12) this.context.save("acceptor", acceptor);`,
      ],
    ],
  },
  accepted_ballots_as_text: {
    fails: "adopts-value",
    why: "A proposer compares accepted ballots as text, so it prefers 22 to 101.",
    of: "variants/repeats_until_rejected",
    edits: [[
      "      if ((message.accepted?.ballot ?? 0) > attempt.best.ballot)",
      "      const reported = String(message.accepted?.ballot ?? 0);\n      if (reported > String(attempt.best.ballot))",
    ]],
  },
} satisfies Mutants;
