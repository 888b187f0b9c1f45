/** Reads the text of an explanation, and compares each claim with the raw run. */
import type { RawMessage, RawRun } from "./raw_run.ts";

const NAME = String.raw`(?:[A-Z][a-z]+(?: service)? )?(n\d+)`;
const NAMES = String.raw`((?:(?:[A-Z][a-z]+(?: service)? )?n\d+|itself|, | and )+)`;
const CODE = "`([^`]*)`";
const FROM = String.raw`(?:From step (\d+) on, )?`;
const LAST = String.raw`(?: \(the last: ${CODE}\))?`;
const ANSWER = `(?:${CODE}|a message)${LAST}`;
const WRAPPER_TIMER = /^(raft|view-service):/;

/** The messages of the sentence before, which "It" and "Every one" refer to. */
interface Subject {
  messages: readonly RawMessage[];
}

type Check = (groups: string[], run: RawRun, subject: Subject) => boolean;

/** Every form of sentence that a stall may have. */
const FORMS: readonly (readonly [string, Check])[] = [
  [
    String
      .raw`${NAME} sent ${CODE} to ${NAMES}(?:\. It| (\d+) times\. None arrived\. The last) was ` +
    String
      .raw`lost at step (\d+)(?:(, and never sent again)|\. The later (?:${CODE} )?messages? had other content)\.`,
    ([from, code, to, count = "1", step, never], { messages }) => {
      const link = messages.filter((each) =>
        each.from === from && each.to === readNodes(to, from)[0]
      );
      const lost = link.find(({ drops }) => drops.includes(Number(step)));
      if (lost === undefined || !showsMessage(code, lost.payload)) return false;
      const equals = link.filter(({ payload }) => isEqual(payload, lost.payload));
      const hasLater = link.slice(link.indexOf(lost) + 1)
        .some(({ payload }) => typeOf(payload) === typeOf(lost.payload));
      return equals.length === Number(count) && equals.at(-1) === lost &&
        equals.every(({ arrivals }) => arrivals.length === 0) && hasLater === (never === undefined);
    },
  ],
  [
    String
      .raw`${FROM}${NAME} sent (?:${CODE}|a message) to ${NAMES} (?:once|(\d+) times)(?: each)?` +
    String.raw`(?:, with (\d+) values of ${CODE})?${LAST}\.`,
    ([start = "0", from, code, to, count = "1", valueCount, field, last], run, subject) => {
      const lists = readNodes(to, from).map((node) =>
        run.messages.filter((each) =>
          each.from === from && each.to === node && each.step >= Number(start) &&
          (last === undefined ? showsMessage(code, each.payload) : typeOf(each.payload) === code)
        )
      );
      subject.messages = lists.flat();
      return lists.every((list) =>
        list.length === Number(count) &&
        (last === undefined || shows(last, omitType(list.at(-1)!.payload))) &&
        (field === undefined ||
          new Set(list.map(({ payload }) => Object(payload)[field])).size === Number(valueCount))
      );
    },
  ],
  [
    String.raw`(?:It|Every one( that arrived)?) was answered with ${ANSWER}\.`,
    ([ifArrived, code, last], run, { messages }) => {
      const asked = messages.filter(({ arrivals }) => !ifArrived || arrivals.length > 0);
      return isAnswered(asked, { count: asked.length, code, last }, run);
    },
  ],
  [
    String.raw`Of these, (\d+ (?:was|were) answered with (?:[^.${"`"}]|${CODE})*)\.`,
    ([list], run, { messages }) =>
      [...list.matchAll(new RegExp(String.raw`(\d+)(?: \w+ answered)? with ${ANSWER}`, "g"))]
        .every(([, count, code, last]) => isAnswered(messages, { count: +count, code, last }, run)),
  ],
  [
    String.raw`${NAMES} sent nothing back\.`,
    ([nodes], run, { messages: [{ from, step }] }) =>
      !run.messages.some((each) =>
        readNodes(nodes, from).includes(each.from) && each.to === from && each.step > step
      ),
  ],
  [
    String.raw`${NAMES} sent nothing when (?:it|they) arrived\.`,
    (_, run, { messages }) =>
      messages.flatMap(({ arrivals }) => arrivals).every((step) => isSilent(run, step)),
  ],
  [
    String.raw`${NAME} restarted at step (\d+)\.`,
    ([node, step], { events }) =>
      events[+step - 1].kind === "restart" && events[+step - 1].node === node,
  ],
  [
    String.raw`${FROM}${NAME} handled its timer ${CODE} (\d+) times without sending anything\.`,
    ([start = "0", node, timer, count], run) => {
      const firings = run.events.filter((each) =>
        each.kind === "fire" && each.node === node && each.payload === timer && each.step >= +start
      );
      return firings.length === +count && firings.every(({ step }) => isSilent(run, step));
    },
  ],
  [
    String.raw`In the end, ${NAME}(?: holds ${CODE}, and)? has (?:no timer|the timers? (.*))\.$`,
    ([node, fields = "", timers = ""], { world, fieldsAtEnd }) => {
      const shown = [...timers.matchAll(/`([^`]*)` \(in ([\d.]+ m?s)\)/g)];
      const real = [...world.states[world.indexOf(node)].timers.values()]
        .filter(({ name }) => !WRAPPER_TIMER.test(name)).slice(0, 8);
      return shows(`{${fields}}`, fieldsAtEnd.get(node) ?? {}) && shown.length === real.length &&
        real.every(({ name, atMs }, index) =>
          shown[index][1] === name && Math.abs(readMs(shown[index][2]) - (atMs - world.nowMs)) <= 50
        );
    },
  ],
];

/** Returns the first sentence of a stall's paragraph that is false or has an unknown form. */
export function findFalseSentence(paragraph: string, run: RawRun): string | undefined {
  const subject = { messages: [] };
  for (let rest = paragraph; rest !== "";) {
    const [match, check] = FORMS.map(([form, check]) =>
      [new RegExp(`^${form}`).exec(rest), check] as const
    )
      .find(([match]) => match !== null) ?? [];
    if (!match || !check!(match.slice(1), run, subject)) return match?.[0] ?? rest;
    rest = rest.slice(match[0].length).trimStart();
  }
}

/** Returns the claims of a check's message that the run or the README does not back. */
export function findFalseClaims(message: string, run: RawRun, readme: string): string[] {
  const { events, world } = run;
  const text = message.replace(/"(?:[^"\\]|\\.)*"/g, '""');
  const find = (pattern: RegExp, isTrue: (...groups: string[]) => boolean) =>
    [...text.matchAll(pattern)].filter((match) => !isTrue(...match.slice(1))).map(([all]) => all);
  const isFaultless = (step: string, forMs = Infinity) =>
    events[+step - 1]?.kind === "settle" &&
    !events.slice(+step).some((event) =>
      event.timeMs < events[+step - 1].timeMs + forMs &&
      (event.torn || ["crash", "drop", "cut", "pause"].includes(event.kind))
    );
  const limits = [...readme.matchAll(DURATION)].map(([duration]) => readMs(duration));
  const times = new Set([0, world.nowMs, ...events.map(({ timeMs }) => timeMs)]);
  const isMeasured = (ms: number) => [...times].some((time) => times.has(time + ms));
  const numbers = new Set(JSON.stringify(events).match(/\d+/g)?.map(Number));
  const isBacked = (words: string, ms: number) =>
    words === ""
      // A limit, a reading of a clock, the time between two events, or what is left of a limit.
      ? limits.includes(ms) || numbers.has(ms) || isMeasured(ms) ||
        limits.some((limit) => isMeasured(limit - ms))
      : ms <= world.nowMs;
  return [
    ...find(/\bsteps? (\d+)/g, (step) => +step <= events.length),
    ...find(
      /\bAt step (\d+), (n\d+)\b/g,
      (step, node) =>
        +step === 0 || [events[+step - 1].node, events[+step - 1].from].includes(node),
    ),
    ...find(
      /\bcrashed (?:at|in the middle of) step (\d+)/g,
      (step) => events[+step - 1].kind === "crash" || events[+step - 1].torn === true,
    ),
    ...find(/(?:All faults ended at|no faults after) step (\d+)/g, (step) => isFaultless(step)),
    ...find(/no faults for (\d+) ms after step (\d+)/g, (ms, step) => isFaultless(step, +ms)),
    ...find(
      new RegExp(`(for (?:more than )?|the next |)(${DURATION.source})`, "gi"),
      (words, duration) => isBacked(words, readMs(duration)),
    ),
    ...find(
      new RegExp(`(?:must|within|due every)[a-z ]* (${DURATION.source})`, "gi"),
      (duration) => limits.includes(readMs(duration)),
    ),
  ];
}

const DURATION = /\b\d[\d,.]*\s(?:ms|seconds?|minutes?|s)\b/g;

export function readMs(duration: string): number {
  const unitMs = /ms$/.test(duration) ? 1 : /minute/.test(duration) ? 60_000 : 1_000;
  return parseFloat(duration.replaceAll(",", "")) * unitMs;
}

function isAnswered(
  asked: readonly RawMessage[],
  { count, code, last }: { count: number; code?: string; last?: string },
  { messages }: RawRun,
): boolean {
  const byStep = Map.groupBy(messages, ({ step }) => step);
  const keepFlags = (payload: unknown) =>
    Object.fromEntries(
      Object.entries(Object(payload))
        .filter(([name, value]) => TYPE_FIELDS.includes(name) || typeof value === "boolean"),
    );
  const fits = (payload: unknown) =>
    code === undefined || showsMessage(code, last === undefined ? payload : keepFlags(payload));
  const answers = asked.flatMap(({ from, arrivals: [step] }) =>
    byStep.get(step)?.find(({ to, payload }) => to === from && fits(payload)) ?? []
  ).sort((one, other) => one.step - other.step);
  if (answers.length !== count) return false;
  if (last === undefined) return true;
  const { payload } = answers.at(-1)!;
  const others = Object.entries(Object(payload)).filter(([name]) => !(name in keepFlags(payload)));
  return shows(last, code === undefined ? payload : Object.fromEntries(others));
}

function isSilent({ events }: RawRun, step: number): boolean {
  return !events[step - 1].effects.some(({ kind }) => kind === "send" || kind === "reply");
}

function readNodes(names: string, sender: string): string[] {
  return names.match(/n\d+|itself/g)!.map((name) => name === "itself" ? sender : name);
}

const TYPE_FIELDS = ["type", "kind", "op"];

export function typeOf(payload: unknown): string | undefined {
  return TYPE_FIELDS.map((name) => Object(payload)[name]).find((type) => typeof type === "string");
}

function omitType(payload: unknown): unknown {
  const field = TYPE_FIELDS.find((name) => typeof Object(payload)[name] === "string");
  return field === undefined
    ? payload
    : Object.fromEntries(Object.entries(payload!).filter(([name]) => name !== field));
}

function showsMessage(code: string, payload: unknown): boolean {
  const type = typeOf(payload);
  if (type === undefined) return shows(code, payload);
  return `${code} `.startsWith(`${type} `) &&
    shows(code.slice(type.length + 1) || "{}", omitType(payload));
}

/** Returns whether a text shows a value. "…" stands for any part of it. */
export function shows(text: string, value: unknown): boolean {
  const strip = (json: string) => json.replace(/["\s,]/g, "");
  const real = strip(
    JSON.stringify(value, (name, part) => {
      if (name === "isUnlucky") return undefined;
      return part?.status && "incarnation" in part
        ? `${part.node}${part.status}@${part.incarnation}`
        : part;
    }),
  );
  const parts = strip(text).replaceAll("…:…", "…").split("…");
  let position = 0;
  return real.startsWith(parts[0]) && real.endsWith(parts.at(-1)!) &&
    (parts.length > 1 || real === parts[0]) && parts.every((part) => {
      const index = real.indexOf(part, position);
      position = index + part.length;
      return index >= 0;
    });
}

function isEqual(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
