/**
 * Turns `trace.schema.json` into Valibot schemas, for the sandbox and for links. They check types,
 * fields and choices, and drop unknown fields. The caller's limits replace the finer rules, such as
 * minimums and patterns: a run that breaks one of those can still be shown.
 *
 * Ajv cannot serve here. It needs `eval`, which pages forbid, and it refuses unknown fields.
 */
import * as v from "valibot";
import schema from "@/engine/counterexamples/trace.schema.json" with { type: "json" };
import { list, type Shape } from "./shapes.ts";

/** A path starts at a definition of the schema, such as `stalledNode.handlers.lines`. */
export interface TraceLimits {
  readonly string: Shape;
  readonly integer: Shape;
  readonly number: Shape;
  /** For values that may be any JSON. */
  readonly data: Shape;
  listLengthMax(path: string): number;
  /** Shapes that replace those of the schema, by path. Such a field is required. */
  readonly fields?: Readonly<Record<string, Shape>>;
}

/** The keywords that decide a shape. */
interface JsonSchema {
  readonly $ref?: string;
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly string[];
  readonly items?: JsonSchema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, JsonSchema | true>>;
  readonly additionalProperties?: JsonSchema | false;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
}

const DEFINITIONS = { ...schema.$defs, position: schema.$defs.counterexample.properties.position };

/** Maximum nesting of a definition in itself. The data of a trace is less deep: see `toJson`. */
const RECURSION_MAX = 40;

export class TraceShapes {
  readonly #limits: TraceLimits;
  readonly #shapes = new Map<string, Shape>();

  constructor(limits: TraceLimits) {
    this.#limits = limits;
  }

  /** Returns the shape of a definition. `depth` counts how often it is nested in itself. */
  get<Value>(name: keyof typeof DEFINITIONS, depth = 0): Shape<Value> {
    const key = `${name} ${depth}`;
    if (depth > RECURSION_MAX) return v.never("is too deep");
    if (!this.#shapes.has(key)) {
      this.#shapes.set(key, this.#convert(DEFINITIONS[name] as JsonSchema, name, depth));
    }
    return this.#shapes.get(key) as Shape<Value>;
  }

  #convert(part: JsonSchema, path: string, depth: number): Shape {
    const { $ref, type, items, properties, additionalProperties, anyOf, oneOf } = part;
    const convert = (inner: JsonSchema): Shape => this.#convert(inner, path, depth);
    if ($ref) {
      const name = $ref.replace("#/$defs/", "") as keyof typeof DEFINITIONS;
      return this.get(name, path.split(".")[0] === name ? depth + 1 : 0);
    }
    if (oneOf) {
      const kinds = oneOf.map((option) => convert(mergeOption(part, option)));
      return v.variant("kind", kinds as v.VariantOptions<"kind">);
    }
    if (anyOf) {
      const shapes = anyOf.map(convert);
      return v.lazy((value) => shapes[anyOf.findIndex((each) => fits(value, each))] ?? shapes[0]);
    }
    if (part.enum) return v.picklist(part.enum);
    if ("const" in part) return v.literal(part.const as v.Literal);
    if (items) return list(convert(items), this.#limits.listLengthMax(path));
    if (properties) return this.#convertObject(part, path, depth);
    if (additionalProperties) return record(convert(additionalProperties));
    if (type === "boolean") return v.boolean();
    if (type === "null") return v.null();
    return this.#limits[type as "string" | "integer" | "number" | undefined ?? "data"];
  }

  #convertObject({ properties = {}, required }: JsonSchema, path: string, depth: number): Shape {
    const entries = Object.entries(properties).map(([name, property]) => {
      const replacement = this.#limits.fields?.[`${path}.${name}`];
      const shape = replacement ?? this.#convert(property as JsonSchema, `${path}.${name}`, depth);
      return [name, replacement || required?.includes(name) ? shape : v.optional(shape)];
    });
    return v.object(Object.fromEntries(entries));
  }
}

/** Adds the fields that all options of a `oneOf` share. An option lists them as `true`. */
function mergeOption(
  shared: JsonSchema,
  { required = [], properties = {} }: JsonSchema,
): JsonSchema {
  const ownProperties = Object.entries(properties).filter(([, property]) => property !== true);
  return {
    required: [...shared.required ?? [], ...required],
    properties: { ...shared.properties, ...Object.fromEntries(ownProperties) },
  };
}

/** Tells the options of an `anyOf` apart: null by its type, and objects by their first field. */
function fits(value: unknown, { type, required }: JsonSchema): boolean {
  if (value === null) return type === "null";
  return typeof value === "object" && required !== undefined && required[0] in value;
}

/** Unlike `v.record`, keeps keys such as "constructor", and leaves keys out of an error's path. */
function record(part: Shape): Shape {
  return v.pipe(
    v.custom<object>((value) =>
      typeof value === "object" && value !== null && !Array.isArray(value)
    ),
    v.transform(Object.entries),
    v.array(v.tuple([v.string(), part])),
    v.transform((entries) => Object.fromEntries(entries)),
  );
}
