export * from "../../lib/search.ts";
export {
  /** @deprecated Use `SearchHit`. */
  type SearchHit as Hit,
  /** @deprecated Use `SnippetPart`. */
  type SnippetPart as Piece,
} from "../../lib/search.ts";
