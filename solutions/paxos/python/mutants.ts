// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  answers_with_proposal: {
    fails: "validity",
    why: "A value that was taken over from a promise is answered together with its ballot.",
    edits: [[
      "reply(command.id, attempt.value)",
      "reply(command.id, attempt.highest or attempt.value)",
    ]],
  },
  backoff_without_limit: {
    fails: "answers",
    why: "The delay doubles with each retry, so after a long outage the next one is minutes away.",
    edits: [
      [
        "        self.waiting: list",
        `        self.retries = 0
        self.waiting: list`,
      ],
      [
        '        self.context.set_timer("retry", RETRY_MS * (1 + self.context.random()))',
        `        delay_ms = RETRY_MS * 2**self.retries * (1 + self.context.random())
        self.context.set_timer("retry", delay_ms)
        self.retries += 1`,
      ],
    ],
  },
  ballots_start_at_zero: {
    fails: "message-shape",
    why: "The first node's first ballot is 0, which also stands for no ballot.",
    edits: [["+ place + 1", "+ place"]],
  },
  compares_with_none: {
    fails: "no-exception",
    why: "The proposer reads the ballot of a promise's proposal, even if there is none.",
    edits: [["if accepted and accepted.ballot", "if accepted.ballot"]],
  },
  half_is_a_majority: {
    fails: "agreement",
    why: "Half of the nodes count as a majority, so two halves choose different values.",
    edits: [["len(nodes) > len(self.nodes) / 2", "len(nodes) >= len(self.nodes) / 2"]],
  },
  picks_the_wrong_value: {
    fails: "adopts-value",
    why:
      "The proposer takes a reported empty string for no value, and picks a value again with each late promise.",
    edits: [
      [
        `        if attempt.value is not None:
            return
`,
        "",
      ],
      [
        "(attempt.highest or self.waiting[0].body).value",
        "attempt.highest and attempt.highest.value or self.waiting[0].body.value",
      ],
    ],
  },
  retries_blindly: {
    fails: "duels-end",
    why:
      "All proposers retry after the same time, and none jumps past the ballot that a Reject reports.",
    edits: [
      [" * (1 + self.context.random())", ""],
      ["max(self.highest_seen, promised)", "self.highest_seen"],
    ],
  },
  saves_too_late: {
    fails: "reports-accepted",
    why: "An acceptor keeps its promises only in memory, and sends Accepted before it saves.",
    edits: [
      [
        `        self.remember(Acceptor(proposal.ballot, proposal))
        self.send(proposer, Accepted(proposal.ballot))`,
        `        self.send(proposer, Accepted(proposal.ballot))
        self.remember(Acceptor(proposal.ballot, proposal))`,
      ],
      ["self.remember(Acceptor(ballot, accepted))", "self.acceptor = Acceptor(ballot, accepted)"],
    ],
  },
} satisfies Mutants;
