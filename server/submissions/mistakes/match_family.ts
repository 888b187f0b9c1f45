import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import type { ExerciseFamilies } from "./families.ts";

/** A mutant, and how much a program fails like it. */
export interface Match {
  readonly mutant: string;
  /** Undefined if the mutant is in no family. */
  readonly family: string | undefined;
  /** From 0 to 1. */
  readonly similarity: number;
}

type Catalog = Pick<ExerciseFamilies, "families" | "signatures">;

const SIMILARITY_MIN = 0.7;
/** Minimum lead over the most similar mutant outside the family, for an exact match. */
const LEAD_MIN = 0.05;
/** Further lead for each difference from the best mutant: a loose match must stand out more. */
const LEAD_PER_DIFFERENCE = 0.5;
/** Many unrelated mistakes can cause the same single failure. */
const PAIRS_MIN = 2;
/** Share of a mutant's failures from which a program may have its mistake, partly hidden by another. */
const SUSPECT_SHARE_MIN = 0.6;
/** Share of a program's failures that one mistake must explain. Unfinished programs fail far more. */
const PART_SIMILARITY_MIN = 0.5;

/** Returns the mutant that a program fails like, if it is in a family and has no close rival. */
export function matchFamily(
  catalog: Catalog,
  failures: readonly ScriptFailure[],
): Match | undefined {
  if (failures.length < PAIRS_MIN) return undefined;
  if (failures.some(({ check }) => check === NO_EXCEPTION.name)) return undefined;
  const ranked = rankMutants(catalog, failures);
  return matchWhole(catalog, ranked) ?? matchPart(catalog, ranked, toPairs(failures));
}

/**
 * Finds one of several mistakes: a mutant whose failures are all among the program's. Some of them
 * must have no other explanation, since a grave mistake causes the failures of many small ones.
 */
function matchPart(
  { signatures }: Catalog,
  ranked: readonly Match[],
  pairs: ReadonlySet<string>,
): Match | undefined {
  const suspects = ranked
    .map((match) => ({ match, own: toPairs(signatures.byMutant.get(match.mutant)!) }))
    .filter(({ own }) => own.intersection(pairs).size >= SUSPECT_SHARE_MIN * own.size);
  return suspects.find(({ match: { family, similarity }, own }) => {
    if (family === undefined || !own.isSubsetOf(pairs)) return false;
    if (similarity < PART_SIMILARITY_MIN) return false;
    const rivals = suspects.filter(({ match }) => match.family !== family);
    return rivals.reduce((rest, rival) => rest.difference(rival.own), own).size >= PAIRS_MIN;
  })?.match;
}

function matchWhole(catalog: Catalog, [best, ...others]: readonly Match[]): Match | undefined {
  if (best?.family === undefined || best.similarity < SIMILARITY_MIN) return undefined;
  const rival = others.find(({ family }) => family !== best.family);
  // Answers to probes do not depend on the design, so a single different one means another mistake.
  if (catalog.signatures.areProbes) {
    return best.similarity === 1 && rival?.similarity !== 1 ? best : undefined;
  }
  const leadMin = LEAD_MIN + LEAD_PER_DIFFERENCE * (1 - best.similarity);
  return best.similarity - (rival?.similarity ?? 0) >= leadMin ? best : undefined;
}

/** Lists the mutants by the Jaccard similarity of their signatures to a program's, highest first. */
export function rankMutants(
  { families, signatures }: Catalog,
  failures: readonly ScriptFailure[],
): Match[] {
  const pairs = toPairs(failures);
  return Array.from(signatures.byMutant, ([mutant, ofMutant]) => {
    const others = toPairs(ofMutant);
    return {
      mutant,
      family: families.find(({ mutants }) => mutants.includes(mutant))?.id,
      similarity: pairs.intersection(others).size / (pairs.union(others).size || 1),
    };
  }).sort((one, other) => other.similarity - one.similarity);
}

export function toPairs(failures: readonly ScriptFailure[]): Set<string> {
  return new Set(failures.map(({ script, check }) => `${check} ${script}`));
}
