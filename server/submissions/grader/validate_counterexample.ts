import { Ajv2020, type ErrorObject, type ValidateFunction } from "ajv/dist/2020.js";
import * as v from "valibot";
import schema from "@/engine/counterexamples/trace.schema.json" with { type: "json" };
import { DATA, DATA_DEPTH_MAX } from "@/lib/shapes.ts";

/** Maximum length of a name: matching a long one against a pattern is slow. */
const TRACE_NAME_LENGTH_MAX = 200;
/** Maximum length of a list: longer than in any trace. */
const LIST_LENGTH_MAX = 50_000;

let validator: ValidateFunction | undefined;

/** Compiles the schema when it is first needed, since that takes long. */
export function loadTraceValidator(): ValidateFunction {
  return validator ??= new Ajv2020({ strict: true, strictRequired: false })
    .compile(createLimitedSchema());
}

/**
 * Validates a counterexample against `engine/counterexamples/trace.schema.json` and size limits.
 * Returns an error message, or undefined if valid.
 */
export function validateCounterexample(data: unknown): string | undefined {
  if (!v.is(DATA, data)) return `it is nested more than ${DATA_DEPTH_MAX} levels deep`;
  const validate = loadTraceValidator();
  return validate(data) ? undefined : describeError(findDeepestError(validate.errors ?? []));
}

function createLimitedSchema(): object {
  const { $defs } = schema;
  const limitLength = <Of extends object>(of: Of) => ({ ...of, maxItems: LIST_LENGTH_MAX });
  const { event, counterexample, trace } = $defs;
  return {
    ...schema,
    $defs: {
      ...$defs,
      node: { ...$defs.node, maxLength: TRACE_NAME_LENGTH_MAX },
      messageName: { ...$defs.messageName, maxLength: TRACE_NAME_LENGTH_MAX },
      counterexample: {
        ...counterexample,
        properties: {
          ...counterexample.properties,
          schedule: limitLength(counterexample.properties.schedule),
          slice: limitLength(counterexample.properties.slice),
        },
      },
      trace: {
        ...trace,
        properties: { ...trace.properties, events: limitLength(trace.properties.events) },
      },
      // Limit the number of causes, since checking many for duplicates is slow.
      event: {
        ...event,
        properties: {
          ...event.properties,
          causes: { ...event.properties.causes, maxItems: 1_000 },
        },
      },
    },
  };
}

/** Returns the most deeply nested error, which names the actual problem. */
function findDeepestError(errors: readonly ErrorObject[]): ErrorObject | undefined {
  const specificErrors = errors.filter(({ keyword }) =>
    !["oneOf", "anyOf", "if"].includes(keyword)
  );
  const depthOf = ({ instancePath }: ErrorObject) => instancePath.split("/").length;
  return specificErrors.reduce<ErrorObject | undefined>(
    (best, error) => best === undefined || depthOf(error) > depthOf(best) ? error : best,
    undefined,
  );
}

function describeError(error: ErrorObject | undefined): string {
  if (error === undefined) return "it does not match engine/counterexamples/trace.schema.json";
  const path = error.instancePath.slice(1).replaceAll("/", ".") || "the top level";
  const { allowedValues, additionalProperty } = error.params as Record<string, unknown>;
  const values = Array.isArray(allowedValues) ? ` (${allowedValues.join(", ")})` : "";
  const extra = additionalProperty === undefined ? "" : `: "${additionalProperty}"`;
  return `${path} ${error.message}${values}${extra}`.slice(0, 500);
}
