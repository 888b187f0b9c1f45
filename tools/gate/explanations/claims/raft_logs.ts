/** Claims about Raft's entries, commits and snapshots. */
import {
  above,
  atMost,
  below,
  between,
  type Facts,
  matches,
  oneOf,
  type Pattern,
} from "../facts.ts";
import { type Blanks, type Claim, claim } from "./claim.ts";

const ACCEPTANCE = { type: "AppendEntriesReply", success: Boolean };
const REFUSAL = { type: "AppendEntriesReply", success: false };
const SNAPSHOT = { type: "InstallSnapshot" };
const SNAPSHOT_REPLY = { type: "InstallSnapshotReply" };

export const LOG_CLAIMS: readonly Claim[] = [
  claim(
    "{node} applied entry {index} at step {step}( as {value})?",
    ({ node, step, index, value }, run) => run.has("apply", { node, step, index, command: value }),
  ),
  claim(
    "{node} (had )?applied {value}( as entry {index})? at step {step}",
    ({ node, step, index, value }, run) => run.has("apply", { node, step, index, command: value }),
  ),
  claim(
    "{node} applied entry {index} twice: at step {earlier} and at step {step}(?!. Restoring)",
    ({ node, step, earlier, index }, run) =>
      run.list("apply", { node, index, step: oneOf([earlier, step]) }).length >= 2,
  ),
  claim(
    "^{node} …applied entry {number} at step {step} without entry {index}",
    ({ node, step, index }, run) =>
      !run.has("apply", { node, index, step: between(findStart(run, node, step), step - 1) }),
  ),
  claim(
    "{node} restarted at step {earlier} … at step {step} … again from the beginning",
    ({ node, step, earlier }, run) =>
      !run.has("apply", { node, index: 1, step: between(earlier, step) }),
  ),
  claim(
    "without entry {index}, {value}…, which {node} had applied at step {step}",
    ({ node, step, index, value }, run) => run.has("apply", { node, step, index, command: value }),
  ),
  claim(
    "{node}, the leader … has {value}… as entry {index} at step {step}, but",
    ({ node, step, index, value }, run) =>
      run.has("send", { node, step, message: carries(index, { command: value }) }),
  ),
  claim(
    "{node}, the leader of term {term}, first sent entry {index} at step {step}",
    ({ node, step, term, index }, run) =>
      run.list("send", { node, message: carries(index, { term }) })[0]?.step === step,
  ),
  claim(
    "Entry {index} of term {term} has two versions: it is {value}… in {node}'s log at step {step}",
    ({ node, step, term, index, value }, run) =>
      run.has("send", { node, step, message: carries(index, { term, command: value }) }),
  ),
  claim(
    "At step {step}, {node} {word} ({peer}'s )?AppendEntries after entry {index} of term {term}",
    ({ node, peer, step, term, index, word }, run) =>
      run.has("send", {
        node,
        step,
        to: peer,
        message: word === "refused" ? REFUSAL : ACCEPTANCE,
      }) &&
      run.has("deliver", {
        node,
        from: peer,
        step: atMost(step),
        message: { prevLogIndex: index, prevLogTerm: term },
      }),
  ),
  claim(
    "after entry {index} of term {term}… had {word} that entry at step {step}",
    isReceipt,
  ),
  claim("the entry {index} that it {word} at step {step} has term {term}", isReceipt),
  claim("entry {index} … that it {word} there at step {step} is {value}", isReceipt),
  claim(
    "after entry {index} … shorter AppendEntries at step {step}",
    ({ step, index }, run) =>
      run.list("deliver", { step }).some(({ message }) => !covers(index)(message)),
  ),
  claim(
    "At step {step}, {node} … entry {index} of term {term}, an entry that it never had",
    ({ node, step, term, index }, run) =>
      !run.all.some((fact) =>
        matches(fact, { node, step: below(step), message: carries(index, { term }) })
      ),
  ),
  claim(
    "{node} applied entry {index} at step {step}, but no leader had told it",
    ({ node, step, index }, run) =>
      !run.has("deliver", {
        node,
        step: atMost(step),
        message: { leaderCommit: above(index - 1) },
      }),
  ),
  claim(
    "applied entry {index} at step {step}, … counts only if the follower accepts the message",
    ({ step, index }, run) =>
      !isAccepted(run, step) || !run.has("deliver", { step, message: covers(index) }),
  ),
  claim(
    "{peer} told {node} at step {step} that entry {index} is committed, but … never applied it",
    ({ node, peer, step, index }, run) =>
      run.has("deliver", { node, step, from: peer, message: { leaderCommit: above(index - 1) } }) &&
      !run.has("apply", { node, index, step: above(step - 1) }),
  ),
  claim(
    "entry {index} at step {step}… term {term}, (no follower|only {nodes}) had accepted it from {peer}",
    ({ peer, nodes, step, term, index }, run) =>
      listAccepted(run, { from: peer, step: below(step), message: covers(index) }).filter((
        { message },
      ) => matches(message, { term })).every(({ node }) => nodes?.includes(node)),
  ),
  claim(
    "{node} told a client at step {step} that command …{id}>? is done",
    ({ node, step, id }, run) => run.has("reply", { node, step, id, result: { ok: true } }),
  ),
  claim(
    "at step {step} that command {value} … is done, before any node had applied it",
    ({ step, value }, run) =>
      // Two clients may send the same command.
      run.list("command", { command: { body: value } }).length > 1 ||
      !run.has("apply", { step: below(step), command: isCommand(value) }),
  ),
  claim(
    "{node}(, …)? applied command {id} at step {step}, but never told its client",
    ({ node, step, id }, run) =>
      run.has("apply", { node, step }) && !run.has("reply", { node, id, result: { ok: true } }),
  ),
  claim(
    "At step {step}, a client sent {node} the command {value} <{id}>",
    ({ node, step, id, value }, run) =>
      run.has("command", { node, step, command: { id, body: value } }),
  ),
  claim(
    "At step {step}, … command {value} … {ms} later, (no node had|{nodes} had not) applied it",
    ({ nodes, step, value, ms }, run) =>
      !run.within(step, ms).has("apply", {
        node: oneOf(nodes ?? run.nodes),
        command: isCommand(value),
      }),
  ),
  claim(
    "after step {step}. After {number} seconds … {ms} later, no node had applied any of them",
    ({ step, number, ms }, run) =>
      run.list("command", { timeMs: run.timeOf(step) + number * 1_000 }).every((
        { step, command },
      ) => !run.within(step, ms).has("apply", { command: isCommand(command.body) })),
  ),
  claim(
    "in term {term}, {peer} sent {node} {count} AppendEntries with prevLogIndex {index}",
    ({ node, peer, term, index, count }, run) =>
      run.list("send", { node: peer, to: node, message: { term, prevLogIndex: index } }).length >=
        count && run.list("send", { node, message: REFUSAL }).length >= count,
  ),
  claim(
    "At step {step}, {node} learned that {peer} had refused to append after entry {index}, but none of its next {count} tries",
    ({ node, peer, step, index, count }, run) => {
      const tries = listAppends(run, { node, to: peer, step: above(step - 1) });
      return run.has("deliver", { node, from: peer, step, message: REFUSAL }) &&
        run.has("deliver", { node: peer, step: below(step), message: { prevLogIndex: index } }) &&
        tries.length === count && tries.every(({ prevLogIndex }) => prevLogIndex >= index);
    },
  ),
  claim(
    "At step {step}, {node} got a command, but none of its next {count} AppendEntries(, from step {earlier} on,)? had",
    ({ node, step, earlier = step, count }, run) =>
      run.has("command", { node, step }) && listAppends(run, { node, step: earlier }).length > 0 &&
      [step, earlier].every((from) => {
        const later = listAppends(run, { node, step: above(from - 1) });
        return later.length === count && later.every(({ entries }) => entries.length === 0);
      }),
  ),
  claim(
    "{node} had applied entry {index}, but neither at step {step} nor later did it send {peer} a commit index above {number}",
    ({ node, peer, step, index, number }, run) =>
      index > number && run.has("apply", { node, index, step: below(step) }) &&
      listAppends(run, { node, to: peer, step }).length > 0 &&
      listAppends(run, { node, to: peer, step: above(step - 1) })
        .every(({ leaderCommit }) => leaderCommit <= number),
  ),
  claim(
    "At step {step}, {node} got {peer}'s vote( {word})?, but no node went on to send AppendEntries",
    ({ node, peer, step, word }, run) => {
      const message = word ? { type: "RequestVote" } : { voteGranted: true };
      return run.has("deliver", { node, from: peer, step, message }) &&
        listAppends(run, { step: above(step - 1) }).length === 0;
    },
  ),
  // A node may call itself the leader and send nothing, so no message can back these words.
  claim("no node went on to lead", () => false),
  claim(
    "At step {step}, {node} got {peer}'s snapshot, but sent no InstallSnapshotReply",
    ({ node, peer, step }, run) =>
      run.has("deliver", { node, from: peer, step, message: SNAPSHOT }) &&
      !run.has("send", { node, to: peer, step: above(step - 1), message: SNAPSHOT_REPLY }),
  ),
  claim(
    "At step {step}, {node} got {peer}'s answer to a snapshot, but went on sending it snapshots",
    ({ node, peer, step }, run) =>
      run.has("send", { node, to: peer, step: above(step), message: SNAPSHOT }) &&
      run.has("deliver", { node, from: peer, step, message: SNAPSHOT_REPLY }) &&
      listAppends(run, { node, to: peer, step: above(step - 1) }).length === 0,
  ),
  claim(
    "At step {step}, {node} refused to append after entry {index}, although it had received",
    ({ node, step, index }, run) =>
      run.has("send", { node, step, message: REFUSAL }) &&
      [{ prevLogIndex: index }, { lastIncludedIndex: index }].every((message) =>
        run.has("deliver", { node, step: atMost(step), message })
      ),
  ),
  claim(
    "{node} applied {value} <{id}> as entry {index} at step {step}",
    ({ node, step, index, id, value }, run) =>
      run.has("command", { command: { id, body: value } }) &&
      run.has("apply", { node, step, index, command: isCommand(value) }),
  ),
  claim(
    "the command that {node} got at step {step}, and its client had no answer",
    ({ node, step }, run) =>
      run.list("command", { node, step }).some(({ command }) =>
        !run.within(step, 3_000).has("reply", { id: command.id })
      ),
  ),
  claim(
    "after step {step}, and the test waited {ms} for {nodes} to apply the command {value}",
    ({ nodes, step, ms, value }, run) =>
      !run.within(step, ms).has("apply", { node: oneOf(nodes), command: isCommand(value) }),
  ),
  claim(
    "after step {step}… All that time, {nodes} sent no messages",
    ({ nodes, step }, run) => !run.has("send", { node: oneOf(nodes), step: above(step) }),
  ),
  claim(
    "at step {step}, {node} had confirmed entry {index} of term {term}",
    ({ node, step, term, index }, run) =>
      run.has("send", { node, step, message: ACCEPTANCE }) &&
      [carries(index, { term }), { prevLogIndex: index, prevLogTerm: term }].some((message) =>
        run.has("deliver", { node, step: atMost(step), message })
      ),
  ),
  claim(
    "At step {earlier}, {node} confirmed a message that commits entry {index}… at step {step}, it had not applied it",
    ({ node, step, earlier, index }, run) =>
      run.has("send", { node, step: earlier, message: ACCEPTANCE }) &&
      run.has("deliver", { node, message: { leaderCommit: above(index - 1) } }) &&
      !run.has("apply", { node, index, step: between(earlier, step - 1) }),
  ),
  claim(
    "{node} refused the entries after entry {index} at step {step}",
    ({ node, step, index }, run) =>
      run.has("send", { node, step, message: REFUSAL }) &&
      run.has("deliver", { node, step: atMost(step), message: { prevLogIndex: index } }),
  ),
  claim(
    "At step {step}, {node} restored {value} as the state after entry {index}",
    ({ node, step, index, value }, run) =>
      run.has("note", {
        node,
        step,
        label: `restores the state after entry ${index}`,
        data: value,
      }),
  ),
  claim(
    "Restoring a snapshot, as at step {step}",
    ({ step }, run) =>
      run.has("note", { step, label: (label: string) => label.startsWith("restores") }),
  ),
  claim(
    "{node} restored a snapshot up to entry {index} at step {step}",
    ({ node, step, index }, run) =>
      run.has("note", { node, step, label: `restores the state after entry ${index}` }),
  ),
  claim(
    "At step {step}, … after entry {index}, which no node had applied yet",
    ({ step, index }, run) => !run.has("apply", { index, step: below(step) }),
  ),
  claim(
    "after step {step}… nobody had sent {node} a snapshot",
    ({ node, step }, run) => !run.has("send", { to: node, step: above(step), message: SNAPSHOT }),
  ),
];

function listAppends(
  run: Facts,
  sends: Pattern,
): { prevLogIndex: number; leaderCommit: number; entries: readonly unknown[] }[] {
  return run.list("send", { ...sends, message: { type: "AppendEntries" } })
    .map(({ message }) => Object(message));
}

/** Returns whether a follower has "received", "accepted" or "confirmed" an entry at a step. */
function isReceipt({ word, step, index, term, value }: Blanks, run: Facts): boolean {
  const message = word === "confirmed" ? covers(index) : carries(index, { term, command: value });
  return run.has("deliver", { step, message }) && (word === "received" || isAccepted(run, step));
}

/** Returns a test for a client's command, which a node may apply with or without its id. */
function isCommand(body: unknown): (applied: unknown) => boolean {
  return (applied) =>
    !("command" in Object(applied)) && matches(Object(applied).body ?? applied, body);
}

/** Returns a test for an AppendEntries that has some entry at an index. */
function carries(index: number, entry: Pattern): (message: unknown) => boolean {
  return (message) => {
    const { entries, prevLogIndex } = Object(message);
    return matches(entries?.[index - prevLogIndex - 1], entry);
  };
}

/** Returns a test for an AppendEntries that reaches up to an index. */
function covers(index: number): (message: unknown) => boolean {
  return (message) => Object(message).prevLogIndex + Object(message).entries?.length >= index;
}

/** Returns whether the next reply to the message of a step says yes, with no crash before it. */
function isAccepted(run: Facts, step: number): boolean {
  return run.list("deliver", { step }).some(({ node, from }) => {
    const [reply] = run.list("send", {
      node,
      to: from,
      step: above(step - 1),
      message: { type: ACCEPTANCE.type },
    });
    return matches(reply, { message: ACCEPTANCE }) && findStart(run, node, reply.step) < step;
  });
}

function listAccepted(
  run: Facts,
  deliveries: Pattern,
): { node: string; from: string; message: unknown }[] {
  return run.list("deliver", deliveries).filter(({ step }) =>
    run.has("send", { step, message: ACCEPTANCE })
  );
}

function findStart(run: Facts, node: string, step: number): number {
  return run.list("start", { node, step: atMost(step) }).at(-1)!.step;
}
