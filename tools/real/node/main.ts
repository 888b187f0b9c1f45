/**
 * The process of one node. It follows the instructions on its standard input, and ends with that
 * input, so that it does not outlive the command even if that is killed.
 */
import "@/sandbox/inner/lockdown.ts";
import { readFileSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { formatPrintedLine } from "@/engine/counterexamples/output_buffer.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import type { CreateGuest } from "@/languages/language.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import { Endpoint } from "../endpoint.ts";
import type { Failure, Instruction, NodeStatus, Ports, Report, Source } from "../protocol.ts";
import { STOP_SIGNALS } from "../protocol.ts";
import { Disk } from "./disk.ts";
import { Host } from "./host.ts";
import { Program, ProgramError } from "./program.ts";
import { StoreServer } from "./store_server.ts";

const STATUS_INTERVAL_MS = 50;
/** Time between the end of a killed command's pipes and the end of its process, at most. */
const COMMAND_EXIT_MS = 200;
/** Maximum number of lines that a process prints in a second. Further ones would stall it. */
const LINES_PER_SECOND_MAX = 100;

type LoadInstruction = Extract<Instruction, { kind: "load" }>;

/** Store and Raft share the compiled code of a language. */
const openRuntimes: Partial<Record<LanguageName, CreateGuest>> = {};
let reportedStatus: NodeStatus | undefined;
let printed = { second: 0, lineCount: 0 };

/** Loads the programs and listens. Returns the function that takes the ports and starts the node. */
async function load(
  { id, folder, secret, sources }: LoadInstruction,
): Promise<(ports: Ports) => void> {
  const programs = {
    store: loadProgram("store", "Store", sources.store),
    raft: sources.raft === undefined ? undefined : loadProgram("Raft", "RaftNode", sources.raft),
  };
  let server: StoreServer | undefined;
  const endpoint = new Endpoint({ name: id, secret }, (packet) => {
    if (server === undefined) return;
    host.handle(() => server!.receive(packet));
    // Report an election before the first answer of its winner.
    if (server.status.role !== reportedStatus?.role) reportStatus(server.status);
  });
  const host: Host = new Host({ id, disk: new Disk(join(folder, id)), endpoint, onError: fail });
  report({ kind: "listening", port: await endpoint.listen() });
  return (ports) => {
    endpoint.setPorts(ports);
    if (server !== undefined) return;
    host.handle(() => {
      server = new StoreServer(host, programs);
      server.start();
      setInterval(() => reportStatus(server!.status), STATUS_INTERVAL_MS);
    });
  };
}

function loadProgram(
  name: string,
  className: string,
  { source, language, api, imagePath }: Source,
): Program {
  const createGuest = openRuntimes[language] ??= RUNTIMES[language](
    imagePath === undefined ? undefined : readFileSync(imagePath),
  );
  const exports = { [className]: "class" } as const;
  // The grader's total is meant for seconds of work, and a node runs for minutes.
  const fuelTotal = Infinity;
  const load = () => createGuest({ source, exports, api, fuelTotal }, { onLog: reportOutput });
  return new Program(name, className, load);
}

function reportOutput(...values: unknown[]): void {
  const second = Math.floor(performance.now() / 1000);
  if (second !== printed.second) printed = { second, lineCount: 0 };
  printed.lineCount++;
  if (printed.lineCount <= LINES_PER_SECOND_MAX) {
    report({ kind: "output", text: formatPrintedLine(values) });
  } else if (printed.lineCount === LINES_PER_SECOND_MAX + 1) {
    report({ kind: "output", text: "(the other lines of this second are left out)" });
  }
}

function reportStatus(status: NodeStatus): void {
  if (JSON.stringify(status) === JSON.stringify(reportedStatus)) return;
  reportedStatus = copyData(status) as NodeStatus;
  report({ kind: "status", status });
}

function report(line: Report): void {
  try {
    writeSync(1, `${JSON.stringify(line)}\n`);
  } catch {
    // The command has gone, so the standard input is about to end.
  }
}

function fail(error: unknown): never {
  const failure: Failure = error instanceof ProgramError
    ? { verdict: error.verdict, message: error.message }
    : { verdict: "our fault", message: String(error) };
  report({ kind: "failure", failure });
  process.exit(1);
}

async function followInstructions(): Promise<void> {
  let loaded: LoadInstruction | undefined;
  let setPorts: ((ports: Ports) => void) | undefined;
  for await (const line of createInterface({ input: process.stdin })) {
    const instruction = JSON.parse(line) as Instruction;
    if (instruction.kind === "ports") setPorts?.(instruction.ports);
    else {
      loaded = instruction;
      setPorts = await load(instruction);
    }
  }
  if (loaded !== undefined) await cleanUpAfterCommand(loaded);
}

/**
 * Deletes the files if the command has been killed. The end of the input does not prove that: Deno
 * also closes it just before it kills this node.
 */
async function cleanUpAfterCommand({ folder, commandPid }: LoadInstruction): Promise<void> {
  await sleep(COMMAND_EXIT_MS);
  if (process.ppid !== commandPid) rmSync(folder, { recursive: true, force: true });
}

// The terminal signals all processes, but the command decides when the run ends.
for (const signal of STOP_SIGNALS) process.on(signal, () => {});
followInstructions().then(() => process.exit(0), fail);
