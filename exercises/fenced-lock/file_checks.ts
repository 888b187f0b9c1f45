import {
  allDoneWithin,
  canonicalText,
  type Clients,
  type Data,
  formatValue,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type OpenTask,
  selectKinds,
  sendLast,
  type TaskLog,
  type Violation,
} from "@/engine/mod.ts";
import { LOCK_SERVICE_ID, readAnswer, STORAGE_ID } from "./answers.ts";
import type { StorageAnswer, StorageRequest } from "./api.ts";
import { WORLD } from "./world.ts";

/** Time in which all lines must be in the file, after all faults have ended. */
export const ADDED_WITHIN_MS = WORLD.deadlines.added.ms;

/** A worker's request, and the step at which it first arrived at the storage. */
interface Arrival {
  readonly worker: NodeId;
  readonly request: StorageRequest;
  readonly step: number;
}

/**
 * Remembers all requests that reach the storage, to find the one that an answer belongs to. A
 * repeated request counts as the same one.
 */
class RequestLog {
  readonly arrivals = new Map<string, Arrival>();

  /**
   * Records the request that arrives at the storage in this observation, if any. Returns it only if
   * it is new.
   */
  record({ node, step }: Moment, observation: Observation): Arrival | undefined {
    const isRequest = node === STORAGE_ID && observation.kind === "deliver" &&
      observation.from !== LOCK_SERVICE_ID && observation.from !== STORAGE_ID;
    if (!isRequest) return;
    const { from: worker } = observation;
    const request = observation.message as StorageRequest;
    const key = `${worker} ${request.type} ${request.token}`;
    if (this.arrivals.has(key)) return;
    const arrival = { worker, request, step };
    this.arrivals.set(key, arrival);
    return arrival;
  }

  /**
   * Returns the answer that the storage sends in an observation, if any, and the request that it
   * answers.
   */
  findAnsweredRequest(
    { node }: Moment,
    observation: Observation,
  ): { arrival: Arrival; answer: StorageAnswer } | undefined {
    if (node !== STORAGE_ID || observation.kind !== "send") return;
    const answer = readAnswer(node, addMissingFile(observation.message)) as
      | StorageAnswer
      | undefined;
    const type = answer?.type === "content" ? "read" : "write";
    const arrival = this.arrivals.get(`${observation.to} ${type} ${answer?.token}`);
    return arrival && { arrival, answer: answer! };
  }
}

/** Workers ignore an answer to a read that has no file. For the checks, it has lost all lines. */
function addMissingFile(message: Data): Data {
  const fields = Object(message);
  const isMissing = "lines" in fields && (fields.lines === undefined || fields.lines === null);
  return isMissing && fields.type === "content" ? { ...fields, lines: [] } : message;
}

/**
 * Checks that the storage refuses every write with an old token: one that arrives after it has
 * answered a request with a larger token.
 */
export function oldTokensRefused(): Monitor {
  return new OldTokensRefused();
}

class OldTokensRefused implements Monitor {
  readonly observedKinds = selectKinds("send", "deliver");
  readonly requestLog = new RequestLog();
  /** The answered request with the largest token. */
  largestTokenArrival: Arrival | undefined;
  /** By request with an old token: the request with a larger token that was answered before. */
  readonly newerArrivals = new Map<Arrival, Arrival>();

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { largestTokenArrival } = this;
    const arrival = this.requestLog.record(moment, observation);
    if (arrival !== undefined && largestTokenArrival !== undefined) {
      if (arrival.request.token < largestTokenArrival.request.token) {
        this.newerArrivals.set(arrival, largestTokenArrival);
      }
    }
    const exchange = this.requestLog.findAnsweredRequest(moment, observation);
    if (exchange === undefined || exchange.answer.type === "refused") return;
    const { worker, request, step } = exchange.arrival;
    if (largestTokenArrival === undefined || request.token > largestTokenArrival.request.token) {
      this.largestTokenArrival = exchange.arrival;
    }
    const newerArrival = this.newerArrivals.get(exchange.arrival);
    if (request.type === "read" || newerArrival === undefined) return;
    return {
      message: `${STORAGE_ID} confirmed the write of ${worker} that arrived at step ${step} with ` +
        `token ${request.token}, although it had answered a ${newerArrival.request.type} of ` +
        `${newerArrival.worker} with token ${newerArrival.request.token}, which had arrived at step ` +
        `${newerArrival.step}. Even if no line is lost here, one worker could overwrite the ` +
        "other's change.",
      steps: [...new Set([newerArrival.step, step, moment.step])],
      nodes: [STORAGE_ID, worker, newerArrival.worker],
    };
  }

  hasJudged(): boolean {
    return [...this.newerArrivals.keys()].some(({ request }) => request.type === "write");
  }
}

/**
 * Checks that the file contains only lines that workers have written, and never loses a confirmed
 * line.
 */
export function noLinesLost(): Monitor {
  return new NoLinesLost();
}

class NoLinesLost implements Monitor {
  readonly observedKinds = selectKinds("send", "deliver");
  readonly requestLog = new RequestLog();
  /** All lines that workers have sent. */
  readonly sentLines = new Set<string>();
  /** By line: the step at which the storage first confirmed it. */
  readonly confirmedSteps = new Map<string, number>();

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const arrival = this.requestLog.record(moment, observation);
    if (arrival?.request.type === "write") {
      for (const line of arrival.request.lines) this.sentLines.add(line);
    }
    const exchange = this.requestLog.findAnsweredRequest(moment, observation);
    if (exchange === undefined || exchange.answer.type === "refused") return;
    const { answer, arrival: { worker, request } } = exchange;
    const lines = "lines" in answer ? answer.lines : "lines" in request ? request.lines : [];
    const { step } = moment;
    const inventedLine = lines.find((line) => !this.sentLines.has(line));
    if (inventedLine !== undefined) {
      return {
        message: `At step ${step}, ${STORAGE_ID} sent ${worker} the line ` +
          `${formatValue(JSON.stringify(inventedLine))}, which no worker had written.`,
        steps: [step],
        nodes: [STORAGE_ID, worker],
      };
    }
    const lostLine = this.findLostLine(lines, exchange.arrival);
    if (lostLine !== undefined) {
      const confirmedStep = this.confirmedSteps.get(lostLine)!;
      return {
        message:
          `${STORAGE_ID} had confirmed the line ${formatValue(JSON.stringify(lostLine))} at step ` +
          `${confirmedStep}. At step ${step}, it ` +
          (answer.type === "content"
            ? `sent ${worker} the file without this line.`
            : `confirmed a write of ${worker} that replaces the file with one without this line.`),
        steps: [confirmedStep, step],
        nodes: [STORAGE_ID, worker],
      };
    }
    if (answer.type === "content") return;
    for (const line of lines) {
      if (!this.confirmedSteps.has(line)) this.confirmedSteps.set(line, step);
    }
  }

  hasJudged(): boolean {
    return this.confirmedSteps.size > 0;
  }

  /** Returns a line that was confirmed before a request arrived, and is not among these lines. */
  findLostLine(lines: readonly string[], arrival: Arrival): string | undefined {
    let index = 0;
    for (const [line, step] of this.confirmedSteps) {
      // A file usually has its lines in the order in which they were confirmed.
      if (lines[index] === line) index++;
      else if (step < arrival.step && !lines.includes(line)) return line;
    }
  }
}

/** A line that a client has asked a worker to add. */
interface Job {
  readonly worker: NodeId;
  readonly line: string;
  readonly step: number;
}

/** Checks that the workers add all lines in time. */
export function everyLineAdded(): Monitor {
  return allDoneWithin(new JobLog(), ADDED_WITHIN_MS);
}

/** A worker's requests in their order, each with the answer that lets it go on. */
const STAGES = [
  { request: "acquire", service: LOCK_SERVICE_ID, answer: "granted", words: "a usable lease" },
  { request: "read", service: STORAGE_ID, answer: "content", words: "a usable copy of the file" },
  { request: "write", service: STORAGE_ID, answer: "written", words: "a usable confirmation" },
];

class JobLog implements TaskLog {
  readonly openJobs = new Map<string, Job>();
  /** By worker: the last message from the learner's program that the worker could not read. */
  readonly unreadableMessages = new Map<NodeId, string>();
  /** By worker: the furthest stage of its current line without faults, and when that began. */
  readonly stages = new Map<NodeId, { readonly index: number; readonly step: number }>();

  createClients(): Clients {
    return sendLast({ node: "n3", body: "line 999" });
  }

  observe({ node, step, timeMs, calm }: Moment, observation: Observation): void {
    if (observation.kind === "command") {
      const { id, body } = observation.command;
      this.openJobs.set(id, { worker: node, line: body, step });
    } else if (observation.kind === "reply") {
      if (this.openJobs.get(observation.id)?.worker === node) this.openJobs.delete(observation.id);
      this.stages.delete(node);
    } else if (observation.kind === "settle") {
      if (calm.startStep === step) this.stages.clear();
    } else if (observation.kind === "send" && timeMs <= calm.endMs) {
      const index = STAGES.findIndex(({ request }) => request === Object(observation.message).type);
      if (index > (this.stages.get(node)?.index ?? -1)) this.stages.set(node, { index, step });
    } else if (observation.kind === "crash" && observation.isTorn) {
      // The worker crashed while it handled the command, so it may not have saved it.
      for (const [id, job] of this.openJobs) {
        if (job.step === step && job.worker === node) this.openJobs.delete(id);
      }
    } else if (observation.kind === "deliver") {
      const { from, message } = observation;
      const isUnreadable = (from === LOCK_SERVICE_ID || from === STORAGE_ID) &&
        node !== LOCK_SERVICE_ID && node !== STORAGE_ID && readAnswer(from, message) === undefined;
      if (isUnreadable) {
        this.unreadableMessages.set(node, `${from}'s ${formatValue(canonicalText(message))}`);
      }
    }
  }

  findOpenTask(): OpenTask | undefined {
    const [job] = this.openJobs.values();
    if (job === undefined) return;
    const { worker, line, step } = job;
    const unreadable = this.unreadableMessages.get(worker);
    const subject = unreadable === undefined
      ? worker
      : `${worker} did not understand ${unreadable}. It`;
    const words = `${subject} could not add the line ${formatValue(JSON.stringify(line))}, which ` +
      `a client had sent at step ${step}`;
    const nodes = [worker, LOCK_SERVICE_ID, STORAGE_ID];
    const awaited = this.findAwaited(job);
    return { words, step, nodes, label: "line never added", node: worker, awaited };
  }

  private findAwaited({ worker, step }: Job): OpenTask["awaited"] {
    const { index, step: sinceStep } = this.stages.get(worker) ?? { index: 0, step };
    const { service, answer, words } = STAGES[index];
    const what = `send ${worker} ${words}`;
    return { what, name: "send", target: worker, messageType: answer, nodes: [service], sinceStep };
  }
}
