import { EVENTS_MAX, SHARED_RUN_BYTES_MAX } from "@/engine/counterexamples/events_shown.ts";
import { type Counterexample, TRACE_VERSION } from "@/engine/types.ts";
import { isDataTypes } from "@/engine/world/data_types.ts";
import { isLanguageName, type LanguageName } from "@/languages/languages.ts";
import { type Fields, isListOf as isShortList, isNumber, isObject, isText } from "./data_shapes.ts";

/** Data in a link to a counterexample. Only a short link can have the program. */
export interface SharedRun {
  /** The property that the check tests, as a sentence. `message` says how the run broke it. */
  readonly promise: string;
  readonly message: string;
  readonly counterexample: Counterexample;
  /** Language of the program. Default: TypeScript. */
  readonly language?: LanguageName;
}

/** Maximum length of a list: that of the longest branch. A link can contain anything. */
const LIST_LENGTH_MAX = 2 * EVENTS_MAX;

/** Encodes a counterexample as a URL fragment, without its program. */
export function encodeSharedRun(shared: SharedRun): Promise<string> {
  return packSharedRun(removeProgram(shared));
}

export function removeProgram(shared: SharedRun): SharedRun {
  return {
    ...shared,
    counterexample: { ...shared.counterexample, program: "", output: undefined },
  };
}

/** Packs all of a run: JSON, deflated, in base64url. */
export async function packSharedRun(shared: SharedRun): Promise<string> {
  const bytes = await transformBytes(
    new TextEncoder().encode(JSON.stringify(shared)),
    new CompressionStream("deflate-raw"),
  );
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""))
    .replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

/** Decodes a fragment. Returns undefined if it is not a complete link. */
export async function decodeSharedRun(fragment: string): Promise<SharedRun | undefined> {
  const shared = await unpackSharedRun(fragment);
  return isShared(shared) ? shared : undefined;
}

/** Unpacks a fragment into unvalidated data. Returns undefined if it is not packed correctly. */
export async function unpackSharedRun(fragment: string): Promise<unknown> {
  try {
    const base64 = fragment.replace(/^#/, "").replaceAll("-", "+").replaceAll("_", "/");
    const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
    const text = new TextDecoder("utf-8", { fatal: true })
      .decode(await transformBytes(bytes, new DecompressionStream("deflate-raw")));
    return JSON.parse(text);
  } catch {
    // The link is truncated, mistyped or something else.
    return undefined;
  }
}

async function transformBytes(
  bytes: Uint8Array<ArrayBuffer>,
  transform: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  // Before version 27, Safari cannot read a stream with `for await`.
  const reader = new Blob([bytes]).stream().pipeThrough(transform).getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const chunk = part.value;
    length += chunk.length;
    // A short fragment can decompress to gigabytes.
    if (length > SHARED_RUN_BYTES_MAX) {
      await reader.cancel();
      throw new RangeError(`Cannot read more than ${SHARED_RUN_BYTES_MAX} bytes`);
    }
    chunks.push(chunk);
  }
  const result = new Uint8Array(length);
  let offset = 0;
  for (const chunk of chunks) {
    result.set(chunk, offset);
    offset += chunk.length;
  }
  return result;
}

// ---- Validation, since a link can contain anything --------------------------------------------

function isShared(value: unknown): value is SharedRun {
  return isObject(value) && isText(value.promise) && isText(value.message) &&
    isCounterexample(value.counterexample) &&
    (value.language === undefined || isLanguageName(value.language));
}

function isCounterexample(value: unknown): boolean {
  return isObject(value) && isText(value.check) && isText(value.plan) && isNumber(value.seed) &&
    isNumber(value.culprit) && isList(value.slice, isNumber) &&
    isList(value.schedule, (action) => isObject(action) && isText(action.kind)) &&
    isList(value.operations ?? [], isOperation) && isList(value.start ?? [], isInitialState) &&
    hasValidDetails(value) && isTrace(value.trace);
}

/** Checks the fields that older links do not have. */
function hasValidDetails(
  { label = "", sentence = [], namedSteps = [], position, exception, stall, firstNaN }: Fields,
): boolean {
  return isText(label) && isList(sentence, isSentencePart) && isList(namedSteps, isNumber) &&
    (position === undefined || isObject(position) && isNumber(position.line)) &&
    (exception === undefined ||
      isObject(exception) && [exception.node, exception.text].every(isText)) &&
    (firstNaN === undefined || isObject(firstNaN) && isNumber(firstNaN.step) &&
        [firstNaN.node, firstNaN.place, firstNaN.path].every(isText)) &&
    (stall === undefined || isStall(stall));
}

function isInitialState(value: unknown): boolean {
  return isObject(value) && isText(value.node) && hasValidTypes(value) &&
    isList(value.disk ?? [], isEffect) &&
    isList(value.timers, (timer) => isObject(timer) && isText(timer.name) && isNumber(timer.atMs));
}

function isStall(value: unknown): boolean {
  return isObject(value) &&
    [value.lastStep, value.fromStep ?? 0, value.requestStep ?? 0, value.harmStep ?? 0].every(
      isNumber,
    ) &&
    isList(value.stuckSteps ?? [], isNumber) && isText(value.underlyingCheck ?? "") &&
    isList(value.repeats, isRepeatedEvent) && isList(value.nodes, isStalledNode) &&
    isList(value.exchanges ?? [], isExchange) && isList(value.losses ?? [], isLoss);
}

function isExchange(value: unknown): boolean {
  return isObject(value) && isText(value.from) && isList(value.to, isText) &&
    [value.count, value.sentStep, value.arrivalStep ?? 0, value.arrivalCount].every(isNumber) &&
    isNamedCount(value.varying) && hasValidTypes(value) &&
    isList(
      value.answers,
      (answer) => isObject(answer) && isNumber(answer.count) && hasValidTypes(answer),
    );
}

function isLoss(value: unknown): boolean {
  return isObject(value) && [value.from, value.to].every(isText) &&
    [value.sentStep, value.lostStep, value.earlierCount, value.laterCount].every(isNumber) &&
    hasValidTypes(value);
}

function isNamedCount(value: unknown): boolean {
  return value === undefined || isObject(value) && isText(value.name) && isNumber(value.count);
}

function isProvidedCode(value: unknown): boolean {
  return isObject(value) && isText(value.field ?? "") &&
    [value.timers, value.keys, value.types].every((names) => isList(names ?? [], isText));
}

function isSentencePart(value: unknown): boolean {
  if (!isObject(value)) return isText(value);
  return "step" in value
    ? isNumber(value.step) && [value.text, value.before ?? "", value.after ?? ""].every(isText)
    : isText(value.node);
}

function isRepeatedEvent(value: unknown): boolean {
  return isObject(value) && [value.node, value.from ?? ""].every(isText) &&
    [value.step, value.count].every(isNumber) &&
    (value.kind === "fire"
      ? isText(value.payload)
      : value.kind === "deliver" || value.kind === "command") &&
    isList(value.sends, (send) => isObject(send) && isText(send.to));
}

function isStalledNode(value: unknown): boolean {
  return isObject(value) && isText(value.node) &&
    [value.restartStep ?? 0, value.lastStep ?? 0].every(isNumber) &&
    isList(value.timers, (each) => isObject(each) && isText(each.name) && isNumber(each.inMs)) &&
    isNamedCount(value.idleTimer) && hasValidTypes(value) &&
    isList(
      value.handlers,
      (each) => isObject(each) && isNumber(each.step) && isList(each.lines, isNumber),
    );
}

function isOperation(value: unknown): boolean {
  return isObject(value) && isText(value.node) && isText(value.label) &&
    [value.calledStep, value.answeredStep ?? 0, value.retryStep ?? 0].every(isNumber);
}

function isTrace(value: unknown): boolean {
  return isObject(value) && value.version === TRACE_VERSION && isText(value.slug) &&
    isNumber(value.seed) && isList(value.nodes, isText) &&
    Object.values(value.roles ?? {}).every(isText) &&
    Object.values(value.provided ?? {}).every(isProvidedCode) &&
    isList(value.events, isEvent) && isNumbered(value.events as Fields[]);
}

/** Returns whether there are steps, from 1 without gaps. A story finds them by their numbers. */
function isNumbered(events: readonly Fields[]): boolean {
  return events.length > 0 && events.every(({ step }, index) => step === index + 1);
}

function isEvent(value: unknown): boolean {
  return isObject(value) && isNumber(value.step) && isNumber(value.timeMs) && isText(value.kind) &&
    (value.node === null || isText(value.node)) && isList(value.causes, isNumber) &&
    isList(value.effects, isEffect) && isList(value.prevented ?? [], isEffect) &&
    isList(value.calls ?? [], isCall) && isList(value.checkCalls ?? [], isCall) &&
    isList(
      value.changes,
      (change) => isObject(change) && isText(change.path) && isList(change.keys ?? [], isText),
    ) &&
    hasValidTypes(value) &&
    (!["cut", "heal"].includes(value.kind as string) || isLinks(value.payload));
}

function isEffect(value: unknown): boolean {
  return isObject(value) && isText(value.kind) && hasValidTypes(value);
}

function isCall(value: unknown): boolean {
  return isObject(value) && [value.name, value.threw ?? ""].every(isText) &&
    [value.object ?? 0, value.count ?? 1].every(isNumber) && isValue(value.result ?? {}) &&
    isList(value.arguments, (each) => isValue(each) && isValue(each.changedTo ?? {}));
}

function isValue(value: unknown): value is Fields {
  return isObject(value) && hasValidTypes(value);
}

function hasValidTypes({ types = {}, fieldTypes = {} }: Fields): boolean {
  return isDataTypes(types) && isDataTypes(fieldTypes);
}

function isLinks(value: unknown): boolean {
  return isObject(value) && isList(value.from, isText) && isList(value.to, isText);
}

function isList(value: unknown, isPart: (part: unknown) => boolean): boolean {
  return isShortList(value, isPart, LIST_LENGTH_MAX);
}
