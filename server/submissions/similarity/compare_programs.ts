import { tokenizer, tokTypes } from "acorn";
import { stripTypes } from "@/sandbox/inner/strip_types.ts";
import {
  findSimilarPairs,
  type FingerprintedProgram,
  fingerprintProgram,
  type SimilarityComparison,
} from "./find_similar_pairs.ts";
import { matchPassages } from "./match_passages.ts";

/** A submission's source code. */
export interface ComparedProgram {
  readonly id: string;
  readonly source: string;
}

export interface ProgramComparison extends SimilarityComparison {
  /** Number of programs that were compared. */
  readonly compared: number;
  /** Programs that cannot be compared, since they are not valid TypeScript. */
  readonly unreadable: readonly string[];
}

/** Maximum number of parsed programs to cache. The least recently used ones are removed first. */
const CACHED_PROGRAMS_MAX = 2_000;
const cachedPrograms = new Map<string, FingerprintedProgram | undefined>();
/** Maximum time of uninterrupted work, so that other requests get their turn. */
const UNINTERRUPTED_MS_MAX = 20;

/**
 * Compares programs with each other, ignoring code from the given texts.
 * `server/submissions/similarity/read_similarity.ts` chooses the programs.
 */
export async function comparePrograms(
  programs: readonly ComparedProgram[],
  ignoredTexts: readonly string[],
): Promise<ProgramComparison> {
  const fingerprintedPrograms: FingerprintedProgram[] = [];
  const unreadable: string[] = [];
  let lastPauseMs = performance.now();
  for (const program of programs) {
    const fingerprintedProgram = fingerprintWithCache(program);
    if (fingerprintedProgram === undefined) unreadable.push(program.id);
    else fingerprintedPrograms.push(fingerprintedProgram);
    // Reading hundreds of programs takes a second. Let other requests run in between.
    if (performance.now() - lastPauseMs < UNINTERRUPTED_MS_MAX) continue;
    await new Promise((resolve) => setTimeout(resolve, 0));
    lastPauseMs = performance.now();
  }
  const comparison = findSimilarPairs(fingerprintedPrograms, ignoredTexts.map(readTokenKinds));
  return { ...comparison, compared: fingerprintedPrograms.length, unreadable };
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
 * Returns the passages that two programs share, in the order of the first program. Either may be
 * invalid TypeScript.
 */
export function findSharedLines(
  one: string,
  other: string,
  common: ReadonlySet<number>,
): SharedLines[] {
  const [tokens, otherTokens] = [tryTokenize(one) ?? [], tryTokenize(other) ?? []];
  const [kinds, otherKinds] = [tokens, otherTokens].map((each) => each.map(({ kind }) => kind));
  return matchPassages(kinds, otherKinds, common)
    .sort((a, b) => a.one - b.one)
    .map((passage) => ({
      one: toLineRange(tokens, passage.one, passage.length),
      other: toLineRange(otherTokens, passage.other, passage.length),
      tokens: passage.length,
    }));
}

/** A token of a program: its kind and line, without names and values. */
export interface SourceToken {
  /** The text of a keyword or operator. For names, numbers and strings, only their type. */
  readonly kind: string;
  /** Line number, from 1. */
  readonly line: number;
}

/**
 * Tokenizes a program without types, comments and layout; all identifiers and all literals become
 * equal, so renaming does not hide a copy. @throws Error for invalid TypeScript.
 */
export function tokenizeProgram(source: string): SourceToken[] {
  const tokens: SourceToken[] = [];
  const options = { ecmaVersion: "latest", sourceType: "module", locations: true } as const;
  for (const { type, loc } of tokenizer(stripTypes(source).code, options)) {
    // Formatters add and remove semicolons at line ends and trailing commas, so ignore them.
    if (type === tokTypes.semi || type === tokTypes.comma) continue;
    tokens.push({ kind: type.keyword ?? type.label, line: loc!.start.line });
  }
  return tokens;
}

/** Fingerprints a program. Cached by id, since a submission's source never changes. */
function fingerprintWithCache({ id, source }: ComparedProgram): FingerprintedProgram | undefined {
  const isCached = cachedPrograms.has(id);
  const fingerprintedProgram = isCached ? cachedPrograms.get(id) : tryFingerprint(id, source);
  cachedPrograms.delete(id);
  cachedPrograms.set(id, fingerprintedProgram);
  if (cachedPrograms.size > CACHED_PROGRAMS_MAX) {
    cachedPrograms.delete(cachedPrograms.keys().next().value!);
  }
  return fingerprintedProgram;
}

function tryFingerprint(id: string, source: string): FingerprintedProgram | undefined {
  const tokens = tryTokenize(source);
  return tokens && fingerprintProgram(id, tokens.map(({ kind }) => kind));
}

function tryTokenize(source: string): SourceToken[] | undefined {
  try {
    return tokenizeProgram(source);
  } catch {
    return undefined;
  }
}

function readTokenKinds(source: string): string[] {
  return (tryTokenize(source) ?? []).map(({ kind }) => kind);
}

function toLineRange(
  tokens: readonly SourceToken[],
  start: number,
  length: number,
): [number, number] {
  return [tokens[start].line, tokens[start + length - 1].line];
}
