// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  handlers_in_a_dict: {
    why:
      "Keeps lambdas and bound methods in a dict, and its voters in a frozenset.\nWrites a named tuple to the disk's cache, and syncs it.",
    edits: [
      [
        "from enum import Enum, auto",
        `from enum import StrEnum, auto
from typing import NamedTuple`,
      ],
      [
        "class Role(Enum):",
        `class Saved(NamedTuple):
    term: int
    voted_for: NodeId | None


class Role(StrEnum):`,
      ],
      [
        "        self.voters: set[NodeId] = set()",
        `        self.voters: frozenset[NodeId] = frozenset()
        self.on_timeout = {"election": self.stand, "heartbeat": lambda: self.send_heartbeats()}`,
      ],
      [
        "self.term, self.voted_for = saved",
        "self.term, self.voted_for = saved.term, saved.voted_for",
      ],
      [
        `        if name == "election":
            self.stand()
        else:
            self.send_heartbeats()`,
        "        self.on_timeout[name]()",
      ],
      ["self.voters = {self.context.id}", "self.voters = frozenset([self.context.id])"],
      ["self.voters.add(sender)", "self.voters |= {sender}"],
      [
        '        self.context.save("state", (self.term, self.voted_for))',
        `        self.context.write(key="state", value=Saved(self.term, self.voted_for))
        self.context.sync()`,
      ],
    ],
  },
  own_message_classes: {
    why:
      "Defines its own class for votes, adds an enum to its heartbeats, and greets with a tuple.",
    edits: [
      [
        "from enum import Enum, auto",
        `from dataclasses import dataclass
from enum import Enum, auto`,
      ],
      [
        `    RequestVoteReply,
)`,
        ")",
      ],
      [
        "class RaftNode:",
        `@dataclass(slots=True)
class RequestVoteReply:
    term: int
    vote_granted: bool


@dataclass(frozen=True, kw_only=True)
class Heartbeat(AppendEntries):
    sender_role: Role = Role.LEADER


class RaftNode:`,
      ],
      [
        "    def on_start(self) -> None:",
        `    def on_start(self) -> None:
        for peer in self.context.peers:
            self.context.send(peer, ("hello", self.term))`,
      ],
      [
        "        if message.term > self.term:",
        `        if isinstance(message, tuple):
            return
        if message.term > self.term:`,
      ],
      ["case AppendEntries():", "case Heartbeat(sender_role=Role.LEADER):"],
      ["heartbeat = AppendEntries(", "heartbeat = Heartbeat("],
    ],
  },
  votes_name_their_request: {
    why:
      "Each election has a ticket. A vote counts only if it repeats the ticket, and comes within 80 ms.",
    edits: [
      [
        "from enum import Enum, auto",
        `from dataclasses import dataclass
from enum import Enum, auto`,
      ],
      [
        "class RaftNode:",
        `@dataclass(frozen=True)
class Ask(RequestVote):
    ticket: float = 0


@dataclass(frozen=True)
class Answer(RequestVoteReply):
    reply_to: float = 0


class RaftNode:`,
      ],
      [
        "        self.term = 0",
        `        self.term = 0
        self.ticket = -1.0
        self.asked_at = 0.0`,
      ],
      [
        "        request = RequestVote(",
        `        self.ticket = self.context.random()
        self.asked_at = self.context.now()
        request = Ask(
            ticket=self.ticket,`,
      ],
      ["case RequestVote():", "case Ask():"],
      ["request: RequestVote)", "request: Ask)"],
      [
        `            case RequestVoteReply(term, vote_granted=True):
`,
        `            case Answer(term, True, self.ticket) if self.context.now() - self.asked_at < 80:
`,
      ],
      [
        "RequestVoteReply(self.term, vote_granted)",
        "Answer(self.term, vote_granted, request.ticket)",
      ],
    ],
  },
} satisfies Variants;
