import { deflateSync } from "fflate/browser";
import { abridgeEvents } from "../counterexamples/abridge_events.ts";
import { causalSlice } from "../counterexamples/causal_slice.ts";
import { EVENTS_MAX, SHARED_RUN_BYTES_MAX } from "../counterexamples/events_shown.ts";
import { foldEvents } from "../counterexamples/fold_events.ts";
import { formatTrace } from "../counterexamples/format_trace.ts";
import { shrink } from "../counterexamples/shrink.ts";
import { splitViolation } from "../counterexamples/split_sentence.ts";
import { replayScenario } from "../schedulers/run_scenario.ts";
import type { FailingRun } from "../suite.ts";
import { type Counterexample, type Trace, TRACE_VERSION } from "../types.ts";
import { createHiddenStateError } from "./hidden_state.ts";
import { PropertyMonitor, type PropertyViolation } from "./property_monitor.ts";
import type { Protocol } from "./protocol.ts";

/** Number of steps that a diagram shows after the faults have ended. */
const SETTLE_STEPS_SHOWN = 8;

/** The viewer of a site with the default settings. Browsers do not send it a link's run. */
const VIEWER_URL = "http://127.0.0.1:8000/theatre";

/** Maximum length of a link in an error's message. A longer one would hide the diagram. */
const PRINTED_LINK_LENGTH_MAX = 2_000;

/** The error that `check` throws for a run in which a property fails, or a handler throws. */
export class CheckError extends Error {
  // These are private, since a runtime prints an error's ordinary fields in full.
  readonly #counterexample: Counterexample;
  readonly #link: string | undefined;

  constructor(
    message: string,
    options: ErrorOptions & { readonly counterexample: Counterexample; readonly link?: string },
  ) {
    super(message, options);
    this.#counterexample = options.counterexample;
    this.#link = options.link;
  }

  /** The failing run, as JSON data. Its `check` is the name of the property. */
  get counterexample(): Counterexample {
    return this.#counterexample;
  }

  /** Opens the run in a local site's viewer. Undefined if the run has no steps, or is too large. */
  get link(): string | undefined {
    return this.#link;
  }
}

/** Shrinks a failing run, and explains it. */
export function createCheckError(protocol: Protocol, failure: FailingRun): Error {
  const { runContext, scenario, ids } = protocol;
  const monitor = () => new PropertyMonitor(protocol);
  const shrunk = shrink({ runContext, scenario, ...failure, monitor });
  if (shrunk === undefined) return createHiddenStateError(protocol.thrown);
  const { seed, schedule, world } = shrunk;
  const violation = shrunk.violation as PropertyViolation;
  const { property, message, steps: [culprit], fields } = violation;
  const isSettle = shrunk.events[culprit - 1]?.kind === "settle";
  const eventsMax = culprit + (isSettle ? SETTLE_STEPS_SHOWN : 0);
  protocol.thrown = undefined;
  const { events } = replayScenario(
    { runContext, scenario, seed, schedule, monitor: monitor(), eventsMax },
  );
  const trace: Trace = { version: TRACE_VERSION, slug: "", seed, nodes: ids, events };
  const counterexample: Counterexample = {
    check: property,
    plan: protocol.settings.random.runs > 0 ? "random runs" : "search",
    seed,
    schedule,
    program: "",
    trace,
    culprit,
    slice: events.length > 0 ? causalSlice(events, [culprit]) : [],
    sentence: splitViolation(violation, ids),
  };
  const link = createLink(counterexample, message);
  const diagram = formatTrace(trace, { culprit, rows: foldEvents({ trace, culprit }) }) +
    (isSettle && world.step > eventsMax ? "\n ..." : "");
  const parts = [message, events.length > 0 && diagram, fields, link && describeLink(link)];
  // The empty line separates the text from the stack trace.
  return new CheckError(`${parts.filter(Boolean).join("\n\n")}\n`, {
    counterexample,
    link,
    ...protocol.thrown !== undefined && { cause: protocol.thrown },
  });
}

/** Packs a run as the viewer's `encodeSharedRun` does, but without waiting. */
function createLink(run: Counterexample, message: string): string | undefined {
  const { length } = run.trace.events;
  if (length === 0 || length > EVENTS_MAX) return;
  const counterexample = { ...run, trace: { ...run.trace, events: abridgeEvents(run) } };
  const json = JSON.stringify({ promise: `Property: ${run.check}`, message, counterexample });
  const bytes = new TextEncoder().encode(json);
  if (bytes.length > SHARED_RUN_BYTES_MAX) return;
  const base64 = btoa(Array.from(deflateSync(bytes), (byte) => String.fromCharCode(byte)).join(""));
  return `${VIEWER_URL}#${base64.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "")}`;
}

function describeLink(link: string): string {
  const start = "To step through this run, start a Truthlab site and open";
  return link.length > PRINTED_LINK_LENGTH_MAX
    ? `${start} this error's \`link\`. It is too long to print.`
    : `${start}\n${link}`;
}
