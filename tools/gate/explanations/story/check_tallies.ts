/** Counts again what the folds of a story and the rows after a stall have counted. */
import type { TraceEvent } from "@/engine/types.ts";
import { typeOf } from "../check_sentences.ts";
import { type Claim, claim, listFalseClaims, removeClaims } from "../claims/claim.ts";
import { below, matches, oneOf, type Pattern } from "../facts.ts";
import type { RawMessage, RawRun } from "../raw_run.ts";
import { simplifyName } from "../shown_values.ts";
import { MESSAGE_CLAIMS } from "./message_claims.ts";
import { losesPower, ROUNDING_MS } from "./step_claims.ts";

/** The steps that a row counts. */
interface Span {
  readonly events: readonly TraceEvent[];
  readonly run: RawRun;
  /** The last step in which an answer counts. */
  readonly lastStep: number;
}

/** The messages that a clause counts. */
interface Tally extends Span {
  readonly messages: readonly RawMessage[];
}

const TRAFFIC =
  /^(?<who>.*?) (?<verb>send|get)s? (?<count>\d+) (?!commands?\b)(?<noun>.+?)(?: to (?<to>(?:n\d+|itself)(?:(?:, | and )(?:n\d+|itself))*))?(?: and (?<others>\d+) other messages)?(?<rest>, .*)?$/;

/** Matches a fold of the traffic that the learner's code does not see. */
export const BACKGROUND = /unseen by the monitor|works in the background/;

const KIND_BY_NOUN = {
  "lost message": "drop",
  duplicate: "duplicate",
  cut: "cut",
  repair: "heal",
  pause: "pause",
  "clock jump": "skew",
};

const ANSWERS_BY_OUTCOME: Readonly<Record<string, readonly Pattern[]>> = {
  accepted: [{ success: true }, { type: "Accepted" }],
  refused: [{ success: false }, { voteGranted: false }, { type: "refused" }],
  granted: [{ voteGranted: true }, { type: "granted" }],
  confirmed: [{ type: "written" }],
  promised: [{ type: "Promise" }],
  rejected: [{ type: "Reject" }],
  received: [{ type: "heard" }],
};

const SPAN_CLAIMS: readonly Claim<Span>[] = [
  claim(BACKGROUND.source, (_, span) => countEvents(span, { kind: "command" }) === 0),
  claim(
    "({nodes}|{number} nodes) gets? {count} command",
    ({ nodes, count }, span) =>
      countEvents(span, { kind: "command", node: nodes && oneOf(nodes) }) === count,
  ),
  claim(
    "<{count} retr(y|ies)>",
    ({ count }, { events, run }) =>
      events.filter(({ kind, step, payload }) => {
        const { id = null } = Object(Object(payload).body);
        return kind === "command" &&
          run.facts.has("command", { step: below(step), command: { body: { id } } });
      }).length === count,
  ),
  claim(
    "({nodes}|{number} nodes) handles? (the timer `{text}`|timers) ({count} times|{word})",
    ({ nodes, count, word, text }, span) =>
      countEvents(span, { kind: "fire", node: nodes && oneOf(nodes), payload: text }) ===
      (count ?? { once: 1, twice: 2 }[word]),
  ),
  claim("({nodes}|{number} nodes) gives? {count} answer", ({ nodes, count }, span) => {
    const replies = listOwnEvents(span).flatMap(({ node, effects }) =>
      effects.filter(({ kind }) => kind === "reply").map(() => node)
    );
    return replies.length === count && (nodes ?? []).every((node) => replies.includes(node));
  }),
  claim("({nodes}|{number} nodes) changes? {text}$", ({ nodes, text }, span) => {
    const events = listOwnEvents(span).filter(({ changes }) => changes.length > 0);
    const keys = events.flatMap(({ changes }) => changes)
      .flatMap(({ path }) => path.split(".").slice(0, 2).map(simplifyName));
    return (nodes ?? []).every((node) => events.some((event) => event.node === node)) &&
      [...text.matchAll(/`(.*?)`/g)].every(([, name]) => keys.includes(simplifyName(name)));
  }),
  claim(
    "From step {earlier} to step {step}, …{node} sets its timer `{text}` again {count} times",
    ({ earlier, step, node, text, count }, { run }) => {
      const events = run.events.slice(earlier - 1, step).filter((event) => event.node === node);
      const sets = events.filter(({ effects }) =>
        effects.some((effect) => matches(effect, { kind: "setTimer", name: text }))
      );
      return sets.length === count && events.every(({ payload }) => payload !== text);
    },
  ),
  claim(
    "{count} power failure",
    ({ count }, span) => countPowerFailures(span) === count,
  ),
  claim(
    "{count} crash",
    ({ count }, span) =>
      countEvents(span, { kind: "crash" }) + countEvents(span, { torn: true }) -
        countPowerFailures(span) === count,
  ),
  claim(
    "{count} restart",
    ({ count }, span) => countEvents(span, { kind: "restart" }) === count,
  ),
  claim(
    "{node}'s timer `{text}` fires {count} times, and never sends anything",
    ({ node, count, text }, span) => {
      const firings = span.events.filter((event) =>
        matches(event, { kind: "fire", node, payload: text })
      );
      return firings.length === count &&
        firings.every(({ effects }) => effects.every(({ to }) => !to));
    },
  ),
  claim(
    "{node} (never|no longer) repeats the {text} to ({peer}|itself) that was lost at step {step}",
    ({ node, peer, step, text }, span) => {
      const link = span.run.messages.filter(({ from, to }) =>
        from === node && to === (peer ?? node)
      );
      const index = link.findIndex(({ drops, payload }) =>
        drops.includes(step) && isCalled(text, payload)
      );
      const contents = link.map(({ payload }) => JSON.stringify(payload));
      return index >= 0 && contents.lastIndexOf(contents[index]) === index;
    },
  ),
  claim(
    "The run ends {ms} after step {step}",
    ({ step, ms }, span) =>
      Math.abs(span.run.world.nowMs - span.run.events[step - 1]?.timeMs - ms) <= ROUNDING_MS,
  ),
  claim(
    "no timer( of the {word})? set at {nodes}",
    ({ nodes, word }, span) =>
      nodes.flatMap((node) => listTimers(span.run, node)).every((name) =>
        word === "program" && /^(raft|view-service):/.test(name)
      ),
  ),
  ...Object.entries(KIND_BY_NOUN).map(([noun, kind]) =>
    claim<Span>(`{count} ${noun}`, ({ count }, span) => countEvents(span, { kind }) === count)
  ),
];

const TALLY_CLAIMS: readonly Claim<Tally>[] = [
  claim(
    "({count}|all|both|which is) (?=[a-z]+ed\\b){word}( with `{text}`)?",
    ({ count, word, text }, tally) => {
      const fits = (answer: unknown) =>
        ANSWERS_BY_OUTCOME[word]?.some((pattern) => matches(answer, pattern)) ??
          hasType(answer, text);
      const answered = tally.messages.filter((message) => listAnswers(message, tally).some(fits));
      return answered.length === (count ?? tally.messages.length);
    },
  ),
  claim("with a new `{text}` each time", ({ text }, { messages }) => {
    const read = (payload: unknown) =>
      Object.entries(Object(payload)).find(([name]) => simplifyName(name) === simplifyName(text));
    return new Set(messages.map(({ to, payload }) => `${to} ${read(payload)}`)).size ===
      messages.length;
  }),
  claim("hears nothing back", (_, { messages, run }) => {
    const [{ from, step }] = messages;
    const receivers = new Set(messages.map(({ to }) => to));
    return !run.messages.some((sent) =>
      receivers.has(sent.from) && sent.to === from && sent.step > step
    );
  }),
  claim(
    "gets no direct answer",
    (_, tally) => tally.messages.every((message) => listAnswers(message, tally).length === 0),
  ),
];

/** Returns the clauses of a fold that are false. */
export function checkFold(text: string, span: Span): string[] {
  return text.split(/; |, amid /).filter((clause) => !isTrue(clause, span));
}

/** Returns the sentence of a row after a stall, if it is false. */
export function checkEndRow(text: string, run: RawRun): string[] {
  const [start = "", firstStep = 1] = /^(?:From step (\d+) on|In the whole run), /.exec(text) ?? [];
  return checkFold(text.slice(start.length), {
    events: run.events.slice(+firstStep - 1),
    run,
    lastStep: Infinity,
  });
}

function isTrue(clause: string, span: Span): boolean {
  const traffic = TRAFFIC.exec(clause)?.groups;
  if (traffic !== undefined) return isTrueTraffic(traffic, span);
  const hasUncheckedNumber = /\d/.test(removeClaims(SPAN_CLAIMS, clause));
  return !hasUncheckedNumber && listFalseClaims(SPAN_CLAIMS, clause, span).length === 0;
}

function isTrueTraffic(parts: Record<string, string>, span: Span): boolean {
  const { who, verb, count, noun, to, others, rest = "" } = parts;
  const nodes = who.match(/n\d+/g) ?? span.run.world.nodes;
  const receivers = to?.replace("itself", nodes[0]).match(/n\d+/g) ?? span.run.world.nodes;
  const all = listTraffic(verb, span).filter((message) =>
    nodes.includes(verb === "send" ? message.from : message.to) && receivers.includes(message.to)
  );
  const messages = all.filter(({ payload }) => isCalled(noun, payload));
  const contents = new Set(messages.map(({ payload }) => JSON.stringify(payload)));
  // "Other messages" need not include answers.
  const isCountOf = (list: RawMessage[], number: number) =>
    number <= list.length &&
    number >=
      list.filter(({ step, to }) => verb === "get" || span.run.events[step - 1]?.from !== to)
        .length;
  return messages.length === +count && (others === undefined || isCountOf(all, +count + +others)) &&
    (!noun.startsWith("identical") || contents.size === 1) &&
    listFalseClaims(TALLY_CLAIMS, rest, { ...span, messages }).length === 0;
}

function listTraffic(verb: string, { events, run, lastStep }: Span): RawMessage[] {
  // The whole run includes what the nodes send at their start.
  const first = events[0]?.step === 1 && lastStep === Infinity ? 0 : events[0]?.step;
  const isInside = (step: number) => first <= step && step <= events.at(-1)!.step;
  if (verb === "send") return run.messages.filter(({ step }) => isInside(step));
  return run.messages.flatMap((message) =>
    message.arrivals.filter(isInside).map((step) => ({ ...message, arrivals: [step] }))
  );
}

function isCalled(noun: string, message: unknown): boolean {
  const [, type] = noun.split("`");
  if (type === undefined) return listFalseClaims(MESSAGE_CLAIMS, noun, message).length === 0;
  return hasType(message, noun.includes("log entr") ? `log:${type}` : type);
}

/** The JSON of a message may lack the name of its class in Python. */
function hasType(message: unknown, type: string | undefined): boolean {
  return type === undefined || simplifyName(typeOf(message) ?? type) === simplifyName(type);
}

/** Returns what the receiver of a message sends back in the step in which it arrives. */
function listAnswers({ from, arrivals }: RawMessage, { run, lastStep }: Span): unknown[] {
  return arrivals.slice(0, 1).filter((step) => step <= lastStep).flatMap((step) =>
    run.events[step - 1].effects
  ).filter(({ to }) => to === from).map(({ payload }) => payload);
}

function listTimers({ world }: RawRun, node: string): string[] {
  return [...world.states[world.indexOf(node)].timers.keys()];
}

function listOwnEvents({ events, run }: Span): TraceEvent[] {
  return events.filter(({ node }) => run.ownNodes.has(node!));
}

function countEvents({ events }: Span, pattern: Pattern): number {
  return events.filter((event) => matches(event, pattern)).length;
}

function countPowerFailures({ events, run }: Span): number {
  return events.filter((event) => event.kind === "crash" && losesPower({ ...event, run })).length;
}
