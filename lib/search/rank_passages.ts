import type { SearchIndex, StoredPassage } from "./passage.ts";
import type { Query } from "./read_query.ts";

/** Compared with the defaults, repeating a word helps more, and a long text hurts less. */
const BM25 = { k: 2, b: 0.3, d: 0 };
/**
 * Favors a rare term a little more than BM25 does, so that the name in "how does Lifeguard work"
 * outweighs the other words. With a larger value, a rare word that is beside the point wins too.
 */
const RARITY_EXPONENT = 0.1;
/** Weight of each further hit on the same page, compared with the one before. */
const REPEAT_WEIGHT = 0.5;

interface ScoredPassage {
  readonly passage: StoredPassage;
  readonly score: number;
}

/**
 * Returns the passages that have at least one of a query's terms, best first. If the best answer is
 * an entry of the glossary, the section that explains its term comes before it.
 */
export function rankPassages(index: SearchIndex, { terms, entry }: Query): StoredPassage[] {
  const ranked = spreadOverPages(scorePassages(index, terms)).map(({ passage }) => passage);
  const best = entry ?? ranked.at(0);
  if (best?.see === undefined) return ranked;
  const first = [...ranked.filter((passage) => findPage(passage) === best.see).slice(0, 1), best];
  return [...first, ...ranked.filter(({ id }) => !first.some((each) => each.id === id))];
}

/** A passage need not repeat what its page is about, so its page's best matches count too. */
function scorePassages(index: SearchIndex, terms: readonly string[]): ScoredPassage[] {
  const scored = new Map<string, ScoredPassage>();
  const topicScores = new Map<string, number>();
  for (const term of terms) {
    const results = searchTerm(index, term);
    for (const { passage, score } of results) {
      scored.set(passage.id, { passage, score: score + (scored.get(passage.id)?.score ?? 0) });
    }
    for (const [topic, [best]] of Map.groupBy(results, ({ passage }) => findTopic(passage))) {
      topicScores.set(topic, best.score + (topicScores.get(topic) ?? 0));
    }
  }
  return [...scored.values()]
    .map(({ passage, score }) => ({
      passage,
      score: score + topicScores.get(findTopic(passage))!,
    }));
}

/** Returns the passages that have a term, best first. */
function searchTerm(index: SearchIndex, term: string): ScoredPassage[] {
  const results = index.search("", { tokenize: () => [term], bm25: BM25 });
  const weight = results.length ** -RARITY_EXPONENT;
  return results
    .map((result) => ({
      passage: result as unknown as StoredPassage,
      score: weight * result.score,
    }));
}

/** Sorts passages, and keeps one page from filling the list. */
function spreadOverPages(scored: readonly ScoredPassage[]): ScoredPassage[] {
  const byScore = (a: ScoredPassage, b: ScoredPassage) => b.score - a.score;
  const pages = Map.groupBy(scored.toSorted(byScore), ({ passage }) => findPage(passage));
  return [...pages.values()].flatMap((hits) =>
    hits.map(({ passage, score }, place) => ({ passage, score: score * REPEAT_WEIGHT ** place }))
  ).sort(byScore);
}

function findPage({ id }: StoredPassage): string {
  return id.split("#")[0];
}

/** Returns what the passages about one subject share: their page, except in the glossary. */
function findTopic(passage: StoredPassage): string {
  return passage.also === undefined ? findPage(passage) : passage.id;
}
