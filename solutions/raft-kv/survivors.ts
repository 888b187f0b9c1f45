// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "No entry is older than term 1, so its leader has applied all that it has confirmed.",
    mutants: ["Store: 1 for 0 in appliedTerm = 0"],
  },
  {
    why: "A read waits only for the first entry of a term, which is null and changes no value.",
    mutants: [
      "Store.onApply: swap if (command !== null) { if (!done.has(command... with the next statement",
    ],
  },
  {
    why: "Nothing can happen between the two statements but a crash, which empties the store.",
    mutants: [
      "Store.onApply: swap if (!done.has(command.id)) execute(command) with the next statement",
      "Store.execute: swap values.set(key, command.op === 'put' ? comman... with the next statement",
      "Store.startRead: swap reads.set(id, { key, term, confirmedBy: new S... with the next statement",
      "Store.answerReads: swap context.reply(id, values.get(key) ?? 0) with the next statement",
    ],
  },
  {
    why: "Only the leader of a term asks in that term, so a question never matches a read of the " +
      "node that gets it.",
    mutants: ["Store.onMessage: delete return after kind === 'ask'"],
  },
  {
    why: "Exactly half of the nodes now confirm a read in an even cluster. That is enough, since " +
      "each majority that elects a leader includes one of them.",
    mutants: [
      "Store.answerReads: 0 for 1 in context.peers.length + 1",
      "Store.answerReads: < in 2 * confirmedBy.size <= nodes",
    ],
  },
  {
    why: "A read is answered again and again, which the README allows. Each answer has a value " +
      "that the key had after the read began.",
    mutants: ["Store.answerReads: delete reads.delete(id)"],
  },
  {
    why:
      "Only a read at a brand-new leader waits. Its client asks again, and then gets the answer.",
    mutants: ["Store.onApply: delete answerReads()"],
  },
] satisfies Survivors;
