// Generated from engine/mod.ts by `deno task pack --engine`. Do not edit.
/*! Contains code from pure-rand, under this license:

MIT License

Copyright (c) 2018 Nicolas DUBIEN

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.
*/
/*! Contains code from fflate, under this license:

MIT License

Copyright (c) 2026 Arjun Barrett

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.*/
// engine/world/hash_text.ts
function hashText(text) {
  let hash = 2166136261;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 16777619);
  }
  return hash >>> 0;
}

// engine/world/encode.ts
function encode(value) {
  switch (typeof value) {
    case "string":
      return JSON.stringify(value);
    case "number":
      return Object.is(value, -0) ? "-0" : String(value);
    case "bigint":
      return `${value}n`;
    case "object":
      return value === null ? "null" : encodeObject(value);
    default:
      return String(value);
  }
}
function encodeObject(value) {
  if (Array.isArray(value)) return `[${value.map(encode).join()}]`;
  if (value instanceof Map) {
    return `M{${[...value].map(([key, part]) => `${encode(key)}:${encode(part)}`).join()}}`;
  }
  if (value instanceof Set) return `S{${[...value].map(encode).join()}}`;
  let text = "{";
  for (const key of Object.keys(value)) {
    text += `${JSON.stringify(key)}:${encode(value[key])},`;
  }
  return text + "}";
}
function digest(value) {
  return hashText(encode(value));
}

// engine/world/pending_event.ts
function digestOf(message) {
  return message.digest ??= digest(message.payload);
}

// engine/counterexamples/replay.ts
function replay(world, schedule) {
  for (const action of schedule) {
    if (world.isOver) break;
    perform(world, action);
  }
  world.finish();
}
function perform(world, action) {
  switch (action.kind) {
    case "deliver":
    case "drop":
    case "duplicate": {
      const message = findMessage(world, action.message);
      return message !== void 0 && performOnMessage(world, action, message);
    }
    case "fire":
    case "command":
      return performOnRunningNode(world, action);
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "skew":
      return performOnNode(world, action);
    case "cut":
    case "heal":
      world.advanceTo(action.atMs);
      world[action.kind](nodeIndexes(world, action.from), nodeIndexes(world, action.to));
      return true;
    case "settle":
      world.advanceTo(action.atMs);
      world.settle(action.forMs);
      return true;
  }
}
function performOnMessage(world, action, message) {
  if (action.kind === "deliver" && !canReceive(world, message)) return false;
  world.advanceTo(action.atMs);
  if (action.kind === "deliver") world.deliver(message, action.torn);
  else world[action.kind](message);
  return true;
}
function canReceive(world, message) {
  return world.isRunning(message.node) && !world.states[message.node].isPaused && !world.isCut(message.from, message.node);
}
function performOnRunningNode(world, action) {
  const node = world.indexOf(action.node);
  if (node < 0 || !world.isRunning(node) || world.states[node].isPaused) return false;
  if (action.kind === "command") {
    world.advanceTo(action.atMs);
    world.command(node, action.command, action.torn);
    return true;
  }
  const timer = world.states[node].timers.get(action.timer);
  if (timer === void 0) return false;
  world.advanceTo(Math.max(action.atMs, timer.atMs));
  world.fire(timer, action.torn);
  return true;
}
function performOnNode(world, action) {
  const node = world.indexOf(action.node);
  if (node < 0) return false;
  const isRunning = world.isRunning(node);
  if (action.kind === "restart" ? isRunning : !isRunning) return false;
  const { isPaused } = world.states[node];
  if (action.kind === "pause" && isPaused || action.kind === "resume" && !isPaused) {
    return false;
  }
  world.advanceTo(action.atMs);
  if (action.kind === "crash") world.crash(node, action.losesUnsynced ?? false);
  else if (action.kind === "skew") world.skew(node, action.byMs);
  else if (action.kind === "restart") world.restart(node, action.torn);
  else world[action.kind](node);
  return true;
}
function findMessage(world, name) {
  const from = world.indexOf(name.from);
  const to = world.indexOf(name.to);
  if (from < 0 || to < 0) return void 0;
  const messages = world.messagesOn(from, to);
  const messageWithOrdinal = messages.get(name.ordinal);
  if (messageWithOrdinal !== void 0 && digestOf(messageWithOrdinal) === name.digest) {
    return messageWithOrdinal;
  }
  for (const message of messages.values()) if (digestOf(message) === name.digest) return message;
  return messageWithOrdinal;
}
function nodeIndexes(world, ids) {
  return ids.map((id) => world.indexOf(id)).filter((index) => index >= 0);
}

// node_modules/pure-rand/lib/esm/generator/xoroshiro128plus.js
var jumps = [
  3639956645,
  3750757012,
  1261568508,
  386426335
];
var XoroShiro128Plus = class XoroShiro128Plus2 {
  constructor(s01, s00, s11, s10) {
    this.s01 = s01;
    this.s00 = s00;
    this.s11 = s11;
    this.s10 = s10;
  }
  clone() {
    return new XoroShiro128Plus2(this.s01, this.s00, this.s11, this.s10);
  }
  next() {
    const out = this.s00 + this.s10 | 0;
    const a0 = this.s10 ^ this.s00;
    const a1 = this.s11 ^ this.s01;
    const s00 = this.s00;
    const s01 = this.s01;
    this.s00 = s00 << 24 ^ s01 >>> 8 ^ a0 ^ a0 << 16;
    this.s01 = s01 << 24 ^ s00 >>> 8 ^ a1 ^ (a1 << 16 | a0 >>> 16);
    this.s10 = a1 << 5 ^ a0 >>> 27;
    this.s11 = a0 << 5 ^ a1 >>> 27;
    return out;
  }
  jump() {
    let ns01 = 0;
    let ns00 = 0;
    let ns11 = 0;
    let ns10 = 0;
    let s01 = this.s01;
    let s00 = this.s00;
    let s11 = this.s11;
    let s10 = this.s10;
    for (let i2 = 0; i2 !== 4; ++i2) {
      const ji = jumps[i2];
      for (let mask = 1; mask; mask <<= 1) {
        if (ji & mask) {
          ns01 ^= s01;
          ns00 ^= s00;
          ns11 ^= s11;
          ns10 ^= s10;
        }
        const a0 = s10 ^ s00;
        const a1 = s11 ^ s01;
        const s00_ = s00;
        const s01_ = s01;
        s00 = s00_ << 24 ^ s01_ >>> 8 ^ a0 ^ a0 << 16;
        s01 = s01_ << 24 ^ s00_ >>> 8 ^ a1 ^ (a1 << 16 | a0 >>> 16);
        s10 = a1 << 5 ^ a0 >>> 27;
        s11 = a0 << 5 ^ a1 >>> 27;
      }
    }
    this.s01 = ns01;
    this.s00 = ns00;
    this.s11 = ns11;
    this.s10 = ns10;
  }
  getState() {
    return [
      this.s01,
      this.s00,
      this.s11,
      this.s10
    ];
  }
};
function xoroshiro128plusFromState(state) {
  if (!(state.length === 4)) throw new Error("The state must have been produced by a xoroshiro128plus RandomGenerator");
  return new XoroShiro128Plus(state[0], state[1], state[2], state[3]);
}

// engine/world/random.ts
var UINT32_RANGE = 4294967296;
var Random = class {
  #generator;
  /** The same seed and stream name give the same numbers on every platform. */
  constructor(seed, stream = "") {
    const start = (seed ^ hashText(stream)) >>> 0;
    const drawWord = (number) => splitmix(start + number * 2654435769 >>> 0) | 0;
    const words = [drawWord(1), drawWord(2), drawWord(3), drawWord(4)];
    if (words.every((word) => word === 0)) words[0] = 1;
    this.#generator = xoroshiro128plusFromState(words);
  }
  /** Returns an integer from 0 to 2^32 - 1. */
  uint32() {
    return this.#generator.next() >>> 0;
  }
  /**
   * Returns a number in [0, 1) with 32 random bits. That is enough for delays and probabilities, at
   * half the cost of 53 bits.
   */
  unit() {
    return this.uint32() / UINT32_RANGE;
  }
  /** Returns an integer from `min` to `max`, both included. */
  between(min, max) {
    return min + Math.floor(this.unit() * (max - min + 1));
  }
  /** Returns true with the given probability. Draws no number if the result is certain. */
  chance(probability) {
    return probability > 0 && (probability >= 1 || this.unit() < probability);
  }
  /** Returns a random item. */
  pick(items) {
    if (items.length === 0) throw new RangeError("Cannot pick from an empty list");
    return items[this.between(0, items.length - 1)];
  }
  /** Returns a copy in random order (Fisher and Yates). */
  shuffle(items) {
    const shuffled = [...items];
    for (let last = shuffled.length - 1; last > 0; last--) {
      const other = this.between(0, last);
      [shuffled[last], shuffled[other]] = [shuffled[other], shuffled[last]];
    }
    return shuffled;
  }
};
function deriveSeed(seed, name, index) {
  return splitmix(splitmix((seed ^ hashText(name)) >>> 0) + index >>> 0);
}
function splitmix(state) {
  let mixed = Math.imul(state ^ state >>> 16, 569420461);
  mixed = Math.imul(mixed ^ mixed >>> 15, 1935289751);
  return (mixed ^ mixed >>> 15) >>> 0;
}

// engine/types.ts
var TRACE_VERSION = 1;

// engine/world/guest.ts
function countRequiredArguments(Class) {
  if (typeof Class !== "function") return 0;
  return Class.length === 0 ? countRequiredArguments(Object.getPrototypeOf(Class)) : Class.length;
}
var GuestError = class extends Error {
  name = "GuestError";
};
var LimitExceededError = class extends Error {
  constructor(limit, message, position) {
    super(message);
    this.limit = limit;
    this.position = position;
  }
  limit;
  position;
  name = "RanOut";
};
var EndlessRunError = class extends LimitExceededError {
};
var GuestExceptionError = class extends Error {
  constructor(message, position) {
    super(message);
    this.position = position;
  }
  position;
  name = "GuestThrew";
};
function callGuest(guest, body) {
  let result;
  let thrown;
  let hasThrown = false;
  guest.enter();
  try {
    result = body();
  } catch (error) {
    thrown = error;
    hasThrown = true;
  } finally {
    guest.leave();
  }
  if (hasThrown) throw new GuestExceptionError(guest.explain(thrown), guest.locate?.(thrown));
  return result;
}

// engine/world/foreign.ts
var ForeignObject = class {
  /** Returns the same copy with type labels, which only a trace needs. */
  readLabeledFields() {
    return this.readFields();
  }
  /** Returns everything that its behavior depends on, which a search compares. */
  readState() {
    return this.readFields();
  }
};
var Host = class {
  constructor(object) {
    return object;
  }
};
var Mirrored = class _Mirrored extends Host {
  /** For frozen copies, to which a future JavaScript may not add private fields. */
  static #ofFrozen;
  /** False as long as only TypeScript has run, which then pays for no lookup. */
  static #isUsed = false;
  #mirror;
  static get(copy) {
    if (!_Mirrored.#isUsed) return void 0;
    return #mirror in copy ? copy.#mirror : _Mirrored.#ofFrozen?.get(copy);
  }
  static set(copy, mirror) {
    _Mirrored.#isUsed = true;
    if (#mirror in copy) copy.#mirror = mirror;
    else if (Object.isExtensible(copy)) new _Mirrored(copy).#mirror = mirror;
    else (_Mirrored.#ofFrozen ??= /* @__PURE__ */ new WeakMap()).set(copy, mirror);
  }
};
var mirrors = Mirrored;
function addTypeLabel(type, content) {
  return { [`(${type})`]: content };
}
function readTypeLabel(fields) {
  if (fields.length !== 1) return void 0;
  const [[key, content]] = fields;
  return key.startsWith("(") && key.endsWith(")") ? { type: key.slice(1, -1), content } : void 0;
}

// engine/world/to_json.ts
var DEPTH_MAX = 8;
var PARTS_MAX = 64;
var TEXT_LENGTH_MAX = 400;
var UNDEFINED_TEXT = "undefined";
var CUT = "\u2026";
function toJson(value, isHidden = () => false, listPrivateFields) {
  return convert(value, { isHidden, listPrivateFields }, 0);
}
function listParts(container) {
  const cutCount = Array.isArray(container) ? readCutCount(container[0]) : 0;
  if (cutCount === 0) return Object.entries(container);
  return Object.values(container).map((item, place) => [place === 0 ? CUT : String(cutCount + place - 1), item]);
}
function readCutCount(item) {
  return typeof item === "string" ? Number(/^… (\d+) more$/.exec(item)?.[1] ?? 0) : 0;
}
function countParts(container) {
  const { [CUT]: rest } = container;
  const cutCount = Array.isArray(container) ? readCutCount(container[0]) || readCutCount(container.at(-1)) : readCutCount(typeof rest === "string" && `${CUT} ${rest}`);
  return Object.keys(container).length + Math.max(0, cutCount - 1);
}
function convert(value, reading, depth) {
  switch (typeof value) {
    case "string":
      return shortenText(value);
    case "number":
      return Number.isFinite(value) && !Object.is(value, -0) ? value : describeNumber(value);
    case "boolean":
      return value;
    case "bigint":
      return shortenText(`${value}n`);
    case "undefined":
      return UNDEFINED_TEXT;
    case "object":
      if (value === null) return null;
      if (value instanceof ForeignObject) return convert(value.readFields(), reading, depth);
      return depth >= DEPTH_MAX ? CUT : convertObject(value, reading, depth + 1);
    default:
      return `(${typeof value})`;
  }
}
function convertObject(value, reading, depth) {
  const convertPart = (part) => convert(part, reading, depth);
  if (Array.isArray(value) || value instanceof Uint8Array) return convertList(value, convertPart);
  if (value instanceof Set) return convertList([...value], convertPart);
  if (value instanceof Map) {
    const entries = [...value];
    return entries.every(([key]) => typeof key === "string") ? convertFields(entries, convertPart) : convertList(entries, convertPart);
  }
  const privateFields = reading.listPrivateFields?.(value) ?? [];
  const fields = [...Object.entries(value), ...privateFields].filter(
    ([, part]) => !(typeof part === "object" && part !== null && reading.isHidden(part)) && typeof part !== "function"
  );
  const labeled = readTypeLabel(fields);
  return labeled === void 0 ? convertFields(fields, convertPart) : convertPart(labeled.content);
}
function convertList(list, convertPart) {
  const shown = Array.from(Array.prototype.slice.call(list, -PARTS_MAX), convertPart);
  return list.length > PARTS_MAX ? [`${CUT} ${list.length - PARTS_MAX} more`, ...shown] : shown;
}
function convertFields(fields, convertPart) {
  const entries = fields.slice(-PARTS_MAX).map(
    ([key, part]) => [shortenText(key), convertPart(part)]
  );
  if (fields.length > PARTS_MAX) entries.unshift([CUT, `${fields.length - PARTS_MAX} more`]);
  return Object.fromEntries(entries);
}
function shortenText(text) {
  const wellFormed = text.toWellFormed();
  return wellFormed.length > TEXT_LENGTH_MAX ? `${wellFormed.slice(0, TEXT_LENGTH_MAX).toWellFormed()}\u2026` : wellFormed;
}
function describeNumber(value) {
  return Object.is(value, -0) ? "-0" : String(value);
}
function changesBetween(before, after) {
  return listChanges(before, after, []);
}
function listKeys({ path, keys }) {
  return keys ?? path.split(".");
}
function listChanges(before, after, keys) {
  if (isSameData(before, after)) return [];
  const isList = Array.isArray(after);
  if (!isContainer(before) || !isContainer(after) || Array.isArray(before) !== isList) {
    return [createChange(before, after, keys)];
  }
  const [oldParts, newParts] = [new Map(listParts(before)), new Map(listParts(after))];
  const firstIndex = isList ? readCutCount(newParts.get(CUT)) : 0;
  if (isList && firstIndex < readCutCount(oldParts.get(CUT))) {
    return [createChange(before, after, keys)];
  }
  const changes = [.../* @__PURE__ */ new Set([CUT, ...oldParts.keys(), ...newParts.keys()])].filter((key) => !isList || key === CUT || Number(key) >= firstIndex).flatMap((key) => listChanges(oldParts.get(key), newParts.get(key), [...keys, key]));
  const isShorterAsOne = changes.length > PARTS_MAX && keys.length > (isList ? 0 : 1);
  return isShorterAsOne ? [createChange(before, after, keys)] : changes;
}
function isSameData(one, other) {
  if (one === other) return true;
  if (!isContainer(one) || !isContainer(other)) return false;
  if (Array.isArray(one) && Array.isArray(other)) {
    return one.length === other.length && one.every((item, at) => isSameData(item, other[at]));
  }
  if (Array.isArray(one) || Array.isArray(other)) return false;
  const keys = Object.keys(one);
  return keys.length === Object.keys(other).length && keys.every(
    (key) => Object.hasOwn(other, key) && isSameData(Object(one)[key], Object(other)[key])
  );
}
function createChange(before, after, keys) {
  const isNullItem = after === null && /^\d+$/.test(keys.at(-1) ?? "");
  return {
    path: keys.join("."),
    ...(isNullItem || keys.some((key) => key.includes("."))) && { keys },
    before: before ?? null,
    after: after ?? null,
    ...after === void 0 && { isRemoved: true }
  };
}
function isContainer(value) {
  return typeof value === "object" && value !== null;
}

// engine/world/notation.ts
var notation;
function setNotation(ofProgram) {
  notation = ofProgram;
}
function describePayload(value, isProvided = false) {
  const payload = toJson(value);
  return { payload, ...notation && { types: notation.findTypes(value, payload, isProvided) } };
}

// engine/world/data_types.ts
function selectTypes(types, ...path) {
  return types && path.reduce(
    ({ items = {}, parts = {} }, key) => Object.hasOwn(parts, key) ? parts[key] : items,
    types
  );
}

// engine/world/provided_code.ts
var codeByNode = /* @__PURE__ */ new WeakMap();
function markProvided(node, code = {}) {
  codeByNode.set(node, code);
  return node;
}
function findProvidedCode(node) {
  return node && codeByNode.get(node);
}
function runsProgram(code) {
  return code === void 0 || code.field !== void 0 || code.staysDown === true;
}
function isWrapperMessage(code, peer, message) {
  return code?.peer === peer || (code?.types?.includes(Object(message).type) ?? false);
}
function isProvidedMessage(code, to, message) {
  return !isProgramActive(code) || isWrapperMessage(code, to, message);
}
function isProvidedKey(code, key) {
  return !isProgramActive(code) || (code?.keys?.some((start) => key.startsWith(start)) ?? false);
}
function isProgramActive(code) {
  return runsProgram(code) && !code?.isShared;
}
function isWrapperTimer(code, name) {
  return code?.timers?.includes(name) ?? false;
}
function selectProgramFields(code, fields) {
  if (code?.field === void 0) return fields;
  const value = Object(fields)[code.field];
  if (code.isData) return value === void 0 ? {} : { [code.field]: value };
  return typeof value === "object" && value !== null ? value : {};
}
function selectProgramTypes(code, types) {
  return code?.field === void 0 || code.isData ? types : selectTypes(types, code.field);
}

// engine/world/recorder.ts
var Recorder = class {
  schedule = [];
  /** Step number of each action of the schedule. */
  steps = [];
  events = [];
  #guest;
  #eventsMax;
  #states = /* @__PURE__ */ new Map();
  /** By node: the last `fieldTypes` in the trace, as JSON. */
  #fieldTypes = /* @__PURE__ */ new Map();
  #draft;
  #previousStep = 0;
  constructor(guest, { eventsMax = Infinity } = {}) {
    this.#guest = guest;
    this.#eventsMax = eventsMax;
  }
  /** Returns the run so far as a trace. */
  trace(slug, seed, world) {
    return { version: TRACE_VERSION, slug, seed, nodes: world.nodes, events: this.events };
  }
  /**
   * Called at the start of a node's step. `previousStep`, the node's last step, becomes a cause of
   * the new one.
   */
  beginStep(_world, previousStep) {
    this.#previousStep = previousStep;
  }
  deliver(world, message, torn) {
    this.#recordAction(
      world,
      () => ({ kind: "deliver", message: world.nameOf(message), ...createTiming(world, torn) })
    );
    const draft = this.#beginEvent(world, "deliver", world.nodes[message.node]);
    if (draft === void 0) return;
    addCause(draft, message.causeStep);
    Object.assign(draft, describeMessage(world, message));
  }
  drop(world, message) {
    this.#recordNetworkFault(world, "drop", message);
  }
  duplicate(world, message) {
    this.#recordNetworkFault(world, "duplicate", message);
  }
  fire(world, timer, torn) {
    const node = world.nodes[timer.node];
    this.#recordAction(
      world,
      () => ({ kind: "fire", node, timer: timer.name, ...createTiming(world, torn) })
    );
    const draft = this.#beginEvent(world, "fire", node);
    if (draft === void 0) return;
    draft.payload = timer.name;
    addCause(draft, timer.causeStep);
  }
  command(world, index, command, torn) {
    const node = world.nodes[index];
    this.#recordAction(
      world,
      () => ({ kind: "command", node, command, ...createTiming(world, torn) })
    );
    const draft = this.#beginEvent(world, "command", node);
    if (draft !== void 0) Object.assign(draft, describePayload(command));
  }
  crash(world, index, losesUnsynced) {
    const node = world.nodes[index];
    this.#recordAction(world, () => ({ kind: "crash", node, losesUnsynced, atMs: world.nowMs }));
    this.#beginEvent(world, "crash", node);
    this.#states.delete(node);
  }
  changeNode(world, kind, index) {
    const node = world.nodes[index];
    this.#recordAction(world, () => ({ kind, node, atMs: world.nowMs }));
    this.#beginEvent(world, kind, node);
  }
  changeLinks(world, kind, from, to) {
    const names = {
      from: from.map((index) => world.nodes[index]),
      to: to.map((index) => world.nodes[index])
    };
    this.#recordAction(world, () => ({ kind, ...names, atMs: world.nowMs }));
    const draft = this.#beginEvent(world, kind, null);
    if (draft !== void 0) draft.payload = names;
  }
  skew(world, index, byMs) {
    const node = world.nodes[index];
    this.#recordAction(world, () => ({ kind: "skew", node, byMs, atMs: world.nowMs }));
    const draft = this.#beginEvent(world, "skew", node);
    if (draft !== void 0) draft.payload = byMs;
  }
  settle(world, forMs) {
    this.#recordAction(world, () => ({ kind: "settle", forMs, atMs: world.nowMs }));
    const draft = this.#beginEvent(world, "settle", null);
    if (draft !== void 0) draft.payload = forMs;
  }
  effect(world, effect, sent) {
    this.#draft?.effects.push(describeEffect(world, effect, { code: this.#findCode(world), sent }));
  }
  /** Called when a node crashes inside a handler, with the effects that do not happen. */
  tear(world, effects, torn) {
    this.schedule.push({ ...this.schedule.pop(), torn });
    if (this.#draft === void 0) return;
    this.#draft.torn = true;
    this.#draft.prevented = effects.map(
      (effect) => "key" in effect ? { kind: effect.kind, name: effect.key } : describeEffect(world, effect, { code: this.#findCode(world) })
    );
    if (world.faults.tornKeepsCache) this.#draft.keepsCache = true;
  }
  threw(message) {
    if (this.#draft !== void 0) this.#draft.threw = message;
  }
  /** Called after a handler. Records which of the node's fields changed. */
  afterHandler(world, index) {
    if (this.#draft === void 0 && this.#isFull) return;
    const id = world.nodes[index];
    const state = describeNode(this.#guest, world, index);
    const before = this.#states.get(id) ?? {};
    this.#states.set(id, state);
    if (this.#draft?.node !== id) return;
    this.#draft.changes = changesBetween(before, state);
    const fieldTypes = findFieldTypes(this.#guest, world.states[index].process.node, state);
    const text = JSON.stringify(fieldTypes);
    if (text !== this.#fieldTypes.get(id)) this.#draft.fieldTypes = fieldTypes;
    this.#fieldTypes.set(id, text);
  }
  /** Returns the exercise's code at the node of the current event, if it has any. */
  #findCode(world) {
    return world.states[world.indexOf(this.#draft?.node ?? "")]?.provided;
  }
  get #isFull() {
    return this.events.length >= this.#eventsMax;
  }
  #recordAction(world, describe) {
    if (world.isSettling) return;
    this.schedule.push(describe());
    this.steps.push(world.step);
  }
  #recordNetworkFault(world, kind, message) {
    this.#recordAction(world, () => ({ kind, message: world.nameOf(message), atMs: world.nowMs }));
    const draft = this.#beginEvent(world, kind, null);
    if (draft === void 0) return;
    addCause(draft, message.causeStep);
    Object.assign(draft, describeMessage(world, message));
  }
  /** Adds an event to the trace, unless the trace is full. */
  #beginEvent(world, kind, node) {
    if (this.#isFull) return this.#draft = void 0;
    const draft = {
      step: world.step,
      timeMs: world.nowMs,
      node,
      kind,
      causes: [],
      effects: [],
      changes: []
    };
    if (node !== null) addCause(draft, this.#previousStep);
    if (node !== null && this.#guest.notation) draft.types = {};
    this.#draft = draft;
    this.events.push(draft);
    return draft;
  }
};
function listProvidedNodes({ nodes, states }) {
  const entries = states.flatMap(
    ({ provided }, index) => provided ? [[nodes[index], provided]] : []
  );
  return entries.length === 0 ? {} : { provided: Object.fromEntries(entries) };
}
function describeStart(guest, world) {
  return world.states.map(({ process, provided: code, timers }, index) => {
    const fields = describeNode(guest, world, index);
    const fieldTypes = findFieldTypes(guest, process.node, fields);
    const disk = [
      ...[...process.durable].map(([key, value]) => ({ kind: "save", key, value })),
      ...[...process.unsynced].map(([key, value]) => ({ kind: "write", key, value }))
    ].map((effect) => describeEffect(world, effect, { code }));
    return {
      node: world.nodes[index],
      fields,
      ...fieldTypes && { fieldTypes },
      timers: [...timers.values()].map(({ name, atMs }) => ({ name, atMs })),
      ...disk.length > 0 && { disk }
    };
  });
}
function describeNode(guest, world, index) {
  const { node, context } = world.states[index].process;
  const isContext = (value) => Object.getOwnPropertyDescriptor(value, "random")?.value === context.random && "peers" in value;
  try {
    return callGuest(guest, () => toJson(node ?? {}, isContext, guest.listPrivateFields));
  } catch (error) {
    if (error instanceof GuestExceptionError) return {};
    throw error;
  }
}
function findFieldTypes(guest, node, fields) {
  const { notation: notation2 } = guest;
  try {
    return notation2 && callGuest(guest, () => notation2.findTypes(node, fields));
  } catch (error) {
    if (error instanceof GuestExceptionError) return {};
    throw error;
  }
}
function addCause(draft, step) {
  if (step > 0 && !draft.causes.includes(step)) draft.causes.push(step);
}
function createTiming(world, torn) {
  return torn === void 0 ? { atMs: world.nowMs } : { atMs: world.nowMs, torn };
}
function describeMessage(world, message) {
  const from = world.nodes[message.from];
  const name = `${from}>${world.nodes[message.node]}#${message.ordinal}`;
  const code = world.states[message.from].provided;
  const isProvided = isProvidedMessage(code, world.nodes[message.node], message.payload);
  return { from, message: name, ...describePayload(message.payload, isProvided) };
}
function describeEffect(world, effect, { code, sent }) {
  switch (effect.kind) {
    case "send": {
      const message = sent === void 0 ? null : `${world.nodes[sent.from]}>${effect.to}#${sent.ordinal}`;
      return {
        kind: "send",
        message,
        to: effect.to,
        ...describePayload(effect.message, isProvidedMessage(code, effect.to, effect.message))
      };
    }
    case "setTimer":
      return { kind: "setTimer", name: effect.name, payload: effect.delayMs };
    case "clearTimer":
      return { kind: "clearTimer", name: effect.name };
    case "save":
    case "write":
      return {
        kind: effect.kind,
        name: effect.key,
        ...describePayload(effect.value, isProvidedKey(code, effect.key))
      };
    case "sync":
      return { kind: "sync" };
    case "apply":
      return { kind: "apply", name: String(effect.index), ...describePayload(effect.command) };
    case "reply":
      return { kind: "reply", name: effect.id, ...describePayload(effect.result) };
    case "note":
      return { kind: "note", name: effect.label, ...describePayload(effect.data) };
  }
}

// engine/world/calm_period.ts
var CalmPeriod = class _CalmPeriod {
  constructor(startStep, startMs, endMs) {
    this.startStep = startStep;
    this.startMs = startMs;
    this.endMs = endMs;
  }
  startStep;
  startMs;
  endMs;
  /** Stands for the time before a run's first `settle`. It contains no moment. */
  static NONE = new _CalmPeriod(0, Infinity, -1);
  /**
   * Returns how many of the milliseconds from `fromMs` to `untilMs` belong to the period; 0 or less if
   * none do. Default for `untilMs`: the period's end.
   */
  countMs(fromMs, untilMs = Infinity) {
    return Math.min(untilMs, this.endMs) - Math.max(fromMs, this.startMs);
  }
};

// engine/world/data_limit.ts
var dataLimitErrors = /* @__PURE__ */ new WeakSet();
function markAsDataLimit(error) {
  dataLimitErrors.add(error);
  return error;
}
function isDataLimit(thrown) {
  return dataLimitErrors.has(thrown);
}
function createDataLimitError(problem, line) {
  const where = line === void 0 ? "" : ` in line ${line}`;
  const position = line === void 0 ? void 0 : { line };
  const message = `Your program exceeded a limit${where}: ${problem}.`;
  return new LimitExceededError("output", message.toWellFormed(), position);
}

// engine/world/copy_data.ts
var DATA_DEPTH_MAX = 100;
var DATA_PARTS_MAX = 1e5;
var PARTS_PER_STEP = 32;
var forEachOfMap = Map.prototype.forEach;
var forEachOfSet = Set.prototype.forEach;
var partsLeftToCopy = DATA_PARTS_MAX;
var copiedParts = 0;
var rootName = "";
var currentPath = Object.setPrototypeOf([], null);
var currentContainers = Object.setPrototypeOf([], null);
var KEY_OF_MAP = { text: " (one of its keys)" };
var RESULT_OF_TO_JSON = { text: ".toJSON()" };
var ITEM_OF_SET = { text: " (one of its items)" };
function copyData(value, name = "the value") {
  if (typeof value === "string" || typeof value === "number") return value;
  const mirror = typeof value === "object" && value !== null ? mirrors.get(value) : void 0;
  if (mirror !== void 0) value = mirror.read();
  rootName = name;
  partsLeftToCopy = DATA_PARTS_MAX;
  try {
    if (typeof value !== "object" || value === null) return copyPrimitive(value, 0);
    const copy = copyObject(value, 0);
    copiedParts += DATA_PARTS_MAX - partsLeftToCopy;
    return copy;
  } catch (error) {
    if (!(error instanceof NotData)) throw error;
    throw error.isLimit ? markAsDataLimit(new RangeError(error.message)) : new TypeError(error.message);
  }
}
function countCopiedParts() {
  return copiedParts;
}
var NotData = class {
  constructor(message, isLimit = false) {
    this.message = message;
    this.isLimit = isLimit;
  }
  message;
  isLimit;
};
function copyPrimitive(value, depth) {
  if (typeof value === "function" || typeof value === "symbol") {
    throw new NotData(`${formatPath(depth)} is a ${typeof value}. ${ALLOWED_DATA_MESSAGE}`);
  }
  return value;
}
var ALLOWED_DATA_MESSAGE = "Only data can be sent, saved or applied: numbers, strings, booleans, bigint, null, undefined, and arrays, objects, Maps and Sets of these";
var PATH_PARTS_SHOWN_MAX = 6;
function formatPath(depth) {
  const shown = Array.from({ length: Math.min(depth, PATH_PARTS_SHOWN_MAX) }, (_, index) => {
    const place = currentPath[index];
    if (typeof place === "object") return "text" in place ? place.text : formatLookup(place.key);
    if (typeof place === "number") return `[${place}]`;
    return /^[\p{L}_$][\p{L}\p{N}_$]{0,39}$/u.test(place) ? `.${place}` : `[${JSON.stringify(place.slice(0, 40))}]`;
  });
  return rootName + shown.join("") + (depth > PATH_PARTS_SHOWN_MAX ? "\u2026" : "");
}
function formatLookup(key) {
  if (typeof key === "string") return `.get(${JSON.stringify(key.slice(0, 40))})`;
  return `.get(${typeof key === "number" ? key : "\u2026"})`;
}
function copyObject(value, depth) {
  currentContainers[depth] = value;
  if (depth > DATA_DEPTH_MAX || --partsLeftToCopy < 0) throw createSizeError(depth);
  if (Array.isArray(value)) return copyArray(value, depth);
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) {
    return copyInstance(value, depth);
  }
  return copyFields(value, depth);
}
function createSizeError(depth) {
  const path = formatPath(depth);
  const isCycle = new Set(Array.from(currentContainers).slice(0, depth + 1)).size <= depth;
  if (isCycle) return new NotData(`${path} refers to itself`);
  const message = depth > DATA_DEPTH_MAX ? `${path} is nested deeper than ${DATA_DEPTH_MAX} levels` : `${rootName} has more than ${DATA_PARTS_MAX} parts: send or save less at once`;
  return new NotData(message, true);
}
function copyArray(value, depth) {
  const length = value.length;
  partsLeftToCopy -= length;
  if (partsLeftToCopy < 0) throw createSizeError(depth);
  const copy = [];
  for (let index = 0; index < length; index++) {
    const part = value[index];
    copy.push(typeof part === "string" ? part : copyPart(part, depth, index));
  }
  return copy;
}
function copyFields(value, depth) {
  const copy = {};
  const keys = Object.keys(value);
  for (let index = 0; index < keys.length; index++) {
    const key = keys[index];
    let part = value[key];
    if (typeof part !== "string" && typeof part !== "number") part = copyPart(part, depth, key);
    if (key !== "__proto__") copy[key] = part;
    else defineField(copy, key, part);
  }
  return copy;
}
function defineField(target, key, value) {
  Object.defineProperty(target, key, {
    value,
    enumerable: true,
    writable: true,
    configurable: true
  });
}
var UNCOPYABLE_TYPES = [
  [ArrayBuffer, "an ArrayBuffer", "make it an array first"],
  [RegExp, "a regular expression", "send its source as a string"],
  [Error, "an Error", "send its message as a string"],
  [WeakMap, "a WeakMap", "take a Map"],
  [WeakSet, "a WeakSet", "take a Set"]
];
function rejectUncopyable(value, depth) {
  if (ArrayBuffer.isView(value)) {
    throw new NotData(
      `${formatPath(depth)} is a typed array, which cannot be sent, saved or applied: make it an array first, with Array.from`
    );
  }
  const found = UNCOPYABLE_TYPES.find(([type]) => value instanceof type);
  if (found === void 0) return;
  const [, what, instead] = found;
  throw new NotData(
    `${formatPath(depth)} is ${what}, which cannot be sent, saved or applied: ${instead}`
  );
}
function copyInstance(value, depth) {
  if (value instanceof Map) {
    const copy = /* @__PURE__ */ new Map();
    forEachOfMap.call(value, (part, key) => {
      copy.set(copyPart(key, depth, KEY_OF_MAP), copyPart(part, depth, { key }));
    });
    return copy;
  }
  if (value instanceof Set) {
    const copy = /* @__PURE__ */ new Set();
    forEachOfSet.call(value, (part) => copy.add(copyPart(part, depth, ITEM_OF_SET)));
    return copy;
  }
  rejectUncopyable(value, depth);
  const asJson = value.toJSON;
  if (typeof asJson === "function") return copyPart(asJson.call(value), depth, RESULT_OF_TO_JSON);
  return copyFields(value, depth);
}
function copyPart(part, depth, place) {
  const isObject = typeof part === "object" && part !== null;
  if (!isObject && typeof part !== "function" && typeof part !== "symbol") return part;
  currentPath[depth] = place;
  return isObject ? copyObject(part, depth + 1) : copyPrimitive(part, depth + 1);
}

// engine/world/event_queue.ts
var EventQueue = class {
  #heap = [];
  get size() {
    return this.#heap.length;
  }
  /** All items, in no particular order. */
  get items() {
    return this.#heap;
  }
  peek() {
    return this.#heap[0];
  }
  push(item) {
    const heap = this.#heap;
    let index = heap.length;
    heap.push(item);
    item.isQueued = true;
    while (index > 0) {
      const parent = index - 1 >> 1;
      if (!isBefore(item, heap[parent])) break;
      heap[index] = heap[parent];
      index = parent;
    }
    heap[index] = item;
  }
  pop() {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (last === void 0) return void 0;
    if (heap.length > 0) this.#sink(last);
    first.isQueued = false;
    return first;
  }
  /** Changes items in place, then restores the order. */
  rebuild(change) {
    for (const item of this.#heap.splice(0)) {
      change(item);
      this.push(item);
    }
  }
  /** Removes an item. Takes linear time, so use it only in replays. */
  remove(item) {
    const index = this.#heap.indexOf(item);
    if (index < 0) return false;
    item.isQueued = false;
    const rest = this.#heap.splice(0).filter((other) => other !== item);
    for (const other of rest) this.push(other);
    return true;
  }
  #sink(item) {
    const heap = this.#heap;
    const size = heap.length;
    let index = 0;
    for (; ; ) {
      let child = 2 * index + 1;
      if (child >= size) break;
      if (child + 1 < size && isBefore(heap[child + 1], heap[child])) child++;
      if (!isBefore(heap[child], item)) break;
      heap[index] = heap[child];
      index = child;
    }
    heap[index] = item;
  }
};
function isBefore(one, other) {
  return one.atMs < other.atMs || one.atMs === other.atMs && one.order < other.order;
}

// engine/world/fault_profile.ts
var NO_FAULTS = {
  delayMs: [1, 10],
  slow: 0,
  slowMs: [20, 200],
  loss: 0,
  duplication: 0,
  links: {},
  crashRate: 0,
  torn: 0,
  powerFailure: 0,
  downMs: [50, 1e3],
  downMax: 1,
  partitionRate: 0,
  oneWay: 0,
  partial: 0,
  partitionMs: [100, 1500],
  held: 0,
  pauseRate: 0,
  pauseMs: [50, 800],
  clockStartMs: 0,
  clockDrift: 0,
  clockJumpRate: 0,
  clockJumpMs: [-500, 500]
};
var PROFILES = {
  calm: NO_FAULTS,
  /** Messages are delayed, lost, duplicated and reordered. */
  lossy: { ...NO_FAULTS, delayMs: [1, 30], slow: 0.1, loss: 0.05, duplication: 0.05 },
  /**
   * Like `lossy`, and the network also partitions: completely, in one direction, or between two
   * nodes.
   */
  split: {
    ...NO_FAULTS,
    delayMs: [1, 20],
    slow: 0.05,
    loss: 0.01,
    duplication: 0.02,
    partitionRate: 8,
    oneWay: 0.3,
    partial: 0.3,
    held: 0.3
  },
  /** Nodes crash, even inside handlers, and lose writes that were not synced. */
  crashes: {
    ...NO_FAULTS,
    delayMs: [1, 20],
    slow: 0.1,
    duplication: 0.02,
    crashRate: 12,
    torn: 0.5,
    powerFailure: 0.5
  },
  /** All faults together. */
  chaos: {
    ...NO_FAULTS,
    delayMs: [1, 30],
    slow: 0.1,
    loss: 0.03,
    duplication: 0.05,
    crashRate: 8,
    torn: 0.5,
    powerFailure: 0.5,
    partitionRate: 6,
    oneWay: 0.3,
    partial: 0.3,
    held: 0.3,
    pauseRate: 3,
    clockStartMs: 1e5,
    clockDrift: 0.05,
    clockJumpRate: 2
  }
};
function faultsOfLink(faults, from, to) {
  const overrides = faults.links[`${from}>${to}`];
  return overrides === void 0 ? faults : { ...faults, ...overrides };
}

// engine/world/fresh_instance.ts
var guests = /* @__PURE__ */ new WeakMap();
function instantiateForNode(guest, random) {
  const program = guest.instantiate(random);
  guests.set(program, guest);
  return program;
}
function instantiateAgain(program, random) {
  return guests.get(program)?.instantiate(random) ?? program;
}

// engine/world/messages_in_flight.ts
var GONE_MESSAGES_MIN = 32;
var MessagesInFlight = class {
  count = 0;
  #nodeCount;
  /** Until `#byLink` exists: the messages in flight, among some that are gone. */
  #unsorted = [];
  #byLink;
  constructor(nodeCount) {
    this.#nodeCount = nodeCount;
  }
  add(message) {
    this.count++;
    if (this.#byLink !== void 0) return this.#sortIn(message);
    if (this.#unsorted.length > 2 * this.count + GONE_MESSAGES_MIN) {
      this.#unsorted = this.#unsorted.filter(isInFlight);
    }
    this.#unsorted.push(message);
  }
  remove(message) {
    message.isGone = true;
    this.count--;
    this.#byLink?.[message.from * this.#nodeCount + message.node].delete(message.ordinal);
  }
  /** Returns the messages on a one-way link, by ordinal, oldest first. */
  listOn(from, to) {
    if (this.#byLink === void 0) {
      this.#byLink = Array.from({ length: this.#nodeCount ** 2 }, () => /* @__PURE__ */ new Map());
      for (const message of this.#unsorted.splice(0).filter(isInFlight)) this.#sortIn(message);
    }
    return this.#byLink[from * this.#nodeCount + to];
  }
  list() {
    return this.#byLink?.flatMap((link) => [...link.values()]) ?? this.#unsorted.filter(isInFlight);
  }
  #sortIn(message) {
    this.#byLink[message.from * this.#nodeCount + message.node].set(message.ordinal, message);
  }
};
function isInFlight(message) {
  return !message.isGone;
}

// engine/world/observed_kinds.ts
var BITS = {
  send: 1 << 0,
  setTimer: 1 << 1,
  clearTimer: 1 << 2,
  save: 1 << 3,
  write: 1 << 4,
  sync: 1 << 5,
  apply: 1 << 6,
  reply: 1 << 7,
  note: 1 << 8,
  start: 1 << 9,
  crash: 1 << 10,
  deliver: 1 << 11,
  fire: 1 << 12,
  command: 1 << 13,
  settle: 1 << 14,
  skew: 1 << 15,
  threw: 1 << 16
};
var ALL_KINDS = -1;
function selectKinds(...parts) {
  let kinds = 0;
  for (const part of parts) kinds |= typeof part === "string" ? BITS[part] : kindsOfMonitor(part);
  return kinds;
}
function kindsOfMonitor(monitor) {
  const { observedKinds } = monitor;
  if (observedKinds === void 0) return ALL_KINDS;
  const prototype = Object.getPrototypeOf(monitor);
  const isOriginal = monitor.observe === prototype?.observe && Object.getPrototypeOf(prototype) === Object.prototype;
  return isOriginal ? observedKinds : ALL_KINDS;
}
function kindOfObservation(observation) {
  return BITS[observation.kind];
}

// engine/world/process.ts
var EFFECTS_PER_HANDLER_MAX = 2e3;
var TIMER_DELAY_MS_MAX = 1e9;
var Process = class {
  constructor(id, nodes, random) {
    this.id = id;
    this.nodes = nodes;
    this.environment = { localNowMs: 0, random };
    const peers = Object.freeze(nodes.filter((other) => other !== id));
    this.context = createContext(this, id, peers);
  }
  id;
  nodes;
  node;
  isRunning = false;
  context;
  /** Clock and random numbers for the running handler. */
  environment;
  /**
   * Effects requested by the running handler, in order. The world clears the list after each
   * handler.
   */
  effects = [];
  /** Data that survives a power failure. */
  durable = /* @__PURE__ */ new Map();
  /** Data written since the last sync. It survives a crash, but not a power failure. */
  unsynced = /* @__PURE__ */ new Map();
  /**
   * Returns the value that the program reads for a key, including values written by the current
   * handler.
   */
  read(key) {
    for (let index = this.effects.length - 1; index >= 0; index--) {
      const effect = this.effects[index];
      if ((effect.kind === "save" || effect.kind === "write") && effect.key === key) {
        return effect.value;
      }
    }
    return this.unsynced.has(key) ? this.unsynced.get(key) : this.durable.get(key);
  }
  /** Applies a disk effect. */
  applyToDisk(effect) {
    const { kind } = effect;
    if (kind === "write") this.unsynced.set(effect.key, effect.value);
    else if (kind === "save") {
      this.flush();
      this.durable.set(effect.key, effect.value);
    } else if (kind === "sync") this.flush();
  }
  /** Stops the program. Its memory is lost; synced data stays on disk. */
  crash(losesUnsynced) {
    this.node = void 0;
    this.isRunning = false;
    this.effects = [];
    if (losesUnsynced) this.unsynced.clear();
  }
  /** Makes all earlier writes durable. */
  flush() {
    if (this.unsynced.size === 0) return;
    for (const [key, value] of this.unsynced) this.durable.set(key, value);
    this.unsynced.clear();
  }
};
function createContext(process, id, peers) {
  const request = (effect) => addEffect(process.effects, effect);
  return freezeWithMethods({
    id,
    peers,
    now: () => process.environment.localNowMs,
    random: () => process.environment.random.unit(),
    send(to, message) {
      if (!process.nodes.includes(to)) {
        const nodes = process.nodes.join(", ");
        throw new TypeError(`Cannot send to ${describeArgument(to)}: the nodes are ${nodes}`);
      }
      request({ kind: "send", to, message: copyData(message, "message") });
    },
    setTimer(name, delayMs) {
      requireName("A timer's name", name);
      requireDelay(name, delayMs);
      request({ kind: "setTimer", name, delayMs: Math.ceil(delayMs) });
    },
    clearTimer(name) {
      requireName("A timer's name", name);
      request({ kind: "clearTimer", name });
    },
    save(key, value) {
      requireName("A key", key);
      request({ kind: "save", key, value: copyData(value, "value") });
    },
    write(key, value) {
      requireName("A key", key);
      request({ kind: "write", key, value: copyData(value, "value") });
    },
    sync: () => request({ kind: "sync" }),
    load(key) {
      requireName("A key", key);
      return copyData(process.read(key));
    },
    apply(index, command) {
      requireIndex(index);
      request({ kind: "apply", index, command: copyData(command, "command") });
    },
    reply(id2, result) {
      requireName("A command's id", id2);
      request({ kind: "reply", id: id2, result: copyData(result, "result") });
    },
    note(label, data) {
      requireName("A note's label", label);
      request({ kind: "note", label, data: copyData(data, "data") });
    }
  });
}
function freezeWithMethods(context) {
  for (const part of Object.values(context)) if (typeof part === "function") Object.freeze(part);
  return Object.freeze(context);
}
function addEffect(effects, effect) {
  if (effects.length >= EFFECTS_PER_HANDLER_MAX) {
    const message = `one handler may send, save and set at most ${EFFECTS_PER_HANDLER_MAX} things`;
    throw markAsDataLimit(new RangeError(message));
  }
  effects.push(effect);
}
function requireDelay(name, delayMs) {
  if (typeof delayMs === "number" && delayMs >= 0 && delayMs <= TIMER_DELAY_MS_MAX) return;
  throw new RangeError(
    `Cannot set timer "${name}" to ${describeArgument(delayMs)} ms: expected a number from 0 to ${TIMER_DELAY_MS_MAX}`
  );
}
function requireIndex(index) {
  if (Number.isSafeInteger(index) && index >= 1) return;
  throw new RangeError(
    `Cannot apply at ${describeArgument(index)}: the first argument must be a whole number from 1`
  );
}
function requireName(what, name) {
  if (typeof name !== "string") {
    throw new TypeError(`${what} is a string, not ${describeArgument(name)}`);
  }
}
function describeArgument(value) {
  if (typeof value === "string") return JSON.stringify(value.slice(0, 40));
  if (Array.isArray(value)) return "an array";
  if (typeof value === "object" && value !== null) return "an object";
  return typeof value === "function" ? "a function" : String(value);
}

// engine/counterexamples/message_type.ts
var TYPE_FIELDS = ["type", "kind", "op"];
function splitMessage(message) {
  const typeField = findTypeField(message);
  if (typeField === void 0) return { content: message };
  const { [typeField]: type, ...content } = Object(message);
  return { type, content };
}
function findType(data) {
  const typeField = findTypeField(data);
  return typeField === void 0 ? typeof data : Object(data)[typeField];
}
function findTypeField(data) {
  return TYPE_FIELDS.find((name) => typeof Object(data)[name] === "string");
}

// engine/counterexamples/name_node.ts
function nameNode(trace2, id) {
  const role = findRole(trace2, id);
  return role === void 0 ? id : `${role} ${id}`;
}
function findRole({ roles }, id) {
  return roles && (Object.hasOwn(roles, id) ? roles[id] : roles.others);
}
function joinNames(names) {
  return joinWith("and", names);
}
function nameAnyOf(names) {
  return joinWith("or", names);
}
function joinWith(conjunction, names) {
  return names.length < 2 ? names.join() : `${names.slice(0, -1).join(", ")} ${conjunction} ${names.at(-1)}`;
}

// engine/world/recent_inputs.ts
var RECENT_COUNT = 200;
var BUSY_SHARE_MIN = 0.1;
var KINDS_MAX = 3;
var NAME_CHARS_MAX = 40;
function nameInput({ kind, name, payload }) {
  const text = kind === "timer" ? name.replace(/\d+/g, "\u2026") : splitMessage(payload).type;
  if (text === void 0) return "messages";
  return `the ${kind} ${JSON.stringify(text.slice(0, NAME_CHARS_MAX))}`;
}
function groupBusyInputs(inputs) {
  return [...Map.groupBy(inputs, nameInput).values()].sort((one, other) => other.length - one.length).filter(({ length }, rank) => rank === 0 || length >= BUSY_SHARE_MIN * inputs.length);
}
function describeInputs(inputs, nodes) {
  const clauses = groupBusyInputs(inputs).slice(0, KINDS_MAX).map((group) => {
    const list = (end) => joinNames(nodes.filter((_, index) => group.some((input) => input[end] === index)));
    const place = group[0].kind === "timer" ? "at" : `from ${list("from")} to`;
    return `${nameInput(group[0])} ${place} ${list("node")} (${group.length} times)`;
  });
  return clauses.length === 0 ? "" : ` In the end, they kept handling ${joinNames(clauses)}.`;
}

// engine/world/undecided_error.ts
var UndecidedError = class extends Error {
  name = "UndecidedError";
};

// engine/world/world.ts
var NODES_MAX = 9;
var IN_FLIGHT_MAX = 2e4;
var SETTLE_STEPS_MAX = 15e4;
var BUSY_STEPS_MAX = 75e3;
var STEPS_PER_START = 4;
var World = class {
  nodes;
  states;
  queue = new EventQueue();
  faults;
  /** Determines message delays and clocks. */
  random;
  nowMs = 0;
  /** Number of actions performed so far. */
  step = 0;
  /**
   * First violation of each monitor, in the monitors' order. A run continues until all have failed.
   */
  violations;
  /** The exception that the program threw, which ended the run. */
  exception;
  /**
   * Number of steps in which a timer did nothing but set timers. They hardly count towards limits,
   * so that programs can poll their clocks.
   */
  idleSteps = 0;
  /**
   * Reason why the run was stopped early, if it was. In such a run, a missing event proves nothing.
   */
  cutOff;
  /** True while a `settle` runs. */
  isSettling = false;
  /** True once a node has done anything with its context. */
  hasEffects = false;
  /** Why the run's script has not reached its situation, if it has not. */
  miss;
  commands = [];
  ending;
  monitors;
  /** The monitors that have given up on this run, with their reasons. */
  undecided = /* @__PURE__ */ new Map();
  #options;
  /** By link: its faults. Undefined if all links have the same. */
  #links;
  /** By link: 1 if it is cut. */
  #cuts;
  /** By link: number of messages sent so far. */
  #ordinals;
  #inFlight;
  #listeners;
  /** By node: a time before which none of its timers is due. */
  #earliestDueMs;
  #moment = { node: "", step: 0, timeMs: 0, overdueMs: -Infinity, calm: CalmPeriod.NONE };
  /** True if there was no fault since the last `settle`. */
  #isFaultless = false;
  /** The last messages and timers that nodes have handled, in no order. */
  #recentInputs = [];
  #inputCount = 0;
  #observers;
  /** The sender of the message that is being handled; -1 in other steps. */
  #sender = -1;
  #onReply;
  #violationCount = 0;
  #nextOrder = 0;
  #startCount = 0;
  /** Number of parts in all data that handlers have sent, saved or loaded. */
  #copiedParts = 0;
  /** True while the running handler has only set timers. */
  #isIdle = false;
  constructor(options) {
    const count = options.nodes.length;
    if (count < 1 || count > NODES_MAX) {
      throw new RangeError(`Cannot start a world with ${count} nodes: expected 1 to ${NODES_MAX}`);
    }
    setNotation(options.guest.notation);
    this.#options = options;
    this.nodes = options.nodes;
    this.faults = { ...NO_FAULTS, ...options.faults };
    this.random = new Random(options.seed, "world");
    this.#links = listLinkFaults(this.faults, options.nodes);
    this.#cuts = new Uint8Array(count * count);
    this.#ordinals = new Int32Array(count * count);
    this.#inFlight = new MessagesInFlight(count);
    this.ending = options.ending;
    this.#observers = options.observer === void 0 ? [] : [options.observer];
    this.monitors = options.monitors ?? [];
    this.#listeners = this.monitors.map(createListener);
    this.violations = this.#listeners.map(() => void 0);
    this.#earliestDueMs = options.nodes.map(() => Infinity);
    this.states = options.nodes.map((id) => this.#createState(id));
    for (let node = 0; node < count; node++) this.#startNode(node, false);
  }
  /** Returns the index of a node, or -1. */
  indexOf(id) {
    return this.nodes.indexOf(id);
  }
  isRunning(node) {
    return this.states[node].process.isRunning;
  }
  /** Returns whether the one-way link is cut. */
  isCut(from, to) {
    return this.#cuts[from * this.nodes.length + to] > 0;
  }
  /** Returns delays and faults of the one-way link. */
  faultsOn(from, to) {
    return this.#links?.[from * this.nodes.length + to] ?? this.faults;
  }
  /** Returns the messages in flight on the one-way link, by ordinal, oldest first. */
  messagesOn(from, to) {
    return this.#inFlight.listOn(from, to);
  }
  /** True if nothing more can be learned from this run. */
  get isOver() {
    return this.#violationCount === this.violations.length && this.#violationCount > 0 || this.exception !== void 0 || this.cutOff !== void 0;
  }
  /** The calm period that lasts until now, if there is one. */
  get currentCalm() {
    const { calm } = this.#moment;
    return this.#isFaultless && calm.endMs === this.nowMs ? calm : void 0;
  }
  /**
   * Work done so far, in steps. Starting a node and copying data count, too. It grows like the CPU
   * time, but is the same on every machine.
   */
  get work() {
    return this.step + STEPS_PER_START * this.#startCount + this.#copiedParts / PARTS_PER_STEP;
  }
  /** Returns the time of a node's own clock. */
  localNowMs(node) {
    const state = this.states[node];
    return Math.floor(state.clockOffsetMs + state.clockRate * this.nowMs);
  }
  /** Returns the time until all of a node's timers are due. */
  findLastTimerMs(node) {
    return Math.max(
      0,
      ...[...this.states[node].timers.values()].map(({ atMs }) => atMs - this.nowMs)
    );
  }
  /** Returns the number of messages that a node has sent. */
  countSent(node) {
    const { length } = this.nodes;
    return this.#ordinals.subarray(node * length, (node + 1) * length).reduce((sum, count) => sum + count);
  }
  /** Shows an observer all observations while a function runs. */
  watch(observer, run) {
    const earlier = this.#observers;
    this.#observers = [...earlier, observer];
    try {
      return run();
    } finally {
      this.#observers = earlier;
    }
  }
  /** Sets the function that gets the id of each answered command. For walks, which have no observer. */
  watchReplies(onReply) {
    this.#onReply = onReply;
  }
  /** Adds an event to the queue that happens `inMs` from now. */
  plan(kind, node, inMs, payload) {
    return this.#enqueue(kind, node, this.nowMs + inMs, { payload });
  }
  // ---- Actions: each is one step ------------------------------------------------------------
  /** Delivers a message, which must be in the queue or have just been taken from it. */
  deliver(message, torn) {
    this.#beginStep(message.node);
    this.#recentInputs[this.#inputCount++ % RECENT_COUNT] = message;
    this.#inFlight.remove(message);
    this.#sender = message.from;
    const from = this.nodes[message.from];
    this.#options.recorder?.deliver(this, message, unlessChosenLater(torn));
    this.#observe(message.node, { kind: "deliver", from, message: message.payload });
    this.#run(message.node, "onMessage", torn, from, copyData(message.payload));
  }
  /** Loses a message. */
  drop(message) {
    this.#beginFault(-1);
    this.#inFlight.remove(message);
    this.#options.recorder?.drop(this, message);
  }
  /** Duplicates a message in the network, and returns the copy. */
  duplicate(message) {
    this.#beginFault(-1);
    this.#options.recorder?.duplicate(this, message);
    const { from, node, payload, causeStep } = message;
    return this.#enqueueMessage(from, node, copyData(payload), causeStep);
  }
  /** Fires a timer. */
  fire(timer, torn) {
    this.#beginStep(timer.node);
    this.#recentInputs[this.#inputCount++ % RECENT_COUNT] = timer;
    const state = this.states[timer.node];
    timer.isGone = true;
    state.timers.delete(timer.name);
    this.#options.recorder?.fire(this, timer, unlessChosenLater(torn));
    this.#observe(timer.node, { kind: "fire", timer: timer.name });
    this.#isIdle = true;
    this.#run(timer.node, "onTimer", torn, timer.name);
    if (this.#isIdle) this.idleSteps++;
  }
  /** Delivers a client's command to a node. */
  command(node, command, torn) {
    this.#beginStep(node);
    this.#options.recorder?.command(this, node, command, unlessChosenLater(torn));
    this.commands.push({ node: this.nodes[node], command, timeMs: this.nowMs });
    this.#observe(node, { kind: "command", command });
    this.#run(node, "onCommand", torn, copyData(command));
  }
  /** Crashes a node, which keeps only the data on its disk. */
  crash(node, losesUnsynced) {
    this.#beginStep(node);
    this.#options.recorder?.crash(this, node, losesUnsynced);
    this.#crash(node, losesUnsynced);
  }
  /**
   * Restarts a crashed node with the data on its disk. With `torn`, it crashes again after that
   * many effects of its constructor and `onStart`.
   */
  restart(node, torn) {
    this.#beginStep(node);
    this.#options.recorder?.changeNode(this, "restart", node);
    this.#startNode(node, true, torn);
  }
  /** Pauses a node: its messages and timers wait. */
  pause(node) {
    this.#beginFault(node);
    this.#options.recorder?.changeNode(this, "pause", node);
    this.states[node].isPaused = true;
  }
  resume(node) {
    this.#beginStep(node);
    this.#options.recorder?.changeNode(this, "resume", node);
    this.states[node].isPaused = false;
  }
  /** Cuts the one-way links from each node of `from` to each node of `to`. */
  cut(from, to) {
    this.#beginFault(-1);
    this.#options.recorder?.changeLinks(this, "cut", from, to);
    this.#setLinks(from, to, 1);
  }
  heal(from, to) {
    this.#beginStep(-1);
    this.#options.recorder?.changeLinks(this, "heal", from, to);
    this.#setLinks(from, to, 0);
  }
  /** Makes a node's clock jump. Its timers are not affected: they use a monotonic clock. */
  skew(node, byMs) {
    this.#beginFault(node);
    this.#options.recorder?.skew(this, node, byMs);
    this.#observe(node, { kind: "skew", byMs });
    this.states[node].clockOffsetMs += byMs;
  }
  /**
   * Ends all faults: heals every link and restarts every node. Then handles everything that is due
   * in order of time, for `forMs` of virtual time. No message is lost, but each still has a delay of
   * its own, so messages can overtake each other.
   */
  settle(forMs) {
    this.#beginStep(-1);
    this.#options.recorder?.settle(this, forMs);
    const untilMs = this.nowMs + forMs;
    if (this.currentCalm === void 0) this.#requeueHeldEvents();
    const { startStep = this.step, startMs = this.nowMs } = this.currentCalm ?? {};
    this.#moment.calm = new CalmPeriod(startStep, startMs, untilMs);
    this.#isFaultless = true;
    this.#observe(-1, { kind: "settle", forMs });
    this.queue.rebuild((pending) => pending.atMs = pending.dueMs);
    const mayContinue = this.limitSteps();
    this.isSettling = true;
    this.#cuts.fill(0);
    for (let node = 0; node < this.nodes.length; node++) {
      if (this.states[node].isPaused) this.resume(node);
      if (!this.isRunning(node)) this.restart(node);
    }
    while (!this.isOver) {
      const next = this.queue.peek();
      if (next === void 0 || next.atMs > untilMs || !mayContinue()) break;
      this.queue.pop();
      if (next.isGone) continue;
      this.advanceTo(next.atMs);
      this.#performEvent(next);
    }
    this.isSettling = false;
    if (!this.isOver) this.advanceTo(untilMs);
  }
  /**
   * Limits the next part of the run to `SETTLE_STEPS_MAX` steps. Call the returned function before
   * each step: when the limit is reached, it stops the run and returns false.
   */
  limitSteps() {
    const firstStep = this.step;
    const busyStepsBefore = this.step - this.idleSteps;
    const { settleStepsMax = Infinity } = this.#options;
    return () => {
      const busySteps = this.step - this.idleSteps - busyStepsBefore;
      if (busySteps >= settleStepsMax) return false;
      if (busySteps < BUSY_STEPS_MAX && this.step - firstStep < SETTLE_STEPS_MAX) return true;
      const thousands = Math.round((this.step - firstStep) / 1e3);
      this.#stop(`Your nodes used up a run's ${thousands} thousand steps.`);
      return false;
    };
  }
  /** Advances virtual time. Never moves it back. */
  advanceTo(timeMs) {
    if (timeMs > this.nowMs) this.nowMs = timeMs;
  }
  /** Ends the run, and notifies the monitors, unless it was stopped too early to judge. */
  finish() {
    if (!this.isOver) this.ending?.end(this);
    if (this.exception !== void 0 || this.cutOff !== void 0) return;
    this.#listeners.forEach(({ monitor }, index) => {
      if (this.violations[index] === void 0) this.#report(index, this.#finishMonitor(monitor));
    });
    this.#options.onFinish?.(this);
  }
  /** Returns a name that identifies a message in flight, even after the schedule has changed. */
  nameOf(message) {
    return {
      from: this.nodes[message.from],
      to: this.nodes[message.node],
      ordinal: message.ordinal,
      digest: digestOf(message)
    };
  }
  // ---- Internals ------------------------------------------------------------------------------
  /** Schedulers take events out of the queue to hold them back. A replay has them all in it. */
  #requeueHeldEvents() {
    const timers = this.states.flatMap(({ timers: timers2 }) => [...timers2.values()]);
    for (const event of [...this.#inFlight.list(), ...timers]) {
      if (!event.isQueued) this.queue.push(event);
    }
  }
  /** Ends the run at a limit. Returns the reason, with what the nodes were doing. */
  #stop(reason) {
    return this.cutOff = reason + describeInputs(this.#recentInputs, this.nodes);
  }
  /**
   * Calls a monitor's `finish`. An exception of the program counts as a violation of this monitor:
   * it is not part of the schedule, and would not happen without the monitor.
   */
  #finishMonitor(monitor) {
    try {
      return monitor.finish?.();
    } catch (error) {
      if (error instanceof UndecidedError) return void this.undecided.set(monitor, error.message);
      if (!(error instanceof GuestExceptionError)) throw error;
      const message = `The program threw when it was asked about what ${this.nodes.join(", ")} had done up to step ${this.step}: ${error.message}.`;
      return { message, steps: [this.step], nodes: this.nodes, position: error.position };
    }
  }
  #createState(id) {
    const random = new Random(this.#options.seed, `node ${id}`);
    const { clockStartMs, clockDrift } = this.faults;
    return {
      process: new Process(id, this.nodes, random),
      isPaused: false,
      lastStep: 0,
      restarts: 0,
      clockOffsetMs: clockStartMs > 0 ? this.random.between(0, clockStartMs) : 0,
      clockRate: clockDrift > 0 ? 1 + clockDrift * (2 * this.random.unit() - 1) : 1,
      timers: /* @__PURE__ */ new Map(),
      overdueMs: -Infinity,
      random,
      provided: void 0
    };
  }
  #startNode(node, restarted, torn) {
    const state = this.states[node];
    const { guest, spawn } = this.#options;
    const program = instantiateForNode(guest, state.process.context.random);
    state.process.isRunning = true;
    this.#startCount++;
    if (restarted) state.restarts++;
    this.#observe(node, { kind: "start", restarted });
    let thrown;
    let hasThrown = false;
    this.#setClock(state, node);
    guest.enter();
    try {
      state.process.node = spawn(state.process.context, program);
    } catch (error) {
      thrown = error;
      hasThrown = true;
    } finally {
      guest.leave();
    }
    state.provided = findProvidedCode(state.process.node);
    if (hasThrown) this.#recordException(node, "constructor", thrown);
    else this.#run(node, "onStart", torn);
  }
  #setClock(state, node) {
    state.process.environment.localNowMs = this.localNowMs(node);
  }
  /**
   * Runs a handler with the fuel meter on, and applies its effects, up to the crash if there is
   * one.
   */
  #run(index, handler, crashPoint, firstArgument, secondArgument) {
    const state = this.states[index];
    const { process } = state;
    const { guest, recorder } = this.#options;
    const node = process.node;
    let thrown;
    let hasThrown = false;
    this.#setClock(state, index);
    const partsBefore = countCopiedParts();
    guest.enter();
    try {
      if (handler === "onMessage") node.onMessage?.(firstArgument, secondArgument);
      else if (handler === "onTimer") node.onTimer?.(firstArgument);
      else if (handler === "onCommand") node.onCommand?.(firstArgument);
      else node.onStart?.();
    } catch (error) {
      thrown = error;
      hasThrown = true;
    } finally {
      guest.leave(thrown);
    }
    this.#copiedParts += countCopiedParts() - partsBefore;
    const torn = typeof crashPoint === "function" ? crashPoint(process.effects) : crashPoint;
    this.#applyEffects(index, state, torn);
    recorder?.afterHandler(this, index);
    if (hasThrown) this.#recordException(index, handler, thrown);
    else if (torn !== void 0) this.#crash(index, !this.faults.tornKeepsCache, true);
  }
  #recordException(node, handler, thrown) {
    const message = this.#options.guest.explain(thrown);
    const position = this.#options.guest.locate?.(thrown);
    this.#options.recorder?.threw(message);
    this.#observe(node, { kind: "threw", handler, message });
    const stepText = `step ${this.step}${this.step === 0 ? ", before anything else happened" : ""}`;
    this.exception ??= {
      message: `${this.#describeException(node, handler)} at ${stepText}: ${message}.`,
      steps: [this.step],
      nodes: [this.nodes[node]],
      position,
      exception: { node: this.nodes[node], text: message }
    };
  }
  /**
   * Describes an exception. Names the handler only if it is part of the learner's program: in some
   * exercises the engine calls other functions.
   */
  #describeException(node, handler) {
    const nodeName = this.nodes[node];
    if (handler === "constructor") return `${nodeName} could not start: the program threw`;
    const handlerPattern = new RegExp(handler.replace(/[A-Z]/, "_?$&"), "i");
    return handlerPattern.test(this.#options.guest.source) ? `${nodeName}'s ${handler} threw` : `${nodeName} threw`;
  }
  #applyEffects(node, state, torn) {
    const { process } = state;
    const effects = process.effects;
    const count = torn === void 0 ? effects.length : Math.min(torn, effects.length);
    const { recorder } = this.#options;
    for (let index = 0; index < count; index++) {
      const effect = effects[index];
      const { kind } = effect;
      if (kind !== "setTimer" && kind !== "clearTimer") this.#isIdle = false;
      let sent;
      if (kind === "send") {
        sent = this.#enqueueMessage(node, this.indexOf(effect.to), effect.message, this.step);
      } else if (kind === "setTimer") this.#setTimer(node, state, effect.name, effect.delayMs);
      else if (kind === "clearTimer") this.#clearTimer(state, effect.name);
      else if (kind === "reply") this.#onReply?.(effect.id);
      else process.applyToDisk(effect);
      recorder?.effect(this, effect, sent);
      this.#observe(node, effect);
    }
    if (torn !== void 0) recorder?.tear(this, effects.slice(count), torn);
    if (effects.length === 0) return;
    this.hasEffects = true;
    process.effects = [];
  }
  #enqueueMessage(from, to, payload, causeStep) {
    const link = this.faultsOn(from, to);
    const { random } = this;
    let delayMs = random.between(link.delayMs[0], link.delayMs[1]);
    if (!this.isSettling && random.chance(link.slow)) {
      delayMs += random.between(link.slowMs[0], link.slowMs[1]);
    }
    if (this.#inFlight.count >= IN_FLIGHT_MAX) {
      const reason = `Your nodes had over ${IN_FLIGHT_MAX / 1e3} thousand messages under way.`;
      throw new EndlessRunError("output", this.#stop(reason));
    }
    const ordinal = ++this.#ordinals[from * this.nodes.length + to];
    const message = this.#enqueue("message", to, this.nowMs + delayMs, {
      from,
      ordinal,
      payload,
      causeStep
    });
    this.#inFlight.add(message);
    return message;
  }
  #setTimer(node, state, name, delayMs) {
    const earlier = state.timers.get(name);
    if (earlier !== void 0) earlier.isGone = true;
    if (state.timers.size > 1) state.timers.delete(name);
    const atMs = this.nowMs + Math.ceil(delayMs / state.clockRate);
    this.#earliestDueMs[node] = Math.min(this.#earliestDueMs[node], atMs);
    state.timers.set(name, this.#enqueue("timer", node, atMs, { name, delayMs }));
  }
  #clearTimer(state, name) {
    const timer = state.timers.get(name);
    if (timer === void 0) return;
    timer.isGone = true;
    state.timers.delete(name);
  }
  #enqueue(kind, node, atMs, details) {
    const pending = {
      atMs,
      dueMs: atMs,
      order: this.#nextOrder++,
      kind,
      node,
      from: details.from ?? -1,
      ordinal: details.ordinal ?? 0,
      isReply: node === this.#sender,
      delayMs: details.delayMs ?? 0,
      name: details.name ?? "",
      payload: details.payload,
      digest: void 0,
      causeStep: details.causeStep ?? this.step,
      isGone: false,
      isQueued: false
    };
    this.queue.push(pending);
    return pending;
  }
  #crash(node, losesUnsynced, isTorn = false) {
    const state = this.states[node];
    for (const timer of state.timers.values()) timer.isGone = true;
    state.timers.clear();
    state.isPaused = false;
    this.#isFaultless = false;
    state.process.crash(losesUnsynced);
    this.#observe(node, { kind: "crash", losesUnsynced, isTorn });
  }
  #setLinks(from, to, value) {
    for (const source of from) {
      for (const target of to) {
        if (source !== target) this.#cuts[source * this.nodes.length + target] = value;
      }
    }
  }
  /** Performs a pending event as a network without faults would. */
  #performEvent(pending) {
    switch (pending.kind) {
      case "message":
        return this.deliver(pending);
      case "timer":
        return this.fire(pending);
      default:
    }
  }
  #beginFault(node) {
    this.#isFaultless = false;
    this.#beginStep(node);
  }
  #beginStep(node) {
    this.step++;
    this.#sender = -1;
    if (node < 0) return;
    const state = this.states[node];
    this.#options.recorder?.beginStep(this, state.lastStep);
    state.lastStep = this.step;
    if (this.#earliestDueMs[node] >= this.nowMs) return;
    let earliestMs = Infinity;
    for (const { dueMs } of state.timers.values()) earliestMs = Math.min(earliestMs, dueMs);
    this.#earliestDueMs[node] = earliestMs;
    if (earliestMs < this.nowMs) state.overdueMs = this.nowMs;
  }
  #observe(node, observation) {
    const listeners = this.#listeners;
    const observers = this.#observers;
    if (listeners.length === 0 && observers.length === 0) return;
    const moment = this.#moment;
    moment.node = node < 0 ? "" : this.nodes[node];
    moment.step = this.step;
    moment.timeMs = this.nowMs;
    moment.overdueMs = node < 0 ? -Infinity : this.states[node].overdueMs;
    for (let index = 0; index < observers.length; index++) {
      observers[index].observe(moment, observation);
    }
    const kind = kindOfObservation(observation);
    for (let index = 0; index < listeners.length; index++) {
      const { monitor, observe, kinds } = listeners[index];
      if ((kinds & kind) === 0) continue;
      const violation = observe.call(monitor, moment, observation);
      if (violation !== void 0) this.#report(index, violation);
    }
  }
  #report(index, violation) {
    if (violation === void 0) return;
    this.violations[index] = violation;
    this.#violationCount++;
    this.#listeners[index].kinds = 0;
    this.#options.onViolation?.(this.#listeners[index].monitor);
  }
};
function unlessChosenLater(torn) {
  return typeof torn === "function" ? void 0 : torn;
}
function createListener(monitor) {
  return { monitor, observe: monitor.observe, kinds: kindsOfMonitor(monitor) };
}
function listLinkFaults(faults, nodes) {
  if (Object.keys(faults.links).length === 0) return void 0;
  return nodes.flatMap((from) => nodes.map((to) => faultsOfLink(faults, from, to)));
}

// engine/schedulers/recovery_crashes.ts
var CRASH_CHANCE = 0.4;
var DISK_KINDS = ["save", "write", "sync"];
var LASTING_KINDS = [...DISK_KINDS, "send", "apply", "reply"];
function createRecoveryCrashes(seed) {
  let random;
  return (effects) => {
    const points = listRecoveryCrashPoints(effects);
    if (points.length === 0) return void 0;
    random ??= new Random(seed, "recovery");
    return random.chance(CRASH_CHANCE) ? random.pick(points) : void 0;
  };
}
function listRecoveryCrashPoints(effects) {
  if (!effects.some(({ kind }) => DISK_KINDS.includes(kind))) return [];
  return effects.flatMap(({ kind }, index) => LASTING_KINDS.includes(kind) ? [index] : []).slice(1);
}

// engine/schedulers/walk.ts
var IDLE_STEPS_PER_STEP = 4;
var EFFECTS_BEFORE_CRASH_MAX = 3;
function walk(world, options) {
  new Walk(world, options).run();
  world.finish();
}
var Walk = class {
  #world;
  #options;
  #random;
  #faults;
  /**
   * Probability of any fault in one step. A single draw for all of them keeps steps without faults
   * cheap.
   */
  #faultChance;
  #recoveryCrashes;
  constructor(world, options) {
    this.#world = world;
    this.#options = options;
    this.#random = new Random(options.seed, "walk");
    this.#faults = world.faults;
    const { crashRate, partitionRate, pauseRate, clockJumpRate } = world.faults;
    this.#faultChance = (crashRate + partitionRate + pauseRate + clockJumpRate) / 1e3;
    if (world.faults.torn > 0) this.#recoveryCrashes = createRecoveryCrashes(options.seed);
    for (const planned of options.commands ?? []) {
      if (!planned.isAfterHealing) this.#planCommand(planned);
    }
  }
  run() {
    const world = this.#world;
    const { stepsMax, forMs = Infinity, settleMs = 0 } = this.#options;
    const idleMax = IDLE_STEPS_PER_STEP * stepsMax;
    let { idleSteps } = world;
    while (!world.isOver && world.step - Math.min(world.idleSteps, idleMax) < stepsMax) {
      const wasIdle = world.idleSteps > idleSteps;
      idleSteps = world.idleSteps;
      if (!wasIdle && this.#random.chance(this.#faultChance)) this.#causeFault();
      const next = world.queue.peek();
      if (next === void 0 || next.atMs > forMs) break;
      world.queue.pop();
      if (next.isGone) continue;
      world.advanceTo(next.atMs);
      this.#processEvent(next);
    }
    if (settleMs > 0 && !world.isOver) this.#settle(settleMs);
  }
  /**
   * Ends all faults. For `settleMs` afterwards, everything that is due happens in order of time.
   * Clients' remaining commands arrive in between, as actions of their own.
   */
  #settle(settleMs) {
    const world = this.#world;
    const untilMs = world.nowMs + settleMs;
    for (const planned of this.#options.commands ?? []) {
      if (planned.isAfterHealing) this.#planCommand(planned);
    }
    const commands = world.queue.items.filter((item) => item.kind === "command" && !item.isGone && item.atMs <= untilMs).sort((one, other) => one.atMs - other.atMs || one.order - other.order);
    for (const pending of commands) {
      if (world.isOver) return;
      pending.isGone = true;
      world.settle(Math.max(0, pending.atMs - world.nowMs));
      const node = pending.node < 0 ? this.#random.between(0, world.nodes.length - 1) : pending.node;
      if (!world.isOver) world.command(node, pending.payload);
    }
    if (!world.isOver) world.settle(untilMs - world.nowMs);
  }
  #planCommand(planned) {
    const node = planned.node === void 0 ? -1 : this.#world.indexOf(planned.node);
    this.#world.plan("command", node, planned.atMs, planned.command);
  }
  #processEvent(pending) {
    switch (pending.kind) {
      case "message":
        return this.#processMessage(pending);
      case "timer":
        if (this.#world.states[pending.node].isPaused) this.#postpone(pending);
        else this.#runHandler(pending.node, (torn) => this.#world.fire(pending, torn));
        return;
      case "command":
        return this.#processCommand(pending);
      case "restart":
        if (!this.#world.isRunning(pending.node)) this.#restart(pending.node);
        return;
      case "resume":
        if (this.#world.states[pending.node].isPaused) this.#world.resume(pending.node);
        return;
      case "heal": {
        const { from, to } = pending.payload;
        return this.#world.heal(from, to);
      }
    }
  }
  #processMessage(message) {
    const world = this.#world;
    const link = world.faultsOn(message.from, message.node);
    if (world.isCut(message.from, message.node)) {
      if (this.#random.chance(this.#faults.held)) this.#postpone(message);
      else world.drop(message);
    } else if (!world.isRunning(message.node) || this.#random.chance(link.loss)) {
      world.drop(message);
    } else if (world.states[message.node].isPaused) this.#postpone(message);
    else {
      if (this.#random.chance(link.duplication)) world.duplicate(message);
      this.#runHandler(message.node, (torn) => world.deliver(message, torn));
    }
  }
  #processCommand(pending) {
    const world = this.#world;
    let node = pending.node;
    if (node < 0) {
      const running = world.nodes.map((_, index) => index).filter((index) => this.#canAct(index));
      if (running.length === 0) return this.#postpone(pending);
      node = this.#random.pick(running);
    }
    if (!this.#canAct(node)) return this.#postpone(pending);
    this.#runHandler(node, (torn) => world.command(node, pending.payload, torn));
  }
  #canAct(node) {
    return this.#world.isRunning(node) && !this.#world.states[node].isPaused;
  }
  /** Puts an item back into the queue, to try again a little later. */
  #postpone(pending) {
    pending.atMs = this.#world.nowMs + this.#random.between(5, 50);
    this.#world.queue.push(pending);
  }
  /** Runs a handler, sometimes with a crash between two of its effects. */
  #runHandler(node, handle) {
    const { crashRate, torn } = this.#faults;
    if (!this.#random.chance(crashRate * torn / 1e3) || this.#isDownMaxReached()) {
      return handle();
    }
    handle(this.#random.between(0, EFFECTS_BEFORE_CRASH_MAX));
    this.#planRestart(node);
  }
  #restart(node) {
    this.#world.restart(node, this.#recoveryCrashes);
    if (!this.#world.isRunning(node)) this.#planRestart(node);
  }
  #planRestart(node) {
    this.#world.plan("restart", node, this.#random.between(...this.#faults.downMs));
  }
  #causeFault() {
    const { crashRate, partitionRate, pauseRate, clockJumpRate } = this.#faults;
    const total = crashRate + partitionRate + pauseRate + clockJumpRate;
    let point = this.#random.unit() * total;
    if ((point -= crashRate) < 0) this.#crash();
    else if ((point -= partitionRate) < 0) this.#partition();
    else if ((point -= pauseRate) < 0) this.#pause();
    else this.#jumpClock();
  }
  #crash() {
    const node = this.#pickRunning();
    if (node === void 0 || this.#isDownMaxReached()) return;
    this.#world.crash(node, this.#random.chance(this.#faults.powerFailure));
    this.#planRestart(node);
  }
  #pause() {
    const node = this.#pickRunning();
    if (node === void 0) return;
    this.#world.pause(node);
    this.#world.plan("resume", node, this.#random.between(...this.#faults.pauseMs));
  }
  #jumpClock() {
    const node = this.#pickRunning();
    if (node === void 0) return;
    this.#world.skew(node, this.#random.between(...this.#faults.clockJumpMs));
  }
  #partition() {
    const world = this.#world;
    const random = this.#random;
    const shuffled = random.shuffle(world.nodes.map((_, index) => index));
    if (shuffled.length < 2) return;
    const isPartial = random.chance(this.#faults.partial);
    const size = isPartial ? 1 : random.between(1, shuffled.length - 1);
    const side = shuffled.slice(0, size);
    const otherSide = isPartial ? [shuffled[1]] : shuffled.slice(size);
    const healAfterMs = random.between(...this.#faults.partitionMs);
    world.cut(side, otherSide);
    world.plan("heal", 0, healAfterMs, { from: side, to: otherSide });
    if (random.chance(this.#faults.oneWay)) return;
    world.cut(otherSide, side);
    world.plan("heal", 0, healAfterMs, { from: otherSide, to: side });
  }
  #pickRunning() {
    const running = this.#world.nodes.map((_, index) => index).filter(
      (index) => this.#canAct(index)
    );
    return running.length === 0 ? void 0 : this.#random.pick(running);
  }
  #isDownMaxReached() {
    const down = this.#world.states.filter((state) => !state.process.isRunning).length;
    return down >= this.#faults.downMax;
  }
};

// engine/schedulers/run_scenario.ts
function walkScenario(options) {
  const { scenario, seed } = options;
  const world = createWorld(options);
  if (scenario.walk !== void 0) {
    scenario.walk(world, new Random(seed, "walk"));
    world.finish();
    return addRunToStats(options, world);
  }
  walk(world, {
    seed,
    stepsMax: scenario.stepsMax,
    forMs: scenario.forMs,
    settleMs: scenario.settleMs,
    commands: scenario.commands?.(new Random(seed, "commands"))
  });
  return addRunToStats(options, world);
}
function recordWalk(options) {
  const recorder = new Recorder(options.runContext.guest, options);
  const world = walkScenario({ ...options, recorder });
  const { slug } = options.runContext;
  return { schedule: recorder.schedule, trace: recorder.trace(slug, options.seed, world) };
}
function replayScenario(options) {
  const recorder = new Recorder(options.runContext.guest, options);
  const monitors = options.monitor === void 0 ? [] : [options.monitor];
  const world = createWorld({ ...options, monitors, recorder });
  replay(world, options.schedule);
  addRunToStats(options, world);
  return {
    schedule: recorder.schedule,
    steps: recorder.steps,
    events: recorder.events,
    violation: world.violations[0],
    exception: world.exception,
    world
  };
}
function createWorld(options) {
  const { runContext: { guest }, scenario: { nodes, spawn, faults }, seed, monitors } = options;
  const { recorder = options.runContext.createRecorder?.(seed), observer, settleStepsMax } = options;
  return new World({
    nodes,
    spawn,
    faults,
    guest,
    seed,
    monitors,
    recorder,
    observer,
    settleStepsMax,
    onViolation: options.runContext.onViolation,
    onFinish: options.runContext.onFinish,
    ending: options.runContext.ending?.createForRun?.(seed)
  });
}
function addRunToStats(options, world) {
  options.runContext.stats.schedules++;
  options.runContext.stats.events += world.step;
  return world;
}

// node_modules/fflate/esm/browser.js
var u8 = Uint8Array;
var u16 = Uint16Array;
var i32 = Int32Array;
var fleb = new u8([
  0,
  0,
  0,
  0,
  0,
  0,
  0,
  0,
  1,
  1,
  1,
  1,
  2,
  2,
  2,
  2,
  3,
  3,
  3,
  3,
  4,
  4,
  4,
  4,
  5,
  5,
  5,
  5,
  0,
  /* unused */
  0,
  0,
  /* impossible */
  0
]);
var fdeb = new u8([
  0,
  0,
  0,
  0,
  1,
  1,
  2,
  2,
  3,
  3,
  4,
  4,
  5,
  5,
  6,
  6,
  7,
  7,
  8,
  8,
  9,
  9,
  10,
  10,
  11,
  11,
  12,
  12,
  13,
  13,
  /* unused */
  0,
  0
]);
var clim = new u8([16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15]);
var freb = function(eb, start) {
  var b = new u16(31);
  for (var i2 = 0; i2 < 31; ++i2) {
    b[i2] = start += 1 << eb[i2 - 1];
  }
  var r = new i32(b[30]);
  for (var i2 = 1; i2 < 30; ++i2) {
    for (var j = b[i2]; j < b[i2 + 1]; ++j) {
      r[j] = j - b[i2] << 5 | i2;
    }
  }
  return { b, r };
};
var _a = freb(fleb, 2);
var fl = _a.b;
var revfl = _a.r;
fl[28] = 258, revfl[258] = 28;
var _b = freb(fdeb, 0);
var fd = _b.b;
var revfd = _b.r;
var rev = new u16(32768);
for (i = 0; i < 32768; ++i) {
  x = (i & 43690) >> 1 | (i & 21845) << 1;
  x = (x & 52428) >> 2 | (x & 13107) << 2;
  x = (x & 61680) >> 4 | (x & 3855) << 4;
  rev[i] = ((x & 65280) >> 8 | (x & 255) << 8) >> 1;
}
var x;
var i;
var hMap = (function(cd, mb, r) {
  var s = cd.length;
  var i2 = 0;
  var l = new u16(mb);
  for (; i2 < s; ++i2) {
    if (cd[i2])
      ++l[cd[i2] - 1];
  }
  var le = new u16(mb);
  for (i2 = 1; i2 < mb; ++i2) {
    le[i2] = le[i2 - 1] + l[i2 - 1] << 1;
  }
  var co;
  if (r) {
    co = new u16(1 << mb);
    var rvb = 15 - mb;
    for (i2 = 0; i2 < s; ++i2) {
      if (cd[i2]) {
        var sv = i2 << 4 | cd[i2];
        var r_1 = mb - cd[i2];
        var v = le[cd[i2] - 1]++ << r_1;
        for (var m = v | (1 << r_1) - 1; v <= m; ++v) {
          co[rev[v] >> rvb] = sv;
        }
      }
    }
  } else {
    co = new u16(s);
    for (i2 = 0; i2 < s; ++i2) {
      if (cd[i2]) {
        co[i2] = rev[le[cd[i2] - 1]++] >> 15 - cd[i2];
      }
    }
  }
  return co;
});
var flt = new u8(288);
for (i = 0; i < 144; ++i)
  flt[i] = 8;
var i;
for (i = 144; i < 256; ++i)
  flt[i] = 9;
var i;
for (i = 256; i < 280; ++i)
  flt[i] = 7;
var i;
for (i = 280; i < 288; ++i)
  flt[i] = 8;
var i;
var fdt = new u8(32);
for (i = 0; i < 32; ++i)
  fdt[i] = 5;
var i;
var flm = /* @__PURE__ */ hMap(flt, 9, 0);
var fdm = /* @__PURE__ */ hMap(fdt, 5, 0);
var shft = function(p) {
  return (p + 7) / 8 | 0;
};
var slc = function(v, s, e) {
  if (s == null || s < 0)
    s = 0;
  if (e == null || e > v.length)
    e = v.length;
  return new u8(v.subarray(s, e));
};
var wbits = function(d, p, v) {
  v <<= p & 7;
  var o = p / 8 | 0;
  d[o] |= v;
  d[o + 1] |= v >> 8;
};
var wbits16 = function(d, p, v) {
  v <<= p & 7;
  var o = p / 8 | 0;
  d[o] |= v;
  d[o + 1] |= v >> 8;
  d[o + 2] |= v >> 16;
};
var hTree = function(d, mb) {
  var t = [];
  for (var i2 = 0; i2 < d.length; ++i2) {
    if (d[i2])
      t.push({ s: i2, f: d[i2] });
  }
  var s = t.length;
  var t2 = t.slice();
  if (s <= 1) {
    var c = s && t[0].s;
    var v = new u8(c + 1);
    v[c] = 1;
    return { t: v, l: 1 };
  }
  t.sort(function(a, b) {
    return a.f - b.f;
  });
  t.push({ s: -1, f: 25001 });
  var l = t[0], r = t[1], i0 = 0, i1 = 1, i22 = 2;
  t[0] = { s: -1, f: l.f + r.f, l, r };
  while (i1 != s - 1) {
    l = t[t[i0].f < t[i22].f ? i0++ : i22++];
    r = t[i0 != i1 && t[i0].f < t[i22].f ? i0++ : i22++];
    t[i1++] = { s: -1, f: l.f + r.f, l, r };
  }
  var maxSym = t2[0].s;
  for (var i2 = 1; i2 < s; ++i2) {
    if (t2[i2].s > maxSym)
      maxSym = t2[i2].s;
  }
  var tr = new u16(maxSym + 1);
  var mbt = ln(t[i1 - 1], tr, 0);
  if (mbt > mb) {
    var i2 = 0, dt = 0;
    var lft = mbt - mb, cst = 1 << lft;
    t2.sort(function(a, b) {
      return tr[b.s] - tr[a.s] || a.f - b.f;
    });
    for (; i2 < s; ++i2) {
      var i2_1 = t2[i2].s;
      if (tr[i2_1] > mb) {
        dt += cst - (1 << mbt - tr[i2_1]);
        tr[i2_1] = mb;
      } else
        break;
    }
    dt >>= lft;
    while (dt > 0) {
      var i2_2 = t2[i2].s;
      if (tr[i2_2] < mb)
        dt -= 1 << mb - tr[i2_2]++ - 1;
      else
        ++i2;
    }
    for (; i2 >= 0 && dt; --i2) {
      var i2_3 = t2[i2].s;
      if (tr[i2_3] == mb) {
        --tr[i2_3];
        ++dt;
      }
    }
    mbt = mb;
  }
  return { t: new u8(tr), l: mbt };
};
var ln = function(n, l, d) {
  return n.s == -1 ? Math.max(ln(n.l, l, d + 1), ln(n.r, l, d + 1)) : l[n.s] = d;
};
var lc = function(c) {
  var s = c.length;
  while (s && !c[--s])
    ;
  var cl = new u16(++s);
  var cli = 0, cln = c[0], cls = 1;
  var w = function(v) {
    cl[cli++] = v;
  };
  for (var i2 = 1; i2 <= s; ++i2) {
    if (c[i2] == cln && i2 != s)
      ++cls;
    else {
      if (!cln && cls > 2) {
        for (; cls > 138; cls -= 138)
          w(32754);
        if (cls > 2) {
          w(cls > 10 ? cls - 11 << 5 | 28690 : cls - 3 << 5 | 12305);
          cls = 0;
        }
      } else if (cls > 3) {
        w(cln), --cls;
        for (; cls > 6; cls -= 6)
          w(8304);
        if (cls > 2)
          w(cls - 3 << 5 | 8208), cls = 0;
      }
      while (cls--)
        w(cln);
      cls = 1;
      cln = c[i2];
    }
  }
  return { c: cl.subarray(0, cli), n: s };
};
var clen = function(cf, cl) {
  var l = 0;
  for (var i2 = 0; i2 < cl.length; ++i2)
    l += cf[i2] * cl[i2];
  return l;
};
var wfblk = function(out, pos, dat) {
  var s = dat.length;
  var o = shft(pos + 2);
  out[o] = s;
  out[o + 1] = s >> 8;
  out[o + 2] = out[o] ^ 255;
  out[o + 3] = out[o + 1] ^ 255;
  for (var i2 = 0; i2 < s; ++i2)
    out[o + i2 + 4] = dat[i2];
  return (o + 4 + s) * 8;
};
var wblk = function(dat, out, final, syms, lf, df, eb, li, bs, bl, p) {
  wbits(out, p++, final);
  ++lf[256];
  var _a2 = hTree(lf, 15), dlt = _a2.t, mlb = _a2.l;
  var _b2 = hTree(df, 15), ddt = _b2.t, mdb = _b2.l;
  var _c = lc(dlt), lclt = _c.c, nlc = _c.n;
  var _d = lc(ddt), lcdt = _d.c, ndc = _d.n;
  var lcfreq = new u16(19);
  for (var i2 = 0; i2 < lclt.length; ++i2)
    ++lcfreq[lclt[i2] & 31];
  for (var i2 = 0; i2 < lcdt.length; ++i2)
    ++lcfreq[lcdt[i2] & 31];
  var _e = hTree(lcfreq, 7), lct = _e.t, mlcb = _e.l;
  var nlcc = 19;
  for (; nlcc > 4 && !lct[clim[nlcc - 1]]; --nlcc)
    ;
  var flen = bl + 5 << 3;
  var ftlen = clen(lf, flt) + clen(df, fdt) + eb;
  var dtlen = clen(lf, dlt) + clen(df, ddt) + eb + 14 + 3 * nlcc + clen(lcfreq, lct) + 2 * lcfreq[16] + 3 * lcfreq[17] + 7 * lcfreq[18];
  if (bs >= 0 && flen <= ftlen && flen <= dtlen)
    return wfblk(out, p, dat.subarray(bs, bs + bl));
  var lm, ll, dm, dl;
  wbits(out, p, 1 + (dtlen < ftlen)), p += 2;
  if (dtlen < ftlen) {
    lm = hMap(dlt, mlb, 0), ll = dlt, dm = hMap(ddt, mdb, 0), dl = ddt;
    var llm = hMap(lct, mlcb, 0);
    wbits(out, p, nlc - 257);
    wbits(out, p + 5, ndc - 1);
    wbits(out, p + 10, nlcc - 4);
    p += 14;
    for (var i2 = 0; i2 < nlcc; ++i2)
      wbits(out, p + 3 * i2, lct[clim[i2]]);
    p += 3 * nlcc;
    var lcts = [lclt, lcdt];
    for (var it = 0; it < 2; ++it) {
      var clct = lcts[it];
      for (var i2 = 0; i2 < clct.length; ++i2) {
        var len = clct[i2] & 31;
        wbits(out, p, llm[len]), p += lct[len];
        if (len > 15)
          wbits(out, p, clct[i2] >> 5 & 127), p += clct[i2] >> 12;
      }
    }
  } else {
    lm = flm, ll = flt, dm = fdm, dl = fdt;
  }
  for (var i2 = 0; i2 < li; ++i2) {
    var sym = syms[i2];
    if (sym > 255) {
      var len = sym >> 18 & 31;
      wbits16(out, p, lm[len + 257]), p += ll[len + 257];
      if (len > 7)
        wbits(out, p, sym >> 23 & 31), p += fleb[len];
      var dst = sym & 31;
      wbits16(out, p, dm[dst]), p += dl[dst];
      if (dst > 3)
        wbits16(out, p, sym >> 5 & 8191), p += fdeb[dst];
    } else {
      wbits16(out, p, lm[sym]), p += ll[sym];
    }
  }
  wbits16(out, p, lm[256]);
  return p + ll[256];
};
var deo = /* @__PURE__ */ new i32([65540, 131080, 131088, 131104, 262176, 1048704, 1048832, 2114560, 2117632]);
var et = /* @__PURE__ */ new u8(0);
var dflt = function(dat, lvl, plvl, pre, post, st) {
  var s = st.z == null ? dat.length : st.z;
  var o = new u8(pre + s + 5 * (1 + Math.ceil(s / 7e3)) + post);
  var w = o.subarray(pre, o.length - post);
  var lst = st.l;
  var pos = (st.r || 0) & 7, wi = st.w || 0;
  if (lvl) {
    if (pos)
      w[0] = st.r >> 3;
    var opt = deo[lvl - 1];
    var n = opt >> 13, c = opt & 8191;
    var msk_1 = (1 << plvl) - 1;
    var prev = st.p || new u16(32768), head = st.h || new u16(msk_1 + 1);
    var bs1_1 = Math.ceil(plvl / 3), bs2_1 = 2 * bs1_1;
    var hsh = function(i3) {
      return (dat[i3] ^ dat[i3 + 1] << bs1_1 ^ dat[i3 + 2] << bs2_1) & msk_1;
    };
    var syms = new i32(25e3);
    var lf = new u16(288), df = new u16(32);
    var lc_1 = 0, eb = 0, i2 = st.i || 0, li = 0, bs = wi;
    for (; i2 + 2 < s; ++i2) {
      var hv = hsh(i2);
      var imod = i2 & 32767, pimod = head[hv];
      prev[imod] = pimod;
      head[hv] = imod;
      if (wi <= i2) {
        var rem = s - i2;
        if ((lc_1 > 7e3 || li > 24576) && (rem > 423 || !lst)) {
          pos = wblk(dat, w, 0, syms, lf, df, eb, li, bs, i2 - bs, pos);
          li = lc_1 = eb = 0, bs = i2;
          for (var j = 0; j < 286; ++j)
            lf[j] = 0;
          for (var j = 0; j < 30; ++j)
            df[j] = 0;
        }
        var l = 2, d = 0, ch_1 = c, dif = imod - pimod & 32767;
        if (rem > 2 && hv == hsh(i2 - dif)) {
          var maxn = Math.min(n, rem) - 1;
          var maxd = Math.min(32767, i2);
          var ml = Math.min(258, rem);
          while (dif <= maxd && --ch_1 && imod != pimod) {
            if (dat[i2 + l] == dat[i2 + l - dif]) {
              var nl = 0;
              for (; nl < ml && dat[i2 + nl] == dat[i2 + nl - dif]; ++nl)
                ;
              if (nl > l) {
                l = nl, d = dif;
                if (nl > maxn)
                  break;
                var mmd = Math.min(dif, nl - 2);
                var md = 0;
                for (var j = 0; j < mmd; ++j) {
                  var ti = i2 - dif + j & 32767;
                  var pti = prev[ti];
                  var cd = ti - pti & 32767;
                  if (cd > md)
                    md = cd, pimod = ti;
                }
              }
            }
            imod = pimod, pimod = prev[imod];
            dif += imod - pimod & 32767;
          }
        }
        if (d) {
          syms[li++] = 268435456 | revfl[l] << 18 | revfd[d];
          var lin = revfl[l] & 31, din = revfd[d] & 31;
          eb += fleb[lin] + fdeb[din];
          ++lf[257 + lin];
          ++df[din];
          wi = i2 + l;
          ++lc_1;
        } else {
          syms[li++] = dat[i2];
          ++lf[dat[i2]];
        }
      }
    }
    for (i2 = Math.max(i2, wi); i2 < s; ++i2) {
      syms[li++] = dat[i2];
      ++lf[dat[i2]];
    }
    pos = wblk(dat, w, lst, syms, lf, df, eb, li, bs, i2 - bs, pos);
    if (!lst) {
      st.r = pos & 7 | w[pos / 8 | 0] << 3;
      pos -= 7;
      st.h = head, st.p = prev, st.i = i2;
    }
  } else {
    var z = Math.max(s, wi + lst);
    for (var i2 = wi; i2 < z; i2 += 65535) {
      var e = i2 + 65535;
      if (e >= s) {
        w[pos / 8 | 0] = lst;
        e = s;
      }
      pos = wfblk(w, pos + 1, dat.subarray(i2, e));
    }
    st.i = s;
  }
  return slc(o, 0, pre + shft(pos) + post);
};
var dopt = function(dat, opt, pre, post, st) {
  if (!st) {
    st = { l: 1 };
    if (opt.dictionary) {
      var dict = opt.dictionary.subarray(-32768);
      var newDat = new u8(dict.length + dat.length);
      newDat.set(dict);
      newDat.set(dat, dict.length);
      dat = newDat;
      st.w = dict.length;
    }
  }
  return dflt(dat, opt.level == null ? 6 : opt.level, opt.mem == null ? st.l ? Math.ceil(Math.max(8, Math.min(13, Math.log(dat.length))) * 1.5) : 20 : 12 + opt.mem, pre, post, st);
};
function deflateSync(data, opts) {
  return dopt(data, opts || {}, 0, 0);
}
var td = typeof TextDecoder != "undefined" && /* @__PURE__ */ new TextDecoder();
var tds = 0;
try {
  td.decode(et, { stream: true });
  tds = 1;
} catch (e) {
}

// engine/counterexamples/events_shown.ts
var EVENTS_SHOWN = 30;
var EVENTS_MAX = 5e3;
var SHARED_RUN_BYTES_MAX = 2e6;

// engine/counterexamples/split_sentence.ts
var PHRASE = /(\(?\b(?:step \d+|steps \d+(?:(?:, | and | to )\d+)*)\b[).,:;]*|[\w-]+)/i;
var STEP = /(\(?)((?:steps? )?(\d+))([).,:;]*)/gi;
function splitViolation(violation, cluster) {
  const { message, steps, otherSteps = [], nodes } = violation;
  if (nodes === void 0) return splitPlainSentence(message, cluster);
  return splitText(message, nodes, (step) => steps.includes(step) || otherSteps.includes(step));
}
function splitPlainSentence(text, cluster = []) {
  return splitText(text, cluster, () => true);
}
function listNamedSteps(sentence) {
  return [...new Set(sentence.flatMap((part) => isStepPart(part) ? part.step : []))];
}
function listNamedNodes(sentence) {
  return [
    ...new Set(
      sentence.flatMap((part) => typeof part === "string" || isStepPart(part) ? [] : part.node)
    )
  ];
}
function joinSentence(sentence) {
  return sentence.map((part) => {
    if (typeof part === "string") return part;
    return isStepPart(part) ? `${part.before ?? ""}${part.text}${part.after ?? ""}` : part.node;
  }).join("");
}
function isStepPart(part) {
  return typeof part !== "string" && "step" in part;
}
function splitText(text, nodes, isListed) {
  const sentence = [];
  let isQuoted = false;
  for (const [index, phrase] of text.split(PHRASE).entries()) {
    if (index % 2 === 0) {
      if (phrase.split('"').length % 2 === 0) isQuoted = !isQuoted;
      appendText(sentence, phrase);
    } else if (phrase.includes(" ")) appendSteps(sentence, phrase, isListed);
    else if (nodes.includes(phrase)) sentence.push({ node: phrase, ...isQuoted && { isQuoted } });
    else appendText(sentence, phrase);
  }
  return sentence;
}
function appendSteps(sentence, phrase, isListed) {
  let end = 0;
  for (const match of phrase.matchAll(STEP)) {
    const [whole, before, text, digits, after] = match;
    const step = Number(digits);
    if (!Number.isSafeInteger(step) || !isListed(step)) continue;
    appendText(sentence, phrase.slice(end, match.index));
    sentence.push({ step, text, ...before && { before }, ...after && { after } });
    end = match.index + whole.length;
  }
  appendText(sentence, phrase.slice(end));
}
function appendText(sentence, text) {
  const last = sentence.at(-1);
  if (typeof last === "string") sentence[sentence.length - 1] = last + text;
  else if (text !== "") sentence.push(text);
}

// engine/counterexamples/kept_steps.ts
var LONG_MS_MIN = 1e3;
var LATE_STEPS_MIN = 30;
var SIMILAR_FAULTS_MAX = 3;
function listExplainedSteps(run, message = "") {
  const { culprit, stall, firstNaN } = run;
  const { namedSteps = listNamedSteps(splitPlainSentence(message)) } = run;
  const lossSteps = stall?.losses?.flatMap(({ sentStep, lostStep }) => [sentStep, lostStep]) ?? [];
  const otherSteps = [firstNaN?.step, stall?.requestStep].filter((step) => step !== void 0);
  return [.../* @__PURE__ */ new Set([culprit, ...namedSteps, ...lossSteps, ...otherSteps])];
}
function listKeptSteps(run, message = "") {
  const { culprit, doomedFrom = culprit } = run;
  return /* @__PURE__ */ new Set([...listExplainedSteps(run, message), doomedFrom, ...listUnusualSteps(run)]);
}
function listUnusualSteps(run) {
  const { events } = run.trace;
  const lateSteps = findLateMessages(events);
  const faults = events.filter(
    ({ kind, step }) => kind === "drop" || kind === "duplicate" || lateSteps.has(step)
  );
  return [
    ...[...Map.groupBy(faults, describeSort).values()].flatMap((group) => group.length > SIMILAR_FAULTS_MAX ? [group[0], group.at(-1)] : group),
    ...listLastChange(run)
  ].map(({ step }) => step);
}
function listLastChange({ trace: { events, provided = {} }, culprit }) {
  const isOwn = (node) => runsProgram(provided[node ?? ""]);
  const command = events.slice(0, culprit).findLast(({ kind, node }) => kind === "command" && !isOwn(node));
  if (command === void 0) return [];
  const deliveries = events.slice(command.step, culprit).filter(
    ({ kind, node, from }) => kind === "deliver" && node !== from && isOwn(node) && isOwn(from)
  );
  const groups = [...Map.groupBy(deliveries, describeSort).values()];
  return [command, ...new Set(groups.flatMap((group) => [group[0], group.at(-1)]))];
}
function describeSort({ kind, payload }) {
  return `${kind} ${findType(payload)}`;
}
function findLateMessages(events) {
  const sends = /* @__PURE__ */ new Map();
  const newestStepByLink = /* @__PURE__ */ new Map();
  const lateSteps = /* @__PURE__ */ new Map();
  for (const event of events) {
    const { kind, step, timeMs, message, causes, effects } = event;
    for (const effect of effects) if (effect.kind === "send") sends.set(effect.message, event);
    if (kind !== "deliver") continue;
    const send = sends.get(message) ?? causes.map((cause) => events[cause - 1]).findLast((cause) => cause?.node === event.from);
    if (send === void 0) continue;
    const newestStep = newestStepByLink.get(readLink(event)) ?? 0;
    newestStepByLink.set(readLink(event), Math.max(newestStep, send.step));
    const isOvertaken = newestStep > send.step && step - send.step >= LATE_STEPS_MIN;
    if (isOvertaken || timeMs - send.timeMs >= LONG_MS_MIN) lateSteps.set(step, send.step);
  }
  return lateSteps;
}
function formatDuration(ms) {
  return ms < 1e3 ? `${Math.round(ms)} ms` : `${Math.round(ms / 100) / 10} s`;
}
function readLink({ message }) {
  return String(message).replace(/#.*/, "");
}

// engine/counterexamples/fold_events.ts
var FOLD_LENGTH_MIN = 4;
var ROUND_LENGTH_MAX = 24;
var LEFTOVERS_MAX = 2;
var LEAD_UP_LENGTH = 3;
var FOLDABLE_KINDS = [
  "deliver",
  "fire",
  "command",
  "settle",
  "drop",
  "duplicate"
];
function foldEvents(run, message = "") {
  const { trace: { events }, culprit, stall } = run;
  const keptSteps = listKeptSteps(run, message);
  const ending = stall && foldEnding(events, keptSteps, stall);
  if (ending === void 0) return foldLongRun(events, keptSteps, culprit);
  return [...foldLongRun(events.slice(0, -ending.events.length), keptSteps, culprit), ending];
}
function countRows(run, message) {
  const addedCount = 2 * listUnusualSteps(run).length;
  const { length } = foldEvents(run, message);
  return length <= EVENTS_SHOWN ? length : Math.max(EVENTS_SHOWN, length - addedCount);
}
function foldLongRun(events, keptSteps, culprit) {
  if (events.length <= EVENTS_SHOWN) return [...events];
  const rows = foldRepeats(events, keptSteps);
  const leadUp = Array.from({ length: LEAD_UP_LENGTH }, (_, index) => culprit - 1 - index);
  const keySteps = /* @__PURE__ */ new Set([...keptSteps, ...leadUp]);
  const isKey = (event) => keySteps.has(event.step) || !isFoldable(event);
  return foldStretches(events, rows, isKey);
}
function foldEnding(events, keptSteps, { lastStep }) {
  const keys = events.map(createEventKey);
  const start = 1 + events.findLastIndex(
    (event, index) => keptSteps.has(event.step) || !isFoldable(event) || event.kind in FAULT_NAMES || keys.indexOf(keys[index]) === index
  );
  if (events.length - start < 2) return void 0;
  const fold = createFold(events, { start, end: events.length });
  return lastStep > events.length ? { ...fold, summary: `more like those above. The run goes on until step ${lastStep}` } : fold;
}
function foldRepeats(events, keptSteps) {
  const keys = events.map(createEventKey);
  const seenKeys = /* @__PURE__ */ new Set();
  const rows = [];
  let nextIndex = 0;
  let start = 0;
  for (let end = 0; end <= events.length; end++) {
    const event = events[end];
    if (event && seenKeys.has(keys[end]) && isFoldable(event) && !keptSteps.has(event.step)) {
      continue;
    }
    const span = findRounds(keys, { start, end }, nextIndex) ?? findWait(keys, { start, end });
    if (span !== void 0) {
      rows.push(...events.slice(nextIndex, span.start), createFold(events, span));
      nextIndex = span.end;
    }
    seenKeys.add(keys[end]);
    start = end + 1;
  }
  return rows.concat(events.slice(nextIndex));
}
function foldStretches(events, rows, shouldKeep) {
  const seenSorts = /* @__PURE__ */ new Set();
  const stretches = [[]];
  for (const row of rows) {
    const isFamiliar = row.kind === "fold" || seenSorts.has(findSort(row)) && !shouldKeep(row);
    if (isFamiliar) stretches.at(-1).push(row);
    else stretches.push([row], []);
    if (row.kind !== "fold") seenSorts.add(findSort(row));
  }
  let rowCount = rows.length;
  for (const stretch of stretches.toSorted((one, other) => other.length - one.length)) {
    if (rowCount <= EVENTS_SHOWN || stretch.length < 2) break;
    rowCount -= stretch.length - 1;
    const folded = stretch.splice(0).flatMap((row) => row.kind === "fold" ? row.events : [row]);
    stretch.push(createFold(events, { start: folded[0].step - 1, end: folded.at(-1).step }));
  }
  return stretches.flat();
}
function isFoldable({ kind, torn, threw }) {
  return FOLDABLE_KINDS.includes(kind) && !torn && threw === void 0;
}
function findRounds(keys, span, shownFrom) {
  for (let roundLength = 1; roundLength <= ROUND_LENGTH_MAX; roundLength++) {
    const firstStart = Math.max(span.start, shownFrom + roundLength);
    for (let start = firstStart; start <= span.start + LEFTOVERS_MAX; start++) {
      let end = start;
      while (end < span.end && keys[end] === keys[end - roundLength]) end++;
      end -= (end - start) % roundLength;
      const isLongEnough = end - start >= Math.max(FOLD_LENGTH_MIN, 2 * roundLength);
      if (isLongEnough && span.end - span.start - (end - start) <= LEFTOVERS_MAX) {
        return { start, end, roundLength };
      }
    }
  }
}
function findWait(keys, span) {
  const keyCount = new Set(keys.slice(span.start, span.end)).size;
  return span.end - span.start >= Math.max(FOLD_LENGTH_MIN, 2 * keyCount) ? span : void 0;
}
function createEventKey(event) {
  const link = String(event.message).replace(/#.*/, "");
  const effectKinds = [...new Set(event.effects.map((effect) => effect.kind))];
  return [event.kind, event.node, link, findEventType(event), ...effectKinds].join(" ");
}
function findSort(event) {
  return event.kind in FAULT_NAMES ? event.kind : `${event.kind} ${findEventType(event)}`;
}
function findEventType({ kind, payload }) {
  const type = kind === "fire" ? String(payload) : findType(kind === "command" ? Object(payload).body : payload);
  return type.replace(/\d+/g, "0");
}
function createFold(allEvents, { start, end, roundLength }) {
  const events = allEvents.slice(start, end);
  const [previous, last] = [allEvents[start - 1], allEvents[end - 1]];
  const parts = roundLength === void 0 ? ["more like those above", ...countEvents(events, NOTABLE_KINDS)] : [
    `like ${nameSteps(previous.step, roundLength)}`,
    `${events.length / roundLength} more times`,
    ...countEvents(events, FAULT_NAMES)
  ];
  const forMs = last.timeMs - previous.timeMs;
  if (forMs > 0) parts.push(`for ${formatDuration(forMs)}`);
  const title = `Steps ${events[0].step} to ${last.step}`;
  return { kind: "fold", events, title, summary: parts.join(", ") };
}
function nameSteps(lastStep, count) {
  if (count === 1) return `step ${lastStep}`;
  return `steps ${lastStep - count + 1} ${count === 2 ? "and" : "to"} ${lastStep}`;
}
var FAULT_NAMES = {
  drop: ["message lost", "messages lost"],
  duplicate: ["duplicate", "duplicates"]
};
var NOTABLE_KINDS = { command: ["command", "commands"], ...FAULT_NAMES };
function countEvents(events, namesByKind) {
  return Object.entries(namesByKind).flatMap(([kind, [singular, plural]]) => {
    const count = events.filter((event) => event.kind === kind).length;
    return count === 0 ? [] : [`${count} ${count === 1 ? singular : plural}`];
  });
}

// engine/counterexamples/abridge_events.ts
var COMPLETE_LENGTH_MAX = 2e5;
var DETAILED_LENGTH_MAX = 5e5;
var VALUE_LENGTH_MAX = 200;
function abridgeEvents(counterexample, message) {
  const { events } = counterexample.trace;
  if (JSON.stringify(events).length <= COMPLETE_LENGTH_MAX) return events;
  const rows = foldEvents(counterexample, message);
  const detailed = mapFolds(rows, (folded) => abridgePayloads(folded, omitLargeValues));
  if (JSON.stringify(detailed).length <= DETAILED_LENGTH_MAX) return detailed;
  const causes = new Set(rows.flatMap((row) => row.kind === "fold" ? [] : row.causes));
  const abridge = (event) => causes.has(event.step) ? omitLargeValues(event) : omitMessages(event);
  return mapFolds(
    rows,
    (folded) => postponeFieldTypes(omitOverwrittenChanges(abridgePayloads(folded, abridge)))
  );
}
function isSameEvent(one, other) {
  if (other === void 0) return false;
  const [oneText, otherText] = [formatEssentials(one), formatEssentials(other)];
  return oneText === otherText || [omitLargeValues, omitMessages].some(
    (abridge) => oneText === formatEssentials(abridge(other)) || otherText === formatEssentials(abridge(one))
  );
}
function formatEssentials(event) {
  const essentials = {
    ...event,
    prevented: void 0,
    keepsCache: void 0,
    changes: void 0,
    types: void 0,
    fieldTypes: void 0,
    calls: void 0,
    checkCalls: void 0,
    effects: event.effects.map((effect) => ({ ...effect, types: void 0 }))
  };
  return JSON.stringify(essentials, (key, value) => {
    const isCut = key !== "effects" && isContainer2(value) && countParts(value) > PARTS_MAX;
    if (isCut) return countParts(value);
    return value === UNDEFINED_TEXT ? null : value;
  });
}
function mapFolds(rows, change) {
  return rows.flatMap((row) => row.kind === "fold" ? change(row.events) : [row]);
}
function abridgePayloads(events, abridge) {
  const lastWriters = new Map(
    events.flatMap(
      (event) => event.effects.filter(({ kind }) => kind === "save" || kind === "write").map(({ name }) => [`${event.node} ${name}`, event])
    )
  );
  const keptEvents = new Set(lastWriters.values());
  return events.map((event) => keptEvents.has(event) ? event : abridge(event));
}
function omitOverwrittenChanges(events) {
  const lastSteps = new Map(
    events.flatMap(
      ({ node, step, changes }) => changes.map(({ path }) => [`${node} ${path}`, step])
    )
  );
  const omittedFields = /* @__PURE__ */ new Set();
  return events.map((event) => ({
    ...event,
    changes: event.changes.flatMap((change) => {
      const field = `${event.node} ${change.path}`;
      const resizesList = listKeys(change).at(-1) === CUT;
      if (resizesList || lastSteps.get(field) === event.step) return [change];
      if (omittedFields.has(field)) return [];
      omittedFields.add(field);
      const { path, keys, before } = change;
      return [{ path, ...keys && { keys }, before, after: CUT }];
    })
  }));
}
function postponeFieldTypes(events) {
  const lastSteps = new Map(events.map(({ node, step }) => [node, step]));
  const postponed = /* @__PURE__ */ new Map();
  return events.map(({ fieldTypes: ownTypes, ...event }) => {
    const fieldTypes = ownTypes ?? postponed.get(event.node);
    const isNeeded = event.changes.length > 0 || lastSteps.get(event.node) === event.step;
    postponed.set(event.node, isNeeded ? void 0 : fieldTypes);
    return isNeeded && fieldTypes ? { ...event, fieldTypes } : event;
  });
}
function omitLargeValues(event) {
  const abridgedMessage = event.message === void 0 ? event : abridgePayload(event);
  return { ...abridgedMessage, effects: event.effects.map(abridgePayload) };
}
function omitMessages(event) {
  const abridgedMessage = event.message === void 0 ? event : omitContent(event);
  const effects = event.effects.map(
    (effect) => effect.kind === "send" ? omitContent(effect) : abridgePayload(effect)
  );
  return { ...abridgedMessage, effects };
}
function abridgePayload(owner) {
  const { payload } = owner;
  if (!isContainer2(payload) || JSON.stringify(payload).length <= VALUE_LENGTH_MAX) return owner;
  if (Array.isArray(payload)) return { ...owner, payload: [CUT] };
  const fields = Object.entries(payload).map(([key, part]) => [key, isContainer2(part) ? CUT : part]);
  return { ...owner, payload: Object.fromEntries(fields) };
}
function omitContent(owner) {
  const { payload, types } = owner;
  if (!isContainer2(payload)) return owner;
  const content = Object(splitMessage(payload).content);
  if (Object.keys(content).length === 0) return owner;
  const typeFields = Object.entries(payload).filter(([key]) => !Object.hasOwn(content, key));
  return {
    ...owner,
    payload: Array.isArray(payload) ? [CUT] : { ...Object.fromEntries(typeFields), [CUT]: CUT },
    ...types && { types: {} }
  };
}
function isContainer2(value) {
  return typeof value === "object" && value !== null;
}

// engine/counterexamples/causal_slice.ts
function causalSlice(events, steps) {
  const byStep = new Map(events.map((event) => [event.step, event]));
  const reached = /* @__PURE__ */ new Set();
  const stepsToVisit = [...steps];
  for (let step = stepsToVisit.pop(); step !== void 0; step = stepsToVisit.pop()) {
    const event = byStep.get(step);
    if (event === void 0 || reached.has(step)) continue;
    reached.add(step);
    stepsToVisit.push(...event.causes);
  }
  return [...reached].sort((one, other) => one - other);
}

// engine/counterexamples/format_trace.ts
var WIDTH_MAX = 100;
var STEP_WIDTH_MIN = 14;
var COLUMN_WIDTH_MIN = 12;
function formatTrace(trace2, options = {}) {
  const { describeNote, formatTyped } = options;
  const { nodes, events } = trace2;
  const names = nodes.map((id) => nameNode(trace2, id));
  const digits = Math.max(3, String(events.at(-1)?.step ?? 0).length);
  const formatHead = ({ step, timeMs }) => `${step === options.culprit ? ">" : " "}${String(step).padStart(digits)}  ${timeMs} ms`;
  const stepWidth = Math.max(
    STEP_WIDTH_MIN,
    ...events.slice(-1).map((last) => formatHead(last).length + 1)
  );
  const width = Math.max(
    COLUMN_WIDTH_MIN,
    ...names.map(({ length }) => length + 1),
    Math.floor((WIDTH_MAX - stepWidth) / (nodes.length || 1))
  );
  const lines = [
    `${"step".padStart(digits + 1)}  time`.padEnd(stepWidth) + names.map((name) => name.padEnd(width)).join("")
  ];
  for (const event of options.rows ?? events) {
    if (event.kind === "fold") {
      lines.push(`${" ...".padEnd(stepWidth)}${event.title}: ${event.summary}`);
      continue;
    }
    const head = formatHead(event).padEnd(stepWidth);
    if (event.node === null) lines.push(`${head}${describeEvent(event, formatTyped)}`);
    else {
      lines.push(
        ...formatEvent(event, event.node, { head, nodes, width, describeNote, formatTyped })
      );
    }
  }
  return lines.map((line) => line.trimEnd()).join("\n");
}
function formatEvent(event, node, frame) {
  const { head, nodes, width, describeNote, formatTyped } = frame;
  const column = Math.max(0, nodes.indexOf(node));
  const formatEffect = (effect) => (effect.kind === "note" ? describeNote?.(effect.name, effect.payload, effect.types) : void 0) ?? describeEffect2(effect, formatTyped);
  const texts = [describeEvent(event, formatTyped), ...event.effects.map(formatEffect)];
  if (event.threw !== void 0) texts.push(`threw ${event.threw}`);
  if (event.torn) texts.push(...describeCrash(event, formatEffect, formatTyped));
  const isLast = column === nodes.length - 1;
  const textWidth = Math.max(width - 1, isLast ? WIDTH_MAX - head.length - column * width : 0);
  return texts.flatMap((text) => wrapText(text, textWidth)).map((text, index) => {
    const before = "|".padEnd(width).repeat(column);
    const after = "|".padEnd(width).repeat(nodes.length - 1 - column);
    const start = index === 0 ? head : " ".repeat(head.length);
    return start + before + text.padEnd(width) + after;
  });
}
function describeEvent(event, format) {
  const { kind, payload, types, message, node } = event;
  switch (kind) {
    case "deliver":
      return `-> ${message} ${formatJsonValue(payload, types, format)}`;
    case "drop":
      return `x ${message} is lost`;
    case "duplicate":
      return `= ${message} is duplicated`;
    case "fire":
      return `! ${payload}`;
    case "command": {
      const body = Object(payload).body ?? payload;
      return `? ${formatJsonValue(body, body === payload ? types : selectTypes(types, "body"), format)}`;
    }
    case "cut":
    case "heal": {
      const { from, to } = payload;
      return `--- ${kind} ${from.join(" ")} > ${to.join(" ")}`;
    }
    case "skew":
      return `clock jumps by ${payload} ms`;
    case "settle":
      return `--- no faults for ${payload} ms`;
    default:
      return node === null ? kind : kind.toUpperCase();
  }
}
function describeCrash({ prevented = [] }, formatEffect, format) {
  const texts = prevented.map(
    (effect) => effect.kind === "send" ? `send to ${effect.to} ${formatJsonValue(effect.payload, effect.types, format)}` : formatEffect(effect)
  );
  return ["CRASH inside the handler", ...texts.map((text) => `not done: ${text}`)];
}
function describeEffect2(effect, format) {
  const { kind, name, payload, types, message, to } = effect;
  switch (kind) {
    case "send":
      return `${message ?? `to ${to}`} ->`;
    case "setTimer":
      return `timer ${name} in ${payload} ms`;
    case "clearTimer":
      return `clear timer ${name}`;
    case "sync":
      return "sync";
    default:
      return `${kind} ${name} ${formatJsonValue(payload, types, format)}`;
  }
}
function formatJsonValue(value, types, format) {
  if (types !== void 0 && format !== void 0) return format(value, types);
  return JSON.stringify(value)?.replaceAll('"', "") ?? "";
}
function wrapText(text, width) {
  const lines = [];
  let remainingText = text;
  while (remainingText.length > width) {
    const space = remainingText.lastIndexOf(" ", width);
    const end = space > width / 2 ? space : width;
    lines.push(remainingText.slice(0, end));
    remainingText = `  ${remainingText.slice(end).trimStart()}`;
  }
  return [...lines, remainingText];
}

// engine/world/limit_work.ts
var SUITE_WORK_MAX = 16e6;
var TOO_MUCH_WORK_MESSAGE = `Your program ran out of work: all runs together took more than ${SUITE_WORK_MAX / 1e6} million steps. Most often a timer fires very often, and its handler goes through or copies data that keeps growing.`;
function countWork(guest) {
  return (guest.countOwnWork?.() ?? 0) + countCopiedParts() / PARTS_PER_STEP;
}
function limitWork(guest, workMax) {
  if (guest.countOwnWork === void 0) return { guest, hasWorkLeft: () => true };
  const end = countWork(guest) + workMax;
  const hasWorkLeft = () => countWork(guest) <= end;
  const enter = () => {
    if (!hasWorkLeft()) throw new LimitExceededError("fuel", TOO_MUCH_WORK_MESSAGE);
    guest.enter();
  };
  return { guest: { ...guest, enter }, hasWorkLeft };
}

// engine/counterexamples/backlog_meter.ts
var BacklogMeter = class {
  peak = 0;
  #openIds = /* @__PURE__ */ new Set();
  observe(_, observation) {
    if (observation.kind === "reply") this.#openIds.delete(observation.id);
    if (observation.kind !== "command") return;
    this.#openIds.add(observation.command.id);
    this.peak = Math.max(this.peak, this.#openIds.size);
  }
};

// engine/counterexamples/fault_meter.ts
var IMPLIED_FAULTS = ["loss", "delay", "pause"];
var FaultMeter = class extends Recorder {
  faults = /* @__PURE__ */ new Set();
  /** By link and payload: the number of duplicates, less the dropped messages. */
  #spareCopies = /* @__PURE__ */ new Map();
  constructor(guest) {
    super(guest, { eventsMax: 0 });
  }
  deliver(world, message) {
    if (this.faults.has("delay")) return;
    const [minMs, maxMs] = world.faultsOn(message.from, message.node).delayMs;
    const latestMs = ({ dueMs }) => dueMs + maxMs - minMs;
    const [oldest] = world.messagesOn(message.from, message.node).values();
    const overtakes = oldest?.ordinal < message.ordinal && latestMs(oldest) <= message.dueMs;
    if (overtakes || world.nowMs > latestMs(message)) this.faults.add("delay");
  }
  duplicate(world, message) {
    this.faults.add("duplication");
    this.#addCopies(world, message, 1);
  }
  drop(world, message) {
    if (this.#addCopies(world, message, -1) < 0) this.faults.add("loss");
  }
  crash(_world, _node, losesUnsynced) {
    this.faults.add("crash");
    if (losesUnsynced) this.faults.add("power failure");
  }
  tear(_world) {
    this.faults.add("torn crash");
  }
  changeNode(_world, kind, _node) {
    if (kind === "pause") this.faults.add("pause");
  }
  changeLinks(_world, kind, _from, _to) {
    if (kind === "cut") this.faults.add("partition");
  }
  skew() {
    this.faults.add("clock jump");
  }
  afterHandler(world, node) {
    const { clockRate, overdueMs } = world.states[node];
    if (clockRate !== 1) this.faults.add("clock drift");
    if (overdueMs > -Infinity) this.faults.add("pause");
  }
  #addCopies(world, message, count) {
    const { from, to, digest: digest3 } = world.nameOf(message);
    const key = `${from}>${to} ${digest3}`;
    const spareCount = (this.#spareCopies.get(key) ?? 0) + count;
    this.#spareCopies.set(key, spareCount);
    return spareCount;
  }
};
function listFaults(options, schedule) {
  const { runContext, scenario, monitor } = options;
  const recorder = new FaultMeter(runContext.guest);
  const monitors = monitor === void 0 ? [] : [monitor(runContext, scenario)];
  replay(createWorld({ ...options, monitors, recorder }), schedule);
  return [...recorder.faults];
}

// engine/counterexamples/shrink_replay.ts
var START_ACTION_NUMBER = -1;
var SourceRecorder = class extends Recorder {
  currentActionNumber = START_ACTION_NUMBER;
  #isBrief;
  #sources = /* @__PURE__ */ new Map();
  #sentMessages = /* @__PURE__ */ new Map();
  constructor(guest, isBrief) {
    super(guest, { eventsMax: 0 });
    this.#isBrief = isBrief;
  }
  findBySource({ actionNumber, link, rank }) {
    return this.#sentMessages.get(`${actionNumber} ${link}`)?.[rank];
  }
  sourceOf(message) {
    return this.#sources.get(message);
  }
  recordSource(world, message) {
    const link = `${world.nodes[message.from]}>${world.nodes[message.node]}`;
    const key = `${this.currentActionNumber} ${link}`;
    const sent = this.#sentMessages.get(key);
    this.#sources.set(message, {
      actionNumber: this.currentActionNumber,
      link,
      rank: sent?.length ?? 0
    });
    if (sent === void 0) this.#sentMessages.set(key, [message]);
    else sent.push(message);
  }
  effect(world, effect, sent) {
    if (sent !== void 0) this.recordSource(world, sent);
    if (!this.#isBrief) super.effect(world, effect, sent);
  }
  beginStep(world, step) {
    if (!this.#isBrief) super.beginStep(world, step);
  }
  deliver(world, message, torn) {
    if (!this.#isBrief) super.deliver(world, message, torn);
  }
  drop(world, message) {
    if (!this.#isBrief) super.drop(world, message);
  }
  duplicate(world, message) {
    if (!this.#isBrief) super.duplicate(world, message);
  }
  fire(world, timer, torn) {
    if (!this.#isBrief) super.fire(world, timer, torn);
  }
  command(world, node, command, torn) {
    if (!this.#isBrief) super.command(world, node, command, torn);
  }
  crash(world, node, losesUnsynced) {
    if (!this.#isBrief) super.crash(world, node, losesUnsynced);
  }
  changeNode(world, kind, node) {
    if (!this.#isBrief) super.changeNode(world, kind, node);
  }
  changeLinks(world, kind, from, to) {
    if (!this.#isBrief) super.changeLinks(world, kind, from, to);
  }
  skew(world, node, byMs) {
    if (!this.#isBrief) super.skew(world, node, byMs);
  }
  settle(world, forMs) {
    if (!this.#isBrief) super.settle(world, forMs);
  }
  threw(message) {
    if (!this.#isBrief) super.threw(message);
  }
  afterHandler(world, node) {
    if (!this.#isBrief) super.afterHandler(world, node);
  }
};
function createShrinkReplay(guest, isBrief) {
  const recorder = new SourceRecorder(guest, isBrief);
  let hasSkippedEvents = false;
  return {
    recorder,
    get hasSkippedEvents() {
      return hasSkippedEvents;
    },
    perform(world, entries) {
      const performed = [];
      for (const entry of entries) {
        if (world.isOver) break;
        recorder.currentActionNumber = entry.number;
        const performedEntry = performEntry(world, recorder, entry);
        if (performedEntry !== void 0) performed.push(performedEntry);
        if (entry.action.kind !== "settle" || world.isOver) continue;
        hasSkippedEvents ||= (world.queue.peek()?.atMs ?? Infinity) <= world.nowMs;
      }
      world.finish();
      return performed;
    }
  };
}
function performEntry(world, recorder, entry) {
  const { action } = entry;
  if (!("message" in action)) return perform(world, action) ? entry : void 0;
  const message = entry.source === void 0 ? findMessage(world, action.message) : recorder.findBySource(entry.source);
  if (message === void 0 || message.isGone) return void 0;
  if (action.kind === "deliver" && !canReceive(world, message)) return void 0;
  world.advanceTo(action.atMs);
  if (action.kind === "deliver") world.deliver(message, action.torn);
  else if (action.kind === "drop") world.drop(message);
  else recorder.recordSource(world, world.duplicate(message));
  return entry.source === void 0 ? { ...entry, source: recorder.sourceOf(message) } : entry;
}
function involvesNode(action, node) {
  if ("message" in action) return action.message.from === node || action.message.to === node;
  if ("node" in action) return action.node === node;
  return "from" in action && (action.from.includes(node) || action.to.includes(node));
}

// engine/counterexamples/failing_schedule.ts
var ACTIONS_PER_WORK = 8;
var PROGRAM_WORK_PER_STEP = 4;
var FailingSchedule = class _FailingSchedule {
  options;
  budget;
  #settleStepsMax;
  #entries = [];
  /**
   * False once the schedule has failed with complete `settle` actions. A candidate that skips events
   * then does not count, since it may only fail for lack of them.
   */
  #maySkipEvents = true;
  /** Undefined until the original schedule has been replayed. */
  #backlogMax;
  /** The faults that a change could create, although the world excludes them. */
  #excludedFaults;
  constructor(options, budget, settleStepsMax) {
    this.options = options;
    this.budget = budget;
    this.#settleStepsMax = settleStepsMax;
    const { allowedFaults = IMPLIED_FAULTS } = options;
    this.#excludedFaults = IMPLIED_FAULTS.filter((fault) => !allowedFaults.includes(fault));
  }
  /** Replays the schedule, even if the budget is spent. Returns undefined if it does not fail. */
  static start(options, budget, settleStepsMax) {
    const failing = new _FailingSchedule(options, budget, settleStepsMax);
    const performed = failing.#replay(numberActions(options.schedule));
    if (performed === void 0) return void 0;
    failing.#entries = performed;
    const present = failing.#listExcludedFaults(performed);
    failing.#excludedFaults = failing.#excludedFaults.filter((fault) => !present.includes(fault));
    return failing;
  }
  get entries() {
    return this.#entries;
  }
  get length() {
    return this.#entries.length;
  }
  /** Tries the schedule without some actions, and those that depend on them. */
  tryRemoving(isRemoved) {
    if (this.budget.isSpent) return false;
    const candidate = this.#entries.filter((entry, place) => !isRemoved(entry, place));
    return candidate.length < this.length && this.tryEntries(candidate);
  }
  /** Tries the schedule with changed actions. `change` returns the same object to keep one. */
  tryChanging(change) {
    if (this.budget.isSpent) return false;
    const candidate = this.#entries.map((entry, place) => ({
      ...entry,
      action: change(entry.action, place)
    }));
    return candidate.some(({ action }, place) => action !== this.#entries[place].action) && this.tryEntries(candidate);
  }
  /** Replays a candidate. If it still fails and is no longer, keeps it and returns true. */
  tryEntries(candidate) {
    const performed = this.budget.isSpent ? void 0 : this.#replay(candidate);
    if (performed === void 0 || performed.length > this.length) return false;
    if (this.#listExcludedFaults(performed).length > 0) return false;
    this.#entries = performed;
    return true;
  }
  /**
   * Returns the schedule as it will be stored, with current names of messages, and the step that
   * breaks the property. Returns undefined if it does not fail without the limit on a `settle`.
   */
  record() {
    const { runContext, scenario } = this.options;
    const schedule = this.#nameMessages(this.#entries);
    const monitor = this.options.monitor?.(runContext, scenario);
    const run = replayScenario({ ...this.options, schedule, monitor, eventsMax: 0 });
    const violation = monitor === void 0 ? run.exception : run.violation;
    return violation && { schedule: run.schedule, culprit: violation.steps.at(-1) ?? run.world.step };
  }
  /** Returns some actions as a schedule, with the current names of their messages. */
  #nameMessages(entries, settleStepsMax) {
    const { runContext, scenario, monitor } = this.options;
    const { recorder, perform: perform2 } = createShrinkReplay(runContext.guest, false);
    const monitors = monitor === void 0 ? [] : [monitor(runContext, scenario)];
    perform2(createWorld({ ...this.options, monitors, recorder, settleStepsMax }), entries);
    return recorder.schedule;
  }
  #listExcludedFaults(entries) {
    if (this.#excludedFaults.length === 0) return [];
    const settleStepsMax = this.#settleStepsMax;
    const schedule = this.#nameMessages(entries, settleStepsMax);
    return listFaults({ ...this.options, settleStepsMax }, schedule).filter((fault) => this.#excludedFaults.includes(fault));
  }
  /** Replays a candidate. Returns the actions that took place if it still fails. */
  #replay(candidate) {
    const { runContext, scenario, monitor } = this.options;
    const replay2 = createShrinkReplay(runContext.guest, true);
    const { recorder, perform: perform2 } = replay2;
    const monitors = monitor === void 0 ? [] : [monitor(runContext, scenario)];
    const countBefore = countWork(runContext.guest);
    let world;
    try {
      const settleStepsMax = this.#settleStepsMax;
      const observer = new BacklogMeter();
      world = createWorld({ ...this.options, monitors, recorder, observer, settleStepsMax });
      const performed = perform2(world, candidate);
      this.#backlogMax ??= Math.max(this.options.backlogMax ?? Infinity, observer.peak);
      if (observer.peak > this.#backlogMax) return;
      const violation = monitor === void 0 ? world.exception : world.violations[0];
      if (violation === void 0 || replay2.hasSkippedEvents && !this.#maySkipEvents) return;
      this.#maySkipEvents = replay2.hasSkippedEvents;
      return performed;
    } catch (error) {
      if (error instanceof LimitExceededError) return void 0;
      throw error;
    } finally {
      const programWork = (countWork(runContext.guest) - countBefore) / PROGRAM_WORK_PER_STEP;
      const work = Math.max(world?.work ?? 1, programWork);
      this.budget.spend(work + candidate.length / ACTIONS_PER_WORK);
      runContext.stats.schedules++;
      runContext.stats.events += world?.step ?? 0;
    }
  }
};
function numberActions(schedule) {
  return schedule.map((action, number) => ({ number, action }));
}

// engine/counterexamples/find_loops.ts
var ROUND_LENGTH_MAX2 = 6;
var LOOPS_MAX = 10;
function findLoops(actions) {
  const actionKeys = actions.map(createActionKey);
  const found = [];
  for (let length = 1; length <= ROUND_LENGTH_MAX2; length++) {
    let matchCount = 0;
    for (let place = length; place <= actionKeys.length; place++) {
      if (place < actionKeys.length && actionKeys[place] === actionKeys[place - length]) {
        matchCount++;
      } else {
        if (matchCount >= length) {
          found.push(
            alignLoopStart(actions, { start: place - length - matchCount, end: place, length })
          );
        }
        matchCount = 0;
      }
    }
  }
  const loops = found.filter(
    ({ end, length }) => !found.some(
      (other) => other.length < length && length % other.length === 0 && other.end === end
    )
  );
  return loops.sort((one, other) => other.rounds * other.length - one.rounds * one.length).slice(0, LOOPS_MAX);
}
function alignLoopStart(actions, { start, end, length }) {
  let shift = 0;
  while (shift < length && "message" in actions[end - length - shift]) shift++;
  if (shift === length || end - shift - length < start) shift = 0;
  return { end: end - shift, length, rounds: Math.floor((end - shift - start) / length) };
}
function createActionKey(action) {
  if ("message" in action) return `${action.kind} ${action.message.from}>${action.message.to}`;
  if ("timer" in action) return `${action.kind} ${action.node} ${action.timer}`;
  return "node" in action ? `${action.kind} ${action.node}` : action.kind;
}

// engine/counterexamples/replay_failure.ts
function countEventsToShow({ steps, otherSteps = [], awaited }, { step }) {
  const named = [...steps, ...otherSteps, awaited?.sinceStep ?? 0].filter(
    (each) => each <= EVENTS_MAX
  );
  return Math.max(steps.at(-1) ?? step, ...named, EVENTS_SHOWN);
}
function replayFailure(options) {
  const run = replayWithEvents(options, EVENTS_SHOWN);
  if (run.violation === void 0) return run;
  const eventsMax = countEventsToShow(run.violation, run.world);
  return eventsMax === EVENTS_SHOWN || eventsMax > EVENTS_MAX ? run : replayWithEvents(options, eventsMax);
}
function replayWithEvents(options, eventsMax) {
  const { runContext, scenario } = options;
  const monitor = options.monitor?.(runContext, scenario);
  const run = replayScenario({ ...options, monitor, eventsMax });
  return monitor === void 0 ? { ...run, violation: run.exception } : run;
}
function findIdleNodes({ violation, events, world }) {
  const culprit = violation?.steps.at(-1) ?? world.step;
  return violation?.idleNodes ?? (events[culprit - 1]?.kind === "settle" ? [] : void 0);
}

// engine/counterexamples/untangle_rounds.ts
var KEPT_COUNTS = [1, 8];
function untangleRounds(failing) {
  const { entries } = failing;
  const [lastCause] = listRounds(entries).find((round) => round.at(-1) === entries.at(-1)) ?? [];
  const causePlace = entries.indexOf(lastCause);
  const isEarlyTimer = lastCause?.action.kind === "fire" && causePlace < entries.length / 2;
  const start = isEarlyTimer ? causePlace + 1 : 0;
  const firstFreeNumber = 1 + entries.reduce((max, { number }) => Math.max(max, number), 0);
  for (const makesAlike of [true, false]) {
    for (const keptCount of KEPT_COUNTS) {
      const rounds = listRounds(entries.slice(start, -keptCount));
      const middle = makesAlike ? repeatUsualRounds(rounds, lastCause, firstFreeNumber) : rounds.flat();
      const candidate = [...entries.slice(0, start), ...middle, ...entries.slice(-keptCount)];
      const isSame3 = candidate.length === entries.length && candidate.every((entry, place) => entry === entries[place]);
      if (isSame3 || failing.tryEntries(candidate)) return;
    }
  }
}
function listRounds(entries) {
  const causes = /* @__PURE__ */ new Map();
  const rounds = Map.groupBy(entries, ({ number, source }) => {
    const cause = (source && causes.get(source.actionNumber)) ?? number;
    causes.set(number, cause);
    return cause;
  });
  return [...rounds.values()];
}
function repeatUsualRounds(rounds, keptCause, firstFreeNumber) {
  const shapeOf = (round) => round.map(({ action }) => createActionKey(action)).join();
  const groups = [...Map.groupBy(rounds, shapeOf).values()].sort((one, other) => one.length * one[0].length - other.length * other[0].length);
  const usualGroups = new Map(groups.map((group) => [shapeOf(group[0].slice(0, 1)), group]));
  const usualRounds = new Set([...usualGroups.values()].flat());
  let freeNumber = firstFreeNumber;
  return rounds.flatMap((round) => {
    if (usualRounds.has(round) || round[0] === keptCause) return round;
    const [[usualFirst, ...usualRest]] = usualGroups.get(shapeOf(round.slice(0, 1)));
    const numbers = /* @__PURE__ */ new Map([[usualFirst.number, round[0].number]]);
    const rest = usualRest.map(({ number, action, source }) => {
      numbers.set(number, freeNumber);
      return {
        number: freeNumber++,
        action: { ...action, atMs: 0 },
        source: { ...source, actionNumber: numbers.get(source.actionNumber) }
      };
    });
    return [round[0], ...rest];
  });
}

// engine/counterexamples/shrink_sizes.ts
var SHORT_LENGTH_MAX = 200;
var MISSES_MAX = 2;
var WAIT_MS_MIN = 1e3;
var WAITS_MAX = 8;
var FAULT_KINDS = ["crash", "pause", "cut", "skew", "duplicate"];
var LONG_WAIT_SHARE = 0.1;
function bisectSizes(failing, shareMin = 0) {
  const partsByName = /* @__PURE__ */ new Map();
  while (failing.length > SHORT_LENGTH_MAX && !failing.budget.isSpent) {
    const lengths = new Map(listRounds(failing.entries).map((round) => [round[0], round.length]));
    const [next] = groupIntoLists(failing.entries).map((list2) => {
      const parts2 = partsByName.get(list2.name) ?? 2;
      const actionCount = list2.members.reduce((sum, each) => sum + (lengths.get(each) ?? 1), 0);
      const listShare = Math.max(actionCount / failing.length, list2.name === "command" ? 0.5 : 0);
      return { list: list2, parts: parts2, share: listShare / parts2 };
    }).filter(({ list: list2, parts: parts2 }) => parts2 <= 2 * list2.members.length).sort((one, other) => other.share - one.share);
    if (next === void 0 || next.share < shareMin) return;
    const { list, parts } = next;
    if (!removeOnePart(failing, list, parts)) partsByName.set(list.name, 2 * parts);
  }
}
function groupIntoLists(entries) {
  let waitName = "wait";
  const waits = Map.groupBy(entries, ({ number, action }) => {
    if (action.kind !== "fire" && !("message" in action)) waitName = `wait after ${number}`;
    return waitName;
  });
  const lists = {};
  for (const [name, wait] of waits) {
    const timersName = wait.length >= LONG_WAIT_SHARE * entries.length ? name : "fire";
    for (const entry of wait) {
      const { kind } = entry.action;
      if (kind === "fire") (lists[timersName] ??= []).push(entry);
      else if (kind === "command" || kind === "settle") (lists[kind] ??= []).push(entry);
      else if (FAULT_KINDS.includes(kind)) (lists.fault ??= []).push(entry);
    }
  }
  return Object.entries(lists).map(([name, members]) => ({
    name,
    members,
    isWait: waits.has(name)
  }));
}
function removeOnePart(failing, { members, isWait }, parts) {
  const size = Math.ceil(members.length / parts);
  const count = Math.ceil(members.length / size);
  const ends = isWait ? [members.length, members.length + size >> 1] : Array.from({ length: count }, (_, part) => members.length - part * size).filter((_, part) => part < MISSES_MAX || part >= count - MISSES_MAX);
  return ends.some((end) => {
    const removed = new Set(members.slice(Math.max(0, end - size), end));
    return failing.tryRemoving((entry) => removed.has(entry));
  });
}
function removeFaults(failing) {
  if (failing.tryRemoving(({ action }) => FAULT_KINDS.includes(action.kind))) return;
  for (const kind of FAULT_KINDS) failing.tryRemoving(({ action }) => action.kind === kind);
}
function removeSimilarActions(failing) {
  const groups = Map.groupBy(failing.entries, ({ action }) => createActionKey(action));
  for (const [key] of [...groups].sort(([, one], [, other]) => other.length - one.length)) {
    if (failing.length <= SHORT_LENGTH_MAX) return;
    failing.tryRemoving(({ action }) => createActionKey(action) === key);
  }
}
function shortenWaits(failing) {
  const measureWait = (place) => (failing.entries[place]?.action.atMs ?? 0) - (failing.entries[place - 1]?.action.atMs ?? 0);
  const places = [...failing.entries.keys()].filter((place) => measureWait(place) > WAIT_MS_MIN).sort((one, other) => measureWait(other) - measureWait(one));
  for (const start of places.slice(0, WAITS_MAX)) {
    for (let byMs = measureWait(start); byMs >= WAIT_MS_MIN / 2; byMs = Math.floor(byMs / 2)) {
      if (byMs > measureWait(start)) continue;
      failing.tryChanging(
        (action, place) => place < start ? action : { ...action, atMs: action.atMs - byMs }
      );
    }
  }
}

// engine/counterexamples/split_schedule.ts
function splitSchedule(run, { step, isInstead }) {
  const { schedule, steps } = run;
  const lastStep = isInstead ? step - 1 : step;
  const nextIndex = steps.findIndex((each) => each > lastStep);
  const before = nextIndex < 0 ? schedule : schedule.slice(0, nextIndex);
  const after = schedule.filter((_, index) => steps[index] > step);
  const settle = before.at(-1);
  const settleStep = steps[before.length - 1];
  const endStep = nextIndex < 0 ? run.events.length : steps[nextIndex] - 1;
  if (settle?.kind !== "settle" || lastStep >= endStep) return { before, after };
  const settleEvents = run.events.filter(
    (event) => event.step > settleStep && event.step <= lastStep
  );
  const atMs = settleEvents.at(-1)?.timeMs ?? settle.atMs;
  const forMs = Math.max(0, settle.atMs + settle.forMs - atMs);
  return {
    before: [...before.slice(0, -1), ...listSettleActions(run.world.nodes, settle, settleEvents)],
    after: [{ kind: "settle", forMs, atMs }, ...after]
  };
}
function unfoldSettle({ schedule, steps, events, world }) {
  const settle = schedule.at(-1);
  const settleEvents = events.filter((event) => event.step > steps.at(-1));
  return [...schedule.slice(0, -1), ...listSettleActions(world.nodes, settle, settleEvents)];
}
function listSettleActions(nodes, settle, events) {
  return [healAll(nodes, settle.atMs), ...events.map(toAction)];
}
function healAll(nodes, atMs) {
  return { kind: "heal", from: nodes, to: nodes, atMs };
}
var ANY_DIGEST = 0.5;
function toAction(event) {
  const { kind, timeMs: atMs } = event;
  const node = event.node;
  switch (kind) {
    case "deliver":
      return { kind, message: toMessageName(event), atMs };
    case "fire":
      return { kind, node, timer: String(event.payload), atMs };
    case "restart":
    case "resume":
      return { kind, node, atMs };
    default:
      throw new Error(`A settling does not ${kind}`);
  }
}
function toMessageName({ from = "", node, message = "" }) {
  const ordinal = Number(message.slice(message.lastIndexOf("#") + 1));
  return { from, to: node, ordinal, digest: ANY_DIGEST };
}

// engine/counterexamples/work_budget.ts
var WorkBudget = class {
  #workLeft;
  constructor(work) {
    this.#workLeft = work;
  }
  get isSpent() {
    return this.#workLeft <= 0;
  }
  add(work) {
    this.#workLeft += work;
  }
  spend(work) {
    this.#workLeft -= work;
  }
};

// engine/counterexamples/shrink.ts
var WORK_BY_STAGE = { first: 16e4, second: 6e4, last: 6e4 };
var SHRINK_WORK_MAX = WORK_BY_STAGE.first + WORK_BY_STAGE.second + WORK_BY_STAGE.last;
var BRIEF_SETTLE_STEPS_MAX = 4e3;
function shrink(options) {
  const budget = new WorkBudget(WORK_BY_STAGE.first);
  const briefResult = shrinkSchedule(options, budget, BRIEF_SETTLE_STEPS_MAX);
  budget.add(WORK_BY_STAGE.second);
  let shrunk = briefResult ?? shrinkSchedule(options, budget);
  if (shrunk === void 0) return void 0;
  shrunk = shrinkSettle(shrunk, options, budget) ?? reproduceWithoutFaults(shrunk, options, budget) ?? shrunk;
  budget.add(WORK_BY_STAGE.last);
  shrunk = finishShrinking(shrunk, options, budget) ?? shrunk;
  return recordRun(shrinkByActionsAlone(shrunk, options, budget) ?? shrunk, options);
}
function cutAtFailure(options) {
  const cut = FailingSchedule.start(options, new WorkBudget(0))?.record();
  return cut && recordRun({ ...cut, seed: options.seed, isMinimal: false }, options);
}
function shrinkUnlessStalled(options) {
  const isStall = (run) => (run.violation.awaited ?? findIdleNodes(run)) !== void 0;
  const cut = cutAtFailure(options);
  if (cut === void 0 || isStall(cut)) return cut;
  const shrunk = shrink(options);
  return shrunk && !isStall(shrunk) ? shrunk : cut;
}
function recordRun({ schedule, seed, isMinimal }, options) {
  const run = replayFailure({ ...options, schedule, seed });
  return run.violation && { ...run, violation: run.violation, seed, isMinimal };
}
function shrinkSchedule(options, budget, settleStepsMax) {
  const failing = FailingSchedule.start(options, budget, settleStepsMax);
  return failing && new Shrinker(failing).run();
}
var UNFOLDED_STEPS_MAX = 1e4;
function shrinkSettle(shrunk, options, budget) {
  const { culprit } = shrunk;
  const isInSettle = shrunk.schedule.at(-1)?.kind === "settle" && culprit > shrunk.schedule.length;
  if (culprit <= EVENTS_SHOWN || culprit > UNFOLDED_STEPS_MAX || !isInSettle) return;
  const { runContext, scenario, seed } = options;
  const monitor = options.monitor?.(runContext, scenario);
  const schedule = unfoldSettle(
    replayScenario({
      runContext,
      scenario,
      seed,
      schedule: shrunk.schedule,
      monitor,
      eventsMax: culprit
    })
  );
  const newRun = shrinkSchedule({ ...options, schedule }, budget, BRIEF_SETTLE_STEPS_MAX);
  return newRun && newRun.culprit < culprit ? newRun : void 0;
}
var NEARLY_SHORT_LENGTH_MAX = 2 * EVENTS_SHOWN;
function finishShrinking({ schedule, seed, isMinimal }, options, budget) {
  const { length } = schedule;
  if (isMinimal || length <= EVENTS_SHOWN || length > NEARLY_SHORT_LENGTH_MAX) return;
  return shrinkSchedule({ ...options, schedule, seed }, budget, BRIEF_SETTLE_STEPS_MAX);
}
var SECOND_ATTEMPT_EVENTS_MIN = 20;
var SECOND_ATTEMPT_LENGTH_MAX = 1e3;
function shrinkByActionsAlone({ culprit }, options, budget) {
  const { length } = options.schedule;
  if (length <= SHORT_LENGTH_MAX || length > SECOND_ATTEMPT_LENGTH_MAX || budget.isSpent) return;
  if (culprit < SECOND_ATTEMPT_EVENTS_MIN || culprit > NEARLY_SHORT_LENGTH_MAX) return;
  const failing = FailingSchedule.start(options, budget, BRIEF_SETTLE_STEPS_MAX);
  const newRun = failing && new Shrinker(failing).run({ bisectsSizes: false });
  return newRun && newRun.culprit < culprit ? newRun : void 0;
}
var FAULTLESS_SEEDS = 40;
function reproduceWithoutFaults(shrunk, options, budget) {
  const settleIndex = shrunk.schedule.findIndex(({ kind }) => kind === "settle");
  if (shrunk.culprit <= EVENTS_SHOWN || settleIndex <= 0 || options.keepsSeed) return;
  const startMs = shrunk.schedule[settleIndex].atMs;
  const schedule = shrunk.schedule.slice(settleIndex).map((action) => ({ ...action, atMs: Math.max(0, action.atMs - startMs) }));
  for (let number = 0; number < FAULTLESS_SEEDS && !budget.isSpent; number++) {
    const seed = deriveSeed(options.seed, "faultless", number);
    const newRun = shrinkSchedule({ ...options, seed, schedule }, budget, BRIEF_SETTLE_STEPS_MAX);
    if (newRun && newRun.culprit < shrunk.culprit) return newRun;
  }
}
var RARELY_NEEDED_KINDS = ["drop", "cut", "heal", "pause", "resume"];
var PAIRS_LENGTH_MAX = 64;
var ROUNDS_LENGTH_MIN = 16;
var ROUNDS_TOGETHER_MAX = 4;
var LARGE_SHARE = 0.1;
var Shrinker = class {
  #failing;
  constructor(failing) {
    this.#failing = failing;
  }
  run({ bisectsSizes = true } = {}) {
    const failing = this.#failing;
    const isWithoutWaits = this.#removeWaits();
    if (bisectsSizes) bisectSizes(failing, LARGE_SHARE);
    this.#removeKinds();
    if (bisectsSizes && failing.length > SHORT_LENGTH_MAX) this.#tidyLongRun();
    this.#removeNodes();
    if (bisectsSizes) {
      removeSimilarActions(failing);
      bisectSizes(failing);
    }
    if (!isWithoutWaits && !this.#removeWaits()) shortenWaits(failing);
    this.#removeChunks();
    if (failing.length > NEARLY_SHORT_LENGTH_MAX) untangleRounds(failing);
    let isMinimal = this.#removeSingles();
    const hasChanged = this.#simplify();
    if (this.#removePairs() || hasChanged) isMinimal = this.#removeSingles();
    if (this.#removeRounds()) isMinimal = this.#removeSingles();
    let run = failing.record();
    while (run !== void 0 && this.#removeByName(run.schedule)) run = failing.record();
    const { seed } = failing.options;
    return run && { ...run, seed, isMinimal: isMinimal && !failing.budget.isSpent };
  }
  /** Tries to perform each action as early as possible. Timers still wait until they are due. */
  #removeWaits() {
    return this.#failing.entries.every(({ action }) => action.atMs === 0) || this.#failing.tryChanging((action) => ({ ...action, atMs: 0 }));
  }
  /** Removes what would keep a long run from folding, before the budget is spent on its length. */
  #tidyLongRun() {
    this.#failing.tryChanging((action) => simplifyAction(action) ?? action);
    removeFaults(this.#failing);
    untangleRounds(this.#failing);
  }
  #removeKinds() {
    if (this.#failing.tryRemoving(({ action }) => RARELY_NEEDED_KINDS.includes(action.kind))) {
      return;
    }
    for (const kind of RARELY_NEEDED_KINDS) {
      this.#failing.tryRemoving(({ action }) => action.kind === kind);
    }
  }
  #removeNodes() {
    for (const node of this.#failing.options.scenario.nodes) {
      this.#failing.tryRemoving(({ action }) => involvesNode(action, node));
    }
  }
  /**
   * Delta debugging over complements: removes chunks, and halves them when no chunk can be removed.
   */
  #removeChunks() {
    for (let size = this.#failing.length >> 1; size > 1; size >>= 1) {
      for (let end = this.#failing.length; end > 0; end = Math.min(end - size, this.#failing.length)) {
        this.#failing.tryRemoving((_, place) => place >= end - size && place < end);
      }
    }
  }
  /**
   * Tries to remove every single action until nothing changes. Returns false if it ran out of
   * attempts.
   */
  #removeSingles() {
    let failures = 0;
    for (let place = this.#failing.length - 1; failures < this.#failing.length; place--) {
      if (place < 0) place = this.#failing.length - 1;
      if (this.#failing.budget.isSpent) return false;
      const target = Math.min(place, this.#failing.length - 1);
      if (this.#failing.tryRemoving((_, other) => other === target)) failures = 0;
      else failures++;
      place = target;
    }
    return true;
  }
  /** Tries to remove two actions at once: often one undoes the other. */
  #removePairs() {
    if (this.#failing.length > PAIRS_LENGTH_MAX) return false;
    const length = this.#failing.length;
    for (let one = this.#failing.length - 1; one > 0; one--) {
      for (let other = Math.min(one, this.#failing.length) - 1; other >= 0; other--) {
        this.#failing.tryRemoving((_, place) => place === one || place === other);
      }
    }
    return this.#failing.length < length;
  }
  /**
   * Removes rounds of two or three loops together, as often as possible. Some actions happen n
   * times in one place and are undone n times in another (entries that a leader sends, and its
   * search for the point where the logs agree), so they can only be removed together.
   */
  #removeRounds() {
    const before = this.#failing.length;
    while (this.#failing.length > ROUNDS_LENGTH_MIN && this.#removeSomeRounds()) ;
    return this.#failing.length < before;
  }
  #removeSomeRounds() {
    const loops = findLoops(this.#failing.entries.map(({ action }) => action));
    return loops.some(
      (one, index) => loops.slice(index + 1).some(
        (other, place) => this.#removeTogether([one, 1], [other, 1]) || loops.slice(index + place + 2).some(
          (third) => this.#removeTogether([one, 1], [other, 1], [third, 1])
        ) || this.#removeUnevenly(one, other)
      )
    );
  }
  /** Removes one round of a loop together with several of the other, which may undo it. */
  #removeUnevenly(one, other) {
    for (let rounds = 2; rounds <= ROUNDS_TOGETHER_MAX; rounds++) {
      if (rounds < other.rounds && this.#removeTogether([one, 1], [other, rounds])) return true;
      if (rounds < one.rounds && this.#removeTogether([one, rounds], [other, 1])) return true;
    }
    return false;
  }
  /** Removes the last rounds of several loops at once. */
  #removeTogether(...chosen) {
    return this.#failing.tryRemoving(
      (_, place) => chosen.some(([{ end, length }, rounds]) => place < end && place >= end - rounds * length)
    );
  }
  /**
   * Simplifies parameters: no crashes inside handlers, no power failures. Returns whether any
   * changed.
   */
  #simplify() {
    let hasChanged = false;
    for (let place = 0; place < this.#failing.length; place++) {
      const simpler = simplifyAction(this.#failing.entries[place].action);
      if (simpler === void 0) continue;
      if (this.#failing.tryChanging((action, other) => other === place ? simpler : action)) {
        hasChanged = true;
      }
    }
    return hasChanged;
  }
  /**
   * Tries to remove single actions again, replaying the schedule as it will be stored, with
   * messages found by name. Returns true if an action was removed: the remaining names are then out
   * of date.
   */
  #removeByName(schedule) {
    const entries = numberActions(schedule);
    return entries.some(
      (_, place) => !this.#failing.budget.isSpent && this.#failing.tryEntries(entries.toSpliced(place, 1))
    );
  }
};
function simplifyAction(action) {
  if ("torn" in action && action.torn !== void 0) {
    const { torn: _, ...whole } = action;
    return whole;
  }
  if (action.kind === "crash" && action.losesUnsynced) return { ...action, losesUnsynced: false };
  return void 0;
}

// engine/check/hidden_state.ts
function createHiddenStateError(cause, evidence) {
  const detail = evidence === void 0 ? "" : `: ${evidence}`;
  return new Error(
    `Cannot check these nodes, since the same steps do not always have the same result${detail}. check() saw no change of a variable, and no call of the clock or of Math.random(). Look for a library that keeps state or draws random IDs, and review \`harmlessVariables\`. On Deno, --allow-sys=inspector lets check() see more variables.`,
    { cause }
  );
}
function createChangingPropertyError(evidence = "a node acts differently") {
  return new Error(
    `Cannot check these nodes, since a property changes them: ${evidence} after it has run. Let properties only read the nodes. For example, use toSorted() instead of sort().`
  );
}
function createUncopyableError(problem) {
  return new Error(
    `Cannot check these nodes with a search: ${problem}. A search copies and compares fields, so they can only hold primitive values, arrays, Map, Set, Uint8Array, plain objects, and instances of classes without #. Change the field, or use \`random: { runs: 1000 }\`.`
  );
}
function describeDifference(events, others) {
  const index = events.findIndex((event2, index2) => !isSame(event2, others[index2]));
  const [event, other] = [events[index], others[index]];
  if (event === void 0 || other === void 0) return;
  if (event.node !== other.node || event.message !== other.message) return;
  if (!isSame(event.payload, other.payload)) {
    return event.from && `${event.from} sends different messages`;
  }
  const change = [...event.changes, ...other.changes].find(
    (change2) => ![event, other].every(({ changes }) => changes.some((each) => isSame(each, change2)))
  );
  return change === void 0 ? `${event.node} acts differently` : `${event.node}.${change.path} differs`;
}
function isSame(one, other) {
  return JSON.stringify(one) === JSON.stringify(other);
}

// engine/world/trusted_guest.ts
function trustedGuest(evaluate, source = "") {
  return {
    source,
    instantiate: () => evaluate(),
    enter() {
    },
    leave() {
    },
    explain(thrown) {
      if (isDataLimit(thrown)) throw createDataLimitError(thrown.message);
      return describeThrown(thrown);
    }
  };
}
function describeThrown(thrown) {
  return thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
}

// engine/check/bytes.ts
var TYPE = "Uint8Array";
function packBytes(value) {
  return replaceParts(
    value,
    (part) => part instanceof Uint8Array ? addTypeLabel(TYPE, [...part]) : void 0
  );
}
function unpackBytes(value) {
  return replaceParts(value, (part) => {
    const labeled = Array.isArray(part) ? void 0 : readTypeLabel(Object.entries(part));
    return labeled?.type === TYPE ? Uint8Array.from(labeled.content) : void 0;
  });
}
function replaceParts(root, replace2) {
  const results = /* @__PURE__ */ new Map();
  const visit = (value) => {
    if (typeof value !== "object" || value === null) return value;
    if (!results.has(value)) {
      results.set(value, value);
      results.set(value, replace2(value) ?? mapContainer(value, visit));
    }
    return results.get(value);
  };
  return visit(root);
}
function mapContainer(container, map) {
  const mapList = (parts, rebuild) => {
    const mapped = parts.map((part) => map(part));
    return mapped.every((part, index) => Object.is(part, parts[index])) ? container : rebuild(mapped);
  };
  if (Array.isArray(container)) return mapList(container, (parts) => parts);
  if (container instanceof Set) return mapList([...container], (parts) => new Set(parts));
  if (container instanceof Map) {
    return mapList([...container], (entries) => new Map(entries));
  }
  if (typeof Reflect.get(container, "toJSON") === "function") return container;
  return mapList(
    Object.entries(container),
    (fields) => Object.fromEntries(fields)
  );
}

// engine/check/call_site.ts
var CALL = /^ +at (?:.*? \()?(.*:\d+:\d+)\)?$/gm;
var CALLS_MAX = 50;
function traceCallers(entry) {
  const v8Error = Error;
  const { stackTraceLimit } = v8Error;
  const trace2 = { stack: "" };
  v8Error.stackTraceLimit = CALLS_MAX;
  v8Error.captureStackTrace?.(trace2, entry);
  v8Error.stackTraceLimit = stackTraceLimit;
  return trace2.stack;
}
function findCallSite(stack) {
  return Array.from(stack.matchAll(CALL), ([, place]) => place).find((place) => !/^(?:node|ext):/.test(place));
}

// engine/check/node_guard.ts
var HANDLERS = ["onStart", "onMessage", "onTimer"];
var BE_SYNCHRONOUS = "Handlers must be synchronous, so wait with a message or with setTimer()";
var NodeGuard = class {
  /** The guarded contexts and their functions. */
  #contextParts = /* @__PURE__ */ new WeakSet();
  /** The context of the node whose constructor or handler is running. */
  running;
  /** False if a property calls a handler, rather than the simulator or the search. */
  #isInHandler = false;
  /** The node that has run last. */
  #lastId;
  #tasksAfterHandler = [];
  /** The first reason why the check cannot judge the nodes. */
  #refusal;
  enterHandler() {
    this.#isInHandler = true;
  }
  /** Ends a handler. Throws if it has been refused, even if it has caught that error. */
  leaveHandler() {
    this.#isInHandler = false;
    this.running = void 0;
    while (this.#tasksAfterHandler.length > 0) this.#tasksAfterHandler.shift()();
    if (this.#refusal !== void 0) throw this.#refusal;
  }
  /** Runs a task when the running handler has ended. */
  afterHandler(task) {
    this.#tasksAfterHandler.push(task);
  }
  /** Runs a function as if no handler were running. */
  runUnwatched(run) {
    const { running } = this;
    this.running = void 0;
    try {
      return run();
    } finally {
      this.running = running;
    }
  }
  /**
   * Makes the check throw at the end of the running handler, and returns that error.
   *
   * @param stack is a stack trace that shows the line at fault.
   */
  refuse(what, remedy, stack = "") {
    const site = findCallSite(stack);
    const place = site === void 0 ? "" : ` at ${site}`;
    return this.#refusal ??= new Error(
      `Cannot check these nodes: ${this.#lastId} ${what}${place}. ${remedy}.`
    );
  }
  /** Returns whether a value is a guarded context, or one of its functions. */
  isContextPart(value) {
    return this.#contextParts.has(value);
  }
  /** Returns a context that throws outside of handlers, where its effects would be lost. */
  wrapContext(context) {
    const guard = (name, method) => (...values) => {
      if (this.running !== void 0) return unpackBytes(method(...values.map(packBytes)));
      if (this.#refusal !== void 0) return;
      throw new Error(`${context.id} called ${name}() outside of a handler. ${BE_SYNCHRONOUS}`);
    };
    const guarded = Object.fromEntries(
      Object.entries(context).map(([name, part]) => [
        name,
        // Traces leave out a context, which they recognize by its `random`.
        typeof part === "function" && name !== "random" ? guard(name, part) : part
      ])
    );
    for (const part of [guarded, ...Object.values(guarded)]) {
      if (part === guarded || typeof part === "function") this.#contextParts.add(part);
    }
    return Object.freeze(guarded);
  }
  /**
   * Returns a subclass whose handlers throw if they are missing, or leave work for later.
   *
   * @param afterInput is called when the node has handled a message or a timer, or has thrown.
   */
  wrapClass(Class, afterInput) {
    const assertFinished = (name, result) => this.#assertFinished(name, result);
    let ownContext;
    const enter = () => {
      if (this.#isInHandler) this.running = ownContext;
      this.#lastId = ownContext.id;
    };
    const guard = (name, handler) => function(...values) {
      if (handler === void 0) throw new TypeError(`Add a method ${name} to ${Class.name}`);
      enter();
      try {
        assertFinished(name, handler.apply(this, values.map(unpackBytes)));
      } finally {
        if (name !== "onStart") afterInput?.(this);
      }
    };
    class Guarded extends Class {
      constructor(context) {
        ownContext = context;
        enter();
        super(context);
        for (const name of HANDLERS) {
          const field = Object.getOwnPropertyDescriptor(this, name)?.value;
          if (typeof field === "function") Reflect.set(this, name, guard(name, field));
        }
      }
    }
    for (const name of HANDLERS) {
      const handler = Class.prototype[name];
      if (handler === void 0 && name === "onStart") continue;
      Reflect.set(Guarded.prototype, name, guard(name, handler));
    }
    Guarded.prototype.constructor = Class;
    return Guarded;
  }
  #assertFinished(name, result) {
    if (result instanceof Promise) {
      this.runUnwatched(() => result.catch(() => {
      }));
      throw this.refuse(`returned a promise from ${name}()`, BE_SYNCHRONOUS);
    }
    if (/Generator\]$/.test(Object.prototype.toString.call(result))) {
      throw this.refuse(`returned a generator from ${name}()`, BE_SYNCHRONOUS);
    }
  }
};

// engine/check/protocol.ts
var FIELD_LENGTH_MAX = 200;
function isReturn(observation) {
  return observation.kind === "note" && observation.label === "return";
}
var Protocol = class {
  /** @param createHistory is needed for `linearizable`. Figures do without it, and without its code. */
  constructor(settings, createHistory) {
    this.settings = settings;
    this.createHistory = createHistory;
    const { guard } = this;
    const ids = this.ids = Object.keys(settings.nodes);
    const classes = ids.map((id) => guard.wrapClass(settings.nodes[id]));
    this.neverTrue = new Set(Object.keys(settings.sometimes));
    this.#unknownNodes = new Proxy(
      {},
      {
        get(target, name) {
          if (typeof name === "symbol" || name === "toJSON" || name in target) {
            return Reflect.get(target, name);
          }
          throw new TypeError(`There is no node "${name}": the nodes are ${ids.join(", ")}`);
        }
      }
    );
    const spawn = (context) => {
      const index = ids.indexOf(context.id);
      return this.running[index] = new classes[index](guard.wrapContext(context));
    };
    this.scenario = { nodes: ids, spawn, stepsMax: settings.random.steps };
    const guest = {
      ...trustedGuest(() => ({})),
      enter: () => guard.enterHandler(),
      leave: () => guard.leaveHandler(),
      explain: (thrown) => describeThrown(this.thrown = thrown)
    };
    const stats = { schedules: 0, events: 0, states: 0 };
    this.runContext = { guest, seed: settings.random.seed, slug: "", stats };
  }
  settings;
  createHistory;
  ids;
  guard = new NodeGuard();
  scenario;
  runContext;
  /** The nodes of the simulator's current run. `PropertyMonitor` removes those that crash. */
  running = [];
  /** Names of the `sometimes` properties that have not been true so far, in any run. */
  neverTrue;
  /** True once an operation has returned in some run: see `OperationHistory`. */
  hasReturned = false;
  /** For each node, the classes of all objects that a finished search has seen in its fields. */
  classesByNode = [];
  /** The last exception of a handler or property. */
  thrown;
  /** The prototype of the object that properties get. It rejects unknown names. */
  #unknownNodes;
  /** Evaluates `always` and `sometimes` in a state. Returns the first property that fails. */
  visit(objects) {
    for (const name in this.settings.always) {
      const result = this.evaluate("always", name, objects);
      if (result !== true) return { name, problem: result || "is false" };
    }
    for (const name in this.settings.sometimes) {
      const result = this.evaluate("sometimes", name, objects);
      if (result === true) this.neverTrue.delete(name);
      else if (result !== false) return { name, problem: result };
    }
  }
  /** Returns whether a property holds, or else words for why it has no answer. */
  evaluate(kind, name, objects) {
    const nodes = Object.create(this.#unknownNodes);
    this.ids.forEach((id, index) => nodes[id] = objects[index]);
    try {
      const result = this.settings[kind][name](nodes);
      return typeof result === "boolean" ? result : `returned ${result} instead of true or false`;
    } catch (error) {
      return `threw ${this.runContext.guest.explain(error)}`;
    }
  }
  /** Returns a line with the fields of each node. */
  describe(objects) {
    return this.ids.map((id, index) => {
      const node = objects[index];
      if (node === void 0) return `${id} is down, so properties see it as undefined`;
      const fields = Object.entries(toJson(node, (value) => this.guard.isContextPart(value))).map(([name, value]) => `${JSON.stringify(name)}:${shorten(JSON.stringify(value))}`);
      return `${id}: {${fields.join()}}`.replaceAll(':"undefined"', ":undefined");
    }).join("\n");
  }
};
function shorten(text) {
  return text.length > FIELD_LENGTH_MAX ? `${text.slice(0, FIELD_LENGTH_MAX)}\u2026` : text;
}

// engine/check/property_monitor.ts
var SETTLE_STEPS_MAX2 = 5e4;
var SETTLE_PARTS = 100;
var PropertyMonitor = class {
  #protocol;
  #history;
  /** Names of the `eventually` properties that have not been true since the faults ended. */
  #awaited;
  /** Names of the `eventuallyAlways` properties, and whether each has been true since then. */
  #lasting;
  #step = 0;
  /** The step and time at which the faults ended. */
  #faultsEnd;
  #settledMs = 0;
  /** Time from the end of the faults to the last step. */
  #stepMs = 0;
  constructor(protocol) {
    const { eventually: eventually2, eventuallyAlways } = protocol.settings;
    this.#protocol = protocol;
    this.#history = protocol.createHistory?.();
    this.#awaited = new Set(Object.keys(eventually2));
    this.#lasting = new Map(Object.keys(eventuallyAlways).map((name) => [name, false]));
    protocol.running.fill(void 0);
  }
  observe(moment, observation) {
    const { node, step, timeMs } = moment;
    const sinceFaultsMs = timeMs - (this.#faultsEnd?.timeMs ?? timeMs);
    const violation = step > this.#step ? this.#checkState(sinceFaultsMs) : void 0;
    if (violation !== void 0) return violation;
    this.#step = step;
    this.#stepMs = sinceFaultsMs;
    const { running, ids } = this.#protocol;
    if (observation.kind === "crash") running[ids.indexOf(node)] = void 0;
    if (observation.kind === "threw") {
      return this.#report("no handler throws", `${node} threw ${observation.message}`);
    }
    if (observation.kind === "settle") {
      this.#faultsEnd ??= { step, timeMs };
      this.#settledMs += observation.forMs;
    }
    if (isReturn(observation)) this.#protocol.hasReturned = true;
    const problem = this.#history?.observe(moment, observation)?.message;
    if (problem !== void 0) return this.#report("the operations are linearizable", problem);
    const isEndless = step - (this.#faultsEnd?.step ?? step) > SETTLE_STEPS_MAX2;
    return isEndless ? this.#giveUp() : void 0;
  }
  finish() {
    const { settleMs } = this.#protocol.settings;
    return this.#checkState(this.#settledMs) ?? (this.#settledMs < settleMs ? void 0 : this.#reportAwaited(`${settleMs} ms`));
  }
  /**
   * Ends the faults in the monitor's world, and waits for the properties about that time. If the run
   * fails, returns the actions that complete its schedule.
   */
  finishRun(world) {
    if (world.isOver) return [];
    const { settleMs } = this.#protocol.settings;
    const atMs = world.nowMs;
    while (this.#awaited.size > 0 && this.#settledMs < settleMs && !world.isOver) {
      world.settle(Math.min(Math.ceil(settleMs / SETTLE_PARTS), settleMs - this.#settledMs));
    }
    if (this.#awaited.size === 0 && this.#lasting.size > 0) this.#watchLastingProperties(world);
    world.finish();
    if (world.violations[0] === void 0) return void 0;
    const forMs = Math.max(settleMs, this.#settledMs);
    return this.#faultsEnd === void 0 ? [] : [{ kind: "settle", forMs, atMs }];
  }
  /** Runs to the end of `settleMs`. Then runs until all timers have fired, and for `settleMs` more. */
  #watchLastingProperties(world) {
    const { settleMs } = this.#protocol.settings;
    if (!world.isOver) world.settle(settleMs - this.#settledMs);
    const timers = world.states.flatMap(({ timers: timers2 }) => [...timers2.values()]);
    const forMs = settleMs + Math.max(0, ...timers.map(({ dueMs }) => dueMs - world.nowMs));
    if (!world.isOver) world.settle(forMs);
  }
  /** @param untilMs the time from the end of the faults to the end of this state. */
  #checkState(untilMs) {
    const protocol = this.#protocol;
    const broken = protocol.visit(protocol.running);
    if (broken !== void 0) return this.#reportBroken(broken);
    if (this.#faultsEnd === void 0 || protocol.running.includes(void 0)) return;
    for (const name of this.#awaited) {
      const result = protocol.evaluate("eventually", name, protocol.running);
      if (result === true) this.#awaited.delete(name);
      else if (result !== false) return this.#reportBroken({ name, problem: result });
    }
    const { settleMs } = protocol.settings;
    for (const [name, hasBeenTrue] of this.#lasting) {
      const result = protocol.evaluate("eventuallyAlways", name, protocol.running);
      if (result === true) this.#lasting.set(name, true);
      else if (result !== false) return this.#reportBroken({ name, problem: result });
      else if (untilMs > settleMs) {
        const problem = hasBeenTrue ? `does not stay true: it is false ${Math.max(settleMs, this.#stepMs)} ms later` : `stays false for ${settleMs} ms`;
        return this.#reportAfterFaults({ name, problem });
      }
    }
  }
  /** Reports a property that is still open after too many steps. */
  #giveUp() {
    const [name] = this.#lasting.keys();
    const problem = `cannot be watched for more than ${SETTLE_STEPS_MAX2} steps: lower \`settleMs\`, or let fewer short timers fire before the longest one`;
    return this.#reportAwaited(`${SETTLE_STEPS_MAX2} steps`) ?? (name === void 0 ? void 0 : this.#reportAfterFaults({ name, problem }));
  }
  #reportBroken({ name, problem }) {
    return this.#report(name, `"${name}" ${problem}`);
  }
  #report(property, what) {
    const when = this.#step === 0 ? "At the start" : `At step ${this.#step}`;
    return this.#createViolation(property, `${when}, ${what.replace(/\.$/, "")}.`, this.#step);
  }
  #reportAwaited(duration) {
    const [name] = this.#awaited;
    if (name === void 0) return;
    return this.#reportAfterFaults({ name, problem: `stays false for ${duration}` });
  }
  #reportAfterFaults({ name, problem }) {
    const { step } = this.#faultsEnd;
    const message = `The faults end at step ${step}, but "${name}" ${problem}.`;
    return this.#createViolation(name, message, step);
  }
  #createViolation(property, message, step) {
    const fields = this.#protocol.describe(this.#protocol.running);
    return { property, message, steps: [step], nodes: [], fields };
  }
};

// engine/check/check_error.ts
var SETTLE_STEPS_SHOWN = 8;
var VIEWER_URL = "http://127.0.0.1:8000/theatre";
var PRINTED_LINK_LENGTH_MAX = 2e3;
var CheckError = class extends Error {
  // These are private, since a runtime prints an error's ordinary fields in full.
  #counterexample;
  #link;
  constructor(message, options) {
    super(message, options);
    this.#counterexample = options.counterexample;
    this.#link = options.link;
  }
  /** The failing run, as JSON data. Its `check` is the name of the property. */
  get counterexample() {
    return this.#counterexample;
  }
  /** Opens the run in a local site's viewer. Undefined if the run has no steps, or is too large. */
  get link() {
    return this.#link;
  }
};
function createCheckError(protocol, failure) {
  const { runContext, scenario, ids } = protocol;
  const monitor = () => new PropertyMonitor(protocol);
  const shrunk = shrink({ runContext, scenario, ...failure, monitor });
  if (shrunk === void 0) return createHiddenStateError(protocol.thrown);
  const { seed, schedule, world } = shrunk;
  const violation = shrunk.violation;
  const { property, message, steps: [culprit], fields } = violation;
  const isSettle = shrunk.events[culprit - 1]?.kind === "settle";
  const eventsMax = culprit + (isSettle ? SETTLE_STEPS_SHOWN : 0);
  protocol.thrown = void 0;
  const { events } = replayScenario(
    { runContext, scenario, seed, schedule, monitor: monitor(), eventsMax }
  );
  const trace2 = { version: TRACE_VERSION, slug: "", seed, nodes: ids, events };
  const counterexample = {
    check: property,
    plan: protocol.settings.random.runs > 0 ? "random runs" : "search",
    seed,
    schedule,
    program: "",
    trace: trace2,
    culprit,
    slice: events.length > 0 ? causalSlice(events, [culprit]) : [],
    sentence: splitViolation(violation, ids)
  };
  const link = createLink(counterexample, message);
  const diagram = formatTrace(trace2, { culprit, rows: foldEvents({ trace: trace2, culprit }) }) + (isSettle && world.step > eventsMax ? "\n ..." : "");
  const parts = [message, events.length > 0 && diagram, fields, link && describeLink(link)];
  return new CheckError(`${parts.filter(Boolean).join("\n\n")}
`, {
    counterexample,
    link,
    ...protocol.thrown !== void 0 && { cause: protocol.thrown }
  });
}
function createLink(run, message) {
  const { length } = run.trace.events;
  if (length === 0 || length > EVENTS_MAX) return;
  const counterexample = { ...run, trace: { ...run.trace, events: abridgeEvents(run) } };
  const json = JSON.stringify({ promise: `Property: ${run.check}`, message, counterexample });
  const bytes = new TextEncoder().encode(json);
  if (bytes.length > SHARED_RUN_BYTES_MAX) return;
  const base64 = btoa(Array.from(deflateSync(bytes), (byte) => String.fromCharCode(byte)).join(""));
  return `${VIEWER_URL}#${base64.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "")}`;
}
function describeLink(link) {
  const start = "To step through this run, start a Truthlab site and open";
  return link.length > PRINTED_LINK_LENGTH_MAX ? `${start} this error's \`link\`. It is too long to print.` : `${start}
${link}`;
}

// engine/check/options.ts
var PROPERTY_KINDS = ["always", "sometimes", "eventually", "eventuallyAlways"];
var DEFAULTS = {
  nodes: {},
  always: {},
  sometimes: {},
  eventually: {},
  eventuallyAlways: {},
  linearizable: void 0,
  faults: { crashes: 0, losses: 0, duplicates: 0, timeouts: Infinity },
  settleMs: 1e4,
  statesMax: 2e5,
  harmlessVariables: [],
  random: { runs: 0, steps: 200, seed: 1 }
};
var NUMBER_MAX = 2147483646;
function readOptions(options) {
  const given = withDefaults("the options", options, DEFAULTS);
  const faults = withDefaults("`faults`", given.faults, DEFAULTS.faults);
  const random = withDefaults("`random`", given.random, DEFAULTS.random);
  const { nodes, linearizable: linearizable2, settleMs, statesMax, harmlessVariables: names } = given;
  const { timeouts, ...others } = faults;
  requireNumbers(timeouts === Infinity ? others : faults, 0);
  requireNumbers({ settleMs, statesMax }, 1);
  if (options.random !== void 0) requireNumbers({ runs: random.runs, steps: random.steps }, 1);
  if (!Number.isInteger(random.seed)) throw new TypeError("Expected `seed` to be a whole number");
  requireFunctions("nodes", nodes, "{ n1: MyClass }");
  for (const kind of PROPERTY_KINDS) {
    requireFunctions(kind, given[kind], '{ "name of the property": (nodes) => true }');
  }
  if (!Array.isArray(names) || names.some((name) => typeof name !== "string")) {
    throw new TypeError('Expected `harmlessVariables` to be a list of names, such as ["log"]');
  }
  if (linearizable2 !== void 0 && typeof Object(linearizable2).allows !== "function") {
    throw new TypeError("Expected `linearizable` to be a model, such as registerModel()");
  }
  if (!linearizable2 && PROPERTY_KINDS.every((kind) => Object.keys(given[kind]).length === 0)) {
    throw new TypeError("There is nothing to check: add a property to `always` or `eventually`");
  }
  return { ...given, faults, random };
}
function withDefaults(what, given, defaults) {
  const names = Object.keys(defaults).join(", ");
  if (!isRecord(given)) throw new TypeError(`Expected ${what} to be an object with ${names}`);
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(defaults, name));
  if (unknown !== void 0) {
    throw new TypeError(`Unknown name "${unknown}" in ${what}: expected ${names}`);
  }
  const entries = Object.entries(given).filter(([, value]) => value !== void 0);
  return { ...defaults, ...Object.fromEntries(entries) };
}
function requireNumbers(numbers, min) {
  for (const [name, value] of Object.entries(numbers)) {
    if (Number.isInteger(value) && value >= min && value <= NUMBER_MAX) continue;
    throw new RangeError(`Expected \`${name}\` to be a whole number from ${min} to ${NUMBER_MAX}`);
  }
}
function requireFunctions(name, value, example) {
  if (isRecord(value) && Object.values(value).every((part) => typeof part === "function")) return;
  throw new TypeError(`Expected \`${name}\` to be an object such as ${example}`);
}
function isRecord(value) {
  return typeof value === "object" && value !== null && !(Symbol.iterator in value);
}

// engine/monitors/parse_canonical_text.ts
var STRING = /"(?:[^"\\]|\\.)*"/y;
var KEY = /"(?:[^"\\]|\\.)*":|[^:,{}]*:/y;
var WORD = /null|undefined|true|false|NaN|-?Infinity|-?\d+n|-?\d[\d.]*(?:e[+-]\d+)?/y;
var OPENING = /\[|\{|Map\{|Set\{/y;
var CONSTANTS = {
  null: null,
  undefined: void 0,
  true: true,
  false: false
};
function parseCanonicalText(text) {
  try {
    const parser = new Parser(text);
    const value = parser.readValue();
    return parser.isAtEnd ? { value } : void 0;
  } catch (error) {
    if (error instanceof SyntaxError) return void 0;
    throw error;
  }
}
var Parser = class {
  constructor(text) {
    this.text = text;
  }
  text;
  #position = 0;
  get isAtEnd() {
    return this.#position === this.text.length;
  }
  readValue() {
    switch (this.#take(OPENING)) {
      case "[":
        return this.#readParts(/\]/y, () => this.readValue());
      case "Set{":
        return new Set(this.#readParts(/\}/y, () => this.readValue()));
      case "Map{":
        return new Map(this.#readParts(/\}/y, () => this.#readEntry()));
      case "{":
        return Object.fromEntries(this.#readParts(/\}/y, () => this.#readField()));
    }
    const word = this.#take(WORD);
    if (word === void 0) return JSON.parse(this.#expect(STRING));
    if (Object.hasOwn(CONSTANTS, word)) return CONSTANTS[word];
    return word.endsWith("n") ? BigInt(word.slice(0, -1)) : Number(word);
  }
  #readEntry() {
    const key = this.readValue();
    this.#expect(/:/y);
    return [key, this.readValue()];
  }
  #readField() {
    const key = this.#expect(KEY).slice(0, -1);
    return [key.startsWith('"') ? JSON.parse(key) : key, this.readValue()];
  }
  #readParts(end, readPart) {
    const parts = [];
    while (this.#take(end) === void 0) {
      if (parts.length > 0) this.#expect(/,/y);
      parts.push(readPart());
    }
    return parts;
  }
  #expect(pattern) {
    const token = this.#take(pattern);
    if (token === void 0) throw new SyntaxError(`Expected ${pattern} at ${this.#position}`);
    return token;
  }
  #take(pattern) {
    pattern.lastIndex = this.#position;
    const token = pattern.exec(this.text)?.[0];
    this.#position += token?.length ?? 0;
    return token;
  }
};

// engine/monitors/canonical_text.ts
function canonicalText(value) {
  switch (typeof value) {
    case "string":
      return JSON.stringify(value);
    case "bigint":
      return `${value}n`;
    case "object":
      return value === null ? "null" : canonicalObject(value);
    default:
      return String(value);
  }
}
function canonicalObject(value) {
  if (Array.isArray(value)) return `[${value.map(canonicalText).join()}]`;
  if (value instanceof Map) {
    const entries = [...value].map(([key, part]) => `${canonicalText(key)}:${canonicalText(part)}`);
    return `Map{${entries.sort().join()}}`;
  }
  if (value instanceof Set) return `Set{${[...value].map(canonicalText).sort().join()}}`;
  const fields = [];
  for (const key of Object.keys(value)) {
    const part = value[key];
    if (part !== void 0) fields.push(`${key}:${canonicalText(part)}`);
  }
  return `{${fields.sort().join()}}`;
}
var SHOWN_LENGTH_MAX = 200;
var CONFUSING_CHARACTER = /[\u0300-\u036f\u007f-\u00a0\u00ad\u2000-\u200f\u2028-\u202f\ufeff\uffff]/g;
function formatValue(text) {
  const parsed = notation && parseCanonicalText(text);
  const shown = escapeConfusingCharacters(parsed ? notation.format(parsed.value) : text);
  return shown.length > SHOWN_LENGTH_MAX ? `${shown.slice(0, SHOWN_LENGTH_MAX)}\u2026` : shown;
}
function escapeConfusingCharacters(code) {
  return code.replace(
    CONFUSING_CHARACTER,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`
  );
}

// engine/linearizability/configuration_set.ts
var CAPACITY_MIN = 1 << 4;
var ALL_BITS = 4294967295;
var ConfigurationSet = class {
  #completedBits;
  #pendingBits;
  #completedCount;
  #stateIds = /* @__PURE__ */ new Map();
  #operationsHash = 0;
  /**
   * Hash table with open addressing. Each slot contains the start of a configuration in the arena,
   * plus one. 0 means that the slot is empty.
   */
  #slots = new Uint32Array(CAPACITY_MIN);
  #hashes = new Int32Array(CAPACITY_MIN);
  #count = 0;
  /** All configurations, one after the other, as `#write` stores them. */
  #arena = new Uint32Array(CAPACITY_MIN * 8);
  #arenaEnd = 0;
  constructor(completedCount, pendingCount) {
    this.#completedCount = completedCount;
    this.#completedBits = new Uint32Array(completedCount + 31 >> 5);
    this.#pendingBits = new Uint32Array(pendingCount + 31 >> 5);
  }
  /**
   * Returns true if the current order contains the operation with this number. Pending operations
   * have the highest numbers.
   */
  has(operation) {
    const isPending = operation >= this.#completedCount;
    const words = isPending ? this.#pendingBits : this.#completedBits;
    const bit = isPending ? operation - this.#completedCount : operation;
    return (words[bit >> 5] >>> (bit & 31) & 1) === 1;
  }
  /** Adds an operation to the current order, or removes it if it is there. */
  toggle(operation) {
    const isPending = operation >= this.#completedCount;
    const words = isPending ? this.#pendingBits : this.#completedBits;
    const bit = isPending ? operation - this.#completedCount : operation;
    words[bit >> 5] ^= 1 << (bit & 31);
    this.#operationsHash ^= mixBits(operation + 1);
  }
  /**
   * Adds the configuration of the current order and this state. Returns false if the set contains
   * it already.
   */
  add(stateKey) {
    let stateId = this.#stateIds.get(stateKey);
    if (stateId === void 0) this.#stateIds.set(stateKey, stateId = this.#stateIds.size);
    const hash = this.#operationsHash ^ mixBits(~stateId);
    const start = this.#arenaEnd;
    this.#write(stateId);
    let slot = hash & this.#slots.length - 1;
    for (; this.#slots[slot] !== 0; slot = slot + 1 & this.#slots.length - 1) {
      if (this.#hashes[slot] === hash && this.#isSameConfiguration(this.#slots[slot] - 1, start)) {
        this.#arenaEnd = start;
        return false;
      }
    }
    this.#slots[slot] = start + 1;
    this.#hashes[slot] = hash;
    if (++this.#count * 2 > this.#slots.length) this.#grow();
    return true;
  }
  /**
   * Appends a configuration to the arena, as words: length, state, pending operations, index of the
   * first stored word, and the stored words of the bit set.
   */
  #write(stateId) {
    const words = this.#completedBits;
    let firstIndex = 0;
    while (firstIndex < words.length && words[firstIndex] === ALL_BITS) firstIndex++;
    let lastIndex = words.length - 1;
    while (lastIndex >= firstIndex && words[lastIndex] === 0) lastIndex--;
    const length = 3 + this.#pendingBits.length + lastIndex - firstIndex + 1;
    if (this.#arenaEnd + length > this.#arena.length) {
      const larger = new Uint32Array(2 * (this.#arena.length + length));
      larger.set(this.#arena);
      this.#arena = larger;
    }
    const arena = this.#arena;
    let offset = this.#arenaEnd;
    arena[offset++] = length;
    arena[offset++] = stateId;
    arena[offset++] = firstIndex;
    for (let index = 0; index < this.#pendingBits.length; index++) {
      arena[offset++] = this.#pendingBits[index];
    }
    for (let index = firstIndex; index <= lastIndex; index++) arena[offset++] = words[index];
    this.#arenaEnd = offset;
  }
  #isSameConfiguration(one, other) {
    const arena = this.#arena;
    const length = arena[one];
    for (let index = 0; index < length; index++) {
      if (arena[one + index] !== arena[other + index]) return false;
    }
    return true;
  }
  #grow() {
    const slots = new Uint32Array(2 * this.#slots.length);
    const hashes = new Int32Array(slots.length);
    for (let oldSlot = 0; oldSlot < this.#slots.length; oldSlot++) {
      if (this.#slots[oldSlot] === 0) continue;
      let slot = this.#hashes[oldSlot] & slots.length - 1;
      while (slots[slot] !== 0) slot = slot + 1 & slots.length - 1;
      slots[slot] = this.#slots[oldSlot];
      hashes[slot] = this.#hashes[oldSlot];
    }
    this.#slots = slots;
    this.#hashes = hashes;
  }
};
function mixBits(number) {
  let mixed = Math.imul(number ^ number >>> 16, 569420461);
  mixed = Math.imul(mixed ^ mixed >>> 15, 1935289751);
  return mixed ^ mixed >>> 15;
}

// engine/linearizability/owed_reads.ts
var OwedReads = class {
  /** By operation: how it changes the count when it is added to the order. */
  #changes;
  #count = 0;
  constructor(model, operations) {
    this.#changes = new Int32Array(operations.length);
    const overwrites = operations.flatMap(
      ({ input }, index) => model.isRead(input) ? [] : [{ index, state: model.apply(model.initial, input) }]
    );
    const sources = [{ index: -1, state: model.initial }, ...overwrites];
    operations.forEach(({ input, output }, read) => {
      if (!model.isRead(input)) return;
      const fitting = sources.filter(({ state }) => model.allows(state, input, output));
      if (fitting.length === 0) this.#count = Infinity;
      if (fitting.length !== 1) return;
      this.#changes[read] = -1;
      if (fitting[0].index < 0) this.#count++;
      else this.#changes[fitting[0].index]++;
    });
  }
  /** True if an overwrite would now leave a read without an explanation. */
  get hasAny() {
    return this.#count > 0;
  }
  add(operation) {
    this.#count += this.#changes[operation];
  }
  remove(operation) {
    this.#count -= this.#changes[operation];
  }
};

// engine/linearizability/history.ts
var History = class {
  #model;
  #completed;
  #pending;
  /** Overwrites that may happen at any time and any number of times. */
  #repeatableWrites;
  /** Cache of `#possibleStatesBefore`, by operation. */
  #possibleStates = [];
  /**
   * Event at each position, as a number: twice the number of its operation, plus one if it is the
   * response.
   */
  #events;
  /** Linked list of the events: for each position, the next and the previous one. */
  #nextPositions;
  #previousPositions;
  /** By operation: position of its response. */
  #responsePositions;
  #tried;
  /** For each pending operation, the previous one with the same input, or -1. */
  #earlierEqualOperations;
  #owedReads;
  constructor(model, operations, repeatableWrites = []) {
    this.#model = model;
    this.#repeatableWrites = repeatableWrites;
    this.#completed = operations.filter((operation) => operation.returnedAt !== Infinity).sort((one, other) => one.calledAt - other.calledAt);
    this.#pending = operations.filter(
      (operation) => operation.returnedAt === Infinity && !model.isRead(operation.input) && model.matters(operation.input, operations.filter((other) => other !== operation))
    ).sort((one, other) => one.calledAt - other.calledAt);
    const count = this.#completed.length;
    const events = [];
    for (let event = 0; event < 2 * count; event++) events.push(event);
    events.sort((one, other) => this.#timeOf(one) - this.#timeOf(other));
    this.#events = new Int32Array(2 * count + 1);
    this.#nextPositions = new Int32Array(2 * count + 1);
    this.#previousPositions = new Int32Array(2 * count + 1);
    this.#responsePositions = new Int32Array(count);
    for (let place = 0; place <= 2 * count; place++) {
      const event = this.#events[place] = place === 0 ? -1 : events[place - 1];
      this.#nextPositions[place] = place === 2 * count ? -1 : place + 1;
      this.#previousPositions[place] = place - 1;
      if (place > 0 && event & 1) this.#responsePositions[event >> 1] = place;
    }
    this.#tried = new ConfigurationSet(count, this.#pending.length);
    this.#earlierEqualOperations = findEarlierEqualOperations(this.#pending);
  }
  /**
   * Like `check`, for a history of only reads and overwrites, none of them repeatable. It takes
   * quadratic time to prepare, and then avoids most dead ends: see `OwedReads`.
   */
  checkRegister(budget) {
    this.#owedReads = new OwedReads(this.#model, [...this.#completed, ...this.#pending]);
    return this.check(budget);
  }
  /** Searches for an order of the operations that explains all responses. */
  check(budget) {
    const count = this.#completed.length;
    const stack = [];
    let state = this.#model.initial;
    let unorderedCount = count;
    let place = this.#firstCandidate(state);
    let overwriteIndex = -1;
    while (unorderedCount > 0) {
      if (budget.steps-- <= 0) return "unknown";
      const operation = this.#operationAt(place);
      if (operation >= 0) {
        const found = this.#tryAppend(operation, state, overwriteIndex);
        if (found !== void 0) {
          stack.push({ place, overwriteIndex: found.overwriteIndex, state });
          state = found.state;
          this.#owedReads?.add(operation);
          if (operation < count) unorderedCount--;
          if (operation < count) this.#removeEvents(place, operation);
          place = this.#firstCandidate(state);
        } else place = this.#isFittingRead(place, state) ? -1 : this.#candidateAfter(place);
        overwriteIndex = -1;
        continue;
      }
      const last = stack.pop();
      if (last === void 0) return "illegal";
      const undone = this.#operationAt(last.place);
      if (undone < count) unorderedCount++;
      if (undone < count) this.#restoreEvents(last.place, undone);
      this.#tried.toggle(undone);
      this.#owedReads?.remove(undone);
      ({ place, state } = last);
      overwriteIndex = last.overwriteIndex + 1;
    }
    return "ok";
  }
  #timeOf(event) {
    const operation = this.#completed[event >> 1];
    return event & 1 ? operation.returnedAt : operation.calledAt;
  }
  /**
   * Returns the number of the operation at a position, or -1 if the search cannot try one there.
   * Positions after the last event stand for pending operations.
   */
  #operationAt(place) {
    if (place < 0) return -1;
    if (place >= this.#events.length) return this.#completed.length + place - this.#events.length;
    return this.#events[place] & 1 ? -1 : this.#events[place] >> 1;
  }
  /** Returns the first position to try in a new configuration. */
  #firstCandidate(state) {
    const next = this.#nextPositions;
    for (let place = next[0]; this.#operationAt(place) >= 0; place = next[place]) {
      if (this.#isFittingRead(place, state)) return place;
    }
    return this.#findInvocationAnsweredAfter(0);
  }
  #isFittingRead(place, state) {
    const { input, output } = this.#operationByNumber(this.#operationAt(place));
    return this.#model.isRead(input) && this.#model.allows(state, input, output);
  }
  /**
   * Among the invocations before the first response, returns the one whose response is the next
   * after this position, or -1.
   */
  #findInvocationAnsweredAfter(position) {
    const next = this.#nextPositions;
    let found = -1;
    let foundResponse = this.#events.length;
    for (let place = next[0]; this.#operationAt(place) >= 0; place = next[place]) {
      const response = this.#responsePositions[this.#events[place] >> 1];
      if (response <= position || response > foundResponse) continue;
      found = place;
      foundResponse = response;
    }
    return found;
  }
  /**
   * Returns the next position that the search can try: invocations before the first response, then
   * pending operations.
   */
  #candidateAfter(place) {
    const firstPending = this.#events.length;
    if (place < firstPending) {
      const response = this.#responsePositions[this.#operationAt(place)];
      const next = this.#findInvocationAnsweredAfter(response);
      if (next >= 0) return next;
    }
    const deadline = this.#firstReturnTime();
    const start = place < firstPending ? 0 : place - firstPending + 1;
    for (let index = start; index < this.#pending.length; index++) {
      if (this.#pending[index].calledAt > deadline) break;
      const earlierEqual = this.#earlierEqualOperations[index];
      if (earlierEqual >= 0 && !this.#tried.has(this.#completed.length + earlierEqual)) continue;
      if (!this.#tried.has(this.#completed.length + index)) return firstPending + index;
    }
    return -1;
  }
  #firstReturnTime() {
    let place = this.#nextPositions[0];
    while ((this.#events[place] & 1) === 0) place = this.#nextPositions[place];
    return this.#timeOf(this.#events[place]);
  }
  /**
   * Appends an operation to the order if its response is possible and the configuration is new:
   * either directly (`overwriteIndex` is -1), or right after a repeatable overwrite
   * (`overwriteIndex` is the index of its state in `#possibleStatesBefore`). Tries these choices
   * from `firstOverwriteIndex` on.
   */
  #tryAppend(operation, state, firstOverwriteIndex) {
    const model = this.#model;
    const { input, output, returnedAt } = this.#operationByNumber(operation);
    if (this.#owedReads?.hasAny && !model.isRead(input)) return;
    const isPending = returnedAt === Infinity;
    if (firstOverwriteIndex < 0 && (isPending || model.allows(state, input, output))) {
      const nextState = model.apply(state, input);
      const hasNoEffect = isPending && model.keyOf(nextState) === model.keyOf(state);
      const appended = hasNoEffect ? void 0 : this.#appendIfNew(operation, nextState);
      if (appended !== void 0) return { state: appended.state, overwriteIndex: -1 };
      if (model.isRead(input) || model.isOverwrite(input)) return;
    }
    const possibleStates = this.#possibleStatesBefore(operation);
    for (let index = Math.max(0, firstOverwriteIndex); index < possibleStates.length; index++) {
      const appended = this.#appendIfNew(operation, model.apply(possibleStates[index], input));
      if (appended !== void 0) return { state: appended.state, overwriteIndex: index };
    }
  }
  /**
   * Applies each repeatable overwrite, and returns the resulting states that allow the operation's
   * response.
   */
  #possibleStatesBefore(operation) {
    const model = this.#model;
    const { input, output, returnedAt } = this.#operationByNumber(operation);
    return this.#possibleStates[operation] ??= this.#repeatableWrites.map((overwrite) => model.apply(model.initial, overwrite)).filter((state) => returnedAt === Infinity || model.allows(state, input, output));
  }
  #operationByNumber(operation) {
    const count = this.#completed.length;
    return operation < count ? this.#completed[operation] : this.#pending[operation - count];
  }
  /** Appends an operation to the order, unless that leads to a known configuration. */
  #appendIfNew(operation, state) {
    this.#tried.toggle(operation);
    if (this.#tried.add(this.#model.keyOf(state))) return { state };
    this.#tried.toggle(operation);
  }
  /** Removes both events of an operation from the list. */
  #removeEvents(place, operation) {
    this.#unlink(place);
    this.#unlink(this.#responsePositions[operation]);
  }
  #restoreEvents(place, operation) {
    this.#relink(this.#responsePositions[operation]);
    this.#relink(place);
  }
  #unlink(place) {
    const next = this.#nextPositions[place];
    const previous = this.#previousPositions[place];
    this.#nextPositions[previous] = next;
    if (next >= 0) this.#previousPositions[next] = previous;
  }
  #relink(place) {
    const next = this.#nextPositions[place];
    this.#nextPositions[this.#previousPositions[place]] = place;
    if (next >= 0) this.#previousPositions[next] = place;
  }
};
function findEarlierEqualOperations(pending) {
  const lastIndexByInput = /* @__PURE__ */ new Map();
  return pending.map(({ input }, index) => {
    const text = canonicalText(input);
    const earlierEqual = lastIndexByInput.get(text) ?? -1;
    lastIndexByInput.set(text, index);
    return earlierEqual;
  });
}

// engine/linearizability/minimize_violation.ts
var STEPS_PER_CHECK_MAX = 6e4;
var STEPS_IN_TOTAL_MAX = 3e5;
function minimizeViolation(model, operations, relaxed = []) {
  return new ViolationMinimizer(model, operations, relaxed).run();
}
var ViolationMinimizer = class {
  #model;
  /** Operations that must keep their results and their order in time. Sorted by response. */
  #strict;
  /** Relaxed operations, which may take effect at any time. */
  #relaxed;
  #stepsLeft = STEPS_IN_TOTAL_MAX;
  constructor(model, operations, relaxed) {
    this.#model = model;
    this.#relaxed = [...relaxed];
    this.#strict = operations.filter((operation) => !relaxed.includes(operation)).sort(
      (one, other) => one.returnedAt === other.returnedAt ? 0 : one.returnedAt - other.returnedAt
    );
  }
  run() {
    this.#removeAfterViolation();
    this.#relaxEarlyOperations();
    for (let size = this.#strict.length >> 1; size >= 1; size >>= 1) this.#relaxChunks(size);
    do
      while (this.#relaxChunks(1)) ;
    while (this.#removeLateRelaxedOperations());
    const context = this.#relaxed.filter(
      ({ input }) => !this.#model.isRead(input) && this.#model.matters(input, this.#strict)
    );
    return {
      operations: this.#strict.sort(compareCallTimes),
      context: context.sort(compareCallTimes)
    };
  }
  /**
   * Finds the first response that no order explains, by binary search, and removes everything after
   * it.
   */
  #removeAfterViolation() {
    const responseTimes = this.#listResponseTimes();
    let low = 0;
    let high = responseTimes.length - 1;
    while (low < high) {
      const middle = low + high >> 1;
      if (this.#isIllegal(
        this.#strictOperationsUntil(responseTimes[middle]),
        this.#relaxedOperationsUntil(responseTimes[middle])
      )) high = middle;
      else low = middle + 1;
    }
    const strict = this.#strictOperationsUntil(responseTimes[high]);
    const relaxed = this.#relaxedOperationsUntil(responseTimes[high]);
    if (this.#isIllegal(strict, relaxed)) [this.#strict, this.#relaxed] = [strict, relaxed];
  }
  /** Returns the history up to a time, with later responses still pending. */
  #strictOperationsUntil(time) {
    return this.#strict.filter(({ calledAt }) => calledAt < time).map(
      (operation) => operation.returnedAt <= time ? operation : { ...operation, returnedAt: Infinity }
    );
  }
  #relaxedOperationsUntil(time) {
    return this.#relaxed.filter(({ calledAt }) => calledAt < time);
  }
  #listResponseTimes() {
    return this.#strict.map(({ returnedAt }) => returnedAt).filter((end) => end !== Infinity);
  }
  /**
   * Removes relaxed operations that began after the last response, since they explain nothing.
   * Returns true if it removed any.
   */
  #removeLateRelaxedOperations() {
    const countBefore = this.#relaxed.length;
    this.#relaxed = this.#relaxedOperationsUntil(Math.max(...this.#listResponseTimes()));
    return this.#relaxed.length < countBefore;
  }
  /**
   * Tries to relax all but the last few operations, since most contradictions involve only recent
   * ones.
   */
  #relaxEarlyOperations() {
    for (let size = 4; size < this.#strict.length; size *= 4) {
      if (this.#relax(0, this.#strict.length - size)) return;
    }
  }
  /**
   * Tries to relax the operations chunk by chunk, from the end. Returns whether any could be
   * relaxed.
   */
  #relaxChunks(size) {
    let hasChanged = false;
    for (let end = this.#strict.length; end > 0; end -= size) {
      if (this.#relax(Math.max(0, end - size), end)) hasChanged = true;
    }
    return hasChanged;
  }
  /** Relaxes a range of operations if the history stays illegal. */
  #relax(start, end) {
    const strict = this.#strict.toSpliced(start, end - start);
    const relaxed = [...this.#relaxed, ...this.#strict.slice(start, end)];
    if (!this.#isIllegal(strict, relaxed)) return false;
    [this.#strict, this.#relaxed] = [strict, relaxed];
    return true;
  }
  #isIllegal(strict, relaxed) {
    if (this.#stepsLeft <= 0) return false;
    const model = this.#model;
    const writes = relaxed.filter(({ input }) => !model.isRead(input));
    const oneTimeWrites = writes.filter(({ input }) => !model.isOverwrite(input)).map((operation) => ({ ...operation, calledAt: -Infinity, returnedAt: Infinity }));
    const repeatableWrites = new Map(
      writes.filter(({ input }) => model.isOverwrite(input)).map(({ input }) => [canonicalText(input), input])
    );
    const budget = { steps: Math.min(this.#stepsLeft, STEPS_PER_CHECK_MAX) };
    const stepsBefore = budget.steps;
    const verdict = new History(
      model,
      [...strict, ...oneTimeWrites],
      [...repeatableWrites.values()]
    ).check(budget);
    this.#stepsLeft -= stepsBefore - Math.max(0, budget.steps) + strict.length + relaxed.length;
    return verdict === "illegal";
  }
};
function compareCallTimes(one, other) {
  return one.calledAt - other.calledAt;
}

// engine/linearizability/model.ts
function registerModel(initial = null) {
  return {
    initial,
    apply: applyToCell,
    allows(state, input, output) {
      if (input.kind === "read") return isSame2(state, output);
      return input.kind !== "cas" || isSame2(state, input.from) === (output === true);
    },
    keyOf: canonicalText,
    isRead: (input) => input.kind === "read",
    isOverwrite: (input) => input.kind === "write",
    matters: canAffectResults
  };
}
function keyValueModel(absent = null) {
  return { ...registerModel(absent), partOf: readKey };
}
function applyToCell(state, input) {
  switch (input?.kind) {
    case "read":
      return state;
    case "write":
      if (!("value" in input)) break;
      return input.value;
    case "append":
      if (!("value" in input)) break;
      return appendToCell(state, input);
    case "cas":
      if (!("from" in input && "to" in input)) break;
      return isSame2(state, input.from) ? input.to : state;
  }
  throw new UnknownOperationError(
    input,
    '{kind: "read"}, {kind: "write", value}, {kind: "append", value} or {kind: "cas", from, to}'
  );
}
function appendToCell(state, input) {
  const value = input.value;
  if (typeof state === "string" && typeof value !== "object") return state + value;
  if (typeof value === "string" && (typeof state !== "object" || state === null)) return value;
  throw new UnknownOperationError(input, "a string to append, and a register that holds one");
}
function readKey(input) {
  const key = input.key ?? "";
  if (typeof key === "object") throw new UnknownOperationError(input, "a string as its key");
  return key;
}
var UnknownOperationError = class extends TypeError {
  constructor(input, expected) {
    super(
      `The model does not know the operation ${canonicalText(input)}: expected ${expected}. Fix the code that passes operations to the model, such as a suite's readCommand`
    );
  }
};
function canAffectResults(input, others) {
  if (input.kind === "read") return false;
  if (input.kind !== "write") return true;
  return others.some(
    ({ input: other, output }) => other.kind === "read" ? isSame2(output, input.value) : other.kind === "cas" || other.kind === "append"
  );
}
function isSame2(one, other) {
  return one === other || typeof one === "object" && typeof other === "object" && one !== null && other !== null && canonicalText(one) === canonicalText(other);
}

// engine/linearizability/check_linearizability.ts
var LINEARIZABILITY_STEPS_MAX = 1e6;
var QUICK_STEPS_PER_OPERATION = 20;
function checkLinearizability(model, operations, stepsMax = LINEARIZABILITY_STEPS_MAX) {
  for (const { input } of operations) assertKnown(model, input);
  const budget = { steps: stepsMax };
  let hasUnknownPart = false;
  for (const part of splitIntoIndependentParts(model, operations)) {
    const isRegister = part.every(({ input }) => model.isRead(input) || model.isOverwrite(input));
    const unansweredWrites = part.filter(
      ({ input, returnedAt }) => returnedAt === Infinity && model.isOverwrite(input)
    );
    if (isRegister && unansweredWrites.length > 0 && isIllegalWithRepeatableWrites(model, part, unansweredWrites, budget)) {
      return { verdict: "illegal", ...minimizeViolation(model, part, unansweredWrites) };
    }
    const verdict = isRegister ? checkRegister(model, part, budget) : new History(model, part).check(budget);
    if (verdict === "illegal") return { verdict, ...minimizeViolation(model, part) };
    if (verdict === "unknown") hasUnknownPart = true;
  }
  return { verdict: hasUnknownPart ? "unknown" : "ok" };
}
function checkRegister(model, part, budget) {
  const steps = Math.min(budget.steps, QUICK_STEPS_PER_OPERATION * part.length);
  const verdict = new History(model, part).check({ steps });
  return verdict === "unknown" ? new History(model, part).checkRegister(budget) : verdict;
}
function assertKnown(model, input) {
  try {
    model.apply(model.initial, input);
  } catch (error) {
    if (error instanceof UnknownOperationError) throw error;
  }
}
function isIllegalWithRepeatableWrites(model, part, unansweredWrites, budget) {
  const quarterBudget = { steps: budget.steps >> 2 };
  const otherOperations = part.filter((operation) => !unansweredWrites.includes(operation));
  const inputsByText = new Map(unansweredWrites.map(({ input }) => [canonicalText(input), input]));
  const history = new History(model, otherOperations, [...inputsByText.values()]);
  const verdict = history.check(quarterBudget);
  budget.steps -= (budget.steps >> 2) - Math.max(0, quarterBudget.steps);
  return verdict === "illegal";
}
function splitIntoIndependentParts(model, operations) {
  const parts = /* @__PURE__ */ new Map();
  for (const operation of operations) {
    const name = model.partOf?.(operation.input) ?? "";
    const part = parts.get(name);
    if (part === void 0) parts.set(name, [operation]);
    else part.push(operation);
  }
  return [...parts.values()];
}

// engine/world/format_data.ts
function formatData(value) {
  if (notation !== void 0) return notation.format(value);
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value !== "object" || value === null) return Object.is(value, -0) ? "-0" : `${value}`;
  if (Array.isArray(value)) return `[${value.map(formatData).join(", ")}]`;
  if (value instanceof Set) return `Set {${[...value].map(formatData).join(", ")}}`;
  if (value instanceof Map) {
    const entries2 = [...value].map(([key, part]) => `${formatData(key)}: ${formatData(part)}`);
    return `Map {${entries2.join(", ")}}`;
  }
  const entries = Object.entries(value);
  const labeled = readTypeLabel(entries);
  if (labeled !== void 0) return formatData(labeled.content);
  const fields = entries.map(([key, part]) => `${formatKey(key)}: ${formatData(part)}`);
  return `{${fields.join(", ")}}`;
}
function formatKey(key) {
  return /^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(key) ? key : JSON.stringify(key);
}

// engine/check/operation_history.ts
var OperationHistory = class {
  events = [];
  /** A search would copy a model in a field, but it shares functions. */
  judge;
  constructor(model) {
    this.judge = (operations) => checkLinearizability(model, unpackBytes(operations));
  }
  observe({ node, step }, observation) {
    if (observation.kind !== "note") return;
    const { label, data } = observation;
    if (label !== "call" && label !== "return") return;
    const isOpen2 = this.events.findLast((event) => event.node === node)?.label === "call";
    this.insert({ label, node, data });
    const message = label === "return" && !isOpen2 ? `${node} noted "return" without an open "call"` : this.findProblem();
    return message === void 0 ? void 0 : { message, steps: [step] };
  }
  /** Sorts adjacent calls, and adjacent returns. Their order would only multiply the states. */
  insert(event) {
    const previous = this.events.findLastIndex(
      ({ label, node }) => label !== event.label || node <= event.node
    );
    this.events.splice(previous + 1, 0, event);
  }
  findProblem() {
    let result;
    const operations = this.listOperations();
    try {
      result = this.judge(operations);
    } catch (error) {
      return `the model threw ${error}`;
    }
    if (result.verdict === "ok") return;
    if (result.verdict === "unknown") {
      return "there are too many operations to check `linearizable`: use fewer";
    }
    const ids = [...result.context, ...result.operations].map(({ id }) => id);
    const shown = operations.filter(({ id }) => ids.includes(id));
    return `the operations are not linearizable: ${describeOperations(shown)}`;
  }
  listOperations() {
    return this.events.flatMap(({ label, node, data }, calledAt) => {
      if (label === "return") return [];
      const nextAt = this.events.findIndex((event, at) => at > calledAt && event.node === node);
      const end = this.events[nextAt]?.label === "return" ? { output: this.events[nextAt].data, returnedAt: nextAt } : { returnedAt: Infinity };
      return { id: String(calledAt), client: node, input: data, calledAt, ...end };
    });
  }
};
function describeOperations(operations) {
  return operations.map(({ client, input, output, calledAt, returnedAt }, index) => {
    const isLater = operations.slice(0, index).every((other) => other.returnedAt < calledAt);
    const link = index === 0 ? "" : isLater ? "; then " : "; ";
    const end = returnedAt === Infinity ? " without an answer" : output === void 0 ? "" : ` and got ${formatData(output)}`;
    return `${link}${client} called ${formatData(input)}${end}`;
  }).join("");
}

// engine/check/built_ins.ts
var globals = globalThis;
function findBuiltInModule(name) {
  return globals.process?.getBuiltinModule?.(name);
}

// engine/check/closure_reader.ts
var MAILBOX = "truthlab.mailbox";
var LIBRARY_URL = /^(?:node|ext|https?):|[\\/](?:node_modules|deno[\\/]npm)[\\/]/;
var ClosureReader = class {
  #session = connect();
  #libraryIds;
  read(value) {
    if (this.#session === void 0) return {};
    const mailbox = { value, parts: [] };
    Reflect.set(globalThis, MAILBOX, mailbox);
    const expression = `globalThis["${MAILBOX}"].value`;
    const objectId = this.#post("Runtime.evaluate", { expression }).result?.objectId;
    const { internalProperties = [], privateProperties = [] } = this.#post("Runtime.getProperties", { objectId, ownProperties: true });
    const properties = [...internalProperties, ...privateProperties];
    this.#post("Runtime.callFunctionOn", {
      objectId,
      functionDeclaration: `(...parts) => { globalThis["${MAILBOX}"].parts = parts; }`,
      arguments: properties.map(({ value: value2 }) => value2 ?? {})
    });
    Reflect.deleteProperty(globalThis, MAILBOX);
    return Object.fromEntries(properties.map(({ name }, index) => [name, mailbox.parts[index]]));
  }
  /** Lists the variables around a function, from the inside out. */
  readScopes(code) {
    return Array.from(this.read(code)["[[Scopes]]"] ?? []);
  }
  /** Returns whether a script belongs to a package or the runtime. The first call is slow. */
  isLibrary(scriptId) {
    if (this.#libraryIds === void 0) {
      const ids = this.#libraryIds = /* @__PURE__ */ new Set();
      this.#session?.on("Debugger.scriptParsed", ({ params }) => {
        if (LIBRARY_URL.test(params.url)) ids.add(params.scriptId);
      });
      this.#post("Debugger.enable", {});
      this.#post("Debugger.disable", {});
    }
    return this.#libraryIds.has(scriptId);
  }
  close() {
    this.#session?.disconnect();
  }
  #post(method, params) {
    const process = globals.process;
    const { nextTick } = process;
    const tasks = [];
    let reply = {};
    process.nextTick = (task) => tasks.push(task);
    try {
      this.#session.post(method, params, (_error, result) => reply = result ?? {});
    } finally {
      process.nextTick = nextTick;
    }
    for (const task of tasks) task();
    return reply;
  }
};
function connect() {
  const permission = globals.Deno?.permissions.querySync({ name: "sys", kind: "inspector" });
  if (permission !== void 0 && permission.state !== "granted") return;
  try {
    const session = new (findBuiltInModule("node:inspector")).Session();
    session.connect();
    return session;
  } catch {
    return void 0;
  }
}

// engine/check/outside_names.ts
var NAME = /[\p{L}_$][\p{L}\p{N}_$]*/gu;
var STRINGS_AND_COMMENTS = /\/\/.*|\/\*[^]*?\*\/|(["'`])(?:\\.|(?!\1)[^\\])*\1/g;
var PATTERN = /(?<=(?:[=(,:!&|?]|=>|\breturn)\s*)\/(?![*/])(?:\\.|\[.*?\]|[^/\n\\])+\//;
var TEXTS = new RegExp(`${STRINGS_AND_COMMENTS.source}|${PATTERN.source}`, "g");
var MEMBER = "this.__member__";
var BRACE_OR_MEMBER = new RegExp(
  String.raw`[{}]|(?<=(?:[{};\n]|\b(?:static|get|set|async)\s)\s*)(?<!=\s*)` + String.raw`#?${NAME.source}(?=\s*[=;(])`,
  "gu"
);
var VARIABLE = new RegExp(
  String.raw`(?<![#\p{L}\p{N}_$]|(?<!\.\.)\.)(?!(?<=[{,]\s*)[\w$]+\s*:)${NAME.source}`,
  "gu"
);
var DEFAULT_VALUE = /=(?!>)[^,)}]*/g;
var DECLARATIONS = [
  /\b(?:const|let|var)\b.*?(?:[=;]|\sof\s|\sin\s)/gs,
  /,\s*[\w$]+\s*=(?!=)/g,
  /(?<!\b(?:if|for|while|switch)\s*)\([^()]*\)\s*(?:\{|=>)/g,
  /[\w$]+\s*=>/g
];
var PLACE = String.raw`(?<![.#\p{L}\p{N}_$])(${NAME.source})((?:\.get\([^()]*\)|\??\.#?[\w$]+|\[[^\]]*\]+)*)`;
var CHANGING_CALL = /\.(?:add|clear|delete|pop|push|set|shift|splice|unshift)\(/.source;
var OPERATOR = /\s*(?:\+\+|--|(?:[-+*/%]|\?\?|\|\||&&)?=(?![=>]))/.source;
var CALLS = new RegExp(`${PLACE}${CHANGING_CALL}`, "gu");
var WRITES = [
  new RegExp(`${PLACE}${OPERATOR}`, "gu"),
  new RegExp(String.raw`(?:\+\+|--|\bdelete\s)${PLACE}`, "gu")
];
var KEYWORDS = ["this", "super", "return", "else", "Reflect"];
function listOutsideNames(source) {
  return listNames(source, (code) => code.match(VARIABLE) ?? []);
}
function listOutsideWrites(source, isCollection = () => true) {
  return listNames(source, (code) => {
    const writes = WRITES.flatMap((pattern) => [...code.matchAll(pattern)]);
    const calls = [...code.matchAll(CALLS)].filter(([, name]) => isCollection(name));
    return [...calls, ...writes].map(([, name]) => name);
  });
}
function listNames(source, find) {
  const members = simplify(source).split(MEMBER).map((code) => `${MEMBER} ${code}`);
  return [...new Set(members.flatMap((code) => withoutOwnNames(find(code), code)))];
}
function simplify(source) {
  const code = source.replace(
    TEXTS,
    (text, quote2) => quote2 === "`" ? `(${text.match(/(?<=\$\{)[^{}"'`]*/g) ?? ""})+""` : '""'
  );
  if (!/^class\b/.test(code)) return code;
  let depth = 0;
  return code.replace(BRACE_OR_MEMBER, (text) => {
    if (text === "{") depth++;
    else if (text === "}") depth--;
    else if (depth === 1) return MEMBER;
    return text;
  });
}
function withoutOwnNames(names, code) {
  const declarations = DECLARATIONS.flatMap((pattern) => code.match(pattern) ?? []).map((declaration) => declaration.replace(DEFAULT_VALUE, ""));
  const ownNames = /* @__PURE__ */ new Set([...KEYWORDS, ...declarations.join(" ").match(NAME) ?? []]);
  return names.filter((name) => !ownNames.has(name));
}

// engine/check/runtime_functions.ts
var START_MS = Date.UTC(2030, 0);
var USE_CLOCK = "Use setTimer() for a deadline, or Date.now() with `random: { runs: 1000 }`";
var USE_RANDOM = "Use a fixed value, or Math.random() with `random: { runs: 1000 }`";
var USE_DISK = "Use the context's save() and load() instead of files";
var USE_MESSAGES = "Make the other process a node, and send it a message";
function listRuntimeFunctions() {
  const { process, Deno, Temporal } = globals;
  const [fs, nodeCrypto] = [findBuiltInModule("node:fs"), findBuiltInModule("node:crypto")];
  const functions = [];
  const add = ([prefix, owner], keys, treatment) => {
    for (const key of keys) {
      if (owner === void 0 || typeof Reflect.get(owner, key) !== "function") continue;
      functions.push({ owner, key, name: prefix + key, ...treatment });
    }
  };
  const later = { remedy: BE_SYNCHRONOUS };
  add(["", globalThis], ["setTimeout", "setInterval", "setImmediate"], later);
  add(["", globalThis], ["queueMicrotask", "fetch"], later);
  add(["process.", process], ["nextTick"], later);
  add(["AbortSignal.", globalThis.AbortSignal], ["timeout"], later);
  const subtle = globalThis.SubtleCrypto?.prototype;
  add(["crypto.subtle.", subtle], listKeys2(subtle, /^(?!constructor)/), later);
  add(["fs.", fs], listKeys2(fs, /Sync$/), { remedy: USE_DISK });
  add(["Deno.", Deno], listKeys2(Deno, /Sync$/), { remedy: USE_DISK });
  const childProcess = findBuiltInModule("node:child_process");
  add(["child_process.", childProcess], listKeys2(childProcess, /Sync$/), { remedy: USE_MESSAGES });
  const clock = { remedy: USE_CLOCK };
  add(["Date.", Date], ["now"], { ...clock, simulate: readDateMs });
  add(["", globalThis], ["Date"], { ...clock, simulate: readDateMs });
  add(["performance.", performance], ["now"], { ...clock, simulate: ({ now }) => now() });
  add(["performance.", performance], ["mark", "measure"], clock);
  add(["os.", findBuiltInModule("node:os")], ["uptime"], clock);
  add(["process.hrtime.", process?.hrtime], ["bigint"], clock);
  add(["process.", process], ["hrtime", "uptime"], clock);
  add(["Temporal.Now.", Temporal?.Now], listKeys2(Temporal?.Now, /^instant$|ISO$/), clock);
  const dice = { remedy: USE_RANDOM };
  add(["Math.", Math], ["random"], { ...dice, simulate: ({ random }) => random() });
  add(["crypto.", crypto], ["getRandomValues"], { ...dice, simulate: fillAtRandom });
  add(["crypto.", crypto], ["randomUUID"], { ...dice, simulate: createUuid });
  add(["node:crypto's ", nodeCrypto], listKeys2(nodeCrypto, /^random/), dice);
  return functions;
}
function listKeys2(owner, pattern) {
  return Object.getOwnPropertyNames(owner ?? {}).filter((key) => pattern.test(key));
}
function readDateMs(context) {
  return START_MS + context.now();
}
function fillAtRandom(context, [array]) {
  const { buffer, byteOffset, byteLength } = array;
  const bytes = new Uint8Array(buffer, byteOffset, byteLength);
  bytes.set(bytes.map(() => context.random() * 256));
  return array;
}
function createUuid(context) {
  const drawDigit = () => Math.floor(context.random() * 16).toString(16);
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", drawDigit);
}

// engine/check/outside_variables.ts
var NOTICED_FUNCTIONS = /^set[A-Z]|nextTick$/;
var OWN_HIDDEN_PART = /^#|^\[\[(?:TargetFunction|BoundThis)/;
var OutsideVariables = class {
  #reader = new ClosureReader();
  #harmless;
  #runtimeFunctions = /* @__PURE__ */ new Map();
  #ownScriptIds = /* @__PURE__ */ new Set();
  #seen = /* @__PURE__ */ new Set([globalThis, console]);
  #queue = [];
  /** Functions that each throw if a part of the state has changed. */
  #assertions = [];
  constructor(harmless) {
    this.#harmless = harmless;
    this.#seen.add(globals.process?.stdout).add(globals.process?.stderr);
    for (const each of listRuntimeFunctions()) {
      this.#seen.add(each.owner);
      if (NOTICED_FUNCTIONS.test(each.name)) continue;
      this.#runtimeFunctions.set(Reflect.get(each.owner, each.key), each);
    }
  }
  /** Records the state around a node's class. Throws if code there writes to a variable. */
  watch(id, Class) {
    this.#ownScriptIds.add(this.#reader.read(Class)["[[FunctionLocation]]"]?.scriptId);
    this.assertNoWrites(id, Class);
    this.#reach([Class.name, Class], { id, variable: Class.name, code: readSource(Class) });
    while (this.#queue.length > 0) this.#record(...this.#queue.pop());
  }
  /** Throws if the text of a function, or of a class that it extends, writes to a variable. */
  assertNoWrites(id, code) {
    for (let at = code; typeof at === "function"; at = Object.getPrototypeOf(at)) {
      if (at !== code && this.#isLibrary(at)) return;
      const scopes = this.#reader.readScopes(at);
      const exists = (name) => scopes.length === 0 || scopes.some(({ object }) => name in object);
      const isCollection = (name) => mayBeCollection(scopes.map((scope) => readVariable(scope, name)).find(Boolean));
      const variable = listOutsideWrites(readSource(at), isCollection).find((name) => exists(name) && !this.#harmless.includes(name));
      if (variable !== void 0) throw createChangeError(`the code of ${id} changes`, variable);
    }
  }
  /** Throws if anything has changed since `watch`. This also sees a write through an alias. */
  assertUnchanged() {
    for (const assertion of this.#assertions) assertion();
  }
  close() {
    this.#reader.close();
  }
  #reach([key, value], origin) {
    const saved = this.#runtimeFunctions.get(value);
    const isUsed = origin.code.includes(key) || key === "[[TargetFunction]]";
    const isClass = value === Date && key !== origin.variable;
    if (saved !== void 0 && isUsed && !isClass) throw createSavedFunctionError(origin, saved);
    const isObject = typeof value === "function" || typeof value === "object" && value !== null;
    if (!isObject || this.#seen.has(value)) return;
    this.#seen.add(value);
    this.#queue.push([value, origin]);
  }
  #record(value, origin) {
    if (typeof value === "function") {
      if (this.#isLibrary(value)) return;
      this.#recordVariables(value, origin.id);
    }
    const prototype = Object.getPrototypeOf(value);
    const Class = typeof value === "function" ? prototype : prototype?.constructor;
    this.#reach(["[[Class]]", Class], origin);
    if (this.#harmless.includes(origin.variable)) return;
    if (findBuiltInModule("node:util")?.types.isGeneratorObject(value)) {
      throw createChangeError(`${origin.id} sees changes to`, origin.variable);
    }
    const parts = this.#listParts(value);
    for (const part of parts) this.#reach(part, origin);
    this.#assertions.push(() => {
      const [before, after] = [parts.flat(), this.#listParts(value).flat()];
      const isSame3 = before.length === after.length && before.every((part, index) => Object.is(part, after[index]));
      if (!isSame3) throw createChangeError(`${origin.id} sees changes to`, origin.variable);
    });
  }
  #recordVariables(user, id) {
    const code = readSource(user);
    const names = listOutsideNames(code).filter((name) => !this.#harmless.includes(name));
    const before = this.#readVariables(user, names);
    if (names.includes("globalThis")) this.#recordGlobals(id, code);
    for (const [variable, value] of before) {
      this.#reach([variable, value], { id, variable, code });
      if (typeof value === "function" && !this.#isLibrary(value)) this.assertNoWrites(id, value);
    }
    this.#assertions.push(() => {
      for (const [name, value] of this.#readVariables(user, names)) {
        if (Object.is(value, before.get(name))) continue;
        throw createChangeError(`${id} sees changes to`, name);
      }
    });
  }
  #recordGlobals(id, code) {
    for (const [, variable] of code.matchAll(/\bglobalThis\.([\w$]+)/g)) {
      const { value } = Object.getOwnPropertyDescriptor(globalThis, variable) ?? {};
      const isData = typeof value === "object" && mayBeCollection(value);
      if (isData) this.#reach([variable, value], { id, variable, code });
    }
    const before = describeGlobals();
    this.#assertions.push(() => {
      if (describeGlobals() !== before) {
        throw createChangeError(`${id} sees changes to`, "globalThis");
      }
    });
  }
  #readVariables(user, names) {
    const scopes = this.#reader.readScopes(user);
    const variables = /* @__PURE__ */ new Map();
    for (const name of names) {
      const scope = scopes.find(({ object }) => name in object);
      if (scope === void 0 || scope.description === "Global") continue;
      variables.set(name, readVariable(scope, name));
    }
    return variables;
  }
  /** Calls no getter. */
  #listParts(value) {
    if (value instanceof URL) return [["href", value.href]];
    const parts = Reflect.ownKeys(value).map((key) => {
      const field = Object.getOwnPropertyDescriptor(value, key);
      return [String(key), field?.get ?? field?.value];
    });
    if (value instanceof Date) parts.push(["time", value.getTime()]);
    if (value instanceof DataView) parts.push(["bytes", new Uint8Array(value.buffer).join()]);
    if (value instanceof Map || value instanceof Set) {
      for (const [key, item] of value.entries()) parts.push(["key", key], ["item", item]);
    }
    const code = typeof value === "function" ? value : value.constructor;
    if (!isBound(code) && !readSource(code).includes(".#")) return parts;
    const hidden = Object.entries(this.#reader.read(value));
    return [...parts, ...hidden.filter(([key]) => OWN_HIDDEN_PART.test(key))];
  }
  #isLibrary(code) {
    if (readSource(code).endsWith("{ [native code] }")) return !isBound(code);
    const location = this.#reader.read(code)["[[FunctionLocation]]"];
    if (location === void 0 || this.#ownScriptIds.has(location.scriptId)) return false;
    return this.#reader.isLibrary(location.scriptId);
  }
};
function readVariable({ object }, name) {
  try {
    return Reflect.get(object, name);
  } catch (error) {
    if (!(error instanceof ReferenceError)) throw error;
  }
}
var COLLECTIONS = [Object, Array, Map, Set, WeakMap, WeakSet, Uint8Array];
function mayBeCollection(value) {
  return typeof value !== "object" || COLLECTIONS.some((Class) => value?.constructor === Class);
}
function describeGlobals() {
  return Object.keys(globalThis).map((key) => {
    const { value = {} } = Object.getOwnPropertyDescriptor(globalThis, key);
    return `${key} ${Object(value) === value ? "" : String(value)}`;
  }).join();
}
function isBound(code) {
  return typeof code === "function" && /^bound /.test(code.name);
}
function readSource(code) {
  return typeof code === "function" ? Function.prototype.toString.call(code) : "";
}
function createChangeError(subject, variable) {
  return new Error(
    `Cannot check these nodes: ${subject} \`${variable}\`, which is outside its fields. All nodes and runs share such a variable, and it survives crashes. Move the state into a field. ` + describeOption(variable)
  );
}
function createSavedFunctionError({ id, variable }, saved) {
  const remedy = saved.simulate === void 0 ? saved.remedy : `Call ${saved.name}() directly, so that random runs can simulate it`;
  return new Error(
    `Cannot check these nodes: ${id} uses \`${variable}\`, which holds the real ${saved.name}(). ${remedy}. ${describeOption(variable)}`
  );
}
function describeOption(variable) {
  return `If it never affects what a node does, add \`harmlessVariables: ["${variable}"]\`.`;
}

// engine/world/enabled_actions.ts
function enabledActions(world) {
  const atMs = world.nowMs;
  const messages = world.queue.items.filter((item) => item.kind === "message" && !item.isGone).sort((one, other) => one.order - other.order);
  const deliverable = messages.filter((message) => canReceive(world, message));
  const createMessageAction = (kind) => (message) => ({
    kind,
    message: world.nameOf(message),
    atMs
  });
  const nodes = world.nodes.map((_, index) => index);
  const allNodes = [...world.nodes];
  const isAnyLinkCut = nodes.some((from) => nodes.some((to) => world.isCut(from, to)));
  return [
    ...deliverable.map(createMessageAction("deliver")),
    ...nodes.flatMap((node) => listTimerActions(world, node)),
    ...messages.map(createMessageAction("drop")),
    ...messages.map(createMessageAction("duplicate")),
    ...nodes.flatMap((node) => listNodeActions(world, node)),
    ...isAnyLinkCut ? [{ kind: "heal", from: allNodes, to: allNodes, atMs }] : []
  ];
}
function listTimerActions(world, index) {
  const { timers, isPaused } = world.states[index];
  if (!world.isRunning(index) || isPaused) return [];
  const node = world.nodes[index];
  return [...timers.values()].map(({ name, atMs }) => ({
    kind: "fire",
    node,
    timer: name,
    // A timer never fires early.
    atMs: Math.max(atMs, world.nowMs)
  }));
}
function listNodeActions(world, index) {
  const nodeAndTime = { node: world.nodes[index], atMs: world.nowMs };
  if (!world.isRunning(index)) return [{ kind: "restart", ...nodeAndTime }];
  return [
    { kind: "crash", ...nodeAndTime, losesUnsynced: false },
    { kind: "crash", ...nodeAndTime, losesUnsynced: true },
    { kind: world.states[index].isPaused ? "resume" : "pause", ...nodeAndTime }
  ];
}

// engine/check/run_at_random.ts
var FAULT_CHANCES = [0.01, 0.05, 0.3];
var SAMPLE = { runs: 8, steps: 50 };
var CONFIRMATION = { runs: 50, steps: 100, seed: 1 };
var LIMIT_BY_KIND = {
  crash: "crashes",
  drop: "losses",
  duplicate: "duplicates",
  fire: "timeouts"
};
function runAtRandom(protocol) {
  return findFailingRun(protocol, protocol.settings.random, true);
}
function confirmSearch(protocol) {
  return findFailingRun(protocol, CONFIRMATION, false);
}
function findFailingRun(protocol, random, endsFaults) {
  const { runContext, scenario, settings: { faults } } = protocol;
  for (let run = 0; run < random.runs; run++) {
    const seed = deriveSeed(random.seed, "check", run);
    const monitor = new PropertyMonitor(protocol);
    const world = createWorld({ runContext, scenario, seed, monitors: [monitor] });
    const actions = walk2(world, new Random(seed, "walk"), { faults, steps: random.steps });
    if (!endsFaults) world.finish();
    const end = endsFaults || world.isOver ? monitor.finishRun(world) : void 0;
    if (end !== void 0) return { seed, schedule: [...actions, ...end] };
  }
}
function sampleRuns(protocol, evaluates) {
  const { runContext, scenario, settings: { faults } } = protocol;
  const events = [];
  const results = [];
  for (let seed = 0; seed < SAMPLE.runs; seed++) {
    const monitor = new PropertyMonitor(protocol);
    const observe = (moment, observation) => void results.push(monitor.observe(moment, observation)?.message);
    const observer = evaluates ? { observe } : void 0;
    const recorder = new Recorder(runContext.guest);
    const world = createWorld({ runContext, scenario, seed, monitors: [], observer, recorder });
    walk2(world, new Random(seed, "walk"), { faults, steps: SAMPLE.steps });
    events.push(...recorder.events);
  }
  return { events, results };
}
function walk2(world, random, { faults, steps }) {
  const left = { ...faults };
  const faultChance = random.pick(FAULT_CHANCES);
  const actions = [];
  while (actions.length < steps && !world.isOver) {
    const allowed = enabledActions(world).filter(({ kind }) => {
      const limit2 = LIMIT_BY_KIND[kind];
      return limit2 === void 0 ? kind !== "pause" : left[limit2] > 0;
    });
    const ordinary = allowed.filter(({ kind }) => ["deliver", "fire", "restart"].includes(kind));
    const isFault = random.chance(ordinary.length === 0 ? 0.5 : faultChance);
    const choices = isFault ? allowed : ordinary;
    if (choices.length === 0) break;
    let action = random.pick(choices);
    const mayTear = isFault || action.kind === "restart" && random.chance(0.5);
    if (mayTear && left.crashes > 0 && ordinary.includes(action)) {
      const torn = random.between(0, random.between(1, world.nodes.length + 2));
      action = { ...action, torn };
      left.crashes--;
    }
    const limit = LIMIT_BY_KIND[action.kind];
    if (limit !== void 0) left[limit]--;
    perform(world, action);
    actions.push(action);
  }
  return actions;
}

// engine/schedulers/search/object_numbers.ts
var SCANNED_MAX = 100;
var ObjectNumbers = class {
  #first = [];
  #others;
  get size() {
    return this.#first.length + (this.#others?.size ?? 0);
  }
  /** Returns the number of a known object. For a new one, gives it the next number and returns -1. */
  visit(object) {
    const index = this.#first.indexOf(object);
    if (index >= 0) return index;
    if (this.#first.length < SCANNED_MAX) {
      this.#first.push(object);
      return -1;
    }
    const number = (this.#others ??= /* @__PURE__ */ new Map()).get(object) ?? -1;
    if (number < 0) this.#others.set(object, this.size);
    return number;
  }
};

// engine/schedulers/search/graph.ts
var NotCopyableError = class extends Error {
  name = "NotCopyable";
};
function cloneGraph(root, keep) {
  return new Cloner(root, keep).clone();
}
var Cloner = class {
  original;
  #keep;
  #isInspected = false;
  #hasForeignParts = false;
  /** The parts that need care in every copy: those with aliases, or with unusual fields. */
  #specialParts;
  /** While a copy is made: the parts that may have aliases, and their copies by number. */
  #visited;
  constructor(original, keep) {
    this.original = original;
    this.#keep = keep;
  }
  clone() {
    try {
      const copy = this.#clonePart(this.original);
      this.#isInspected = !this.#hasForeignParts;
      return copy;
    } finally {
      this.#visited = void 0;
    }
  }
  #clonePart(value) {
    if (typeof value === "function") {
      if (this.#keep(value)) return value;
      throw new NotCopyableError("a function is kept in a field");
    }
    if (typeof value === "symbol") throw new NotCopyableError("a symbol is kept in a field");
    if (typeof value !== "object" || value === null || this.#keep(value)) return value;
    if (!this.#isInspected || this.#specialParts?.has(value)) return this.#cloneWithCare(value);
    const copy = createEmpty(value);
    this.#fill(copy, value);
    return copy;
  }
  #cloneWithCare(value) {
    const { numbers, copies } = this.#visited ??= { numbers: new ObjectNumbers(), copies: [] };
    const number = numbers.visit(value);
    if (number >= 0) {
      this.#markSpecial(value);
      return copies[number];
    }
    if (value instanceof ForeignObject) {
      this.#hasForeignParts = true;
      const place = copies.push(value) - 1;
      return copies[place] = value.copy((part) => this.#clonePart(part));
    }
    if (isCopyableBytes(value)) {
      this.#markSpecial(value);
      return copies[copies.length] = new Uint8Array(value);
    }
    assertCopyable(value);
    const copy = createEmpty(value);
    copies.push(copy);
    const isCollection = Array.isArray(value) || value instanceof Map || value instanceof Set;
    if (isCollection) this.#fill(copy, value);
    else this.#defineFields(copy, value);
    if (!Object.isFrozen(value)) return copy;
    this.#markSpecial(value);
    return Object.freeze(copy);
  }
  #markSpecial(value) {
    (this.#specialParts ??= /* @__PURE__ */ new Set()).add(value);
  }
  /** Copies the content of a collection, or of an object with only ordinary fields. */
  #fill(copy, value) {
    if (Array.isArray(value)) {
      for (let index = 0; index < value.length; index++) {
        copy.push(this.#clonePart(value[index]));
      }
    } else if (value instanceof Map) {
      value.forEach(
        (part, key) => copy.set(this.#clonePart(key), this.#clonePart(part))
      );
    } else if (value instanceof Set) {
      value.forEach((part) => copy.add(this.#clonePart(part)));
    } else {
      const keys = Object.keys(value);
      for (let index = 0; index < keys.length; index++) {
        copy[keys[index]] = this.#clonePart(value[keys[index]]);
      }
    }
  }
  #defineFields(copy, value) {
    if (Object.getOwnPropertySymbols(value).length > 0) {
      throw new NotCopyableError("a field is named by a symbol");
    }
    for (const key of Object.getOwnPropertyNames(value)) {
      const descriptor = Object.getOwnPropertyDescriptor(value, key);
      if (!("value" in descriptor)) throw new NotCopyableError(`the field ${key} is an accessor`);
      const part = this.#clonePart(descriptor.value);
      if (isPlainDescriptor(descriptor) && key !== "__proto__") copy[key] = part;
      else {
        Object.defineProperty(copy, key, { ...descriptor, value: part });
        this.#markSpecial(value);
      }
    }
  }
};
function createEmpty(value) {
  if (Array.isArray(value)) return [];
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Object.prototype) return {};
  if (prototype === Map.prototype) return /* @__PURE__ */ new Map();
  return prototype === Set.prototype ? /* @__PURE__ */ new Set() : Object.create(prototype);
}
var COPIED_BYTES_MAX = 4096;
function isCopyableBytes(value) {
  return ArrayBuffer.isView(value) && Object.getPrototypeOf(value) === Uint8Array.prototype && value.byteLength === value.buffer.byteLength && value.byteLength <= COPIED_BYTES_MAX;
}
function isPlainDescriptor(descriptor) {
  return descriptor.writable && descriptor.enumerable && descriptor.configurable;
}
var UNSUPPORTED_CLASSES = [WeakMap, WeakSet, Promise, RegExp, Date, ArrayBuffer, Error];
function assertCopyable(value) {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || Array.isArray(value)) return;
  if (prototype === Map.prototype || prototype === Set.prototype) return;
  if (value instanceof Map) throw new NotCopyableError("a subclass of Map");
  if (value instanceof Set) throw new NotCopyableError("a subclass of Set");
  if (ArrayBuffer.isView(value) || UNSUPPORTED_CLASSES.some((type) => value instanceof type)) {
    throw new NotCopyableError(
      `a ${value.constructor?.name ?? "foreign"} object is kept in a field`
    );
  }
}
function encodeGraph(root, options) {
  return new Encoder(options).encode(root);
}
var Encoder = class {
  #keep;
  #isOrdered;
  #rename;
  #knownText;
  #onReorder;
  #numbers = new ObjectNumbers();
  /** The objects that contain the current one, if the order does not count. */
  #ancestors = [];
  constructor(options) {
    this.#keep = options.keep;
    this.#isOrdered = options.isOrdered;
    this.#rename = options.rename;
    this.#knownText = options.knownText;
    this.#onReorder = options.onReorder;
  }
  /** Every text shows where it ends, so that lists need no separators. */
  encode(value) {
    switch (typeof value) {
      case "string":
        return quote(this.#rename?.get(value) ?? value);
      case "number":
        return Object.is(value, -0) ? "-0," : `${value},`;
      case "boolean":
        return value ? "true," : "false,";
      case "bigint":
        return `${value}n,`;
      case "object":
        return value === null ? "null," : this.#encodeObject(value);
      case "function":
        return "kept,";
      default:
        return `${String(value)},`;
    }
  }
  #encodeObject(value) {
    if (this.#keep(value)) return "kept,";
    const known = this.#knownText?.(value);
    if (known !== void 0) return known;
    if (this.#isOrdered) {
      const number = this.#numbers.visit(value);
      return number >= 0 ? `#${number},` : this.#encodeParts(value);
    }
    const depth = this.#ancestors.indexOf(value);
    if (depth >= 0) return `#${depth},`;
    this.#ancestors.push(value);
    const text = this.#encodeParts(value);
    this.#ancestors.pop();
    return text;
  }
  #encodeParts(value) {
    if (Array.isArray(value)) {
      let text = "[";
      for (let index = 0; index < value.length; index++) text += this.encode(value[index]);
      return text + "]";
    }
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype) return this.#encodeEntries("{", Object.keys(value), value);
    if (value instanceof Map) return this.#encodeEntries("M{", this.#listKeys(value), value);
    if (value instanceof Set) return this.#encodeEntries("S{", this.#listKeys(value));
    if (value instanceof ForeignObject) return this.encode(value.readState());
    if (isCopyableBytes(value)) return `B[${Uint8Array.prototype.join.call(value)}]`;
    const name = prototype?.constructor?.name ?? "null";
    return this.#encodeEntries(`(${name}){`, Object.keys(value), value);
  }
  /** Encodes keys, each with its value in a Map or another object, if there is one. */
  #encodeEntries(opening, keys, holder) {
    const isMap = holder instanceof Map;
    const unordered = this.#isOrdered ? void 0 : [];
    let text = opening;
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index];
      let part = this.encode(key);
      if (holder !== void 0) {
        part += this.encode(isMap ? holder.get(key) : holder[key]);
      }
      if (unordered === void 0) text += part;
      else unordered.push(part);
    }
    return text + (unordered?.sort().join("") ?? "") + "}";
  }
  /** Returns the keys of a Map or Set. Sorts them if their order does not count. */
  #listKeys(collection) {
    const keys = [];
    collection.forEach((_, key) => keys.push(key));
    if (this.#onReorder === void 0 || keys.length < 2 || isAscending(keys)) return keys;
    if (keys.some((key) => typeof key === "object" && key !== null)) return keys;
    this.#onReorder(this.#encodeEntries(`${this.#numbers.size}{`, keys));
    return keys.sort(compareKeys);
  }
};
function quote(text) {
  return `${text.length}"${text}`;
}
function isAscending(keys) {
  for (let index = 0; index < keys.length; index++) {
    if (typeof keys[index] !== "string") return false;
    if (index > 0 && keys[index] < keys[index - 1]) return false;
  }
  return true;
}
function compareKeys(one, other) {
  if (typeof one === "string" && typeof other === "string") return one < other ? -1 : 1;
  const [first, second] = [`${typeof one} ${String(one)}`, `${typeof other} ${String(other)}`];
  return first < second ? -1 : Number(first > second);
}

// engine/schedulers/search/is_same_graph.ts
function isSameGraph(one, other) {
  return new Comparison().isSame(one, other);
}
var Comparison = class {
  #ones = new ObjectNumbers();
  #others = new ObjectNumbers();
  isSame(one, other) {
    if (typeof one !== "object" || one === null) return Object.is(one, other);
    if (typeof other !== "object" || other === null) return false;
    const number = this.#ones.visit(one);
    if (number !== this.#others.visit(other)) return false;
    return number >= 0 || one === other || this.#hasSameParts(one, other);
  }
  #hasSameParts(one, other) {
    if (Array.isArray(one)) return Array.isArray(other) && this.#hasSameItems(one, other);
    if (Object.getPrototypeOf(one) !== Object.getPrototypeOf(other)) return false;
    if (one instanceof Map || one instanceof Set) {
      return this.#hasSameEntries(one, other);
    }
    if (one instanceof ForeignObject) return false;
    return this.#hasSameItems(Object.keys(one), Object.keys(other)) && this.#hasSameItems(Object.values(one), Object.values(other));
  }
  #hasSameItems(ones, others) {
    if (ones.length !== others.length) return false;
    for (let index = 0; index < ones.length; index++) {
      if (!this.isSame(ones[index], others[index])) return false;
    }
    return true;
  }
  #hasSameEntries(one, other) {
    if (one.size !== other.size) return false;
    return one.size === 0 || this.#hasSameItems(listEntries(one), listEntries(other));
  }
};
function listEntries(collection) {
  const parts = [];
  collection.forEach((value, key) => parts.push(key, value));
  return parts;
}

// engine/schedulers/search/reordered_states.ts
var OrderReadError = class extends Error {
  constructor(reader) {
    super(`A ${reader} reads the order of a Map or Set`);
    this.reader = reader;
  }
  reader;
  name = "ReadsOrder";
};
var ReorderedStates = class {
  #options;
  #orders = /* @__PURE__ */ new Map();
  #values = /* @__PURE__ */ new Map();
  #untested = [];
  constructor(options) {
    this.#options = options;
  }
  /** Adds an object whose state is known, except perhaps for the order in its Maps and Sets. */
  add(state, order, value) {
    if (order === state.order) return;
    const orders = this.#orders.get(state) ?? [state.order];
    if (orders.length >= this.#options.ordersMax || orders.includes(order)) return;
    orders.push(order);
    this.#orders.set(state, orders);
    this.#untested.push([state, value]);
  }
  /**
   * Repeats a step with the other known orders of a state. Must be called after each new step.
   *
   * @throws OrderReadError if the order makes a difference.
   */
  testStep(state, input) {
    for (const value of this.#values.get(state) ?? []) this.#test(state, value, input);
    for (let untested = this.#untested.pop(); untested !== void 0; untested = this.#untested.pop()) {
      const [reached, value] = untested;
      const values = this.#values.get(reached);
      if (values === void 0) this.#values.set(reached, [value]);
      else values.push(value);
      for (const known of this.#options.inputsOf(reached)) this.#test(reached, value, known);
    }
  }
  #test(state, value, input) {
    const { isSame: isSame3, reader } = this.#options;
    if (!isSame3(state, value, input)) throw new OrderReadError(reader);
  }
};

// engine/schedulers/search/reveal_state.ts
var DEPTH_MAX2 = 200;
var SIZE_MAX = 200;
var BUILT_IN_CODE = /^function \w+\(\) \{ \[native code\] \}$/;
var StateRevealer = class {
  #guest;
  #keep;
  /** Numbers for the code of functions. Each start of a node may create them again. */
  #codeNumbers = /* @__PURE__ */ new Map();
  #revealed = /* @__PURE__ */ new Map();
  #isComplete = true;
  constructor(guest, keep) {
    this.#guest = guest;
    this.#keep = keep;
  }
  reveal(root) {
    this.#revealed.clear();
    this.#isComplete = true;
    const data = this.#revealPart(root, 0);
    return { data, isComplete: this.#isComplete };
  }
  #revealPart(value, depth) {
    if (!hasIdentity(value)) return value;
    const known = this.#revealed.get(value);
    if (known !== void 0) return known;
    const parts = [];
    this.#revealed.set(value, [this.#revealed.size, parts]);
    const reveal = (part) => this.#revealPart(part, depth + 1);
    if (typeof value === "symbol") parts.push("symbol", value.description);
    else if (depth > DEPTH_MAX2 || countParts2(value) > SIZE_MAX) this.#isComplete = false;
    else if (value instanceof ForeignObject) this.#addForeignParts(parts, value, reveal);
    else if (this.#keep(value) && !this.#isOutermost(value)) parts.push("kept");
    else if (isBuiltIn(value)) parts.push("built-in", value.name);
    else this.#addParts(parts, value, reveal);
    return parts;
  }
  /** Copying shows whether all of the object can be read, and which values of the engine it has. */
  #addForeignParts(parts, value, reveal) {
    try {
      value.copy((part) => {
        parts.push(reveal(part));
        return part;
      });
    } catch (error) {
      if (!(error instanceof NotCopyableError)) throw error;
      this.#isComplete = false;
    }
    parts.push(value.readState());
  }
  #addParts(parts, value, reveal) {
    parts.push(this.#revealContent(value, reveal));
    if (ArrayBuffer.isView(value)) return;
    const fields = {};
    const keys = typeof value === "function" ? Object.keys(value) : Reflect.ownKeys(value);
    for (const key of keys) {
      const { value: part, get, set } = Object.getOwnPropertyDescriptor(value, key);
      const isOrdinary = typeof key === "string" && key !== "__proto__" && !get && !set;
      if (isOrdinary && part === void 0 && Array.isArray(value)) continue;
      if (isOrdinary) fields[key] = reveal(part);
      else parts.push(reveal([key, part, get, set]));
    }
    parts.push(fields);
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === Array.prototype) return;
    parts.push(readClassName(prototype) ?? reveal(prototype));
    parts.push(this.#guest.readPrivateFields?.(value).map(reveal));
  }
  /** Reveals what an object holds outside of its fields. */
  #revealContent(value, reveal) {
    if (Array.isArray(value)) return "array";
    if (typeof value === "function") {
      const { code = "", isOutermost = false } = this.#guest.readFunction?.(value) ?? {};
      this.#isComplete &&= isOutermost;
      return this.#numberCode(code);
    }
    if (value instanceof Map || value instanceof Set) {
      const entries = /* @__PURE__ */ new Map();
      const { forEach } = value instanceof Map ? Map.prototype : Set.prototype;
      const add = (part, key) => entries.set(reveal(key), reveal(part));
      Reflect.apply(forEach, value, [add]);
      return entries;
    }
    if (value instanceof RegExp) return `${value.source}/${value.flags}`;
    const tag = Object.prototype.toString.call(value);
    this.#isComplete &&= tag === "[object Object]" || tag === "[object Error]";
    if (!ArrayBuffer.isView(value) || value.byteLength > COPIED_BYTES_MAX) return 0;
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).slice();
  }
  #isOutermost(value) {
    return typeof value === "function" && this.#guest.readFunction?.(value).isOutermost === true;
  }
  #numberCode(code) {
    const number = this.#codeNumbers.get(code) ?? this.#codeNumbers.size;
    this.#codeNumbers.set(code, number);
    return number;
  }
};
function hasIdentity(value) {
  if (typeof value === "object") return value !== null;
  return typeof value === "function" || typeof value === "symbol";
}
function isBuiltIn(value) {
  return typeof value === "function" && BUILT_IN_CODE.test(Function.prototype.toString.call(value));
}
function countParts2(value) {
  if (Array.isArray(value)) return value.length;
  if (value instanceof Map || value instanceof Set) return value.size;
  return ArrayBuffer.isView(value) ? 0 : Object.keys(value).length;
}
function readClassName(prototype) {
  if (prototype === null || !Object.hasOwn(prototype, "constructor")) return void 0;
  return String(prototype.constructor?.name);
}

// engine/schedulers/search/local_store.ts
var HiddenStateError = class extends Error {
  name = "HiddenState";
};
var ClockReadError = class extends Error {
  name = "ReadsClock";
};
var SELF_TEST_FIRST_STEPS = 32;
var SELF_TEST_INTERVAL = 256;
var ORDERS_MAX = 24;
var LocalStore = class {
  #options;
  #locals = [];
  #byKey = /* @__PURE__ */ new Map();
  #inputs = [];
  #inputIds = /* @__PURE__ */ new Map();
  #canonicalIds = /* @__PURE__ */ new Map();
  /** The contexts, the programs, and their functions. */
  #kept = /* @__PURE__ */ new WeakSet();
  #keep = (value) => this.#kept.has(value);
  /** By node: the instance of the program that it has started with last. */
  #programs;
  #revealer;
  /** By node: the state of its live object, while replaying. A step from there needs no replay. */
  #liveSources = [];
  /** Options for encoding objects so that those with the same text always behave the same. */
  #exactOptions;
  /** The order of Map and Set entries in the object that is being interned. */
  #order = "";
  #constantRandom;
  #reordered = new ReorderedStates({
    reader: "node",
    ordersMax: ORDERS_MAX,
    inputsOf: (local) => local.transitions.keys(),
    isSame: (local, source, inputId) => this.#hasSameResult(local, source, inputId)
  });
  #transitionCount = 0;
  #hasReadClock = false;
  constructor(options) {
    this.#options = options;
    this.#programs = [...options.programs];
    for (const { context } of options.processes) this.#share(context);
    for (const program of options.programs) this.#share(program);
    this.#revealer = new StateRevealer(options.guest, this.#keep);
    this.#exactOptions = {
      keep: this.#keep,
      isOrdered: true,
      onReorder: options.hasOrder ? void 0 : (part) => this.#order += part
    };
    this.#constantRandom = { unit: () => options.dice };
  }
  #share(shared) {
    this.#kept.add(shared);
    for (const value of Object.values(shared)) {
      if (typeof value === "function") this.#kept.add(value);
    }
  }
  get(id) {
    return this.#locals[id];
  }
  get size() {
    return this.#locals.length;
  }
  /** Returns the number of an input, for `run`. */
  internInput(input) {
    const key = encode(input);
    const known = this.#inputIds.get(key);
    if (known !== void 0) return known;
    this.#inputs.push(input);
    this.#inputIds.set(key, this.#inputs.length - 1);
    return this.#inputs.length - 1;
  }
  /** Returns the state of a node that is down, given the contents of its disk. */
  down(node, durable, unsynced) {
    return this.#intern({ node, durable, unsynced, timers: /* @__PURE__ */ new Map(), clockMs: 0 });
  }
  /** Returns the current state of a world's process, together with its history. */
  capture(node, now, past, random) {
    const process = this.#options.processes[node];
    const disk = { durable: new Map(process.durable), unsynced: new Map(process.unsynced) };
    const copy = this.#options.canCopy ? cloneGraph(process.node, this.#keep) : void 0;
    const history = this.#retrace(node, past, random);
    return this.#intern({ node, ...disk, ...now, object: copy ?? process.node, history });
  }
  /**
   * Repeats what a node did before the search, with the same clock and random numbers, and returns
   * its history since its last start.
   */
  #retrace(node, past, random) {
    const process = this.#options.processes[node];
    let previousStep;
    let effects = [];
    for (const { input, clockMs, durable, unsynced } of past) {
      const before = input.kind === "boot" ? this.down(node, durable, unsynced) : this.#createIntermediateState(previousStep, effects);
      lendDisk(process, before);
      process.effects = [];
      const numbers = [];
      const unit = () => {
        numbers.push(random.unit());
        return numbers.at(-1);
      };
      this.#runHandler(process, input, clockMs, { unit });
      effects = process.effects;
      previousStep = {
        before,
        inputId: this.internInput(input),
        read: { clockMs, randomResults: numbers }
      };
    }
    process.effects = [];
    return previousStep;
  }
  /** Creates a state between two steps before the search. It is never part of the search. */
  #createIntermediateState(previousStep, effects) {
    const { before, read } = previousStep;
    return {
      id: --this.#intermediateStateCount,
      node: before.node,
      isRunning: true,
      object: void 0,
      cloner: void 0,
      ...diskAfter(before, effects),
      timers: before.timers,
      clockMs: read.clockMs,
      history: previousStep,
      transitions: /* @__PURE__ */ new Map(),
      renamed: [],
      order: ""
    };
  }
  #intermediateStateCount = 0;
  /** Crashes a node: it loses its memory and timers. */
  crash(local, losesUnsynced) {
    const unsynced = losesUnsynced ? /* @__PURE__ */ new Map() : local.unsynced;
    return this.down(local.node, local.durable, unsynced);
  }
  /** Crashes a node inside a handler, after some of its effects, with a power failure. */
  crashInsideHandler(local, transition, effects) {
    const disk = diskAfter(local, transition.effects.slice(0, effects));
    return this.down(local.node, disk.durable, /* @__PURE__ */ new Map());
  }
  /** Applies an input to a node in a given state. */
  run(local, inputId) {
    return local.transitions.get(inputId) ?? this.#addTransition(local, inputId);
  }
  #addTransition(local, inputId) {
    const transition = this.#computeTransition(local, inputId);
    local.transitions.set(inputId, transition);
    const { id, isException } = transition;
    const isTested2 = isException || id < SELF_TEST_FIRST_STEPS || id % SELF_TEST_INTERVAL === 0 || this.#options.testsAllSteps;
    if (this.#options.canCopy && isTested2) this.#selfTest(local, inputId, transition);
    this.#reordered.testStep(local, inputId);
    return transition;
  }
  /** Returns whether a step has the same result with another object as with the state's own. */
  #hasSameResult(local, source, inputId) {
    const expected = local.transitions.get(inputId);
    const { to, effects, threw } = this.#applyInput(local, inputId, source);
    return to === expected.to && threw !== void 0 === expected.isException && isSameGraph(effects, expected.effects);
  }
  /**
   * Returns a number for the state that results from renaming the nodes. Two results get the same
   * number exactly if they are equal.
   */
  rename(local, permutation) {
    const known = local.renamed[permutation.index];
    if (known !== void 0) return known;
    const how = { keep: this.#keep, isOrdered: false, rename: permutation.names };
    const key = this.#describe(local, how);
    const renamed = this.#canonicalIds.get(key) ?? this.#canonicalIds.size;
    this.#canonicalIds.set(key, renamed);
    local.renamed[permutation.index] = renamed;
    return renamed;
  }
  #computeTransition(local, inputId) {
    const { to, effects, threw } = this.#applyInput(local, inputId);
    if (this.#hasReadClock && !this.#options.hasClock) throw new ClockReadError();
    return {
      id: this.#transitionCount++,
      to,
      effects,
      observations: observationsOf(this.#inputs[inputId], effects, threw),
      isException: threw !== void 0
    };
  }
  /** Runs the handler for an input, on a copy of the state's own object or of another one. */
  #applyInput(local, inputId, source = local) {
    const process = this.#options.processes[local.node];
    const input = this.#inputs[inputId];
    this.#restore(local, source);
    const clockMs = clockAt(local, input);
    const exceptionMessage = this.#runHandler(process, input, clockMs);
    const effects = process.effects;
    process.effects = [];
    const timers = timersAfter(local, input, effects, clockMs);
    const { durable, unsynced } = diskAfter(local, effects);
    const object = process.node;
    const history = { before: local, inputId };
    const isUnchanged = this.#options.canCopy && timers === local.timers && durable === local.durable && isSameGraph(object, source.cloner?.original);
    const to = isUnchanged ? local : this.#intern({ node: local.node, durable, unsynced, timers, clockMs, object, history });
    return { to, effects, threw: exceptionMessage };
  }
  /**
   * Puts the process into a state: by copying the object, or by replaying all inputs since its last
   * start.
   */
  #restore(local, source) {
    const process = this.#options.processes[local.node];
    if (this.#options.canCopy || source.history === void 0) {
      process.node = source.cloner?.clone();
    } else if (this.#liveSources[local.node] !== source) this.#replay(source.history);
    this.#liveSources[local.node] = void 0;
    process.effects = [];
    process.isRunning = local.isRunning;
    lendDisk(process, local);
  }
  /** Repeats all inputs from a node's last start up to a step. Returns that step's exception. */
  #replay(last) {
    const process = this.#options.processes[last.before.node];
    const steps = [last];
    for (let at = last.before; at.history !== void 0; at = at.history.before) {
      steps.push(at.history);
    }
    let exceptionMessage;
    for (const { before, inputId, read } of steps.reverse()) {
      const input = this.#inputs[inputId];
      lendDisk(process, before);
      process.effects = [];
      exceptionMessage = this.#rerunHandler(
        process,
        input,
        read ?? { clockMs: clockAt(before, input) }
      );
    }
    return exceptionMessage;
  }
  /** Runs a handler again with the values it read the first time. */
  #rerunHandler(process, input, { clockMs, randomResults: results }) {
    let drawnCount = 0;
    const random = results && { unit: () => results[drawnCount++] ?? 0 };
    return this.#runHandler(process, input, clockMs, random);
  }
  #runHandler(process, input, clockMs, random = this.#constantRandom) {
    const { guest, spawn } = this.#options;
    process.environment.random = random;
    let thrown;
    let hasThrown = false;
    this.#watchClock(process, clockMs);
    const program = input.kind === "boot" ? this.#restartProgram(process) : void 0;
    guest.enter();
    try {
      if (program !== void 0) process.node = spawn(process.context, program);
      callHandler(process.node, input);
    } catch (error) {
      thrown = error;
      hasThrown = true;
    } finally {
      guest.leave();
    }
    return hasThrown ? guest.explain(thrown) : void 0;
  }
  /** Returns the program for a node that starts, with its variables as the file declares them. */
  #restartProgram(process) {
    const { guest, processes, canCopy } = this.#options;
    const node = processes.indexOf(process);
    if (canCopy) guest.restart?.(this.#programs[node]);
    else {
      guest.discard?.(this.#programs[node]);
      this.#programs[node] = guest.instantiate(process.context.random);
      this.#share(this.#programs[node]);
    }
    return this.#programs[node];
  }
  #watchClock(process, clockMs) {
    this.#clockMs = clockMs;
    if (Object.getOwnPropertyDescriptor(process.environment, "localNowMs").get === this.#readClock) {
      return;
    }
    Object.defineProperty(process.environment, "localNowMs", {
      configurable: true,
      get: this.#readClock
    });
  }
  /** Time on the clock of the node whose handler is running. */
  #clockMs = 0;
  #readClock = () => {
    this.#hasReadClock = true;
    return this.#clockMs;
  };
  /** Repeats all inputs since the last start without copying anything, and compares the result. */
  #selfTest(local, inputId, transition) {
    const process = this.#options.processes[local.node];
    const exceptionMessage = this.#replay({ before: local, inputId });
    const isSame3 = exceptionMessage !== void 0 === transition.isException && encode(process.effects) === encode(transition.effects) && this.#encodeForTest(process.node) === this.#encodeForTest(transition.to.object);
    process.effects = [];
    if (isSame3) return;
    const { kind } = this.#inputs[inputId];
    throw new HiddenStateError(`A ${kind} did different things to equal states`);
  }
  /** A sample of steps can afford to look for parts that copies lose, such as a field of an array. */
  #encodeForTest(object) {
    const revealed = this.#options.testsAllSteps ? void 0 : this.#revealer.reveal(object).data;
    return encodeGraph([object, revealed], this.#exactOptions);
  }
  #intern(made) {
    const { node, durable, unsynced, timers, clockMs, object, history } = made;
    const { canCopy, comparison = "inputs" } = this.#options;
    const isReplayed = !canCopy && history !== void 0;
    const revealed = isReplayed && comparison !== "inputs" ? this.#reveal(made) : void 0;
    this.#order = "";
    const key = isReplayed && comparison === "inputs" ? `${node} ${history.before.id} ${history.inputId}` : `${node} ${this.#describe(isReplayed ? { ...made, revealed } : made, this.#exactOptions)}`;
    const order = this.#order;
    const cloner = canCopy && object !== void 0 ? new Cloner(object, this.#keep) : void 0;
    const known = this.#byKey.get(key);
    if (known !== void 0) {
      if (object !== void 0) this.#reordered.add(known, order, { cloner, history });
      if (isReplayed && order === known.order) this.#liveSources[node] = known;
      return known;
    }
    const local = {
      id: this.#locals.length,
      node,
      isRunning: object !== void 0,
      // A node that is replayed would keep a whole instance of the program in memory.
      object: canCopy ? object : void 0,
      revealed,
      cloner,
      durable,
      unsynced,
      timers,
      clockMs,
      history,
      transitions: /* @__PURE__ */ new Map(),
      renamed: [],
      order
    };
    this.#byKey.set(key, local);
    this.#locals.push(local);
    return local;
  }
  #reveal({ node, object }) {
    const { guest, comparison } = this.#options;
    const variables = guest.readVariables?.(this.#programs[node]);
    const { data, isComplete } = this.#revealer.reveal([variables, object]);
    if (isComplete || comparison === "visible state") return data;
    throw new HiddenStateError("A part of a node cannot be read");
  }
  #describe(local, how) {
    const { durable, unsynced, clockMs } = local;
    const { isOrdered, rename } = how;
    const disk = durable.size + unsynced.size === 0 ? "" : encodeGraph([durable, unsynced], { keep: () => false, isOrdered, rename });
    const timers = [];
    local.timers.forEach((dueMs, name) => timers.push(`${name}+${dueMs - clockMs}`));
    const clock = this.#options.hasClock ? clockMs : "";
    const fields = encodeGraph(local.revealed ?? local.object, how);
    return `${clock} ${timers.sort().join()} ${disk} ${fields}`;
  }
};
function clockAt({ clockMs, timers }, input) {
  return input.kind === "timer" ? Math.max(clockMs, timers.get(input.name) ?? 0) : clockMs;
}
function lendDisk(process, { durable, unsynced }) {
  process.durable = durable;
  process.unsynced = unsynced;
}
function callHandler(node, input) {
  const handlers = node;
  switch (input.kind) {
    case "boot":
      return handlers.onStart?.();
    case "message":
      return handlers.onMessage?.(input.from, copyData(input.payload));
    case "timer":
      return handlers.onTimer?.(input.name);
    case "command": {
      const { id, client, body } = input;
      return handlers.onCommand?.({ id, client, body: copyData(body) });
    }
  }
}
function observationsOf(input, effects, exceptionMessage) {
  const observations = [];
  if (input.kind === "boot") observations.push({ kind: "start", restarted: input.restarted });
  else if (input.kind === "message") {
    observations.push({ kind: "deliver", from: input.from, message: input.payload });
  } else if (input.kind === "timer") observations.push({ kind: "fire", timer: input.name });
  else {
    const { id, client, body } = input;
    observations.push({ kind: "command", command: { id, client, body } });
  }
  observations.push(...effects);
  if (exceptionMessage !== void 0) {
    observations.push({ kind: "threw", handler: input.kind, message: exceptionMessage });
  }
  return observations;
}
function timersAfter(local, input, effects, clockMs) {
  const isChange = ({ kind }) => kind === "setTimer" || kind === "clearTimer";
  if (input.kind !== "timer" && !effects.some(isChange)) return local.timers;
  const timers = new Map(local.timers);
  if (input.kind === "timer") timers.delete(input.name);
  for (const effect of effects) {
    if (effect.kind === "setTimer") timers.set(effect.name, clockMs + effect.delayMs);
    else if (effect.kind === "clearTimer") timers.delete(effect.name);
  }
  return timers;
}
function diskAfter(local, effects) {
  if (!effects.some(({ kind }) => kind === "save" || kind === "write" || kind === "sync")) {
    return { durable: local.durable, unsynced: local.unsynced };
  }
  const durable = new Map(local.durable);
  const unsynced = new Map(local.unsynced);
  for (const effect of effects) {
    if (effect.kind === "write") unsynced.set(effect.key, effect.value);
    else if (effect.kind === "save" || effect.kind === "sync") {
      for (const [key, value] of unsynced) durable.set(key, value);
      unsynced.clear();
      if (effect.kind === "save") durable.set(effect.key, effect.value);
    }
  }
  return { durable, unsynced };
}

// engine/schedulers/search/input_log.ts
var NO_DATA = /* @__PURE__ */ new Map();
var InputLog = class {
  #inputsByNode = /* @__PURE__ */ new Map();
  #world;
  /** Returns all inputs of a node since its first start. */
  inputsOf(node) {
    return this.#inputsByNode.get(node) ?? [];
  }
  /**
   * Sets the world whose clocks and disks are recorded. Must be called right after the world was
   * created, when its nodes have just started.
   */
  attach(world) {
    this.#world = world;
    world.nodes.forEach((id, node) => {
      for (const pastInput of this.#inputsByNode.get(id) ?? []) {
        pastInput.clockMs = world.localNowMs(node);
      }
    });
  }
  observe({ node }, observation) {
    switch (observation.kind) {
      case "start":
        return this.#add(node, { kind: "boot", restarted: observation.restarted });
      case "deliver":
        return this.#add(node, {
          kind: "message",
          from: observation.from,
          payload: observation.message
        });
      case "fire":
        return this.#add(node, { kind: "timer", name: observation.timer });
      case "command":
        return this.#add(node, { kind: "command", ...observation.command });
    }
  }
  #add(id, input) {
    const pastInputs = this.#inputsByNode.get(id);
    const world = this.#world;
    const node = world?.indexOf(id) ?? -1;
    const { durable = NO_DATA, unsynced = NO_DATA } = input.kind === "boot" ? world?.states[node].process ?? {} : {};
    const entry = {
      input,
      clockMs: world?.localNowMs(node) ?? 0,
      durable: new Map(durable),
      unsynced: new Map(unsynced)
    };
    if (pastInputs === void 0) this.#inputsByNode.set(id, [entry]);
    else pastInputs.push(entry);
  }
};

// engine/schedulers/search/action_code.ts
var STEP_KIND = {
  deliver: 0,
  fire: 1,
  crash: 2,
  restart: 3,
  command: 4,
  duplicate: 5
};
var KIND_BITS = 3;
var EFFECT_COUNT_BITS = 5;
var ENCODED_EFFECTS_MAX = (1 << EFFECT_COUNT_BITS) - 2;
function decodeAction(code) {
  return {
    kind: code & (1 << KIND_BITS) - 1,
    torn: (code >> KIND_BITS & (1 << EFFECT_COUNT_BITS) - 1) - 1,
    argument: code >> KIND_BITS + EFFECT_COUNT_BITS
  };
}
function encodeAction(kind, argument) {
  return argument << KIND_BITS + EFFECT_COUNT_BITS | kind;
}
function withCrashAfter(action, effectCount) {
  return action | effectCount + 1 << KIND_BITS;
}

// engine/schedulers/search/message_store.ts
var MessageStore = class {
  /** Index of the receiving node, by id of a message. */
  receivers = [];
  #ids = /* @__PURE__ */ new Map();
  #messages = [];
  #canonicalIds = /* @__PURE__ */ new Map();
  /** Results of `rename`, by id of the message and index of the permutation. */
  #renamedIds = [];
  #isWithin;
  constructor(isWithin) {
    this.#isWithin = isWithin;
  }
  get(id) {
    return this.#messages[id];
  }
  /** Returns the number of a message. Its payload must never change afterwards. */
  intern(from, to, payload) {
    const key = `${from}>${to} ${encode(payload)}`;
    const known = this.#ids.get(key);
    if (known !== void 0) return known;
    const id = this.#messages.length;
    const isWithin = this.#isWithin(payload);
    this.#messages.push({ id, from, to, payload, digest: digest(payload), isWithin });
    this.receivers.push(to);
    this.#renamedIds.push([]);
    this.#ids.set(key, id);
    return id;
  }
  /**
   * Returns a number for the message that results from renaming the nodes. Two results get the same
   * number exactly if they are equal.
   */
  rename(id, permutation) {
    const known = this.#renamedIds[id][permutation.index];
    if (known !== void 0) return known;
    const { from, to, payload } = this.#messages[id];
    const text = encodeGraph(payload, {
      keep: () => false,
      isOrdered: false,
      rename: permutation.names
    });
    const key = `${permutation.places[from]}>${permutation.places[to]} ${text}`;
    const renamed = this.#canonicalIds.get(key) ?? this.#canonicalIds.size;
    this.#canonicalIds.set(key, renamed);
    this.#renamedIds[id][permutation.index] = renamed;
    return renamed;
  }
};

// engine/schedulers/search/batch_store.ts
var BatchStore = class {
  #kinds;
  #observationIds = /* @__PURE__ */ new Map();
  #byKey = /* @__PURE__ */ new Map();
  /** By id of a batch: the ids of its observations, and the results of `select`. */
  #details = [];
  /** @param kinds the kinds that any monitor observes. Batches leave out all others. */
  constructor(kinds) {
    this.#kinds = kinds;
  }
  intern(node, observations) {
    const seen = observations.filter((each) => (kindOfObservation(each) & this.#kinds) !== 0);
    return this.#intern(node, seen, seen.map((each) => this.#idOf(each)));
  }
  /** Returns the part of a batch that has these kinds. */
  select(batch, kinds) {
    const { ids, selections } = this.#details[batch.id];
    const known = selections.get(kinds);
    if (known !== void 0) return known;
    const { node, seen } = batch;
    const isSelected = (_, at) => (kindOfObservation(seen[at]) & kinds) !== 0;
    const selection = this.#intern(node, seen.filter(isSelected), ids.filter(isSelected));
    selections.set(kinds, selection);
    return selection;
  }
  #idOf(observation) {
    const text = encode(observation);
    const id = this.#observationIds.get(text) ?? this.#observationIds.size;
    this.#observationIds.set(text, id);
    return id;
  }
  #intern(node, seen, ids) {
    const key = `${ids.join()} ${node}`;
    const known = this.#byKey.get(key);
    if (known !== void 0) return known;
    const batch = { id: this.#details.length, node, seen };
    this.#byKey.set(key, batch);
    this.#details.push({ ids, selections: /* @__PURE__ */ new Map() });
    return batch;
  }
};

// engine/schedulers/search/monitor_store.ts
var NotSearchableError = class extends Error {
  name = "NotSearchable";
};
function createHiddenMonitorStateError() {
  return new NotSearchableError(
    "Cannot search with a monitor that keeps state outside its fields, such as in a closure: a search copies only the fields. Make it a class with ordinary fields and methods"
  );
}
var historiesOfViolations = /* @__PURE__ */ new WeakMap();
function listBatchesBefore(violation) {
  const batches = [];
  for (let at = historiesOfViolations.get(violation); at !== void 0; at = at.before) {
    batches.push(at.batch);
  }
  return batches.reverse();
}
function observeBatch(monitor, { node, seen }) {
  const moment = { node, step: 0, timeMs: 0, calm: CalmPeriod.NONE };
  for (const observation of seen) {
    const violation = monitor.observe(moment, observation);
    if (violation !== void 0) return violation;
  }
}
var SELF_TEST_STEPS_MAX = 64;
var SELF_TEST_EARLIER_STEPS = 3;
var testedFunctions = /* @__PURE__ */ new WeakSet();
var isTested = (value) => testedFunctions.has(value);
var isFunction = (value) => typeof value === "function";
var textsOfObserved = /* @__PURE__ */ new WeakMap();
var isFunctionOrObserved = (value) => typeof value === "function" || textsOfObserved.has(value);
function rememberObserved(value) {
  if (typeof value !== "object" || value === null || textsOfObserved.has(value)) return;
  textsOfObserved.set(value, null);
  if (value instanceof Map) value.forEach((part, key) => [key, part].forEach(rememberObserved));
  else if (value instanceof Set) value.forEach(rememberObserved);
  else Object.values(value).forEach(rememberObserved);
}
function textOfObserved(value) {
  const known = textsOfObserved.get(value);
  if (known !== null) return known;
  const text = encodeGraph(value, { keep: isFunction, isOrdered: true });
  textsOfObserved.set(value, text);
  return text;
}
var MonitorStore = class {
  #states = [];
  #byKey = /* @__PURE__ */ new Map();
  #canonicalIds = /* @__PURE__ */ new Map();
  #batches = /* @__PURE__ */ new Map();
  #hasOrder;
  /** The functions in the monitor's fields, and the steps that have tested them. */
  #functions;
  #testedSteps = [];
  #reordered = new ReorderedStates({
    reader: "monitor",
    // Monitors are the exercise's own code, and few of them depend on the order.
    ordersMax: 2,
    inputsOf: (state) => state.next.keys(),
    isSame: (state, original, batchId) => {
      const next = this.#computeStep(state, original, this.#batches.get(batchId));
      return isSameResult(next, state.next.get(batchId));
    }
  });
  /**
   * @param hasOrder True: the order in which the monitor filled a Map or Set is part of its state.
   */
  constructor(monitor, hasOrder) {
    this.#hasOrder = hasOrder;
    this.#functions = listFunctions(monitor);
    this.#intern(monitor, void 0);
  }
  /** True if the monitor has seen its situation on some path: see `Monitor.hasJudged`. */
  get hasJudged() {
    return this.#states.some(
      ({ original, next }) => original.monitor.hasJudged?.() ?? next.size > 0
    );
  }
  /**
   * Passes a node's observations to the monitor in one of its stored states. Returns the id of its
   * next state, or a violation. The initial state has id 0.
   */
  observe(stateId, batch) {
    const state = this.#states[stateId];
    const known = state.next.get(batch.id);
    if (known !== void 0) return known;
    const next = this.#computeStep(state, state.original, batch);
    state.next.set(batch.id, next);
    this.#selfTest(state, batch);
    if (!this.#hasOrder) {
      this.#batches.set(batch.id, batch);
      this.#reordered.testStep(state, batch.id);
    }
    return next;
  }
  rename(id, permutation) {
    const state = this.#states[id];
    const known = state.renamed[permutation.index];
    if (known !== void 0) return known;
    const key = encodeGraph(state.original.monitor, {
      keep: isFunction,
      isOrdered: false,
      rename: permutation.names
    });
    const renamed = this.#canonicalIds.get(key) ?? this.#canonicalIds.size;
    this.#canonicalIds.set(key, renamed);
    state.renamed[permutation.index] = renamed;
    return renamed;
  }
  /**
   * Repeats a new step and some earlier ones. All copies of a monitor share the variables of its
   * closures, so if steps change these, an earlier step soon has another result. This also finds
   * closures that hide a violation, where no replay would show the mistake.
   */
  #selfTest(state, batch) {
    const steps = this.#testedSteps;
    if (this.#functions.every(isTested)) return;
    steps.push([state, batch]);
    const isFull = (steps.length & steps.length - 1) === 0;
    for (const [state2, batch2] of steps.slice(isFull ? 0 : -1 - SELF_TEST_EARLIER_STEPS)) {
      const copy = cloneGraph(state2.original.monitor, isFunctionOrObserved);
      const history = { batch: batch2, before: state2.history };
      const next = observeInCopy(copy, history) ?? this.#intern(copy, history);
      if (!isSameResult(next, state2.next.get(batch2.id))) throw createHiddenMonitorStateError();
    }
    if (steps.length < SELF_TEST_STEPS_MAX) return;
    for (const each of this.#functions) testedFunctions.add(each);
  }
  /** Passes a batch to a copy of the state's original, or of one with another order of entries. */
  #computeStep(state, original, batch) {
    const history = { batch, before: state.history };
    const copy = original.spare ?? original.cloner.clone();
    original.spare = void 0;
    const violation = observeInCopy(copy, history);
    if (violation !== void 0) return violation;
    if (!isSameGraph(copy, original.monitor)) return this.#intern(copy, history);
    original.spare = copy;
    return state.id;
  }
  #intern(monitor, history) {
    let order = "";
    const key = encodeGraph(monitor, {
      keep: isFunction,
      isOrdered: true,
      knownText: textOfObserved,
      onReorder: this.#hasOrder ? void 0 : (part) => order += part
    });
    const cloner = new Cloner(monitor, isFunctionOrObserved);
    const original = { monitor, cloner, spare: void 0 };
    const known = this.#byKey.get(key);
    if (known !== void 0) {
      this.#reordered.add(this.#states[known], order, original);
      return known;
    }
    const id = this.#states.length;
    this.#states.push({ id, original, history, next: /* @__PURE__ */ new Map(), renamed: [], order });
    this.#byKey.set(key, id);
    return id;
  }
};
function isSameResult(one, other) {
  return one === other || typeof one === "object" && typeof other === "object";
}
function observeInCopy(copy, history) {
  rememberObserved(history.batch.seen);
  let violation;
  try {
    violation = observeBatch(copy, history.batch);
  } catch (error) {
    if (error instanceof LimitExceededError) throw error;
    throw new NotSearchableError(
      `Cannot search with ${copy.constructor.name}: it fails when it is copied. A monitor has ordinary fields and methods, none with a # before its name. It threw ${error}`,
      { cause: error }
    );
  }
  if (violation === void 0) return void 0;
  const unique = { ...violation };
  historiesOfViolations.set(unique, history);
  return unique;
}
function listFunctions(monitor) {
  const functions = [];
  cloneGraph(monitor, (value) => isFunction(value) && functions.push(value) > 0);
  return functions;
}

// engine/schedulers/search/row_edit.ts
var NONE = -1;
var BOUND_OFFSET = {
  timeouts: 0,
  crashes: 1,
  duplicates: 2,
  commands: 3,
  count: 4
};
var TERM = { local: 1, monitors: 2, message: 3, bound: 4 };
function createRowEdit(changes) {
  const { node, from, to, taken, sent, spent } = changes;
  const [low, high] = [sumTerms(changes, lowTerm), sumTerms(changes, highTerm)];
  return { node, from, to, taken, sent, spent, low, high };
}
function sumTerms({ from, to, taken, sent, spent }, term) {
  let sum = term(TERM.local, to) - term(TERM.local, from);
  if (taken !== NONE) sum -= term(TERM.message, taken);
  for (const id of sent) sum += term(TERM.message, id);
  for (const bound of spent) sum += term(TERM.bound, bound);
  return sum | 0;
}
function lowTerm(kind, id) {
  return finalizeHash(Math.imul(id, 3432918353) + Math.imul(kind, 2654435769) | 0);
}
function highTerm(kind, id) {
  return finalizeHash(Math.imul(id, 461845907) + Math.imul(kind, 668265263) | 0);
}
function finalizeHash(hash) {
  let mixed = Math.imul(hash ^ hash >>> 16, 2246822507);
  mixed = Math.imul(mixed ^ mixed >>> 13, 3266489909);
  return mixed ^ mixed >>> 16;
}
var RowWriter = class {
  words = new Int32Array(256);
  #boundsOffset;
  #messagesOffset;
  constructor(boundsOffset) {
    this.#boundsOffset = boundsOffset;
    this.#messagesOffset = boundsOffset + BOUND_OFFSET.count;
  }
  /** Writes the edited row into `words`, and returns its length. */
  write(row, { node, to, taken, sent, spent }) {
    const lengthMax = row.length + sent.length;
    if (lengthMax > this.words.length) this.words = new Int32Array(2 * lengthMax);
    const { words } = this;
    const messagesOffset = this.#messagesOffset;
    let length = 0;
    for (; length < messagesOffset; length++) words[length] = row[length];
    for (let at = messagesOffset; at < row.length; at++) {
      if (row[at] === taken) taken = NONE;
      else words[length++] = row[at];
    }
    for (let index = 0; index < sent.length; index++) {
      let at = length++;
      for (; at > messagesOffset && words[at - 1] > sent[index]; at--) words[at] = words[at - 1];
      words[at] = sent[index];
    }
    if (node !== NONE) words[node] = to;
    for (let index = 0; index < spent.length; index++) {
      words[this.#boundsOffset + spent[index]] += spent[index] === BOUND_OFFSET.commands ? 1 : -1;
    }
    return length;
  }
};

// engine/schedulers/search/monitor_states.ts
var FAILED = -1;
var MonitorStates = class {
  batches;
  #monitors;
  #observedKinds;
  #combinedStates = [];
  #byKey = /* @__PURE__ */ new Map();
  #canonicalIds = /* @__PURE__ */ new Map();
  /**
   * @param hasOrder True: the order in which a monitor filled a Map or Set is part of its state.
   */
  constructor(monitors, hasOrder) {
    this.#monitors = monitors.map((monitor) => new MonitorStore(monitor, hasOrder));
    this.#observedKinds = monitors.map(kindsOfMonitor);
    this.batches = new BatchStore(selectKinds(...monitors));
    this.#intern(monitors.map(() => 0));
  }
  /** Returns for each monitor whether it has seen its situation. */
  listJudged() {
    return this.#monitors.map(({ hasJudged }) => hasJudged);
  }
  /** Passes one of the `batches` to all monitors that have not failed. */
  observe(id, batch) {
    return this.#combinedStates[id].steps.get(batch.id) ?? this.#addStep(id, batch);
  }
  #addStep(id, batch) {
    const { states, steps } = this.#combinedStates[id];
    const violations = [];
    const next = states.map((state, monitor) => {
      if (state === FAILED) return FAILED;
      const selection = this.batches.select(batch, this.#observedKinds[monitor]);
      if (selection.seen.length === 0) return state;
      const result = this.#monitors[monitor].observe(state, selection);
      if (typeof result === "number") return result;
      violations.push({ monitor, violation: result });
      return FAILED;
    });
    const isSame3 = next.every((state, monitor) => state === states[monitor]);
    const nextId = isSame3 ? id : this.#intern(next);
    const low = lowTerm(TERM.monitors, nextId) - lowTerm(TERM.monitors, id) | 0;
    const high = highTerm(TERM.monitors, nextId) - highTerm(TERM.monitors, id) | 0;
    const step = { next: nextId, low, high, violations };
    steps.set(batch.id, step);
    return step;
  }
  /**
   * Returns a number for the combined state that results from renaming the nodes. Two results get
   * the same number exactly if they are equal.
   */
  rename(id, permutation) {
    return this.#combinedStates[id].renamed[permutation.index] ?? this.#addRenamed(id, permutation);
  }
  #addRenamed(id, permutation) {
    const { states, renamed } = this.#combinedStates[id];
    const key = states.map(
      (state, monitor) => state === FAILED ? FAILED : this.#monitors[monitor].rename(state, permutation)
    ).join();
    const canonical = this.#canonicalIds.get(key) ?? this.#canonicalIds.size;
    this.#canonicalIds.set(key, canonical);
    renamed[permutation.index] = canonical;
    return canonical;
  }
  #intern(states) {
    const key = states.join();
    const known = this.#byKey.get(key);
    if (known !== void 0) return known;
    const id = this.#combinedStates.length;
    this.#combinedStates.push({ states, steps: /* @__PURE__ */ new Map(), renamed: [] });
    this.#byKey.set(key, id);
    return id;
  }
};

// engine/schedulers/search/move_store.ts
var MoveStore = class {
  #locals;
  #messages;
  #batches;
  #options;
  /** By id of a local state. */
  #moves = [];
  /** By id of a message. */
  #duplications = [];
  /** By action, without a crash inside the handler. */
  #inputIds = /* @__PURE__ */ new Map();
  #timerIds = /* @__PURE__ */ new Map();
  #timerNames = [];
  constructor({ locals, messages, batches }, options) {
    this.#locals = locals;
    this.#messages = messages;
    this.#batches = batches;
    this.#options = options;
  }
  of(localId) {
    return this.#moves[localId] ?? this.#addLocal(this.#locals.get(localId));
  }
  get(moves, action) {
    return moves.byAction.get(action) ?? this.#addMove(moves, action);
  }
  /** Returns the move for a crash between two handlers. */
  crash(moves, losesUnsynced) {
    const argument = moves.local.node * 2 + Number(losesUnsynced);
    return this.get(moves, encodeAction(STEP_KIND.crash, argument));
  }
  /** Returns the edit that duplicates a message. */
  duplicate(id) {
    return this.#duplications[id] ??= createRowEdit({
      node: NONE,
      from: NONE,
      to: NONE,
      taken: NONE,
      sent: [id],
      spent: [BOUND_OFFSET.duplicates]
    });
  }
  /** Returns the name of the timer in an action. */
  timerName(argument) {
    return this.#timerNames[Math.floor(argument / this.#options.nodes.length)];
  }
  /** Returns the ids of the messages that a node sent. */
  internSent(node, seen) {
    const ids = [];
    for (const observation of seen) {
      if (observation.kind !== "send") continue;
      const to = this.#options.nodes.indexOf(observation.to);
      ids.push(this.#messages.intern(node, to, observation.message));
    }
    return ids;
  }
  #addLocal(local) {
    const firstMs = Math.min(...local.timers.values());
    const timeouts = [];
    for (const [name, dueMs] of local.timers) {
      if (dueMs > firstMs) continue;
      const argument = this.#timerId(name) * this.#options.nodes.length + local.node;
      timeouts.push(encodeAction(STEP_KIND.fire, argument));
    }
    return this.#moves[local.id] = { local, timeouts, byAction: /* @__PURE__ */ new Map() };
  }
  #timerId(name) {
    const known = this.#timerIds.get(name);
    if (known !== void 0) return known;
    this.#timerIds.set(name, this.#timerNames.length);
    return this.#timerNames.push(name) - 1;
  }
  #addMove({ local, byAction }, action) {
    const { to, seen, isException = false, tornCount = 0 } = this.#computeOutcome(local, action);
    const { kind, argument } = decodeAction(action);
    const { nodes, keepsMessages } = this.#options;
    const { node } = local;
    const sent = this.internSent(node, seen).filter(
      (id, index, ids) => this.#messages.get(id).isWithin && !(keepsMessages && ids.indexOf(id) < index)
    );
    const edit = createRowEdit({
      node,
      from: local.id,
      to: to.id,
      taken: kind === STEP_KIND.deliver && !keepsMessages ? argument : NONE,
      sent,
      spent: this.#listSpentBounds(action)
    });
    const move = {
      action,
      edit,
      batch: this.#batches.intern(nodes[node], seen),
      isCommand: kind === STEP_KIND.command,
      isException,
      tornCount,
      monitorsBefore: NONE,
      monitorStep: void 0
    };
    byAction.set(action, move);
    return move;
  }
  #computeOutcome(local, action) {
    const { kind, torn, argument } = decodeAction(action);
    if (kind === STEP_KIND.crash) {
      const losesUnsynced = argument % 2 === 1;
      const to2 = this.#locals.crash(local, losesUnsynced);
      return { to: to2, seen: [{ kind: "crash", losesUnsynced }] };
    }
    const transition = this.#locals.run(local, this.#inputIdOf(kind, argument));
    const { to, effects, observations, isException } = transition;
    if (isException) return { to, seen: [], isException };
    if (torn < 0) {
      return { to, seen: observations, tornCount: Math.min(ENCODED_EFFECTS_MAX, effects.length) };
    }
    return {
      to: this.#locals.crashInsideHandler(local, transition, torn),
      seen: observations.slice(0, torn - effects.length).concat({
        kind: "crash",
        losesUnsynced: true
      })
    };
  }
  #listSpentBounds(action) {
    const { kind, torn } = decodeAction(action);
    const spent = [];
    const countsTimeouts = this.#options.bounds.timeouts !== Infinity;
    if (kind === STEP_KIND.fire && countsTimeouts) spent.push(BOUND_OFFSET.timeouts);
    if (kind === STEP_KIND.command) spent.push(BOUND_OFFSET.commands);
    if (kind === STEP_KIND.crash || torn >= 0) spent.push(BOUND_OFFSET.crashes);
    return spent;
  }
  #inputIdOf(kind, argument) {
    const action = encodeAction(kind, argument);
    const id = this.#inputIds.get(action) ?? this.#locals.internInput(this.#inputOf(kind, argument));
    this.#inputIds.set(action, id);
    return id;
  }
  #inputOf(kind, argument) {
    const { nodes, commands } = this.#options;
    switch (kind) {
      case STEP_KIND.deliver: {
        const { from, payload } = this.#messages.get(argument);
        return { kind: "message", from: nodes[from], payload };
      }
      case STEP_KIND.fire:
        return { kind: "timer", name: this.timerName(argument) };
      case STEP_KIND.command:
        return { kind: "command", ...commands[Math.floor(argument / nodes.length)].command };
      default:
        return { kind: "boot", restarted: true };
    }
  }
};

// engine/schedulers/search/symmetry.ts
function listPermutations(nodes, symmetricNodes) {
  const orders = listOrders(symmetricNodes);
  return orders.map((order, index) => {
    const names = new Map(symmetricNodes.map((id, place) => [id, order[place]]));
    const places = nodes.map((id) => nodes.indexOf(names.get(id) ?? id));
    return { index, places, names };
  });
}
function listOrders(items) {
  if (items.length <= 1) return [[...items]];
  return items.flatMap(
    (first, index) => listOrders(items.toSpliced(index, 1)).map((rest) => [first, ...rest])
  );
}

// engine/schedulers/search/space.ts
var IGNORE_SUCCESSORS = { state() {
}, violation() {
}, exception() {
} };
var Space = class {
  locals;
  messages;
  /** Violations during `start`. An entry without a monitor stands for an exception. */
  failuresAtStart = [];
  #options;
  #moves;
  #monitors;
  #permutations;
  #symmetricNodes;
  /** Offsets of the sections of a row. */
  #monitorsOffset;
  #boundsOffset;
  #messagesOffset;
  /** The state that is being expanded, and the receiver of its successors. */
  #row = new Int32Array(0);
  #successors = IGNORE_SUCCESSORS;
  #skipsDominated = false;
  /**
   * The messages of the expanded row as one linked list for each receiver: the position of the
   * first message by node, and that of the next one by position. `NONE` ends a list.
   */
  #firstMessages;
  #nextMessages = new Int32Array(256);
  #writer;
  #canonicalRow = new Int32Array(256);
  #scratch = new Int32Array(256);
  #renamedLocals;
  constructor(options) {
    this.#options = options;
    const { nodes, monitors, bounds } = options;
    this.locals = new LocalStore(options);
    this.messages = new MessageStore(bounds.isWithin ?? (() => true));
    this.#monitors = new MonitorStates(monitors, options.hasMonitorOrder ?? false);
    const { batches } = this.#monitors;
    this.#moves = new MoveStore({ locals: this.locals, messages: this.messages, batches }, options);
    this.#renamedLocals = new Int32Array(nodes.length);
    const { symmetricNodes = [], symmetry } = options;
    this.#symmetricNodes = symmetricNodes.map((id) => nodes.indexOf(id));
    this.#permutations = listPermutations(nodes, symmetry === "sorted" ? [] : symmetricNodes);
    this.#monitorsOffset = nodes.length;
    this.#boundsOffset = nodes.length + 1;
    this.#messagesOffset = this.#boundsOffset + BOUND_OFFSET.count;
    this.#firstMessages = new Int32Array(nodes.length);
    this.#writer = new RowWriter(this.#boundsOffset);
  }
  /** Position of the first message in a row. */
  get messagesOffset() {
    return this.#messagesOffset;
  }
  /** True if some states differ only by the names of their nodes. */
  get isSymmetric() {
    return this.#symmetricNodes.length >= 2;
  }
  /**
   * Returns the initial state: all nodes have just started with empty disks, and the monitors
   * have observed that.
   */
  start() {
    const startInput = this.locals.internInput({ kind: "boot", restarted: false });
    const sent = [];
    let monitors = 0;
    const locals = this.#options.nodes.map((id, node) => {
      const transition = this.locals.run(this.locals.down(node, /* @__PURE__ */ new Map(), /* @__PURE__ */ new Map()), startInput);
      sent.push(...this.#moves.internSent(node, transition.effects));
      const { next, violations } = this.#monitors.observe(
        monitors,
        this.#monitors.batches.intern(id, transition.observations)
      );
      monitors = next;
      this.failuresAtStart.push(...violations, ...transition.isException ? [{}] : []);
      return transition.to;
    });
    const row = this.stateOf(locals, sent);
    row[this.#monitorsOffset] = monitors;
    return row;
  }
  /**
   * Returns the state with these nodes and messages, full bounds, and monitors in their initial
   * state.
   */
  stateOf(locals, messages) {
    const { bounds } = this.#options;
    return Int32Array.from([
      ...locals.map(({ id }) => id),
      0,
      ...[bounds.timeouts, bounds.crashes ?? 0, bounds.duplicates ?? 0].map(boundToWord),
      0,
      ...messages.filter((id) => this.messages.get(id).isWithin).sort((one, other) => one - other)
    ]);
  }
  /**
   * Reports every possible step from a state, and the resulting state.
   *
   * @param skipsDominated True: leaves out a state if another one allows everything that it allows,
   *   and is reached by at least as short a path. See `SearchLimits.skipsDominated`.
   */
  expand(row, successors, skipsDominated = false) {
    this.#row = row;
    this.#successors = successors;
    this.#skipsDominated = skipsDominated;
    if (this.#hasLeft(BOUND_OFFSET.duplicates)) this.#reportDuplicates();
    this.#linkMessages();
    for (let node = 0; node < this.#monitorsOffset; node++) this.#reportNodeSteps(node);
  }
  /**
   * Returns the canonical form of a state: the smallest of its permutations under node symmetry.
   * It is the first `length` words of a buffer that is reused.
   */
  canonicalForm(row, length) {
    if (this.#symmetricNodes.length < 2) return row;
    if (length > this.#scratch.length) {
      this.#canonicalRow = new Int32Array(2 * length);
      this.#scratch = new Int32Array(2 * length);
    }
    if (this.#options.symmetry === "sorted") {
      return this.#renameNodes(row, length, this.#sortingPermutation(row), this.#canonicalRow);
    }
    let best = this.#renameNodes(row, length, this.#permutations[0], this.#canonicalRow);
    for (let index = 1; index < this.#permutations.length; index++) {
      if (!this.#mayBeSmaller(row, this.#permutations[index], best)) continue;
      const other = this.#renameNodes(row, length, this.#permutations[index], this.#scratch);
      if (!isSmaller(other, best, length)) continue;
      this.#scratch = best;
      this.#canonicalRow = best = other;
    }
    return best;
  }
  /**
   * Returns false if the local states, which come first in a row, already show that this
   * permutation is larger than `best`. This avoids computing most permutations completely.
   */
  #mayBeSmaller(row, permutation, best) {
    const prefix = this.#renamedLocals;
    for (let node = 0; node < this.#monitorsOffset; node++) {
      const local = this.locals.get(row[node]);
      prefix[permutation.places[node]] = this.locals.rename(local, permutation);
    }
    for (let place = 0; place < this.#monitorsOffset; place++) {
      if (prefix[place] !== best[place]) return prefix[place] < best[place];
    }
    return true;
  }
  /** Returns for each monitor whether it has seen its situation in the steps so far. */
  listJudged() {
    return this.#monitors.listJudged();
  }
  /** Returns the name of the timer in an action. */
  timerName(argument) {
    return this.#moves.timerName(argument);
  }
  // ---- Steps ----------------------------------------------------------------------------------
  #hasLeft(bound) {
    return this.#row[this.#boundsOffset + bound] > 0;
  }
  #reportDuplicates() {
    const row = this.#row;
    const unobserved = { next: row[this.#monitorsOffset], low: 0, high: 0, violations: [] };
    for (let at = this.#messagesOffset; at < row.length; at++) {
      if (at > this.#messagesOffset && row[at] === row[at - 1]) continue;
      const action = encodeAction(STEP_KIND.duplicate, row[at]);
      this.#offer(action, this.#moves.duplicate(row[at]), unobserved);
    }
  }
  /** Sorts the messages by receiver: see `#firstMessages`. */
  #linkMessages() {
    const row = this.#row;
    if (row.length > this.#nextMessages.length) this.#nextMessages = new Int32Array(2 * row.length);
    const first = this.#firstMessages;
    const next = this.#nextMessages;
    const { receivers } = this.messages;
    for (let node = 0; node < first.length; node++) first[node] = NONE;
    for (let at = row.length - 1, previous = NONE; at >= this.#messagesOffset; at--) {
      const id = row[at];
      if (id === previous) continue;
      next[at] = first[receivers[id]];
      first[receivers[id]] = at;
      previous = id;
    }
  }
  /** Reports all possible steps of one node. */
  #reportNodeSteps(node) {
    const row = this.#row;
    const moves = this.#moves.of(row[node]);
    if (!moves.local.isRunning) return this.#step(moves, encodeAction(STEP_KIND.restart, node));
    for (let at = this.#firstMessages[node]; at !== NONE; at = this.#nextMessages[at]) {
      this.#step(moves, encodeAction(STEP_KIND.deliver, row[at]));
    }
    if (this.#hasLeft(BOUND_OFFSET.timeouts)) {
      const { timeouts } = moves;
      for (let index = 0; index < timeouts.length; index++) this.#step(moves, timeouts[index]);
    }
    if (this.#hasLeft(BOUND_OFFSET.crashes)) {
      if (moves.local.unsynced.size > 0) this.#report(this.#moves.crash(moves, false), NONE);
      this.#report(this.#moves.crash(moves, true), NONE);
    }
    if (this.#options.commands !== void 0) this.#command(moves, this.#options.commands);
  }
  #command(moves, commands) {
    const index = this.#row[this.#boundsOffset + BOUND_OFFSET.commands];
    if (index === commands.length) return;
    const { nodes } = this.#options;
    const { node } = moves.local;
    if ((commands[index].node ?? nodes[node]) !== nodes[node]) return;
    this.#step(moves, encodeAction(STEP_KIND.command, index * nodes.length + node));
  }
  /**
   * Runs a handler completely and, if the bounds allow crashes, also with a crash after each of its
   * effects.
   */
  #step(moves, action) {
    const move = this.#moves.get(moves, action);
    if (move.isException) return this.#successors.exception(action);
    const isDominated = this.#canSkip(move, moves.local.id);
    this.#report(move, isDominated ? this.#row[this.#monitorsOffset] : NONE);
    if (this.#hasLeft(BOUND_OFFSET.crashes) && this.#options.bounds.isTorn) this.#tear(moves, move);
  }
  /**
   * Returns true if a move only takes its node to a state that it can reach without the move. A
   * client's next command can only follow this one, so moves with a command always count.
   */
  #canSkip({ edit, isCommand: isCommand2 }, reachable) {
    return this.#skipsDominated && edit.to === reachable && edit.sent.length === 0 && !isCommand2;
  }
  /** Reports a step with a crash before each of its effects. */
  #tear(moves, { action, isCommand: isCommand2, tornCount }) {
    const { local } = moves;
    const failure = this.#skipsDominated && !isCommand2 && local.isRunning ? this.#moves.crash(moves, true) : void 0;
    const monitors = (failure && this.#observe(failure))?.next ?? this.#row[this.#monitorsOffset];
    for (let count = 0; count < tornCount; count++) {
      const move = this.#moves.get(moves, withCrashAfter(action, count));
      this.#report(move, this.#canSkip(move, failure?.edit.to ?? local.id) ? monitors : NONE);
    }
  }
  /** Passes a step to the monitors. */
  #observe(move) {
    const before = this.#row[this.#monitorsOffset];
    if (move.monitorsBefore !== before) {
      move.monitorStep = this.#monitors.observe(before, move.batch);
      move.monitorsBefore = before;
    }
    return move.monitorStep;
  }
  /**
   * Reports the violations of a step and the resulting state. Skips that state if the monitors are
   * then in the state `dominatingMonitors`: see `SearchLimits.skipsDominated`.
   */
  #report(move, dominatingMonitors) {
    const step = this.#observe(move);
    if (step.violations.length > 0) this.#reportViolations(move.action, step);
    if (step.next !== dominatingMonitors) this.#offer(move.action, move.edit, step);
  }
  #reportViolations(action, { violations }) {
    for (const { monitor, violation } of violations) {
      this.#successors.violation(action, monitor, violation);
    }
  }
  /** Passes the state after a step to the receiver, if it wants that state. */
  #offer(action, edit, step) {
    if (edit.sent.length > 0 && this.#options.keepsMessages) edit = this.#withoutResent(edit);
    const low = edit.low + step.low | 0;
    const high = edit.high + step.high | 0;
    if (this.#successors.wants?.(action, low, high) === false) return;
    const length = this.#writer.write(this.#row, edit);
    const { words } = this.#writer;
    words[this.#monitorsOffset] = step.next;
    this.#successors.state(action, words, length);
  }
  /** Leaves out the messages that are already in flight. */
  #withoutResent(edit) {
    const row = this.#row;
    for (let at = this.#messagesOffset; at < row.length; at++) {
      for (let index = 0; index < edit.sent.length; index++) {
        if (edit.sent[index] !== row[at]) continue;
        edit = createRowEdit({ ...edit, sent: edit.sent.toSpliced(index, 1) });
      }
    }
    return edit;
  }
  // ---- Symmetry -------------------------------------------------------------------------------
  /**
   * Returns the permutation that sorts symmetric nodes by state. It keeps the order of equal
   * states.
   */
  #sortingPermutation(row) {
    const identity = this.#permutations[0];
    const stateOf = (node) => this.locals.rename(this.locals.get(row[node]), identity);
    const sorted = this.#symmetricNodes.toSorted((one, other) => stateOf(one) - stateOf(other));
    const key = sorted.join();
    const known = this.#sortingPermutations.get(key);
    if (known !== void 0) return known;
    const { nodes } = this.#options;
    const names = new Map(
      sorted.map((node, place) => [nodes[node], nodes[this.#symmetricNodes[place]]])
    );
    const sorting = {
      // Index 0 is the identity, which is used to compare states for sorting.
      index: this.#sortingPermutations.size + 1,
      places: nodes.map((id) => nodes.indexOf(names.get(id) ?? id)),
      names
    };
    this.#sortingPermutations.set(key, sorting);
    return sorting;
  }
  #sortingPermutations = /* @__PURE__ */ new Map();
  #renameNodes(row, length, permutation, target) {
    for (let node = 0; node < this.#monitorsOffset; node++) {
      const local = this.locals.get(row[node]);
      target[permutation.places[node]] = this.locals.rename(local, permutation);
    }
    target[this.#monitorsOffset] = this.#monitors.rename(row[this.#monitorsOffset], permutation);
    for (let at = this.#boundsOffset; at < this.#messagesOffset; at++) target[at] = row[at];
    for (let at = this.#messagesOffset; at < length; at++) {
      target[at] = this.messages.rename(row[at], permutation);
    }
    for (let at = this.#messagesOffset + 1; at < length; at++) {
      const id = target[at];
      let to = at;
      for (; to > this.#messagesOffset && target[to - 1] > id; to--) target[to] = target[to - 1];
      target[to] = id;
    }
    return target;
  }
};
var UNLIMITED = 2147483647;
function boundToWord(bound) {
  return bound === Infinity ? UNLIMITED : bound;
}
function isSmaller(one, other, length) {
  for (let index = 0; index < length; index++) {
    if (one[index] !== other[index]) return one[index] < other[index];
  }
  return false;
}

// engine/schedulers/search/prepare_search.ts
function prepareSearch(options, mode) {
  const { scenario, schedule, monitors } = options;
  const { nodes } = scenario;
  if (schedule.length === 0) {
    const processes = nodes.map((id) => new Process(id, nodes, new Random(0)));
    const space2 = createSpace(options, mode, monitors, processes);
    const hasFailed2 = monitors.map(() => false);
    return { space: space2, start: space2.start(), hasFailed: hasFailed2, hasThrown: false, before: [] };
  }
  const { runContext, seed = runContext.seed } = options;
  const log = new InputLog();
  const recorder = new Recorder(runContext.guest, { eventsMax: 0 });
  const world = createWorld({ runContext, scenario, seed, monitors: [...monitors, log], recorder });
  log.attach(world);
  for (const action of schedule) {
    if (world.exception === void 0) perform(world, action);
  }
  removeCutsAndPauses(world);
  const hasFailed = monitors.map((_, index) => world.violations[index] !== void 0);
  const passingMonitors = monitors.filter((_, index) => !hasFailed[index]);
  const space = createSpace(
    options,
    mode,
    passingMonitors,
    world.states.map(({ process }) => process)
  );
  const hasThrown = world.exception !== void 0;
  const start = hasThrown ? new Int32Array(0) : captureState(space, world, log, seed);
  return { space, start, hasFailed, hasThrown, before: recorder.schedule };
}
function removeCutsAndPauses(world) {
  const all = world.nodes.map((_, index) => index);
  const isCut = all.some((from) => all.some((to) => world.isCut(from, to)));
  if (isCut) world.heal(all, all);
  for (const node of all) {
    if (world.isRunning(node) && world.states[node].isPaused) world.resume(node);
  }
}
function captureState(space, world, log, seed) {
  const locals = world.states.map(({ timers, process }, node) => {
    const { durable, unsynced, isRunning, id } = process;
    if (!isRunning) return space.locals.down(node, new Map(durable), new Map(unsynced));
    const clockMs = world.localNowMs(node);
    const dueTimes = [...timers].map(
      ([name, timer]) => [name, clockMs + Math.max(0, timer.atMs - world.nowMs)]
    );
    const timersAndClock = { timers: new Map(dueTimes), clockMs };
    return space.locals.capture(
      node,
      timersAndClock,
      log.inputsOf(id),
      new Random(seed, `node ${id}`)
    );
  });
  const messages = world.queue.items.filter(({ kind, isGone }) => kind === "message" && !isGone).map(({ from, node, payload }) => space.messages.intern(from, node, payload));
  return space.stateOf(locals, messages);
}
function createSpace(options, mode, monitors, processes) {
  const { runContext, scenario, dice = 0.5 } = options;
  const { nodes, spawn } = scenario;
  const { guest } = runContext;
  const programs = processes.map(({ context }) => guest.instantiate(context.random));
  const symmetricNodes = comparesInputs(mode) ? [] : options.symmetricNodes;
  return new Space({
    ...options,
    ...mode,
    symmetricNodes,
    nodes,
    spawn,
    guest,
    processes,
    programs,
    monitors,
    dice
  });
}
function exploreInFastestMode(options, explore, first = { canCopy: true, hasClock: false }) {
  let mode = first;
  for (; ; ) {
    const startOptions = options();
    const { guest } = startOptions.runContext;
    if (mode.canCopy && (guest.stateAccess ?? "copy") !== "copy") mode = fallBack(mode, guest);
    try {
      return explore(prepareSearch(startOptions, mode), mode);
    } catch (error) {
      if (error instanceof ClockReadError) mode = { ...mode, hasClock: true };
      else if (error instanceof OrderReadError) {
        mode = { ...mode, [error.reader === "node" ? "hasOrder" : "hasMonitorOrder"]: true };
      } else if (!comparesInputs(mode) && (error instanceof HiddenStateError || error instanceof NotCopyableError)) {
        mode = fallBack(mode, guest);
      } else throw error;
    }
  }
}
function fallBack(mode, { stateAccess = "none" }) {
  const comparison = mode.canCopy && stateAccess !== "none" ? "whole state" : "inputs";
  return { ...mode, canCopy: false, comparison };
}
function comparesInputs({ canCopy, comparison = "inputs" }) {
  return !canCopy && comparison === "inputs";
}
function toScheduleAction(space, code, { scenario: { nodes }, commands }) {
  const { kind, torn, argument } = decodeAction(code);
  const timing = torn < 0 ? { atMs: 0 } : { atMs: 0, torn };
  const count = nodes.length;
  switch (kind) {
    case STEP_KIND.fire:
      return {
        kind: "fire",
        node: nodes[argument % count],
        timer: space.timerName(argument),
        ...timing
      };
    case STEP_KIND.crash: {
      const losesUnsynced = argument % 2 === 1;
      return { kind: "crash", node: nodes[argument >> 1], losesUnsynced, atMs: 0 };
    }
    case STEP_KIND.restart:
      return { kind: "restart", node: nodes[argument], ...timing };
    case STEP_KIND.command: {
      const { command } = commands[Math.floor(argument / count)];
      return { kind: "command", node: nodes[argument % count], command, ...timing };
    }
    default: {
      const { from, to, digest: digest3 } = space.messages.get(argument);
      const message = { from: nodes[from], to: nodes[to], ordinal: 0, digest: digest3 };
      return { kind: kind === STEP_KIND.deliver ? "deliver" : "duplicate", message, ...timing };
    }
  }
}

// engine/schedulers/search/row_queue.ts
var BLOCK_WORDS = 1 << 13;
var HEADER_WORDS = 3;
var END_OF_BLOCK = -1;
var RowQueue = class {
  size = 0;
  /** Maximum memory used so far, in bytes. */
  bytes = 0;
  /** Digest of the row that `pop` has returned last. */
  low = 0;
  high = 0;
  #spareBlocks = [];
  /** The blocks after the first one, oldest first. */
  #laterBlocks = [];
  #first = this.#takeBlock(0);
  #last = this.#first;
  /** Positions of the oldest row in the first block, and of the free space in the last one. */
  #head = 0;
  #tail = 0;
  /** For each row length, an array that `pop` reuses. */
  #reusedRows = [];
  push(row, length, digest3) {
    if (this.#tail + HEADER_WORDS + length >= this.#last.length) this.#addBlock(length);
    const words = this.#last;
    const tail = this.#tail;
    words[tail] = length;
    words[tail + 1] = digest3[0];
    words[tail + 2] = digest3[1];
    for (let at = 0; at < length; at++) words[tail + HEADER_WORDS + at] = row[at];
    this.#tail += HEADER_WORDS + length;
    this.size++;
  }
  /** Returns the oldest row, as a copy that is valid until the next call. */
  pop() {
    if (this.#first[this.#head] === END_OF_BLOCK) this.#dropBlock();
    const words = this.#first;
    const head = this.#head;
    const length = words[head];
    this.low = words[head + 1];
    this.high = words[head + 2];
    const row = this.#reusedRows[length] ??= new Int32Array(length);
    for (let at = 0; at < length; at++) row[at] = words[head + HEADER_WORDS + at];
    this.#head += HEADER_WORDS + length;
    this.size--;
    return row;
  }
  #addBlock(length) {
    this.#last[this.#tail] = END_OF_BLOCK;
    this.#last = this.#takeBlock(HEADER_WORDS + length + 1);
    this.#laterBlocks.push(this.#last);
    this.#tail = 0;
  }
  #dropBlock() {
    this.#spareBlocks.push(this.#first);
    this.#first = this.#laterBlocks.shift();
    this.#head = 0;
  }
  #takeBlock(wordsMin) {
    const spare = wordsMin <= BLOCK_WORDS ? this.#spareBlocks.pop() : void 0;
    if (spare !== void 0) return spare;
    const words = new Int32Array(Math.max(BLOCK_WORDS, wordsMin));
    this.bytes += words.byteLength;
    return words;
  }
};

// engine/schedulers/search/state_table.ts
var LOAD_FACTOR_MAX = 0.5;
var SLOTS_MIN = 1 << 10;
var RECORD_WORDS = 4;
var StateTable = class {
  /**
   * An open-addressing table, with small slots so that it fits into the processor's cache. A slot's
   * low bits have the index of a state plus one, or 0 if it is empty. The other bits are copied from
   * the digest, so a lookup rarely reads the record of another state.
   */
  #slots = new Int32Array(SLOTS_MIN);
  #records = new Int32Array(RECORD_WORDS * LOAD_FACTOR_MAX * SLOTS_MIN);
  #count = 0;
  get size() {
    return this.#count;
  }
  /** Current size of the table in bytes. */
  get bytes() {
    return this.#slots.byteLength + this.#records.byteLength;
  }
  /**
   * Adds a state by its digest: two signed 32-bit integers.
   *
   * @returns the state's index, starting at 0. If the state was known, returns `-(index + 1)`.
   */
  add(low, high, parent, action) {
    const slots = this.#slots;
    const records = this.#records;
    const mask = slots.length - 1;
    let slot = low & mask;
    for (; slots[slot] !== 0; slot = slot + 1 & mask) {
      if (((slots[slot] ^ low) & ~mask) !== 0) continue;
      const known = (slots[slot] & mask) - 1;
      const at2 = RECORD_WORDS * known;
      if (records[at2] === low && records[at2 + 1] === high) return -(known + 1);
    }
    const index = this.#count++;
    const at = RECORD_WORDS * index;
    slots[slot] = low & ~mask | index + 1;
    records[at] = low;
    records[at + 1] = high;
    records[at + 2] = parent;
    records[at + 3] = action;
    if (at + RECORD_WORDS === records.length) this.#grow();
    return index;
  }
  /** Returns the actions that lead from the first state to this one. */
  pathTo(index) {
    const records = this.#records;
    const path = [];
    for (let at = RECORD_WORDS * index; records[at + 2] >= 0; at = RECORD_WORDS * records[at + 2]) {
      path.push(records[at + 3]);
    }
    return path.reverse();
  }
  #grow() {
    const records = new Int32Array(2 * this.#records.length);
    records.set(this.#records);
    this.#records = records;
    const slots = this.#slots = new Int32Array(2 * this.#slots.length);
    const mask = slots.length - 1;
    for (let index = 0; index < this.#count; index++) {
      const low = records[RECORD_WORDS * index];
      let slot = low & mask;
      while (slots[slot] !== 0) slot = slot + 1 & mask;
      slots[slot] = low & ~mask | index + 1;
    }
  }
};

// engine/schedulers/search/search.ts
function search(space, start, options) {
  return new BreadthFirstSearch(space, options).run(start);
}
var RECENT_ROWS = 1 << 16;
var BreadthFirstSearch = class {
  constructor(space, options) {
    this.space = space;
    this.options = options;
    this.#isSymmetric = space.isSymmetric;
    this.#recent = new Int32Array(space.isSymmetric ? 2 * RECENT_ROWS : 0);
    this.found = Array.from({ length: options.monitors }, () => void 0);
  }
  space;
  options;
  table = new StateTable();
  states = 0;
  depth = 0;
  isCutShort = false;
  exceptionPath;
  found;
  /**
   * Digests of recently reached rows, for symmetry reduction. Most steps lead to a row that another
   * step has just reached, and finding its canonical form again would cost more than everything
   * else. Zeros stand for the first row.
   */
  #recent;
  #isSymmetric;
  /** Rows that are not expanded yet, in the order of the table. The first row's digest is 0. */
  #frontier = new RowQueue();
  /** Index of the state that is being expanded. */
  #parent = -1;
  /** Digest of the row that `wants` has just accepted. */
  #digest = new Int32Array(2);
  run(start) {
    const frontier = this.#frontier;
    const { depthMax = Infinity } = this.options;
    if (!this.#isSymmetric) this.table.add(0, 0, -1, 0);
    this.state(0, start, start.length);
    while (frontier.size > 0 && !this.isDone) {
      if (this.depth >= depthMax) {
        this.isCutShort = true;
        break;
      }
      this.#expandLevel();
      if (frontier.size > 0) this.depth++;
    }
    return {
      states: this.states,
      distinctStates: this.table.size,
      depth: this.depth,
      isFinished: !this.isCutShort && !this.isDone,
      found: this.found,
      exception: this.exceptionPath,
      bytesPerState: Math.ceil((this.table.bytes + frontier.bytes) / this.table.size)
    };
  }
  #expandLevel() {
    for (let left = this.#frontier.size; left > 0 && !this.isDone; left--) {
      this.#parent++;
      this.space.expand(this.#frontier.pop(), this, this.options.skipsDominated);
    }
  }
  /** Returns true if a row may be a new state. Without symmetry, also adds it to the table. */
  wants(action, lowChange, highChange) {
    this.states++;
    if (lowChange === 0 && highChange === 0) return false;
    const low = this.#digest[0] = this.#frontier.low + lowChange | 0;
    const high = this.#digest[1] = this.#frontier.high + highChange | 0;
    if (!this.#isSymmetric) return this.table.add(low, high, this.#parent, action) >= 0;
    const recent = this.#recent;
    const slot = 2 * (low & RECENT_ROWS - 1);
    if (recent[slot] === low && recent[slot + 1] === high) return false;
    recent[slot] = low;
    recent[slot + 1] = high;
    return true;
  }
  state(action, words, length) {
    if (this.#isSymmetric) {
      computeDigest(this.space.canonicalForm(words, length), length);
      if (this.table.add(digest2[0], digest2[1], this.#parent, action) < 0) return;
    }
    this.#frontier.push(words, length, this.#digest);
  }
  violation(action, monitor, violation) {
    const actions = [...this.table.pathTo(this.#parent), action];
    const known = this.found[monitor];
    if (known !== void 0 && known.actions.length <= actions.length) return;
    const path = { actions, violation };
    if (this.options.confirm?.(path, monitor) ?? true) this.found[monitor] = path;
  }
  exception(action) {
    if (this.exceptionPath !== void 0) return;
    const path = { actions: [...this.table.pathTo(this.#parent), action] };
    if (this.options.confirm?.(path) ?? true) this.exceptionPath = path;
  }
  /** True if the program threw, every monitor has found a violation, or a limit is reached. */
  get isDone() {
    if (this.exceptionPath !== void 0) return true;
    if (this.table.size >= this.options.statesMax) this.isCutShort = true;
    const { length } = this.found;
    return this.isCutShort || length > 0 && !this.found.includes(void 0);
  }
};
var digest2 = new Int32Array(2);
function computeDigest(words, length) {
  let low = 2654435769 | 0;
  let high = 2246822507 ^ length;
  for (let index = 0; index < length; index++) {
    const word = words[index];
    low = Math.imul(low ^ word, 3432918353);
    low = low << 15 | low >>> 17;
    high = Math.imul(high ^ word, 461845907) + low | 0;
    high = high << 13 | high >>> 19;
  }
  digest2[0] = finalizeHash(low);
  digest2[1] = finalizeHash(high ^ low);
}

// engine/check/field_inspector.ts
var COLLECTIONS2 = [Array, Map, Set, Uint8Array];
var FieldInspector = class {
  /** The classes that `findPrivateMember` has read, and in which it has found none. */
  classes = /* @__PURE__ */ new Set();
  #id;
  #isShared;
  /** A search tells classes apart by their names. */
  #prototypesByName = /* @__PURE__ */ new Map();
  /** @param isShared returns true for the values that all copies share. */
  constructor(id, isShared) {
    this.#id = id;
    this.#isShared = isShared;
  }
  /** Describes the first such part, as in "a.log[0].at is a Date". */
  findProblem(node) {
    return this.#walk(node, (value, path) => this.#inspect(value, path));
  }
  /** Describes the first member with a #. A copy fails if it uses one. */
  findPrivateMember(node) {
    return this.#walk(node, (value, path) => {
      const Class = value.constructor;
      if (this.classes.has(Class)) return;
      for (let at = Class; typeof at === "function"; at = Object.getPrototypeOf(at)) {
        const name = /this\.(#[\p{L}\p{N}_$]+)/u.exec(`${at}`)?.[1];
        if (name !== void 0) return `${path}.${name} is private`;
      }
      this.classes.add(Class);
    });
  }
  #walk(node, inspect) {
    const paths = /* @__PURE__ */ new Map([[node, this.#id]]);
    for (const [value, path] of paths) {
      const problem = inspect(value, path);
      if (problem !== void 0) return problem;
      for (const [place, part] of typeof value === "object" ? listParts2(value) : []) {
        const isOpaque = typeof part === "symbol" || Object(part) === part && !this.#isShared(part);
        if (isOpaque && !paths.has(part)) paths.set(part, path + place);
      }
    }
  }
  #inspect(value, path) {
    if (typeof value !== "object") return `${path} is a ${typeof value}`;
    const Collection = COLLECTIONS2.find((Class) => value instanceof Class);
    if (Collection !== void 0) return inspectCollection(value, Collection, path);
    const prototype = Object.getPrototypeOf(value);
    if (prototype !== Object.prototype && prototype !== null) {
      const builtInName = findBuiltInName(prototype);
      if (builtInName === "Iterator") return `${path} is an iterator`;
      if (builtInName !== void 0) return `${path} is an instance of ${builtInName}`;
      const name = String(prototype.constructor?.name);
      if (!this.#prototypesByName.has(name)) this.#prototypesByName.set(name, prototype);
      if (this.#prototypesByName.get(name) !== prototype) {
        return `${path} belongs to one of several classes with the name "${name}"`;
      }
    }
    for (const key of Reflect.ownKeys(value)) {
      if (typeof key === "symbol") return `${path} has a field that is named by a symbol`;
      const { enumerable, get, set } = Object.getOwnPropertyDescriptor(value, key);
      if (get ?? set) return `${path}.${key} is a getter or setter outside of a class`;
      if (!enumerable) return `${path}.${key} is not enumerable`;
    }
  }
};
function inspectCollection(value, Collection, path) {
  const { name } = Collection;
  if (Object.getPrototypeOf(value) !== Collection.prototype) {
    return `${path} is an instance of ${value.constructor.name}, a subclass of ${name}`;
  }
  if (value instanceof Uint8Array && value.byteLength !== value.buffer.byteLength) {
    return `${path} is a view of a larger buffer`;
  }
  if (value instanceof Uint8Array && value.byteLength > COPIED_BYTES_MAX) {
    return `${path} has more than ${COPIED_BYTES_MAX} bytes`;
  }
  const isList = Array.isArray(value) || value instanceof Uint8Array;
  const key = Reflect.ownKeys(value).find(
    (key2) => !isList || typeof key2 === "symbol" || !/^(?:0|[1-9]\d*|length)$/.test(key2)
  );
  return key && `${path}.${String(key)} is an extra field of the ${name}`;
}
function findBuiltInName(prototype) {
  for (let at = prototype; at && at !== Object.prototype; at = Object.getPrototypeOf(at)) {
    const Class = Object.getOwnPropertyDescriptor(at, "constructor")?.value;
    if (typeof Class === "function" && /\[native code\]\s*\}$/.test(`${Class}`)) return Class.name;
    if (Class === void 0 && Object.hasOwn(at, Symbol.iterator)) return "Iterator";
  }
}
function listParts2(value) {
  if (value instanceof Uint8Array) return [];
  if (Array.isArray(value)) return Array.from(value, (part, index) => [`[${index}]`, part]);
  if (value instanceof Set) return Array.from(value, (part) => [" (one of its items)", part]);
  if (value instanceof Map) {
    return [...value].flatMap(([key, part]) => [
      [" (one of its keys)", key],
      [
        `.get(${typeof key === "string" || typeof key === "number" ? JSON.stringify(key) : "\u2026"})`,
        part
      ]
    ]);
  }
  return Object.entries(Object.getOwnPropertyDescriptors(value)).map(([key, { value: part }]) => [`.${key}`, part]);
}

// engine/check/search_states.ts
var DEPTH_MAX3 = 1e3;
var MESSAGES_MAX = 100;
var USE_RANDOM2 = "try random runs with `random: { runs: 1000 }`";
function searchStates(protocol) {
  const search2 = new StateSearch(protocol);
  try {
    const schedule = search2.run();
    return schedule && { seed: protocol.runContext.seed, schedule };
  } catch (error) {
    const isHidden = error instanceof HiddenStateError || error instanceof NotCopyableError;
    throw isHidden ? search2.explainFailedCopy(error) : error;
  }
}
var StateSearch = class {
  #protocol;
  #space;
  #hasLiveness;
  #table = new StateTable();
  #inspectors;
  /** The first field that cannot be copied or compared. */
  #uncopyable;
  /** The node that has last handled a message or a timer. */
  #lastId;
  #nextLevel = [];
  #failure;
  /** Why the search cannot cover all runs, and what to do. */
  #obstacle;
  constructor(protocol) {
    this.#protocol = protocol;
    const { ids, guard, runContext: { guest }, settings } = protocol;
    const { faults, eventually: eventually2, eventuallyAlways } = settings;
    this.#hasLiveness = Object.keys({ ...eventually2, ...eventuallyAlways }).length > 0;
    this.#inspectors = ids.map((id) => new FieldInspector(id, (part) => guard.isContextPart(part)));
    const originals2 = /* @__PURE__ */ new WeakSet();
    const classes = ids.map(
      (id, index) => guard.wrapClass(settings.nodes[id], (node) => {
        this.#lastId = id;
        if (!originals2.has(node)) this.#uncopyable ??= this.#inspectors[index].findProblem(node);
      })
    );
    const spawn = ({ id }) => {
      const node = new classes[ids.indexOf(id)](contexts[ids.indexOf(id)]);
      originals2.add(node);
      return node;
    };
    const processes = ids.map((id) => new Process(id, ids, new Random(0)));
    const refuse = (name) => () => {
      this.#obstacle = `a node calls ${name}(), which has too many results: ${USE_RANDOM2}`;
      return 0;
    };
    const contexts = processes.map(
      ({ context }) => guard.wrapContext({
        ...context,
        now: refuse("now"),
        random: refuse("random"),
        // Timers that are due at the same time fire in any order. An invalid delay still throws.
        setTimer: (name, delayMs) => context.setTimer(name, isDelay(delayMs) ? 0 : delayMs)
      })
    );
    this.#space = new Space({
      nodes: ids,
      guest,
      processes,
      // All copies of a node share its program.
      programs: contexts,
      spawn,
      monitors: protocol.createHistory === void 0 ? [] : [protocol.createHistory()],
      bounds: { ...faults, isTorn: true },
      canCopy: true,
      hasClock: false,
      hasOrder: true,
      testsAllSteps: true,
      dice: 0
    });
  }
  run() {
    const { settings: { faults }, runContext } = this.#protocol;
    const hasLiveness = this.#hasLiveness;
    const start = this.#space.start();
    this.#add(start, start.length, { index: -1, lossesLeft: hasLiveness ? faults.losses : 0 }, 0);
    for (let depth = 0; this.#nextLevel.length > 0; depth++) {
      const level = this.#nextLevel;
      this.#nextLevel = [];
      for (const state of level) {
        const isAtEnd = this.#expand(state);
        if (this.#uncopyable !== void 0) throw createUncopyableError(this.#uncopyable);
        if (isAtEnd && hasLiveness && this.#failure === void 0) this.#settle(state);
        if (this.#obstacle !== void 0) throw createIncompleteError(this.#obstacle);
        if (this.#failure !== void 0) return this.#failure;
        this.#assertWithinLimits(state, depth);
      }
    }
    runContext.stats.states = this.#table.size;
    const privateMember = this.#inspect("findPrivateMember");
    if (privateMember !== void 0) throw createUncopyableError(privateMember);
    this.#protocol.classesByNode = this.#inspectors.map(({ classes }) => [...classes]);
    this.#protocol.hasReturned ||= this.#listLocals().some(
      ({ transitions }) => [...transitions.values()].some(({ observations }) => observations.some(isReturn))
    );
  }
  /** Returns the error for a copy of a node that has failed, or acted unlike the original. */
  explainFailedCopy(cause) {
    const problem = this.#uncopyable ?? this.#inspect("findProblem") ?? this.#inspect("findPrivateMember");
    if (problem !== void 0) return createUncopyableError(problem);
    return createHiddenStateError(cause, this.#lastId && `${this.#lastId} acts differently`);
  }
  /** Returns the first problem in any state of any node. */
  #inspect(method) {
    for (const { node, object } of this.#listLocals()) {
      const problem = object && this.#inspectors[node][method](object);
      if (problem !== void 0) return problem;
    }
  }
  #listLocals() {
    const { locals } = this.#space;
    return Array.from({ length: locals.size }, (_, id) => locals.get(id));
  }
  /**
   * Adds the states that follow a state. Returns true if no delivery or restart leads to a later
   * state. Without further faults and timeouts, every run ends in such a state, or in a circle of
   * states whose last one is such a state.
   */
  #expand(state) {
    let isAtEnd = true;
    const fail = (action) => {
      this.#failure ??= [...this.#scheduleTo(state.index), this.#toAction(action)];
    };
    this.#space.expand(state.row, {
      state: (action, words, length) => {
        const { kind, torn } = decodeAction(action);
        if (torn === ENCODED_EFFECTS_MAX - 1) {
          this.#obstacle = `a handler has ${ENCODED_EFFECTS_MAX} effects or more, too many to crash after each: split it, or ${USE_RANDOM2}`;
        }
        if (this.#canSkip(state.row, words, length)) return;
        const index = this.#add(words, length, state, action);
        const isFair = torn < 0 && (kind === STEP_KIND.deliver || kind === STEP_KIND.restart);
        if (isFair && index > state.index) isAtEnd = false;
      },
      violation: fail,
      exception: fail
    });
    if (state.lossesLeft > 0) this.#loseMessages(state);
    return isAtEnd;
  }
  /**
   * Returns true if a step only removes a message: the state before it allows the same, and more.
   * But after the faults that message would arrive, and so hide a receiver that ignored it too early.
   */
  #canSkip(row, words, length) {
    if (this.#hasLiveness || length >= row.length) return false;
    return row.subarray(0, this.#space.messagesOffset).every((word, at) => word === words[at]);
  }
  /** Adds the states without one of the messages. The action is the complement of its number. */
  #loseMessages({ index, row, lossesLeft }) {
    for (let at = this.#space.messagesOffset; at < row.length; at++) {
      const words = row.slice().copyWithin(at, at + 1);
      this.#add(words, row.length - 1, { index, lossesLeft: lossesLeft - 1 }, ~row[at]);
    }
  }
  /** Returns the index of a state. If the state is new, evaluates `always` and `sometimes`. */
  #add(words, length, parent, action) {
    const { lossesLeft } = parent;
    computeDigest(words, length);
    const index = this.#table.add(digest2[0], digest2[1] ^ lossesLeft, parent.index, action);
    if (index < 0) return -index - 1;
    this.#nextLevel.push({ index, row: words.slice(0, length), lossesLeft });
    const broken = this.#protocol.visit(this.#objectsOf(words));
    if (broken !== void 0) this.#failure ??= this.#scheduleTo(index);
    if (broken?.problem.startsWith("threw")) {
      this.#uncopyable ??= this.#inspect("findPrivateMember");
    }
    return index;
  }
  /** Checks the time after the faults: repeats the run in the simulator, and ends them. */
  #settle({ index, row }) {
    const protocol = this.#protocol;
    const { runContext, scenario } = protocol;
    if (this.#isSettled(row)) return;
    const monitor = new PropertyMonitor(protocol);
    const world = createWorld({ runContext, scenario, seed: runContext.seed, monitors: [monitor] });
    const schedule = this.#scheduleTo(index);
    if (!schedule.every((action) => perform(world, action))) throw createHiddenStateError();
    const end = monitor.finishRun(world);
    if (end !== void 0) this.#failure = [...schedule, ...end];
  }
  /** Returns true if nothing that follows the end of the faults in a state can matter. */
  #isSettled(row) {
    const protocol = this.#protocol;
    const objects = this.#objectsOf(row);
    const allHold = (kind) => Object.keys(protocol.settings[kind]).every((name) => protocol.evaluate(kind, name, objects) === true);
    if (objects.includes(void 0) || !allHold("eventually")) return false;
    if (Object.keys(protocol.settings.eventuallyAlways).length === 0) return true;
    const isQuiet = row.length === this.#space.messagesOffset && objects.every((_, node) => this.#space.locals.get(row[node]).timers.size === 0);
    return isQuiet && allHold("eventuallyAlways");
  }
  #objectsOf(row) {
    return this.#protocol.ids.map((_, node) => this.#space.locals.get(row[node]).object);
  }
  #scheduleTo(index) {
    return this.#table.pathTo(index).map((action) => this.#toAction(action));
  }
  #toAction(code) {
    const { ids, scenario } = this.#protocol;
    if (code >= 0) return toScheduleAction(this.#space, code, { scenario });
    const { from, to, digest: digest3 } = this.#space.messages.get(~code);
    return { kind: "drop", message: { from: ids[from], to: ids[to], ordinal: 0, digest: digest3 }, atMs: 0 };
  }
  #assertWithinLimits({ row }, depth) {
    const { statesMax } = this.#protocol.settings;
    const giveUp = (limit, advice) => {
      throw createIncompleteError(
        `there are ${limit}. No run of up to ${depth} steps breaks an \`always\` property. If timers keep firing, set \`faults.timeouts\`. Otherwise ${advice}, or ${USE_RANDOM2}`
      );
    };
    if (this.#table.size > statesMax) {
      giveUp(`more than ${statesMax} states`, "use fewer nodes or faults, raise `statesMax`");
    }
    if (depth > DEPTH_MAX3) {
      giveUp(`runs of more than ${DEPTH_MAX3} steps`, "stop after a few rounds");
    }
    if (row.length - this.#space.messagesOffset > MESSAGES_MAX) {
      giveUp(`more than ${MESSAGES_MAX} messages in flight`, "send fewer");
    }
  }
};
function createIncompleteError(reason) {
  return new Error(`The search is incomplete: ${reason}.`);
}
function isDelay(delayMs) {
  return typeof delayMs === "number" && delayMs >= 0 && delayMs <= TIMER_DELAY_MS_MAX;
}

// engine/check/watch_runtime.ts
var MAY_BE_SYNCHRONOUS = /REQUEST$|^ZLIB$/;
function watchRuntime(guard, simulates) {
  const undos = [
    ...listRuntimeFunctions().map((each) => intercept(guard, each, simulates)),
    // Libraries recognize a date by comparing its constructor with the global.
    replace(Date.prototype, "constructor", Date),
    ...allowLogging(guard),
    watchPromises(guard),
    watchResources(guard)
  ];
  return () => undos.forEach((undo) => undo());
}
function intercept(guard, target, simulates) {
  const { owner, key, name, remedy, simulate } = target;
  const answer = (trap, values) => {
    if (simulates && simulate !== void 0) return simulate(guard.running, values);
    const call = trap === "apply" ? name : `new ${name}`;
    throw guard.refuse(`called ${call}()`, remedy, trace(guard, traps[trap]));
  };
  const traps = {
    apply(original, receiver, values) {
      if (guard.running === void 0) return Reflect.apply(original, receiver, values);
      const result = answer("apply", values);
      return key === "Date" ? new Date(result).toString() : result;
    },
    construct(original, values, subclass) {
      const readsClock = guard.running !== void 0 && values.length === 0;
      return Reflect.construct(original, readsClock ? [answer("construct", [])] : values, subclass);
    }
  };
  return replace(owner, key, new Proxy(Reflect.get(owner, key), traps));
}
function allowLogging(guard) {
  const allow = (owner, key) => {
    const original = owner && Reflect.get(owner, key);
    if (owner === void 0 || typeof original !== "function") return [];
    const apply = (_, receiver, values) => guard.runUnwatched(() => Reflect.apply(original, receiver, values));
    return [replace(owner, key, new Proxy(original, { apply }))];
  };
  return [
    ...Object.keys(console).flatMap((key) => allow(console, key)),
    ...allow(globals.process?.stdout, "write"),
    ...allow(globals.process?.stderr, "write")
  ];
}
function watchPromises(guard) {
  const util = findBuiltInModule("node:util");
  const refuseIfRejected = (promise) => {
    const text = util.inspect(promise, { depth: 1, colors: false });
    const reason = /^[^{]*\{\s*<rejected> (.*?)(?: \}|,)?$/m.exec(text)?.[1];
    if (reason === void 0) return;
    promise.catch(() => {
    });
    guard.refuse(`rejected a promise with ${reason}`, BE_SYNCHRONOUS, text);
  };
  const stop = findBuiltInModule("node:v8")?.promiseHooks.createHook({
    init: function init(_promise, parent) {
      if (parent === void 0 || guard.running === void 0) return;
      guard.refuse("used await, then() or I/O", BE_SYNCHRONOUS, trace(guard, init));
    },
    settled(promise) {
      if (guard.running !== void 0) guard.afterHandler(() => refuseIfRejected(promise));
    }
  });
  return () => stop?.();
}
function watchResources(guard) {
  const hook = findBuiltInModule("node:async_hooks")?.createHook({
    init: function init(_id, type, _triggerId, resource) {
      if (guard.running === void 0 || type === "PROMISE") return;
      const stack = trace(guard, init);
      guard.afterHandler(() => {
        const hasCallback = "ondone" in resource || "cb" in resource;
        if (MAY_BE_SYNCHRONOUS.test(type) && !hasCallback) return;
        if (type === "Timeout") clearTimeout(resource);
        guard.refuse(`started a timer, task or I/O (${type})`, BE_SYNCHRONOUS, stack);
      });
    }
  });
  hook?.enable();
  return () => hook?.disable();
}
function trace(guard, entry) {
  return guard.runUnwatched(() => traceCallers(entry));
}
function replace(owner, key, value) {
  const original = Object.getOwnPropertyDescriptor(owner, key);
  Reflect.defineProperty(owner, key, { value, writable: true, configurable: true });
  return () => {
    if (original === void 0) Reflect.deleteProperty(owner, key);
    else Reflect.defineProperty(owner, key, original);
  };
}

// engine/check/check.ts
function check(options) {
  const settings = readOptions(options);
  const { linearizable: linearizable2 } = settings;
  const protocol = new Protocol(
    settings,
    linearizable2 && (() => new OperationHistory(linearizable2))
  );
  const { nodes, harmlessVariables, random: { runs } } = protocol.settings;
  const variables = new OutsideVariables(harmlessVariables);
  try {
    for (const id of protocol.ids) variables.watch(id, nodes[id]);
    assertNoFailure(protocol, variables);
  } finally {
    variables.close();
  }
  const summary = { states: protocol.runContext.stats.states, runs };
  assertAllHappened(protocol, summary);
  return summary;
}
function assertNoFailure(protocol, variables) {
  const restoreRuntime = watchRuntime(protocol.guard, protocol.settings.random.runs > 0);
  try {
    const failure = findFailure(protocol);
    if (failure !== void 0) throw createCheckError(protocol, failure);
  } finally {
    restoreRuntime();
    variables.assertUnchanged();
  }
  protocol.classesByNode.forEach((classes, index) => {
    for (const Class of classes) variables.assertNoWrites(protocol.ids[index], Class);
  });
}
function findFailure(protocol) {
  const before = sampleRuns(protocol, true);
  const { events } = sampleRuns(protocol, false);
  const isRepeatable = isSame(events, before.events);
  if (!isRepeatable && isSame(sampleRuns(protocol, true), before)) {
    throw createChangingPropertyError(describeDifference(before.events, events));
  }
  const failure = checkStart(protocol) ?? (protocol.settings.random.runs > 0 ? runAtRandom(protocol) : searchStates(protocol) ?? confirmSearch(protocol));
  const after = sampleRuns(protocol, true);
  if (isRepeatable && isSame(after, before)) return failure;
  const otherEvents = isRepeatable ? after.events : events;
  throw createHiddenStateError(void 0, describeDifference(before.events, otherEvents));
}
function checkStart(protocol) {
  const { runContext, scenario } = protocol;
  const run = { seed: runContext.seed, schedule: [] };
  const monitor = new PropertyMonitor(protocol);
  const { violation, world } = replayScenario({ runContext, scenario, ...run, monitor });
  if (violation !== void 0) return run;
  if (world.queue.items.some(({ isGone }) => !isGone)) return void 0;
  throw new Error("Nothing happens: let a node send a message or set a timer in onStart()");
}
function assertAllHappened(protocol, { states, runs }) {
  const extent = runs > 0 ? `${runs} random runs` : `${states} states of the search`;
  const [name] = protocol.neverTrue;
  if (name !== void 0) throw new Error(`"${name}" is false in all ${extent}.`);
  if (protocol.settings.linearizable === void 0 || protocol.hasReturned) return;
  throw new Error(
    `No operation returns in any of the ${extent}, so \`linearizable\` has nothing to check. A client begins an operation with note("call", input), and ends it with note("return", output).`
  );
}

// engine/no_exception.ts
var NO_EXCEPTION = {
  name: "no-exception",
  promise: "The program handles whatever happens without throwing an exception."
};

// engine/check_hints.ts
var MISSPELLED_TIMER = {
  when: ["idle timer", "no timer"],
  text: "A timer fired, and `onTimer` did nothing. Step through it with the name that you gave `setTimer`: why does it find nothing to do?"
};
function listCheckHints(hints, name) {
  if (hints === void 0 || !Object.hasOwn(hints, name)) return [];
  return [hints[name]].flat().map((hint) => typeof hint === "string" ? { text: hint } : hint);
}

// engine/exercise_files.ts
var UNITS = ["Clocks", "CRDTs", "Raft", "Services", "Judge it"];

// engine/check_plans.ts
function listPlans(checks) {
  return [...new Set(checks.flatMap(({ plans }) => plans.map(planOf)))];
}
function listMonitoredPlans({ plans, monitor }) {
  return plans.map((entry) => isPlan(entry) ? { plan: entry, monitor } : entry);
}
function listChecksOf(checks, plan) {
  return checks.flatMap((check2) => {
    const entry = check2.plans.find((each) => planOf(each) === plan);
    if (entry === void 0) return [];
    return isPlan(entry) ? check2 : { ...check2, monitor: entry.monitor };
  });
}
function isBackstopOf({ plans }, plan) {
  return plans.some((entry) => !isPlan(entry) && entry.plan === plan && entry.isBackstop);
}
function filterPlans(check2, isKept) {
  return { ...check2, plans: check2.plans.filter((entry) => isKept(planOf(entry))) };
}
function planOf(entry) {
  return isPlan(entry) ? entry : entry.plan;
}
function isPlan(entry) {
  return "scenario" in entry;
}

// engine/schedulers/plan_crash_points.ts
var CRASH_POINTS_MAX = 60;
var SCHEDULES_MAX = 4 * CRASH_POINTS_MAX;
function planCrashPoints(name, scenario) {
  return {
    kind: "walks",
    name,
    scenario,
    run(runContext, monitors) {
      const { seed, stats, sample } = runContext;
      const found = monitors.map(() => void 0);
      let end;
      let runCount = 0;
      const schedules = listSchedules({ ...runContext, ending: void 0 }, scenario);
      const runsMax = Math.min(sample?.runs ?? Infinity, SCHEDULES_MAX);
      for (const planned of schedules) {
        if (end !== void 0 || !found.includes(void 0) || runCount >= runsMax) break;
        const created = monitors.map((monitor) => monitor(runContext, scenario));
        const observer = new RestartLog();
        const recorder = runContext.createRecorder?.(seed) ?? new Recorder(runContext.guest, { eventsMax: 0 });
        const world = createWorld({
          runContext,
          scenario,
          seed,
          monitors: created,
          observer,
          recorder
        });
        replay(world, planned);
        const { schedule } = recorder;
        schedules.push(...tearRestart(planned, observer));
        runCount++;
        stats.events += world.step;
        world.violations.forEach((violation, index) => {
          found[index] ??= violation && { seed, schedule };
        });
        if (world.exception !== void 0) end = { exception: { seed, schedule } };
        else if (world.cutOff !== void 0) end = { cutOff: world.cutOff };
      }
      stats.schedules += runCount;
      return { found, ...end, coverage: `${runCount} schedules with crashes` };
    }
  };
}
function listSchedules(runContext, scenario) {
  const recorder = new Recorder(runContext.guest, { eventsMax: 0 });
  const counter = new CrashPointCounter();
  const calmScenario = { ...scenario, settleMs: 0 };
  const { seed } = runContext;
  walkScenario({ runContext, scenario: calmScenario, seed, monitors: [counter], recorder });
  const { schedule } = recorder;
  return counter.points.slice(0, CRASH_POINTS_MAX).flatMap(({ node, step, torn }) => {
    const before = schedule.slice(0, step - 1);
    const crash = { ...schedule[step - 1], torn };
    const { atMs } = crash;
    const again = [{ kind: "restart", node, atMs }, { kind: "crash", node, atMs }];
    const settle = { kind: "settle", forMs: scenario.settleMs ?? 0, atMs };
    return [[...before, crash, settle], [...before.flatMap(addCopy), crash, ...again, settle]];
  });
}
function tearRestart(schedule, { node, effects }) {
  if (schedule.some(({ kind }) => kind === "restart")) return [];
  const { atMs } = schedule.at(-1);
  return listRecoveryCrashPoints(effects).map(
    (torn) => schedule.toSpliced(-1, 0, { kind: "restart", node, atMs, torn })
  );
}
var RestartLog = class {
  node = "";
  effects = [];
  #step = -1;
  observe({ node, step }, observation) {
    if (step === this.#step) this.effects.push(observation);
    else if (observation.kind === "start" && observation.restarted) {
      this.node = node;
      this.effects = [];
      this.#step = step;
    }
  }
};
function addCopy(action) {
  return action.kind === "deliver" ? [{ ...action, kind: "duplicate" }, action] : [action];
}
var CrashPointCounter = class {
  /** A step, and the number of its effects that happen before the crash. */
  points = [];
  /** Number of effects of the current handler so far; undefined while the nodes start. */
  effectCount;
  observe({ node, step }, { kind }) {
    if (kind === "deliver" || kind === "fire" || kind === "command") this.effectCount = 0;
    else if (this.effectCount !== void 0) {
      this.effectCount++;
      if (kind === "setTimer" || kind === "clearTimer" || kind === "note") return;
      if (this.points.at(-1)?.step !== step) {
        this.points.push({ node, step, torn: this.effectCount - 1 });
      }
      this.points.push({ node, step, torn: this.effectCount });
    }
  }
};

// engine/declared_world.ts
var FAULTS_EXCEPT_CLOCKS = [
  "loss",
  "duplication",
  "delay",
  "partition",
  "pause",
  "crash",
  "torn crash",
  "power failure"
];
var OUTAGE_MS_MAX = 3e5;
var CLOCK_DRIFT_MAX = 0.05;
function selectTraceFields(world) {
  return { ...world?.roles && { roles: world.roles }, ...world?.hasLog && { hasLog: true } };
}
function findLongestDeadlineMs(world) {
  const times = Object.values(world?.deadlines ?? {}).map(({ ms }) => ms);
  return times.length === 0 ? void 0 : Math.max(...times);
}
function hasUniqueValues(world) {
  return Object.values(world?.values ?? {}).some((each) => "isUnique" in each && each.isUnique);
}

// engine/schedulers/swarm/message_faults.ts
var FATES = { loss: "lost", delay: "held", duplication: "repeated" };
function listFates({ faults }) {
  return faults.flatMap((fault) => FATES[fault] ?? []);
}
function drawFaultPair(world, { shapes, nodeCount }, random) {
  return Array.from({ length: shapes.length > 0 ? 2 : 0 }, () => {
    const node = random.between(0, nodeCount - 1);
    const scope = random.pick([{}, { from: node }, { to: node }]);
    return { shape: random.pick(shapes), fate: random.pick(listFates(world)), ...scope };
  });
}
function findFault(faults, { from, node }, shape) {
  return faults.find(
    (fault) => fault.shape === shape && (fault.from ?? from) === from && (fault.to ?? node) === node
  );
}

// engine/schedulers/swarm/program_constants.ts
var CONSTANTS_MAX = 24;
var COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/g;
var WHOLE_NUMBER = /(?<![\w.$])\d[\d_]*(?:e\d+)?/g;
function readProgramConstants(source, allNumbers = findNumbers(source)) {
  const numbers = allNumbers.filter((number) => number >= 2 && Number.isSafeInteger(number));
  const literals = [...new Set(numbers)].sort((one, other) => one - other).slice(-CONSTANTS_MAX);
  return { literals, timerDelaysMs: [] };
}
function findNumbers(source) {
  return (source.replace(COMMENT, "").match(WHOLE_NUMBER) ?? []).map((text) => Number(text.replaceAll("_", "")));
}
function addTimerDelays(constants, delaysMs) {
  const { literals, timerDelaysMs } = constants;
  if (timerDelaysMs.length >= CONSTANTS_MAX) return constants;
  const newDelaysMs = [...delaysMs].filter((delayMs) => !timerDelaysMs.includes(delayMs));
  if (newDelaysMs.length === 0) return constants;
  const allDelaysMs = [...new Set(timerDelaysMs.concat(newDelaysMs))];
  return { literals, timerDelaysMs: allDelaysMs.slice(0, CONSTANTS_MAX) };
}
function drawDurationNearConstant({ literals, timerDelaysMs }, random, [minMs, maxMs]) {
  const durationsMs = [
    ...literals,
    ...timerDelaysMs,
    ...timerDelaysMs.slice(0, 3).flatMap((delayMs) => literals.map((count) => count * delayMs))
  ].filter((ms2) => ms2 >= minMs && ms2 <= maxMs);
  if (durationsMs.length === 0) return void 0;
  const ms = random.pick(durationsMs);
  const nearMs = random.pick([ms - 1, ms + 1, ms + 20, Math.ceil(1.2 * ms), 2 * ms + 20]);
  return Math.max(minMs, Math.min(maxMs, nearMs));
}
function drawCountNearConstant({ literals }, random, [min, max]) {
  const counts = literals.filter((count2) => count2 >= min && count2 < max);
  if (counts.length === 0) return void 0;
  const count = random.pick(counts);
  return Math.min(max, random.pick([count + 1, count + 3, 2 * count + 2]));
}

// engine/schedulers/swarm/fault_mix.ts
var ALL_FAULTS_SHARE = 0.15;
var QUORUMS_SHARE = 0.3;
var SHORT_OUTAGE_MS_MAX = 2500;
function drawFaultMix(world, nodeCount, random) {
  const hasAll = random.chance(ALL_FAULTS_SHARE);
  const faults = new Set(world.faults.filter(() => hasAll || random.chance(0.5)));
  const drawShare = (fault, percentMax) => faults.has(fault) ? drawByMagnitude(random, 2, percentMax) / 100 : 0;
  const mayWithhold = faults.has("loss") || faults.has("delay");
  const hasQuorums = mayWithhold && nodeCount > 2 && random.chance(QUORUMS_SHARE);
  const hasBadStreams = mayWithhold && random.chance(0.6);
  return {
    faults,
    loss: drawShare("loss", hasBadStreams ? 15 : 50),
    duplication: drawShare("duplication", 40),
    slow: drawShare("delay", 60),
    slowMsMax: drawByMagnitude(random, 20, SHORT_OUTAGE_MS_MAX),
    badStreams: hasBadStreams ? random.between(10, 50) / 100 : 0,
    quorums: hasQuorums ? random.pick([0.5, 0.8, 1]) : 0,
    held: world.faults.includes("delay") ? random.pick([0, 0.3, 1]) : 0,
    outageChance: drawByMagnitude(random, 5, 50) / 100,
    outagesMax: drawByMagnitude(random, 1, 16),
    outageMsMax: drawByMagnitude(random, 100, SHORT_OUTAGE_MS_MAX),
    victim: random.chance(0.35) ? random.between(0, nodeCount - 1) : void 0
  };
}
function drawByMagnitude(random, min, max) {
  const lowerBounds = [min];
  for (let bound = Math.max(1, 2 * min); bound < max; bound *= 2) lowerBounds.push(bound);
  const index = random.between(0, lowerBounds.length - 1);
  return random.between(lowerBounds[index], (lowerBounds[index + 1] ?? max + 1) - 1);
}

// engine/schedulers/swarm/pace.ts
var MANY_COMMANDS_MIN = 16;
function drawPace(random, spec, warmUpMs) {
  const { commandCount } = spec;
  const hasPair = spec.messageFaults !== void 0;
  const hasManyCommands = commandCount >= MANY_COMMANDS_MIN;
  const firstCommandMs = random.chance(0.85) ? warmUpMs : random.between(0, warmUpMs);
  const hasLongOutage = !hasManyCommands && spec.longOutageMs > 0;
  const isOutageEarly = hasPair || hasManyCommands && random.chance(0.6);
  const isOutageFirst = commandCount === 0 || (hasPair || hasLongOutage) && random.chance(0.2);
  const firstOutageCommand = isOutageEarly ? Math.max(1, commandCount - 4) : 1;
  return {
    firstCommandMs,
    firstOutageMs: random.chance(0.5) ? firstCommandMs : 0,
    gapMsMax: drawByMagnitude(random, 4, hasManyCommands ? 64 : 1024),
    afterAnswer: random.pick([0, 0.3, 0.9]),
    afterUnusualStep: random.pick([0, 0, 0.3]),
    longOutageCommand: isOutageFirst ? 0 : random.between(firstOutageCommand, commandCount),
    longOutageSteps: drawByMagnitude(random, 1, commandCount === 0 ? 100 : 24),
    isSteady: hasPair || hasLongOutage && random.chance(0.5),
    tailMs: drawByMagnitude(random, commandCount === 0 ? 400 : 50, 3200)
  };
}

// engine/schedulers/swarm/run_sizes.ts
var PAIR_DURATIONS_MS = [3e3, 3e3, 3e4];
var PAIR_COMMANDS_MAX = 24;
var STEERED_COMMANDS = [8, 48];
function listRunKinds(world, canSteer = false) {
  const { commands, outageMsMax = OUTAGE_MS_MAX } = world;
  const shares = /* @__PURE__ */ new Map([["small", 0.6]]);
  if (outageMsMax > SHORT_OUTAGE_MS_MAX) shares.set("long outage", 0.2);
  if ((commands?.countMax ?? 0) > MANY_COMMANDS_MIN) shares.set("many commands", 0.2);
  if (shares.has("long outage") && listFates(world).length > 0) shares.set("fault pair", 0.15);
  if (canSteer) shares.set("steered", 0.4);
  return shares;
}
function drawRunSize(kind, world, random, constants) {
  const { nodes: { min, usual, max }, commands, outageMsMax = OUTAGE_MS_MAX } = world;
  const countMax = commands?.countMax ?? 0;
  const otherNodeCount = random.chance(0.2) ? max : random.between(min, random.between(usual, max));
  const size = {
    nodeCount: random.chance(kind === "small" ? 0.5 : 0.75) ? usual : otherNodeCount,
    commandCount: Math.min(countMax, drawByMagnitude(random, 2, MANY_COMMANDS_MIN - 1)),
    longOutageMs: 0
  };
  if (kind === "long outage") {
    const range = [SHORT_OUTAGE_MS_MAX, outageMsMax];
    const nearConstant = drawDurationNearConstant(constants, random, range);
    const commandCount = Math.min(size.commandCount, drawByMagnitude(random, 1, 12));
    return { ...size, commandCount, longOutageMs: drawLarge(random, range, nearConstant) };
  }
  if (kind === "fault pair") {
    const commandCount = Math.min(PAIR_COMMANDS_MAX, Math.ceil(0.75 * countMax));
    const longOutageMs = Math.min(outageMsMax, random.pick(PAIR_DURATIONS_MS));
    return { ...size, commandCount, longOutageMs };
  }
  if (kind === "steered") {
    const commandCount = Math.min(countMax, drawByMagnitude(random, ...STEERED_COMMANDS));
    return { ...size, commandCount, nodeCount: Math.max(usual, size.nodeCount) };
  }
  if (kind === "many commands") {
    const range = [MANY_COMMANDS_MIN, countMax];
    const commandCount = drawLarge(random, range, drawCountNearConstant(constants, random, range));
    const longOutageMs = random.pick([0, Math.min(outageMsMax, 20 * commandCount)]);
    return { ...size, commandCount, longOutageMs };
  }
  return size;
}
var STEADY_SHARE = 0.3;
function drawSteadyCount(countMax, random) {
  if (countMax <= 0 || !random.chance(STEADY_SHARE)) return 0;
  return random.chance(0.5) ? countMax : random.between(Math.ceil(countMax / 4), countMax);
}
function drawLarge(random, [min, max], nearConstant) {
  if (nearConstant !== void 0 && random.chance(0.5)) return nearConstant;
  return random.chance(0.15) ? max : drawByMagnitude(random, min, max);
}
function drawSmallerSize(size, world, random) {
  const reduce = (value) => random.chance(0.4) ? value : Math.ceil(value * random.unit());
  const leastNodeCount = Math.min(size.nodeCount, world.nodes.min);
  return {
    nodeCount: Math.max(leastNodeCount, reduce(size.nodeCount)),
    commandCount: reduce(size.commandCount),
    longOutageMs: reduce(size.longOutageMs)
  };
}

// engine/world/scripted_peer.ts
var ScriptedPeer = class {
  constructor(context) {
    this.context = context;
    markProvided(this);
  }
  context;
  onCommand(command) {
    const { to, message } = command.body;
    this.context.send(to, message);
  }
};
function scriptPeerMessage(from, to, message) {
  return `command ${from} ${JSON.stringify({ to, message })}
deliver ${from}>${to}
await ${to} > ${from}
`;
}

// engine/with_stand_ins.ts
var standIns = /* @__PURE__ */ new WeakSet();
function withStandIns(scenario, nodes, spawnStandIn = () => markProvided({})) {
  const isChosen = typeof nodes === "function" ? nodes : (id) => nodes.includes(id);
  const spawn = (context, program) => {
    if (!isChosen(context.id)) return scenario.spawn(context, program);
    const standIn = spawnStandIn(context, program);
    standIns.add(standIn);
    return standIn;
  };
  return { ...scenario, spawn };
}
function withLostNodes(scenario, nodes) {
  const started = /* @__PURE__ */ new WeakSet();
  const spawn = (context, program) => {
    if (started.has(context)) return markProvided({}, { staysDown: true });
    if (nodes.includes(context.id)) started.add(context);
    return scenario.spawn(context, program);
  };
  return { ...scenario, spawn };
}
function isStandIn(world, index) {
  const { provided, process: { node } } = world.states[index];
  if (node === void 0) return false;
  return standIns.has(node) || provided !== void 0 && node instanceof ScriptedPeer;
}

// engine/schedulers/script/events.ts
var TIMER_FIRINGS_MAX = 700;
function runFor(world, forMs) {
  const untilMs = world.nowMs + forMs;
  const hasStepsLeft = world.limitSteps();
  const postponedEvents = [];
  for (let nextEvent = peekNextEvent(world); nextEvent !== void 0 && !world.isOver; nextEvent = peekNextEvent(world)) {
    if (nextEvent.atMs > untilMs || !hasStepsLeft()) break;
    world.queue.pop();
    if (world.states[nextEvent.node]?.isPaused) {
      postponedEvents.push(nextEvent);
      continue;
    }
    world.advanceTo(nextEvent.atMs);
    if (nextEvent.kind === "message") deliverOrDrop(world, nextEvent);
    else if (nextEvent.kind === "timer") world.fire(nextEvent);
  }
  for (const item of postponedEvents) world.queue.push(item);
  world.advanceTo(untilMs);
  return true;
}
function deliverOrDrop(world, message) {
  const { node, from } = message;
  if (world.isCut(from, node) || !world.isRunning(node)) {
    world.drop(message);
  } else world.deliver(message);
}
function fireNextTimer(world, node, name, torn) {
  const timers = [...world.states[node].timers.values()].sort(
    (one, other) => one.atMs - other.atMs
  );
  const timer = name === void 0 ? timers[0] : timers.find((each) => each.name === name);
  if (timer === void 0) return false;
  const id = world.nodes[node];
  return perform(world, { kind: "fire", node: id, timer: timer.name, atMs: timer.atMs, torn });
}
function urge(world, from, to) {
  const countMessages = () => messagesOnLink(world, from, to).length;
  const countBefore = countMessages();
  for (let count = 0; count < TIMER_FIRINGS_MAX && countMessages() === countBefore; count++) {
    if (world.isOver || !fireNextTimer(world, from)) return false;
  }
  return countMessages() > countBefore;
}
function messagesOnLink(world, from, to) {
  return [...world.messagesOn(from, to).values()].filter(({ isQueued }) => isQueued);
}
function listSentSince(world, node, step) {
  return world.nodes.flatMap((_, to) => messagesOnLink(world, node, to)).filter(({ causeStep }) => causeStep >= step);
}
function oldestMessage(world, isChosen) {
  let oldest;
  for (const item of world.queue.items) {
    if (item.kind !== "message" || item.isGone) continue;
    if (oldest !== void 0 && oldest.order < item.order) continue;
    if (isChosen(item) && !world.states[item.node].isPaused) oldest = item;
  }
  return oldest;
}
function peekNextEvent(world) {
  while (world.queue.peek()?.isGone) world.queue.pop();
  return world.queue.peek();
}

// engine/schedulers/closing.ts
var SLICE_MS = 100;
var PROBES_MAX = 3;
var PROBE_MS = 500;
var CUT_OFF_MS_MAX = 1e3;
var NEW_REIGN_MS = 100;
var Closing = class {
  #world;
  #ending;
  #commands;
  constructor(world, ending, commands) {
    this.#world = world;
    this.#ending = ending;
    this.#commands = commands;
  }
  /** Cuts the power of all nodes, cuts the leader off, or does neither. The world must allow it. */
  addLastFault(random) {
    const { world: declared, isHard } = this.#ending;
    if (declared === void 0 || !isHard) return;
    const { faults, outageMsMax = OUTAGE_MS_MAX } = declared;
    const fault = random.pick(["none", "crash", "partition"]);
    if (fault === "none" || !faults.includes(fault)) return;
    if (fault === "crash") this.#cutPower(faults.includes("power failure"));
    else if (faults.includes("loss") && outageMsMax >= CUT_OFF_MS_MAX + NEW_REIGN_MS) {
      this.#cutLeaderOff();
    }
  }
  /**
   * Ends the faults, and returns true as soon as the cluster has served a new command. That saves most
   * of a recovery, which is mostly idle heartbeats. It proves nothing if it returns false.
   */
  servesSoon() {
    const commands = this.#commands;
    const isReady = () => commands.hasLeaders ? commands.findLeader() !== void 0 : commands.backlog === 0;
    for (let count = 0; count < PROBES_MAX; count++) {
      if (!this.#settleUntil(isReady, this.#ending.recoveryMs / PROBES_MAX)) return false;
      const id = this.#sendNext();
      if (id === void 0) return false;
      const isServed = () => commands.isAnswered(id) && commands.backlog === 0;
      if (this.#settleUntil(isServed, PROBE_MS)) return true;
    }
    return false;
  }
  /**
   * Ends the faults, gives the cluster all of its time to recover, sends new commands, and gives those
   * their time. Adds only what the run still lacks.
   */
  recover() {
    const world = this.#world;
    const { recoveryMs, commandMs } = this.#ending;
    const calmFromMs = world.currentCalm?.startMs ?? world.nowMs;
    const late = this.findLateCommand();
    if (late !== void 0) return this.#settleTo(late.timeMs + (commandMs ?? 0));
    this.#settleTo(Math.max(calmFromMs, world.commands.at(-1)?.timeMs ?? 0) + recoveryMs);
    if (commandMs === void 0 || world.isOver) return;
    const { step } = world;
    for (const next of this.#commands.takeAfterRecovery(this.#room)) this.#send(next);
    if (world.step > step) this.#settleTo(world.nowMs + commandMs);
  }
  /** Returns the last command that the run has sent after the time for its recovery. */
  findLateCommand() {
    const { commands, currentCalm } = this.#world;
    const recoveredMs = (currentCalm?.startMs ?? Infinity) + this.#ending.recoveryMs;
    return commands.findLast(({ timeMs }) => timeMs >= recoveredMs);
  }
  #cutPower(losesUnsynced) {
    const world = this.#world;
    for (const node of world.nodes.keys()) {
      if (!world.isOver && world.isRunning(node)) world.crash(node, losesUnsynced);
    }
  }
  /** If the clients know of no leaders, the node that has sent the most stands in for one. */
  #cutLeaderOff() {
    const world = this.#world;
    const commands = this.#commands;
    const nodes = [...world.nodes.keys()];
    const busiest = nodes.reduce(
      (one, other) => world.countSent(other) > world.countSent(one) ? other : one
    );
    const findLeader = () => commands.hasLeaders ? commands.findLeader() : busiest;
    if (nodes.length < 3 || !this.#settleUntil(() => findLeader() !== void 0, CUT_OFF_MS_MAX)) {
      return;
    }
    const leader = findLeader();
    const others = nodes.filter((node) => node !== leader);
    world.cut([leader], others);
    world.cut(others, [leader]);
    for (let ms = 0; ms < CUT_OFF_MS_MAX && (findLeader() ?? leader) === leader; ms += SLICE_MS) {
      runFor(world, SLICE_MS);
    }
    if (this.#sendNext() !== void 0) runFor(world, NEW_REIGN_MS);
  }
  /** Returns the command's id. Leaves room for the commands of `recover`. */
  #sendNext() {
    const commands = this.#commands;
    const hasRoom = !this.#world.isOver && this.#room > 2 * this.#world.nodes.length;
    const next = hasRoom ? commands.take(commands.findLeader()) : void 0;
    if (next !== void 0) this.#send(next);
    return next?.command.id;
  }
  #send({ node, command }) {
    const world = this.#world;
    if (!world.isOver && !isStandIn(world, node)) world.command(node, command);
  }
  /** Number of further commands that the world allows. */
  get #room() {
    const countMax = this.#ending.world?.commands?.countMax ?? Infinity;
    return countMax - new Set(this.#world.commands.map(({ command }) => command.id)).size;
  }
  #settleUntil(isDone, forMsMax) {
    const world = this.#world;
    for (let ms = 0; ms < forMsMax && !world.isOver; ms += SLICE_MS) {
      world.settle(SLICE_MS);
      if (isDone()) return !world.isOver;
    }
    return false;
  }
  #settleTo(timeMs) {
    const world = this.#world;
    if (!world.isOver && world.nowMs < timeMs) world.settle(timeMs - world.nowMs);
  }
};

// engine/schedulers/swarm/clients.ts
var CommandSource = class {
  /** Index of the node that ran the last handler. */
  actingNode = 0;
  #world;
  #random;
  #backlogMax;
  #clients;
  /** By id of an open command: the index of its node. */
  #openIds = /* @__PURE__ */ new Map();
  /** Probability that a command goes to the node that has just acted. */
  #loyalty;
  /** A command whose node could not handle it yet. */
  #waiting;
  /** Number of the last id. */
  #count;
  constructor(world, random, backlogMax, createClients) {
    this.#world = world;
    this.#random = random;
    this.#backlogMax = backlogMax;
    this.#count = Math.max(
      0,
      ...world.commands.map(({ command }) => Number(command.id.slice(1)) || 0)
    );
    this.#loyalty = random.pick([0, 0.3, 0.8]);
    this.#clients = createClients((among) => this.#pickNode(among));
  }
  /** True if a command has no answer yet, or the clients count it as open. */
  get hasOpen() {
    return this.#openIds.size > 0 || (this.#clients.countOpen?.() ?? 0) > 0;
  }
  get backlog() {
    return this.#clients.countOpen?.() ?? this.#openIds.size;
  }
  /** True if the protocol has leaders, which the clients recognize. */
  get hasLeaders() {
    return this.#clients.findLeader !== void 0;
  }
  isAnswered(id) {
    return !this.#openIds.has(id);
  }
  findLeader() {
    const leader = this.#clients.findLeader?.();
    return leader === void 0 ? void 0 : this.#world.indexOf(leader);
  }
  observe(moment, observation) {
    this.#clients.observe?.(moment, observation);
    if (observation.kind === "reply") this.#openIds.delete(observation.id);
  }
  /**
   * Returns a command that its node can handle now, if there is one and the backlog has room.
   *
   * @param node index of the node that gets it. Default: the clients' choice.
   */
  take(node) {
    if (this.backlog >= this.#backlogMax) return void 0;
    const drawn = this.#waiting ?? this.#address(this.#clients.next());
    if (drawn === void 0) return void 0;
    const next = { ...drawn, node: node ?? drawn.node };
    this.#waiting = this.#canAct(next.node) ? void 0 : next;
    if (this.#waiting !== void 0) return void 0;
    this.#openIds.set(next.command.id, next.node);
    return next;
  }
  /** Takes a command out of the backlog, since its node has crashed while handling it. */
  forget({ id }) {
    this.#openIds.delete(id);
  }
  /** Makes `pickNode` prefer the node of the oldest open command, so that new ones compete with it. */
  focusOnOldest() {
    [this.actingNode = this.actingNode] = this.#openIds.values();
    this.#loyalty = 1;
  }
  /** Yields up to `countMax` commands for the recovered cluster. Send each before asking for the next. */
  *takeAfterRecovery(countMax) {
    const ownCommands = this.#clients.afterRecovery?.();
    if (ownCommands !== void 0) {
      for (const command of ownCommands) {
        const isRetry = this.#world.commands.some((sent) => sent.command.id === command.id);
        if (isRetry || countMax-- > 0) yield this.#address(command);
      }
      return;
    }
    const count = Math.min(countMax, this.#random.between(1, 3));
    for (let number = 0; number < count; number++) {
      const next = this.take();
      if (next !== void 0) yield next;
    }
  }
  #address(next) {
    if (next === void 0) return void 0;
    this.#count++;
    const { body, node = this.#pickNode(), id = `c${this.#count}`, client = "client" } = next;
    return { node: this.#world.indexOf(node), command: { id, client, body } };
  }
  #pickNode(among = this.#world.nodes) {
    const ready = among.filter((node) => this.#canAct(this.#world.indexOf(node)));
    const acting = this.#world.nodes[this.actingNode];
    if (ready.includes(acting) && this.#random.chance(this.#loyalty)) return acting;
    return this.#random.pick(ready.length > 0 ? ready : among);
  }
  #canAct(node) {
    return this.#world.isRunning(node) && !this.#world.states[node].isPaused;
  }
};

// engine/schedulers/holding_network.ts
var HoldingNetwork = class {
  constructor(world, random, lateMax = 60) {
    this.world = world;
    this.random = random;
    this.lateMax = lateMax;
    this.nodes = [...world.nodes.keys()];
  }
  world;
  random;
  lateMax;
  nodes;
  /** Messages and timers that wait for the end of an outage. */
  waiting = [];
  /** Messages that arrive only when the scheduler says so. */
  late = /* @__PURE__ */ new Set();
  #lateSeenCount = 0;
  /** Returns the messages in flight from any of these nodes to any of those, held or not. */
  listMessages(from, to) {
    const messages = [];
    for (const sender of from) {
      for (const receiver of to) {
        const onLink = this.world.messagesOn(sender, receiver);
        if (onLink.size === 0) continue;
        for (const message of onLink.values()) messages.push(message);
      }
    }
    return messages;
  }
  /** Draws a node and just enough others for a majority, as far as possible among `preferred`. */
  drawQuorum(node, preferred = []) {
    const { random } = this;
    const drawn = new Set([node].concat(random.shuffle(preferred), random.shuffle(this.nodes)));
    return [...drawn].slice(0, (this.nodes.length >> 1) + 1);
  }
  /**
   * Keeps the first few late messages, and an even sample of the others. Returns the message for
   * which there is no room, if any.
   */
  keepLate(message) {
    this.#lateSeenCount++;
    if (this.late.add(message).size <= this.lateMax) return void 0;
    const place = this.random.between(this.lateMax >> 1, this.#lateSeenCount - 1);
    const evicted = [...this.late][place] ?? message;
    this.late.delete(evicted);
    return evicted;
  }
  /** Removes a share of the late messages to one node, or to all, and returns them. */
  takeLate(node, share = 1) {
    const taken = [...this.late].filter((message) => (node ?? message.node) === message.node && this.random.chance(share));
    for (const message of taken) this.late.delete(message);
    this.#lateSeenCount = this.late.size;
    return taken;
  }
  /** Puts everything back into the world's queue, where a replay of the run has it, too. */
  returnAll() {
    for (const event of [...this.waiting.splice(0), ...this.takeLate()]) {
      this.world.queue.push(event);
    }
  }
};

// engine/schedulers/swarm/drawn_quorums.ts
var DrawnQuorums = class {
  constructor(network, mix) {
    this.network = network;
    this.mix = mix;
  }
  network;
  mix;
  /** By the step that sent a message. Undefined if it was not a broadcast. */
  #byStep = /* @__PURE__ */ new Map();
  /** By sender and content. */
  #byContent = /* @__PURE__ */ new Map();
  /** Returns the fate of a message that is due, if its receiver is outside the quorum. */
  findStream(message) {
    const { causeStep, node } = message;
    if (!this.#byStep.has(causeStep)) this.#byStep.set(causeStep, this.#findReach(message));
    const reach = this.#byStep.get(causeStep);
    if (reach === void 0 || reach.nodes.includes(node)) return void 0;
    if (reach.untilMs <= this.network.world.nowMs) return void 0;
    return { fate: this.mix.faults.has("delay") ? "held" : "lost", untilMs: reach.untilMs };
  }
  #findReach({ from, node, causeStep, payload }) {
    const { network, network: { random, world: { nowMs } }, mix } = this;
    const isBroadcast = network.listMessages([from], network.nodes).some((other) => other.causeStep === causeStep && other.node !== node);
    if (!isBroadcast) return void 0;
    const key = digest(payload) ^ from;
    if ((this.#byContent.get(key)?.untilMs ?? 0) <= nowMs) {
      const quorum = network.drawQuorum(from);
      const size = random.chance(mix.quorums) ? quorum.length : random.between(1, quorum.length - 1);
      const untilMs = nowMs + random.pick([mix.outageMsMax, SHORT_OUTAGE_MS_MAX]);
      this.#byContent.set(key, { nodes: quorum.slice(0, size), untilMs });
    }
    return this.#byContent.get(key);
  }
};

// engine/schedulers/swarm/hostile_network.ts
var HELD_MAX = 200;
var LATE_MAX = 12;
var HostileNetwork = class extends HoldingNetwork {
  #mix;
  #mayLose;
  #mayDelay;
  /** By link and shape of the messages. */
  #streams = /* @__PURE__ */ new Map();
  #quorums;
  #postponedCount = 0;
  #longFaults = [];
  #longFaultsUntilMs = 0;
  /** Copies of repeated messages, which must not be repeated in turn. */
  #copies = /* @__PURE__ */ new Set();
  constructor(world, { faults }, mix, random) {
    super(world, random, LATE_MAX);
    this.#mix = mix;
    this.#quorums = mix.quorums > 0 ? new DrawnQuorums(this, mix) : void 0;
    this.#mayLose = faults.includes("loss");
    this.#mayDelay = faults.includes("delay");
  }
  /**
   * Takes a message that is due, and returns true if it arrives now. Otherwise the message is lost,
   * or will be due again.
   */
  admit(message, shape) {
    const { world } = this;
    const wasPostponed = message.atMs !== message.dueMs;
    if (wasPostponed) this.#postponedCount--;
    if (world.isCut(message.from, message.node) || !world.isRunning(message.node)) {
      const isHeld = this.waiting.length < HELD_MAX && this.random.chance(this.#mix.held);
      if (isHeld || !this.#mayLose) this.block(message);
      else world.drop(message);
      return false;
    }
    if (world.states[message.node].isPaused) {
      if (this.waiting.length < HELD_MAX || !this.#mayLose) this.block(message);
      else world.drop(message);
      return false;
    }
    return wasPostponed || !(this.#disturbStream(message, shape) || this.#disturb(message));
  }
  /** Keeps a message or a timer until an outage ends. */
  block(event) {
    this.waiting.push(event);
  }
  /** Loses or holds all messages of one shape for a while, if the world allows that. */
  blockShape(shape, forMs) {
    if (!this.#mayDelay && !this.#mayLose) return;
    const fate = this.#mix.held > 0 || !this.#mayLose ? "held" : "lost";
    this.beginLongFaults([{ shape, fate }], forMs);
  }
  /** Begins faults that the world must allow. They replace those of an earlier call. */
  beginLongFaults(faults, forMs) {
    this.#longFaults = faults;
    this.#longFaultsUntilMs = this.world.nowMs + forMs;
  }
  /** Lets blocked events try again. Call it when an outage has ended. */
  unblock() {
    const spreadMs = this.random.pick([0, 30]);
    for (const event of this.waiting.splice(0)) {
      this.#postpone(event, this.random.between(0, spreadMs));
    }
  }
  /** Lets the late messages to one node, or to all, arrive soon. Returns whether there were any. */
  releaseLate(node) {
    const released = this.takeLate(node);
    for (const message of released) this.#postpone(message, this.random.between(0, 20));
    return released.length > 0;
  }
  /** Treats a message like the others of its stream. Returns true if it does not arrive now. */
  #disturbStream(message, shape) {
    const { fate, untilMs } = this.#findStream(message, shape);
    if (fate === "delivered") return false;
    const isFull = this.#postponedCount >= HELD_MAX;
    if (fate === "repeated") return !isFull && this.#repeat(message, untilMs);
    if (fate === "held" && !isFull) this.#postpone(message, untilMs - this.world.nowMs);
    else if (this.#mayLose) this.world.drop(message);
    else return false;
    return true;
  }
  /** Lets a copy arrive in a message's place, and the message itself at any time until `untilMs`. */
  #repeat(message, untilMs) {
    if (this.#copies.delete(message)) return false;
    this.#copies.add(this.world.duplicate(message));
    if (this.#mayDelay) this.#postpone(message, this.random.between(0, untilMs - this.world.nowMs));
    return this.#mayDelay;
  }
  #findStream(message, shape) {
    const { from, node } = message;
    const { nowMs } = this.world;
    const { badStreams, faults, outageMsMax } = this.#mix;
    const untilMs = this.#longFaultsUntilMs;
    const fault = nowMs < untilMs ? findFault(this.#longFaults, message, shape) : void 0;
    if (fault !== void 0) return { fate: fault.fate, untilMs };
    const outsider = this.#quorums?.findStream(message);
    if (outsider !== void 0 || badStreams === 0) return outsider ?? UNDISTURBED;
    const key = Math.imul(shape, 256) + 16 * from + node | 0;
    const known = this.#streams.get(key);
    if (known !== void 0 && nowMs < known.untilMs) return known;
    const { random } = this;
    const isLost = faults.has("loss") && (!faults.has("delay") || random.chance(0.5));
    const stream = {
      fate: random.chance(badStreams) ? isLost ? "lost" : "held" : "delivered",
      untilMs: nowMs + drawByMagnitude(random, 25, outageMsMax)
    };
    this.#streams.set(key, stream);
    return stream;
  }
  /** Loses, duplicates or delays a single message. Returns true if it does not arrive now. */
  #disturb(message) {
    const { random } = this;
    const { loss, duplication, slow } = this.#mix;
    if (random.chance(loss)) {
      this.world.drop(message);
      return true;
    }
    const isDuplicated = random.chance(duplication);
    if (isDuplicated) this.world.duplicate(message);
    if (!random.chance(isDuplicated && this.#mayDelay ? 0.6 : slow)) return false;
    const delayed = random.chance(isDuplicated ? 0.6 : 0.1) ? this.keepLate(message) : message;
    if (delayed) this.#postpone(delayed, drawByMagnitude(random, 5, this.#mix.slowMsMax));
    return true;
  }
  #postpone(event, byMs) {
    event.atMs = Math.max(this.world.nowMs + byMs, event.dueMs + 1);
    if (event.kind === "message") this.#postponedCount++;
    this.world.queue.push(event);
  }
};
var UNDISTURBED = { fate: "delivered", untilMs: Infinity };

// engine/schedulers/swarm/outages.ts
var OUTAGES = ["crash", "partition", "pause"];
var OUTAGES_AND_JUMPS = [...OUTAGES, "clock jump"];
var CLOCK_JUMP_MS_MAX = 36e5;
var BURST_STEPS = 8;
var Outages = class {
  #world;
  #mix;
  #random;
  #constants;
  /** The faults of the mix that happen between two handlers. */
  #kinds;
  #plannedHeals = [];
  #count = 0;
  #lastStep = -Infinity;
  /** End of the long partition. The healing of another one would end it early. */
  #noPartitionsUntilMs = 0;
  constructor(world, mix, random, constants) {
    this.#world = world;
    this.#mix = mix;
    this.#random = random;
    this.#constants = constants;
    this.#kinds = OUTAGES_AND_JUMPS.filter((kind) => mix.faults.has(kind));
  }
  /**
   * Decides whether the next handler of a node crashes, and returns after how many effects.
   * `weight`, from 0 to 1, says how unusual the handler is.
   */
  drawTorn(node, weight) {
    const { faults, victim = node } = this.#mix;
    if (!faults.has("torn crash") || !this.#isDue(victim === node ? weight : weight / 4)) return;
    const effectsMax = this.#random.chance(0.8) ? 3 : 4 + 2 * this.#world.nodes.length;
    return this.#random.between(0, effectsMax);
  }
  /** Plans the restart of a node that has crashed inside a handler. */
  planRestart(node) {
    this.#world.plan("restart", node, this.#drawDurationMs());
  }
  /** May cause a short fault, most often at the node that has just acted. */
  maybeBegin(actingNode, weight) {
    if (this.#kinds.length === 0 || !this.#isDue(weight)) return;
    const kind = this.#random.pick(this.#kinds);
    if (kind === "partition" && this.#world.nowMs < this.#noPartitionsUntilMs) return;
    this.#begin(kind, this.#drawNode(actingNode), this.#drawDurationMs());
  }
  /** A node may restart, and then hears nothing until its timers have fired. */
  deafen(node, faults) {
    const world = this.#world;
    if (!faults.includes("partition") || world.nowMs < this.#noPartitionsUntilMs) return;
    if (faults.includes("crash") && this.#random.chance(0.5)) {
      world.crash(node, faults.includes("power failure"));
      world.restart(node);
    }
    if (world.isOver) return;
    const from = [...world.nodes.keys()].filter((other) => other !== node);
    const forMs = Math.min(world.findLastTimerMs(node) + 1, SHORT_OUTAGE_MS_MAX);
    world.cut(from, [node]);
    this.#plannedHeals.push(world.plan("heal", node, forMs, { from, to: [node] }));
  }
  /** Begins the run's long outage. */
  beginLong(kind, actingNode, forMs) {
    const node = this.#drawNode(actingNode);
    if (kind === "pause" && this.#random.chance(0.4)) return this.pauseAll(forMs);
    if (kind !== "partition") return this.#begin(kind, node, forMs);
    for (const heal of this.#plannedHeals.filter(({ isGone }) => !isGone)) this.end(heal);
    this.#noPartitionsUntilMs = this.#world.nowMs + forMs;
    this.#begin(kind, node, forMs);
  }
  /** Pauses all nodes. That takes no steps, however long it lasts. */
  pauseAll(forMs) {
    this.#world.nodes.forEach((_, node) => this.#begin("pause", node, forMs));
  }
  /** Allows as many short faults again as at the start of the run. */
  renew() {
    this.#count = 0;
  }
  /** Performs a planned restart, resume or heal. A restart may end in another crash. */
  end(planned, recoveryCrashes) {
    const world = this.#world;
    const { kind, node } = planned;
    planned.isGone = true;
    if (kind === "restart" && !world.isRunning(node)) {
      world.restart(node, this.#mix.faults.has("torn crash") ? recoveryCrashes : void 0);
      if (!world.isRunning(node)) this.planRestart(node);
    } else if (kind === "resume" && world.states[node].isPaused) world.resume(node);
    else if (kind === "heal") {
      const { from, to } = planned.payload;
      world.heal(from, to);
    }
  }
  #isDue(weight) {
    const { outageChance, outagesMax, victim } = this.#mix;
    if (this.#count >= outagesMax) return false;
    const { step } = this.#world;
    const isInBurst = victim !== void 0 && step - this.#lastStep < BURST_STEPS;
    if (!this.#random.chance(isInBurst ? 0.2 : outageChance * weight)) return false;
    this.#count++;
    this.#lastStep = step;
    return true;
  }
  #drawNode(actingNode) {
    const { victim } = this.#mix;
    if (victim !== void 0 && this.#random.chance(0.8)) return victim;
    const anyNode = this.#random.between(0, this.#world.nodes.length - 1);
    return this.#random.chance(0.5) ? actingNode : anyNode;
  }
  #drawDurationMs() {
    const random = this.#random;
    if (random.chance(0.2)) return random.between(0, 10);
    const nearConstantMs = random.chance(0.25) ? drawDurationNearConstant(this.#constants, random, [10, SHORT_OUTAGE_MS_MAX]) : void 0;
    return nearConstantMs ?? random.between(10, this.#mix.outageMsMax);
  }
  #begin(kind, node, forMs) {
    const world = this.#world;
    if (kind === "partition") return this.#partition(node, forMs);
    if (!world.isRunning(node)) return;
    if (kind === "crash") {
      world.crash(node, this.#mix.faults.has("power failure"));
      world.plan("restart", node, forMs);
    } else if (kind === "clock jump") {
      const byMs = drawByMagnitude(this.#random, 50, CLOCK_JUMP_MS_MAX);
      world.skew(node, this.#random.chance(0.5) ? byMs : -byMs);
    } else if (!world.states[node].isPaused) {
      world.pause(node);
      world.plan("resume", node, forMs);
    }
  }
  /** Cuts a node, or a group with it, off from one or all of the others, in one or both ways. */
  #partition(node, forMs) {
    const world = this.#world;
    const random = this.#random;
    const others = random.shuffle([...world.nodes.keys()].filter((other) => other !== node));
    if (others.length === 0) return;
    const companionCount = random.chance(0.6) ? 0 : random.between(0, others.length - 1);
    const side = [node, ...others.splice(0, companionCount)];
    const otherSide = random.chance(0.2) ? others.slice(0, 1) : others;
    const directions = [{ from: side, to: otherSide }, { from: otherSide, to: side }];
    for (const links of random.chance(0.3) ? [random.pick(directions)] : directions) {
      world.cut(links.from, links.to);
      this.#plannedHeals.push(world.plan("heal", node, forMs, links));
    }
  }
};

// engine/schedulers/swarm/shapes.ts
var CODE_OF_0 = 48;
var DATA = 6;
var Shapes = class {
  #hashes = /* @__PURE__ */ new Map([["", DATA]]);
  constructor({ values = {} }) {
    for (const each of Object.values(values)) {
      for (const text of "stem" in each && each.unusual || []) this.#hashes.set(text, DATA);
    }
  }
  /**
   * Returns a number that messages with the same purpose share. It depends on a message's type,
   * which fields it has, its booleans, and which of its lists are empty. So a heartbeat differs from
   * an AppendEntries with entries, and a refusal from a success.
   */
  ofMessage(message) {
    if (Array.isArray(message)) return this.#hashValue(message[0]) + 1;
    if (typeof message !== "object" || message === null) return this.#hashValue(message);
    let hash = 0;
    for (const name in message) {
      const nameHash = this.#hashValue(name);
      if (nameHash === DATA) continue;
      const valueHash = this.#hashValue(message[name]);
      hash = Math.imul(hash ^ nameHash, 31) + valueHash | 0;
    }
    return hash;
  }
  /** Returns a number that timers share if their names differ only in an id at the end. */
  ofTimer(name) {
    const digitIndex = findDigit(name);
    return this.#hashValue(digitIndex < 0 ? name : name.slice(0, digitIndex));
  }
  #hashValue(value) {
    if (typeof value === "string") {
      const known = this.#hashes.get(value);
      if (known !== void 0 || findDigit(value) >= 0) return known ?? DATA;
      const hash = hashText(value) | 0;
      this.#hashes.set(value, hash);
      return hash;
    }
    if (Array.isArray(value)) return value.length === 0 ? 1 : 2;
    if (typeof value === "boolean") return value ? 3 : 4;
    return value === void 0 || value === null ? 5 : DATA;
  }
};
function findDigit(text) {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code >= CODE_OF_0 && code <= CODE_OF_0 + 9) return index;
  }
  return -1;
}

// engine/schedulers/swarm/value_draws.ts
var ValueDraws = class {
  #random;
  #literals;
  #numberSources = /* @__PURE__ */ new Map();
  #textSources = /* @__PURE__ */ new Map();
  constructor(random, { literals }) {
    this.#random = random;
    this.#literals = literals;
  }
  number(values) {
    const source = this.#numberSources.get(values) ?? this.#createNumberSource(values);
    this.#numberSources.set(values, source);
    return source();
  }
  text(values) {
    const source = this.#textSources.get(values) ?? this.#createTextSource(values);
    this.#textSources.set(values, source);
    return source();
  }
  #createNumberSource({ min, max }) {
    const random = this.#random;
    const clamp = (value) => Math.max(min, Math.min(max, value)) || 0;
    const drawSign = () => min < 0 && random.chance(0.4) ? -1 : 1;
    const smallest = clamp(0);
    const drawSmall = () => clamp(smallest + drawSign() * random.between(0, 3));
    const edges = [min, max, smallest, 9, 10, ...this.#literals.flatMap((at) => [at, at + 1])];
    const drawAny = () => random.chance(0.3) ? clamp(random.pick(edges)) : clamp(drawSign() * drawByMagnitude(random, 1, Math.max(1, max, -min)));
    return this.#maybeRepeat(random.chance(0.4) ? drawSmall : drawAny);
  }
  #createTextSource({ stem, isUnique = false, unusual = [] }) {
    const random = this.#random;
    const unusualLeft = random.chance(0.4) ? random.shuffle(unusual) : [];
    const base = random.pick([2, 2, 10]);
    const isInOrder = random.chance(0.4);
    const used = /* @__PURE__ */ new Set();
    const drawNew = () => {
      if (unusualLeft.length > 0 && random.chance(0.5)) return unusualLeft.pop();
      let number = used.size + 1;
      if (!isInOrder) {
        do
          number = random.between(1, 2 * used.size + base + 2);
        while (used.has(number));
      }
      used.add(number);
      return stem + number.toString(base);
    };
    if (isUnique) return drawNew;
    const drawn = [];
    return this.#maybeRepeat(() => {
      if (drawn.length > 0 && random.chance(0.4)) return random.pick(drawn);
      drawn.push(drawNew());
      return drawn.at(-1);
    });
  }
  /** In half of the runs, limits a source to its first few values. */
  #maybeRepeat(source) {
    const random = this.#random;
    if (random.chance(0.5)) return source;
    const values = Array.from({ length: random.between(1, 3) }, source);
    return () => random.pick(values);
  }
};

// engine/schedulers/swarm/swarm_run.ts
var CALM_SHARE = 0.75;
var AFTER_OUTAGE_WORK = 300;
var EARLY_SHAPES = 3;
var LAST_COMMANDS = 3;
var PATIENCE_MS = 2 * SHORT_OUTAGE_MS_MAX;
var SwarmRun = class {
  world;
  timerDelaysMs = /* @__PURE__ */ new Set();
  messageShapes = /* @__PURE__ */ new Set();
  /** Work that was done when the faults ended. */
  workWithFaults = 0;
  /** Work during the steady commands of the recovery. */
  steadyWork = 0;
  #options;
  #random;
  #network;
  #outages;
  #recoveryCrashes;
  #commands;
  #steering;
  #pace;
  #shapes;
  /** By node and shape of its input: how often the node has handled that. */
  #handledCounts = /* @__PURE__ */ new Map();
  #commandsLeft;
  #nextCommandMs;
  /** Time from which only `#tailMs` remain, once all commands are sent. */
  #busyUntilMs;
  #tailMs;
  /** Number of steps until the long outage begins; Infinity before its command, and afterwards. */
  #stepsUntilLongOutage = Infinity;
  /** Undefined until the long outage has begun. */
  #longOutageEndMs;
  /** Number of commands left at which `#renewOutages` is due; -1 for never. */
  #renewalCommand = -1;
  /** While commands are spread over the long outage: its end, and their average distance. */
  #steady;
  #lastShape = 0;
  /** By node: how many shapes of messages were new to it. */
  #newShapeCounts = [];
  #hasReleasedLate = false;
  // What the last handler did.
  #hasWritten = false;
  #hasReplied = false;
  constructor(options) {
    const { declared, spec: { seed, commandCount, steadyCount = 0, constants } } = options;
    this.#options = options;
    const random = this.#random = new Random(seed, "swarm");
    const world = this.world = options.createWorld(this);
    const { outage, messageFaults } = options.spec;
    const isCalm = outage !== void 0 || messageFaults !== void 0 && random.chance(CALM_SHARE);
    const faults = isCalm ? [] : declared.faults;
    const mix = drawFaultMix({ ...declared, faults }, world.nodes.length, random);
    this.#shapes = new Shapes(declared);
    this.#network = new HostileNetwork(world, declared, mix, random);
    this.#outages = new Outages(world, mix, random, constants);
    this.#recoveryCrashes = createRecoveryCrashes(seed);
    this.#pace = drawPace(random, options.spec, options.warmUpMs);
    const clientRandom = new Random(seed, "clients");
    const values = new ValueDraws(clientRandom, constants);
    const context = { random: clientRandom, values, commandCount: commandCount + steadyCount };
    this.#commands = new CommandSource(
      world,
      clientRandom,
      declared.commands?.backlogMax ?? Infinity,
      (pickNode) => options.createClients({ ...context, pickNode })
    );
    this.#steering = options.createSteering?.({ ...options, world, commands: this.#commands });
    this.#commandsLeft = commandCount;
    if (commandCount >= MANY_COMMANDS_MIN) this.#renewalCommand = commandCount;
    this.#nextCommandMs = this.#busyUntilMs = this.#pace.firstCommandMs;
    this.#tailMs = this.#pace.tailMs;
    if (this.#pace.longOutageCommand === 0) this.#stepsUntilLongOutage = this.#pace.longOutageSteps;
  }
  observe(moment, observation) {
    this.#commands?.observe(moment, observation);
    this.#steering?.observe(moment, observation);
    const { kind } = observation;
    if (kind === "setTimer" && observation.delayMs > 0) this.timerDelaysMs.add(observation.delayMs);
    else if (kind === "reply") this.#hasReplied = true;
    else if (kind === "save" || kind === "write" || kind === "apply") this.#hasWritten = true;
  }
  run() {
    const { world } = this;
    const { spec, ending } = this.#options;
    if (this.#steering !== void 0) this.#steering.steer();
    else this.#runFaults(spec.workMax);
    if (spec.outage !== void 0 && !world.isOver) this.#completeOutage();
    this.workWithFaults = world.work;
    this.#network.returnAll();
    if (ending !== void 0 && !world.isOver) this.#end(ending);
    world.finish();
  }
  #runFaults(workMax) {
    while (!this.world.isOver && this.world.work < workMax && this.#advance()) ;
  }
  /** Lets the rest of the long outage pass. Minutes of heartbeats would cost too much. */
  #completeOutage() {
    const { world } = this;
    if (this.#longOutageEndMs === void 0) this.#beginLongOutage(this.#commands.actingNode);
    const leftMs = (this.#longOutageEndMs ?? 0) - world.nowMs;
    if (leftMs <= 0) return;
    if (this.#options.declared.faults.includes("pause")) this.#outages.pauseAll(leftMs);
    this.#runFaults(world.work + AFTER_OUTAGE_WORK);
  }
  /** Handles the next command or event. Returns false at the end of the part with faults. */
  #advance() {
    const { world } = this;
    const next = world.queue.peek();
    const nextMs = next?.atMs ?? Infinity;
    if (this.#commandsLeft > 0 && this.#nextCommandMs <= nextMs) this.#sendCommand();
    else if (this.#commandsLeft === 0 && nextMs > this.#busyUntilMs + this.#tailMs) {
      if (this.#hasReleasedLate) return false;
      this.#hasReleasedLate = true;
      world.advanceTo(this.#busyUntilMs);
      this.#busyUntilMs = world.nowMs;
      return this.#network.releaseLate();
    } else {
      world.queue.pop();
      if (!next.isGone) this.#handleEvent(next);
    }
    return true;
  }
  #handleEvent(event) {
    const { world } = this;
    world.advanceTo(event.atMs);
    if (event.kind === "message") {
      const shape = this.#shapes.ofMessage(event.payload);
      this.messageShapes.add(shape);
      if (!this.#network.admit(event, shape)) return;
      this.#lastShape = shape;
      this.#runHandler(event.node, shape, (torn) => world.deliver(event, torn));
    } else if (event.kind !== "timer") {
      this.#outages.end(event, this.#recoveryCrashes);
      this.#network.unblock();
      if (event.kind !== "restart" || world.isOver || !world.isRunning(event.node)) return;
      if (this.#random.chance(0.5)) this.#network.releaseLate(event.node);
      this.#react(event.node, 1);
    } else if (world.states[event.node].isPaused) this.#network.block(event);
    else {
      const shape = this.#shapes.ofTimer(event.name);
      this.#runHandler(event.node, shape, (torn) => world.fire(event, torn));
    }
  }
  #sendCommand() {
    const { world } = this;
    const random = this.#random;
    const { longOutageCommand, longOutageSteps } = this.#pace;
    if (this.#nextCommandMs >= (this.#steady?.untilMs ?? Infinity)) {
      this.#steady = void 0;
      if (this.#options.spec.messageFaults !== void 0) return void (this.#commandsLeft = 0);
    }
    const gapMsMax = this.#steady === void 0 ? this.#pace.gapMsMax : 2 * this.#steady.gapMs;
    world.advanceTo(this.#nextCommandMs);
    const next = this.#commands.take();
    if (next === void 0) {
      const waitedMs = world.nowMs - this.#busyUntilMs;
      if (waitedMs > PATIENCE_MS) this.#commandsLeft = 0;
      this.#nextCommandMs = world.nowMs + random.between(5, 50) + Math.max(0, -waitedMs >> 3);
      return;
    }
    if (this.#commandsLeft-- === longOutageCommand) this.#stepsUntilLongOutage = longOutageSteps;
    this.#busyUntilMs = Math.max(this.#busyUntilMs, world.nowMs);
    this.#nextCommandMs = world.nowMs + (random.chance(0.2) ? 0 : random.between(0, gapMsMax));
    if (this.#commandsLeft <= LAST_COMMANDS && random.chance(0.4)) {
      this.#nextCommandMs += this.#busyUntilMs - world.nowMs;
    }
    this.#runHandler(next.node, 0, (torn) => {
      world.command(next.node, next.command, torn);
      if (torn !== void 0) this.#commands.forget(next.command);
    });
  }
  #runHandler(node, shape, handle) {
    const { world } = this;
    if (world.nowMs < this.#pace.firstOutageMs) return handle();
    if (this.#commandsLeft <= this.#renewalCommand) this.#renewOutages();
    const key = Math.imul(shape, 16) + node | 0;
    const count = (this.#handledCounts.get(key) ?? 0) + 1;
    this.#handledCounts.set(key, count);
    const torn = this.#outages.drawTorn(node, 1 / count);
    const { idleSteps } = world;
    this.#hasWritten = this.#hasReplied = false;
    handle(torn);
    if (torn !== void 0) this.#outages.planRestart(node);
    if (world.isOver || world.idleSteps > idleSteps) return;
    if (count === 1 && torn === void 0 && shape === this.#lastShape) this.#maybeDeafen(node);
    if (world.isOver) return;
    const leastWeight = this.#hasWritten || this.#hasReplied ? 0.25 : 0.03;
    this.#react(node, Math.max(1 / count, leastWeight));
  }
  /** A kind of message that a node first gets late in a run is often part of a repair. */
  #maybeDeafen(node) {
    const { spec, declared } = this.#options;
    const count = this.#newShapeCounts[node] = (this.#newShapeCounts[node] ?? 0) + 1;
    if (count <= EARLY_SHAPES || spec.outage !== void 0 || !this.#random.chance(0.5)) return;
    this.#outages.deafen(node, declared.faults);
  }
  /**
   * Makes every step count as unusual again. Otherwise a run with many commands would have all its
   * outages at the start, before any table has filled up.
   */
  #renewOutages() {
    this.#handledCounts.clear();
    this.#outages.renew();
    const isLast = this.#commandsLeft <= LAST_COMMANDS;
    const next = Math.max(LAST_COMMANDS, this.#random.between(0, this.#commandsLeft - 1));
    this.#renewalCommand = isLast ? -1 : next;
  }
  /** May answer a node's step with a command or a fault. `weight` says how unusual the step was. */
  #react(node, weight) {
    const { afterAnswer, afterUnusualStep } = this.#pace;
    this.#commands.actingNode = node;
    const chance = this.#hasReplied ? afterAnswer : afterUnusualStep * weight * weight;
    if (this.#steady === void 0 && this.#random.chance(chance)) {
      this.#nextCommandMs = this.world.nowMs;
    }
    if (--this.#stepsUntilLongOutage <= 0) this.#beginLongOutage(node);
    else this.#outages.maybeBegin(node, weight);
  }
  /** Begins an outage, or a long time in which some kinds of messages fail, or nothing does. */
  #beginLongOutage(node) {
    const { declared, spec: { longOutageMs, messageFaults, outage } } = this.#options;
    this.#stepsUntilLongOutage = Infinity;
    if (longOutageMs === 0 || this.#longOutageEndMs !== void 0) return;
    this.#busyUntilMs = this.#longOutageEndMs = this.world.nowMs + longOutageMs;
    if (this.#pace.isSteady && this.#commandsLeft > 0) {
      const gapMs = Math.ceil(longOutageMs / this.#commandsLeft);
      this.#steady = { untilMs: this.#busyUntilMs, gapMs };
    }
    if (outage !== void 0) return this.#outages.beginLong(outage, node, longOutageMs);
    if (messageFaults !== void 0) {
      this.#tailMs = 0;
      return this.#network.beginLongFaults(messageFaults, longOutageMs);
    }
    const kinds = OUTAGES.filter((kind) => declared.faults.includes(kind));
    if (kinds.length > 0 && this.#random.chance(0.65)) {
      this.#outages.beginLong(this.#random.pick(kinds), node, longOutageMs);
    } else if (this.#random.chance(0.6)) this.#network.blockShape(this.#lastShape, longOutageMs);
  }
  #end(ending) {
    const { world } = this;
    const { recovers, steadyCount = 0 } = this.#options.spec;
    const closing = new Closing(world, ending, this.#commands);
    if (!recovers) {
      if (this.#options.declared.commands === void 0) return;
      closing.addLastFault(this.#random);
      if (closing.servesSoon()) return;
    } else if (steadyCount > 0 && this.#commands.hasOpen) {
      this.#sendSteadily(steadyCount, ending.recoveryMs);
    }
    closing.recover();
  }
  /** Ends the faults, and keeps the cluster busy with new commands, which may starve older ones. */
  #sendSteadily(count, forMs) {
    const { world } = this;
    if (this.#random.chance(0.5)) this.#commands.focusOnOldest();
    for (let number = 0; number < count && !world.isOver; number++) {
      world.settle(Math.floor((forMs - 1) / count));
      const next = world.isOver ? void 0 : this.#commands.take();
      if (next !== void 0) world.command(next.node, next.command);
    }
    this.steadyWork = world.work - this.workWithFaults;
  }
};

// engine/schedulers/plan_swarm.ts
var STEADY_COMMANDS_MAX = 40;
function planSwarm(world, options) {
  const { name = "swarm", setUp } = options;
  const scenarioOf = (seed) => {
    const random = new Random(seed, "setup");
    const setup = setUp(drawNodeIds(world, seed, random), random);
    return { stepsMax: 0, ...setup, faults: { ...drawTiming(world, random), ...setup.faults } };
  };
  return {
    kind: "swarm",
    name,
    scenario: scenarioOf(world.nodes.usual),
    scenarioOf,
    world,
    run: (runContext, monitors) => new SwarmRuns({ ...options, name, world, scenarioOf, runContext, monitors }).run()
  };
}
var NODE_COUNT_MASK = 15;
var SPARSE_NODE_IDS = ["n1", "n2", "n11", "n10", "n21", "n12", "n100", "n101", "n111"];
function drawNodeIds({ nodes }, seed, random) {
  const length = Math.max(nodes.min, Math.min(nodes.max, seed & NODE_COUNT_MASK));
  return nodes.hasSparseIds && random.chance(0.4) ? SPARSE_NODE_IDS.slice(0, length) : Array.from({ length }, (_, index) => `n${index + 1}`);
}
function drawTiming({ faults }, random) {
  const hasWrongClocks = random.chance(0.5) && faults.includes("clock drift");
  return {
    delayMs: [1, faults.includes("delay") ? random.pick([10, 10, 30]) : 10],
    ...hasWrongClocks && { clockStartMs: 1e5, clockDrift: CLOCK_DRIFT_MAX }
  };
}
var RUN_WORK_MAX = {
  small: 1e3,
  "long outage": 15e3,
  "many commands": 15e3,
  "fault pair": 8e3,
  steered: 4e3
};
var LONGEST_OUTAGES = [
  ["partition", 0.06],
  ["crash", 0.01],
  ["pause", 0.01]
];
var SHAPES_MAX = 24;
var BRIEF_END_INTERVAL = 4;
var RECOVERY_SHARE_MAX = 0.4;
var STEADY_WORK_SHARE_MAX = 0.06;
var REDUCING_WORK_MAX = 2e4;
var SMALL_FAILURE_WORK = 150;
var SwarmRuns = class {
  #options;
  /** The kinds of runs that are still made, with their shares of the work. */
  #shares;
  #workByKind = /* @__PURE__ */ new Map();
  /** The shapes of the program's messages in the runs so far. */
  #shapes = [];
  #work = 0;
  #recoveryWork = 0;
  #steadyWork = 0;
  #constants;
  #ending;
  #longestOutagesLeft;
  constructor(options) {
    this.#options = options;
    this.#ending = chooseEnding(options);
    this.#shares = listRunKinds(options.world, options.createSteering !== void 0);
    const { faults, outageMsMax } = options.world;
    this.#longestOutagesLeft = LONGEST_OUTAGES.filter(
      ([outage]) => faults.includes(outage) && outageMsMax !== 0
    );
    const { source, literals } = options.runContext.guest;
    this.#constants = readProgramConstants(source, literals);
  }
  run() {
    const { work, monitors, runContext: { isSettled, sample, effort = 1, stats } } = this.#options;
    const found = monitors.map(() => void 0);
    const runsMax = sample?.runs ?? Infinity;
    const workMax = effort * (isSettled || sample !== void 0 ? work / 4 : work);
    let [runCount, eventCount] = [0, 0];
    let end;
    while (runCount < runsMax && !end && found.includes(void 0)) {
      const spec = this.#work < workMax ? this.#drawSpec(runCount) : this.#drawLongestOutage(runCount, workMax);
      if (spec === void 0) break;
      runCount++;
      const watching = monitors.filter((_, index) => found[index] === void 0);
      const run = this.#runOnce(spec, watching);
      this.#recordWork(spec, run);
      if (run === void 0) continue;
      const { violations, exception, cutOff, step } = run.world;
      eventCount += step;
      watching.forEach((monitor, place) => {
        if (violations[place] === void 0) return;
        const index = monitors.findIndex((each, at) => each === monitor && !found[at]);
        found[index] = this.#recordSmallest(spec, run.world.work, monitor);
      });
      if (exception !== void 0) end = { exception: this.#recordSmallest(spec, run.world.work) };
      else if (cutOff !== void 0) end = { cutOff };
    }
    stats.schedules += runCount;
    stats.events += eventCount;
    return { found, ...end, coverage: `${runCount} random schedules (${eventCount} events)` };
  }
  #drawSpec(index) {
    const { name, world, runContext, recovery } = this.#options;
    const seed = deriveSeed(runContext.seed, name, index);
    const kind = index < FIRST_SMALL_RUNS ? "small" : this.#chooseKind();
    const constants = this.#constants;
    const random = new Random(seed, "size");
    const drawn = drawRunSize(kind, world, random, constants);
    const isLargest = kind === "many commands" && !this.#workByKind.has(kind);
    const size = isLargest ? { ...drawn, commandCount: world.commands.countMax } : drawn;
    const mayRecover = this.#recoveryWork <= RECOVERY_SHARE_MAX * this.#work && (index + 1) % BRIEF_END_INTERVAL !== 0;
    const recovers = kind === "small" ? mayRecover : kind !== "steered";
    const room = (world.commands?.countMax ?? 0) - size.commandCount;
    const isAffordable = recovers && this.#steadyWork <= STEADY_WORK_SHARE_MAX * this.#work;
    const { steadyCommandsMax = STEADY_COMMANDS_MAX } = recovery ?? {};
    const steadyMax = isAffordable ? Math.min(steadyCommandsMax, room) : 0;
    const steadyCount = drawSteadyCount(steadyMax, random);
    const workMax = RUN_WORK_MAX[kind];
    const messageFaults = kind === "fault pair" ? drawFaultPair(world, { ...size, shapes: this.#shapes }, random) : void 0;
    const spec = { seed, kind, recovers, steadyCount, messageFaults, workMax, constants };
    return withSize({ ...spec, isSteered: kind === "steered" }, size);
  }
  /** Returns the next run of `LONGEST_OUTAGES`, if one is left. */
  #drawLongestOutage(index, budget) {
    const { name, world, runContext } = this.#options;
    const [outage, share = 0] = this.#longestOutagesLeft.shift() ?? [];
    if (outage === void 0) return void 0;
    const seed = deriveSeed(runContext.seed, name, index);
    const [kind, constants] = ["long outage", this.#constants];
    const { commandCount } = drawRunSize("small", world, new Random(seed, "size"), constants);
    const { nodes, outageMsMax = OUTAGE_MS_MAX } = world;
    const size = { nodeCount: nodes.usual, commandCount, longOutageMs: outageMsMax };
    const spec = { seed, kind, outage, recovers: true, workMax: share * budget, constants };
    return withSize({ ...spec, isSteered: false }, size);
  }
  /** Returns the kind of run that is furthest behind its share of the work. */
  #chooseKind() {
    const usageOf = (kind) => (this.#workByKind.get(kind) ?? 0) / this.#shares.get(kind);
    return [...this.#shares.keys()].reduce(
      (one, other) => usageOf(other) < usageOf(one) ? other : one
    );
  }
  #recordWork({ kind, recovers }, run) {
    if (run === void 0 && kind === "small") this.#steadyWork = Infinity;
    else if (run === void 0) this.#shares.delete(kind);
    const work = run?.world.work ?? RUN_WORK_MAX[kind];
    this.#work += work;
    this.#workByKind.set(kind, (this.#workByKind.get(kind) ?? 0) + work);
    if (run === void 0) return;
    if (kind === "small" && recovers) this.#recoveryWork += work - run.workWithFaults;
    this.#steadyWork += run.steadyWork;
    this.#constants = addTimerDelays(this.#constants, run.timerDelaysMs);
    this.#shapes = [.../* @__PURE__ */ new Set([...this.#shapes, ...run.messageShapes])].slice(0, SHAPES_MAX);
  }
  /**
   * Returns undefined if a large run exceeds a limit of the simulator. A correct program may be
   * that wasteful, so such a run counts neither for nor against it.
   */
  #runOnce(spec, monitors, recorder) {
    const { world, scenarioOf, warmUpMs = 0, createClients } = this.#options;
    const runContext = { ...this.#options.runContext, ending: void 0 };
    const { seed } = spec;
    const scenario = scenarioOf(seed);
    const isLarge = spec.kind !== "small" || (spec.steadyCount ?? 0) > 0;
    try {
      const run = new SwarmRun({
        declared: world,
        spec,
        ending: this.#ending,
        warmUpMs,
        createSteering: spec.isSteered ? this.#options.createSteering : void 0,
        createWorld: (observer) => {
          const created = monitors.map((monitor) => monitor(runContext, scenario));
          return createWorld({ runContext, scenario, seed, monitors: created, recorder, observer });
        },
        createClients: (context) => createClients?.({ ...context, scenario }) ?? NO_CLIENTS
      });
      run.run();
      return isLarge && run.world.cutOff !== void 0 ? void 0 : run;
    } catch (error) {
      if (isLarge && error instanceof LimitExceededError) return void 0;
      throw error;
    }
  }
  /**
   * Looks for a run with fewer nodes, fewer commands or a shorter outage that fails, too, and
   * records the smallest. Without a monitor, the failure is an exception.
   */
  #recordSmallest(failing, failingWork, monitor) {
    const { world, runContext } = this.#options;
    const monitors = monitor === void 0 ? [] : [monitor];
    const random = new Random(failing.seed, "smaller");
    let smallest = { spec: failing, work: failingWork };
    for (let spent = 0; spent < REDUCING_WORK_MAX && smallest.work > SMALL_FAILURE_WORK; ) {
      const seed = random.chance(0.5) ? smallest.spec.seed : random.uint32();
      const size = drawSmallerSize(smallest.spec, world, random);
      const spec = withSize({ ...smallest.spec, seed, kind: "long outage" }, size);
      const run = this.#runOnce(spec, monitors)?.world;
      spent += run?.work ?? REDUCING_WORK_MAX;
      const violation = monitor === void 0 ? run?.exception : run?.violations[0];
      if (violation !== void 0 && run.work < smallest.work) {
        smallest = { spec, work: run.work };
      }
    }
    const recorder = new Recorder(runContext.guest, { eventsMax: 0 });
    this.#runOnce(smallest.spec, monitors, recorder);
    return { seed: smallest.spec.seed, schedule: recorder.schedule };
  }
};
var FIRST_SMALL_RUNS = 8;
var NO_CLIENTS = { next: () => void 0 };
function chooseEnding(options) {
  const { name: planName, world, recovery: { forMs, thenMs } = {}, runContext: { ending } } = options;
  const leastMs = ending?.recoveryMs ?? forMs ?? findLongestDeadlineMs(world);
  if (leastMs === void 0) return void 0;
  const recoveryMs = Math.max(leastMs, forMs ?? 0);
  const commandMs = Math.max(ending?.commandMs ?? thenMs ?? recoveryMs, thenMs ?? 0);
  return { planName, world, recoveryMs, commandMs, isHard: ending?.isHard ?? false };
}
function withSize(spec, size) {
  return { ...spec, ...size, seed: (spec.seed & ~NODE_COUNT_MASK | size.nodeCount) >>> 0 };
}

// engine/schedulers/plan_walks.ts
function planWalks(name, scenario, runs) {
  return {
    kind: "walks",
    name,
    scenario,
    run: (runContext, monitors) => runWalks({ name, scenario, runs, runContext, monitors })
  };
}
var IDLE_STEP_WORK = 0.3;
function runWalks(options) {
  const { name, scenario, runContext, monitors } = options;
  const runsOnlyHalf = runContext.isSettled || runContext.sample !== void 0;
  const runs = runsOnlyHalf ? Math.ceil(options.runs / 2) : options.runs;
  const found = monitors.map(() => void 0);
  const eventsBefore = runContext.stats.events;
  let exception;
  let cutOffReason;
  const { first, runs: count } = runContext.sample ?? { first: 0, runs };
  let workLeft = runs * (scenario.meanWorkMax ?? Infinity);
  const offset = workLeft < Infinity ? 0 : first;
  let run = 0;
  for (; run < Math.min(count, runs) && workLeft > 0; run++) {
    if (exception !== void 0 || cutOffReason !== void 0 || !found.includes(void 0)) break;
    const seed = deriveSeed(runContext.seed, name, (offset + run) % runs);
    const passingIndexes = monitors.map((_, index) => index).filter(
      (index) => found[index] === void 0
    );
    const world = walkScenario({
      runContext,
      scenario,
      seed,
      monitors: passingIndexes.map((index) => monitors[index](runContext, scenario))
    });
    world.violations.forEach((violation, place) => {
      if (violation === void 0) return;
      found[passingIndexes[place]] = createFailingRun(
        options,
        seed,
        monitors[passingIndexes[place]]
      );
    });
    if (world.exception !== void 0) exception = createFailingRun(options, seed);
    cutOffReason = world.cutOff;
    workLeft -= world.work - (1 - IDLE_STEP_WORK) * world.idleSteps;
  }
  const events = runContext.stats.events - eventsBefore;
  return {
    found,
    exception,
    cutOff: cutOffReason,
    coverage: `${run} random schedules (${events} events)`
  };
}
function createFailingRun(options, seed, monitor) {
  const { runContext, scenario } = options;
  const monitors = monitor === void 0 ? [] : [monitor(runContext, scenario)];
  return {
    seed,
    schedule: recordWalk({ runContext, scenario, seed, monitors, eventsMax: 0 }).schedule
  };
}

// engine/service/description.ts
function formatBody({ op, ...fields }) {
  return `${op}(${Object.values(fields).map((value) => JSON.stringify(value)).join(", ")})`;
}
function declareField(what, field) {
  return "length" in field ? { what, choices: field } : { what, ...field };
}

// engine/service/single_copy.ts
function encodeAnswer(answer) {
  return canonicalText(unify(answer));
}
function unify(value) {
  if (typeof value !== "object" || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(unify);
  if (value instanceof Set) return value;
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  if (entries.some(([key]) => typeof key !== "string")) return value;
  return Object.fromEntries(entries.map(([key, part]) => [key, unify(part) ?? void 0]));
}
var SingleCopy = class {
  initial;
  #description;
  #states = /* @__PURE__ */ new Map();
  constructor(description) {
    this.#description = description;
    this.initial = this.#findState(description.initial);
  }
  run(state, body) {
    let outcome = state.outcomes.get(body);
    if (outcome === void 0) state.outcomes.set(body, outcome = this.#compute(state, body));
    return outcome;
  }
  apply(state, body) {
    return this.run(state, body).next;
  }
  allows(state, body, answerText) {
    return (this.run(state, body).answerText ?? answerText) === answerText;
  }
  keyOf({ key }) {
    return key;
  }
  isRead({ op }) {
    return isRead(this.#description, op);
  }
  isOverwrite() {
    return false;
  }
  matters() {
    return true;
  }
  #compute(state, body) {
    const { reads, updates } = this.#description;
    const value = copyData(state.value, "the model's state");
    const fields = body;
    if (this.isRead(body)) {
      const answer = reads[body.op](value, fields) ?? null;
      return { next: state, answer, answerText: encodeAnswer(answer) };
    }
    const result = updates[body.op](value, fields);
    if (!Array.isArray(result) || result[0] === void 0 || result.length > 2) {
      throw new TypeError(`The update ${body.op} must return [next state, answer]`);
    }
    const next = this.#findState(result[0]);
    if (result.length === 1) return { next, answer: void 0, answerText: void 0 };
    return { next, answer: result[1] ?? null, answerText: encodeAnswer(result[1]) };
  }
  #findState(value) {
    const text = encodeState(value);
    let state = this.#states.get(text);
    if (state === void 0) {
      state = { key: String(this.#states.size), value, outcomes: /* @__PURE__ */ new Map() };
      this.#states.set(text, state);
    }
    return state;
  }
};
function isRead({ reads = {} }, op) {
  return Object.hasOwn(reads, op);
}
function encodeState(value) {
  if (typeof value !== "object" || value === null) return canonicalText(value);
  const isList = Array.isArray(value) || value instanceof Map || value instanceof Set;
  const parts = isList ? [...value] : Object.entries(value);
  return `${Array.isArray(value) ? "" : value.constructor?.name}[${parts.map(encodeState)}]`;
}

// engine/service/command_draws.ts
var READ_REPEATED_SHARE = 0.9;
var UPDATE_REPEATED_SHARES = [0, 0.4, 0.9];
var CommandDraws = class {
  reads;
  updates;
  #description;
  #random;
  #values;
  #repeatedShare;
  #sources = /* @__PURE__ */ new Map();
  constructor(description, random, values) {
    this.#description = description;
    this.#random = random;
    this.#values = values ?? new ValueDraws(random, { literals: [], timerDelaysMs: [] });
    this.#repeatedShare = random.pick(UPDATE_REPEATED_SHARES);
    this.reads = Object.keys(description.reads ?? {});
    this.updates = Object.keys(description.updates);
  }
  draw(op) {
    const fields = Object.entries(this.#description.commands[op]).map(([name, field]) => [name, this.#drawValue(field, isRead(this.#description, op))]);
    const body = { op, ...Object.fromEntries(fields) };
    this.remember(body);
    return body;
  }
  /** Draws a command about the same things as the first ones, such as the same key. */
  drawAlike(op) {
    const fields = Object.entries(this.#description.commands[op]).flatMap(([name, field]) => {
      const { used } = this.#findSource(field);
      return used.length === 0 || "isUnique" in field && field.isUnique ? [] : [[name, used[0]]];
    });
    return { ...this.draw(op), ...Object.fromEntries(fields) };
  }
  /** Counts the values of a command as used. */
  remember(body) {
    if (isRead(this.#description, body.op)) return;
    for (const [name, field] of Object.entries(this.#description.commands[body.op])) {
      this.#findSource(field).used.push(body[name]);
    }
  }
  #drawValue(field, isForRead) {
    const { draw, used } = this.#findSource(field);
    const isUnique = "isUnique" in field && field.isUnique && !isForRead;
    const repeatedShare = isForRead ? READ_REPEATED_SHARE : this.#repeatedShare;
    const others = isForRead ? used : used.filter((value2) => value2 !== used.at(-1));
    if (!isUnique && others.length > 0 && this.#random.chance(repeatedShare)) {
      return this.#random.pick(others);
    }
    let value = draw();
    while (isUnique && used.includes(value)) value = draw();
    return value;
  }
  #findSource(field) {
    const key = canonicalText(field);
    if (!this.#sources.has(key)) {
      const declared = declareField("", field);
      const draw = () => {
        if ("choices" in declared) return this.#random.pick(declared.choices);
        return "min" in declared ? this.#values.number(declared) : this.#values.text(declared);
      };
      this.#sources.set(key, { draw, used: [] });
    }
    return this.#sources.get(key);
  }
};
var SAMPLE_LENGTH = 12;
var LONG_SAMPLE_LENGTH = 400;
function sampleOutcomes(description, seriesCount) {
  const ops = Object.keys(description.commands);
  const outcomes = new Map(ops.map((op) => [op, []]));
  for (let seed = 0; seed < seriesCount; seed++) {
    const random = new Random(seed, "sample");
    const draws = new CommandDraws(description, random);
    const copy = new SingleCopy(description);
    let state = copy.initial;
    const isLong = seed % 20 === 19;
    const favorite = random.pick(ops);
    for (let count = isLong ? LONG_SAMPLE_LENGTH : SAMPLE_LENGTH; count > 0; count--) {
      const op = isLong && random.chance(0.8) ? favorite : random.pick(ops);
      const outcome = copy.run(state, draws.draw(op));
      outcomes.get(op).push(outcome);
      state = outcome.next;
    }
  }
  return outcomes;
}

// engine/script_client.ts
var SCRIPT_CLIENT = "story";

// engine/schedulers/script/patience.ts
var ANSWER_MS_MAX = 50;
var slowRuns = /* @__PURE__ */ new WeakSet();
function markSlow(world) {
  slowRuns.add(world);
}
function isSlow(world) {
  return slowRuns.has(world);
}
function awaitMessage(world, node) {
  const { lastStep } = world.states[node];
  const isDone = () => listSentSince(world, node, lastStep).length > 0;
  return giveTime(world, node, { isDone });
}
function awaitAnswer(world, node, asker) {
  const { lastStep } = world.states[node];
  const untilMs = world.nowMs + ANSWER_MS_MAX;
  const isDone = () => messagesOnLink(world, node, asker).some(({ causeStep }) => causeStep >= lastStep);
  if (!giveTime(world, node, { isDone, firesAllTimers: true })) world.advanceTo(untilMs);
}
function awaitReaction(world, node) {
  if (isSlow(world)) giveTime(world, node, { isDone: () => false });
  else awaitMessage(world, node);
}
function deliverAndCrash(world, message, effectCount) {
  const { node } = message;
  const firstStep = world.step + 1;
  let workLeft = effectCount;
  let hasSent = false;
  const crash = (effects) => {
    hasSent = effects.some(({ kind }) => kind === "send");
    if (world.step === firstStep && (hasSent || effectCount === 0)) return effectCount;
    const last = effects.findIndex(({ kind }) => !kind.endsWith("Timer") && --workLeft === 0);
    return last < 0 ? void 0 : last + 1;
  };
  world.deliver(message, crash);
  giveTime(world, node, { isDone: () => hasSent, crash });
  if (!world.isOver && world.isRunning(node)) world.crash(node, !world.faults.tornKeepsCache);
}
function giveTime(world, node, wait) {
  const { isDone, firesAllTimers, crash } = wait;
  const state = world.states[node];
  const untilMs = world.nowMs + ANSWER_MS_MAX;
  const hasStepsLeft = world.limitSteps();
  while (!isDone() && !world.isOver && world.isRunning(node) && !state.isPaused) {
    const [next] = [...state.timers.values(), ...messagesOnLink(world, node, node)].filter(
      ({ atMs, delayMs }) => atMs <= untilMs && (firesAllTimers || delayMs <= ANSWER_MS_MAX)
    ).sort((one, other) => one.atMs - other.atMs || one.order - other.order);
    if (next === void 0) break;
    if (!hasStepsLeft()) throw new EndlessRunError("fuel", world.cutOff);
    world.advanceTo(next.atMs);
    if (next.kind === "timer") world.fire(next, crash);
    else deliverOrDrop(world, next);
  }
  return isDone();
}

// engine/schedulers/script/exchange.ts
var EXCHANGED_MESSAGES_MAX = 300;
var QUICK_MS_MAX = 30;
var WAITS_MAX2 = 12;
function exchange(world, group, isLost = () => false) {
  new Exchange(world, group).run(isLost);
}
var Exchange = class {
  #world;
  #group;
  #handledSteps = /* @__PURE__ */ new Set();
  /** The nodes that have got a message, and sent nothing since. Each may expect an answer or not. */
  #silent = /* @__PURE__ */ new Map();
  #waitCounts;
  /** By sender: the last message to the first node. */
  #lastToFirst = /* @__PURE__ */ new Map();
  constructor(world, group) {
    this.#world = world;
    this.#group = group;
    this.#waitCounts = world.nodes.map(() => 0);
  }
  run(isLost) {
    const world = this.#world;
    const isWithinGroup = ({ from, node }) => this.#group.includes(from) && this.#group.includes(node);
    const quickUntilMs = world.nowMs + QUICK_MS_MAX;
    let messagesLeft = EXCHANGED_MESSAGES_MAX;
    while (!world.isOver && messagesLeft-- > 0) {
      const event = oldestMessage(world, isWithinGroup) ?? this.#findQuickTimer(quickUntilMs);
      if (event?.kind === "message" && isLost(event)) world.drop(event);
      else if (event !== void 0) this.#handle(event);
      else if (!this.#awaitSilentNode()) return;
    }
  }
  #findQuickTimer(untilMs) {
    const { states } = this.#world;
    return this.#group.filter((node) => !states[node].isPaused).flatMap((node) => [...states[node].timers.values()]).filter(({ causeStep, atMs }) => this.#handledSteps.has(causeStep) && atMs <= untilMs).sort((one, other) => one.atMs - other.atMs || one.order - other.order)[0];
  }
  #handle(event) {
    const world = this.#world;
    const { node } = event;
    if (event.kind === "timer") {
      world.advanceTo(event.atMs);
      world.fire(event);
    } else deliverOrDrop(world, event);
    this.#handledSteps.add(world.step);
    if (world.states[node].lastStep !== world.step) return;
    if (listSentSince(world, node, world.step).length > 0) this.#silent.delete(node);
    else if (event.kind === "message" && !this.#isRepeated(event)) {
      const owesAnswer = !event.isReply || this.#silent.get(node)?.owesAnswer === true;
      this.#silent.set(node, { owesAnswer });
    }
  }
  /** The first node's heartbeats never end. Once the answers repeat themselves, it gets no more time. */
  #isRepeated(message) {
    if (message.node !== this.#group[0] || !isSlow(this.#world)) return false;
    const last = this.#lastToFirst.get(message.from);
    this.#lastToFirst.set(message.from, message);
    return last !== void 0 && digest(last.payload) === digest(message.payload);
  }
  /** Gives one of the silent nodes the time that it may need. Returns false if there is none. */
  #awaitSilentNode() {
    const world = this.#world;
    const [next] = this.#silent;
    if (next === void 0) return false;
    const [node, { owesAnswer }] = next;
    this.#silent.delete(node);
    if (this.#waitCounts[node]++ >= WAITS_MAX2) return true;
    const { unsynced } = world.states[node].process;
    if (!owesAnswer && !isSlow(world)) giveTime(world, node, { isDone: () => unsynced.size === 0 });
    else if (awaitMessage(world, node)) markSlow(world);
    return true;
  }
};

// engine/schedulers/script/elect.ts
var PLAIN_ATTEMPTS = 2;
var ATTEMPTS_AMONG_VOTERS = 4;
var ATTEMPTS_MAX = 6;
var STEP_DOWN_MS_MAX = 1300;
function elect(world, election) {
  const { candidate, voters, isHeard, mayLose } = election;
  const others = [...world.nodes.keys()].filter(
    (node) => node !== candidate && world.states[node].provided === void 0
  );
  const reign = new Reign(world.nodes[candidate]);
  const isLost = ({ from, node, payload }) => {
    if (!readMessage(payload).isFromLeader) return false;
    if (from !== candidate) return !voters.includes(from);
    return !voters.includes(node) || !isHeard && reign.isNew;
  };
  const attemptsMax = mayLose ? ATTEMPTS_AMONG_VOTERS : ATTEMPTS_MAX;
  return world.watch(reign, () => {
    for (let attempt = 1; attempt <= attemptsMax && !world.isOver; attempt++) {
      const asked = attempt > ATTEMPTS_AMONG_VOTERS ? others : voters;
      if (attempt > PLAIN_ATTEMPTS) asked.forEach((voter) => timeOut(world, voter, candidate));
      if (!urge(world, candidate, voters[0])) return false;
      exchange(world, [candidate, ...asked], isLost);
      if (reign.isNew || reign.hasFollower) return true;
    }
    return false;
  });
}
function timeOut(world, voter, candidate) {
  const firstStep = world.step + 1;
  const untilMs = world.nowMs + STEP_DOWN_MS_MAX;
  const listRequests = () => listSentSince(world, voter, firstStep).filter(({ payload }) => readMessage(payload).isRequest);
  const hasDueTimer = () => [...world.states[voter].timers.values()].some(({ atMs }) => atMs <= world.nowMs);
  for (let count = 0; count < TIMER_FIRINGS_MAX && world.nowMs < untilMs; count++) {
    const isDone = listRequests().length > 0 && !hasDueTimer();
    if (world.isOver || isDone || !fireNextTimer(world, voter)) break;
  }
  const request = listRequests().findLast(({ node }) => node === candidate);
  if (!world.isOver && request !== void 0 && canReceive(world, request)) {
    world.deliver(request);
    awaitReaction(world, candidate);
  }
  for (const node of [voter, candidate]) {
    for (const message of listSentSince(world, node, firstStep)) {
      if (!world.isOver) world.drop(message);
    }
  }
}
var Reign = class {
  constructor(leader) {
    this.leader = leader;
  }
  leader;
  isNew = false;
  hasFollower = false;
  #askedTerm;
  #ledTerm;
  observe({ node }, seen) {
    if (node !== this.leader || seen.kind !== "send" && seen.kind !== "deliver") return;
    const { type, term, isFromLeader } = readMessage(seen.message);
    if (seen.kind === "deliver") {
      if (type === "AppendEntriesReply" || type === "InstallSnapshotReply") {
        this.hasFollower = term === this.#ledTerm;
      }
    } else if (type === "RequestVote") this.#askedTerm = term;
    else if (isFromLeader) {
      this.#ledTerm = term;
      this.isNew = term === this.#askedTerm;
    }
  }
};
function readMessage(message) {
  const { type, term } = message ?? {};
  const isFromLeader = type === "AppendEntries" || type === "InstallSnapshot";
  const isReply = typeof type === "string" && type.endsWith("Reply");
  return { type, term, isFromLeader, isRequest: !isFromLeader && !isReply };
}

// engine/schedulers/script/expectations.ts
var EXPECTATION = /^(?<node>\S+) (?<kind>\S+)(?: (?<fields>\{.*\}))?(?: within (?<ms>\d+)ms)?$/;
var ANY_NODE = "any";
var Expectations = class {
  #observations = /* @__PURE__ */ new Map();
  observe({ node }, observation) {
    this.#observations.set(`${node} ${observation.kind}`, observation);
    this.#observations.set(`${ANY_NODE} ${observation.kind}`, observation);
  }
  /**
   * Gives a node time to do what is expected, and returns how the run differs from it, if it does.
   *
   * @param runsOnMs time for which the whole cluster may run, if the line allows less.
   */
  findDifference(world, expectation, runsOnMs) {
    const { node, kind, fields = "{}", ms = "0" } = EXPECTATION.exec(expectation)?.groups ?? {};
    const isKnown = node === ANY_NODE || world.nodes.includes(node);
    if (!isKnown) throw new SyntaxError('expected "expect NODE KIND", and then fields as JSON');
    const key = `${node} ${kind}`;
    const expected = JSON.parse(fields);
    const isDone = () => hasFields(this.#observations.get(key), expected);
    const untilMs = world.nowMs + Math.max(Number(ms), runsOnMs);
    if (node !== ANY_NODE) giveTime(world, world.indexOf(node), { isDone });
    while (!isDone() && !world.isOver && world.nowMs < untilMs) runFor(world, 1);
    const holds = isDone();
    const last = this.#observations.get(key);
    if (kind !== "save") this.#observations.delete(key);
    if (holds) return void 0;
    return last === void 0 ? `${node} has no new ${kind}` : `the last is ${formatData(last)}`;
  }
};
function hasFields(value, expected) {
  if (typeof expected !== "object" || expected === null) return value === expected;
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(expected) && value.length !== expected.length) return false;
  return Object.entries(expected).every(
    ([key, field]) => hasFields(value[key], field)
  );
}

// engine/schedulers/script.ts
var DELIVERED_MESSAGES_MAX = 2e3;
var LINGER_WORK_MAX = 1e4;
var LINGER_PENDING_MAX = 3500;
var LINGER_STEP_MS = 5e3;
function runScript(world, script) {
  const lines = parseScript(script);
  const expectations = new Expectations();
  const run = () => lines.forEach((line, index) => runLine(world, line, expectations, lines[index - 1]));
  if (lines.some(({ verb }) => verb === EXPECT)) world.watch(expectations, run);
  else run();
}
function runLine(world, line, expectations, previous) {
  if (world.isOver) return;
  const describe = (problem) => `Line ${line.number}: "${line.text}" ${problem}`;
  if (line.verb === EXPECT) {
    const mayRunOn = previous?.verb === "run" && !line.isOptional;
    const runsOnMs = mayRunOn ? world.ending?.patienceMs ?? 0 : 0;
    const difference = withLineNumber(
      line,
      () => expectations.findDifference(world, line.rest, runsOnMs)
    );
    if (difference !== void 0 && !line.isOptional) {
      world.miss ??= describe(`does not hold: ${difference}`);
    }
  } else if (!performLine(world, line) && !line.isOptional) {
    const problem = describe(`cannot happen at step ${world.step}`);
    world.miss ??= problem;
    if (ACTIONS_BY_VERB[line.verb] !== performElection) throw new ScriptError(problem);
  }
}
var ScriptError = class extends Error {
  name = "StoryError";
};
var EXPECT = "expect";
var HANDLER_LINE = /^(?:timeout |command |restart |deliver (?!(?:.* )?all$))/;
var IRREGULAR_SPACE = /[^\S ]| (?!\S)/;
var ACTIONS_BY_VERB = {
  run: (world, rest) => runFor(world, readMs(rest)),
  linger: (world, rest) => linger(world, readMs(rest)),
  settle: performSettle,
  timeout: performTimeout,
  deliver: (world, rest, line) => rest === "all" ? deliverAll(world) : performMessageAction(world, "deliver", line),
  drop: (world, _, line) => performMessageAction(world, "drop", line),
  duplicate: (world, _, line) => performMessageAction(world, "duplicate", line),
  hold: (world, rest) => {
    const [from, to] = readLink2(world, rest);
    const [message] = messagesOnLink(world, from, to);
    if (message !== void 0) world.queue.remove(message);
    return message !== void 0;
  },
  urge: (world, rest) => {
    const [from, to] = readLink2(world, rest);
    return urge(world, from, to);
  },
  await: (world, rest) => {
    const [node, asker] = readLink2(world, rest);
    if (asker === void 0) awaitReaction(world, node);
    else awaitAnswer(world, node, asker);
    return true;
  },
  exchange: (world, rest) => {
    exchange(world, readNodes(world, rest));
    return true;
  },
  elect: performElection,
  campaign: performElection,
  partition: performPartition,
  cut: (world, rest) => performLinkChange(world, "cut", rest),
  heal: (world, rest) => rest === "" ? healAll2(world) : performLinkChange(world, "heal", rest),
  crash: (world, rest) => performNodeAction(world, "crash", rest),
  power: (world, rest) => performPowerOff(world, rest),
  restart: performRestart,
  pause: (world, rest) => performNodeAction(world, "pause", rest),
  resume: (world, rest) => performNodeAction(world, "resume", rest),
  skew: performSkew,
  command: performCommand,
  wait: (world, rest) => {
    world.advanceTo(world.nowMs + readMs(rest));
    return true;
  }
};
function parseScript(script) {
  const lines = [];
  script.split("\n").forEach((raw, index) => {
    const text = (raw.includes("#") ? raw.replace(/(^|\s)#.*$/, "") : raw).trim();
    if (text !== "") lines.push(parseLine(text, index + 1));
  });
  return lines;
}
function parseLine(text, number) {
  const isOptional = text.endsWith("?");
  const required = isOptional ? text.slice(0, -1).trimEnd() : text;
  const crash = required.includes(", crash") ? /^(.*), crash after (\d+)$/.exec(required) : null;
  const action = crash?.[1] ?? required;
  if (crash !== null && !HANDLER_LINE.test(action)) {
    throw new SyntaxError(
      `Line ${number}: "crash after" needs one handler: expected timeout, command, deliver or restart`
    );
  }
  const words = IRREGULAR_SPACE.test(action) ? action.trim().replace(/\s+/g, " ") : action;
  const [verb] = words.split(" ", 1);
  if (!Object.hasOwn(ACTIONS_BY_VERB, verb) && verb !== EXPECT) {
    const verbs = [...Object.keys(ACTIONS_BY_VERB), EXPECT].join(", ");
    throw new SyntaxError(`Line ${number}: unknown verb "${verb}": expected ${verbs}`);
  }
  const torn = crash === null ? void 0 : Number(crash[2]);
  return { number, text, verb, rest: words.slice(verb.length + 1), isOptional, torn };
}
function performLine(world, line) {
  return withLineNumber(line, () => ACTIONS_BY_VERB[line.verb](world, line.rest, line));
}
function withLineNumber(line, perform2) {
  try {
    return perform2();
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new SyntaxError(`Line ${line.number}: ${error.message}`);
  }
}
function linger(world, forMs) {
  const untilMs = world.nowMs + forMs;
  const workMax = world.work + LINGER_WORK_MAX;
  while (world.work < workMax && world.queue.items.length < LINGER_PENDING_MAX) {
    if (world.isOver || world.nowMs >= untilMs) return true;
    runFor(world, Math.min(LINGER_STEP_MS, untilMs - world.nowMs));
  }
  const busy = world.nodes.filter(
    (_, node) => world.isRunning(node) && !world.states[node].isPaused
  );
  for (const node of busy) performNodeAction(world, "pause", node);
  runFor(world, untilMs - world.nowMs);
  for (const node of busy) performNodeAction(world, "resume", node);
  return true;
}
function performSettle(world, rest) {
  if (rest !== "") world.settle(readMs(rest));
  else if (world.ending !== void 0) world.ending.recover(world);
  else world.miss ??= '"settle" needs a time, since no monitor of this plan checks progress';
  return true;
}
function performElection(world, rest, { verb, isOptional }) {
  const [candidate, ...voters] = readNodes(world, rest);
  if (voters.length === 0) throw new SyntaxError(`expected "${verb} n1 n2"`);
  return elect(world, { candidate, voters, isHeard: verb === "elect", mayLose: isOptional });
}
function performTimeout(world, rest, { torn }) {
  const [id, ...words] = rest.split(" ");
  return fireNextTimer(world, readNode(world, id), words.join(" ") || void 0, torn);
}
function performMessageAction(world, kind, { rest, torn, isOptional }) {
  const match = /^(\S+?)\s*>\s*(\S+?)(?:#(\d+)|( all))?$/.exec(rest);
  if (match === null) throw new SyntaxError(`expected "${kind} n1>n2", not "${kind} ${rest}"`);
  const [, sender, receiver, ordinal, all] = match;
  const [from, to] = [readNode(world, sender), readNode(world, receiver)];
  const listMessages2 = () => messagesOnLink(world, from, to).filter((message) => ordinal === void 0 || message.ordinal === Number(ordinal));
  if (!isOptional || kind !== "drop" && isSlow(world)) {
    giveTime(world, from, { isDone: () => listMessages2().length > 0 });
  }
  const chosen = all === void 0 ? listMessages2().slice(0, 1) : listMessages2();
  if (chosen.length === 0 || world.isOver) return world.isOver;
  if (torn === void 0) {
    return chosen.every((message) => performOnMessage(world, { kind, atMs: world.nowMs }, message));
  }
  if (!canReceive(world, chosen[0])) return false;
  deliverAndCrash(world, chosen[0], torn);
  return true;
}
function deliverAll(world) {
  const stepsMax = world.step + DELIVERED_MESSAGES_MAX;
  while (!world.isOver && world.step < stepsMax) {
    const message = oldestMessage(world, () => true);
    if (message === void 0) break;
    deliverOrDrop(world, message);
  }
  return true;
}
function performPartition(world, rest) {
  const groups = rest.split("|").map((group) => readNodes(world, group));
  if (groups.length < 2) throw new SyntaxError(`expected "partition n1 | n2 n3"`);
  for (const group of groups) {
    world.cut(group, groups.filter((other) => other !== group).flat());
  }
  return true;
}
function performLinkChange(world, kind, rest) {
  const sides = rest.split(">");
  if (sides.length !== 2) throw new SyntaxError(`expected "${kind} n1 > n2 n3"`);
  world[kind](readNodes(world, sides[0]), readNodes(world, sides[1]));
  return true;
}
function healAll2(world) {
  const all = world.nodes.map((_, index) => index);
  world.heal(all, all);
  return true;
}
function performNodeAction(world, kind, rest) {
  readNode(world, rest);
  return perform(world, { kind, node: rest, atMs: world.nowMs });
}
function performRestart(world, node, { torn }) {
  readNode(world, node);
  return perform(world, { kind: "restart", node, atMs: world.nowMs, torn });
}
function performPowerOff(world, rest) {
  const id = rest.replace(/^off\s+/, "");
  readNode(world, id);
  return perform(world, { kind: "crash", node: id, losesUnsynced: true, atMs: world.nowMs });
}
function performSkew(world, rest) {
  const [id, by] = rest.split(" ");
  readNode(world, id);
  const sign = by?.startsWith("-") ? -1 : 1;
  const byMs = sign * readMs((by ?? "").replace(/^[+-]/, ""));
  return perform(world, { kind: "skew", node: id, byMs, atMs: world.nowMs });
}
function performCommand(world, rest, { torn }) {
  const [, node, id = `c${world.step + 1}`, client = SCRIPT_CLIENT, json] = /^(\S*) ?(?:id=(\S+) )?(?:client=(\S+) )?(.*)$/.exec(rest);
  readNode(world, node);
  const command = { id, client, body: readJson(json) };
  return perform(world, { kind: "command", node, command, atMs: world.nowMs, torn });
}
function readNode(world, id) {
  const index = id === void 0 ? -1 : world.indexOf(id);
  if (index < 0) throw new SyntaxError(`no node "${id}": expected ${world.nodes.join(", ")}`);
  return index;
}
function readLink2(world, text) {
  return text.split(">").map((id) => readNode(world, id.trim()));
}
function readNodes(world, text) {
  return text.trim().split(" ").map((id) => readNode(world, id));
}
function readMs(text) {
  const match = /^(\d+)\s*ms$/.exec(text);
  if (match === null) throw new SyntaxError(`expected a time such as 300ms, not "${text}"`);
  return Number(match[1]);
}
function readJson(text) {
  try {
    return JSON.parse(text);
  } catch {
    throw new SyntaxError(`expected a command as JSON, not ${text}`);
  }
}

// engine/counterexamples/describe_coverage.ts
var SCENARIOS_NAMED_MAX = 3;
var MISSED_SCENARIO = "1 scenario that went differently";
var SKIPPED_RUN = "without a run that was too large for this program";
var AFTER_SEARCH = "after the search's limit";
var SCENARIO_LINE_PATTERN = /^the scenario "[^"]*"$/;
var RANDOM_RUNS_LINE_PATTERN = /^(\d+) random schedules \((\d+) events\)$/;
function describeCoverage(lines) {
  const scenarios = lines.filter((line) => SCENARIO_LINE_PATTERN.test(line));
  const randomRunCounts = lines.flatMap((line) => RANDOM_RUNS_LINE_PATTERN.exec(line)?.slice(1) ?? []).map(Number);
  const otherLines = lines.filter(
    (line) => !SCENARIO_LINE_PATTERN.test(line) && !RANDOM_RUNS_LINE_PATTERN.test(line) && line !== MISSED_SCENARIO && line !== SKIPPED_RUN
  );
  const missedCount = lines.filter((line) => line === MISSED_SCENARIO).length;
  const parts = scenarios.length > SCENARIOS_NAMED_MAX ? [`${scenarios.length} scenarios`] : scenarios;
  return [
    ...parts,
    ...formatMissed(missedCount),
    ...formatRandomRuns(randomRunCounts),
    ...otherLines,
    ...lines.includes(SKIPPED_RUN) ? [SKIPPED_RUN] : []
  ].join("; ");
}
function formatMissed(count) {
  if (count === 0) return [];
  return [count === 1 ? MISSED_SCENARIO : `${count} scenarios that went differently`];
}
function formatRandomRuns(counts) {
  if (counts.length === 0) return [];
  const formatTotal = (parity) => counts.filter((_, index) => index % 2 === parity).reduce((all, count) => all + count, 0).toLocaleString("en-US");
  return [`${formatTotal(0)} random schedules (${formatTotal(1)} events)`];
}

// engine/schedulers/play_and_finish.ts
function playAndFinish(world, play) {
  try {
    play();
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
  }
  world.finish();
}

// engine/schedulers/scripted_plan.ts
function scriptedPlan(name, scenario, script) {
  return {
    kind: "script",
    name,
    scenario,
    script,
    run: (runContext, monitors) => judgeScript({ name, scenario, script, runContext, monitors }),
    record: (runContext) => recordSchedule({ name, scenario, script, runContext, monitors: [] })
  };
}
function judgeScript(options) {
  const { name, runContext } = options;
  const world = runScriptOnce(options);
  runContext.stats.schedules++;
  runContext.stats.events += world.step;
  const hasFailed = world.exception !== void 0 || world.violations.some((violation) => violation !== void 0);
  const run = hasFailed ? { seed: runContext.seed, schedule: recordSchedule(options) } : void 0;
  return {
    found: world.violations.map((violation) => violation && run),
    exception: world.exception && run,
    cutOff: world.cutOff,
    miss: world.miss,
    coverage: world.miss === void 0 ? `the scenario "${name}"` : MISSED_SCENARIO
  };
}
function recordSchedule(options) {
  const recorder = new Recorder(options.runContext.guest, { eventsMax: 0 });
  runScriptOnce(options, recorder);
  return recorder.schedule;
}
function runScriptOnce(options, recorder) {
  const { scenario, script, runContext, monitors } = options;
  const world = createWorld({
    runContext,
    scenario,
    seed: runContext.seed,
    monitors: monitors.map((monitor) => monitor(runContext, scenario)),
    recorder
  });
  playAndFinish(world, () => runScript(world, script));
  return world;
}

// engine/service/translate_example.ts
var NODE = /\bn(\d+)\b/g;
var STEP2 = /(?:"(?:[^"\\]|\\.)*"|[^;\n])+/g;
var PART = /(?:"(?:[^"\\]|\\.)*"|[^&])+/g;
var WORD2 = /"(?:[^"\\]|\\.)*"|\S+/g;
var FAULTS_OF_VERBS = {
  drop: "loss",
  duplicate: "duplication",
  hold: "delay",
  partition: "partition",
  cut: "partition",
  crash: "crash",
  power: "power failure",
  pause: "pause",
  skew: "clock jump"
};
function translateExample(service, name, example) {
  const steps = (example.match(STEP2) ?? []).map((step) => splitStep(step));
  const uniqueTexts = /* @__PURE__ */ new Set();
  const script = steps.flatMap((parts) => {
    const lines = parts.map(
      (part) => isCommand(part) ? translateCommand(service, part, uniqueTexts) : checkLine(service, part)
    );
    return parts.some(isCommand) ? [...lines, formatPause(service)] : lines;
  });
  const addresses = steps.flat().map((part) => isCommand(part) ? part.split(" ")[0] : part);
  const numbers = [...addresses.join(" ").matchAll(NODE)].map(([, number]) => Number(number));
  const { usual, max } = service.world.nodes;
  const count = Math.max(usual, ...numbers);
  if (count > max) throw new SyntaxError(`there is no n${count}, since nodes.max is ${max}`);
  return scriptedPlan(name, service.createCluster(count), script.join("\n"));
}
function formatPause({ description }) {
  return `run ${Math.ceil(description.answersWithinMs / 4)}ms`;
}
function splitStep(step) {
  return (step.match(PART) ?? []).map((part) => part.trim()).filter((part) => part !== "");
}
function isCommand(part) {
  return /^n\d+\b/.test(part);
}
function translateCommand({ description }, part, uniqueTexts) {
  const { commands } = description;
  const [node, op = "", ...words] = part.match(WORD2);
  if (!Object.hasOwn(commands, op)) {
    throw new SyntaxError(
      `"${part}" has no known command: use ${Object.keys(commands).join(", ")}`
    );
  }
  const fields = Object.entries(commands[op]);
  if (words.length !== fields.length) {
    const names = fields.map(([name]) => name.toUpperCase());
    throw new SyntaxError(`write "${part}" as "${[node, op, ...names].join(" ")}"`);
  }
  const values = fields.map(([name, field], index) => {
    const value = readValue(field, words[index]);
    if ("isUnique" in field && field.isUnique && !isRead(description, op)) {
      if (uniqueTexts.has(value)) throw new SyntaxError(`"${part}" repeats a unique ${name}`);
      uniqueTexts.add(value);
    }
    if (value !== void 0) return [name, value];
    throw new SyntaxError(`in "${part}", ${words[index]} is not among the values of ${name}`);
  });
  const body = { op, ...Object.fromEntries(values) };
  return `command ${node} ${JSON.stringify(body).replaceAll("#", "\\u0023")}`;
}
function readValue(field, word) {
  const text = word.startsWith('"') ? JSON.parse(word) : word;
  if ("length" in field) return field.find((choice) => String(choice) === text);
  if ("stem" in field) return text;
  const number = Number(word);
  return Number.isInteger(number) && number >= field.min && number <= field.max ? number : void 0;
}
function checkLine({ world }, line) {
  const [{ verb, torn } = { verb: "", torn: void 0 }] = parseScript(line);
  if (verb === "command") throw new SyntaxError(`write "${line}" like "n1 add 5"`);
  const fault = torn === void 0 ? FAULTS_OF_VERBS[verb] : "crash";
  if (fault === void 0 || world.faults.includes(fault)) return line;
  throw new SyntaxError(`"${line}" needs "${fault}" in faults`);
}

// engine/service/plan_long_outages.ts
var OUTAGE_WORK_MAX = 2e4;
var STEP_MS = 1e3;
var UPDATES_MAX = 4;
function planLongOutages(service) {
  const { description, world } = service;
  const { nodes } = service.createCluster();
  const mayCut = world.faults.includes("partition");
  if (nodes.length === 1 || !(mayCut || world.faults.includes("crash"))) return [];
  const [last, others] = [nodes.at(-1), nodes.slice(0, -1).join(" ")];
  const draws = new CommandDraws(description, new Random(1, "long outages"));
  const updates = draws.updates.slice(0, UPDATES_MAX);
  const send = (node, op) => `command ${node} ${JSON.stringify(draws.drawAlike(op))}`;
  const missed = updates.map(
    (op) => planOutage(service, `a node misses ${op} for minutes`, [
      ...updates.filter((other) => other !== op).flatMap((other) => [send("n1", other), formatPause(service)]),
      `settle ${description.answersWithinMs}ms`,
      mayCut ? `partition ${others} | ${last}` : `crash ${last}`,
      send("n1", op)
    ])
  );
  if (!mayCut) return missed;
  const deaf = [`cut ${others} > ${last}`, send(last, updates[0])];
  return [...missed, planOutage(service, "a node hears nothing for minutes", deaf)];
}
function planOutage(service, name, lines) {
  return planWalks(name, {
    ...service.createCluster(),
    walk(world) {
      runScript(world, lines.join("\n"));
      for (let ms = 0; ms < OUTAGE_MS_MAX && world.work < OUTAGE_WORK_MAX; ms += STEP_MS) {
        runScript(world, `run ${STEP_MS}ms`);
      }
      runScript(world, "settle");
    }
  }, 1);
}

// engine/schedulers/deliver_chosen.ts
function deliverChosen(world, { from, to, isChosen }) {
  const messages = [];
  for (const receiver of to.filter((node) => world.isRunning(node))) {
    for (const sender of from) {
      for (const message of world.messagesOn(sender, receiver).values()) {
        if (isChosen(message)) messages.push(message);
      }
    }
  }
  const steps = [];
  for (const message of messages) {
    if (world.isOver) break;
    world.advanceTo(message.dueMs);
    world.deliver(message);
    steps.push(world.step);
  }
  return steps;
}

// engine/schedulers/steered_network.ts
var WAITING_MAX = 100;
var TORN_MAX = 8;
var SteeredNetwork = class extends HoldingNetwork {
  shares = {};
  /** Links, as `from>to` with indexes. */
  #blocked = /* @__PURE__ */ new Set();
  /** Manual timers that have come due. */
  #overdue = [];
  #tornCount = 0;
  /** Handles events in order of time, for up to `forMs`. The clock stops at the last one. */
  run(forMs, isDone = () => false) {
    const { world, world: { queue } } = this;
    const untilMs = world.nowMs + forMs;
    const hasStepsLeft = world.limitSteps();
    while (!world.isOver && (queue.peek()?.atMs ?? Infinity) <= untilMs && !isDone()) {
      if (!hasStepsLeft()) return;
      const event = queue.pop();
      if (!event.isGone && !this.late.has(event)) this.handle(event);
    }
  }
  /** Holds the messages on a one-way link until `unblock`. */
  block(from, to) {
    this.#blocked.add(`${this.#indexOf(from)}>${this.#indexOf(to)}`);
  }
  /** Runs until more than `count` messages have been on a link, late ones aside. Then blocks it. */
  blockAfter(from, to, { count, withinMs }) {
    const inFlight = this.world.messagesOn(this.#indexOf(from), this.#indexOf(to));
    const seen = /* @__PURE__ */ new Set();
    this.run(withinMs, () => {
      for (const message of inFlight.values()) if (!this.late.has(message)) seen.add(message);
      return seen.size > count;
    });
    this.block(from, to);
  }
  /** Opens all links. The waiting messages arrive now, in any order, or late, or never. */
  unblock(fate) {
    this.#blocked.clear();
    for (const event of this.random.shuffle(this.waiting.splice(0))) {
      if (event.isGone || this.world.isOver) continue;
      if (fate === "arrive" || event.kind === "timer") this.handle(event);
      else if (fate === "late") this.holdBack(event);
      else this.world.drop(event);
    }
  }
  /** Makes a message late. If there are more than `lateMax`, one of them is lost. */
  holdBack(message) {
    const evicted = this.keepLate(message);
    if (evicted?.isGone === false && !this.world.isOver) this.world.drop(evicted);
  }
  /** Delivers a share of the late messages to one node, or to all, even over blocked links. */
  deliverLate(node, share = 1) {
    const late = this.takeLate(node === void 0 ? node : this.#indexOf(node), share);
    for (const message of this.random.chance(0.5) ? late : this.random.shuffle(late)) {
      if (!this.canAct(message.node)) this.late.add(message);
      else if (!message.isGone) this.#deliver(message, this.sharesOf(message));
    }
  }
  /** Delivers the chosen messages from a node to a group, and back. Returns whether any came back. */
  exchange(node, group, isChosen) {
    deliverChosen(this.world, { from: [node], to: group, isChosen });
    return deliverChosen(this.world, { from: group, to: [node], isChosen }).length > 0;
  }
  /** Sends a client's command to a node, unless that is paused. */
  command(node, body, id = `c${this.world.step + 1}`) {
    const command = { id, client: "client", body };
    if (this.canAct(node)) this.world.command(this.#indexOf(node), command);
  }
  /** Fires a node's timer, if it is set. Time passes until it is due. */
  fire(node, name) {
    const timer = this.world.states[this.#indexOf(node)].timers.get(name);
    if (timer === void 0 || !this.canAct(node)) return;
    this.world.advanceTo(timer.atMs);
    this.world.fire(timer);
  }
  /** Crashes a node, and starts it again at once. */
  restart(node) {
    const { world } = this;
    const index = this.#indexOf(node);
    if (!world.isOver && world.isRunning(index)) world.crash(index, false);
    if (!world.isOver) world.restart(index);
  }
  /** Ends all faults, as `World.settle` does. Everything that was held back happens now. */
  settle(forMs) {
    this.waiting.push(...this.#overdue.splice(0));
    this.returnAll();
    this.#blocked.clear();
    if (!this.world.isOver) this.world.settle(forMs);
  }
  canAct(node) {
    return !this.world.isOver && !this.world.states[this.#indexOf(node)].isPaused;
  }
  /** Returns whether a timer fires only through `fire` and `settle`. */
  isManual(_timer) {
    return false;
  }
  sharesOf(_message) {
    return this.shares;
  }
  isBlocked({ from, node }) {
    return this.#blocked.size > 0 && this.#blocked.has(`${from}>${node}`);
  }
  /** Decides what happens to a message or a timer that is due. */
  handle(event) {
    const { world, random } = this;
    const isTimer = event.kind === "timer";
    if (isTimer && this.isManual(event)) this.#overdue.push(event);
    else if (this.isBlocked(event) || !this.canAct(event.node)) {
      if (isTimer || this.waiting.length < WAITING_MAX) this.waiting.push(event);
      else world.drop(event);
    } else if (isTimer) this.fire(event.node, event.name);
    else {
      const shares = this.sharesOf(event);
      if (random.chance(shares.lost ?? 0)) world.drop(event);
      else if (random.chance(shares.late ?? 0)) this.holdBack(event);
      else this.#deliver(event, shares);
    }
  }
  #deliver(message, { copied = 0, torn = 0 }) {
    const { world, random } = this;
    world.advanceTo(message.atMs);
    if (random.chance(copied)) this.holdBack(world.duplicate(message));
    if (this.#tornCount >= TORN_MAX || !random.chance(torn)) return world.deliver(message);
    this.#tornCount++;
    world.deliver(message, random.between(0, 3));
    this.restart(message.node);
  }
  #indexOf(node) {
    return typeof node === "number" ? node : this.world.indexOf(node);
  }
};

// engine/service/quorum_network.ts
var HOP_MS = 5;
var CALM_MS_MAX = 1e3;
var QuorumNetwork = class extends SteeredNetwork {
  group;
  /** Held messages are delayed, and the network drops them if there are too many. */
  #mayHold;
  #mayCopy;
  /** How often the nodes that know the least are preferred. */
  #ignorantShare;
  #minorityShare;
  /** All nodes, beginning with the one that has been out of touch for the longest time. */
  #byLastContact;
  constructor(faults, world, random) {
    super(world, random);
    this.#mayHold = faults.includes("delay") && faults.includes("loss");
    this.#mayCopy = this.#mayHold && faults.includes("duplication");
    this.#ignorantShare = random.pick([0.5, 0.9, 1]);
    this.#minorityShare = random.pick([0, 0, 0, 0.5]);
    this.group = this.#byLastContact = random.shuffle(this.nodes);
    const drawShare = (fault, share) => faults.includes(fault) && random.chance(0.25) ? share : 0;
    this.shares = {
      lost: this.#mayHold ? 0 : drawShare("loss", 0.2),
      copied: this.#mayCopy ? drawShare("duplication", 0.2) : 0,
      torn: drawShare("crash", 0.04)
    };
  }
  /** Chooses a new group with these nodes in it: usually a bare majority, sometimes one node less. */
  regroup(...members) {
    const { random, nodes } = this;
    const size = (nodes.length >> 1) + (random.chance(this.#minorityShare) ? 0 : 1);
    this.group = [.../* @__PURE__ */ new Set([...members, ...this.rankNodes()])].slice(0, Math.max(1, size));
  }
  /** Returns all nodes, usually beginning with those that have missed the most. */
  rankNodes() {
    const { random } = this;
    return random.chance(this.#ignorantShare) ? this.#byLastContact : random.shuffle(this.nodes);
  }
  /** Records that these nodes have been in touch, the last one most recently. */
  recordContact(nodes) {
    const newestFirst = new Set([...this.#byLastContact, ...nodes].reverse());
    this.#byLastContact = [...newestFirst].reverse();
  }
  /** Runs without faults until `isDone`. With `keepsCopies`, each message will arrive again later. */
  runCalmly(isDone, keepsCopies) {
    const { shares } = this;
    this.shares = { copied: keepsCopies && this.#mayCopy ? 1 : 0 };
    this.run(CALM_MS_MAX, isDone);
    this.shares = shares;
  }
  hop() {
    const untilMs = this.world.nowMs + HOP_MS;
    this.run(HOP_MS);
    this.world.advanceTo(untilMs);
  }
  /** Lets one more hop reach these nodes, and then holds everything. Returns what it has held. */
  interrupt(receivers) {
    const earlier = new Set(this.late);
    for (const group of [receivers, []]) {
      this.group = group;
      this.hop();
    }
    this.recordContact(receivers);
    return [...this.late.difference(earlier)];
  }
  /** Delivers those of the messages that are still held, and go to one of the receivers. */
  release(messages, receivers) {
    for (const message of messages) {
      if (this.world.isOver || message.isGone || !receivers.includes(message.node)) continue;
      if (this.late.delete(message)) super.handle(message);
    }
  }
  handle(event) {
    const isHeard = this.group.includes(event.from) && this.group.includes(event.node);
    if (event.kind === "timer" || isHeard || !this.#mayHold) super.handle(event);
    else this.holdBack(event);
  }
};

// engine/monitors/assert_options.ts
function assertCallbacks(monitor, options, names) {
  for (const name of names) {
    const value = options?.[name];
    if (typeof value !== "function" || Symbol.toStringTag in value) {
      throw createOptionError(monitor, { name, value, expected: "a synchronous function" });
    }
  }
}
function assertDuration(monitor, name, value) {
  if (Number.isFinite(value) && value >= 0) return;
  throw createOptionError(monitor, { name, value, expected: "a number of milliseconds" });
}
function createOptionError(monitor, { name, value, expected }) {
  const given = typeof value === "function" ? "async or a generator" : canonicalText(value);
  return new TypeError(`The suite cannot use ${monitor}: ${name} is ${given}, not ${expected}`);
}

// engine/monitors/name_awaited_nodes.ts
function nameAwaitedNodes(violation, cluster, awaited) {
  const nodes = [...cluster];
  if (nodes.length === 0 || listNamedNodes(splitViolation(violation, nodes)).length > 0) {
    return violation;
  }
  const named = awaited ? [awaited] : nodes;
  return {
    ...violation,
    message: `${violation.message} The check was waiting for ${nameAnyOf(named)}.`,
    ...violation.nodes && { nodes: named }
  };
}

// engine/monitors/all_done.ts
function allDoneWithin(log, withinMs, condition = "there were no faults") {
  assertCallbacks("allDoneWithin", log, ["observe", "findOpenTask"]);
  assertDuration("allDoneWithin", "withinMs", withinMs);
  return new AllDoneWithin(log, withinMs, condition);
}
var AllDoneWithin = class {
  constructor(log, withinMs, condition) {
    this.log = log;
    this.withinMs = withinMs;
    this.condition = condition;
  }
  log;
  withinMs;
  condition;
  cluster = /* @__PURE__ */ new Set();
  countdowns = [];
  /** The earliest deadline of the countdowns. */
  deadlineMs = Infinity;
  calm = CalmPeriod.NONE;
  hasNewCommand = false;
  hasHadTask = false;
  hasMetDeadline = false;
  observe(moment, observation) {
    const { timeMs } = moment;
    const { kind } = observation;
    const isNewCalm = moment.calm.startStep !== this.calm.startStep;
    const interrupts = kind === "command" || kind === "crash" || isNewCalm;
    while (timeMs > this.deadlineMs || interrupts && timeMs === this.deadlineMs) {
      const violation = this.endCountdown();
      if (violation !== void 0) return violation;
    }
    if (kind === "settle") this.settle(moment, isNewCalm);
    else if (kind === "start") this.cluster.add(moment.node);
    else if (kind === "command") this.hasNewCommand = true;
    else if (kind === "crash") this.setCountdowns([]);
    this.log.observe(moment, observation);
    this.hasHadTask ||= this.log.hasTask?.() ?? this.log.findOpenTask() !== void 0;
  }
  finish() {
    while (this.deadlineMs <= this.calm.endMs) {
      const violation = this.endCountdown();
      if (violation !== void 0) return violation;
    }
  }
  hasJudged() {
    return this.hasHadTask && this.hasMetDeadline;
  }
  describeProgress() {
    const { withinMs, log } = this;
    return {
      recoveryMs: withinMs,
      commandMs: withinMs,
      createClients: log.createClients?.bind(log)
    };
  }
  settle({ step, timeMs, calm }, isNewCalm) {
    this.calm = calm;
    if (!isNewCalm && !this.hasNewCommand) return;
    this.hasNewCommand = false;
    const extraMs = this.log.countExtraMs?.() ?? 0;
    assertDuration("allDoneWithin", "the result of countExtraMs", extraMs);
    const running = isNewCalm ? [] : this.countdowns;
    for (const countdown of running) countdown.extraMs = Math.max(countdown.extraMs, extraMs);
    this.setCountdowns([...running, { step, fromMs: timeMs, extraMs }]);
  }
  /** Ends the countdown with the earliest deadline, and reports a task that has missed it. */
  endCountdown() {
    const { countdowns, deadlineMs } = this;
    const ended = countdowns.find((countdown) => this.findDeadlineMs(countdown) === deadlineMs);
    this.setCountdowns(countdowns.filter((countdown) => countdown !== ended));
    if (this.calm.endMs < deadlineMs) return;
    const openTask = this.log.findOpenTask();
    if (openTask === void 0 || openTask.step > ended.step) {
      this.hasMetDeadline = true;
      return;
    }
    const violation = {
      message: `${openTask.words}, although ${this.condition} for ${this.withinMs + ended.extraMs} ms after step ${ended.step}.`,
      steps: [openTask.step, ended.step],
      ...readDetails(openTask)
    };
    return nameAwaitedNodes(violation, this.cluster, openTask.node);
  }
  setCountdowns(countdowns) {
    this.countdowns = countdowns;
    this.deadlineMs = Math.min(...countdowns.map((countdown) => this.findDeadlineMs(countdown)));
  }
  findDeadlineMs({ fromMs, extraMs }) {
    return fromMs + this.withinMs + extraMs;
  }
};
function readDetails({ nodes, label, node, step, awaited, harmStep }) {
  const idleNodes = node === void 0 ? [] : [node];
  return {
    ...nodes && { nodes },
    ...label !== void 0 && { label },
    idleNodes,
    ...harmStep !== void 0 && { harmStep, otherSteps: [harmStep] },
    ...awaited && { awaited: { nodes: idleNodes, sinceStep: step, ...awaited } }
  };
}

// engine/monitors/answered.ts
var OpenCommands = class {
  /** @param excusedNodes nodes that owe no answers, since they may be down for good. */
  constructor(excusedNodes = []) {
    this.excusedNodes = excusedNodes;
  }
  excusedNodes;
  open = /* @__PURE__ */ new Map();
  observe({ node, step }, observation) {
    if (observation.kind === "command" && !this.excusedNodes.includes(node)) {
      const { id, body } = observation.command;
      this.open.set(id, { id, body, node, step });
    } else if (observation.kind === "reply") this.open.delete(observation.id);
    else if (observation.kind === "crash") {
      for (const command of this.open.values()) {
        if (command.node === node) this.open.delete(command.id);
      }
    }
  }
  findOpenTask() {
    const [oldest] = this.open.values();
    if (oldest === void 0) return void 0;
    const { node, step } = oldest;
    return { step, node, nodes: [node], ...this.describe(oldest) };
  }
  /** Says what is missing. Override it to use the words of your task. */
  describe({ id, node, step }) {
    return {
      words: `${node} never answered ${id} (step ${step})`,
      label: "command never answered",
      awaited: { what: `answer ${id}`, name: "reply", target: id }
    };
  }
};
function answeredOnce() {
  return new AnsweredOnce();
}
var AnsweredOnce = class {
  answers = /* @__PURE__ */ new Map();
  hasSeenAnswer = false;
  observe({ node, step }, observation) {
    if (observation.kind === "crash") {
      for (const [id2, answer] of this.answers) if (answer.node === node) this.answers.delete(id2);
    }
    if (observation.kind !== "reply") return;
    const { id } = observation;
    const first = this.answers.get(id);
    this.hasSeenAnswer = true;
    this.answers.set(id, { node, step });
    if (first === void 0) return;
    return {
      message: first.node === node ? `${node} answered ${id} twice: at step ${first.step} and at step ${step}.` : `${node} answered ${id} at step ${step}, after ${first.node} had at step ${first.step}.`,
      steps: [.../* @__PURE__ */ new Set([first.step, step])],
      nodes: [.../* @__PURE__ */ new Set([first.node, node])]
    };
  }
  hasJudged() {
    return this.hasSeenAnswer;
  }
};

// engine/linearizability/client_operations.ts
function describeOperation(operation) {
  return `${operation.node} ${operation.label} (${describeOperationSteps(operation)})`;
}
function describeOperationSteps(operation) {
  const { calledStep, answeredStep, retryStep } = operation;
  const retryText = retryStep === void 0 ? "" : `, sent again at step ${retryStep}`;
  if (answeredStep === void 0) return `asked at step ${calledStep}${retryText}, no answer`;
  return answeredStep === calledStep ? `step ${calledStep}${retryText}` : `steps ${calledStep} to ${answeredStep}${retryText}`;
}
function listOperationSteps(operations) {
  const steps = operations.flatMap(
    ({ calledStep, retryStep, answeredStep }) => [calledStep, retryStep, answeredStep].filter((step) => step !== void 0)
  );
  return [...new Set(steps)].sort((one, other) => one - other);
}

// engine/monitors/report_unreadable.ts
function reportUnreadable({ node, step }, { callback, value, expected }) {
  return {
    message: `The check cannot read what happened at ${node} at step ${step}: its ${callback} returned ${formatValue(canonicalText(value))}, but must return ${expected}.`,
    steps: [step],
    nodes: [node]
  };
}

// engine/monitors/linearizable.ts
function linearizable(options) {
  assertCallbacks("linearizable", options, ["readCommand", "readAnswer"]);
  const { model } = options;
  if (typeof model?.apply !== "function" || typeof model.allows !== "function") {
    throw new TypeError(
      "The suite cannot use linearizable: model is not a model, such as registerModel() returns"
    );
  }
  return new Linearizable(options);
}
var CONTEXT_SHOWN_MAX = 3;
var OPERATIONS_SHOWN_MAX = 20;
var Linearizable = class {
  constructor(options) {
    this.options = options;
  }
  options;
  observedKinds = selectKinds("command", "reply");
  calls = /* @__PURE__ */ new Map();
  /** Logical time: the number of events so far. Only their order matters. */
  logicalTime = 0;
  observe({ node, step }, observation) {
    if (observation.kind === "command") this.recordCall(observation.command, node, step);
    if (observation.kind !== "reply") return;
    const unreadable = this.recordAnswer(observation.id, observation.result, { node, step });
    return unreadable ?? (step === 0 ? this.finish() : void 0);
  }
  finish() {
    const operations = [...this.calls].map(([id, call]) => ({
      id,
      client: call.client,
      input: call.input,
      output: call.output,
      calledAt: call.calledAt,
      returnedAt: call.returnedAt
    }));
    const result = checkLinearizability(this.options.model, operations);
    if (result.verdict === "unknown") {
      throw new UndecidedError(
        `The checker gave up on a run with ${operations.length} operations: too many of them were open at once, and it found no order that explains their answers.`
      );
    }
    return result.verdict === "illegal" ? this.explain(result.operations, result.context, operations) : void 0;
  }
  hasJudged() {
    return this.calls.values().some(
      ({ input, returnedAt }) => returnedAt !== Infinity && this.hasWrongAnswers(input)
    );
  }
  /** Returns false for an operation whose answer the model ignores, such as a write. */
  hasWrongAnswers(input) {
    const { model } = this.options;
    try {
      return !model.allows(model.initial, input, /* @__PURE__ */ Symbol("no answer"));
    } catch {
      return true;
    }
  }
  explain(conflicting, context, history) {
    const hasOnlyReads = context.length === 0 && conflicting.every(({ input }) => this.options.model.isRead(input));
    const writes = new Set(this.findWritesOfReads(conflicting, hasOnlyReads ? history : context));
    for (const write of context.toReversed()) {
      if (writes.size < CONTEXT_SHOWN_MAX) writes.add(write);
    }
    const shown = [...conflicting, ...writes].sort((one, other) => one.calledAt - other.calledAt);
    const skipped = shown.splice(
      OPERATIONS_SHOWN_MAX / 2,
      Math.max(0, shown.length - OPERATIONS_SHOWN_MAX)
    );
    const texts = shown.map((each) => this.describe(each));
    if (skipped.length > 0) texts.splice(OPERATIONS_SHOWN_MAX / 2, 0, `${skipped.length} more`);
    const culpritAt = Math.max(...conflicting.map(({ returnedAt }) => returnedAt).filter(isFinite));
    const operations = shown.map((each) => ({
      ...this.toClientOperation(each),
      ...each.returnedAt === culpritAt && { isCulprit: true }
    }));
    const hiddenCount = context.length - writes.size;
    return {
      message: `No order of the operations explains these answers: ${texts.join("; ")}.` + (hiddenCount > 0 ? ` Other writes that are not listed: ${hiddenCount}.` : ""),
      steps: listOperationSteps(operations),
      nodes: operations.map(({ node }) => node),
      operations
    };
  }
  /** Returns for each read the last of the candidates that writes the value that it returned. */
  findWritesOfReads(conflicting, candidates) {
    const { model } = this.options;
    return conflicting.flatMap((read) => {
      const isReadFrom = (state) => model.allows(state, read.input, read.output);
      if (!model.isRead(read.input) || isReadFrom(model.initial)) return [];
      return candidates.findLast(
        ({ input, calledAt }) => calledAt < read.returnedAt && isReadFrom(model.apply(model.initial, input))
      ) ?? [];
    });
  }
  recordCall(command, node, step) {
    const known = this.calls.get(command.id);
    if (known !== void 0) {
      known.retryStep = step;
      return;
    }
    const input = this.options.readCommand(command);
    if (input === void 0) return;
    this.calls.set(command.id, {
      node,
      client: command.client,
      input,
      calledAt: this.logicalTime++,
      calledStep: step,
      retryStep: -1,
      returnedAt: Infinity,
      returnedStep: -1
    });
  }
  /** Returns a violation if `readAnswer` returns something that is not an answer. */
  recordAnswer(id, result, { node, step }) {
    const call = this.calls.get(id);
    if (call === void 0) return;
    const answer = this.options.readAnswer(result, call.input);
    if (answer === void 0 || answer === null) return;
    if (answer.kind !== "done" && answer.kind !== "refused") {
      const expected = '{kind: "done", output}, {kind: "refused"} or undefined';
      return reportUnreadable({ node, step }, { callback: "readAnswer", value: answer, expected });
    }
    if (call.returnedAt !== Infinity) {
      if (answer.kind === "done") this.recordFurtherAnswer(id, answer.output, { node, step });
    } else if (answer.kind === "done") {
      call.node = node;
      call.output = answer.output;
      call.returnedAt = this.logicalTime++;
      call.returnedStep = step;
    } else if (call.retryStep < 0) {
      this.calls.delete(id);
    }
  }
  /** Records another value that a read has returned, as a read of its own. */
  recordFurtherAnswer(id, output, { node, step }) {
    const call = this.calls.get(id);
    if (!this.options.model.isRead(call.input)) return;
    const text = canonicalText(output);
    const furtherId = `${id}
${text}`;
    if (text === canonicalText(call.output) || this.calls.has(furtherId)) return;
    const returnedAt = this.logicalTime++;
    this.calls.set(furtherId, { ...call, node, output, returnedAt, returnedStep: step });
  }
  toClientOperation({ id, input, output }) {
    const { node, calledStep, retryStep, returnedStep } = this.calls.get(id);
    const answerText = returnedStep < 0 ? "" : `: ${formatData2(output)}`;
    return {
      node,
      label: this.options.describe?.(input, output) ?? formatData2(input) + answerText,
      calledStep,
      ...returnedStep >= 0 && { answeredStep: returnedStep },
      ...retryStep >= 0 && { retryStep }
    };
  }
  describe(operation) {
    const shown = this.toClientOperation(operation);
    if (this.options.describe !== void 0) return describeOperation(shown);
    const { client, input, output } = operation;
    const asker = client === SCRIPT_CLIENT ? "a client" : client;
    const asked = `${asker} asked ${formatData2(input)} at step ${shown.calledStep}`;
    return shown.answeredStep === void 0 ? `${asked} and got no answer from ${shown.node}` : `${asked} and got ${formatData2(output)} from ${shown.node} at step ${shown.answeredStep}`;
  }
};
function formatData2(data) {
  return formatValue(canonicalText(data));
}

// engine/schedulers/send_last.ts
function sendLast(...commands) {
  return { next: () => void 0, afterRecovery: () => commands };
}

// engine/service/agreement.ts
var Agreement = class {
  /** @param onDue gets the recent updates each time that the copies must agree. */
  constructor(description, onDue) {
    this.description = description;
    this.onDue = onDue;
  }
  description;
  onDue;
  /** The updates since the copies last had to agree. */
  recent = [];
  /** True from the time at which they must agree until the next update or crash. */
  isDue = false;
  /** The nodes that have crashed since an agreement. They may still have to learn it again. */
  forgetfulNodes = /* @__PURE__ */ new Set();
  #hasAgreedOnUpdates = false;
  #lastChangeMs = 0;
  #calm = CalmPeriod.NONE;
  observe({ node, step, timeMs, calm }, observation) {
    const { kind } = observation;
    if (kind === "command" || kind === "crash" || kind === "settle") this.catchUp();
    if (kind === "settle") this.#calm = calm;
    else if (kind === "reply") {
      const update = this.recent.findLast(({ id }) => id === observation.id);
      if (update !== void 0) update.answeredStep ??= step;
    } else if (kind === "crash") {
      if (this.#hasAgreedOnUpdates) this.forgetfulNodes.add(node);
      this.#recordChange(timeMs);
    } else if (kind === "command") {
      const { id } = observation.command;
      const body = observation.command.body;
      if (isRead(this.description, body.op)) return;
      const bit = 1n << BigInt(this.recent.length);
      this.recent.push({ id, body, node, step, bit, after: this.isInOrder(node) ? bit - 1n : 0n });
      this.#recordChange(timeMs);
    }
  }
  /** Accounts for the last `settle`. Call it only between two actions, when that is over. */
  catchUp() {
    if (this.isDue || this.#calm.countMs(this.#lastChangeMs) < this.description.answersWithinMs) {
      return;
    }
    this.isDue = true;
    this.#hasAgreedOnUpdates ||= this.recent.length > 0;
    this.forgetfulNodes.clear();
    this.onDue?.(this.recent);
    this.recent = [];
  }
  /** Returns whether an update at this node would have to come after all recent ones. */
  isInOrder(node) {
    return this.recent.every((update) => update.node === node && "answeredStep" in update);
  }
  #recordChange(timeMs) {
    this.isDue = false;
    this.#lastChangeMs = timeMs;
  }
};

// engine/service/explore_orders.ts
var POSSIBILITIES_MAX = 1e5;
function exploreOrders(copy, starts, updates) {
  const keyOf = ({ state, applied }) => `${state.key} ${applied}`;
  const found = new Map(starts.map((start) => [keyOf(start), start]));
  for (const { state, applied } of found.values()) {
    for (const { body, bit, after } of updates) {
      if ((applied & bit) !== 0n || (applied & after) !== after) continue;
      const next = { state: copy.apply(state, body), applied: applied | bit };
      found.set(keyOf(next), next);
    }
    if (found.size > POSSIBILITIES_MAX) {
      throw new UndecidedError("The checker gave up: too many updates could come in any order.");
    }
  }
  return [...found.values()];
}

// engine/service/report_answers.ts
var SHOWN_MAX = 4;
function describeAnswer({ node, body, text, answeredStep }) {
  return `${node} answered ${formatBody(body)} with ${formatValue(text)} at step ${answeredStep}`;
}
function listAnswers(copy, states, body) {
  const texts = [...new Set(states.map((state) => copy.run(state, body).answerText))];
  const shown = texts.slice(0, SHOWN_MAX).map(formatValue).join(" or ");
  return texts.length > SHOWN_MAX ? `${shown} or the like` : shown;
}
function listUpdates(updates) {
  const names = updates.slice(-SHOWN_MAX).map(
    ({ body, step }) => `${formatBody(body)} at step ${step}`
  );
  return joinNames(updates.length > SHOWN_MAX ? ["earlier updates", ...names] : names);
}
function reportAnswers(message, updates, calls) {
  const shown = updates.slice(-SHOWN_MAX);
  const steps = [
    ...shown.map(({ step }) => step),
    ...calls.map(({ answeredStep }) => answeredStep)
  ];
  const nodes = [...shown, ...calls].map(({ node }) => node);
  return { message, steps: [...new Set(steps)], nodes: [...new Set(nodes)] };
}

// engine/service/copies_agree.ts
var CopiesAgree = class {
  #copy;
  #agreement;
  /** The commands since the copies have had to agree. A later update or a crash excuses them. */
  #openCalls = /* @__PURE__ */ new Map();
  #answeredCalls = [];
  /** The states that the copies may have agreed on. */
  #states;
  #updates = [];
  /** True after an update that may have missed the agreed ones. Only an author's script has one. */
  #isStateUnknown = false;
  #hasJudged = false;
  constructor(description) {
    this.#copy = new SingleCopy(description);
    this.#states = [this.#copy.initial];
    this.#agreement = new Agreement(description, (updates) => this.#agreeOn(updates));
  }
  observe(moment, observation) {
    const { node, step } = moment;
    const agreement = this.#agreement;
    if (observation.kind === "command") agreement.catchUp();
    const wasDue = agreement.isDue;
    agreement.observe(moment, observation);
    if (observation.kind === "crash") this.#openCalls.clear();
    if (observation.kind === "command") {
      const { id, body } = observation.command;
      const isUpdate = !this.#copy.isRead(body);
      if (isUpdate) this.#openCalls.clear();
      if (wasDue) this.#openCalls.set(id, { body, node, step });
      this.#isStateUnknown ||= isUpdate && agreement.forgetfulNodes.has(node);
    }
    if (observation.kind !== "reply" || this.#isStateUnknown) return;
    const call = this.#openCalls.get(observation.id);
    const text = encodeAnswer(observation.result);
    return call && this.#judge({ ...call, node, answeredStep: step, text });
  }
  hasJudged() {
    return this.#hasJudged;
  }
  describeProgress() {
    return { recoveryMs: this.#agreement.description.answersWithinMs };
  }
  #agreeOn(updates) {
    this.#openCalls.clear();
    if (updates.length === 0) return;
    const confirmed = updates.filter(({ answeredStep }) => answeredStep !== void 0).reduce((sum, { bit }) => sum | bit, 0n);
    const starts = this.#states.map((state) => ({ state, applied: 0n }));
    const possibilities = exploreOrders(this.#copy, starts, updates).filter(({ applied }) => (applied & confirmed) === confirmed);
    this.#states = [...new Set(possibilities.map(({ state }) => state))];
    this.#updates = [...this.#updates, ...updates];
    this.#answeredCalls = [];
  }
  #judge(call) {
    const fitting = this.#states.filter((state) => this.#copy.allows(state, call.body, call.text));
    this.#hasJudged ||= this.#updates.length > 0;
    if (fitting.length === 0) return this.#explain(call);
    this.#states = fitting;
    this.#answeredCalls.push(call);
  }
  #explain(call) {
    const { answersWithinMs } = this.#agreement.description;
    const time = `although there had been no fault and no update for ${answersWithinMs} ms`;
    const asked = formatBody(call.body);
    const other = this.#answeredCalls.find(({ body }) => formatBody(body) === asked);
    if (other !== void 0) {
      const message2 = `${describeAnswer(other)}, but ${describeAnswer(call)}, ${time}.`;
      return reportAnswers(message2, [], [other, call]);
    }
    const updates = this.#updates;
    const cause = updates.length === 0 ? "Without updates" : `After ${listUpdates(updates)}`;
    const message = `${describeAnswer(call)}, ${time}. ${cause}, the answer is ${listAnswers(this.#copy, this.#states, call.body)}.`;
    return reportAnswers(message, updates, [call]);
  }
};

// engine/service/possible_answers.ts
var UPDATES_MAX2 = 6;
var PossibleAnswers = class {
  #copy;
  #calls = /* @__PURE__ */ new Map();
  #updates = [];
  #possibilities;
  /** Number of the updates that `#possibilities` account for. */
  #exploredCount = 0;
  #hasJudged = false;
  constructor(description) {
    this.#copy = new SingleCopy(description);
    this.#possibilities = [{ state: this.#copy.initial, applied: 0n }];
  }
  observe({ node, step }, observation) {
    if (this.#updates.length > UPDATES_MAX2) return;
    if (observation.kind === "command") {
      const body2 = observation.command.body;
      const bit2 = this.#copy.isRead(body2) ? 0n : 1n << BigInt(this.#updates.length);
      const call2 = { body: body2, node, step, bit: bit2, after: 0n };
      this.#calls.set(observation.command.id, call2);
      if (bit2 !== 0n) this.#updates.push(call2);
    }
    const call = observation.kind === "reply" ? this.#calls.get(observation.id) : void 0;
    if (observation.kind !== "reply" || call === void 0) return;
    const { body, bit } = call;
    const text = encodeAnswer(observation.result);
    const states = this.#explore().filter(({ applied }) => (applied & bit) === 0n).map(({ state }) => state);
    this.#hasJudged = true;
    if (states.some((state) => this.#copy.allows(state, body, text))) return;
    const answered = { ...call, node, answeredStep: step, text };
    const message = `${describeAnswer(answered)}. Even a copy that has missed updates would answer ${listAnswers(this.#copy, states, body)}.`;
    return reportAnswers(message, [], [answered]);
  }
  hasJudged() {
    return this.#hasJudged;
  }
  #explore() {
    if (this.#exploredCount < this.#updates.length) {
      this.#possibilities = exploreOrders(this.#copy, this.#possibilities, this.#updates);
      this.#exploredCount = this.#updates.length;
    }
    return this.#possibilities;
  }
};

// engine/world/assert_methods.ts
function assertMethods(object, className, names) {
  const missing = names.find((name) => typeof object[name] !== "function");
  if (missing === void 0) return object;
  throw new TypeError(`${className} has no method ${missing}: write one`);
}

// engine/service/service.ts
var COMMAND_COUNT_MAX = 400;
var BACKLOG_MAX = 12;
var DELAY_MS_MAX = 30;
var Service = class {
  constructor(description) {
    this.description = description;
    this.world = deriveWorld(description);
  }
  description;
  world;
  #revealingUpdates;
  /** @param nodes their ids, or their number. */
  createCluster(nodes = this.world.nodes.usual) {
    const name = this.description.node;
    return {
      nodes: typeof nodes === "number" ? Array.from({ length: nodes }, (_, index) => `n${index + 1}`) : nodes,
      stepsMax: 200,
      spawn(context, program) {
        const node = new program[name](context);
        return assertMethods(node, name, ["onCommand", "onMessage"]);
      }
    };
  }
  /** Lists the updates whose answers depend on the state. */
  listRevealingUpdates() {
    return this.#revealingUpdates ??= [...sampleOutcomes(this.description, 8)].filter(
      ([op, outcomes]) => !isRead(this.description, op) && new Set(outcomes.map(({ answerText }) => answerText)).size > 1
    ).map(([op]) => op);
  }
};
function deriveWorld(description) {
  const { nodes, commands, promise, worksWith, answersWithinMs: ms } = description;
  const faults = new Set(description.faults);
  if (faults.has("torn crash") || faults.has("power failure")) faults.add("crash");
  if (faults.has("crash")) faults.add("torn crash");
  const fields = Object.entries(commands).flatMap(
    ([op, byName]) => Object.entries(byName).map(([name, field]) => ({ op, name, field, text: canonicalText(field) }))
  );
  const values = fields.map(({ op, name, field, text }) => {
    const isAmbiguous = fields.some((other) => other.name === name && other.text !== text);
    const what = isAmbiguous ? `\`${name}\` of \`${op}\`` : `\`${name}\``;
    return [what, declareField(what, field)];
  });
  const delivered = {
    what: "without faults, messages arrive in any order, within",
    ms: DELAY_MS_MAX
  };
  const answered = { what: "after the faults, a command is answered within", ms };
  const agreed = { what: "after the faults and the last update, all nodes agree within", ms };
  return {
    nodes: { ...nodes, usual: Math.max(nodes.min, Math.min(3, nodes.max)) },
    faults: [...faults],
    lostNodes: worksWith && { "a majority": "fewer than half", "one node": "all but one" }[worksWith],
    commands: { what: "commands", countMax: COMMAND_COUNT_MAX, backlogMax: BACKLOG_MAX },
    values: Object.fromEntries(values),
    deadlines: promise === "one copy" ? { delivered, answered } : { delivered, answered, agreed }
  };
}

// engine/service/update_gates.ts
function createUpdateGate(description, random) {
  return description.promise === "one copy" ? new OneCopyGate(description) : new AgreementGate(description, random.chance(ONE_WRITER_SHARE));
}
var POSSIBILITIES_MAX2 = 32;
var UNCLEAR_UPDATES_MAX = 3;
var OneCopyGate = class {
  #copy;
  #open = /* @__PURE__ */ new Map();
  /** Undefined once they have stayed too many without an open update, as the orders of a log do. */
  #possibilities;
  #unclearCount = 0;
  #nextBit = 1n;
  constructor(description) {
    this.#copy = new SingleCopy(description);
    this.#possibilities = [{ state: this.#copy.initial, applied: 0n }];
  }
  observe({ node }, observation) {
    if (observation.kind === "command") {
      const body = observation.command.body;
      if (!this.#copy.isRead(body)) this.#begin(observation.command.id, node, body);
    } else if (observation.kind === "reply") {
      const bit = this.#open.get(observation.id)?.bit;
      if (bit === void 0) return;
      this.#open.delete(observation.id);
      this.#possibilities = this.#possibilities?.filter(({ applied }) => (applied & bit) !== 0n);
    } else if (observation.kind === "crash") {
      for (const update of this.#open.values()) if (update.node === node) update.isLost = true;
    }
  }
  admit(nodes) {
    if (this.#hasRoom()) return nodes;
    const isIdle = this.#open.values().every(({ isLost }) => isLost);
    return isIdle && this.#unclearCount < UNCLEAR_UPDATES_MAX ? nodes : [];
  }
  #hasRoom() {
    return (this.#possibilities?.length ?? Infinity) <= POSSIBILITIES_MAX2;
  }
  #begin(id, node, body) {
    if (!this.#hasRoom()) {
      this.#possibilities = void 0;
      if (this.#open.size > 0) this.#unclearCount++;
    }
    this.#open.set(id, { body, node, bit: this.#nextBit, after: 0n });
    this.#nextBit <<= 1n;
    this.#possibilities &&= exploreOrders(this.#copy, this.#possibilities, [
      ...this.#open.values()
    ]);
  }
};
var UNORDERED_UPDATES_MAX = 6;
var ONE_WRITER_SHARE = 0.35;
var AgreementGate = class {
  constructor(description, hasOneWriter) {
    this.hasOneWriter = hasOneWriter;
    this.#agreement = new Agreement(description);
  }
  hasOneWriter;
  #agreement;
  observe(moment, observation) {
    this.#agreement.observe(moment, observation);
  }
  admit(nodes) {
    const agreement = this.#agreement;
    agreement.catchUp();
    const hasRoom = !this.hasOneWriter && agreement.recent.length < UNORDERED_UPDATES_MAX;
    return nodes.filter(
      (node) => !agreement.forgetfulNodes.has(node) && (hasRoom || agreement.isInOrder(node))
    );
  }
};

// engine/service/service_clients.ts
var WEIGHTS = [1, 2, 2, 5];
var REVEALING_COUNT = 4;
var ServiceClients = class {
  #service;
  #options;
  #draws;
  #gate;
  #commands = new OpenCommands();
  /** Each name as often as its weight says. */
  #ops;
  #sentCount = 0;
  constructor(service, options) {
    const { description } = service;
    const { random, values } = options;
    this.#service = service;
    this.#options = options;
    this.#draws = new CommandDraws(description, random, values);
    this.#gate = createUpdateGate(description, random);
    this.#ops = Object.keys(description.commands).flatMap((op) => Array(random.pick(WEIGHTS)).fill(op));
  }
  /** Tells the clients of commands that a script has sent. */
  remember(bodies) {
    for (const body of bodies) this.#draws.remember(body);
    return this;
  }
  next() {
    const { random, nodes } = this.#options;
    const op = random.pick(this.#ops);
    if (this.#draws.reads.includes(op)) return this.#address(op, nodes);
    return this.nextUpdate() ?? (random.chance(0.5) ? this.nextRead() : void 0);
  }
  /** Returns undefined while too many updates could come in any order. */
  nextUpdate() {
    const { random, nodes } = this.#options;
    const admitted = this.#gate.admit(nodes);
    if (admitted.length === 0) return void 0;
    const ops = this.#ops.filter((op) => this.#draws.updates.includes(op));
    return this.#address(random.pick(ops), admitted);
  }
  /** Returns a command that shows the state. Without reads, it is an update such as "dequeue". */
  nextRead() {
    const { random, nodes } = this.#options;
    const { reads } = this.#draws;
    if (reads.length > 0) return this.#address(random.pick(reads), nodes);
    const revealing = this.#service.listRevealingUpdates();
    const isAdmitted = revealing.length > 0 && this.#gate.admit(nodes).length > 0;
    return isAdmitted ? this.#address(random.pick(revealing), nodes) : void 0;
  }
  observe(moment, observation) {
    if (observation.kind === "command") this.#sentCount++;
    this.#commands.observe(moment, observation);
    this.#gate.observe(moment, observation);
  }
  countOpen() {
    return this.#commands.open.size;
  }
  isOpen(id) {
    return this.#commands.open.has(id);
  }
  afterRecovery() {
    const { random, nodes } = this.#options;
    const draws = this.#draws;
    const updates = this.#listFinalUpdates().map((op) => ({ node: random.pick(nodes), body: draws.draw(op) }));
    const drawn = draws.reads.flatMap((op) => nodes.map(() => draws.draw(op)));
    const bodies = new Map(drawn.map((body) => [formatBody(body), body]));
    const reads = random.shuffle([...bodies.values()]).flatMap((body) => random.shuffle(nodes).map((node) => ({ node, body })));
    return [...updates, ...reads].slice(0, BACKLOG_MAX);
  }
  #address(op, nodes) {
    if (this.#sentCount >= COMMAND_COUNT_MAX - BACKLOG_MAX) return void 0;
    const { random, pickNode = (among) => random.pick(among) } = this.#options;
    return { node: pickNode(nodes), body: this.#draws.draw(op) };
  }
  /** Copies could not be compared after another update. */
  #listFinalUpdates() {
    if (this.#service.description.promise === "copies agree") return [];
    const { random } = this.#options;
    const revealing = this.#service.listRevealingUpdates();
    if (revealing.length === 0) return [random.pick(this.#draws.updates)];
    return Array.from({ length: REVEALING_COUNT }, () => random.pick(revealing));
  }
};

// engine/service/service_checks.ts
var SERVICE_HINTS = {
  "one-copy": [
    { when: ["crash"], text: "A node crashed. What did it know before, and what had it saved?" },
    { when: ["duplicate"], text: "A message arrived twice. Did it take effect twice?" },
    "Compare the wrong answer with the task. Did its node miss an update, or apply one wrongly or twice?"
  ],
  "agree": [
    { when: ["crash"], text: "What had the node saved, and does it pass that on after a restart?" },
    { when: ["loss"], text: "A message was lost. How does its receiver ever learn of the update?" },
    "Compare the answers exactly. Does every update reach every node, with the same result in any order?"
  ],
  "possible-answers": [
    { when: ["duplicate"], text: "A message arrived twice. Did it take effect twice?" },
    "Follow the node's state step by step. Where does it differ from what its updates give?"
  ],
  "one-answer": "Does the node forget a command once it has answered?",
  "answered": [
    { when: ["loss"], text: "A message was lost. Who sends it again, and how soon?" },
    "What is the node waiting for, and who should have sent it?"
  ]
};
function createChecks(service, plans, furtherChecks = []) {
  const { answersWithinMs, checks: ownChecks = [] } = service.description;
  const checks = [
    ...listSafetyChecks(service),
    { name: "one-answer", promise: "No command is answered twice.", monitor: answeredOnce },
    {
      name: "answered",
      promise: "After the faults, every command is answered in time.",
      monitor(_, cluster) {
        const condition = cluster.stoppedNodes?.length ? "enough nodes had no faults" : void 0;
        return allDoneWithin(new ServiceCommands(service, cluster), answersWithinMs, condition);
      }
    },
    ...ownChecks,
    ...furtherChecks
  ];
  return checks.map((check2) => ({ ...check2, plans: [...plans, ...check2.plans ?? []] }));
}
function listSafetyChecks(service) {
  const { description } = service;
  if (description.promise === "one copy") {
    const promise = "A single copy could have given all the answers.";
    return [{ name: "one-copy", promise, monitor: () => watchOneCopy(service) }];
  }
  return [{
    name: "agree",
    promise: "After the faults, all nodes soon answer like one copy with all confirmed updates.",
    monitor: () => new CopiesAgree(description)
  }, {
    name: "possible-answers",
    promise: "Even an outdated answer fits some of the updates so far.",
    monitor: () => new PossibleAnswers(description)
  }];
}
function watchOneCopy({ description }) {
  return linearizable({
    model: new SingleCopy(description),
    readCommand: ({ body }) => body,
    readAnswer: (result) => ({ kind: "done", output: encodeAnswer(result) }),
    describe: (body, text) => text === void 0 ? `got ${formatBody(body)}` : `answered ${formatBody(body)} with ${formatValue(text)}`
  });
}
var ServiceCommands = class extends OpenCommands {
  createClients;
  constructor(service, { stoppedNodes = [] }) {
    super(stoppedNodes);
    this.createClients = ({ random, nodes, bodies }) => {
      const clients = new ServiceClients(service, { random, nodes }).remember(bodies);
      return sendLast(...clients.afterRecovery());
    };
  }
  describe(command) {
    const { node, body, step } = command;
    const words = `${node} never answered ${formatBody(body)} from step ${step}`;
    return { ...super.describe(command), words };
  }
};

// engine/service/find_description_problems.ts
var FAULTS = [...FAULTS_EXCEPT_CLOCKS, "clock drift", "clock jump"];
var DEADLINE_MS_MIN = 500;
var DEADLINE_MS_MAX = 1e4;
var NAME2 = /^[a-z][a-zA-Z0-9]*$/;
function findDescriptionProblems(description) {
  return [...checkCluster(description), ...checkPromise(description), ...checkModel(description)];
}
function* checkCluster({ node, nodes, faults }) {
  if (!/^[A-Z]\w*$/.test(node ?? "")) yield `node is ${node}: name a class, such as "Counter"`;
  if (!isInRange(nodes?.min, 1, NODES_MAX) || !isInRange(nodes.max, nodes.min, NODES_MAX)) {
    yield `nodes needs a min and a max from 1 to ${NODES_MAX}`;
  }
  if (!Array.isArray(faults)) yield "faults needs a list, which may be empty";
  else {
    for (const fault of faults.filter((each) => !FAULTS.includes(each))) {
      yield `there is no fault "${fault}": choose from ${FAULTS.join(", ")}`;
    }
  }
}
function* checkPromise(description) {
  const { promise, answersWithinMs, worksWith, nodes, reads = {} } = description;
  if (promise !== "one copy" && promise !== "copies agree") {
    yield 'promise must be "one copy" or "copies agree"';
  }
  if (promise === "copies agree" && Object.keys(reads).length === 0) {
    yield "copies can only be compared by reading them: add a command to reads";
  }
  if (!isInRange(answersWithinMs, DEADLINE_MS_MIN, DEADLINE_MS_MAX)) {
    yield `answersWithinMs must be a whole number from ${DEADLINE_MS_MIN} to ${DEADLINE_MS_MAX}`;
  }
  if (![void 0, "a majority", "one node"].includes(worksWith)) {
    yield 'worksWith must be "a majority" or "one node"';
  }
  if (worksWith === "one node" && promise === "one copy") {
    yield 'no program acts like one copy if each node must answer alone: use "a majority"';
  }
  if (worksWith === "a majority" && nodes?.max < 3) yield "a majority needs at least 3 nodes";
}
function* checkModel(description) {
  const { commands = {}, updates = {}, reads = {}, initial } = description;
  if (initial === void 0) yield "initial is missing: give the state before the first command";
  if (Object.keys(updates).length === 0) yield "updates is empty: add a command that changes state";
  for (const op of Object.keys({ ...updates, ...reads })) {
    if (!Object.hasOwn(commands, op)) yield `${op} is no command: add it to commands`;
  }
  for (const [op, fields] of Object.entries(commands)) {
    if (!NAME2.test(op)) yield `the command "${op}" needs a name like addItem`;
    if (Object.hasOwn(updates, op) === Object.hasOwn(reads, op)) {
      yield `${op} needs one function, either in updates or in reads`;
    }
    for (const [name, field] of Object.entries(fields)) {
      if (!NAME2.test(name) || name === "op") yield `${op} can't have a field "${name}": rename it`;
      if (!isField(field)) {
        yield `${name} of ${op} needs values: { min: 1, max: 9 }, { stem: "job" } or ["x", "y"]`;
      } else if ("isUnique" in field && !("stem" in field)) {
        yield `${name} of ${op}: only texts can be unique`;
      }
    }
  }
}
function isField(field) {
  if (typeof field !== "object" || field === null) return false;
  if ("length" in field) {
    return field.length > 0 && field.every((each) => each === null || typeof each !== "object");
  }
  if ("stem" in field) return typeof field.stem === "string";
  return Number.isSafeInteger(field.min) && isInRange(field.max, field.min, Infinity);
}
function isInRange(number, min, max) {
  return Number.isSafeInteger(number) && number >= min && number <= max;
}

// engine/service/service_suite.ts
var BASIC_WORK = "one command after another";
var PUBLIC_SWARM_WORK = 6e3;
var STOPPED_SHARE = 0.3;
function serviceSuite(typedDescription) {
  const description = typedDescription;
  const { slug, node, examples } = description;
  assertNoProblems(slug, findDescriptionProblems(description));
  const service = new Service(description);
  const plans = [
    planBasicWork(service),
    ...planExamples(service, examples),
    planServiceSwarm(service, "a few random runs", PUBLIC_SWARM_WORK)
  ];
  const checks = createChecks(service, plans);
  return { slug, exports: { [node]: "class" }, world: service.world, checks, service };
}
function planExamples(service, examples = {}) {
  const problems = [];
  const plans = Object.entries(examples).flatMap(([name, example]) => {
    try {
      return translateExample(service, name, example);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      problems.push(`the example "${name}": ${error.message.replace(/^Line 1: /, "")}`);
      return [];
    }
  });
  assertNoProblems(service.description.slug, problems);
  return plans;
}
function planServiceSwarm(service, name, work) {
  return planSwarm(service.world, {
    name,
    work,
    setUp: (nodes, random) => drawCluster(service, nodes, random),
    createClients({ scenario: { nodes, stoppedNodes = [] }, ...context }) {
      const working = nodes.filter((node) => !stoppedNodes.includes(node));
      return new ServiceClients(service, { ...context, nodes: working });
    }
  });
}
function drawCluster(service, nodes, random) {
  const cluster = service.createCluster(nodes);
  const { worksWith } = service.description;
  if (worksWith === void 0 || !random.chance(STOPPED_SHARE)) return cluster;
  const countMax = worksWith === "a majority" ? nodes.length - 1 >> 1 : nodes.length - 1;
  const count = random.chance(0.6) ? countMax : random.between(0, countMax);
  const stoppedNodes = random.shuffle(nodes).slice(0, count);
  return { ...withStandIns(cluster, stoppedNodes), stoppedNodes };
}
function planBasicWork(service) {
  const cluster = service.createCluster();
  const draws = new CommandDraws(service.description, new Random(1, BASIC_WORK));
  const lines = ["n1", "n1", cluster.nodes.at(-1)].flatMap(
    (node) => [...draws.updates, ...draws.reads].flatMap((op) => [`command ${node} ${JSON.stringify(draws.draw(op))}`, formatPause(service)])
  );
  return scriptedPlan(BASIC_WORK, cluster, lines.join("\n"));
}
function assertNoProblems(slug, problems) {
  if (problems.length === 0) return;
  throw new Error([`The description of ${slug} has mistakes:`, ...problems].join("\n  "));
}

// engine/service/steer_service.ts
var HOPS_MAX = 30;
function steerService(steering, world, random) {
  const clients = new ServiceClients(steering.service, { random, nodes: world.nodes });
  const run = new SteeredRun(steering, clients, world, random);
  world.watch({ observe: (moment, seen) => void clients.observe(moment, seen) }, () => run.play());
}
var SteeredRun = class {
  constructor(steering, clients, world, random) {
    this.steering = steering;
    this.clients = clients;
    this.world = world;
    this.random = random;
    const { faults } = steering.service.world;
    this.#network = new QuorumNetwork(faults, world, random);
    this.#rates = {
      read: random.pick([0, 0.1, 0.4]),
      race: random.pick([0, 0.1, 0.5]),
      stall: random.pick([0.3, 0.4, 0.8]),
      regroup: random.pick([0.1, 0.7]),
      late: random.pick([0, 0, 0, 0.2]),
      resume: random.pick([0.1, 0.4]),
      crash: faults.includes("crash") ? random.pick([0, 0, 0.25]) : 0
    };
  }
  steering;
  clients;
  world;
  random;
  #network;
  /** How often this run does each thing. */
  #rates;
  #stalled = [];
  /** Number of hops that the last update took. At first, those of two round trips. */
  #updateHopCount = 4;
  play() {
    const { steering: { historyLength = 0, cluster }, random, world } = this;
    for (let count = 0; count < historyLength && this.clients.countOpen() === 0; count++) {
      const sent = this.#send(this.clients.nextUpdate());
      if (sent === void 0) break;
      this.#network.runCalmly(() => !this.clients.isOpen(sent.id), count === 0);
    }
    const roundCount = historyLength > 0 ? 30 : random.between(3, 10);
    for (let round = 0; round < roundCount && !world.isOver; round++) this.#playRound();
    for (const node of cluster.stoppedNodes ?? []) this.#network.restart(node);
    this.#network.returnAll();
  }
  #playRound() {
    const { random } = this;
    const network = this.#network;
    if (this.#stalled.length > 0 && random.chance(this.#rates.resume)) this.#resume();
    else if (random.chance(this.#rates.read)) this.#overtakeRead();
    else if (random.chance(this.#rates.race)) this.#race();
    else this.#update();
    if (random.chance(this.#rates.crash)) {
      const nodes = random.chance(0.3) ? network.nodes : [random.pick(network.nodes)];
      for (const node of nodes) network.restart(node);
    }
    const { promise } = this.steering.service.description;
    if (promise === "copies agree" && random.chance(0.2)) this.#agree();
  }
  /** Reads follow many updates, since a later update would cover up what they have done. */
  #update() {
    const { random } = this;
    const sent = this.#send(this.clients.nextUpdate());
    if (sent === void 0) return this.#read();
    if (random.chance(this.#rates.stall)) {
      const hopsMax = random.chance(0.75) ? this.#updateHopCount - 2 : random.between(0, 4);
      const stalled = this.#stall(sent, hopsMax);
      if (random.chance(0.7)) this.#readAround(stalled);
      return;
    }
    const hopCount = this.#follow(sent);
    if (!this.clients.isOpen(sent.id)) this.#updateHopCount = hopCount;
    if (random.chance(0.25)) this.#read();
  }
  /** Two updates stall before either has heard of the other, and go on in any order. */
  #race() {
    for (let count = 0; count < 2; count++) {
      const sent = this.#send(this.clients.nextUpdate());
      if (sent !== void 0) this.#stall(sent, this.#updateHopCount - 2);
    }
    if (this.#rates.crash > 0) this.#network.restart(this.random.pick(this.#network.nodes));
    for (let count = 0; count < 2 && this.#stalled.length > 0; count++) this.#resume();
    this.#read();
  }
  #stall(sent, hopsMax) {
    const { node } = sent;
    const { random } = this;
    this.#follow(sent, { hopsMax });
    const receivers = random.pick([[], [node], [node], [node, random.pick(this.#network.nodes)]]);
    this.#stalled.push({ ...sent, receivers, messages: this.#network.interrupt(receivers) });
    return this.#stalled.at(-1);
  }
  /** One read may hear of a stalled update. The next one tries to miss it. */
  #readAround({ node, messages, receivers }) {
    const { random } = this;
    const network = this.#network;
    const reader = random.chance(0.25) ? receivers.at(-1) ?? node : network.rankNodes()[0];
    const leakHop = random.pick([0, 1, 1, 2, 3, 3]);
    const onHop = (hop) => network.release(hop === leakHop ? messages : [], [reader]);
    this.#read(reader, random.chance(0.5) ? { witness: node } : { onHop });
    network.recordContact([node, reader]);
    this.#read();
  }
  /** An update passes a read whose answers are held back. They arrive after its node's next read. */
  #overtakeRead() {
    const sent = this.#send(this.clients.nextRead());
    if (sent === void 0) return this.#update();
    const { node, messages } = this.#stall(sent, this.random.pick([1, 1, 3]));
    this.#network.recordContact([node]);
    this.#update();
    this.#read(node, { onHop: () => this.#network.release(messages, [node]) });
  }
  /** Lets a stalled command go on, with a majority or only with the node of another one. */
  #resume() {
    const { random } = this;
    const network = this.#network;
    const [stalled] = this.#stalled.splice(random.between(0, this.#stalled.length - 1), 1);
    const witness = this.#stalled.at(-1)?.node ?? stalled.node;
    const isPartial = random.chance(0.4);
    network.regroup(stalled.node, witness);
    if (isPartial) network.group = network.group.slice(0, 2);
    network.release(stalled.messages, network.group);
    network.hop();
    network.recordContact(network.group);
    if (isPartial) this.#stalled.push(stalled);
    else this.#follow(stalled);
    this.#read();
  }
  #read(node = this.#network.rankNodes()[0], options) {
    const read = this.clients.nextRead();
    const sent = this.#send(read && { ...read, node: this.world.nodes[node] });
    if (sent !== void 0) this.#follow(sent, options);
  }
  /** Runs until a command is answered, and returns the number of hops. */
  #follow({ id, node }, options = {}) {
    const { random } = this;
    const network = this.#network;
    const { hopsMax = HOPS_MAX, witness = node, onHop } = options;
    let hop = 0;
    for (; hop < hopsMax && this.clients.isOpen(id) && !this.world.isOver; hop++) {
      const isNewRoundTrip = hop % 2 === 0 && random.chance(this.#rates.regroup);
      if (hop === 0 || isNewRoundTrip) network.regroup(node, witness);
      onHop?.(hop);
      if (random.chance(this.#rates.late)) network.deliverLate(random.pick(network.group), 0.5);
      network.hop();
    }
    network.recordContact([...network.group, node]);
    return hop;
  }
  /** Gives the copies time to agree, and compares them. Later updates must come after all these. */
  #agree() {
    const { answersWithinMs } = this.steering.service.description;
    const network = this.#network;
    network.group = network.nodes;
    network.settle(answersWithinMs);
    for (const read of this.clients.afterRecovery()) this.#send(read);
    network.run(answersWithinMs, () => this.clients.countOpen() === 0);
  }
  #send(command) {
    if (command === void 0 || this.clients.countOpen() >= BACKLOG_MAX) return void 0;
    const id = `c${this.world.commands.length + 1}`;
    this.#network.command(command.node, command.body, id);
    return { id, node: this.world.indexOf(command.node) };
  }
};

// engine/service/hidden_service_suite.ts
var SWARM_WORK = 12e4;
var STEERED_RUNS = { "one copy": 1200, "copies agree": 480 };
var STOPPED_RUNS = 60;
var LONG_RUNS = 4;
var HISTORY_LENGTH = 260;
var STEERED_RUN_WORK = 300;
var WORK_PER_UPDATE = 20;
var CRASH_RUN_GAP_MS = 100;
function hiddenServiceSuite(suite, additions = {}) {
  const { service } = suite;
  const plans = [
    // Own checks may have plans that the first one lacks.
    ...listPlans(suite.checks.slice(0, 1)).filter(({ kind }) => kind === "script"),
    ...planExamples(service, additions.examples),
    ...planLongOutages(service),
    ...planCrashes(service),
    ...planSteeredRuns(service),
    planServiceSwarm(service, "swarm", SWARM_WORK)
  ];
  const safetyRules = listSafetyChecks(service).map(({ name }) => name);
  const basicWork = { [safetyRules[0]]: BASIC_WORK, answered: BASIC_WORK };
  const checks = createChecks(service, plans, additions.checks);
  return { ...suite, checks, scoring: { basicWork, safetyRules } };
}
function planCrashes(service) {
  const { world, description } = service;
  if (!world.faults.includes("crash")) return [];
  const cluster = service.createCluster();
  const updates = Object.keys(description.updates);
  return [.../* @__PURE__ */ new Set([cluster.nodes[0], cluster.nodes.at(-1)])].map((node) => {
    const draws = new CommandDraws(description, new Random(1, `crashes at ${node}`));
    const commands = updates.map((op, index) => ({
      atMs: index * CRASH_RUN_GAP_MS,
      node,
      command: { id: `c${index + 1}`, client: "client", body: draws.draw(op) }
    }));
    const forMs = (updates.length + 1) * CRASH_RUN_GAP_MS;
    const scenario = { ...cluster, forMs, commands: () => commands };
    return planCrashPoints(`a crash during an update at ${node}`, scenario);
  });
}
function planSteeredRuns(service) {
  const { world: { nodes: { usual, max, hasSparseIds } }, description } = service;
  const counts = new Set([0, 1, 2].map((more) => Math.min(max, usual + more)));
  const plans = [...counts].map((count) => {
    const cluster2 = service.createCluster(hasSparseIds ? SPARSE_NODE_IDS.slice(0, count) : count);
    const runs = STEERED_RUNS[description.promise] / counts.size;
    return planSteered(`${count} nodes, and chosen quorums`, { service, cluster: cluster2 }, runs);
  });
  const long = { service, cluster: service.createCluster(), historyLength: HISTORY_LENGTH };
  plans.push(planSteered("faults after a long history", long, LONG_RUNS));
  if (description.worksWith === void 0 || description.promise !== "one copy") return plans;
  const whole = service.createCluster(Math.max(3, usual));
  const stoppedNodes = whole.nodes.slice(0, 1);
  const cluster = { ...withLostNodes(whole, stoppedNodes), stoppedNodes };
  return [...plans, planSteered("a node stops for good", { service, cluster }, STOPPED_RUNS)];
}
function planSteered(name, steering, runs) {
  return planWalks(name, {
    ...steering.cluster,
    faults: { delayMs: [HOP_MS, HOP_MS] },
    meanWorkMax: STEERED_RUN_WORK + WORK_PER_UPDATE * (steering.historyLength ?? 0),
    walk: (world, random) => steerService(steering, world, random)
  }, runs);
}

// engine/suite.ts
function scenarioOfRun(plan, seed) {
  return plan.scenarioOf?.(seed) ?? plan.scenario;
}

// engine/counterexamples/intercept_calls.ts
function interceptCalls(guest, exports, intercept2) {
  let objectCount = 0;
  function wrapMember(owner, key, object) {
    const member = Reflect.get(owner, key);
    if (typeof member !== "function") return member;
    return (...values) => {
      const proceed = () => Reflect.apply(member, owner, values);
      return intercept2({ name: String(key), values, object, proceed });
    };
  }
  function wrapClass(type) {
    const target = Object.defineProperty(class {
    }, "length", {
      value: countRequiredArguments(type)
    });
    return new Proxy(target, {
      construct(_, values) {
        const instance = Reflect.construct(type, values);
        const object = objectCount++;
        return new Proxy({}, { get: (_2, key) => wrapMember(instance, key, object) });
      }
    });
  }
  return {
    ...guest,
    instantiate(random) {
      const program = guest.instantiate(random);
      const wrapped = Object.entries(program).map(([name, value]) => {
        if (exports[name] === "class") return [name, wrapClass(value)];
        return [name, exports[name] === "function" ? wrapMember(program, name) : value];
      });
      return Object.fromEntries(wrapped);
    }
  };
}

// engine/counterexamples/logged_call.ts
function logCall(call, log) {
  const { name, object, values } = call;
  const before = values.map(copyValue);
  const finish = (outcome) => log({ name, object, before, after: values.map(copyValue), outcome });
  try {
    const result = call.proceed();
    finish({ result: copyValue(result) });
    return result;
  } catch (thrown) {
    finish({ thrown });
    throw thrown;
  }
}
function toTraceCall(call, guest) {
  const { name, object, count, before, after, outcome } = call;
  return {
    name,
    ...object !== void 0 && { object },
    arguments: before.map((value, index) => toTraceArgument(value, after[index])),
    ..."result" in outcome ? { result: describePayload(outcome.result) } : { threw: guest.explain(outcome.thrown) },
    ...count !== void 0 && { count }
  };
}
function toTraceArgument(before, after) {
  const isChanged = encode(before) !== encode(after);
  return { ...describePayload(before), ...isChanged && { changedTo: describePayload(after) } };
}
function copyValue(value) {
  try {
    return copyData(value);
  } catch {
    return "(not data)";
  }
}

// engine/counterexamples/add_calls.ts
var CALLS_LENGTH_MAX = 5e4;
var CHECK_CALLS_MAX = 40;
function addCalls(trace2, options) {
  if (!Object.values(trace2.provided ?? {}).some(({ isLibrary }) => isLibrary)) return trace2;
  const events = [...trace2.events];
  let lengthLeft = CALLS_LENGTH_MAX;
  const add = (step, field, calls = []) => {
    const { length } = JSON.stringify(calls);
    if (calls.length === 0 || length > lengthLeft || events[step - 1] === void 0) return;
    lengthLeft -= length;
    events[step - 1] = { ...events[step - 1], [field]: calls };
  };
  const namedSteps = options.violation?.steps.toReversed() ?? [];
  const nodeCalls = unlessProgramFails(() => recordNodeCalls(trace2.events, options));
  add(namedSteps[0], "checkCalls", unlessProgramFails(() => recordCheckCalls(options)));
  const stepsFromBothEnds = events.flatMap(({ step }) => [step, events.length + 1 - step]);
  for (const step of /* @__PURE__ */ new Set([...namedSteps, ...stepsFromBothEnds])) {
    add(step, "calls", nodeCalls?.[step - 1]);
  }
  return { ...trace2, events };
}
function recordNodeCalls(events, options) {
  const { runContext, exports, schedule } = options;
  const recorder = new Recorder(runContext.guest, { eventsMax: events.length + 1 });
  const logs = events.map(() => []);
  const guest = interceptCalls(runContext.guest, exports, (call) => {
    const log = logs[recorder.events.length - 1];
    if (log === void 0) return call.proceed();
    return logCall({ ...call, object: void 0 }, (logged) => appendOrCount(log, logged));
  });
  const run = { ...options, runContext: { ...runContext, guest }, monitors: [], recorder };
  replay(createWorld(run), schedule);
  const divergence = events.findIndex((event, row) => !isSameEvent(event, recorder.events[row]));
  return logs.slice(0, divergence < 0 ? void 0 : divergence).map((log) => log.map((call) => toTraceCall(call, guest)));
}
function appendOrCount(log, call) {
  const last = log.at(-1);
  if (last?.name === call.name && encode(last.before) === encode(call.before)) {
    log[log.length - 1] = { ...call, count: (last.count ?? 1) + 1 };
  } else log.push(call);
}
function recordCheckCalls(options) {
  const { runContext, scenario, exports, schedule, monitor, violation } = options;
  if (monitor === void 0 || violation === void 0) return [];
  if (!hasFailingCalls(violation)) return [];
  const log = [];
  const guest = interceptCalls(runContext.guest, exports, (call) => {
    if (!mayShowFailure(call, violation)) return call.proceed();
    if (log.length === CHECK_CALLS_MAX) log.shift();
    return logCall(call, (logged) => log.push(logged));
  });
  const monitors = [monitor({ ...runContext, guest }, scenario)];
  const world = createWorld({ ...options, monitors });
  replay(world, schedule);
  if (world.violations[0]?.message !== violation.message) return [];
  const evidence = selectFailingCalls(log, violation).filter(({ outcome }) => violation.position === void 0 || "thrown" in outcome);
  return renumberObjects(evidence).map((call) => toTraceCall(call, guest));
}
function hasFailingCalls({ lastCalls, lastObjects, position }) {
  return (lastCalls ?? lastObjects ?? position) !== void 0;
}
function mayShowFailure({ name }, violation) {
  return (violation.lastObjects ?? violation.position ?? violation.lastCalls?.[name]) !== void 0;
}
function selectFailingCalls(calls, violation) {
  const { lastCalls = {}, lastObjects, position } = violation;
  const log = calls.filter((call) => mayShowFailure(call, violation)).slice(-CHECK_CALLS_MAX);
  if (position !== void 0) return log.slice(-1);
  if (lastObjects !== void 0) {
    const objects = listObjects(log).slice(-lastObjects);
    return log.filter(({ object = -1 }) => objects.includes(object));
  }
  const selected = Object.entries(lastCalls).flatMap(([name, count]) => log.filter((call) => call.name === name).slice(-count));
  return log.filter((call) => selected.includes(call));
}
function renumberObjects(calls) {
  const objects = listObjects(calls);
  return calls.map(
    (call) => call.object === void 0 ? call : { ...call, object: objects.indexOf(call.object) }
  );
}
function listObjects(calls) {
  return [...new Set(calls.flatMap(({ object }) => object ?? []))].sort((a, b) => a - b);
}
function unlessProgramFails(record) {
  try {
    return record();
  } catch (error) {
    const kinds = [GuestError, GuestExceptionError, LimitExceededError];
    if (!kinds.some((kind) => error instanceof kind)) throw error;
  }
}

// engine/counterexamples/find_first_nan.ts
var NAN_TEXT = "NaN";
var EFFECT_PLACES = {
  send: "message",
  save: "disk",
  write: "disk",
  reply: "answer",
  apply: "result",
  note: "result"
};
function findFirstNaN(events, start) {
  const event = events.find((each) => findPath(each) !== void 0);
  if (event === void 0 || event.node === null) return void 0;
  for (const { node: node2, fields } of start) {
    const path2 = findPath(fields);
    if (path2 !== void 0) return { step: 0, node: node2, place: "field", path: path2.join(".") };
  }
  if (findPath(event.payload) !== void 0) return void 0;
  const { step, node } = event;
  const inFields = event.changes.map(({ path: path2, after }) => findPath(after, [path2]));
  const places = [
    ...inFields.map((path2) => ({ place: "field", path: path2 })),
    ...event.effects.map(({ kind, payload }) => ({
      place: EFFECT_PLACES[kind],
      path: findPath(payload)
    }))
  ];
  const { place, path } = places.find(({ path: path2 }) => path2 !== void 0) ?? {};
  return place && path && { step, node, place, path: path.join(".") };
}
function findPath(value, path = []) {
  if (value === NAN_TEXT) return path;
  if (typeof value !== "object" || value === null) return void 0;
  for (const [name, part] of listParts(value)) {
    const found = findPath(part, [...path, name]);
    if (found !== void 0) return found;
  }
}

// engine/counterexamples/find_point_of_no_return.ts
var CONTINUATIONS_TRIED = 4;
var CONTINUATION_MS = 2e3;
var SCHEDULE_LENGTH_MAX = 60;
var CONTINUATION_WORK_MAX = 2e4;
function findPointOfNoReturn(options) {
  const { schedule, steps, runContext, scenario, seed, monitor, isInevitable } = options;
  if (schedule.length > SCHEDULE_LENGTH_MAX) return void 0;
  let length = schedule.length;
  const budget = new WorkBudget(CONTINUATION_WORK_MAX);
  while (length > 1 && alwaysFailsAfter(options, schedule.slice(0, length - 1), budget)) length--;
  if (length === schedule.length) return void 0;
  const prefix = { runContext, scenario, seed, monitor, schedule: schedule.slice(0, length) };
  const isProved = isInevitable?.(prefix) ?? false;
  return { step: steps[length - 1], isProved };
}
function alwaysFailsAfter(options, prefix, budget) {
  const { runContext, scenario, seed, monitor } = options;
  const forMs = scenario.settleMs || CONTINUATION_MS;
  const schedule = [...prefix, { kind: "settle", forMs, atMs: 0 }];
  for (let attempt = 0; attempt < CONTINUATIONS_TRIED; attempt++) {
    if (budget.isSpent) return false;
    const runSeed = attempt === 0 ? seed : deriveSeed(seed, "future", attempt);
    try {
      const runMonitor = monitor(runContext, scenario);
      const run = replayScenario({
        runContext,
        scenario,
        seed: runSeed,
        schedule,
        monitor: runMonitor,
        eventsMax: 0
      });
      budget.spend(run.world.work);
      if (run.violation === void 0) return false;
    } catch (error) {
      if (error instanceof LimitExceededError) return false;
      throw error;
    }
  }
  return true;
}

// engine/counterexamples/activity_log.ts
var REPEATS_MIN = 3;
var VALUE_LENGTH_MAX2 = 300;
var FIELDS_MAX = 24;
var ActivityLog = class {
  #fromStep;
  #fromMs = 0;
  #nodes = /* @__PURE__ */ new Map();
  #groups = /* @__PURE__ */ new Map();
  #call;
  constructor(fromStep) {
    this.#fromStep = fromStep;
  }
  observe({ node, step, timeMs }, observation) {
    if (step <= this.#fromStep) this.#fromMs = timeMs;
    if (step !== this.#call?.step) this.#endCall();
    const activity = this.activityOf(node);
    const { kind } = observation;
    if (kind === "start" && observation.restarted) activity.restartStep = step;
    else if (kind === "send") {
      if (observation.to !== node) activity.lastContact = observation.to;
      this.#call?.sends.push(observation);
    } else if (kind === "deliver" || kind === "fire" || kind === "command") {
      const from = kind === "deliver" ? observation.from : void 0;
      const payload = kind === "deliver" ? observation.message : kind === "fire" ? observation.timer : observation.command.body;
      if (from !== void 0 && from !== node) activity.lastContact = from;
      activity.lastStep = step;
      if (kind !== "fire") activity.lastInputStep = step;
      if (step === this.#fromStep || kind === "command" && step > this.#fromStep) {
        activity.requestStep = step;
      }
      this.#call = { node, kind, from, step, timeMs, payload, sends: [] };
    }
  }
  activityOf(node) {
    if (!this.#nodes.has(node)) this.#nodes.set(node, {});
    return this.#nodes.get(node);
  }
  /** Returns the events that still repeat in the second half of the time up to `endMs`. */
  listRepeats(endMs) {
    this.#endCall();
    return [...this.#groups.values()].filter(({ count, last }) => count >= REPEATS_MIN && 2 * last.timeMs >= this.#fromMs + endMs).map(({ step, count, last: { node, kind, from, payload, sends } }) => ({
      node,
      kind,
      ...from !== void 0 && { from },
      payload: shortenValue(toJson(payload)),
      step,
      count,
      sends: [...new Map(sends.map(({ to, message }) => [to, message]))].map(([to, message]) => ({ to, payload: shortenValue(toJson(message)) }))
    }));
  }
  #endCall() {
    const call = this.#call;
    this.#call = void 0;
    if (call === void 0 || call.step <= this.#fromStep) return;
    const { node, kind, from, payload, sends, step } = call;
    const type = kind === "fire" ? String(payload).replace(/\d+/g, "0") : findType(payload);
    const key = `${node} ${kind} ${from} ${type} ${sends.length > 0 && findType(sends[0].message)}`;
    const group = this.#groups.get(key);
    this.#groups.set(key, {
      step: group?.step ?? step,
      count: (group?.count ?? 0) + 1,
      last: call
    });
  }
};
function shortenValue(value) {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return cutValue(value);
  const fields = Object.entries(value).slice(0, FIELDS_MAX);
  return Object.fromEntries(fields.map(([key, part]) => [key, cutValue(part)]));
}
function cutValue(value) {
  if (typeof value !== "object" || value === null) return value;
  const parts = Array.isArray(value) ? Object.entries(value).reverse() : Object.entries(value);
  let length = 0;
  const kept = parts.filter((part) => (length += JSON.stringify(part).length) <= VALUE_LENGTH_MAX2);
  if (kept.length === parts.length) return value;
  if (!Array.isArray(value)) return Object.fromEntries([...kept, [CUT, CUT]]);
  return [
    `${CUT} ${countParts(value) - kept.length} more`,
    ...kept.map(([, item]) => item).reverse()
  ];
}

// engine/counterexamples/message_log.ts
var MessageLog = class extends Recorder {
  messages = [];
  firings = [];
  #messagesByOrigin = /* @__PURE__ */ new Map();
  /** The message that the running handler has received. */
  #received;
  #sent = [];
  constructor(guest) {
    super(guest, { eventsMax: 0 });
  }
  deliver(world, message) {
    this.#received = this.#find(message);
    if (this.#received !== void 0) this.#received.arrivalStep ??= world.step;
  }
  drop(world, message) {
    const logged = this.#find(message);
    if (logged !== void 0) logged.dropStep ??= world.step;
  }
  fire(world, { node, name }) {
    if (isWrapperTimer(world.states[node].provided, name)) return;
    this.firings.push({ node: world.nodes[node], name, step: world.step, isSilent: true });
  }
  effect(world, effect, sent) {
    if (sent !== void 0 || effect.kind === "reply") {
      const firing = this.firings.at(-1);
      if (firing?.step === world.step) firing.isSilent = false;
      if (this.#received !== void 0) this.#received.hasReaction = true;
    }
    if (sent === void 0 || !belongsToProgram(world, sent)) return;
    const { payload } = sent;
    const [from, to] = [world.nodes[sent.from], world.nodes[sent.node]];
    const { type = "" } = splitMessage(payload);
    const logged = { from, to, payload, type, digest: digest(payload), sentStep: world.step };
    const origin = describeOrigin(sent);
    this.#messagesByOrigin.set(origin, [...this.#messagesByOrigin.get(origin) ?? [], logged]);
    this.messages.push(logged);
    this.#sent.push(logged);
  }
  afterHandler(world, _index) {
    const [received, sent] = [this.#received, this.#sent];
    [this.#received, this.#sent] = [void 0, []];
    if (received?.arrivalStep !== world.step || received.isAnswer) return;
    const typesToOthers = new Set(sent.flatMap(({ to, type }) => to === received.from ? [] : type));
    received.answer = sent.find(({ type }) => !typesToOthers.has(type));
    if (received.answer !== void 0) received.answer.isAnswer = true;
  }
  /** A duplicate has the origin and the content of its original. */
  #find(message) {
    const content = digest(message.payload);
    const equals = this.#messagesByOrigin.get(describeOrigin(message))?.filter((each) => each.digest === content);
    return equals?.find((each) => (each.arrivalStep ?? each.dropStep) === void 0) ?? equals?.[0];
  }
};
function describeOrigin({ from, node, causeStep }) {
  return `${from} ${node} ${causeStep}`;
}
function belongsToProgram({ states, nodes }, { from, node, payload }) {
  const [sender, receiver] = [states[from].provided, states[node].provided];
  return (runsProgram(sender) || runsProgram(receiver)) && !isWrapperMessage(sender, nodes[node], payload) && !isWrapperMessage(receiver, nodes[from], payload);
}

// engine/counterexamples/tally_messages.ts
var EXCHANGES_MAX = 5;
var ANSWER_KINDS_MAX = 3;
var LOSSES_MAX = 2;
var LOOP_ROUNDS_MIN = 3;
function listExchanges(messages, options) {
  const { fromStep, lastStep, waiting, silentNodes, wrappedNodes } = options;
  const lastSendSteps = new Map(messages.map((each) => [`${each.from} ${each.to}`, each.sentStep]));
  const findSilence = (series) => {
    const [{ from, to, sentStep }] = series;
    const hasArrived = series.some(({ arrivalStep }) => arrivalStep !== void 0);
    if (!hasArrived || from === to || silentNodes.includes(to)) return void 0;
    const hasSentBack = (lastSendSteps.get(`${to} ${from}`) ?? -1) > sentStep;
    if (!hasSentBack && !wrappedNodes.includes(to)) return "to the end";
    return series.some(({ hasReaction }) => hasReaction) ? void 0 : "on arrival";
  };
  const counted = messages.filter(({ sentStep }) => sentStep >= fromStep);
  const allSeries = groupBy(counted, ({ from, to, type }) => [from, to, type]).filter((series) => series.some(({ isAnswer }) => !isAnswer));
  const groups = groupBy(allSeries, (series) => [
    series[0].from,
    series.map(({ digest: digest3 }) => digest3),
    [...new Set(listAnswers2(series).map(describeKind))].sort(),
    findSilence(series),
    silentNodes.includes(series[0].to)
  ]);
  const rank = (group) => [
    Number(!silentNodes.includes(group[0][0].to)),
    Number(group.some(([{ from, to }]) => from === waiting || to === waiting)),
    Number(group[0].length > 1 && 2 * group[0].at(-1).sentStep >= fromStep + lastStep),
    Number(group[0][0].from === waiting),
    group[0][0].sentStep
  ];
  return groups.sort((one, other) => compareRanks(rank(other), rank(one))).slice(0, EXCHANGES_MAX).map((group) => createExchange(group, findSilence(group[0])));
}
function findAnsweredLoop([first]) {
  return first?.count >= LOOP_ROUNDS_MIN && first.answers.length > 0 ? first : void 0;
}
function listLosses(messages, requestStep = 0) {
  return groupBy(messages, ({ from, to, type }) => [from, to, type]).flatMap((series) => {
    const lastByContent = new Map(series.map((each) => [each.digest, each]));
    const arrived = new Set(series.flatMap((each) => each.arrivalStep ? each.digest : []));
    const lost = series.findLast(
      (each) => each.dropStep !== void 0 && lastByContent.get(each.digest) === each && !arrived.has(each.digest)
    );
    if (lost === void 0) return [];
    const { from, to, payload, sentStep, dropStep } = lost;
    const isAnsweredLater = series.some((each) => each.sentStep >= requestStep && each.answer);
    if (dropStep < requestStep && isAnsweredLater) return [];
    return [{
      from,
      to,
      ...describeBriefly(payload),
      sentStep,
      lostStep: dropStep,
      earlierCount: series.filter((each) => each !== lost && each.digest === lost.digest).length,
      laterCount: series.filter((each) => each.sentStep > sentStep).length
    }];
  }).sort((one, other) => one.laterCount - other.laterCount).slice(0, LOSSES_MAX);
}
function createExchange(group, silence) {
  const [series] = group;
  const all = group.flat().sort((one, other) => one.sentStep - other.sentStep);
  const arrivalSteps = all.flatMap(({ arrivalStep }) => arrivalStep ?? []);
  const answers = groupBy(listAnswers2(all), describeKind).sort((one, other) => other.length - one.length).slice(0, ANSWER_KINDS_MAX);
  const varying = findVaryingField(series);
  return {
    from: series[0].from,
    to: group.map(([{ to }]) => to),
    ...tally(series),
    ...varying && { varying },
    sentStep: series[0].sentStep,
    ...arrivalSteps.length > 0 && { arrivalStep: arrivalSteps.reduce((one, other) => Math.min(one, other)) },
    arrivalCount: arrivalSteps.length,
    answers: answers.map(tally),
    ...silence && { silence }
  };
}
function tally(series) {
  const last = series.at(-1);
  return {
    count: series.length,
    ...describeBriefly(last.payload),
    ...series.every(({ digest: digest3 }) => digest3 === last.digest) && { areEqual: true }
  };
}
function describeBriefly(message) {
  const described = describePayload(message);
  return { ...described, payload: shortenValue(described.payload) };
}
function listAnswers2(series) {
  return series.flatMap(({ answer }) => answer ?? []).sort((one, other) => one.sentStep - other.sentStep);
}
function describeKind({ type, payload }) {
  const flags = Object.entries(Object(payload)).filter(([, value]) => typeof value === "boolean");
  return JSON.stringify([type, flags]);
}
function findVaryingField(series) {
  const fields = Object.entries(Object(toJson(series[0].payload))).flatMap(([name, first]) => {
    if (typeof series[0].payload !== "object" || typeof first === "object") return [];
    const values = series.map(({ payload }) => Object(payload)[name]);
    const isPlain = values.every((value) => typeof value === "number" || typeof value === "string");
    return isPlain ? [{ name, count: new Set(values).size }] : [];
  });
  return fields.filter(({ count }) => count > 1).sort((one, other) => other.count - one.count)[0];
}
function groupBy(items, findKey) {
  return [...Map.groupBy(items, (item) => JSON.stringify(findKey(item))).values()];
}
function compareRanks(one, other) {
  return one.map((value, index) => value - other[index]).find((gap) => gap !== 0) ?? 0;
}

// engine/counterexamples/find_stall.ts
var NODES_MAX2 = 2;
var REPEATS_MAX = 4;
var TIMERS_MAX = 8;
var TRACED_STEP_MAX = 3e3;
function findStall(options) {
  const { world, culprit, suspects, runContext: { guest } } = options;
  const log = new ActivityLog(culprit);
  const messageLog = new MessageLog(guest);
  replayUntil(world.step, options, { observer: hideWrappers(log, world), recorder: messageLog });
  const allRepeats = log.listRepeats(world.nowMs);
  const waiting = suspects[0] ?? allRepeats[0]?.node ?? world.nodes[0];
  const repeatsOfWaiting = allRepeats.filter(({ node, from }) => [node, from].includes(waiting));
  const tally2 = tallyRun(messageLog, waiting, options);
  const candidates = rankNodes(options, { waiting, repeats: repeatsOfWaiting, log }).slice(0, NODES_MAX2).map((node) => {
    const activity = log.activityOf(node);
    const repeat = findIdleRepeat(node, [...repeatsOfWaiting, ...allRepeats]);
    return { ...activity, node, steps: listChances(activity, repeat) };
  });
  const lines = traceLines(candidates.flatMap(({ steps }) => steps), options);
  const nodes = candidates.map(({ node, restartStep, lastStep, steps }) => {
    const idleTimer = !findAnsweredLoop(tally2.exchanges) && findIdleTimer(messageLog, node, tally2.fromStep);
    return {
      node,
      ...restartStep !== void 0 && { restartStep },
      ...lastStep !== void 0 && { lastStep },
      ...readFinalState(node, options),
      ...idleTimer && { idleTimer },
      handlers: steps.map((step) => ({ step, lines: [...lines.get(step) ?? []] }))
    };
  });
  const repeatsAtNodes = allRepeats.filter(({ node }) => nodes.some((each) => each.node === node));
  const repeats = chooseRepeats([...repeatsOfWaiting, ...repeatsAtNodes], nodes);
  return { lastStep: world.step, endMs: world.nowMs, repeats, nodes, ...tally2 };
}
function tallyRun({ messages }, waiting, { world, culprit, events = [], requestStep = 0 }) {
  const isRequest = ({ kind }) => kind === "command" || kind === "settle";
  const waitStep = 2 + events.slice(0, culprit - 1).findLastIndex((event) => !isRequest(event));
  const isActive = messages.some(({ sentStep, isAnswer }) => sentStep >= waitStep && !isAnswer);
  const fromStep = isActive && waitStep > 1 ? waitStep : 0;
  const silentNodes = world.nodes.filter((node, index) => {
    const { provided } = world.states[index];
    return provided?.staysDown || !runsProgram(provided) && !messages.some(({ from }) => from === node);
  });
  const wrappedNodes = world.nodes.filter((_, index) => world.states[index].provided?.types);
  const lastStep = world.step;
  const exchanges = listExchanges(messages, {
    fromStep,
    lastStep,
    waiting,
    silentNodes,
    wrappedNodes
  });
  const loop = findAnsweredLoop(exchanges);
  const mayMatter = ({ from, to, type }) => loop === void 0 ? !silentNodes.includes(from) && !silentNodes.includes(to) : from === loop.from && loop.to.includes(to) && type === (splitMessage(loop.payload).type ?? "");
  return { fromStep, exchanges, losses: listLosses(messages.filter(mayMatter), requestStep) };
}
function findIdleTimer({ firings }, node, fromStep) {
  const ownFirings = firings.filter((each) => each.node === node && each.step >= fromStep);
  const idle = [...Map.groupBy(ownFirings, ({ name }) => name).values()].find((group) => group.length > 1 && group.every(({ isSilent }) => isSilent));
  return idle && { name: String(toJson(idle[0].name)), count: idle.length };
}
function readFinalState(node, { world, runContext: { guest } }) {
  const index = world.indexOf(node);
  const { provided, process, timers } = world.states[index];
  const fields = describeNode(guest, world, index);
  const fieldTypes = selectProgramTypes(provided, findFieldTypes(guest, process.node, fields));
  return {
    fields: shortenValue(selectProgramFields(provided, fields)),
    ...fieldTypes && { fieldTypes },
    timers: [...timers.values()].filter(({ name }) => !isWrapperTimer(provided, name)).slice(0, TIMERS_MAX).map(({ name, atMs }) => ({ name: String(toJson(name)), inMs: clampMs(atMs - world.nowMs) }))
  };
}
function hideWrappers(monitor, world) {
  return {
    observe(moment, seen) {
      const code = world.states[world.indexOf(moment.node)]?.provided;
      const isHidden = seen.kind === "fire" ? isWrapperTimer(code, seen.timer) : "message" in seen && seen.kind !== "threw" && isWrapperMessage(code, seen.kind === "send" ? seen.to : seen.from, seen.message);
      return isHidden ? void 0 : monitor.observe(moment, seen);
    }
  };
}
function recordEventsUntil(lastStep, run) {
  const recorder = new Recorder(run.runContext.guest, { eventsMax: lastStep });
  replayUntil(lastStep, run, { recorder });
  return recorder.events;
}
function rankNodes({ world, suspects }, { waiting, repeats, log }) {
  const retries = repeats.filter(({ kind }) => kind === "fire").flatMap(({ sends }) => sends);
  const ignoredRequest = repeats.find(
    ({ node, payload, sends }) => sends.length === 0 && retries.some((retry) => retry.to === node && findType(retry.payload) === findType(payload))
  );
  const ranked = /* @__PURE__ */ new Set([
    ignoredRequest?.node,
    waiting,
    ...repeats.flatMap(({ node, from }) => [node, from]),
    ...suspects,
    log.activityOf(waiting).lastContact,
    ...world.nodes.filter((node) => log.activityOf(node).restartStep !== void 0)
  ]);
  const isOwn = (node) => {
    const { process, provided } = world.states[world.indexOf(node ?? "")] ?? {};
    return process?.isRunning && runsProgram(provided) && !provided?.staysDown;
  };
  const nodes = [...ranked].filter(isOwn);
  return nodes.length > 0 ? nodes : world.nodes.filter(isOwn);
}
function findIdleRepeat(node, repeats) {
  const own = repeats.filter((repeat) => repeat.node === node);
  const deliveries = own.filter(({ kind }) => kind === "deliver");
  return deliveries.find(({ sends }) => sends.length === 0) ?? deliveries[0] ?? own[0];
}
function listChances({ restartStep, requestStep, lastInputStep, lastStep }, repeat) {
  const steps = repeat?.kind === "deliver" ? [restartStep, requestStep, repeat.step] : [restartStep, requestStep, lastInputStep, repeat?.step ?? lastStep];
  return [...new Set(steps)].filter((step) => step !== void 0).sort((one, other) => one - other);
}
function chooseRepeats(repeats, nodes) {
  const countShownNodes = ({ node, from = node }) => [node, from].filter((id) => nodes.some((each) => each.node === id)).length;
  return [...new Set(repeats)].sort((one, other) => countShownNodes(other) - countShownNodes(one)).slice(0, REPEATS_MAX).sort((one, other) => one.step - other.step);
}
function traceLines(steps, run) {
  const tracedSteps = steps.filter((step) => step > 0 && step <= TRACED_STEP_MAX);
  const lines = new Map(tracedSteps.map((step) => [step, /* @__PURE__ */ new Set()]));
  const { runContext } = run;
  if (lines.size === 0 || runContext.guest.withLineListener === void 0) return /* @__PURE__ */ new Map();
  const current = {};
  const observer = {
    // The top level of the file runs before a node starts.
    observe: ({ step }, { kind }) => void (kind === "start" && lines.get(step)?.clear())
  };
  try {
    const guest = runContext.guest.withLineListener((line) => {
      const linesOfStep = lines.get(current.world?.step ?? 0);
      linesOfStep?.delete(line);
      linesOfStep?.add(line);
    });
    const monitors = [stopAt(Math.max(...tracedSteps))];
    current.world = createWorld({
      ...run,
      runContext: { ...runContext, guest },
      monitors,
      observer
    });
    replay(current.world, run.schedule);
    return lines;
  } catch (error) {
    if (error instanceof LimitExceededError || error instanceof GuestError) return /* @__PURE__ */ new Map();
    throw error;
  }
}
function clampMs(ms) {
  return Math.min(Math.max(0, ms), Number.MAX_SAFE_INTEGER);
}
function replayUntil(lastStep, { runContext, scenario, seed, schedule }, watchers) {
  const monitors = [stopAt(lastStep)];
  replay(createWorld({ runContext, scenario, seed, monitors, ...watchers }), schedule);
}
function stopAt(lastStep) {
  return { observe: ({ step }) => step < lastStep ? void 0 : { message: "", steps: [] } };
}

// engine/schedulers/sort_plans_by_cost.ts
var COSTS = {
  script: 0,
  walks: 1,
  pct: 2,
  swarm: 3,
  search: 4
};
function sortPlansByCost(plans) {
  const costOf = ({ kind = "walks" }) => COSTS[kind];
  return [...new Set(plans)].sort((one, other) => costOf(one) - costOf(other));
}
function isRandomPlan({ kind = "walks" }) {
  return kind === "walks" || kind === "pct" || kind === "swarm";
}

// engine/counterexamples/output_buffer.ts
var LINES_AT_EACH_END = 100;
var LINE_LENGTH_MAX = 300;
var OutputBuffer = class {
  #lines = [];
  #isCut = false;
  /** Undefined if nothing was printed. */
  get output() {
    if (this.#lines.length === 0) return void 0;
    return { lines: [...this.#lines], ...this.#isCut && { gapAt: LINES_AT_EACH_END } };
  }
  /** Reads the program's values, so it must run under the fuel meter unless they are JSON data. */
  add(values, place = {}) {
    this.#lines.push({ ...place, text: formatPrintedLine(values) });
    if (this.#lines.length <= 2 * LINES_AT_EACH_END) return;
    this.#lines.splice(LINES_AT_EACH_END, 1);
    this.#isCut = true;
  }
};
function formatPrintedLine(values) {
  const text = values.map((value) => typeof value === "string" ? value : formatPrinted(value)).join(" ");
  const shown = text.length > LINE_LENGTH_MAX ? `${text.slice(0, LINE_LENGTH_MAX)}\u2026` : text;
  return shown.toWellFormed();
}
function formatPrinted(value) {
  return formatData(toJson(value)).replace(/"(undefined|NaN|-?Infinity)"/g, "$1");
}

// engine/counterexamples/trace_failed_call.ts
function traceFailedCall(options) {
  return new FailedCallTracer(options);
}
var FailedCallTracer = class {
  #guest;
  #report;
  #monitor;
  /**
   * By name of a function or method of the program: the lines that its last call ran, and what it
   * logged.
   */
  #lastCalls = /* @__PURE__ */ new Map();
  #step = 0;
  #hasFailed = false;
  constructor({ monitor, runContext, scenario, guest, exports, report }) {
    this.#guest = guest;
    this.#report = report;
    const tracedGuest = interceptCalls(guest, exports, (call) => this.#traceCall(call));
    this.#monitor = monitor({ ...runContext, guest: tracedGuest }, scenario);
    this.#takeExecutedCode();
  }
  observe(moment, observation) {
    this.#step = moment.step;
    this.#runMonitor(() => this.#monitor.observe(moment, observation));
  }
  finish() {
    this.#runMonitor(() => this.#monitor.finish?.());
  }
  #runMonitor(callMonitor) {
    if (this.#hasFailed) return;
    this.#report(this.#step, this.#takeExecutedCode());
    this.#lastCalls.clear();
    let violation;
    this.#hasFailed = true;
    try {
      violation = callMonitor();
      this.#hasFailed = violation !== void 0;
    } finally {
      this.#takeExecutedCode();
      const step = violation?.steps.at(-1) ?? this.#step;
      if (this.#hasFailed) {
        for (const code of this.#lastCalls.values()) this.#report(step, code);
      }
    }
  }
  /** Returns the lines that ran since the last call of this method, and what they logged. */
  #takeExecutedCode() {
    return { lines: this.#guest.takeLines(), logs: this.#guest.takeLogs() };
  }
  /** Makes a call of the monitor, and remembers what it ran. */
  #traceCall({ name, proceed }) {
    this.#takeExecutedCode();
    try {
      return proceed();
    } finally {
      this.#lastCalls.delete(name);
      this.#lastCalls.set(name, this.#takeExecutedCode());
    }
  }
};

// engine/counterexamples/record_output.ts
var LINES_PER_CALL_MAX = 250;
function recordFailureOutput(options) {
  const { runContext, scenario, seed, schedule, monitor, exports, lastStep } = options;
  return listen(runContext.guest, (guest, buffer) => {
    const nodes = /* @__PURE__ */ new Map();
    const report = (step2, { logs }) => {
      const node = nodes.get(step2);
      if (step2 > lastStep) return;
      for (const values of logs) buffer.add(values, { step: step2, ...node && { node } });
    };
    let step = 0;
    const flush = () => report(step, { logs: guest.takeLogs() });
    const observer = {
      observe(moment) {
        flush();
        step = moment.step;
        nodes.set(step, moment.node);
      }
    };
    const monitors = monitor === void 0 ? [] : [traceFailedCall({ monitor, runContext, scenario, guest, exports, report })];
    try {
      const run = { runContext: { ...runContext, guest }, scenario, seed, monitors, observer };
      replay(createWorld(run), schedule);
    } finally {
      flush();
    }
  });
}
function listen(original, run) {
  const buffer = new OutputBuffer();
  let logs = [];
  const takeLogs = () => logs.splice(0);
  try {
    const guest = original.withLogListener?.((...values) => {
      if (logs.length === LINES_PER_CALL_MAX) logs.splice(LINES_PER_CALL_MAX / 2, 1);
      logs.push(values.map((value) => toJson(value)));
    });
    if (guest === void 0) return void 0;
    try {
      guest.instantiate();
    } finally {
      for (const values of takeLogs()) buffer.add(values);
    }
    const instantiate = (random) => {
      const earlierLogs = takeLogs();
      const exports = guest.instantiate(random);
      logs = earlierLogs;
      return exports;
    };
    run({ ...guest, instantiate, takeLogs, takeLines: () => [] }, buffer);
  } catch (error) {
    const kinds = [GuestError, GuestExceptionError, LimitExceededError];
    if (!kinds.some((kind) => error instanceof kind)) throw error;
  }
  return buffer.output;
}

// engine/counterexamples/build_failure_report.ts
var STALL_EVENTS_MAX = 300;
var START_LENGTH_MAX = 2e4;
var COUNT_OF_NODES = /\b(majority|quorum)\b|\b(of|all) (the )?\d (?!ms\b|seconds?\b)[a-z]+s\b/i;
function buildFailureReport(options) {
  const { runContext, plan, check: check2, seed, declaredWorld, exports = {}, run } = options;
  const { schedule, world } = run;
  const repeatable = { runContext, scenario: scenarioOfRun(plan, seed), seed, schedule };
  const { violation, events } = investigate(run, repeatable);
  const culprit = violation.steps.at(-1) ?? world.step;
  const { monitor, plans = [] } = check2;
  const isInevitable = listPlans([{ plans }]).find((each) => each.isInevitable)?.isInevitable;
  const pointOfNoReturn = monitor && findPointOfNoReturn({ ...repeatable, steps: run.steps, monitor, isInevitable });
  const details = readViolationDetails(violation, events.length, world.nodes);
  const namedNodes = listNamedNodes(details.sentence);
  const idleNodes = findIdleNodes({ ...run, events });
  const stall = idleNodes && describeStall(violation, {
    ...repeatable,
    world,
    culprit,
    events,
    suspects: [...idleNodes, ...namedNodes]
  });
  const start = describeStart(runContext.guest, createWorld({ ...repeatable, monitors: [] }));
  const firstNaN = findFirstNaN(events, start);
  const counterexample = extendToStall({
    check: check2.name,
    plan: plan.name,
    seed,
    schedule,
    program: runContext.guest.source,
    trace: {
      version: TRACE_VERSION,
      slug: runContext.slug,
      seed,
      nodes: world.nodes,
      ...listProvidedNodes(world),
      events
    },
    culprit,
    slice: causalSlice(events, violation.steps),
    ...pointOfNoReturn === void 0 ? {} : { doomedFrom: pointOfNoReturn.step },
    ...pointOfNoReturn?.isProved ? { isDoomProved: true } : {},
    ...violation.operations && { operations: violation.operations },
    ...details,
    ...stall && { stall },
    ...firstNaN && { firstNaN },
    ...JSON.stringify(start).length <= START_LENGTH_MAX && { start }
  }, repeatable);
  const trace2 = addCalls(
    {
      ...counterexample.trace,
      nodes: listLanes(counterexample, namedNodes),
      ...selectTraceFields(declaredWorld),
      events: abridgeEvents(counterexample)
    },
    { ...repeatable, monitor, exports, violation }
  );
  const lastStep = trace2.events.length;
  const output = recordFailureOutput({ ...repeatable, monitor, exports, lastStep });
  return {
    name: check2.name,
    promise: check2.promise,
    verdict: "failed",
    message: `${violation.message} ${check2.promise}`,
    counterexample: { ...counterexample, trace: trace2, ...output && { output } },
    coverage: ""
  };
}
function investigate({ violation, world, events }, run) {
  const count = countEventsToShow(violation, world);
  const observer = violation.investigate?.(violation);
  if (observer !== void 0) replayUntil(world.step, run, { observer });
  const better = observer?.finish?.();
  const lastStep = Math.max(count, ...better?.otherSteps ?? []);
  return better === void 0 || lastStep > Math.min(count + STALL_EVENTS_MAX, EVENTS_MAX) ? { violation, events: events.slice(0, count) } : { violation: better, events: recordEventsUntil(lastStep, run) };
}
function readViolationDetails(violation, eventCount, cluster = []) {
  const { label, position, exception } = violation;
  const sentence = splitViolation(violation, cluster);
  return {
    ...label !== void 0 && { label },
    sentence,
    namedSteps: listNamedSteps(sentence).filter((step) => step <= eventCount),
    ...position && { position },
    ...exception && { exception }
  };
}
function describeStall(violation, options) {
  const details = readStallDetails(violation, options.events ?? []);
  const { requestStep = 0 } = details;
  const culprit = requestStep > options.culprit + STALL_EVENTS_MAX ? requestStep : options.culprit;
  return { ...findStall({ ...options, culprit, requestStep }), ...details };
}
function readStallDetails({ awaited, harmStep, stuckSteps, underlyingCheck }, events) {
  if (harmStep !== void 0) return { harmStep };
  const first = awaited && events[awaited.sinceStep - 1];
  return {
    ...first?.kind === "command" && { requestStep: first.step },
    // The protocol is stuck in a step that did happen, so no lost message explains it.
    ...stuckSteps && { stuckSteps, losses: [] },
    ...underlyingCheck && { underlyingCheck }
  };
}
function extendToStall(counterexample, run) {
  const { trace: trace2, culprit, stall, namedSteps = [] } = counterexample;
  if (stall === void 0 || culprit > trace2.events.length) return counterexample;
  const { exchanges = [], nodes, requestStep = 0 } = stall;
  const stepMax = Math.min(Math.max(culprit, requestStep) + STALL_EVENTS_MAX, EVENTS_MAX);
  const steps = [
    ...exchanges.slice(0, 2).map(({ sentStep, arrivalStep = sentStep }) => arrivalStep),
    ...nodes.flatMap(({ handlers }) => handlers.map(({ step }) => step))
  ].filter((step) => step <= stepMax);
  const lastStep = Math.min(stepMax, stall.lastStep);
  const events = lastStep > trace2.events.length ? recordEventsUntil(lastStep, run) : trace2.events;
  const extend = (shownSteps, length = 0) => ({
    ...counterexample,
    trace: {
      ...trace2,
      events: events.slice(0, Math.max(trace2.events.length, length, ...shownSteps))
    },
    namedSteps: [.../* @__PURE__ */ new Set([...namedSteps, ...shownSteps])]
  });
  const lastNews = findLastNews(events.slice(Math.max(culprit, requestStep), lastStep));
  const chances = steps.filter((step) => nodes[0]?.handlers.some((each) => each.step === step));
  const extensions = [
    extend(steps, lastNews),
    ...[steps, chances, steps.slice(0, 1)].map((shownSteps) => extend(shownSteps))
  ];
  return extensions.find((each) => countRows(each) <= EVENTS_SHOWN) ?? counterexample;
}
function findLastNews(events) {
  const bySort = Map.groupBy(
    events,
    ({ node, from, kind, payload, effects }) => [node, from, kind === "fire" ? payload : findType(payload), effects.map(({ kind: kind2 }) => kind2)].join()
  );
  return Math.max(0, ...[...bySort.values()].map(([first]) => first.step));
}
function listLanes(counterexample, namedNodes) {
  const { trace: trace2, stall, sentence = [] } = counterexample;
  if (COUNT_OF_NODES.test(joinSentence(sentence))) return [...trace2.nodes];
  const named = [
    ...namedNodes,
    ...stall?.nodes.map(({ node }) => node) ?? [],
    ...stall?.exchanges?.flatMap(({ from, to }) => [from, ...to]) ?? [],
    ...listExplainedSteps(counterexample).flatMap((step) => trace2.events[step - 1]?.effects.flatMap(({ to }) => to ?? []) ?? [])
  ];
  const involved = trace2.nodes.filter(
    (node) => trace2.events.some((event) => eventInvolvesNode(event, node))
  );
  return trace2.nodes.filter(
    (node) => involved.length === 0 || involved.includes(node) || named.includes(node)
  );
}
function eventInvolvesNode({ node, from, message }, other) {
  const linkNodes = message?.replace(/#.*/, "").split(">") ?? [];
  return node === other || from === other || linkNodes.includes(other);
}

// engine/monitors/combine_monitors.ts
function combineMonitors(...factories) {
  return (runContext, scenario) => new CombinedMonitor(factories.map((create) => create(runContext, scenario)));
}
var CombinedMonitor = class {
  constructor(monitors) {
    this.monitors = monitors;
    this.observedKinds = selectKinds(...monitors);
  }
  monitors;
  observedKinds;
  observe(moment, observation) {
    return this.monitors.map((monitor) => monitor.observe(moment, observation)).find(Boolean);
  }
  finish() {
    let undecided;
    for (const monitor of this.monitors) {
      try {
        const violation = monitor.finish?.();
        if (violation !== void 0) return violation;
      } catch (error) {
        if (!(error instanceof UndecidedError)) throw error;
        undecided ??= error;
      }
    }
    if (undecided !== void 0) throw undecided;
  }
  hasJudged() {
    const answers = this.monitors.map((monitor) => monitor.hasJudged?.());
    if (answers.includes(true)) return true;
    return answers.includes(void 0) ? void 0 : false;
  }
  describeProgress() {
    return combineProgress(this.monitors);
  }
};
function combineProgress(monitors) {
  const all = monitors.flatMap((monitor) => monitor.describeProgress?.() ?? []);
  if (all.length === 0) return void 0;
  const findLongest = (field) => {
    const times = all.flatMap((progress) => progress[field] ?? []);
    return times.length === 0 ? void 0 : Math.max(...times);
  };
  return {
    recoveryMs: findLongest("recoveryMs"),
    commandMs: findLongest("commandMs"),
    createClients: all.find(({ createClients }) => createClients)?.createClients
  };
}

// engine/schedulers/create_ending.ts
function createEnding(ending, seed) {
  const random = new Random(seed, `end of ${ending.planName}`);
  const close = (world, run) => {
    const bodies = world.commands.map(({ command }) => command.body);
    const clients = ending.createClients?.({ random, nodes: world.nodes, bodies }) ?? repeatLastCommand(world, ending);
    const commands = new CommandSource(world, random, Infinity, () => clients);
    world.watch(commands, () => run(new Closing(world, ending, commands), commands.hasLeaders));
  };
  return {
    patienceMs: ending.isHard ? ending.recoveryMs : 0,
    recover: (world) => close(world, (closing) => closing.recover()),
    end(world) {
      if (ending.isOnRequest) return;
      if (world.nodes.some((_, node) => isStandIn(world, node) && world.countSent(node) > 0)) {
        return;
      }
      close(world, (closing, hasLeaders) => {
        if (world.currentCalm === void 0 && world.miss === void 0) {
          closing.addLastFault(random);
        }
        const mayBeBrief = ending.isHard && hasLeaders && closing.findLateCommand() === void 0;
        if (!mayBeBrief || !closing.servesSoon()) closing.recover();
      });
    }
  };
}
function repeatLastCommand(world, ending) {
  const last = world.commands.findLast(({ node }) => !isStandIn(world, world.indexOf(node)));
  if (last === void 0 || hasUniqueValues(ending.world)) return sendLast();
  return sendLast({ node: last.node, client: last.command.client, body: last.command.body });
}

// engine/schedulers/find_ending.ts
function findEnding(suite, plan, runContext) {
  if (plan.kind === "search") return void 0;
  const world = plan.world ?? suite.world;
  const progress = combineProgress(
    listChecksOf(suite.checks, plan).map(({ monitor }) => monitor(runContext, plan.scenario))
  );
  const recoveryMs = progress?.recoveryMs ?? findLongestDeadlineMs(world) ?? (plan.scenario.settleMs || void 0);
  if (progress === void 0 || recoveryMs === void 0) return void 0;
  const { basicWork = {}, otherBasicWork = {} } = suite.scoring ?? {};
  const isBasic = [basicWork, otherBasicWork].flatMap(Object.values).includes(plan.name);
  const isHard = (plan.kind === "swarm" || suite.isHidden === true && !plan.isPublic) && !isBasic;
  const planName = isHard ? plan.name : "";
  const isOnRequest = suite.isEarlyStage === true && plan.kind === "script";
  const ending = { ...progress, recoveryMs, planName, world, isHard, isOnRequest };
  return { ...ending, createForRun: (seed) => createEnding(ending, seed) };
}

// engine/run_plan.ts
function runPlan(suite, plan, suiteContext, options = {}) {
  const { isWanted = () => true, monitorSeed, renewGuest = () => suiteContext.guest } = options;
  const ending = findEnding(suite, plan, {
    ...suiteContext,
    seed: monitorSeed ?? suiteContext.seed
  });
  const runContext = { ...suiteContext, ending };
  const checks = listChecksOf(suite.checks, plan).filter(isWanted);
  const indexes = /* @__PURE__ */ new WeakMap();
  const askingIndexes = /* @__PURE__ */ new Set();
  const skippingIndexes = /* @__PURE__ */ new Set();
  const monitors = checks.map((check2, index) => {
    const watchCalls = createCallWatcher(() => askingIndexes.add(index));
    const onSkip = () => void skippingIndexes.add(index);
    return (context, scenario) => {
      const [guest2, seed] = [watchCalls(context.guest), monitorSeed ?? context.seed];
      const monitor = check2.monitor({ ...context, guest: guest2, seed, onSkip }, scenario);
      indexes.set(monitor, index);
      return monitor;
    };
  });
  const violatedIndexes = /* @__PURE__ */ new Set();
  const onViolation = (monitor) => void violatedIndexes.add(indexes.get(monitor));
  const judged = checks.map(() => false);
  const undecided = checks.map(() => void 0);
  const onFinish = (world) => {
    for (const monitor of world.monitors) {
      const index = indexes.get(monitor);
      if (index === void 0) continue;
      judged[index] ||= monitor.hasJudged?.() ?? ((world.hasEffects || askingIndexes.has(index)) && world.miss === void 0);
      undecided[index] ??= world.undecided.get(monitor);
    }
    runContext.onFinish?.(world);
  };
  const result = runUntilLimit(plan, { ...runContext, onViolation, onFinish }, monitors);
  let guest;
  const found = monitors.map((monitor, index) => {
    if (result.found[index] !== void 0 || !violatedIndexes.has(index)) {
      return result.found[index];
    }
    guest ??= renewGuest();
    return runUntilLimit(plan, { ...runContext, guest }, [monitor]).found[0];
  });
  result.judged?.forEach((isJudged, index) => judged[index] ||= isJudged);
  const skipped = checks.map((_, index) => skippingIndexes.has(index));
  return { ...result, checks, found, judged, skipped, undecided };
}
function createCallWatcher(onCall) {
  let last;
  return (guest) => {
    if (last?.guest === guest) return last.wrapper;
    const enter = () => {
      onCall();
      guest.enter();
    };
    last = { guest, wrapper: { ...guest, enter } };
    return last.wrapper;
  };
}
function runUntilLimit(plan, runContext, monitors) {
  try {
    return plan.run(runContext, monitors);
  } catch (error) {
    const part = { found: [], coverage: `a part of "${plan.name}"` };
    if (error instanceof LimitExceededError) return { ...part, limit: error };
    if (error instanceof UndecidedError) return { ...part, cutOff: error.message };
    throw error;
  }
}

// engine/counterexamples/report_endless_run.ts
var NAMED_STEPS_MAX = 4;
var InputRecorder = class extends Recorder {
  constructor(guest, seed) {
    super(guest, { eventsMax: 0 });
    this.seed = seed;
  }
  seed;
  inputs = /* @__PURE__ */ new Map();
  world;
  deliver(world, message, torn) {
    super.deliver(this.world = world, message, torn);
    this.inputs.set(world.step, message);
  }
  fire(world, timer, torn) {
    super.fire(this.world = world, timer, torn);
    this.inputs.set(world.step, timer);
  }
};
function reportEndlessRun(options) {
  const { runContext, plan, check: check2, reason } = options;
  const { name, promise } = check2;
  let last;
  const createRecorder = (seed2) => last = new InputRecorder(runContext.guest, seed2);
  runPlan(
    options.suite,
    plan,
    { ...runContext, createRecorder },
    { isWanted: (each) => each.name === name }
  );
  const loop = last?.world?.cutOff === void 0 ? void 0 : findLoop(last.inputs);
  if (last === void 0 || loop === void 0) return null;
  const { seed } = last;
  const base = { runContext, scenario: scenarioOfRun(plan, seed), seed };
  try {
    const events = recordEventsUntil(loop.nextStep + 1, { ...base, schedule: last.schedule });
    const schedule = splitSchedule(
      { ...last, events, world: last.world },
      { step: loop.nextStep, isInstead: false }
    ).before;
    const violation = describeLoop(loop, reason);
    const run = { ...replayScenario({ ...base, schedule }), violation };
    const report = buildFailureReport({ ...options, check: { name, promise }, seed, run });
    return { ...report.counterexample, isEndless: true };
  } catch (error) {
    if (error instanceof LimitExceededError) return null;
    throw error;
  }
}
function findLoop(inputs) {
  const names = groupBusyInputs([...inputs.values()].slice(-RECENT_COUNT)).map(([input]) => nameInput(input));
  const depths = /* @__PURE__ */ new Map();
  let end = 0;
  for (const [step, input] of inputs) {
    if (step >= EVENTS_MAX || !names.includes(nameInput(input))) continue;
    depths.set(step, 1 + (depths.get(input.causeStep) ?? 0));
    if (nameInput(input) === names[0] && depths.get(step) > (depths.get(end) ?? 0)) end = step;
  }
  const chain = [];
  for (let step = end; depths.has(step); step = inputs.get(step).causeStep) chain.unshift(step);
  for (const hasContent of [true, false]) {
    const keys = chain.map((step) => {
      const input = inputs.get(step);
      return `${input.node} ${nameInput(input)} ${hasContent && digest(input.payload)}`;
    });
    const next = keys.findIndex((key, place) => keys.indexOf(key) < place);
    if (next < 0) continue;
    const round = chain.slice(keys.indexOf(keys[next]), next);
    return { originStep: inputs.get(chain[0]).causeStep, round, nextStep: chain[next] };
  }
}
function describeLoop({ originStep, round, nextStep }, reason) {
  const origin = originStep === 0 ? "when the nodes start" : `at step ${originStep}`;
  const steps = round.length > NAMED_STEPS_MAX ? `steps ${round[0]} to ${round.at(-1)}` : `${round.length > 1 ? "steps" : "step"} ${joinNames(round.map(String))}`;
  return {
    message: `A loop begins ${origin}. One round of it takes ${steps}, and the next one starts at step ${nextStep}. ${reason}`,
    steps: round,
    otherSteps: [originStep, nextStep],
    label: "and so on"
  };
}

// engine/scoring/has_held.ts
function hasHeld(check2) {
  return check2.verdict === "passed" || check2.verdict === "not run" && check2.isUnreached === true;
}

// engine/scoring/award_points.ts
var POINTS_MAX = 100;
var POINTS_PER_CHECK = 20;
var BASIC_POINTS = 40;
var COSTLY_CHECKS_MAX = (POINTS_MAX - BASIC_POINTS) / POINTS_PER_CHECK;
var NO_BASIC_WORK = {
  score: 0,
  scoreReason: "The program does not get through the simplest runs yet. It earns no points until it does."
};
function awardPoints(scoring, { checks, doesBasicWork: doesBasicWork2 = false }) {
  const hasPassedAll = checks.every(({ verdict }) => verdict === "passed");
  if (hasPassedAll) return { score: POINTS_MAX, scoreReason: "Every check passed." };
  const open = checks.filter((check2) => !hasHeld(check2));
  if (open.length === 0) {
    return doesBasicWork2 ? { score: POINTS_MAX, scoreReason: "No check failed." } : NO_BASIC_WORK;
  }
  const openRules = open.filter((check2) => isSafetyRule(scoring, check2));
  const costly = open.filter(({ verdict }) => verdict !== "not run");
  const failsOnlyAfterFaults = openRules.length === 0 && costly.every(needsFault) && !checks.some(({ isUnreached }) => isUnreached);
  if (!doesBasicWork2 && !failsOnlyAfterFaults) return NO_BASIC_WORK;
  const failures = open.filter(({ verdict }) => verdict === "failed");
  const isSettled = arePointsSettled(scoring, { checks: failures, doesBasicWork: doesBasicWork2 });
  if (!isSettled && openRules.some(({ verdict }) => verdict !== "failed")) {
    return {
      score: BASIC_POINTS / 2,
      scoreReason: `The basic work earns ${BASIC_POINTS} points. Grading stopped before it could judge all main safety rules, which halves that to ${BASIC_POINTS / 2}.`
    };
  }
  const count = Math.max(1, countCostly(costly));
  const { points, calculation: deduction } = deductPoints(count);
  const calculation = count < costly.length ? `Some of these failures often come from one mistake, and count together. ${deduction}` : deduction;
  if (openRules.length > 0) {
    const scoreReason = `${calculation} A broken main safety rule halves that to ${points / 2}.`;
    return { score: points / 2, scoreReason };
  }
  return { score: points, scoreReason: `${calculation} All main safety rules hold.` };
}
function arePointsSettled(scoring, { checks, doesBasicWork: doesBasicWork2 = false }) {
  const rules = checks.filter((check2) => isSafetyRule(scoring, check2));
  if (rules.some(({ verdict }) => verdict === "ran out")) return true;
  const failures = checks.filter(({ verdict }) => verdict === "failed");
  const isUnsafe = rules.length > 0;
  return doesBasicWork2 ? isUnsafe && countCostly(failures) >= COSTLY_CHECKS_MAX : isUnsafe || !failures.every(needsFault);
}
function countCostly(checks) {
  return checks.filter(({ isBackstop }) => !isBackstop).length;
}
function isSafetyRule({ safetyRules }, { name }) {
  return safetyRules === "all" || safetyRules.includes(name);
}
function deductPoints(checkCount) {
  const points = POINTS_MAX - POINTS_PER_CHECK * checkCount;
  const checks = checkCount === 1 ? "1 check costs" : `${checkCount} checks cost`;
  const cost = `${checks} ${POINTS_PER_CHECK} points${checkCount === 1 ? "" : " each"}`;
  return points < BASIC_POINTS ? { points: BASIC_POINTS, calculation: `${cost}, but the basic work keeps ${BASIC_POINTS}.` } : { points, calculation: `${cost}, which leaves ${points}.` };
}
var FAULT_KINDS2 = [
  "drop",
  "duplicate",
  "crash",
  "pause",
  "cut",
  "skew"
];
function needsFault({ counterexample }) {
  return counterexample?.schedule.some(
    (action) => FAULT_KINDS2.includes(action.kind) || "torn" in action && action.torn !== void 0
  ) ?? false;
}

// engine/scoring/does_basic_work.ts
var WORK_SHARE = 1 / 8;
function doesBasicWork(suite, guest, seed) {
  const { basicWork = {}, otherBasicWork } = suite.scoring ?? {};
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  return [basicWork, otherBasicWork].some(
    (work) => work !== void 0 && passesAll(suite, work, runContext)
  );
}
function passesAll(suite, work, runContext) {
  return listBasicRuns(suite, work).every(({ check: check2, plan }) => {
    const result = runPlan(suite, plan, runContext, {
      isWanted: ({ name }) => name === check2.name
    });
    const { found: [run], judged: [hasJudged], undecided: [doubt], exception, cutOff, limit } = result;
    return hasJudged && [run, doubt, exception, cutOff, limit].every((each) => each === void 0);
  });
}
function doesBasicWorkWithinLimit(suite, guest, { seed, workMax = SUITE_WORK_MAX }) {
  return doesBasicWork(suite, limitWork(guest, WORK_SHARE * workMax).guest, seed);
}
function listBasicRuns({ slug, checks, scoring }, work = scoring?.basicWork ?? {}) {
  return Object.entries(work).map(([checkName, planName]) => {
    const check2 = checks.find(({ name }) => name === checkName);
    const plan = check2 && listPlans([check2]).find(({ name }) => name === planName);
    if (check2 === void 0 || plan === void 0) {
      throw new Error(
        `${slug} has no check "${checkName}" with a plan "${planName}": fix scoring.basicWork`
      );
    }
    return { check: check2, plan };
  });
}

// engine/scoring/find_worst_outcome.ts
function findWorstOutcome(results) {
  if (results.some(({ verdict }) => verdict === "failed")) return "failed";
  return results.some(({ verdict }) => verdict === "ran out") ? "ran out" : "passed";
}

// engine/scoring/score_results.ts
function scoreResults({ scoring }, results) {
  const { checks } = results;
  const points = scoring === void 0 ? { score: computePercentPassed(results) } : awardPoints(scoring, results);
  const worst = findWorstOutcome(checks);
  const isUnjudged = points.score === 0 && checks.some(({ isUnreached }) => isUnreached);
  return { verdict: worst === "passed" && isUnjudged ? "ran out" : worst, ...points };
}
function computePercentPassed({ checks }) {
  const own = checks.filter(({ name, isUnreached }) => name !== NO_EXCEPTION.name && !isUnreached);
  const passed = own.filter(({ verdict }) => verdict === "passed");
  return own.length === 0 ? 0 : Math.floor(100 * passed.length / own.length);
}

// engine/run_suite.ts
var SAMPLE_EVENTS_MAX = 5e4;
var FAILED_EVENTS_MAX = 5e5;
var COUNTEREXAMPLES_BYTES_MAX = 195e4;
var RESERVED_BYTES = 15e4;
var SMALL_COUNTEREXAMPLE_BYTES_MAX = 1e5;
var TOO_LONG_TO_SHOW = "This run is too large to show here.";
var UNREACHED = "Not judged: what this check looks at never happened in the runs of this program.";
var SKIPPED = "Not judged: this check found no mistake, but had to skip its largest test. The program needs too much work or data for that test.";
function runSuite(suite, guest, options) {
  setNotation(guest.notation);
  return new SuiteRun(suite, guest, options).run();
}
var SuiteRun = class {
  #suite;
  #options;
  #runContext;
  /** The program as the plans get it. Explanations have budgets of their own. */
  #limited;
  #workMax;
  #checks;
  /** All plans, in execution order. */
  #plans;
  /** By check: its last plan. If the check still holds after it, it passes. */
  #lastPlans = /* @__PURE__ */ new Map();
  #results = /* @__PURE__ */ new Map();
  #coverage = /* @__PURE__ */ new Map();
  /**
   * By check: why one of its runs was stopped early. The check can still fail, but no longer pass.
   */
  #cutOffs = /* @__PURE__ */ new Map();
  /** Names of the checks that have seen their situation: see `Monitor.hasJudged`. */
  #judged = /* @__PURE__ */ new Set();
  /** Names of the checks that have left out one of their own tests: see `RunContext.onSkip`. */
  #skipped = /* @__PURE__ */ new Set();
  /** By check: its first failure as a backstop. A failure in its own plans takes precedence. */
  #backstopFailures = /* @__PURE__ */ new Map();
  /** Number of events in all plans except searches. */
  #eventsRun = 0;
  /** Size of all counterexamples, as JSON. */
  #counterexamplesBytes = 0;
  #knownBasicWork;
  constructor(suite, guest, options) {
    this.#suite = suite;
    this.#options = options;
    const { seed, only, sample, effort, moreRuns, workMax = SUITE_WORK_MAX } = options;
    this.#limited = limitWork(guest, workMax);
    this.#workMax = workMax;
    const stats = { schedules: 0, events: 0, states: 0 };
    this.#runContext = { guest, seed, slug: suite.slug, stats, sample, effort };
    const isWanted = (plan) => moreRuns === void 0 || isRandomPlan(plan);
    this.#checks = suite.checks.filter(
      (check2) => (only?.includes(check2.name) ?? true) && (moreRuns === void 0 || listPlans([check2]).some(isRandomPlan))
    );
    this.#plans = sortPlansByCost(listPlans(this.#checks)).filter(isWanted);
    for (const check2 of this.#checks) {
      const plans = new Set(listPlans([check2]));
      this.#lastPlans.set(check2.name, this.#plans.findLast((plan) => plans.has(plan)));
    }
  }
  run() {
    this.#runContext.guest.instantiate();
    for (const check2 of this.#checks) if (check2.plans.length === 0) this.#reportHeld(check2);
    for (const plan of this.#plans) {
      if (this.#hasSeenEnough() || !this.#runPlan(plan)) break;
    }
    this.#reportUndecided();
    const names = [NO_EXCEPTION.name, ...this.#checks.map((check2) => check2.name)];
    const checks = names.map((name) => this.#results.get(name));
    const { stats } = this.#runContext;
    const asksForBasicWork = this.#suite.scoring !== void 0 && checks.some(({ verdict: verdict2 }) => verdict2 !== "passed");
    const results = {
      checks,
      ...asksForBasicWork && { doesBasicWork: this.#doesBasicWork() }
    };
    const { verdict, score } = scoreResults(this.#suite, results);
    return { verdict, score, ...results, stats };
  }
  /**
   * Returns whether the remaining plans can be skipped: when confirming an earlier result, after
   * `SAMPLE_EVENTS_MAX` events; otherwise once the points are settled, or after `FAILED_EVENTS_MAX`.
   */
  #hasSeenEnough() {
    const { sample, stats } = this.#runContext;
    if (sample !== void 0) return stats.events > SAMPLE_EVENTS_MAX;
    if (this.#stopsForPoints()) return true;
    if (this.#eventsRun <= FAILED_EVENTS_MAX) return false;
    if (this.#cutOffs.size > 0) return true;
    return this.#isSettled();
  }
  /** Plans may do less only then. Otherwise, one mistake could hide another that costs more. */
  #isSettled() {
    return this.#suite.scoring === void 0 ? this.#hasFailed() : this.#arePointsSettled();
  }
  #stopsForPoints() {
    return this.#options.stopsWhenSettled === true && this.#arePointsSettled();
  }
  #arePointsSettled() {
    const { scoring } = this.#suite;
    if (scoring === void 0 || !this.#hasFailed()) return false;
    const stopped = this.#checks.filter(({ name }) => this.#cutOffs.has(name) && !this.#results.has(name)).map((check2) => createRanOutResult(check2, ""));
    const checks = [...this.#results.values(), ...stopped].filter(
      ({ verdict }) => verdict === "failed" || verdict === "ran out"
    );
    return arePointsSettled(scoring, { checks, doesBasicWork: this.#doesBasicWork() });
  }
  #doesBasicWork() {
    const { guest } = this.#runContext;
    return this.#knownBasicWork ??= doesBasicWorkWithinLimit(this.#suite, guest, this.#options);
  }
  #hasFailed() {
    return [...this.#results.values()].some(({ verdict }) => verdict === "failed");
  }
  /** Runs a plan. Returns false if the program threw or exceeded a limit, which ends the suite. */
  #runPlan(plan) {
    const checks = listChecksOf(this.#checks, plan).filter((check2) => this.#needsRuns(check2));
    if (checks.length === 0) return true;
    this.#options.onPlan?.();
    try {
      const result = this.#collectResult(plan, checks);
      this.#reportPlanResult(plan, result);
      if (result.limit !== void 0) throw result.limit;
      return result.exception === void 0 && this.#limited.hasWorkLeft();
    } catch (error) {
      if (!(error instanceof LimitExceededError)) throw error;
      const { message, position } = error;
      checks.filter(({ name }) => !this.#results.has(name)).forEach((check2, index) => {
        const result = index === 0 && error instanceof EndlessRunError ? this.#explainCutOff(plan, check2, message) : createRanOutResult(check2, message);
        this.#report({ ...result, ...position && { position } });
      });
      return false;
    }
  }
  /**
   * Returns whether a check still needs runs. A check with a stopped run can only fail, which is
   * irrelevant once another check has failed.
   */
  #needsRuns({ name }) {
    return !this.#results.has(name) && !(this.#cutOffs.has(name) && this.#hasFailed());
  }
  #collectResult(plan, checks) {
    const { guest, hasWorkLeft } = this.#limited;
    const { seed, moreRuns } = this.#options;
    const runContext = { ...this.#runContext, guest, isSettled: this.#isSettled(), ...moreRuns };
    const eventsBefore = runContext.stats.events;
    const result = runPlan(this.#suite, plan, runContext, {
      isWanted: ({ name }) => checks.some((check2) => check2.name === name),
      monitorSeed: runContext.seed === seed ? void 0 : seed,
      renewGuest: () => limitWork(this.#runContext.guest, this.#workMax).guest
    });
    if (plan.kind !== "search") this.#eventsRun += runContext.stats.events - eventsBefore;
    return hasWorkLeft() || result.limit ? result : { ...result, cutOff: TOO_MUCH_WORK_MESSAGE };
  }
  #reportPlanResult(plan, result) {
    const isComplete = result.exception === void 0 && result.limit === void 0;
    result.checks.forEach((check2, index) => {
      this.#coverage.set(check2.name, [...this.#coverageOf(check2), result.coverage]);
      if (result.judged[index]) this.#judged.add(check2.name);
      if (result.skipped[index] && !isBackstopOf(check2, plan)) this.#skipped.add(check2.name);
      const run = result.found[index];
      const isUndecided = result.cutOff === void 0;
      const reason = result.cutOff ?? result.undecided[index];
      if (run !== void 0) this.#recordFailure(plan, check2, run);
      else if (reason !== void 0) this.#cutOffs.set(check2.name, { reason, plan, isUndecided });
      else if (isComplete && this.#lastPlans.get(check2.name) === plan) this.#reportHeld(check2);
      if (this.#lastPlans.get(check2.name) === plan) this.#reportBackstopFailure(check2);
    });
    if (result.exception !== void 0) {
      this.#report(this.#explain(plan, NO_EXCEPTION, result.exception));
    }
  }
  #recordFailure(plan, check2, run) {
    if (this.#stopsForPoints()) return;
    const explain = () => this.#explain(plan, check2, run);
    if (!isBackstopOf(check2, plan)) this.#report(explain());
    else if (!this.#backstopFailures.has(check2.name)) {
      this.#backstopFailures.set(check2.name, explain);
    }
  }
  #reportBackstopFailure({ name }) {
    const explain = this.#backstopFailures.get(name);
    if (explain === void 0 || this.#results.has(name) || this.#stopsForPoints()) return;
    this.#report({ ...explain(), ...!this.#cutOffs.has(name) && { isBackstop: true } });
  }
  /** Shrinks a failing run and describes it for the learner. */
  #explain(plan, check2, run) {
    const runContext = this.#runContext;
    const { timeShrinking = (work) => work(), keepsScripts } = this.#options;
    const shorten2 = keepsScripts && "record" in plan ? { all: cutAtFailure, stalls: shrinkUnlessStalled }[keepsScripts] : shrink;
    return timeShrinking(() => {
      const shrunk = shorten2({
        ...run,
        runContext,
        scenario: scenarioOfRun(plan, run.seed),
        keepsSeed: plan.scenarioOf !== void 0,
        monitor: check2.monitor,
        backlogMax: this.#suite.world?.commands?.backlogMax,
        allowedFaults: this.#suite.world?.faults
      });
      if (shrunk === void 0) {
        throw new Error(`Cannot reproduce ${check2.name} in plan ${plan.name}`);
      }
      const report = buildFailureReport({
        runContext,
        plan,
        check: check2,
        seed: shrunk.seed,
        declaredWorld: this.#suite.world,
        exports: this.#suite.exports,
        run: shrunk
      });
      return this.#fitIn({ ...report, coverage: describeCoverage(this.#coverageOf(check2)) });
    });
  }
  /** Returns the result of a check with a stopped run, and that run if it is wanted. */
  #explainCutOff(plan, check2, reason) {
    const result = createRanOutResult(check2, reason);
    if (!this.#options.showsEndlessRun || reason === TOO_MUCH_WORK_MESSAGE) return result;
    const { world: declaredWorld, exports } = this.#suite;
    const runContext = { ...this.#runContext, stats: { ...this.#runContext.stats } };
    const options = { suite: this.#suite, runContext, plan, check: check2, declaredWorld, exports, reason };
    return { ...result, counterexample: reportEndlessRun(options) };
  }
  /** Removes the counterexample of a failure if there is no room for it. The check still fails. */
  #fitIn(failure) {
    const { culprit, schedule } = failure.counterexample;
    const bytes = new TextEncoder().encode(JSON.stringify(failure.counterexample)).length;
    const reservedBytes = bytes > SMALL_COUNTEREXAMPLE_BYTES_MAX ? RESERVED_BYTES : 0;
    const isTooLong = Math.max(culprit, schedule.length) > EVENTS_MAX || this.#counterexamplesBytes + bytes + reservedBytes > COUNTEREXAMPLES_BYTES_MAX;
    if (isTooLong) {
      const { message, promise } = failure;
      const observation = message.slice(0, message.length - promise.length);
      return {
        ...failure,
        message: `${observation}${TOO_LONG_TO_SHOW} ${promise}`,
        counterexample: null,
        isTooLongToShow: true
      };
    }
    this.#counterexamplesBytes += bytes;
    return failure;
  }
  /** Reports a check that has held in its last plan. */
  #reportHeld(check2) {
    if (this.#cutOffs.has(check2.name) || this.#backstopFailures.has(check2.name)) return;
    const result = {
      ...createEmptyResult(check2),
      coverage: describeCoverage(this.#coverageOf(check2))
    };
    const message = this.#explainUnjudged(check2);
    if (message === void 0) this.#report({ ...result, verdict: "passed" });
    else this.#report({ ...result, verdict: "not run", message, isUnreached: true });
  }
  #explainUnjudged({ name }) {
    if (this.#options.sample !== void 0) return void 0;
    if (this.#skipped.has(name)) return SKIPPED;
    return this.#judged.has(name) ? void 0 : UNREACHED;
  }
  /** Reports the checks that no plan has decided. */
  #reportUndecided() {
    this.#checks.forEach((check2) => this.#reportBackstopFailure(check2));
    const stoppedCheck = this.#checks.find(
      ({ name }) => this.#cutOffs.has(name) && !this.#results.has(name)
    );
    if (stoppedCheck !== void 0) {
      const { plan, reason: reason2 } = this.#cutOffs.get(stoppedCheck.name);
      this.#report(this.#explainCutOff(plan, stoppedCheck, reason2));
    }
    const stoppingResult = [...this.#results.values()].find(
      (result) => result.name === NO_EXCEPTION.name || result.verdict === "ran out"
    );
    const reason = this.#explainNotRun(stoppingResult);
    if (!this.#results.has(NO_EXCEPTION.name)) {
      const verdict = stoppingResult === void 0 && !this.#stopsForPoints() ? "passed" : "not run";
      this.#report({ ...createEmptyResult(NO_EXCEPTION), verdict });
    }
    for (const check2 of this.#checks) {
      if (this.#results.has(check2.name)) continue;
      const cutOff = this.#cutOffs.get(check2.name);
      const message = cutOff?.isUndecided ? `Not judged. ${cutOff.reason}` : `Not judged: ${reason}.`;
      this.#report({ ...createEmptyResult(check2), verdict: "not run", message });
    }
  }
  #explainNotRun(stopped) {
    if (stopped?.name === NO_EXCEPTION.name) {
      return "the program threw an exception before the check was done";
    }
    if (stopped !== void 0) return "the program exceeded a limit before the check was done";
    return this.#stopsForPoints() ? "grading stopped early. Fix the failed checks first" : "another check failed, and the program had already taken many steps";
  }
  #coverageOf(check2) {
    return this.#coverage.get(check2.name) ?? [];
  }
  #report(result) {
    this.#results.set(result.name, result);
    this.#options.onCheck?.(result);
  }
};
function createEmptyResult(check2) {
  return {
    name: check2.name,
    promise: check2.promise,
    message: "",
    counterexample: null,
    coverage: ""
  };
}
function createRanOutResult(check2, message) {
  return { ...createEmptyResult(check2), verdict: "ran out", message };
}

// engine/public_check_seed.ts
var PUBLIC_CHECK_SEED = 1;

// engine/with_public_plans.ts
var originals = /* @__PURE__ */ new WeakMap();
function withPublicPlans(hidden, examples = { checks: [] }, ownMonitors = []) {
  const hiddenPlans = listPlans(hidden.checks);
  const hiddenNames = new Set(hiddenPlans.map(({ name }) => name));
  const copies = new Map(
    listPlans(examples.checks).map((plan) => [
      plan,
      hiddenPlans.find((each) => originals.get(each) === plan) ?? copyPlan(plan, hiddenNames)
    ])
  );
  const listAdded = (example, ownPlans) => listMonitoredPlans(example).filter(({ plan }) => !ownPlans.includes(plan) && !ownPlans.includes(copies.get(plan))).map(({ plan, monitor }) => ({ plan: copies.get(plan), monitor: withPublicSeed(monitor) }));
  const checks = hidden.checks.map((check2) => {
    const example = examples.checks.find(({ name }) => name === check2.name);
    if (example === void 0) return check2;
    const added = listAdded(example, listPlans([check2])).map((entry) => ownMonitors.includes(check2.name) ? entry.plan : entry);
    return { ...check2, plans: [...check2.plans, ...added] };
  });
  const backstops = examples.checks.filter(({ name }) => !checks.some((check2) => check2.name === name)).map((example) => ({
    ...example,
    plans: listAdded(example, []).map((entry) => ({ ...entry, isBackstop: true }))
  }));
  return { ...hidden, isHidden: true, checks: [...checks, ...backstops] };
}
function copyPlan(plan, hiddenNames) {
  const copy = {
    ...plan,
    // Counterexamples refer to a plan by its name.
    name: hiddenNames.has(plan.name) ? `${plan.name} (public)` : plan.name,
    isPublic: true,
    run(runContext, monitors) {
      const seed = runContext.effort === void 0 ? PUBLIC_CHECK_SEED : runContext.seed;
      return plan.run({ ...runContext, seed }, monitors);
    }
  };
  originals.set(copy, plan);
  return copy;
}
function withPublicSeed(monitor) {
  return (runContext, scenario) => monitor({ ...runContext, seed: PUBLIC_CHECK_SEED }, scenario);
}

// engine/schedulers/batch_edges.ts
var EDGE_SHARE_MAX = 0.6;
var OCCURRENCES_MAX = 3;
var FIELDS_MAX2 = 8;
var DEPTH_MAX4 = 3;
var EdgeFinder = class {
  /** Index of the command that is running. */
  command = 0;
  #steps = [];
  /** By node and key: the last value on the disk. */
  #values = /* @__PURE__ */ new Map();
  #current;
  #effectCount = 0;
  /** By node: the exercise's code, whose effects don't count. */
  provided = /* @__PURE__ */ new Map();
  observe({ node, step }, observation) {
    const { kind } = observation;
    if (kind === "deliver" || kind === "fire" || kind === "command") {
      this.#current = { node, step, command: this.command, crashPoints: [0], shape: [] };
      this.#effectCount = 0;
      return;
    }
    this.#effectCount++;
    const description = this.#describeEffect(node, observation);
    if (description === void 0 || this.#current?.step !== step) return;
    const { shape, crashPoints } = this.#current;
    if (shape.length === 0) this.#steps.push(this.#current);
    if (shape.at(-1) !== description) shape.push(description);
    else if (crashPoints.length > shape.length + 1) crashPoints.pop();
    crashPoints.push(this.#effectCount);
  }
  /** Returns the first edge of each shape, then the second of each, and so on. */
  listEdges() {
    const laterSteps = this.#steps.filter(({ command }) => command > 0);
    const groups = /* @__PURE__ */ new Map();
    for (const step of laterSteps) {
      const key = `${step.node} ${step.shape.join()}`;
      if (!groups.has(key)) groups.set(key, []);
      groups.get(key).push(step);
    }
    const rare = [...groups.values()].filter(
      ({ length }) => length <= EDGE_SHARE_MAX * this.command
    );
    return Array.from(
      { length: OCCURRENCES_MAX },
      (_, index) => rare.flatMap((steps) => steps[index] ?? [])
    ).flat();
  }
  #describeEffect(node, effect) {
    const { kind } = effect;
    const code = this.provided.get(node);
    if (!runsProgram(code)) return void 0;
    if (kind === "sync" || kind === "apply" || kind === "reply") return kind;
    if (kind === "send") {
      const { to, message } = effect;
      if (isProvidedMessage(code, to, message)) return void 0;
      return typeof message === "object" ? `send ${withoutNumbers(findType(message))}` : "send";
    }
    if (kind !== "save" && kind !== "write" || isProvidedKey(code, effect.key)) return void 0;
    const place = `${node} ${effect.key}`;
    const change = describeChange(this.#values.get(place), effect.value, DEPTH_MAX4);
    this.#values.set(place, effect.value);
    return `${kind} ${withoutNumbers(effect.key)} ${change}`;
  }
};
function describeChange(before, after, depth) {
  if (before === after) return "same";
  if (before === void 0 || before === null) return "new";
  if (after === void 0 || after === null) return "gone";
  if (typeof before !== "object" || typeof after !== "object") return "changed";
  const size = sizeOf(after);
  const growth = Math.sign(size - sizeOf(before));
  const hasFields2 = depth > 0 && size <= FIELDS_MAX2 && (growth === 0 || !Array.isArray(after));
  const changes = (hasFields2 ? Object.keys(after) : []).filter((field) => Object.hasOwn(before, field)).flatMap((field) => {
    const change = describeChange(
      Reflect.get(before, field),
      Reflect.get(after, field),
      depth - 1
    );
    return change === "same" ? [] : `${withoutNumbers(field)} ${change}`;
  });
  if (growth !== 0) changes.push(growth > 0 ? "larger" : "smaller");
  return changes.length === 0 ? "same" : `{${changes.join()}}`;
}
function sizeOf(value) {
  if (Array.isArray(value)) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : Object.keys(value).length;
}
function withoutNumbers(name) {
  return name.replace(/\d+/g, "#");
}

// engine/schedulers/plan_long_history.ts
var WORK_MAX = 6e4;
var STEP_MS2 = 50;
var SHORTER_LENGTHS = [130, 20];
var COPIED_MESSAGES_MAX = 12;
function planLongHistory(name, scenario, history) {
  return {
    kind: "walks",
    name,
    scenario,
    run(runContext, factories) {
      const runFirst = (length) => {
        const commands = history.commands.slice(0, length);
        return runOnce({ runContext, scenario, factories, history: { ...history, commands } });
      };
      const whole = runFirst(Infinity);
      if (whole.isSkipped) return { ...whole, coverage: SKIPPED_RUN };
      let { found, exception } = whole;
      for (const length of SHORTER_LENGTHS) {
        if (exception === void 0 && !found.some(Boolean)) break;
        const shorter = runFirst(length);
        if (shorter.exception === void 0 && !shorter.found.some(Boolean)) break;
        found = found.map((run, index) => shorter.found[index] ?? run);
        exception = shorter.exception ?? exception;
      }
      const { miss } = whole;
      const coverage = miss === void 0 ? `the scenario "${name}"` : MISSED_SCENARIO;
      return { found, exception, miss, coverage };
    }
  };
}
function runOnce({ runContext, scenario, factories, history }) {
  const { seed, stats, guest } = runContext;
  const log = history.createLog?.() ?? new ReplyLog();
  const observer = { observe: (moment, seen) => void log.observe(moment, seen) };
  const recorder = runContext.createRecorder?.(seed) ?? new Recorder(guest, { eventsMax: 0 });
  const monitors = factories.map((factory) => factory(runContext, scenario));
  const world = createWorld({ runContext, scenario, seed, monitors, recorder, observer });
  const skipped = { found: monitors.map(() => void 0), isSkipped: true };
  try {
    playAndFinish(world, () => {
      const [earlyCopies, lateCopies] = runHistory(world, history, log);
      for (const copy of earlyCopies) world.queue.push(copy);
      runScript(world, `run ${STEP_MS2}ms
${history.ending}`);
      for (const copy of lateCopies) world.queue.push(copy);
      runScript(world, `settle ${scenario.settleMs ?? 0}ms`);
    });
  } catch (error) {
    if (error instanceof LimitExceededError) return skipped;
    throw error;
  }
  const { violations, exception, step, miss } = world;
  stats.schedules++;
  stats.events += step;
  if (world.cutOff !== void 0) return skipped;
  const run = { seed, schedule: recorder.schedule };
  const found = violations.map((violation) => violation && run);
  return { found, exception: exception && run, miss };
}
function runHistory(world, history, log) {
  const copies = [[], []];
  const originals2 = /* @__PURE__ */ new Set();
  for (const [index, command] of history.commands.entries()) {
    if (world.work >= WORK_MAX || log.open.size > 0) break;
    runScript(world, command);
    const stepMs = index === 0 ? 1 : STEP_MS2;
    for (let ms = 0; log.open.size > 0 && ms < history.waitMsMax && !world.isOver; ms += stepMs) {
      for (const message of index === 0 ? listMessages(world) : []) {
        if (originals2.has(message) || originals2.size === COPIED_MESSAGES_MAX) continue;
        originals2.add(message);
        for (const set of copies) {
          set.push(world.duplicate(message));
          world.queue.remove(set.at(-1));
        }
      }
      runScript(world, `run ${stepMs}ms`);
    }
  }
  return copies;
}
function listMessages({ queue }) {
  return queue.items.filter(
    ({ kind, isGone, from, node }) => kind === "message" && !isGone && from !== node
  );
}
var ReplyLog = class {
  open = /* @__PURE__ */ new Set();
  observe(_, observation) {
    if (observation.kind === "command") this.open.add(observation.command.id);
    else if (observation.kind === "reply") this.open.delete(observation.id);
  }
};

// engine/schedulers/plan_batch_edges.ts
var HISTORY_WORK_MAX = 2e4;
var CRASH_STEPS_MAX = 12e3;
var STEP_MS3 = 10;
var COPIED_MESSAGES_MAX2 = 4;
function planBatchEdges(name, cluster, history) {
  const scenario = { ...cluster, faults: { ...cluster.faults, delayMs: [1, 1] } };
  return {
    kind: "walks",
    name,
    scenario,
    run: (runContext, factories) => new EdgeSweep({ runContext, scenario, factories, history }).run()
  };
}
var EdgeSweep = class {
  #options;
  #found;
  #exception;
  #runCount = 0;
  constructor(options) {
    this.#options = options;
    this.#found = options.factories.map(() => void 0);
  }
  run() {
    const { stats, sample } = this.#options.runContext;
    const crashRuns = this.#runHistory();
    const eventsMax = stats.events + CRASH_STEPS_MAX;
    for (const crashRun of crashRuns.slice(0, sample?.runs)) {
      const isDecided = this.#exception !== void 0 || !this.#found.includes(void 0);
      if (isDecided || stats.events >= eventsMax) break;
      this.#watch((world) => this.#runWithCrash(world, crashRun));
    }
    const coverage = `${this.#runCount} schedules with crashes`;
    return { found: this.#found, exception: this.#exception, coverage };
  }
  /** Runs the commands without faults, and returns the runs to try. */
  #runHistory() {
    const { commands, waitMsMax, createLog } = this.#options.history;
    const log = createLog?.() ?? new ReplyLog();
    const finder = new EdgeFinder();
    const observer = {
      observe(moment, observation) {
        log.observe(moment, observation);
        return finder.observe(moment, observation);
      }
    };
    const crashRuns = [];
    this.#watch((world, recorder) => {
      world.nodes.forEach((node, index) => finder.provided.set(node, world.states[index].provided));
      const commandEnds = [];
      for (const [index, command] of commands.entries()) {
        if (world.isOver || world.work >= HISTORY_WORK_MAX || log.open.size > 0) break;
        finder.command = index;
        runScript(world, command);
        for (let ms = 0; log.open.size > 0 && ms < waitMsMax && !world.isOver; ms += STEP_MS3) {
          runScript(world, `run ${STEP_MS3}ms`);
        }
        commandEnds.push(recorder.schedule.length);
      }
      for (const edge of finder.listEdges()) {
        crashRuns.push(...listCrashRuns(edge, recorder, commandEnds));
      }
      if (!world.isOver) world.settle(this.#options.scenario.settleMs ?? 0);
    }, observer);
    return crashRuns;
  }
  #runWithCrash(world, { node, before, crash }) {
    const { history, scenario } = this.#options;
    const copies = [];
    const actions = [...before, crash];
    const copied = actions.filter((action) => action.kind === "deliver" && action.message.to === node).slice(-COPIED_MESSAGES_MAX2);
    for (const action of actions) {
      if (world.isOver) return;
      const message = "message" in action && copied.includes(action) && findMessage(world, action.message);
      if (message) {
        copies.push(world.duplicate(message));
        world.queue.remove(copies.at(-1));
      }
      perform(world, action);
    }
    runScript(world, `restart ${node}?
${history.ending}`);
    for (const copy of copies) world.queue.push(copy);
    runScript(world, `settle ${scenario.settleMs ?? 0}ms`);
  }
  /** Judges one run. One that exceeds a limit is skipped: a correct program may be that wasteful. */
  #watch(run, observer) {
    const { runContext, scenario, factories } = this.#options;
    const { seed, stats, guest } = runContext;
    const recorder = new Recorder(guest, { eventsMax: 0 });
    const monitors = factories.map((factory) => factory(runContext, scenario));
    const world = createWorld({ runContext, scenario, seed, monitors, recorder, observer });
    try {
      playAndFinish(world, () => run(world, recorder));
    } catch (error) {
      if (error instanceof LimitExceededError) return;
      throw error;
    } finally {
      stats.schedules++;
      stats.events += world.step;
    }
    if (world.cutOff !== void 0) return;
    this.#runCount++;
    const failingRun = { seed, schedule: recorder.schedule };
    world.violations.forEach((violation, index) => this.#found[index] ??= violation && failingRun);
    this.#exception ??= world.exception && failingRun;
  }
};
function listCrashRuns({ node, step, command, crashPoints }, { schedule, steps }, commandEnds) {
  const index = steps.indexOf(step);
  const inside = index < 0 ? [] : crashPoints.map((torn) => {
    return { node, before: schedule.slice(0, index), crash: { ...schedule[index], torn } };
  });
  const after = commandEnds.slice(command, command + 2).map((end) => {
    const crash = {
      kind: "crash",
      node,
      losesUnsynced: true,
      atMs: schedule[end - 1].atMs
    };
    return { node, before: schedule.slice(0, end), crash };
  });
  return [...inside, ...after];
}

// engine/schedulers/pct_run.ts
var DELIVERIES_PER_TIMER = 2;
function countFaultChoices(nodes, faults) {
  const { crashes = 0, drops = 0, duplicates = 0 } = faults;
  return (2 * nodes) ** crashes * (nodes * (nodes - 1)) ** (drops + duplicates);
}
var PctRun = class {
  world;
  /** Number of steps so far. At the end of the run, it is k in the paper that `planPct` names. */
  steps = 0;
  #options;
  #chains = [];
  /** By link: the chain of its messages. */
  #linkChains = [];
  #commands;
  /** By step: the new priority of the chain that takes this step. It is below all others. */
  #changePoints = /* @__PURE__ */ new Map();
  #deliveryCount = 0;
  /** Number of undelivered messages. */
  #undeliveredCount = 0;
  #commandsDone = 0;
  constructor(world, options) {
    this.world = world;
    this.#options = options;
    const { random, depth, priorityChangeStepMax: stepMax, commands } = options;
    for (let point = 1; point < depth; point++) {
      this.#changePoints.set(random.between(1, Math.max(1, stepMax)), -point);
    }
    this.#commands = commands.filter(({ isAfterHealing }) => !isAfterHealing).toSorted((one, other) => one.atMs - other.atMs);
    world.nodes.forEach((_, node) => this.#addChain("timers", node));
    if (this.#commands.length > 0) this.#addChain("commands", -1);
    this.#addFaults();
  }
  #addFaults() {
    const { random, faults: { crashes = 0, drops = 0, duplicates = 0 } } = this.#options;
    const last = this.world.nodes.length - 1;
    for (let crash = 0; crash < crashes; crash++) {
      const node = random.between(0, last);
      this.#addChain("crash", node, { eventsLeft: 2, losesUnsynced: random.chance(0.5) });
    }
    for (let fault = 0; last > 0 && fault < drops + duplicates; fault++) {
      const from = random.between(0, last);
      const to = (from + random.between(1, last)) % (last + 1);
      const kind = fault < drops ? "drop" : "duplicate";
      this.#addChain(kind, from * (last + 1) + to, { eventsLeft: 1 });
    }
  }
  /** Number of chains with at least one step: n in the paper that `planPct` names. */
  get chainCount() {
    return this.#chains.filter((chain) => chain.hasMoved).length;
  }
  run() {
    const { world } = this;
    const { stepsMax, settleMs } = this.#options;
    this.#collectMessages();
    while (!world.isOver && world.step < stepsMax) {
      const chain = this.#findHighestChain(false) ?? this.#findHighestChain(true);
      if (chain === void 0) break;
      this.#performNextEvent(chain);
      this.steps++;
      chain.hasMoved = true;
      chain.priority = this.#changePoints.get(this.steps) ?? chain.priority;
      this.#collectMessages();
    }
    if (settleMs > 0 && !world.isOver) this.#settle(settleMs);
    world.finish();
  }
  /**
   * Adds the messages that were sent since the last step to the chains of their links. Timers are
   * read directly from the nodes.
   */
  #collectMessages() {
    const { world } = this;
    for (let item = world.queue.pop(); item !== void 0; item = world.queue.pop()) {
      if (item.isGone || item.kind !== "message") continue;
      const linkIndex = item.from * world.nodes.length + item.node;
      const chain = this.#linkChains[linkIndex] ??= this.#addChain("link", -1);
      let index = chain.messages.push(item) - 1;
      for (; index > chain.next && chain.messages[index - 1].order > item.order; index--) {
        chain.messages[index] = chain.messages[index - 1];
      }
      chain.messages[index] = item;
      this.#undeliveredCount++;
    }
  }
  #addChain(kind, node, { eventsLeft = 0, losesUnsynced = false } = {}) {
    const priority = 1 + this.#options.random.unit();
    const chain = {
      kind,
      priority,
      messages: [],
      next: 0,
      node,
      firesAfterDeliveries: 0,
      eventsLeft,
      losesUnsynced,
      hasMoved: false
    };
    this.#chains.push(chain);
    return chain;
  }
  /**
   * Returns the enabled chain with the highest priority. With `includesWaitingTimers`, timers that
   * should still wait count as enabled.
   */
  #findHighestChain(includesWaitingTimers) {
    let highest;
    for (const chain of this.#chains) {
      if (highest !== void 0 && chain.priority <= highest.priority) continue;
      if (this.#canMove(chain, includesWaitingTimers)) highest = chain;
    }
    return highest;
  }
  #canMove(chain, includesWaitingTimers) {
    if (chain.kind === "link") return chain.next < chain.messages.length;
    if (chain.kind === "crash") return this.#canCrash(chain);
    if (chain.kind === "drop" || chain.kind === "duplicate") {
      const link = this.#linkChains[chain.node];
      return chain.eventsLeft > 0 && link !== void 0 && link.next < link.messages.length;
    }
    if (chain.kind === "commands") {
      const nextCommand = this.#commands[this.#commandsDone];
      return nextCommand !== void 0 && (includesWaitingTimers || nextCommand.atMs <= this.world.nowMs);
    }
    const isDue = includesWaitingTimers || this.#undeliveredCount === 0 || this.#deliveryCount >= chain.firesAfterDeliveries;
    return isDue && this.world.states[chain.node].timers.size > 0;
  }
  /** Returns whether the next step of a crash chain is possible: first a crash, then a restart. */
  #canCrash({ node, eventsLeft }) {
    return eventsLeft > 0 && this.world.isRunning(node) === (eventsLeft === 2);
  }
  #performNextEvent(chain) {
    if (chain.eventsLeft > 0) this.#applyFault(chain);
    else if (chain.kind === "link") this.#deliver(chain);
    else if (chain.kind === "timers") this.#fire(chain);
    else this.#sendCommand();
  }
  #applyFault(chain) {
    const { world } = this;
    const isFirst = chain.eventsLeft-- === 2;
    if (chain.kind === "crash") {
      if (isFirst) world.crash(chain.node, chain.losesUnsynced);
      else world.restart(chain.node);
      return;
    }
    const link = this.#linkChains[chain.node];
    if (chain.kind === "duplicate") world.duplicate(link.messages[link.next]);
    else world.drop(this.#takeOldest(link));
  }
  #takeOldest(chain) {
    const message = chain.messages[chain.next++];
    if (chain.next > 64 && chain.next * 2 > chain.messages.length) {
      chain.messages.splice(0, chain.next);
      chain.next = 0;
    }
    this.#undeliveredCount--;
    return message;
  }
  #deliver(chain) {
    const { world } = this;
    const message = this.#takeOldest(chain);
    this.#deliveryCount++;
    world.advanceTo(message.atMs);
    if (world.isRunning(message.node)) world.deliver(message);
    else world.drop(message);
  }
  #fire(chain) {
    const { world } = this;
    let nextTimer;
    for (const timer of world.states[chain.node].timers.values()) {
      const isSooner = nextTimer === void 0 || timer.atMs < nextTimer.atMs || timer.atMs === nextTimer.atMs && timer.order < nextTimer.order;
      if (isSooner) nextTimer = timer;
    }
    chain.firesAfterDeliveries = this.#deliveryCount + DELIVERIES_PER_TIMER * world.nodes.length;
    world.advanceTo(nextTimer.atMs);
    world.fire(nextTimer);
  }
  #sendCommand() {
    const { node, command, atMs } = this.#commands[this.#commandsDone++];
    this.world.advanceTo(atMs);
    this.world.command(this.#pickNode(node), command);
  }
  #pickNode(id) {
    return id === void 0 ? this.#options.random.between(0, this.world.nodes.length - 1) : this.world.indexOf(id);
  }
  /**
   * Ends all faults. For `settleMs` afterwards, everything that is due happens in order of time.
   * Commands that are planned for this time arrive in between.
   */
  #settle(settleMs) {
    const { world } = this;
    const startMs = world.nowMs;
    const commandsAfterHealing = this.#options.commands.filter(
      ({ isAfterHealing }) => isAfterHealing
    ).toSorted((one, other) => one.atMs - other.atMs);
    for (const { node, command, atMs } of commandsAfterHealing) {
      if (world.isOver || atMs > settleMs) break;
      world.settle(Math.max(0, startMs + atMs - world.nowMs));
      if (!world.isOver) world.command(this.#pickNode(node), command);
    }
    if (!world.isOver) world.settle(startMs + settleMs - world.nowMs);
  }
};

// engine/schedulers/plan_pct.ts
function planPct(name, scenario, options) {
  const { crashes = 0, drops = 0, duplicates = 0 } = options.faults ?? {};
  if ([crashes, drops, duplicates].some((count) => !Number.isSafeInteger(count) || count < 0)) {
    throw new RangeError(
      `Cannot have ${crashes} crashes, ${drops} drops and ${duplicates} duplicates in a run: expected whole numbers from 0`
    );
  }
  if (options.depth < 1) {
    throw new RangeError(`Cannot look for bugs of depth ${options.depth}: expected 1 or more`);
  }
  return {
    kind: "pct",
    name,
    scenario,
    run: (runContext, monitors) => new PctPlanRuns(name, scenario, options, runContext, monitors).run()
  };
}
var PctPlanRuns = class {
  #name;
  #scenario;
  #options;
  #runContext;
  #monitors;
  constructor(name, scenario, options, runContext, monitors) {
    this.#name = name;
    this.#scenario = scenario;
    this.#options = options;
    this.#runContext = runContext;
    this.#monitors = monitors;
  }
  run() {
    const { depth } = this.#options;
    const runs = this.#runContext.sample === void 0 ? this.#options.runs : 1;
    const monitors = this.#monitors;
    const found = monitors.map(() => void 0);
    let exception;
    let cutOffReason;
    let chainCount = 0;
    let longestRunSteps = 0;
    let run = 0;
    for (; run < runs && found.includes(void 0); run++) {
      if (exception !== void 0 || cutOffReason !== void 0) break;
      const seed = deriveSeed(this.#runContext.seed, this.#name, run);
      const expectedSteps = run === 0 ? this.#scenario.stepsMax : longestRunSteps;
      const passingIndexes = monitors.map((_, index) => index).filter(
        (index) => found[index] === void 0
      );
      const finishedRun = this.#runOnce(
        seed,
        expectedSteps,
        passingIndexes.map((index) => monitors[index])
      );
      finishedRun.world.violations.forEach((violation, place) => {
        if (violation === void 0) return;
        found[passingIndexes[place]] = this.#record(seed, expectedSteps, [
          monitors[passingIndexes[place]]
        ]);
      });
      if (finishedRun.world.exception !== void 0) {
        exception = this.#record(seed, expectedSteps, []);
      }
      cutOffReason = finishedRun.world.cutOff;
      longestRunSteps = Math.max(longestRunSteps, finishedRun.steps);
      chainCount = Math.max(chainCount, finishedRun.chainCount);
    }
    const faultChoices = countFaultChoices(this.#scenario.nodes.length, this.#options.faults ?? {});
    const inverseProbability = faultChoices * chainCount * longestRunSteps ** (depth - 1);
    const coverage = `${run} schedules by priority (each finds a bug of depth ${depth} with a probability of 1 in ${inverseProbability} at the least)`;
    return { found, exception, cutOff: cutOffReason, coverage };
  }
  #runOnce(seed, expectedSteps, monitors, recorder) {
    const runContext = this.#runContext;
    const scenario = this.#scenario;
    const createdMonitors = monitors.map((monitor) => monitor(runContext, scenario));
    const world = createWorld({ runContext, scenario, seed, monitors: createdMonitors, recorder });
    const run = new PctRun(world, {
      random: new Random(seed, "pct"),
      depth: this.#options.depth,
      faults: this.#options.faults ?? {},
      priorityChangeStepMax: expectedSteps,
      stepsMax: scenario.stepsMax,
      settleMs: scenario.settleMs ?? 0,
      commands: scenario.commands?.(new Random(seed, "commands")) ?? []
    });
    run.run();
    runContext.stats.schedules++;
    runContext.stats.events += world.step;
    return run;
  }
  #record(seed, expectedSteps, monitors) {
    const recorder = new Recorder(this.#runContext.guest, { eventsMax: 0 });
    this.#runOnce(seed, expectedSteps, monitors, recorder);
    return { seed, schedule: recorder.schedule };
  }
};

// engine/schedulers/search/is_violation_inevitable.ts
var STATES_MAX = 1e3;
var DEPTH_MAX5 = 60;
function isViolationInevitable(options) {
  try {
    return exploreInFastestMode(
      options,
      (searchStart) => new EscapeSearch(searchStart).alwaysEndsInViolation()
    );
  } catch (error) {
    const isInconclusive = error instanceof LimitExceededError || error instanceof HiddenStateError || error instanceof NotCopyableError || error instanceof NotSearchableError;
    if (isInconclusive) return false;
    throw error;
  }
}
var EscapeSearch = class {
  #searchStart;
  /**
   * By state: true while it is on the current path; false once every path from it has ended in a
   * violation.
   */
  #isOnPath = /* @__PURE__ */ new Map();
  #successorRows = [];
  #successorCount = 0;
  #violatingAction = -1;
  #hasThrown = false;
  constructor(searchStart) {
    this.#searchStart = searchStart;
  }
  alwaysEndsInViolation() {
    const { hasThrown, hasFailed, start } = this.#searchStart;
    if (hasThrown) return false;
    return hasFailed[0] || this.#alwaysLeadsToViolation(start, 0);
  }
  state(action, words, length) {
    this.#successorCount++;
    if (action !== this.#violatingAction) this.#successorRows.push(words.slice(0, length));
  }
  violation(action) {
    this.#violatingAction = action;
  }
  exception() {
    this.#hasThrown = true;
  }
  /** Returns true if every path from here ends in a violation. */
  #alwaysLeadsToViolation(row, depth) {
    const key = row.join();
    const isOnPath = this.#isOnPath.get(key);
    if (isOnPath !== void 0) return !isOnPath;
    if (depth >= DEPTH_MAX5 || this.#isOnPath.size >= STATES_MAX) return false;
    this.#isOnPath.set(key, true);
    this.#successorRows = [];
    this.#successorCount = 0;
    this.#violatingAction = -1;
    this.#searchStart.space.expand(row, this);
    const successorRows = this.#successorRows;
    if (this.#successorCount === 0 || this.#hasThrown) return false;
    if (!successorRows.every((next) => this.#alwaysLeadsToViolation(next, depth + 1))) return false;
    this.#isOnPath.set(key, false);
    return true;
  }
};

// engine/schedulers/search/suspicions.ts
var REPLAYED_PATHS_MAX = 100;
var Suspicions = class {
  /** For each monitor, a run in which it reported a violation. */
  found;
  exception;
  /** The limit that the program exceeded in a replay: see `PlanResult.cutOff`. */
  cutOff;
  #options;
  /** By monitor, or undefined for exceptions: number of paths that did not fail. */
  #unconfirmedCounts = /* @__PURE__ */ new Map();
  constructor(options) {
    this.#options = options;
    this.found = options.monitors.map(() => void 0);
    for (const { monitor, violation } of options.searchStart.space.failuresAtStart) {
      this.confirm({ actions: [], violation }, monitor);
    }
  }
  get unconfirmedCount() {
    return [...this.#unconfirmedCounts.values()].reduce((sum, count) => sum + count, 0);
  }
  /**
   * Returns whether a path fails in the simulator, and records its run if so.
   *
   * @throws NotSearchableError if the monitor is the reason why it does not.
   */
  confirm(path, monitor) {
    const count = this.#unconfirmedCounts.get(monitor) ?? 0;
    const isReplayed = count < REPLAYED_PATHS_MAX && this.cutOff === void 0;
    const run = isReplayed ? this.#findRun(path, monitor, count) : void 0;
    if (run === void 0) this.#unconfirmedCounts.set(monitor, count + 1);
    else if (monitor === void 0) this.exception = run;
    else this.found[monitor] = run;
    return run !== void 0;
  }
  #findRun(path, monitor, attempt) {
    const { runContext, scenario, searchStart: { space, before }, commands } = this.#options;
    const actions = path.actions.map(
      (code) => toScheduleAction(space, code, { scenario, commands })
    );
    const schedule = [...before, ...actions];
    const factory = monitor === void 0 ? void 0 : this.#options.monitors[monitor];
    const create = () => factory?.(runContext, scenario);
    const { seed } = runContext;
    try {
      if (this.#fails({ seed, schedule }, create())) return { seed, schedule };
      if (factory !== void 0) this.#assertMonitorIsRight(factory, path.violation, schedule);
      if (before.length > 0) return void 0;
      const otherRun = { seed: deriveSeed(seed, "suspicion", attempt), schedule };
      return this.#fails(otherRun, create()) ? otherRun : void 0;
    } catch (error) {
      if (!(error instanceof LimitExceededError)) throw error;
      this.cutOff = error.message;
    }
  }
  #fails(run, monitor) {
    const { runContext, scenario } = this.#options;
    const replay2 = replayScenario({ runContext, scenario, ...run, monitor, eventsMax: 0 });
    return (monitor === void 0 ? replay2.exception : replay2.violation) !== void 0;
  }
  #assertMonitorIsRight(factory, violation, schedule) {
    const { runContext, scenario, searchStart: { before } } = this.#options;
    const { seed } = runContext;
    const runWith = (monitor, actions) => {
      const world = createWorld({ runContext, scenario, seed, monitors: [monitor] });
      for (const action of actions) if (!world.isOver) perform(world, action);
      return world.violations[0];
    };
    const fresh = factory(runContext, scenario);
    if (before.length > 0) runWith(fresh, before);
    if (!listBatchesBefore(violation).some((batch) => observeBatch(fresh, batch) !== void 0)) {
      throw createHiddenMonitorStateError();
    }
    const inner = factory(runContext, scenario);
    const withoutTime = {
      observe: ({ node }, observation) => observeBatch(inner, { node, seen: [observation] })
    };
    if (runWith(withoutTime, schedule) === void 0) return;
    throw new NotSearchableError(
      "Cannot search with a monitor that depends on the time or the step number: both are 0 in a search. Give its check only other plans"
    );
  }
};

// engine/schedulers/search/walk_within_bounds.ts
var STEPS_MAX_CHOICES = [50, 50, 50, 200, 1e3];
var DISTURBANCE_RATES = [0.03, 0.1, 0.4];
function walkWithinBounds(world, random, bounds, commands = []) {
  const walk3 = new BoundedWalk(world, random, bounds, commands);
  const lastStep = world.step + random.pick(STEPS_MAX_CHOICES);
  const disturbanceRate = random.pick(DISTURBANCE_RATES);
  while (!world.isOver && world.step < lastStep) {
    if (!walk3.step(disturbanceRate)) return;
  }
}
var BoundedWalk = class {
  constructor(world, random, bounds, commands) {
    this.world = world;
    this.random = random;
    this.bounds = bounds;
    this.commands = commands;
    this.#timeoutsLeft = bounds.timeouts;
    this.#crashesLeft = bounds.crashes ?? 0;
    this.#duplicatesLeft = bounds.duplicates ?? 0;
  }
  world;
  random;
  bounds;
  commands;
  #timeoutsLeft;
  #crashesLeft;
  #duplicatesLeft;
  #commandsSent = 0;
  /** Returns false if no step is possible. */
  step(disturbanceRate) {
    const { world, random, bounds: { isWithin } } = this;
    const messages = world.queue.items.filter(
      (item) => item.kind === "message" && !item.isGone && canReceive(world, item) && (isWithin?.(item.payload) ?? true)
    );
    const isDisturbed = messages.length === 0 || random.chance(disturbanceRate);
    const others = isDisturbed ? this.#listOtherSteps(messages) : [];
    if (others.length > 0) random.pick(others)();
    else if (messages.length > 0) world.deliver(random.pick(messages), this.#tear);
    return others.length + messages.length > 0;
  }
  #listOtherSteps(messages) {
    const steps = this.world.nodes.flatMap((_, node) => this.#listStepsOf(node));
    if (this.#duplicatesLeft === 0 || messages.length === 0) return steps;
    return [...steps, () => {
      this.#duplicatesLeft--;
      this.world.duplicate(this.random.pick(messages));
    }];
  }
  #listStepsOf(node) {
    const { world, random } = this;
    if (!world.isRunning(node)) return [() => world.restart(node, this.#tear)];
    const steps = [];
    const timers = [...world.states[node].timers.values()];
    if (this.#timeoutsLeft > 0 && timers.length > 0) {
      steps.push(() => {
        const timer = timers.reduce((first, other) => other.atMs < first.atMs ? other : first);
        this.#timeoutsLeft--;
        world.advanceTo(timer.atMs);
        world.fire(timer, this.#tear);
      });
    }
    if (this.#crashesLeft > 0) {
      steps.push(() => {
        this.#crashesLeft--;
        world.crash(node, random.chance(0.5));
      });
    }
    const next = this.commands.at(this.#commandsSent);
    if (next !== void 0 && (next.node ?? world.nodes[node]) === world.nodes[node]) {
      steps.push(() => {
        this.#commandsSent++;
        world.command(node, next.command, this.#tear);
      });
    }
    return steps;
  }
  #tear = ({ length }) => {
    const mayTear = this.bounds.isTorn && this.#crashesLeft > 0 && length > 0;
    if (!mayTear || !this.random.chance(DISTURBANCE_RATES[1])) return void 0;
    this.#crashesLeft--;
    return this.random.between(0, length - 1);
  };
};

// engine/schedulers/plan_search.ts
var WORK_PER_STATE = 0.25;
var RANDOM_RUNS_MAX = 1e3;
function planSearch(name, scenario, options) {
  const plan = { ...options, commands: options.commands?.map(toPlannedCommand) };
  return {
    kind: "search",
    name,
    scenario,
    isInevitable: ({ monitor, ...prefix }) => isViolationInevitable(() => ({
      ...prefix,
      monitors: [monitor(prefix.runContext, prefix.scenario)],
      bounds: { timeouts: prefix.scenario.nodes.length }
    })),
    run: (runContext, monitors) => runContext.sample === void 0 ? new SearchPlanRun(scenario, plan, runContext, monitors).run(name) : { found: monitors.map(() => void 0), coverage: "no search in a sample" }
  };
}
function toPlannedCommand(given, index) {
  if ("command" in given) return given;
  const { node, body, id = `s${index + 1}`, client = "client" } = given;
  return { atMs: 0, node, command: { id, client, body } };
}
var SearchPlanRun = class {
  #scenario;
  #plan;
  #runContext;
  #monitors;
  #hasReachedLimit = false;
  constructor(scenario, plan, runContext, monitors) {
    this.#scenario = scenario;
    this.#plan = plan;
    this.#runContext = runContext;
    this.#monitors = monitors;
  }
  run(name) {
    const result = this.#searchFrom(this.#runPrelude());
    return this.#hasReachedLimit && isOpen(result) ? this.#addRandomRuns(name, result) : result;
  }
  get #statesMax() {
    const { statesMax, statesMaxOnceFailed = statesMax } = this.#plan;
    return this.#runContext.isSettled ? statesMaxOnceFailed : statesMax;
  }
  #addRandomRuns(name, searched) {
    const { from, bounds, commands } = this.#plan;
    const scenario = {
      ...this.#scenario,
      meanWorkMax: this.#statesMax * WORK_PER_STATE / RANDOM_RUNS_MAX,
      walk(world, random) {
        if (from !== void 0) playPrelude(world, from);
        if (!world.isOver) removeCutsAndPauses(world);
        walkWithinBounds(world, random, bounds, commands);
      }
    };
    const open = this.#monitors.filter((_, index) => searched.found[index] === void 0);
    const walked = planWalks(name, scenario, RANDOM_RUNS_MAX).run(this.#runContext, open);
    const found = walked.found.values();
    return {
      ...searched,
      ...walked,
      found: searched.found.map((run) => run ?? found.next().value),
      coverage: `${searched.coverage}; ${walked.coverage} ${AFTER_SEARCH}`
    };
  }
  #searchFrom(prelude) {
    const { result, mode } = this.#exploreFrom(prelude);
    if (!isOpen(result) || !comparesInputs(mode)) return result;
    try {
      const deeper = this.#exploreFrom(prelude, { ...mode, comparison: "visible state" }).result;
      return {
        ...deeper,
        found: result.found.map((run, index) => run ?? deeper.found[index]),
        unfinished: result.unfinished,
        coverage: `${result.coverage}; ${deeper.coverage}`
      };
    } catch (error) {
      if (error instanceof LimitExceededError) return result;
      throw error;
    }
  }
  #exploreFrom(prelude, first) {
    return exploreInFastestMode(
      () => this.#createSearchOptions(prelude.schedule),
      (searchStart, mode) => ({ result: this.#explore(searchStart, mode, prelude), mode }),
      first
    );
  }
  #explore(searchStart, mode, prelude) {
    const { words } = prelude;
    const { hasFailed, hasThrown, before } = searchStart;
    const failingRun = { seed: this.#runContext.seed, schedule: before };
    const found = hasFailed.map((failed) => failed ? failingRun : void 0);
    if (hasThrown) {
      return {
        found,
        exception: failingRun,
        coverage: `no search${words}: the program threw before`
      };
    }
    const passingIndexes = hasFailed.flatMap((failed, index) => failed ? [] : [index]);
    const haveAllFailed = passingIndexes.length === 0 && this.#monitors.length > 0;
    if (haveAllFailed) return { found, coverage: `no search${words}: it had failed before` };
    const { result, suspicions } = this.#search(
      searchStart,
      passingIndexes.map((index) => this.#monitors[index]),
      { ...this.#plan, statesMax: this.#statesMax }
    );
    this.#hasReachedLimit ||= !result.isFinished;
    passingIndexes.forEach((monitor, place) => found[monitor] = suspicions.found[place]);
    const judged = searchStart.space.listJudged();
    const { exception, cutOff, unconfirmedCount } = suspicions;
    const isFinished = result.isFinished && unconfirmedCount === 0 && mode.comparison !== "visible state";
    return {
      found,
      judged: hasFailed.map((failed, index) => failed || judged[passingIndexes.indexOf(index)]),
      exception,
      cutOff,
      unfinished: prelude.unfinished ?? explainUnfinished(result, unconfirmedCount),
      coverage: this.#describe({ ...result, isFinished }, mode, words) + describeUnconfirmed(unconfirmedCount)
    };
  }
  /** Searches for failures that also happen in the simulator. */
  #search(searchStart, monitors, limits) {
    const runContext = this.#runContext;
    const suspicions = new Suspicions({
      runContext,
      scenario: this.#scenario,
      searchStart,
      monitors,
      commands: limits.commands
    });
    const result = search(searchStart.space, searchStart.start, {
      ...limits,
      monitors: monitors.length,
      confirm: (path, monitor) => suspicions.confirm(path, monitor)
    });
    runContext.stats.states += result.distinctStates;
    runContext.stats.events += result.states;
    return { result, suspicions };
  }
  #createSearchOptions(schedule) {
    const runContext = this.#runContext;
    const scenario = this.#scenario;
    const createdMonitors = this.#monitors.map((monitor) => monitor(runContext, scenario));
    const { dice, symmetricNodes, symmetry, bounds, commands } = this.#plan;
    return {
      runContext,
      scenario,
      schedule,
      monitors: createdMonitors,
      bounds,
      commands,
      dice,
      symmetricNodes,
      symmetry
    };
  }
  /** Runs as much of the script as the program allows. The search starts from there. */
  #runPrelude() {
    const { from } = this.#plan;
    if (from === void 0) return { schedule: [], words: "" };
    const runContext = this.#runContext;
    const recorder = new Recorder(runContext.guest, { eventsMax: 0 });
    const { seed } = runContext;
    const world = createWorld({
      runContext,
      scenario: this.#scenario,
      seed,
      monitors: [],
      recorder
    });
    const stop = playPrelude(world, from);
    const { schedule } = recorder;
    if (stop === void 0) return { schedule, words: ", from where the script ends" };
    return {
      schedule,
      words: `, from where the script stopped (${stop})`,
      unfinished: `its script stopped (${stop}): fix the line, or end it with ?`
    };
  }
  #describe(result, mode, words) {
    const { distinctStates: distinct, isFinished, depth } = result;
    const count = distinct.toLocaleString("en-US");
    const { boundsInWords } = this.#plan;
    const { length } = this.#scenario.nodes;
    const boundsText = `${length} nodes, ${boundsInWords}${words}`;
    const extentText = isFinished ? `all ${count} states of ${boundsText}` : `${count} states of ${boundsText}, to a depth of ${depth} steps; not all`;
    if (mode.comparison === "visible state") {
      return `${extentText}, told apart by their visible parts`;
    }
    if (!comparesInputs(mode)) return extentText;
    return `${extentText}, by replaying, since the program hides some of its state`;
  }
};
function playPrelude(world, script) {
  try {
    runScript(world, script);
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
  }
  return world.miss;
}
function isOpen({ unfinished, exception, cutOff, found }) {
  return unfinished !== void 0 && exception === void 0 && cutOff === void 0 && found.includes(void 0);
}
function explainUnfinished(result, unconfirmedCount) {
  if (unconfirmedCount > 0) {
    return "it found failures that do not happen in the simulator, where random() varies and all clocks advance: set `dice`, or check this property without a search";
  }
  if (result.isFinished) return void 0;
  return `it stopped after ${result.distinctStates} states: lower its bounds, or raise \`statesMax\` or \`depthMax\``;
}
function describeUnconfirmed(count) {
  return count === 0 ? "" : `; ${count} suspicions did not hold`;
}

// engine/world/adversarial_node_ids.ts
var ADVERSARIAL_NODE_IDS = [
  ["n1", "n11", "n17", "n33", "n65", "n101", "n129", "n201", "n257"],
  ["n1", "n9", "n13", "n21", "n25", "n51", "n513", "n1001", "n1025"]
];

// engine/monitors/format_ms.ts
function formatMs(ms) {
  if (ms < 1e3 || ms % 1e3 !== 0) return `${ms} ms`;
  return ms === 1e3 ? "1 second" : `${ms / 1e3} seconds`;
}

// engine/monitors/apply_in_order.ts
function applyInOrder(options = {}) {
  return new ApplyInOrder(options.isDurable ?? false);
}
var ApplyInOrder = class {
  constructor(isDurable) {
    this.isDurable = isDurable;
  }
  isDurable;
  observedKinds = selectKinds("start", "apply");
  /** By node: the steps at which it applied the entries, in order. */
  appliedSteps = /* @__PURE__ */ new Map();
  hasSeenEntry = false;
  observe({ node, step }, observation) {
    if (observation.kind === "start" && !this.isDurable) this.appliedSteps.delete(node);
    if (observation.kind !== "apply") return;
    this.hasSeenEntry = true;
    const { index } = observation;
    let steps = this.appliedSteps.get(node);
    if (steps === void 0) this.appliedSteps.set(node, steps = []);
    if (index === steps.length + 1) {
      steps.push(step);
      return;
    }
    if (index <= steps.length) {
      const appliedStep = steps[index - 1];
      return {
        message: `${node} applied entry ${index} twice: at step ${appliedStep} and at step ${step}.`,
        steps: appliedStep === step ? [step] : [appliedStep, step],
        nodes: [node]
      };
    }
    const firstMissing = steps.length + 1;
    const missingEntries = firstMissing === index - 1 ? `entry ${firstMissing}` : `entries ${firstMissing} to ${index - 1}`;
    return {
      message: `${node} applied entry ${index} at step ${step} without ${missingEntries} before it.`,
      steps: [step],
      nodes: [node]
    };
  }
  hasJudged() {
    return this.hasSeenEntry;
  }
};

// engine/monitors/hide_from_search.ts
function hideFromSearch(value) {
  return () => value;
}

// engine/monitors/receipt_log.ts
var ReceiptLog = class {
  constructor(containsBroadcast) {
    this.containsBroadcast = containsBroadcast;
  }
  containsBroadcast;
  /**
   * Returns the latest receipt, which links to the earlier ones. A function, because a search
   * compares and copies all other fields of a monitor.
   */
  getLatest = () => void 0;
  observe({ node, step }, observation) {
    if (observation.kind !== "deliver") return;
    const receipt = { node, step, message: observation.message, previous: this.getLatest() };
    this.getLatest = hideFromSearch(receipt);
  }
  /** Returns the step at which a node first received a broadcast message, if it did. */
  findReceivedStep(node, id) {
    let firstStep;
    for (let receipt = this.getLatest(); receipt !== void 0; receipt = receipt.previous) {
      if (receipt.node === node && this.containsBroadcast(receipt.message, id)) {
        firstStep = receipt.step;
      }
    }
    return firstStep;
  }
};

// engine/monitors/causal_delivery.ts
function causalDelivery(options) {
  assertCallbacks("causalDelivery", options, ["read"]);
  return new CausalDelivery(options);
}
var CausalDelivery = class {
  constructor(options) {
    this.options = options;
    this.receipts = new ReceiptLog(options.containsBroadcast ?? (() => false));
  }
  options;
  broadcasts = /* @__PURE__ */ new Map();
  /** By node: messages that it has broadcast or delivered. */
  seenIds = /* @__PURE__ */ new Map();
  receipts;
  observe(moment, observation) {
    this.receipts.observe(moment, observation);
    const event = this.options.read(observation);
    if (event === void 0) return;
    if (!isBroadcastEvent(event)) {
      const expected = '{kind: "broadcast", id}, {kind: "deliver", id} or undefined';
      return reportUnreadable(moment, { callback: "read", value: event, expected });
    }
    const { node, step } = moment;
    let known = this.seenIds.get(node);
    if (known === void 0) this.seenIds.set(node, known = /* @__PURE__ */ new Set());
    if (event.kind === "broadcast") {
      this.broadcasts.set(event.id, { node, step, causalPast: new Set(known) });
    } else {
      const violation = this.checkDelivery(moment, event.id, known);
      if (violation !== void 0) return violation;
    }
    known.add(event.id);
  }
  hasJudged() {
    const isFromOther = (id, node) => (this.broadcasts.get(id)?.node ?? node) !== node;
    return [...this.seenIds].some(([node, ids]) => [...ids].some((id) => isFromOther(id, node)));
  }
  checkDelivery({ node, step }, id, known) {
    const broadcast = this.broadcasts.get(id);
    const missing = broadcast && findMissing(broadcast.causalPast, known);
    if (broadcast === void 0 || missing === void 0) return;
    const cause = this.broadcasts.get(missing);
    const verb = cause?.node === broadcast.node ? "broadcast" : "delivered";
    const reason = `${id} depends on ${missing}: ${broadcast.node} had already ${verb} ${missing} when it broadcast ${id} at step ${broadcast.step}`;
    return reportEarlyDelivery(
      { node, step, id, missing, reason, author: broadcast.node },
      this.receipts,
      [
        cause?.step ?? broadcast.step,
        broadcast.step
      ]
    );
  }
};
function isBroadcastEvent(event) {
  return (event?.kind === "broadcast" || event?.kind === "deliver") && event.id !== void 0 && typeof event.id !== "object";
}
function findMissing(ids, known) {
  for (const id of ids) if (!known.has(id)) return id;
}
function reportEarlyDelivery({ node, step, id, missing, reason, author }, receipts, steps) {
  const receivedStep = receipts.findReceivedStep(node, missing);
  const receiptText = receivedStep === void 0 ? "" : ` ${node} received ${missing} at step ${receivedStep}.`;
  return {
    message: `${node} delivered ${id} at step ${step} without delivering ${missing} first. But ${reason}.${receiptText}`,
    steps: [.../* @__PURE__ */ new Set([...steps, receivedStep ?? step, step])],
    ...author !== void 0 && { nodes: [node, author] }
  };
}

// engine/monitors/convergence.ts
function convergence(options) {
  assertCallbacks("convergence", options, ["read"]);
  return new Convergence(options);
}
var Convergence = class {
  constructor(options) {
    this.options = options;
  }
  options;
  /** By node: its last value, and the step at which it first showed that value. */
  values = /* @__PURE__ */ new Map();
  hasSettled = false;
  observe({ node, step }, observation) {
    if (observation.kind === "settle") this.hasSettled = true;
    const value = this.options.read(observation);
    if (value === void 0) return;
    const text = canonicalText(value);
    if (text !== this.values.get(node)?.value) this.values.set(node, { value: text, step });
  }
  finish() {
    if (!this.hasSettled) return;
    const [first, ...others] = [...this.values].sort(([one2], [other2]) => one2 < other2 ? -1 : 1);
    if (first === void 0) return;
    const differing = others.find(([, { value }]) => value !== first[1].value);
    if (differing === void 0) return;
    const [one, other] = [first, differing].sort((left, right) => left[1].step - right[1].step);
    return {
      message: `The replicas never agree: ${one[0]} ends with ${formatValue(one[1].value)} at step ${one[1].step}, ${other[0]} with ${formatValue(other[1].value)} at step ${other[1].step}.`,
      steps: [one[1].step, other[1].step],
      nodes: [one[0], other[0]]
    };
  }
  hasJudged() {
    return this.hasSettled && this.values.size > 1;
  }
  describeProgress() {
    return {};
  }
};

// engine/monitors/durability.ts
function durability(options) {
  assertCallbacks("durability", options, ["readPromise", "readEffect"]);
  return new Durability(options);
}
var Durability = class {
  constructor(options) {
    this.options = options;
  }
  options;
  /** By operation: the node that confirmed it, and the step. */
  acknowledgments = /* @__PURE__ */ new Map();
  /** By node: the operations that have taken effect since it started. */
  effects = /* @__PURE__ */ new Map();
  hasSettled = false;
  observe({ node, step }, observation) {
    const { readPromise, readEffect, isDurable } = this.options;
    if (observation.kind === "settle") this.hasSettled = true;
    if (observation.kind === "start" && !(isDurable && this.effects.has(node))) {
      this.effects.set(node, /* @__PURE__ */ new Set());
    }
    const acknowledgedId = readPromise(observation);
    if (acknowledgedId !== void 0 && !this.acknowledgments.has(acknowledgedId)) {
      this.acknowledgments.set(acknowledgedId, { node, step });
    }
    const effectId = readEffect(observation);
    if (effectId !== void 0) this.effects.get(node)?.add(effectId);
  }
  finish() {
    if (!this.hasSettled) return;
    for (const [id, { node, step }] of this.acknowledgments) {
      if ([...this.effects.values()].some((done) => done.has(id))) continue;
      return {
        message: `${node} answered ${id} as done at step ${step}, and in the end no node has it.`,
        steps: [step],
        nodes: [node]
      };
    }
  }
  hasJudged() {
    return this.hasSettled && this.acknowledgments.size > 0;
  }
  describeProgress() {
    return {};
  }
};

// engine/monitors/eventually.ts
function eventually(options) {
  assertCallbacks("eventually", options, ["isGood"]);
  assertDuration("eventually", "withinMs", options.withinMs);
  return new Eventually(options);
}
var Eventually = class {
  constructor(options) {
    this.options = options;
  }
  options;
  cluster = /* @__PURE__ */ new Set();
  calm = CalmPeriod.NONE;
  waitingSinceMs = -1;
  waitingSinceStep = -1;
  /** The node at which the waiting began; "" if it began with the end of the faults. */
  askedNode = "";
  hasHappened = false;
  hasEverHappened = false;
  observe(moment, observation) {
    if (observation.kind === "start") this.cluster.add(moment.node);
    const { isAsked, isGood, withinMs } = this.options;
    if (this.hasHappened) {
      if (observation.kind !== "command" || !isAsked?.(observation, moment)) return;
      [this.hasHappened, this.waitingSinceMs] = [false, -1];
    }
    if (moment.calm.startStep !== this.calm.startStep) {
      const violation = this.finish();
      if (violation !== void 0) return violation;
      this.waitingSinceMs = -1;
    }
    this.calm = moment.calm;
    if (moment.timeMs > this.calm.endMs) return;
    if (this.waitingSinceMs < 0 && (isAsked?.(observation, moment) ?? true)) {
      this.waitingSinceMs = moment.timeMs;
      this.waitingSinceStep = moment.step;
      this.askedNode = moment.node;
    }
    if (this.waitingSinceMs < 0) return;
    if (moment.timeMs - this.waitingSinceMs > withinMs) return this.reportMissingEvent();
    this.hasHappened = isGood(observation, moment);
    this.hasEverHappened ||= this.hasHappened;
  }
  finish() {
    if (this.waitingSinceMs < 0 || this.hasHappened) return;
    if (this.calm.countMs(this.waitingSinceMs) >= this.options.withinMs) {
      return this.reportMissingEvent();
    }
  }
  hasJudged() {
    return this.hasEverHappened;
  }
  describeProgress() {
    const { withinMs, isAsked } = this.options;
    return { recoveryMs: withinMs, commandMs: isAsked && withinMs };
  }
  reportMissingEvent() {
    const { what, withinMs, withinWords, awaited } = this.options;
    const violation = {
      message: `There were no faults after step ${this.calm.startStep}, but in the next ${formatMs(withinMs)} (${withinWords}) it never happened that ${what}.`,
      steps: [this.calm.startStep],
      ...awaited && { awaited: { nodes: [], sinceStep: this.waitingSinceStep, ...awaited } }
    };
    return nameAwaitedNodes(violation, this.cluster, this.askedNode);
  }
};

// engine/monitors/exactly_once.ts
function exactlyOnce(options) {
  assertCallbacks("exactlyOnce", options, ["read"]);
  return new ExactlyOnce(options);
}
var ExactlyOnce = class {
  constructor(options) {
    this.options = options;
  }
  options;
  /** By node: the step at which each operation took effect. */
  effectSteps = /* @__PURE__ */ new Map();
  hasSeenEffect = false;
  observe({ node, step }, observation) {
    if (observation.kind === "start" && !this.options.isDurable) this.effectSteps.delete(node);
    const id = this.options.read(observation);
    if (id === void 0) return;
    if (typeof id === "object" && id !== null) {
      const expected = "a string or undefined";
      return reportUnreadable({ node, step }, { callback: "read", value: id, expected });
    }
    this.hasSeenEffect = true;
    let steps = this.effectSteps.get(node);
    if (steps === void 0) this.effectSteps.set(node, steps = /* @__PURE__ */ new Map());
    const earlierStep = steps.get(id);
    if (earlierStep === void 0) steps.set(id, step);
    else {
      return {
        message: `${node} ${this.options.verb ?? "applied"} ${id} twice: at step ${earlierStep} and at step ${step}.`,
        steps: earlierStep === step ? [step] : [earlierStep, step],
        nodes: [node]
      };
    }
  }
  hasJudged() {
    return this.hasSeenEffect;
  }
};

// engine/monitors/mention_retry.ts
var RETRY_LABEL = "old value after a retry";
function mentionRetry(missed, retried) {
  if (retried === void 0) return missed;
  const { description, answeredStep, retryStep } = retried;
  return {
    ...missed,
    message: `${missed.message} That answer fits ${description}, which was done at step ${answeredStep} and sent again at step ${retryStep}.`,
    otherSteps: [...missed.otherSteps ?? [], answeredStep, retryStep],
    label: RETRY_LABEL
  };
}

// engine/monitors/monotonic_reads.ts
function monotonicReads(options) {
  assertCallbacks("monotonicReads", options, ["read"]);
  return new MonotonicReads(options);
}
var MonotonicReads = class {
  constructor(options) {
    this.options = options;
  }
  options;
  /** By session and key: the newest version seen. */
  seen = /* @__PURE__ */ new Map();
  hasCompared = false;
  observe({ node, step }, observation) {
    const currentRead = this.options.read(observation);
    if (currentRead === void 0) return;
    if (!isComparable(currentRead?.version)) {
      const expected = "{session, key, version} with a number as the version, or undefined";
      return reportUnreadable({ node, step }, { callback: "read", value: currentRead, expected });
    }
    const key = JSON.stringify([currentRead.session, currentRead.key]);
    const earlierRead = this.seen.get(key);
    this.hasCompared ||= earlierRead !== void 0;
    if (earlierRead !== void 0 && currentRead.version < earlierRead.version) {
      return {
        message: `${currentRead.session} read version ${currentRead.version} of ${currentRead.key} from ${node} at step ${step}, after version ${earlierRead.version} from ${earlierRead.node} at step ${earlierRead.step}.`,
        steps: [earlierRead.step, step],
        nodes: [node, earlierRead.node]
      };
    }
    this.seen.set(key, { version: currentRead.version, node, step });
  }
  hasJudged() {
    return this.hasCompared;
  }
};
function isComparable(version) {
  return version === null || version !== void 0 && typeof version !== "object" && !Number.isNaN(version);
}
export {
  ADVERSARIAL_NODE_IDS,
  CLOCK_DRIFT_MAX,
  CalmPeriod,
  CheckError,
  FAULTS_EXCEPT_CLOCKS,
  GuestExceptionError,
  MANY_COMMANDS_MIN,
  MISSPELLED_TIMER,
  NO_FAULTS,
  OUTAGE_MS_MAX,
  OpenCommands,
  PROFILES,
  Process,
  Random,
  ReceiptLog,
  SERVICE_HINTS,
  SHORT_OUTAGE_MS_MAX,
  ScriptedPeer,
  SteeredNetwork,
  UNITS,
  UndecidedError,
  ValueDraws,
  World,
  allDoneWithin,
  answeredOnce,
  applyInOrder,
  assertMethods,
  awaitReaction,
  callGuest,
  canonicalText,
  causalDelivery,
  check,
  combineMonitors,
  convergence,
  copyData,
  deliverChosen,
  describeOperation,
  digest,
  drawByMagnitude,
  durability,
  encode,
  eventually,
  exactlyOnce,
  filterPlans,
  findType,
  formatData,
  formatMs,
  formatValue,
  hiddenServiceSuite,
  instantiateAgain,
  keyValueModel,
  linearizable,
  listCheckHints,
  listOperationSteps,
  listPlans,
  markProvided,
  mentionRetry,
  monotonicReads,
  performOnMessage,
  planBatchEdges,
  planCrashPoints,
  planLongHistory,
  planPct,
  planSearch,
  planSwarm,
  planWalks,
  readProgramConstants,
  registerModel,
  reportEarlyDelivery,
  runScript,
  runSuite,
  scriptPeerMessage,
  scriptedPlan,
  selectKinds,
  sendLast,
  serviceSuite,
  trustedGuest,
  withLostNodes,
  withPublicPlans,
  withStandIns
};
