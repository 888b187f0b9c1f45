/**
 * Two-phase commit: the coordinator commits only if all participants vote yes. A participant that
 * has voted yes must then wait for the decision, however long that takes.
 */
import { check, type Context } from "truthlab/engine";
import { expectFailure, expectPass } from "./lib/report.ts";

type Decision = "commit" | "abort";
type Message = "prepare" | "yes" | "no" | Decision;

class Coordinator {
  yesVotes = new Set<string>();
  constructor(readonly context: Context<Message>) {}
  onStart() {
    this.broadcast("prepare");
  }
  onMessage(from: string, vote: Message) {
    if (vote === "no") return this.broadcast("abort");
    this.yesVotes.add(from);
    if (this.yesVotes.size === this.context.peers.length) this.broadcast("commit");
  }
  broadcast(message: Message) {
    for (const peer of this.context.peers) this.context.send(peer, message);
  }
}

class Participant {
  state: "working" | "prepared" | Decision = "working";
  constructor(readonly context: Context<Message>) {}
  onStart() {
    this.context.setTimer("give up", 1000);
  }
  onTimer() {
    if (this.state === "working") this.state = "abort";
  }
  onMessage(from: string, message: Message) {
    if (message === "commit" || message === "abort") {
      this.state = message;
      return;
    }
    if (this.state === "working") this.state = "prepared";
    this.context.send(from, this.state === "abort" ? "no" : "yes");
  }
}

class ImpatientParticipant extends Participant {
  override onTimer() {
    if (this.state !== "commit") this.state = "abort";
  }
}

function checkCommit(participant: typeof Participant) {
  return check({
    nodes: { coordinator: Coordinator, a: participant, b: participant },
    always: {
      "no participant commits while another aborts": ({ a, b }) => {
        const states = [a.state, b.state];
        return !(states.includes("commit") && states.includes("abort"));
      },
    },
    // Without these, a protocol that never commits would pass.
    sometimes: {
      "both commit": ({ a, b }) => a.state === "commit" && b.state === "commit",
      "both abort": ({ a, b }) => a.state === "abort" && b.state === "abort",
    },
    faults: { duplicates: 1 },
  });
}

expectFailure(
  "A participant gives up after it has voted yes",
  "no participant commits while another aborts",
  () => checkCommit(ImpatientParticipant),
);
expectPass("A participant gives up only before it votes", () => checkCommit(Participant));
