import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Paxos: choose one value",
  unit: "Services",
  order: 8,
  summary: "Get a cluster to choose one value without a leader, while proposers duel and crash.",
  minutes: 95,
  points: 20,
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
        when: ["crash"],
        text:
          "A restarted proposer must never use a ballot again. Is each ballot covered by the disk before its `Prepare` is sent?",
      },
      {
        when: ["fails sending: Prepare"],
        text:
          "Give each node its own ballot numbers, based on its position in the sorted list of all ids.",
      },
      "A proposer picks one value for each ballot. Does yours pick again when a late promise or a new client arrives?",
    ],
    "reports-accepted": [
      {
        when: ["crash before saving"],
        text:
          "The crash came before everything was saved. Does the accepted proposal reach the disk in one save, before `Accepted` is sent?",
      },
      {
        when: ["crash"],
        text:
          "An acceptor must remember its accepted proposal through a crash. Is it still in what the node saved last?",
      },
      "A promise reports the last accepted value with the ballot in which it was accepted. That may be lower than the ballot promised since.",
    ],
    "majority-promised": [
      {
        when: ["duplicate"],
        text:
          "The network duplicated a message. Does your proposer count promises, or the nodes that made them?",
      },
      "Count by hand the promises for this very ballot. Do they come from more than half of all nodes?",
    ],
    "adopts-value":
      "Take the value with the highest `accepted.ballot` among all promises that you count, even if only one reports it, or it is the empty string.",
    "keeps-promises": [
      {
        when: ["crash"],
        text:
          "A promise must survive a crash. Do both `Prepare` and `Accept` save the promised ballot before the answer is sent?",
      },
      "Compare both `Prepare` and `Accept` with the highest ballot that the node has promised, and raise it for both.",
    ],
    "majority-accepted": [
      {
        when: ["crash"],
        text:
          "Messages from before a crash can still arrive. Can the restarted node take an old `Accepted` for one of its current ballot?",
      },
      {
        when: ["fails on: Promise"],
        text:
          "A value is chosen only if a majority has accepted it in the same ballot. Does your node add up different ballots?",
      },
      "Count by hand the nodes that really accepted this very ballot. Does your proposer count any other, such as itself?",
    ],
    "agreement": [
      {
        when: ["crash"],
        text:
          "A proposer is its own acceptor, too. Does it save what it promises and accepts for itself, as it does for others?",
      },
      {
        unless: ["received: Promise"],
        text:
          "A value was chosen without another node's promise. A majority is more than half of all nodes.",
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
          "Promises arrived, but no `Accept` followed. Try your test for a majority by hand, with the numbers of this run.",
      },
      {
        when: ["fault", "no timer"],
        text:
          "Any ballot can fail. While a client waits, its node needs a timer that starts a higher one.",
      },
      {
        when: ["loss"],
        text:
          "Look at when the proposer tries again. Its delay needs an upper limit, however long the outage was.",
      },
      {
        when: ["sent: Reject", "no timer"],
        text:
          "A rejected ballot is over. Which timer starts a higher one for the client that still waits?",
      },
      {
        when: ["received: Accepted"],
        unless: ["retries"],
        text:
          "Acceptors said `Accepted`, but this client got no answer. Once a majority has, does the node answer every client, even a later one?",
      },
    ],
    "duels-end": [
      {
        when: ["repeated: Prepare"],
        text:
          "Each new `Prepare` ruins the ballot before it. Before each retry, wait a new random time that is long enough for another node to finish.",
      },
    ],
    "any-majority": [
      {
        when: ["repeated: Prepare", "sent: Reject"],
        text:
          "The proposer's ballots are rejected, so they may be far behind. Jump past the ballot that a `Reject` reports.",
      },
      "Some nodes never answer here. Does your proposer count every node that does, and go on as soon as it has a majority?",
    ],
  },
} satisfies Exercise;
