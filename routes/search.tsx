import { page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { SearchHitText } from "@/components/SearchHitText.tsx";
import { findHits, QUERY_CHARS_MAX } from "@/lib/search.ts";
import { loadSearchIndex } from "@/server/chapter/search_index.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const query = (ctx.url.searchParams.get("q") ?? "").trim().slice(0, QUERY_CHARS_MAX);
    const hits = query === "" ? [] : findHits(await loadSearchIndex(ctx.state.openedSlugs), query);
    return page({ query, hits });
  },
});

export default define.page<typeof handler>(({ data: { query, hits } }) => (
  <Page
    title={query === "" ? "Search" : `Search: ${query}`}
    isUnlisted
    width="max-w-3xl"
    padding="large"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em] sm:text-5xl">Search</h1>
    <form action="/search" role="search" class="mt-8 flex gap-3">
      <input
        type="search"
        name="q"
        value={query}
        maxlength={QUERY_CHARS_MAX}
        aria-label="Search the sections, the glossary and the exercises"
        class="h-11 min-w-0 flex-1 rounded-md border border-line bg-panel px-3.5 text-lg"
      />
      <Button>Search</Button>
    </form>
    <p class="mt-6 text-muted">
      {query === ""
        ? "Searches the sections, the glossary and the exercises."
        : hits.length === 0
        ? `No results for ${query}`
        : hits.length === 1
        ? "1 result"
        : `${hits.length} results`}
    </p>
    {hits.length > 0 && (
      <ol class="mt-2 border-t-2 border-ink">
        {hits.map((hit) => (
          <li key={hit.path} class="border-b border-line">
            <a href={hit.href} class="block py-4 hover:text-accent">
              <SearchHitText hit={hit} />
            </a>
          </li>
        ))}
      </ol>
    )}
  </Page>
));
