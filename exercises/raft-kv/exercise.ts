import { type Exercise, MISSPELLED_TIMER } from "@/engine/mod.ts";

export default {
  title: "A store on top of Raft",
  unit: "Services",
  order: 6,
  summary: "Build a key-value store that survives failures and answers like a single copy.",
  minutes: 70,
  needs: [],
  checkHints: {
    "answers": [
      MISSPELLED_TIMER,
      {
        fromStage: 4,
        needsRecipe: true,
        when: ["received: get"],
        unless: ["received: add", "received: put"],
        text:
          "A read waits for a majority that includes the leader, and for an entry of the leader's term. What is yours still waiting for?",
      },
      {
        fromStage: 2,
        needsRecipe: true,
        when: ["received: get"],
        unless: ["received: put"],
        text:
          "If the read is unanswered, count by hand: which nodes were asked, which confirmed, and are they a majority with the leader?",
      },
      "Follow the command's last attempt from the leader's `onCommand` on. What does it wait for, and what becomes of that?",
    ],
    "once": [
      {
        needsRecipe: true,
        when: ["long run"],
        text:
          "A retry can come after any number of other commands. Does your node still know its id then?",
      },
      "Follow this key's value through each call of `onApply`. Which entry changed it although it shouldn't have, and what did this node know by then?",
    ],
    "fresh-reads": [
      {
        when: ["run: two clients add the same amount"],
        text: "These two commands have different ids, so both count. Where did one get skipped?",
      },
      {
        when: ["clock jump", "calls: now()"],
        text: "The clock can jump, so it cannot tell a leader that it still leads.",
      },
      {
        fromStage: 2,
        needsRecipe: true,
        when: ["duplicate"],
        text:
          "The network duplicated a message. Does your leader count confirmations, or the nodes that sent them?",
      },
      {
        fromStage: 2,
        when: ["fails on a command"],
        text:
          "This read was answered in `onCommand`. What made the node sure that it still leads, and has the latest value?",
      },
      {
        fromStage: 2,
        needsRecipe: true,
        when: ["fails on a timer"],
        text:
          "A timer answered this read, but silence proves nothing. Wait until a majority has confirmed the read.",
      },
      {
        fromStage: 4,
        needsRecipe: true,
        when: ["fails on: AppendEntriesReply"],
        unless: ["run: an old leader applies an entry during a read"],
        text:
          "Look at what this node had applied when it looked up the value. Had every entry taken effect, up to one of its current term?",
      },
      {
        fromStage: 2,
        needsRecipe: true,
        when: ["own crash"],
        text:
          "An old confirmation can still arrive, even after a crash. Were those that your node counted really sent for this read?",
      },
      "Did this node still lead when the read began? If not, look at what convinced it to answer; if so, find out why the write hadn't changed its value.",
    ],
    "reads-skip-the-log":
      "A read changes nothing, so there is nothing to replicate. Which of your handlers appended this entry?",
    "one-copy": [
      {
        when: ["fails on: get"],
        text:
          "This `get` was answered in `onCommand`. Which value does that path reply with, even for a retry?",
      },
      "Work out the value by hand: it starts at 0, and each write changes it once, in `onApply`. Where does your node's value first differ?",
    ],
    "no-exception": [
      {
        when: ["fails on: AppendEntriesReply"],
        text:
          "If the missing value is an entry: each leader's first one is `null`, and `onApply` gets it, too.",
      },
    ],
  },
} satisfies Exercise;
