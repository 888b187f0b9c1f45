import type { NodeId } from "@/engine/types.ts";
import type { PythonClass } from "@/languages/python/notation.ts";
import { describePredicate, type WarmUp } from "../../warm_ups/warm_up.ts";

type VoteArgs = [
  me: { readonly term: number; readonly votedFor: NodeId | null },
  candidate: NodeId,
  term: number,
];

export const MAY_VOTE = describePredicate<VoteArgs>("mayVote");

const VOTER_CLASS: PythonClass = {
  name: "Voter",
  constants: [],
  names: new Map([["term", "term"], ["votedFor", "voted_for"]]),
};

const writeFunction = (body: string) => `export function mayVote(
  me: { term: number; votedFor: string | null },
  candidate: string,
  term: number,
): boolean {
${body}
}
`;

const writePythonFunction = (body: string) => `from api import Voter

def may_vote(
    me: Voter,  # has term and voted_for
    candidate: str,
    term: int,
) -> bool:
${body}
`;

export const WARM_UP: WarmUp<VoteArgs, boolean> = {
  name: "may-vote",
  function: MAY_VOTE,
  task: "`candidate` asks for your vote in `term`. `me` holds your own term, and whom you " +
    "voted for in that term, or `null`. Return whether you say yes. A request may arrive twice.",
  code: {
    typescript: {
      starter: writeFunction("  return term >= me.term;"),
      solution: writeFunction(`  if (term !== me.term) return term > me.term;
  return (me.votedFor ?? candidate) === candidate;`),
    },
    python: {
      starter: writePythonFunction("    return term >= me.term"),
      solution: writePythonFunction(`    if term != me.term:
        return term > me.term
    return me.voted_for in (None, candidate)`),
      api: `from dataclasses import dataclass
from typing import Protocol

@dataclass(frozen=True)
class Voter:
    term: int
    voted_for: str | None

class Program(Protocol):
    def may_vote(self, me: Voter, candidate: str, term: int) -> bool: ...
`,
      classes: { findClass: (object) => "votedFor" in object ? VOTER_CLASS : undefined },
    },
  },
  runStarter: (me, _candidate, term) => term >= me.term,
  examples: [
    {
      args: [{ term: 1, votedFor: "n1" }, "n3", 1],
      expected: false,
      because: "You have already voted for n1 in this term.",
    },
    {
      args: [{ term: 1, votedFor: null }, "n3", 1],
      expected: true,
      because: "You still have your vote for this term.",
    },
    {
      args: [{ term: 0, votedFor: null }, "n1", 1],
      expected: true,
      because: "A new term begins, and you haven't voted in it.",
    },
    {
      args: [{ term: 1, votedFor: "n1" }, "n3", 2],
      expected: true,
      because: "Your vote for n1 was for term 1. Each new term gives you a new vote.",
    },
    {
      args: [{ term: 3, votedFor: null }, "n1", 2],
      expected: false,
      because: "Term 2 is over: you are already in term 3.",
    },
    {
      args: [{ term: 3, votedFor: "n1" }, "n1", 2],
      expected: false,
      because: "This request is from a term that is over, even if you know its sender.",
    },
    {
      args: [{ term: 2, votedFor: "n1" }, "n1", 2],
      expected: true,
      because: "n1 asks again, perhaps because your answer was lost. It is still the same vote.",
    },
  ],
  whatToTry: "Now crash servers and cut links as you like: no term will get two leaders.",
};
