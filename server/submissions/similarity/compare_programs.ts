import { LRUCache } from "lru-cache";
import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import { findOurMatches, isSmall } from "./find_our_matches.ts";
import {
  findGivenHashes,
  findSimilarPairs,
  type FingerprintedProgram,
  fingerprintProgram,
  type SimilarityComparison,
  type SimilarPair,
} from "./find_similar_pairs.ts";
import { matchPassages } from "./match_passages.ts";
import type { SourceToken } from "./source_token.ts";
import { tokenizePython } from "./tokenize_python.ts";
import { tokenizeTypeScript } from "./tokenize_typescript.ts";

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
  readonly givenHashes: ReadonlySet<number>;
  /** True if our solution is too small for likeness to mean anything. */
  readonly isTooSmall: boolean;
  /** Programs that cannot be compared, since they have syntax errors. */
  readonly unreadable: readonly string[];
}

/** An entry has no program if its source has a syntax error. */
const cachedPrograms = new LRUCache<string, { program?: FingerprintedProgram }>({ max: 2_000 });
/** Maximum time of uninterrupted work, so that other requests get their turn. */
const UNINTERRUPTED_MS_MAX = 20;

/**
 * Compares programs in one language with each other and with ours, ignoring the given code.
 * `server/submissions/similarity/read_similarity.ts` chooses the programs.
 */
export async function comparePrograms(
  programs: readonly ComparedProgram[],
  givenTexts: readonly string[],
  { language = DEFAULT_LANGUAGE.name, ours = [] }: {
    readonly language?: LanguageName;
    /** Our solution comes first. */
    readonly ours?: readonly ComparedProgram[];
  } = {},
): Promise<ProgramComparison> {
  const fingerprintedPrograms: FingerprintedProgram[] = [];
  const unreadable: string[] = [];
  let lastPauseMs = performance.now();
  for (const program of programs) {
    const fingerprintedProgram = fingerprintWithCache(program, language);
    if (fingerprintedProgram === undefined) unreadable.push(program.id);
    else fingerprintedPrograms.push(fingerprintedProgram);
    // Reading hundreds of programs takes a second. Let other requests run in between.
    if (performance.now() - lastPauseMs < UNINTERRUPTED_MS_MAX) continue;
    await new Promise((resolve) => setTimeout(resolve, 0));
    lastPauseMs = performance.now();
  }
  const references = ours.flatMap((program) => fingerprintWithCache(program, language) ?? []);
  const givenKinds = givenTexts.map((text) => readTokenKinds(text, language) ?? []);
  const givenHashes = findGivenHashes(givenKinds, references);
  const sources = new Map([...programs, ...ours].map(({ id, source }) => [id, source]));
  return {
    ...findSimilarPairs(fingerprintedPrograms, givenHashes),
    ourMatches: findOurMatches(fingerprintedPrograms, references, { given: givenHashes, sources }),
    givenHashes,
    isTooSmall: references.length > 0 && isSmall(references[0], givenHashes),
    unreadable,
  };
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

/** Fingerprints a program. The cache's key includes the source, since authors edit our programs. */
function fingerprintWithCache(
  { id, source }: ComparedProgram,
  language: LanguageName,
): FingerprintedProgram | undefined {
  const key = `${id} ${source}`;
  const entry = cachedPrograms.get(key) ?? { program: tryFingerprint(id, source, language) };
  cachedPrograms.set(key, entry);
  return entry.program;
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
