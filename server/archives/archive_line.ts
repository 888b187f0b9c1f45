import { Ajv, type ErrorObject, type ValidateFunction } from "ajv";
import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { SOURCE_BYTES_MAX } from "@/lib/program_size.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import type { ClockTime } from "@/server/classes/due_times/clock_times.ts";
import { findSectionNameError, toSectionName } from "@/server/classes/sections/section_name.ts";
import type {
  AnnouncementTable,
  CheckoffTable,
  CohortTable,
  HiddenNamesRule,
  KeptAttemptTable,
  LateRule,
  ManualGradeTable,
  SolutionAccessRule,
} from "@/server/db/schema.ts";
import { validateCounterexample } from "@/server/submissions/grader/validate_counterexample.ts";
import { parseScore } from "../classes/grades/parse_score.ts";

/**
 * A line of a cohort's archive. The archive is gzipped JSON, with one object per line: the cohort,
 * its exercises and sections' times, members, roster entries, graded submissions, manual grades,
 * checkoffs, extensions and excuses, opened solutions, kept attempts, announcements, and a last line with a
 * checksum of all bytes before it. Ids are only valid within the file. Times are ISO 8601 in UTC.
 * Optional fields are missing in older archives.
 */
export type ArchiveLine =
  | CohortLine
  | {
    readonly kind: "exercise";
    slug: string;
    opensAt: string | null;
    dueAt: string | null;
    /** Time since which it was closed. Missing if all submissions in the archive count. */
    closedSince?: string | null;
  }
  | { readonly kind: "section time"; section: string; slug: string; dueAt: string }
  | MemberLine
  | RosterLine
  | SubmissionLine
  | ManualGradeLine
  | CheckoffLine
  | ExtensionLine
  | OpeningLine
  | KeptAttemptLine
  | AnnouncementLine
  | EndLine;

/** Name and version of the archive's format. An import rejects other versions. */
export const COHORT_ARCHIVE_FORMAT = "truthlab-cohort";
export const COHORT_ARCHIVE_VERSION = 1;

export interface CohortLine {
  readonly kind: "cohort";
  readonly format: typeof COHORT_ARCHIVE_FORMAT;
  readonly version: typeof COHORT_ARCHIVE_VERSION;
  readonly exportedAt: string;
  readonly name: CohortTable["name"];
  readonly timeZone: string;
  /** Offsets of the times that were still ahead. Missing if there were none, and before 2.0. */
  readonly clockTimes?: readonly ClockTime[];
  readonly lateRule: LateRule;
  readonly latePercent: number;
  readonly hiddenNames: HiddenNamesRule;
  readonly solutionsOpen: SolutionAccessRule;
  /**
   * Time at which the cohort stopped accepting late work; null if it still accepts it, or never
   * did. `latePercentBefore` is the percentage that it deducted per late day until then.
   */
  readonly lateRefusedSince?: string | null;
  readonly latePercentBefore?: number | null;
  /** Number of days for which late work is accepted, and since when. Missing if there is no limit. */
  readonly lastDay?: { readonly days: number; readonly since: string | null };
  /** The only language that the cohort accepts. Missing if it accepts all. */
  readonly languages?: LanguageName;
  /** Time at which `languages` was set. Missing if all submissions in the archive count. */
  readonly languagesSince?: string | null;
  /** Time of archiving, and the time until which work counts. Missing unless it is archived. */
  readonly archived?: { readonly at: string; readonly countsUntil: string };
}

export interface MemberLine {
  readonly kind: "member";
  readonly id: string;
  readonly name: string;
  readonly joinedAt: string;
  /** Address that the member gave when joining. */
  readonly email?: string | null;
  readonly section?: string;
  readonly claimRejectedAt?: string;
}

export interface RosterLine {
  readonly kind: "place";
  readonly id?: string;
  readonly name: string;
  readonly email: string | null;
  readonly studentNumber?: string | null;
  readonly section?: string;
  /** Id of the member; null if the person has not joined. */
  readonly member: string | null;
  /** Ids of the members whom an instructor separated from this entry. */
  readonly separatedMembers?: readonly string[];
  /** Missing unless the person has deleted their data. */
  readonly accountDeletedAt?: string;
  /** Set if the person's claim was still open then. */
  readonly isUnconfirmed?: true;
  /** Set if the entry has kept their scores. */
  readonly hasRecord?: true;
  readonly addedAt: string;
}

interface ArchivedVerdict {
  readonly verdict: VerdictKind;
  readonly score: number;
  /** The verdict's stored JSON, byte for byte. It contains the hashes of grader and engine. */
  readonly json: string;
  readonly createdAt: string;
}

export interface SubmissionLine {
  readonly kind: "submission";
  readonly id: string;
  /** Id of the member. */
  readonly member: string;
  readonly slug: string;
  /** Missing for TypeScript. */
  readonly language?: LanguageName;
  /** Languages that the exercise lacked. Missing if there were none, or it makes no difference. */
  readonly missingLanguages?: readonly LanguageName[];
  readonly source: string;
  readonly createdAt: string;
  readonly verdict: ArchivedVerdict & {
    readonly graderHash: string;
    readonly engineHash: string;
    readonly failures: readonly { readonly check: string; readonly shape: string }[];
  };
  /** Verdicts that regrades have replaced, oldest first. */
  readonly past: readonly (ArchivedVerdict & {
    readonly replacedAt: string;
    readonly reason: string;
  })[];
  readonly remarks: readonly {
    readonly line: number;
    readonly text: string;
    readonly author?: string;
    readonly createdAt: string;
  }[];
}

/** The person to whom a line belongs. */
export interface Holder {
  /** Id of the member; null if only a roster entry has it. */
  readonly member: string | null;
  /** Id of the roster entry with which it stays, if any. */
  readonly entry?: string;
}

export interface ManualGradeLine extends Holder {
  readonly kind: "override";
  /** Name of the staff member, like every `author`. */
  readonly author?: string;
  readonly slug: string;
  readonly state: ManualGradeTable["state"];
  readonly score: number;
  readonly reason: string;
  readonly createdAt: string;
  readonly withdrawnAt: string | null;
}

export interface CheckoffLine extends Holder, Pick<CheckoffTable, "slug" | "mark" | "note"> {
  readonly kind: "checkoff";
  readonly author?: string;
  readonly createdAt: string;
}

export interface OpeningLine extends Holder {
  readonly kind: "opened solution";
  readonly slug: string;
  readonly openedAt: string;
  /** Set if the cohort has kept it from a deleted account. */
  readonly isKept?: true;
}

export interface KeptAttemptLine
  extends Holder, Pick<KeptAttemptTable, "id" | "slug" | "language" | "verdict" | "score"> {
  readonly kind: "kept attempt";
  readonly createdAt: string;
}

/** More time or an excuse for a member, or for a person on the roster who has not joined. */
export interface ExtensionLine {
  readonly kind: "extension";
  /** Id of the member; null if the person has not joined. */
  readonly member: string | null;
  /** Id of the roster entry to which it belongs, or null. Default: the member's entry. */
  readonly entry?: string | null;
  readonly slug: string;
  readonly days: number | null;
  readonly percent: number | null;
  readonly dueAt: string | null;
  readonly isExcuse?: true;
  readonly reason: string;
  readonly createdAt: string;
}

/** An announcement to the cohort's members. */
export interface AnnouncementLine {
  readonly kind: "announcement";
  readonly audience: AnnouncementTable["audience"];
  readonly slug: string | null;
  readonly mistake?: string;
  readonly section?: string;
  readonly title: string;
  readonly text: string;
  readonly author?: string;
  /** The members who got it, and when they read it. */
  readonly recipients?: readonly { readonly member: string; readonly readAt: string | null }[];
  readonly createdAt: string;
}

export interface EndLine {
  readonly kind: "end";
  /** Number of preceding lines. */
  readonly lines: number;
  readonly sha256: string;
}

type JsonSchema = Readonly<Record<string, unknown>>;

type FieldSchemas = Readonly<Record<string, JsonSchema>>;

/** Returns the schema of an object with these fields, and no others. */
function objectSchema(fields: FieldSchemas, optional: FieldSchemas = {}): JsonSchema {
  const properties = { ...fields, ...optional };
  return { type: "object", properties, required: Object.keys(fields), additionalProperties: false };
}

const textSchema = (maxLength: number): JsonSchema => ({ type: "string", maxLength });
const nullableSchema = (shape: JsonSchema): JsonSchema => ({ anyOf: [shape, { type: "null" }] });
const choiceSchema = (...values: unknown[]): JsonSchema => ({ enum: values });
const listSchema = (items: JsonSchema, maxItems: number): JsonSchema => ({
  type: "array",
  items,
  maxItems,
});

const TIME_SCHEMA: JsonSchema = {
  type: "string",
  format: "moment",
  pattern: "^20\\d\\d-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z$",
};
/** Schema of a time that an instructor has typed, which may be in any year. */
const TYPED_TIME_SCHEMA: JsonSchema = {
  ...TIME_SCHEMA,
  pattern: "^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z$",
};
const OFFSET_SCHEMA: JsonSchema = { type: "string", pattern: "^[+-][01]\\d:[0-5]\\d$" };
const SCORE_SCHEMA: JsonSchema = { type: "integer", minimum: 0, maximum: 100 };
const SLUG_SCHEMA: JsonSchema = { type: "string", pattern: "^[a-z0-9-]{1,64}$" };
const LANGUAGE_SCHEMA = choiceSchema(...LANGUAGES.map(({ name }) => name));
const ID_SCHEMA = textSchema(200);
const AUTHOR_SCHEMA = textSchema(200);
const EMAIL_SCHEMA = textSchema(320);
const SECTION_SCHEMA: JsonSchema = { type: "string", format: "section name" };
const HASH_SCHEMA = textSchema(200);
const REASON_SCHEMA = textSchema(4_000);
const COUNT_SCHEMA: JsonSchema = { type: "integer", minimum: 0 };
const EXTRA_TIME_SCHEMA: JsonSchema = { ...COUNT_SCHEMA, maximum: 10_000 };
const VERDICT_FIELDS = {
  verdict: choiceSchema("passed", "failed", "ran out", "not gradable", "our fault"),
  score: SCORE_SCHEMA,
  // Only the length of its line limits it: counting its characters would slow down the import.
  json: { type: "string" },
  createdAt: TIME_SCHEMA,
};

const FIELDS_BY_KIND: Readonly<Record<ArchiveLine["kind"], FieldSchemas>> = {
  cohort: {
    format: choiceSchema(COHORT_ARCHIVE_FORMAT),
    version: choiceSchema(COHORT_ARCHIVE_VERSION),
    exportedAt: TIME_SCHEMA,
    name: { ...textSchema(200), minLength: 1 },
    timeZone: textSchema(100),
    lateRule: choiceSchema("mark", "percent", "refuse"),
    latePercent: SCORE_SCHEMA,
    hiddenNames: choiceSchema("none", "failed", "all"),
    solutionsOpen: choiceSchema("passed", "due", "passed and due", "never"),
  },
  exercise: {
    slug: SLUG_SCHEMA,
    opensAt: nullableSchema(TYPED_TIME_SCHEMA),
    dueAt: nullableSchema(TYPED_TIME_SCHEMA),
  },
  "section time": { section: SECTION_SCHEMA, slug: SLUG_SCHEMA, dueAt: TYPED_TIME_SCHEMA },
  member: { id: ID_SCHEMA, name: { ...textSchema(200), minLength: 1 }, joinedAt: TIME_SCHEMA },
  place: {
    name: textSchema(200),
    email: nullableSchema(EMAIL_SCHEMA),
    member: nullableSchema(ID_SCHEMA),
    addedAt: TIME_SCHEMA,
  },
  submission: {
    id: ID_SCHEMA,
    member: ID_SCHEMA,
    slug: SLUG_SCHEMA,
    source: textSchema(SOURCE_BYTES_MAX),
    createdAt: TIME_SCHEMA,
    verdict: objectSchema({
      ...VERDICT_FIELDS,
      graderHash: HASH_SCHEMA,
      engineHash: HASH_SCHEMA,
      failures: listSchema(
        objectSchema({ check: textSchema(200), shape: textSchema(1_000) }),
        1_000,
      ),
    }),
    past: listSchema(
      objectSchema({ ...VERDICT_FIELDS, replacedAt: TIME_SCHEMA, reason: REASON_SCHEMA }),
      1_000,
    ),
    remarks: listSchema(
      objectSchema(
        { line: COUNT_SCHEMA, text: textSchema(20_000), createdAt: TIME_SCHEMA },
        { author: AUTHOR_SCHEMA },
      ),
      10_000,
    ),
  },
  override: {
    member: nullableSchema(ID_SCHEMA),
    slug: SLUG_SCHEMA,
    state: choiceSchema("passed", "failed"),
    score: { type: "number", format: "score" },
    reason: REASON_SCHEMA,
    createdAt: TIME_SCHEMA,
    withdrawnAt: nullableSchema(TIME_SCHEMA),
  },
  checkoff: {
    member: nullableSchema(ID_SCHEMA),
    slug: SLUG_SCHEMA,
    mark: choiceSchema("explained", "partly", "come back"),
    note: REASON_SCHEMA,
    createdAt: TIME_SCHEMA,
  },
  extension: {
    member: nullableSchema(ID_SCHEMA),
    slug: { anyOf: [SLUG_SCHEMA, choiceSchema("")] },
    days: nullableSchema(EXTRA_TIME_SCHEMA),
    percent: nullableSchema(EXTRA_TIME_SCHEMA),
    dueAt: nullableSchema(TYPED_TIME_SCHEMA),
    reason: REASON_SCHEMA,
    createdAt: TIME_SCHEMA,
  },
  "opened solution": {
    member: nullableSchema(ID_SCHEMA),
    slug: SLUG_SCHEMA,
    openedAt: TIME_SCHEMA,
  },
  "kept attempt": {
    id: ID_SCHEMA,
    member: nullableSchema(ID_SCHEMA),
    slug: SLUG_SCHEMA,
    language: LANGUAGE_SCHEMA,
    verdict: VERDICT_FIELDS.verdict,
    score: SCORE_SCHEMA,
    createdAt: TIME_SCHEMA,
  },
  announcement: {
    audience: choiceSchema("all", "stuck", "chosen"),
    slug: nullableSchema(SLUG_SCHEMA),
    title: textSchema(200),
    text: textSchema(20_000),
    createdAt: TIME_SCHEMA,
  },
  end: { lines: COUNT_SCHEMA, sha256: { type: "string", pattern: "^[0-9a-f]{64}$" } },
};

/** Schemas of fields that older archives do not have. */
const OPTIONAL_FIELDS_BY_KIND: Readonly<Partial<Record<string, FieldSchemas>>> = {
  cohort: {
    clockTimes: listSchema(
      objectSchema(
        { at: TYPED_TIME_SCHEMA, offset: OFFSET_SCHEMA },
        { formerOffset: OFFSET_SCHEMA },
      ),
      100_000,
    ),
    lateRefusedSince: nullableSchema(TIME_SCHEMA),
    latePercentBefore: nullableSchema(SCORE_SCHEMA),
    lastDay: objectSchema({
      days: { type: "integer", minimum: 1, maximum: 365 },
      since: nullableSchema(TIME_SCHEMA),
    }),
    languages: LANGUAGE_SCHEMA,
    languagesSince: nullableSchema(TIME_SCHEMA),
    archived: objectSchema({ at: TIME_SCHEMA, countsUntil: TIME_SCHEMA }),
  },
  exercise: { closedSince: nullableSchema(TIME_SCHEMA) },
  member: {
    email: nullableSchema(EMAIL_SCHEMA),
    section: SECTION_SCHEMA,
    claimRejectedAt: TIME_SCHEMA,
  },
  place: {
    id: ID_SCHEMA,
    studentNumber: nullableSchema(textSchema(200)),
    separatedMembers: listSchema(ID_SCHEMA, 1_000),
    accountDeletedAt: TIME_SCHEMA,
    isUnconfirmed: choiceSchema(true),
    hasRecord: choiceSchema(true),
    section: SECTION_SCHEMA,
  },
  override: { entry: ID_SCHEMA, author: AUTHOR_SCHEMA },
  checkoff: { entry: ID_SCHEMA, author: AUTHOR_SCHEMA },
  "opened solution": { entry: ID_SCHEMA, isKept: choiceSchema(true) },
  "kept attempt": { entry: ID_SCHEMA },
  submission: { language: LANGUAGE_SCHEMA, missingLanguages: listSchema(LANGUAGE_SCHEMA, 20) },
  extension: { entry: nullableSchema(ID_SCHEMA), isExcuse: choiceSchema(true) },
  announcement: {
    mistake: textSchema(20_000),
    section: SECTION_SCHEMA,
    author: AUTHOR_SCHEMA,
    recipients: listSchema(
      objectSchema({ member: ID_SCHEMA, readAt: nullableSchema(TIME_SCHEMA) }),
      100_000,
    ),
  },
};

/** Schema of the fields of a verdict's JSON that pages use. Other fields are allowed. */
const VERDICT_JSON_SCHEMA: JsonSchema = {
  type: "object",
  required: ["version", "slug", "verdict", "reason", "score", "checks", "hashes", "seeds", "stats"],
  properties: {
    version: choiceSchema(1),
    slug: SLUG_SCHEMA,
    language: LANGUAGE_SCHEMA,
    reason: { type: "string" },
    scoreReason: { type: "string" },
    isFromDeepCheck: { type: "boolean" },
    warnings: {
      type: "array",
      items: {
        type: "object",
        required: ["line", "text"],
        properties: { line: { type: "number" }, text: { type: "string" } },
      },
    },
    checks: {
      type: "array",
      items: {
        type: "object",
        required: ["name", "promise", "verdict", "message", "counterexample"],
        properties: {
          name: textSchema(200),
          promise: { type: "string" },
          verdict: choiceSchema("passed", "failed", "ran out", "not run"),
          message: { type: "string" },
          counterexample: { type: ["object", "null"] },
        },
      },
    },
    hashes: {
      type: "object",
      required: ["submission", "grader", "engine"],
      properties: { submission: HASH_SCHEMA, grader: HASH_SCHEMA, engine: HASH_SCHEMA },
    },
    seeds: { type: "array", items: { type: "number" } },
    stats: {
      type: "object",
      required: ["schedules", "events", "states", "milliseconds"],
      additionalProperties: true,
    },
  },
};

interface VerdictJson {
  readonly verdict: VerdictKind;
  readonly score: number;
  readonly checks: readonly { readonly name: string; readonly counterexample: object | null }[];
}

interface Validators {
  readonly isVerdictJson: ValidateFunction<VerdictJson>;
  readonly byKind: ReadonlyMap<string, ValidateFunction<ArchiveLine>>;
}

let validators: Validators | undefined;

/** Returns the validators. Compiles them when they are first needed, since that takes long. */
function getValidators(): Validators {
  return validators ??= compileValidators();
}

function compileValidators(): Validators {
  const ajv = new Ajv({ allowUnionTypes: true });
  ajv.addFormat("moment", (text: string) => !Number.isNaN(Date.parse(text)));
  ajv.addFormat(
    "section name",
    (name) => name === toSectionName(name) && !findSectionNameError(name),
  );
  ajv.addFormat("score", {
    type: "number",
    validate: (score: number) => parseScore(String(score)) !== undefined,
  });
  const byKind = Object.entries(FIELDS_BY_KIND).map(([kind, shape]) => {
    const fields = { kind: choiceSchema(kind), ...shape };
    return [
      kind,
      ajv.compile<ArchiveLine>(objectSchema(fields, OPTIONAL_FIELDS_BY_KIND[kind])),
    ] as const;
  });
  return { isVerdictJson: ajv.compile<VerdictJson>(VERDICT_JSON_SCHEMA), byKind: new Map(byKind) };
}

/** Validates an archive line. Returns an error message, or undefined if valid. */
export function findArchiveLineError(value: unknown): string | undefined {
  const kind = (value as { kind?: unknown } | null)?.kind;
  const validate = typeof kind === "string" ? getValidators().byKind.get(kind) : undefined;
  if (validate === undefined) return "this version does not support lines of this kind";
  if (!validate(value)) return describeErrors(validate.errors, kind as string);
  if (value.kind === "cohort") return findTimeZoneError(value.timeZone);
  if (value.kind === "extension" && value.isExcuse) return findExcuseError(value);
  return value.kind === "submission" ? findVerdictError(value) : undefined;
}

function findExcuseError({ slug, days, percent, dueAt }: ExtensionLine): string | undefined {
  const isValid = slug !== "" && (days ?? percent ?? dueAt) === null;
  return isValid ? undefined : "an excuse must name one exercise, and give no time";
}

function findTimeZoneError(timeZone: string): string | undefined {
  try {
    new Intl.DateTimeFormat("en", { timeZone });
  } catch {
    return `the time zone "${timeZone}" is unknown`;
  }
}

/**
 * Checks that the archived fields of a verdict match its JSON. Returns an error message, or
 * undefined if they do.
 */
function findVerdictError({ verdict, past }: SubmissionLine): string | undefined {
  const { isVerdictJson } = getValidators();
  const failedChecks = new Set(verdict.failures.map(({ check }) => check));
  if (failedChecks.size < verdict.failures.length) return "a failed check is listed twice";
  for (const archivedVerdict of [verdict, ...past]) {
    const verdictJson = tryParse(archivedVerdict.json);
    if (!isVerdictJson(verdictJson)) return describeErrors(isVerdictJson.errors, "the verdict");
    if (
      verdictJson.verdict !== archivedVerdict.verdict || verdictJson.score !== archivedVerdict.score
    ) {
      return "the verdict does not match its JSON";
    }
    for (const { name, counterexample } of verdictJson.checks) {
      const error = counterexample === null ? undefined : validateCounterexample(counterexample);
      if (error !== undefined) return `the counterexample of ${name}: ${error}`;
    }
  }
}

function describeErrors(errors: ErrorObject[] | null | undefined, what: string): string {
  const [{ instancePath, message }] = errors!;
  return `${instancePath || what} ${message}`;
}

function tryParse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
