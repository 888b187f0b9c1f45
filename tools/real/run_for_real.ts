import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import type { LoadRuntime } from "../exercise/runtime_input.ts";
import { VERDICT_EXIT_CODES } from "../grade/exit_codes.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { checkHistory, type HistoryVerdict } from "./check_history.ts";
import { Cluster, type ClusterNode } from "./cluster.ts";
import type { FoundProgram, FoundPrograms } from "./find_programs.ts";
import {
  describeCall,
  formatAdvice,
  formatDurability,
  formatHistoryVerdict,
} from "./format_result.ts";
import { formatSeconds, formatSummary } from "./format_result.ts";
import { formatCurlLines, formatView, type NodeView } from "./format_view.ts";
import { killAllThenLeaders } from "./kill_leaders.ts";
import type { NodeCommand } from "./node_process.ts";
import { readBackAfterOutages } from "./outages.ts";
import { STOP_SIGNALS } from "./protocol.ts";
import { runBackgroundClients } from "./run_background_clients.ts";
import { Screen } from "./screen.ts";
import { type HttpServers, serveHttp } from "./serve_http.ts";

/** Maximum length of a run. Logs and snapshots only grow here, and many Rafts save them whole. */
export const RUN_MINUTES_MAX = 20;
/** Number of leaders killed in a run without a terminal. */
export const UNATTENDED_KILL_COUNT = 3;

const HTTP_PORTS = [8151, 8152, 8153];
const REDRAW_MS = 100;
const EVENTS_KEPT_MAX = 100;
const [CTRL_C, CTRL_D] = ["\x03", "\x04"];

const EXIT_CODES: Readonly<Record<HistoryVerdict["kind"], number>> = {
  "linearizable": VERDICT_EXIT_CODES.passed,
  "not linearizable": VERDICT_EXIT_CODES.failed,
  "undecided": VERDICT_EXIT_CODES["ran out"],
  "unanswered": VERDICT_EXIT_CODES["ran out"],
};

interface Run {
  readonly cluster: Cluster;
  readonly heading: readonly string[];
  readonly events: readonly string[];
  readonly http: HttpServers;
  readonly ending: AbortController;
}

/** The parts of a run that differ between the learner's program and a checkout. */
export interface Installation {
  readonly nodeCommand: NodeCommand;
  readonly loadRuntime: LoadRuntime;
}

/** Runs a store as three processes, and then checks its history. Returns the exit code. */
export async function runForReal(
  { store, raft }: FoundPrograms,
  { nodeCommand, loadRuntime }: Installation,
): Promise<number> {
  const load = async (slug: string, { source, language }: FoundProgram) => ({
    ...await loadRuntime(slug, language),
    source,
  });
  const programs = {
    store: await load(STORE_SLUG, store),
    // The last part's API includes those of the others.
    raft: raft.source === undefined ? undefined : await load(REAL_RAFT_SLUGS.at(-1)!, raft),
  };
  const isLive = Screen.isAvailable();
  const events: string[] = [];
  const onEvent = (text: string) => {
    const line = `${formatSeconds(cluster.now()).padStart(8)}  ${text}`;
    if (!isLive) print(line);
    else if (events.push(line) > EVENTS_KEPT_MAX) events.shift();
  };
  const ending = new AbortController();
  const end = () => ending.abort();
  for (const signal of STOP_SIGNALS) process.on(signal, end);
  // These stay: after the terminal or a pipe has been closed, printing the result fails too.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", end);
  const cluster: Cluster = new Cluster({ programs, nodeCommand, onEvent });
  const origins = [`Store: ${store.origin}`, `Raft:  ${raft.origin}`];
  const heading = [...origins, `Files: ${cluster.folder}`];
  const http = await serveHttp(cluster, {
    preferredPorts: HTTP_PORTS,
    onCall: (call) => onEvent(describeCall(call)),
  });
  let problem: string | undefined;
  try {
    const run = { cluster, heading, events, http, ending };
    await cluster.start();
    startClients(run);
    if (isLive) await showLive(run);
    else problem = await playUnattended(run);
  } finally {
    end();
    await Promise.all([cluster.stop(), http.close()]);
    for (const signal of STOP_SIGNALS) process.off(signal, end);
  }
  print(isLive ? `${origins.join("\n")}\n` : "");
  return printResult(cluster, { problem, hasOwnRaft: raft.source !== undefined });
}

async function startClients({ cluster, ending: { signal } }: Run): Promise<void> {
  while (cluster.leader === undefined && !signal.aborted) await sleep(REDRAW_MS);
  await Promise.all([runBackgroundClients(cluster, signal), readBackAfterOutages(cluster, signal)]);
}

async function showLive({ cluster, ending, ...texts }: Run): Promise<void> {
  const onKey = (key: string) => {
    if (ending.signal.aborted) return;
    if (key === "k") cluster.killLeader();
    else if (key === "a") cluster.killAll();
    else if (key === "r") cluster.restart();
    else if (["q", CTRL_C, CTRL_D].includes(key)) ending.abort();
  };
  const screen = new Screen(onKey, () => ending.abort());
  const isTimeUp = () => cluster.now() >= RUN_MINUTES_MAX * 60_000;
  try {
    while (!ending.signal.aborted && cluster.failure === undefined && !isTimeUp()) {
      const { answeredCount, waitingCount } = cluster.client;
      const nodes = cluster.nodes.map(toNodeView);
      screen.draw(formatView({ ...texts, nodes, answeredCount, waitingCount }, screen.size));
      await sleep(REDRAW_MS);
    }
  } finally {
    screen.close();
  }
  if (isTimeUp()) print(`A run ends after ${RUN_MINUTES_MAX} minutes.\n`);
}

function toNodeView({ id, process, port, status }: ClusterNode): NodeView {
  if (process === undefined) return { id, state: "down", pid: undefined, status };
  return { id, state: port === undefined ? "starting" : status.role, pid: process.pid, status };
}

function playUnattended({ cluster, heading, http, ending }: Run): Promise<string | undefined> {
  const plan = "There is no terminal for the keys, so all nodes are killed once, and then the " +
    `leader ${UNATTENDED_KILL_COUNT} times.`;
  print([...heading, "", ...formatCurlLines(http), "", plan, ""].join("\n"));
  return killAllThenLeaders(cluster, UNATTENDED_KILL_COUNT, ending.signal);
}

/** Prints how the run ended, and returns the exit code. */
function printResult(
  { failure, client: { history }, kills, outages }: Cluster,
  { problem, hasOwnRaft }: { problem: string | undefined; hasOwnRaft: boolean },
): number {
  if (failure !== undefined) {
    print(failure.message);
    return VERDICT_EXIT_CODES[failure.verdict];
  }
  const verdict = checkHistory(history);
  print(`${formatSummary(history, kills)}\n\n${formatHistoryVerdict(verdict)}`);
  if (verdict.kind === "linearizable") print(formatDurability(history, outages));
  if (verdict.kind === "not linearizable") {
    for (const text of formatAdvice(verdict, history, { outages, hasOwnRaft })) print(`\n${text}`);
  }
  if (problem === undefined) return EXIT_CODES[verdict.kind];
  print(`\nThe run got stuck. ${problem}`);
  return EXIT_CODES[verdict.kind] || VERDICT_EXIT_CODES["ran out"];
}

function print(text: string): void {
  console.log(escapeControlCharacters(text));
}
