import type { Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";

/**
 * Submits a program as the page's learner, and waits until it is graded. Default: the solution.
 * Returns the submission's id.
 */
export async function passExercise(
  page: Page,
  slug: string,
  program?: { readonly source: string; readonly language: string },
): Promise<string> {
  const { origin } = new URL(page.url());
  const data = {
    slug,
    source: await Deno.readTextFile(`solutions/${slug}/solution.ts`),
    ...program,
  };
  const { id } = await (await page.request.post(`${origin}/api/submissions`, { data })).json();
  await waitUntil("the submission is graded", async () => {
    const response = await page.request.get(`${origin}/api/submissions/${id}`);
    return (await response.json()).state === "done";
  });
  return id;
}
