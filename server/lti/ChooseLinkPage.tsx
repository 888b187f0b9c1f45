import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { PageHead } from "@/components/Page.tsx";
import FocusAlert from "@/islands/FocusAlert.tsx";
import type { CourseLink, LinkRequest } from "./deep_linking.ts";

/** Returns the links that the instructor has chosen on the page. */
export function readChosenLinks(
  { links, acceptsMultiple }: LinkRequest,
  readField: (name: string) => string,
): CourseLink[] {
  if (!acceptsMultiple) return links.filter((link) => readField("link") === keyOf(link));
  return links.filter((link) =>
    readField("all") === "" ? readField(`link-${keyOf(link)}`) !== "" : link.slug !== undefined
  );
}

function keyOf({ slug }: CourseLink): string {
  return slug === undefined ? "list" : `to-${slug}`;
}

/** Lets an instructor choose what new links in a course open. */
export function ChooseLinkPage({ request, error }: { request: LinkRequest; error?: string }) {
  const { ticket, course, acceptsMultiple, links } = request;
  return (
    <form method="post" action="/lti/links" class="mx-auto max-w-2xl px-5 pt-8">
      <PageHead title="Add Truthlab to your course" isWholeTitle />
      <input type="hidden" name="ticket" value={ticket} />
      {course !== undefined && <p class="text-[0.9375rem] text-muted">{course}</p>}
      <h1 id="heading" class="mt-1 text-3xl font-semibold tracking-tight">
        {acceptsMultiple ? "Add exercises" : "Add an exercise"}
      </h1>
      <p class="mt-2 text-[0.9375rem] text-muted">
        These are the exercises of the course's class. Each link gets a column in the gradebook.
      </p>
      {error !== undefined && <FormError class="mt-4">{error}</FormError>}
      {error !== undefined && <FocusAlert />}
      <div role="group" aria-labelledby="heading" class="mt-4 border-t border-line">
        {links.map((link) => (
          <label key={link.url} class="flex items-start gap-3 border-b border-line py-3">
            <input
              type={acceptsMultiple ? "checkbox" : "radio"}
              name={acceptsMultiple ? `link-${keyOf(link)}` : "link"}
              value={keyOf(link)}
              class="mt-1 h-4 w-4 shrink-0 scroll-mb-24"
            />
            <span class="min-w-0">
              <span class="block font-medium">{link.title}</span>
              <span class="block text-[0.9375rem] text-muted">{link.note}</span>
            </span>
          </label>
        ))}
      </div>
      <div class="sticky bottom-0 flex flex-wrap gap-3 bg-paper py-4">
        <Button>{acceptsMultiple ? "Add selected" : "Add"}</Button>
        {acceptsMultiple && (
          <Button kind="secondary" name="all" value="yes">Add all exercises</Button>
        )}
      </div>
    </form>
  );
}
