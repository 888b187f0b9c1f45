import { Counter, Gauge, Histogram, Registry } from "prom-client";
import type { GradingStats } from "@/server/submissions/grading_service.ts";

/** Metrics derived from the log. Labels never contain text from visitors. */
export interface Metrics {
  /** Updates the metrics from a log line. */
  countLogLine(line: Readonly<Record<string, unknown>>): void;
  /** Returns all metrics in Prometheus's text format, with the given current figures. */
  formatText(figures: GradingStats): Promise<string>;
  readonly contentType: string;
}

const REQUEST_SECONDS_BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5];
const PART_SECONDS_BUCKETS = [0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30];
/**
 * Label for static files and unknown paths, since visitors could otherwise create any number of
 * labels.
 */
const NO_ROUTE_LABEL = "other";

export function createMetrics(): Metrics {
  const registry = new Registry();
  const counters = createCounters(registry);
  const gauges = createGauges(registry);
  return {
    contentType: registry.contentType,
    countLogLine(line) {
      if (line.event === "request") countRequest(counters, line);
      else if (line.event === "graded") countVerdict(counters, line);
      else if (line.event === "incident") counters.incidents.inc();
      else if (line.event === "cannot-store") counters.storageFaults.inc();
    },
    async formatText(figures) {
      setGauges(gauges, figures);
      return await registry.metrics();
    },
  };
}

function createCounters(registry: Registry) {
  const registers = [registry];
  return {
    requests: new Counter({
      name: "truthlab_http_requests_total",
      help: "HTTP requests, by route and status class",
      labelNames: ["route", "status"],
      registers,
    }),
    requestSeconds: new Histogram({
      name: "truthlab_http_request_duration_seconds",
      help: "Time until a request was answered, without the body of event streams",
      labelNames: ["route"],
      buckets: REQUEST_SECONDS_BUCKETS,
      registers,
    }),
    verdicts: new Counter({
      name: "truthlab_verdicts_total",
      help: "Verdicts stored, by exercise and verdict",
      labelNames: ["exercise", "verdict"],
      registers,
    }),
    partSeconds: new Histogram({
      name: "truthlab_verdict_part_duration_seconds",
      help: "Time spent on each part of a verdict",
      labelNames: ["part"],
      buckets: PART_SECONDS_BUCKETS,
      registers,
    }),
    incidents: new Counter({
      name: "truthlab_incidents_total",
      help: "Child processes whose results could not be confirmed: see docs/monitoring.md",
      registers,
    }),
    storageFaults: new Counter({
      name: "truthlab_storage_faults_total",
      help: "Submissions and drafts refused because nothing could be stored",
      registers,
    }),
  };
}

function countRequest(
  { requests, requestSeconds }: ReturnType<typeof createCounters>,
  line: Readonly<Record<string, unknown>>,
): void {
  const route = typeof line.route === "string" ? line.route : NO_ROUTE_LABEL;
  requests.inc({ route, status: `${String(line.status)[0]}xx` });
  requestSeconds.observe({ route }, Number(line.milliseconds) / 1000);
}

function countVerdict(
  { verdicts, partSeconds }: ReturnType<typeof createCounters>,
  line: Readonly<Record<string, unknown>>,
): void {
  verdicts.inc({ exercise: String(line.slug), verdict: String(line.verdict) });
  for (const [part, milliseconds] of Object.entries(line.times ?? {})) {
    partSeconds.observe({ part }, Number(milliseconds) / 1000);
  }
}

function createGauges(registry: Registry) {
  const registers = [registry];
  const createGauge = (name: string, help: string, ...labelNames: string[]) =>
    new Gauge({ name, help, labelNames, registers });
  const memoryHelp = "Memory of the server's process, without its children";
  return {
    submissions: createGauge(
      "truthlab_queue_submissions",
      "Submissions without a verdict",
      "state",
    ),
    oldest: createGauge(
      "truthlab_queue_oldest_wait_seconds",
      "Waiting time of the oldest submission in the queue",
    ),
    followers: createGauge("truthlab_event_streams", "Pages that follow a submission"),
    databaseBytes: createGauge("truthlab_database_bytes", "Size of the database's files", "file"),
    resident: createGauge("process_resident_memory_bytes", memoryHelp),
    heap: createGauge("truthlab_heap_used_bytes", "Part of V8's heap that is in use"),
    // The pools of child processes count these events. This counter only copies their totals.
    children: new Counter({
      name: "truthlab_children_total",
      help: "Sandboxed processes that started, crashed or could not start",
      labelNames: ["event"],
      registers,
    }),
  };
}

function setGauges(gauges: ReturnType<typeof createGauges>, figures: GradingStats): void {
  const { rss, heapUsed } = Deno.memoryUsage();
  const { started, died, notStarted } = figures.children;
  gauges.submissions.set({ state: "queued" }, figures.queued);
  gauges.submissions.set({ state: "running" }, figures.running);
  gauges.oldest.set(figures.oldestWaitMs / 1000);
  gauges.followers.set(figures.followers);
  gauges.databaseBytes.set({ file: "database" }, figures.databaseBytes);
  gauges.databaseBytes.set({ file: "journal" }, figures.journalBytes);
  gauges.resident.set(rss);
  gauges.heap.set(heapUsed);
  gauges.children.reset();
  gauges.children.inc({ event: "started" }, started);
  gauges.children.inc({ event: "died" }, died);
  gauges.children.inc({ event: "not started" }, notStarted);
}
