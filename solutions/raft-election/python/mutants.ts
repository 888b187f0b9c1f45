// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  backoff_without_dice: {
    fails: "fresh-timeouts",
    why:
      "The election timeout depends only on the term, so nodes that collide once keep colliding.",
    edits: [["ELECTION_MS * self.context.random()", "self.term * 50 % ELECTION_MS"]],
  },
  indices_from_zero: {
    fails: "tells-own-log",
    why: "The field last_log_index counts from 0 instead of 1.",
    edits: [["last_log_index=len(self.log),", "last_log_index=len(self.log) - 1,"]],
  },
  last_entry_of_empty_log: {
    fails: "no-exception",
    why: "A node reads the last entry of its log, even if the log is empty.",
    edits: [[" if self.log else 0", ""]],
  },
  leads_again_with_each_vote: {
    fails: "leads-once",
    why: "Each vote beyond the majority starts another heartbeat timer.",
    edits: [
      [
        "        self.term = 0",
        `        self.term = 0
        self.timers = 0`,
      ],
      [
        `        else:
            self.send_heartbeats()`,
        `        elif self.role is Role.LEADER:
            self.send_heartbeats(name)`,
      ],
      [
        `        self.context.clear_timer("heartbeat")
`,
        "",
      ],
      ["self.role is not Role.CANDIDATE", "self.role is Role.FOLLOWER"],
      [
        `        self.send_heartbeats()

    def send_heartbeats(self) -> None:
        self.context.set_timer("heartbeat", HEARTBEAT_MS)`,
        `        self.send_heartbeats(f"heartbeat {self.timers}")
        self.timers += 1

    def send_heartbeats(self, timer: str) -> None:
        self.context.set_timer(timer, HEARTBEAT_MS)`,
      ],
    ],
  },
  longer_or_newer: {
    fails: "up-to-date",
    why: "A longer log always wins, but the length should count only if the last terms are equal.",
    edits: [[
      "theirs >= (self.last_log_term(), len(self.log))",
      "theirs[0] > self.last_log_term() or theirs[1] >= len(self.log)",
    ]],
  },
  never_answers_heartbeats: {
    fails: "answers-heartbeats",
    why: "A follower answers only the heartbeats of old leaders.",
    edits: [[
      "        self.context.send(sender, AppendEntriesReply(",
      `        else:
            self.context.send(sender, AppendEntriesReply(`,
    ]],
  },
  own_vote_does_not_count: {
    fails: "leads-when-elected",
    why: "A candidate does not count its own vote, so it needs one vote too many.",
    of: "variants/handlers_in_a_dict",
    edits: [["len(self.voters) * 2", "(len(self.voters) - 1) * 2"]],
  },
  steps_down_in_old_term: {
    fails: "term-monotone",
    why: "A node that learns of a higher term steps down, but keeps its own term.",
    edits: [[
      `        self.term = term
        self.voted_for = None
        self.save()
`,
      "",
    ]],
  },
  votes_for_everybody: {
    fails: "one-vote-per-term",
    why: "A node votes for every candidate of a term, since it does not check voted_for.",
    edits: [["self.voted_for in (None, sender)", "True"]],
  },
  own_vote_not_saved: {
    fails: "election-safety",
    why:
      "A candidate does not save its vote for itself, so after a crash it can vote for another node.",
    edits: [[
      "{self.context.id}\n        self.save()",
      '{self.context.id}\n        self.context.save("state", (self.term, None))',
    ]],
  },
} satisfies Mutants;
