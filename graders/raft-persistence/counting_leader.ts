// hidden: truthlab-hidden-7f3a
import { type Command, type Context, markProvided, type Node } from "@/engine/mod.ts";

/** What a `CountingLeader` sends: one more entry, its last entry again, or a heartbeat after it. */
export type LeaderInstruction = "next" | "again" | "heartbeat";

/**
 * A scripted leader of term 1 that knows where its log ends, so the same lines can follow a history
 * of any length. Each message commits the entries before it.
 */
export class CountingLeader implements Node {
  lastIndex = 0;

  constructor(private readonly context: Context) {
    markProvided(this);
  }

  onCommand({ body }: Command): void {
    const instruction = body as LeaderInstruction;
    if (instruction === "next") this.lastIndex++;
    const { lastIndex, context } = this;
    const command = { id: `e${lastIndex}`, client: "client", body: `x = ${lastIndex}` };
    const entries = instruction === "heartbeat" || lastIndex === 0 ? [] : [{ term: 1, command }];
    const prevLogIndex = lastIndex - entries.length;
    context.send("n1", {
      type: "AppendEntries",
      term: 1,
      leaderId: context.id,
      prevLogIndex,
      prevLogTerm: prevLogIndex === 0 ? 0 : 1,
      entries,
      leaderCommit: prevLogIndex,
    });
  }
}
