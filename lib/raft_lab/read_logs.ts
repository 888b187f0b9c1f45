/** Reads the logs of a recorded cluster by the debugger's rule, whatever a program calls its fields. */
import type { NodeId } from "@/engine/types.ts";
import { findLog } from "@/explanations/state/find_log.ts";
import { listSentEntries, type LogEvent, nameCommand } from "@/explanations/state/log_evidence.ts";
import type { LogState } from "@/explanations/state/offset_clues.ts";
import type { RaftState } from "./raft_state.ts";

/** A call of a handler, and its node's state after it. */
export interface LoggedCall extends LogEvent {
  readonly node: NodeId;
  readonly state: LogState;
}

type ShownLog = Pick<RaftState, "log" | "commitIndex">;

/** Maximum length of a log. A wrong program may use any index. */
const INDEX_MAX = 1_000;
const EMPTY: ShownLog = { log: [], commitIndex: 0 };

/** Returns the node's log after each call. If the fields hide it, it has the applied entries. */
export function readLogs(calls: readonly LoggedCall[]): ShownLog[] {
  const field = findLog({ hasLog: true, events: calls }, listHistories(calls));
  const terms = collectTerms(calls);
  const latest = new Map<NodeId, ShownLog>();
  return calls.map(({ node, kind, effects, state }) => {
    const before = kind === "start" ? EMPTY : latest.get(node) ?? EMPTY;
    const applied = effects.filter((effect) => effect.kind === "apply").map((effect) => {
      const [index, command] = [Number(effect.name), effect.payload];
      return { index, command, term: terms.get(`${index} ${nameCommand(command)}`) };
    });
    const stored = field?.read(state)?.entries;
    const entries = (stored ?? applied).filter(({ index }) => index <= INDEX_MAX);
    // A long log is recorded without its beginning.
    const log = before.log.slice(0, stored && (stored[0]?.index ?? 1) - 1);
    for (const { index, term = 0, command } of entries) {
      // A program may skip entries without a command.
      while (log.length < index - 1) {
        log.push({ term: terms.get(`${log.length + 1} ${nameCommand(null)}`) ?? 0, command: null });
      }
      log[index - 1] = { term, command };
    }
    latest.set(node, { log, commitIndex: applied.at(-1)?.index ?? before.commitIndex });
    return latest.get(node)!;
  });
}

function listHistories(calls: readonly LoggedCall[]): LogState[][] {
  return [...new Set(calls.map(({ node }) => node))].map((id) => {
    const history: LogState[] = [{ fields: {}, isRunning: false }];
    for (const { node, state } of calls) history.push(node === id ? state : history.at(-1)!);
    return history;
  });
}

/** Returns the term with which each entry was last sent, by its index and command. */
function collectTerms(calls: readonly LoggedCall[]): Map<string, number> {
  const entries = calls.flatMap(({ effects }) =>
    effects.flatMap(({ payload }) => listSentEntries(payload))
  );
  return new Map(entries.map(({ index, command, term }) => [`${index} ${command}`, term]));
}
