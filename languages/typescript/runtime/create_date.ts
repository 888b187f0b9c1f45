/**
 * The `Date` of programs. JavaScript's own would reveal the machine's time zone, and each engine
 * parses other texts. This one is always in UTC, and keeps its time in an ordinary field, so that a
 * search can copy and compare it and a trace can show it.
 */

interface ProgramDate {
  /** Milliseconds since 1970, or NaN. */
  ms: number;
}

type Method = (this: ProgramDate, ...values: never[]) => unknown;

const INVALID_TEXT = "Invalid Date";
const MINUTE_MS = 60_000;
const PARTS = "FullYear Month Date Day Hours Minutes Seconds Milliseconds".split(" ");
const ISO_PATTERN =
  /^(\d{4})(?:-(\d\d)(?:-(\d\d))?)?(?:[T ](\d\d):(\d\d)(?::(\d\d)(\.\d{1,9})?)?(?:Z|([+-])(\d\d):?(\d\d))?)?$/;

const prototype: Record<PropertyKey, unknown> = {};

/** Returns a frozen `Date` class that reads a clock. All such classes share one prototype. */
export function createDate(readClock: () => number): object {
  const now = () => Math.floor(readClock());
  function ProgramDate(this: ProgramDate, ...values: unknown[]): string | undefined {
    if (new.target === undefined) return formatDateAndTime(now());
    this.ms = values.length === 0 ? now() : convertArguments(values);
  }
  Object.defineProperty(ProgramDate, "name", { value: "Date" });
  const statics = { prototype, now: Object.freeze(now), parse, UTC: Date.UTC };
  return Object.freeze(Object.assign(ProgramDate, statics));
}

function convertArguments(values: readonly unknown[]): number {
  if (values.length > 1) return Reflect.apply(Date.UTC, undefined, values);
  const [value] = values;
  return typeof value === "string" ? parse(value) : new Date(+(value as number)).getTime();
}

/** Reads ISO 8601, the format of `toISOString`. Returns NaN for any other text. */
const parse = (text: string): number => {
  const match = ISO_PATTERN.exec(text);
  if (match === null) return NaN;
  const [year, month = 1, day = 1, hours = 0, minutes = 0, seconds = 0, fraction = 0] = match
    .slice(1, 8).map((part) => part === undefined ? undefined : Number(part));
  if (month < 1 || month > 12 || day < 1 || day > 31) return NaN;
  if (hours > 24 || minutes > 59 || seconds > 59) return NaN;
  const [sign, zoneHours = "0", zoneMinutes = "0"] = match.slice(8);
  const offsetMs = (Number(zoneHours) * 60 + Number(zoneMinutes)) * MINUTE_MS;
  // `Date.UTC` would take the years below 100 as 1900 and later.
  const date = new Date(0);
  date.setUTCFullYear(year!, month - 1, day);
  const ms = date.setUTCHours(hours, minutes, seconds, Math.round(fraction * 1e9) / 1e6);
  return sign === "-" ? ms + offsetMs : ms - offsetMs;
};

/** Takes the place of a built-in method, on a built-in date that never reaches the program. */
function delegate(name: string): Method {
  const builtIn = Reflect.get(Date.prototype, name);
  const { method } = {
    method(this: ProgramDate, ...values: unknown[]): unknown {
      const date = new Date(+this.ms);
      const result = Reflect.apply(builtIn, date, values);
      if (name.startsWith("set")) this.ms = date.getTime();
      return result;
    },
  };
  return method;
}

function formatDate(ms: number): string {
  const [weekday, day, month, year] = new Date(+ms).toUTCString().split(/,? /);
  return year === undefined ? INVALID_TEXT : `${weekday} ${month} ${day} ${year}`;
}

function formatTime(ms: number): string {
  const time = new Date(+ms).toUTCString().split(" ")[4];
  return time === undefined ? INVALID_TEXT : `${time} GMT+0000 (Coordinated Universal Time)`;
}

function formatDateAndTime(ms: number): string {
  return Number.isNaN(ms) ? INVALID_TEXT : `${formatDate(ms)} ${formatTime(ms)}`;
}

function listMethods(): [name: string, method: Method][] {
  const texts: Record<string, Method> = {
    String() {
      return formatDateAndTime(this.ms);
    },
    DateString() {
      return formatDate(this.ms);
    },
    TimeString() {
      return formatTime(this.ms);
    },
  };
  const methods: Record<string, Method> = { getTimezoneOffset: () => 0 };
  for (const name of "getTime setTime valueOf toISOString toJSON toUTCString".split(" ")) {
    methods[name] = delegate(name);
  }
  for (const part of PARTS) {
    for (const verb of part === "Day" ? ["get"] : ["get", "set"]) {
      methods[verb + part] = methods[`${verb}UTC${part}`] = delegate(`${verb}UTC${part}`);
    }
  }
  for (const [name, method] of Object.entries(texts)) {
    methods[`to${name}`] = methods[`toLocale${name}`] = method;
  }
  return Object.entries(methods);
}

/**
 * The `constructor` of all dates, which cannot read the clock of any node. It leads to all that the
 * nodes' classes share, so it must be frozen deeply before a program runs.
 */
export const SHARED_DATE: object = createDate(() => 0);

for (const [name, value] of listMethods()) Object.defineProperty(prototype, name, { value });
Object.defineProperties(prototype, {
  constructor: { value: SHARED_DATE },
  [Symbol.toPrimitive]: { value: Date.prototype[Symbol.toPrimitive] },
  [Symbol.toStringTag]: { value: "Date" },
});
