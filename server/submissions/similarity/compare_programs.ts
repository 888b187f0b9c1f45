import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import { findOurMatches, isSmall, measureMatch, removeCode } from "./find_our_matches.ts";
import {
  findCommonHashes,
  findGivenHashes,
  findSimilarPairs,
  type FingerprintedProgram,
  fingerprintProgram,
  measurePair,
  type SimilarityComparison,
  type SimilarPair,
} from "./find_similar_pairs.ts";
import { matchPassages } from "./match_passages.ts";
import type { SourceToken } from "./source_token.ts";
import { tokenizePython } from "./tokenize_python.ts";
import { tokenizeTypeScript } from "./tokenize_typescript.ts";
import { giveWay } from "@/server/give_way.ts";

const TOKENIZERS: Readonly<Record<LanguageName, (source: string) => SourceToken[]>> = {
  typescript: tokenizeTypeScript,
  python: tokenizePython,
};

/** A submission's source code. */
export interface ComparedProgram {
  readonly id: string;
  readonly source: string;
}

export interface ProgramComparison extends SimilarityComparison {
  /** Pairs of a learner's program and one of ours, in that order. */
  readonly ourMatches: readonly SimilarPair[];
  /** True if our solution is too small for likeness to mean anything. */
  readonly isTooSmall: boolean;
  /** Programs that cannot be compared, since they have syntax errors. */
  readonly unreadable: readonly string[];
}

export interface ComparisonOptions {
  readonly language?: LanguageName;
  /** Our solution comes first. */
  readonly ours?: readonly ComparedProgram[];
}

/** Number of programs that show which code is common. It keeps opening a pair quick in any class. */
export const SAMPLE_SIZE = 200;

/** Keyed by the source's hash. `program` is missing if the source has a syntax error. */
const cachedPrograms = new LRUCache<string, { program?: FingerprintedProgram }>({
  // Bytes, enough for about 5,000 Raft programs.
  maxSize: 32 * 1024 * 1024,
  sizeCalculation: ({ program }) =>
    500 + (program ? program.fingerprints.byteLength + program.tokenRunHashes.byteLength : 0),
});

/**
 * Compares programs in one language with each other and with ours, ignoring the given code.
 * `server/submissions/similarity/read_similarity.ts` chooses the programs.
 */
export async function comparePrograms(
  programs: readonly ComparedProgram[],
  givenTexts: readonly string[],
  options: ComparisonOptions = {},
): Promise<ProgramComparison> {
  const { language = DEFAULT_LANGUAGE.name, ours = [] } = options;
  const { given, common, isTooSmall } = await findIgnoredCode(programs, givenTexts, options);
  const readable = await fingerprintAll(programs, language);
  const readableIds = new Set(readable.map(({ id }) => id));
  const references = await fingerprintAll(ours, language);
  const sources = new Map([...programs, ...ours].map(({ id, source }) => [id, source]));
  return {
    ...await findSimilarPairs(readable, common),
    ourMatches: await findOurMatches(readable, references, { given, sources }),
    isTooSmall,
    unreadable: programs.map(({ id }) => id).filter((id) => !readableIds.has(id)),
  };
}

export interface PairComparison extends Pick<ProgramComparison, "isTooSmall"> {
  readonly shared: readonly SharedLines[];
  /** The same as in `comparePrograms`. Undefined if a program has a syntax error. */
  readonly similarity: number | undefined;
}

/**
 * Compares two programs. The second may be one of ours.
 *
 * @param options `sample` has the first `SAMPLE_SIZE` programs that `comparePrograms` would get.
 */
export async function comparePair(
  [one, other]: readonly [ComparedProgram, ComparedProgram],
  givenTexts: readonly string[],
  options: Required<ComparisonOptions> & { readonly sample: readonly ComparedProgram[] },
): Promise<PairComparison> {
  const { language, ours, sample } = options;
  const isOurs = ours.includes(other);
  const { common, isTooSmall } = await findIgnoredCode(isOurs ? [] : sample, givenTexts, options);
  const [first, second] = (await fingerprintAll([one, other], language))
    .map((program) => removeCode(program, common));
  const measure = isOurs ? measureMatch : measurePair;
  return {
    similarity: second === undefined ? undefined : measure(first, second).similarity,
    shared: findSharedLines(one.source, other.source, { common, language }),
    isTooSmall,
  };
}

/** `common` includes `given`. */
async function findIgnoredCode(
  programs: readonly ComparedProgram[],
  givenTexts: readonly string[],
  { language = DEFAULT_LANGUAGE.name, ours = [] }: ComparisonOptions,
): Promise<{ given: Set<number>; common: Set<number>; isTooSmall: boolean }> {
  const kinds: string[][] = [];
  for (const text of [...givenTexts, ...ours.map(({ source }) => source)]) {
    await giveWay();
    kinds.push(readTokenKinds(text, language) ?? []);
  }
  const given = findGivenHashes(kinds.slice(0, givenTexts.length), kinds.slice(givenTexts.length));
  const sample = await fingerprintAll(programs.slice(0, SAMPLE_SIZE), language);
  const [solution] = await fingerprintAll(ours, language);
  const isTooSmall = solution !== undefined && isSmall(solution, given);
  return { given, common: await findCommonHashes(sample, given), isTooSmall };
}

/**
 * Ranges of matching lines in two programs. Line numbers start at 1, and the last line is included.
 */
export interface SharedLines {
  readonly one: readonly [from: number, to: number];
  readonly other: readonly [from: number, to: number];
  /** Length of the passage in tokens. */
  readonly tokens: number;
}

/**
 * Returns the passages that two programs share, in the order of the first program. Either may have
 * syntax errors.
 */
export function findSharedLines(
  one: string,
  other: string,
  { common, language }: { readonly common: ReadonlySet<number>; readonly language: LanguageName },
): SharedLines[] {
  const [tokens, otherTokens] = [one, other].map((source) => tryTokenize(source, language) ?? []);
  const [kinds, otherKinds] = [tokens, otherTokens].map((each) => each.map(({ kind }) => kind));
  return matchPassages(kinds, otherKinds, common)
    .sort((a, b) => a.one - b.one)
    .map((passage) => ({
      one: toLineRange(tokens, passage.one, passage.length),
      other: toLineRange(otherTokens, passage.other, passage.length),
      tokens: passage.length,
    }));
}

/** Leaves out the programs that have syntax errors. */
async function fingerprintAll(
  programs: readonly ComparedProgram[],
  language: LanguageName,
): Promise<FingerprintedProgram[]> {
  const readable: FingerprintedProgram[] = [];
  for (const { id, source } of programs) {
    await giveWay();
    const key = createHash("sha256").update(`${language} ${source}`).digest("base64");
    const entry = cachedPrograms.get(key) ?? { program: tryFingerprint(id, source, language) };
    cachedPrograms.set(key, entry);
    if (entry.program !== undefined) readable.push({ ...entry.program, id });
  }
  return readable;
}

function tryFingerprint(
  id: string,
  source: string,
  language: LanguageName,
): FingerprintedProgram | undefined {
  const kinds = readTokenKinds(source, language);
  return kinds && fingerprintProgram(id, kinds);
}

function tryTokenize(source: string, language: LanguageName): SourceToken[] | undefined {
  try {
    return TOKENIZERS[language](source);
  } catch {
    return undefined;
  }
}

function readTokenKinds(source: string, language: LanguageName): string[] | undefined {
  return tryTokenize(source, language)?.map(({ kind }) => kind);
}

function toLineRange(
  tokens: readonly SourceToken[],
  start: number,
  length: number,
): [number, number] {
  return [tokens[start].line, tokens[start + length - 1].line];
}
