import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Membership by gossip",
  unit: "Services",
  order: 9,
  summary: "Find out which nodes have failed, without flooding the network or burying the living.",
  minutes: 90,
  needs: [],
  checkHints: {
    "probes-everyone": [
      {
        fromStage: 7,
        when: ["long wait", "sent: ping"],
        text:
          "Does your node give up on a peer after a while? A ping is how a peer finds out that it has to refute.",
      },
      {
        unless: ["sent: ping"],
        text:
          "This node never pinged anyone. Does it set its probe timer at the start, and leave it alone when messages arrive?",
      },
      "List this node's probes in order. When was the missing peer's turn, and what made the node skip it or put it off?",
    ],
    "few-pings":
      "Each probe pings one peer. How many pings does your timer send, and how soon does it fire again?",
    "answers": [
      {
        when: ["crash"],
        unless: ["fails on: ping"],
        text:
          "A restarted node uses its `seq` numbers again. Does your helper take a known number for the same request or ack as before?",
      },
      {
        when: ["fails on: ping"],
        text:
          "Answer every ping with an ack that repeats its `seq`, whatever you think of the sender.",
      },
      {
        when: ["fails on: ping-req"],
        text:
          "A helper pings the target for every request, and acks only once the target has answered.",
      },
      {
        fromStage: 2,
        when: ["long run"],
        text: "Some requests never get an ack. Can they crowd out new ones?",
      },
      {
        fromStage: 2,
        when: ["fails on: ack"],
        text:
          "A helper's ack must repeat the `seq` of the request. Remember each request under the `seq` of the ping that you sent for it.",
      },
    ],
    "fresh-seq": [{
      when: ["received: ping-req"],
      text:
        "Use one counter for all your pings. If a ping for another node borrows that node's `seq`, its ack can be mistaken for the answer to one of your own probes.",
    }, "Where did this ping get its `seq`? One counter has to go up with every ping."],
    "suspects-with-reason": [
      {
        when: ["fails sending: ping-req"],
        text:
          "The node suspected a peer in the step in which it asked for help. Do the helpers get 50 ms to answer?",
      },
      "A probe fails only if neither the target nor two helpers that you don't consider dead have acked in time. Was that so here?",
    ],
    "time-to-refute": [
      {
        when: ["clock jump", "calls: now()"],
        text:
          "A clock jumped in this run. Measure a suspicion with a timer, not with `context.now()`.",
      },
      "Find the step at which the countdown to `dead` began. Was it for this very suspicion, and for at least a second?",
    ],
    "detects": [
      {
        fromStage: 5,
        text:
          "Follow the silent peer: one failed probe makes it a suspect, and its own timer makes it dead. What ended that probe or put off that timer?",
      },
      "Was the suspect's timer set once and left alone? When it fired, did `update` get news that is newer than your opinion?",
    ],
    "newer-wins": [
      {
        when: ["fails on a timer"],
        text:
          "Your own verdict on a peer changes only its status. Does it keep the incarnation from your opinion, and go through `update`?",
      },
      "Compare incarnations first, as numbers, and statuses only if those are equal. Does every change of opinion follow that rule, even on an ack?",
    ],
    "refutes":
      "Find what this message says about its sender. Is it alive there, with an incarnation above that of every accusation so far, even one far ahead of yours?",
    "spreads-news":
      "Every change of opinion goes into three messages, and an accusation into every ping to the accused. Which one did this message leave out?",
    "few-messages": [
      {
        when: ["fails sending: ping-req"],
        text: "Ask at most three helpers, and only if the ack is still missing after 50 ms.",
      },
      {
        when: ["fails on a timer"],
        text:
          "Look at the timers that sent these pings. Can they add up to more than one probe in a period?",
      },
      "News needs no messages of its own. Let it travel on those that you send anyway.",
    ],
    "recovers":
      "A node can only refute what it hears. Do you keep pinging a dead peer, and tell it that it is dead?",
  },
} satisfies Exercise;
