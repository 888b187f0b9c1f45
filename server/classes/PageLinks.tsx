import { createListUrl } from "@/server/http/list_url.ts";

/** Links to the previous and the next page of a list. Shows nothing if there is only one. */
export function PageLinks({ path, kept, pageNumber, pageCount }: {
  path: string;
  /** Parameters of the URL that all pages have, such as a search. */
  kept?: Readonly<Record<string, string>>;
  pageNumber: number;
  pageCount: number;
}) {
  if (pageCount === 1) return null;
  const createUrl = (page: number) => createListUrl(path, { ...kept, page: String(page) });
  return (
    <nav aria-label="Pages" class="mt-6 flex gap-6 font-medium text-accent">
      {pageNumber > 1 && (
        <a href={createUrl(pageNumber - 1)} class="touch hover:underline">
          Previous page
        </a>
      )}
      <span class="text-muted">{`Page ${pageNumber} of ${pageCount}`}</span>
      {pageNumber < pageCount && (
        <a href={createUrl(pageNumber + 1)} class="touch hover:underline">
          Next page
        </a>
      )}
    </nav>
  );
}
