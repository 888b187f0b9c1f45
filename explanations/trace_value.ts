import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import type { DataTypes } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { listParts, UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import { toEngineName } from "./engine_names.ts";
import { listShownFields, summarizeData, unwrapFields } from "./format_trace_data.ts";
import type { Code } from "./sentence.ts";

/** Length from which a sentence gives only the sizes of a value's lists and objects. */
const ORDINARY_CHARS_MAX = 100;
/** The same for evidence. More than this fills a phone's screen. */
export const EVIDENCE_CHARS_MAX = 800;

/** Data of a trace, which a sentence can quote in the language of its program. */
export class TraceValue {
  /** @param isEvidence true if the failure rests on this value, so that readers need all of it. */
  constructor(
    readonly data: unknown,
    readonly types?: DataTypes,
    readonly isEvidence = false,
  ) {}

  /** Returns the content of an event, an effect or a tallied message. */
  static of(owner: { payload?: unknown; types?: DataTypes }, isEvidence = false): TraceValue {
    return new TraceValue(owner.payload, owner.types, isEvidence);
  }

  get isUndefined(): boolean {
    return this.data === undefined || this.data === UNDEFINED_TEXT && this.types?.kind !== "string";
  }

  /** True for undefined and for null, which Python does not tell apart. */
  get isAbsent(): boolean {
    return this.isUndefined || this.data === null;
  }

  get isRecord(): boolean {
    return typeof this.data === "object" && this.data !== null && !Array.isArray(this.data);
  }

  /** Returns a field by the engine's name for it: `voteGranted` also finds `vote_granted`. */
  field(name: string): TraceValue {
    const [key = name, part] = Object.entries(this.isRecord ? Object(this.data) : {})
      .find(([key]) => key === name || toEngineName(key) === name) ?? [];
    return new TraceValue(part, selectTypes(this.types, key), this.isEvidence);
  }

  equals(other: TraceValue): boolean {
    return formatCanonically(this.data) === formatCanonically(other.data);
  }

  items(): TraceValue[] {
    return listParts(Array.isArray(this.data) ? this.data : []).map(([index, item]) =>
      new TraceValue(item, selectTypes(this.types, index), this.isEvidence)
    );
  }

  quote(charsMax = this.isEvidence ? EVIDENCE_CHARS_MAX : ORDINARY_CHARS_MAX): Code {
    const data = this.data === undefined ? UNDEFINED_TEXT : this.data;
    return { code: summarizeData(data, this.types, charsMax) };
  }

  /** Quotes a message with its type first, as Python does anyway: `Poll {term: 1}`. */
  quoteMessage(): Code {
    const { type, content } = splitMessage(this.data);
    if (type === undefined || this.types !== undefined) return this.quote();
    const { code } = new TraceValue(content, undefined, this.isEvidence).quote();
    return { code: code === "{}" ? type : `${type} ${code}` };
  }

  /** Quotes the fields except those with these names, without brackets. Undefined if none is left. */
  quoteOtherFields(names: readonly string[], charsMax?: number): Code | undefined {
    const fields = listShownFields(this.isRecord ? Object(this.data) : {}).filter(([key]) =>
      !names.includes(toEngineName(key)) && !this.types?.constants?.includes(key)
    );
    if (fields.length === 0) return undefined;
    const { code } = new TraceValue(Object.fromEntries(fields), this.types, this.isEvidence).quote(
      charsMax,
    );
    return { code: unwrapFields(code, this.types) };
  }
}

/** Python's classes have their own order of fields. */
function formatCanonically(data: unknown): string {
  const isObject = typeof data === "object" && data !== null;
  return JSON.stringify(
    isObject ? Object.keys(data).sort().map((key) => [key, Object(data)[key]]) : data,
  );
}
