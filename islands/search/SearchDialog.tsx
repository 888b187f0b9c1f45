import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { SearchHitText } from "@/components/SearchHitText.tsx";
import { findHits, QUERY_CHARS_MAX, type SearchHit, type SearchIndex } from "@/lib/search.ts";
import { listTerms } from "@/lib/search/terms.ts";
import { loadSearchIndex } from "./load_index.ts";

export { loadSearchIndex as loadIndex };

export interface SearchDialogProps {
  /** Text that was typed while the dialog was loading. */
  readonly initialQuery: string;
  readonly onClose: () => void;
}

/**
 * Search dialog with results while typing. Arrow keys select a result, Enter opens it, and Escape
 * closes the dialog.
 */
export function SearchDialog({ initialQuery, onClose }: SearchDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [index, setIndex] = useState<SearchIndex>();
  useEffect(() => void loadSearchIndex().then(setIndex), []);
  const [query, setQuery] = useState(initialQuery);
  const [chosenIndex, setChosenIndex] = useState(0);
  // Take the focus at once, so that no key is lost.
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const hits = index === undefined || query.trim() === "" ? [] : findHits(index, query);
  const openHit = (hit: SearchHit | undefined) => {
    if (hit === undefined) return;
    location.assign(hit.href);
    dialog.current!.close();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Escape" && !event.isComposing) {
      // Close the dialog at once. By default, the first Escape only empties the search field.
      event.preventDefault();
      dialog.current!.close();
    }
    // On the Close button, Enter presses that button.
    if (!(event.target instanceof HTMLInputElement)) return;
    const offset = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (offset !== undefined && hits.length > 0) {
      event.preventDefault();
      setChosenIndex((chosenIndex + offset + hits.length) % hits.length);
    } else if (event.key === "Enter" && !event.isComposing && hits.length > 0) {
      event.preventDefault();
      openHit(hits[chosenIndex]);
    }
  };
  return (
    <dialog
      ref={dialog}
      aria-label="Search"
      onClose={onClose}
      // Close on a click outside: it hits the backdrop, for which the event's target is the dialog
      // itself.
      onClick={(event) => event.target === dialog.current && dialog.current!.close()}
      class="search-dialog"
    >
      <form
        action="/search"
        onKeyDown={onKeyDown}
        class="flex items-center gap-3 border-b border-line px-4 sm:px-5"
      >
        <SearchInput
          query={query}
          hasHits={hits.length > 0}
          chosenIndex={chosenIndex}
          onQuery={(next) => {
            setQuery(next);
            setChosenIndex(0);
          }}
        />
        <CloseButton onClick={() => dialog.current!.close()} />
      </form>
      <SearchHits hits={hits} chosenIndex={chosenIndex} onOpenHit={openHit} />
      <p role="status" class={hits.length > 0 ? "sr-only" : "px-5 py-5 text-muted"}>
        {describeSearchState({ query, hits, index })}
      </p>
    </dialog>
  );
}

function CloseButton({ onClick }: { onClick: () => void }) {
  return (
    <button
      type="button"
      onClick={onClick}
      class="rounded border border-line px-2 py-1 text-xs text-muted hover:border-muted hover:text-ink"
    >
      <span class="sm:sr-only">Close</span>
      <span aria-hidden="true" class="hidden sm:inline">Esc</span>
    </button>
  );
}

const OPTION_ID_PREFIX = "search-option-";

function SearchInput({ query, hasHits, chosenIndex, onQuery }: {
  query: string;
  hasHits: boolean;
  chosenIndex: number;
  onQuery: (query: string) => void;
}) {
  return (
    <input
      type="search"
      name="q"
      list={undefined}
      value={query}
      maxlength={QUERY_CHARS_MAX}
      autofocus
      autocomplete="off"
      spellcheck={false}
      enterkeyhint="search"
      placeholder="2PC, matchIndex, or a question"
      role="combobox"
      aria-label="Search the sections, the glossary and the exercises"
      aria-autocomplete="list"
      aria-expanded={hasHits}
      aria-controls="search-hits"
      aria-activedescendant={hasHits ? OPTION_ID_PREFIX + chosenIndex : undefined}
      onInput={(event) => onQuery(event.currentTarget.value)}
      class="h-14 min-w-0 flex-1 bg-transparent text-lg outline-none placeholder:text-muted"
    />
  );
}

function SearchHits({ hits, chosenIndex, onOpenHit }: {
  hits: readonly SearchHit[];
  chosenIndex: number;
  onOpenHit: (hit: SearchHit) => void;
}) {
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => list.current?.children[chosenIndex]?.scrollIntoView({ block: "nearest" }), [
    chosenIndex,
  ]);
  return (
    <ul
      ref={list}
      id="search-hits"
      role="listbox"
      aria-label="Results"
      class="min-h-0 overflow-y-auto [&:not(:empty)]:p-2"
    >
      {hits.map((hit, index) => (
        <li
          key={hit.path}
          id={OPTION_ID_PREFIX + index}
          role="option"
          aria-selected={index === chosenIndex}
          onClick={() => onOpenHit(hit)}
          class={`cursor-pointer rounded-lg border-l-[3px] px-3 py-2.5 ${
            index === chosenIndex ? "border-accent bg-sunken" : "border-transparent hover:bg-sunken"
          }`}
        >
          <SearchHitText hit={hit} />
        </li>
      ))}
    </ul>
  );
}

function describeSearchState(state: {
  query: string;
  hits: readonly SearchHit[];
  index: SearchIndex | undefined;
}): string {
  const { query, hits, index } = state;
  if (listTerms(query).length === 0) {
    return "Type a term or a question to search the sections, the glossary and the exercises.";
  }
  if (index === undefined) return "Loading the index.";
  if (hits.length === 0) return `No results for ${query.trim()}`;
  return hits.length === 1 ? "1 result" : `${hits.length} results. Choose with the arrow keys.`;
}
