import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Paxos: choose one value",
  unit: "Services",
  order: 8,
  summary: "Get a cluster to choose one value without a leader, while proposers duel and crash.",
  minutes: 95,
  needs: [],
  checkHints: {
    "message-shape": [
      {
        when: ["fails sending: Prepare"],
        text:
          "Compare your `Prepare` with its definition in `api.ts`. Ballots are whole numbers, and start at 1.",
      },
      "Compare the message with its definition in `api.ts`, field by field. If a node has accepted nothing, its promise's `accepted` is `null`.",
    ],
    "unique-ballots": [
      {
        when: ["own crash"],
        text:
          "A restarted proposer must never use a ballot again. Which round was on its disk at the crash, and which ballot did it use afterward?",
      },
      {
        when: ["fails sending: Prepare"],
        text:
          "Work out this ballot by hand on both nodes. Which part of your formula should tell them apart?",
      },
      {
        when: ["run: an old Reject arrives after a higher ballot"],
        text: "Compare `round` before and after the `Reject` arrives. Can it go down?",
      },
      {
        fromStage: 4,
        text:
          "A proposer picks one value for each ballot. Does yours pick again when a late promise or a new client arrives?",
      },
      "One node used the same ballot for two values. Does each call of `prepare` move on to a new round?",
    ],
    "reports-accepted": [
      {
        when: ["own crash"],
        text:
          "Compare what the node had accepted with what was on its disk at the crash. Was it all saved in time, and loaded again?",
      },
      "Follow the proposal from the `Accept` to this `Promise`. Are its value and its own ballot stored, left alone and reported?",
    ],
    "majority-promised": [
      {
        when: ["duplicate"],
        text:
          "The network duplicated a message. Does your proposer count promises, or the nodes that made them?",
      },
      "Count by hand the nodes that promised this very ballot. Does your proposer count others, or settle for half of all nodes or fewer?",
    ],
    "adopts-value":
      "Step through this ballot's promises in the order of their arrival. Where does your proposer pass over the value with the highest `accepted.ballot`?",
    "keeps-promises": [
      {
        when: ["own crash"],
        text:
          "A promise must survive a crash. Do both `Prepare` and `Accept` save the promised ballot before the answer is sent, and is it loaded again?",
      },
      "Look at `promised` just before this answer. Do both `Prepare` and `Accept` check it and raise it, and can anything lower it?",
    ],
    "majority-accepted": [
      {
        when: ["own crash", "fails on: Accepted"],
        text:
          "Messages from before a crash can still arrive. Can the restarted node take an old `Accepted` for one of its current ballot?",
      },
      {
        when: ["fails on: Promise"],
        text:
          "The node answered when a `Promise` arrived. What did it count as acceptances, and were they all for the same ballot?",
      },
      {
        when: ["run: answers arrive twice"],
        text:
          "The network duplicated a message. Does your proposer count each `Accepted`, or the nodes that sent them?",
      },
      {
        fromStage: 4,
        text:
          "Compare the answer with the value in this ballot's `Accept`. If they are the same, count by hand the nodes that accepted this very ballot.",
      },
      "Count by hand the nodes that really accepted this very ballot. What else did your proposer count, and how many does it need?",
    ],
    "agreement": [
      {
        when: ["crash"],
        text:
          "Follow the first value through a node that is in both majorities, which may be a proposer. Did a crash make it forget what it had promised or accepted?",
      },
      {
        unless: ["received: Promise"],
        text: "No `Promise` arrived in this run. Why did a node think that it had a majority?",
      },
      "The second ballot should have learned the first value from a promise. Where did that value get dropped?",
    ],
    "validity":
      "Answer with the string itself, exactly as a client proposed it. Where does this answer come from?",
    "answers": [
      {
        unless: ["sent: Prepare"],
        text: "No ballot was ever started. What does `onCommand` do with a client's value?",
      },
      {
        when: ["received: Promise"],
        unless: ["sent: Accept", "sent: Reject", "fault"],
        text:
          "A promise arrived, but no `Accept` followed. Try your test for a majority by hand, with the numbers of this run.",
      },
      {
        when: ["run: a proposer gets far ahead and dies"],
        text:
          "Compare the waiting node's ballots with the one that n2 has promised. Does a `Reject` report that promise, and does the next ballot jump past it?",
      },
      {
        fromStage: 6,
        when: ["fault", "no timer"],
        text:
          "Any ballot can fail. While a client waits, its node needs a timer that starts a higher one.",
      },
      {
        fromStage: 6,
        when: ["loss"],
        text:
          "Look at the proposer's ballots after the faults end. Does the next one start soon enough, and is it high enough to win?",
      },
      {
        fromStage: 6,
        when: ["sent: Reject", "no timer"],
        text:
          "A rejected ballot is over. Which timer starts a higher one for the client that still waits?",
      },
      {
        when: ["received: Accepted"],
        unless: ["retries"],
        text:
          "An `Accepted` arrived, but this client got no answer. Does each ballot count its answers from zero, and does every waiting client get the result?",
      },
    ],
    "duels-end": [
      {
        when: ["repeated: Prepare"],
        text:
          "Each new `Prepare` ruins the ballot before it. What triggers the retries here, and does that ever leave another node time to finish?",
      },
    ],
    "any-majority": [
      {
        fromStage: 7,
        when: ["repeated: Prepare", "sent: Reject"],
        text:
          "A ballot was rejected. Does the proposer's next one jump past the ballot that the `Reject` reports?",
      },
      "List the nodes that answered this ballot. Does your proposer count each of them, and go on as soon as it has a majority?",
    ],
  },
} satisfies Exercise;
