import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Membership by gossip",
  unit: "Services",
  order: 9,
  summary: "Find out which nodes have failed, without flooding the network or burying the living.",
  minutes: 90,
  points: 25,
  needs: [],
  checkHints: {
    "probes-everyone":
      "Go through all peers in a fixed or shuffled order, and don't skip the dead: pings are how they find out that they have to refute. Is the timer set again on every path, and does an incoming message ever postpone it?",
    "answers":
      "A helper handles two numbers: the `seq` of its own ping, and that of the request, which its ack must repeat. Remember each request under the first of these, since several nodes may ask about the same target at once. Answer everyone, whatever you think of them, but pass on an ack only if it comes from the target. Requests that never get an ack must not crowd out new ones.",
    "fresh-seq":
      "Use one counter for all your pings. If a ping for another node borrows that node's `seq`, its ack can be mistaken for the answer to one of your own probes.",
    "suspects-with-reason":
      "Follow the probe from its ping. If an ack arrived, check that it ends the probe, even if it comes from a helper or after your `ping-req`. If none did, check that you asked two peers that you don't consider dead, and gave them 50 ms.",
    "time-to-refute":
      "Look at the timer that declared the node dead. Does it belong to an earlier suspicion, which was refuted or replaced by one at a higher incarnation? Don't measure the time with `context.now()`, because the clock jumps.",
    "detects":
      "If the peer was never suspected, check that only an ack with the probe's `seq` ends the probe, and that one failed probe is enough, even without helpers. If it stayed a suspect, check that each suspect has a timer of its own, even one that you only heard about, and that hearing the same news again doesn't restart it.",
    "newer-wins":
      "Compare incarnations first, as numbers, and statuses only if those are equal. Send every change through one function that compares, stores and reports it, even if only the incarnation changes. Acks and ping requests carry news too, including acks that come too late for their probe.",
    "refutes":
      "Read the news before you answer. Your new incarnation must be higher than the one in the accusation, which may be far ahead of yours after a restart. An old accusation must never lower it.",
    "spreads-news":
      "Each change needs three messages, whether you heard the news or decided it yourself, and a new change starts the count again. A ping to a suspect or dead peer must say so even after that, including a ping that you send for another node.",
    "few-messages":
      "Ping one peer in each period, and let news travel on messages that you send anyway. Ask at most three helpers, and only if the ack is still missing after 50 ms. After a pause or a clock jump, don't catch up on the probes that you missed.",
    "recovers":
      "A node can only refute what it hears. Do you keep pinging a dead peer, and tell it that it is dead? Does its answer have a higher incarnation, and do you accept that even from the dead?",
  },
} satisfies Exercise;
