// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  any_ack_ends_probe: {
    fails: "detects",
    why: "Any ack ends the probe, even a late one from another node.",
    edits: [
      ["if self.probe and seq == self.probe.seq:", "if self.probe:"],
    ],
  },
  asks_everyone: {
    fails: "few-messages",
    why: "Every peer is asked for help, so the load grows with the cluster.",
    edits: [
      ["[:HELPER_COUNT]", ""],
    ],
  },
  asks_the_dead: {
    fails: "suspects-with-reason",
    why: "Helpers are drawn from all peers, so the requests can all go to dead nodes.",
    edits: [
      [' and self.opinions[peer].status == "alive"', ""],
    ],
  },
  dead_are_not_probed: {
    fails: "recovers",
    why: "Dead peers are left out of each round, so two sides of a partition never talk again.",
    edits: [
      [
        "target = self.round.pop()",
        `target = self.round.pop()
        if self.opinions[target].status == "dead":
            self.probe = None
            self.context.set_timer("probe", PERIOD_MS)
            return`,
      ],
    ],
  },
  dead_is_final: {
    fails: "newer-wins",
    why: "Nothing overrides dead, as in the SWIM paper, so a restarted node never comes back.",
    edits: [
      [
        "    if news.incarnation != old",
        `    if old.status == "dead":
        return False
    if news.incarnation != old`,
      ],
    ],
  },
  good_news_is_not_spread: {
    fails: "spreads-news",
    why: "Only accusations are passed on, so they travel faster than their refutations.",
    edits: [
      [
        "self.sends_left[node] = SEND_COUNT",
        'self.sends_left[node] = 0 if news.status == "alive" else SEND_COUNT',
      ],
    ],
  },
  helper_borrows_seq: {
    fails: "fresh-seq",
    why: "A helper pings with the requester's seq, which may be that of one of its own pings.",
    edits: [
      [
        "own_seq = self.ping(request.target)",
        "own_seq, target = request.seq, request.target\n        self.context.send(target, Ping(own_seq, self.take_news(target)))",
      ],
    ],
  },
  news_is_no_list: {
    fails: "no-exception",
    why: "An ack has a single piece of news instead of a list.",
    edits: [
      ["Ack(seq, self.take_news(to))", "Ack(seq, self.take_news(to)[0])"],
    ],
  },
  old_accusation_lowers_incarnation: {
    fails: "refutes",
    why: "A delayed accusation sets the incarnation back.",
    edits: [
      ["max(self.incarnation, news.incarnation + 1)", "news.incarnation + 1"],
    ],
  },
  relays_its_own_seq: {
    fails: "answers",
    why:
      "A helper passes on the ack with the seq of its own ping, which the requester does not know.",
    edits: [
      ["request.sender, request.seq", "request.sender, seq"],
    ],
  },
  timer_outlives_refutation: {
    fails: "time-to-refute",
    why: "A refutation does not stop the timer, which then buries the new incarnation.",
    edits: [
      [
        `        else:
            self.context.clear_timer(f"bury {node}")
`,
        "",
      ],
    ],
  },
} satisfies Mutants;
