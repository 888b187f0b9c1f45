import type { Page } from "playwright-core";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import type { TestSite } from "@/tests/server/start_site.ts";

/** Opens /teach with a new token, in a link like that of the start message. */
export async function openAsOwner(
  page: Page,
  { url, dataDir }: Pick<TestSite, "url" | "dataDir">,
): Promise<void> {
  await page.goto(`${url}/teach/open#${await createInstructorToken(dataDir)}`);
  const heading = page.getByRole("heading", { name: "Classes", exact: true });
  const later = page.getByRole("link", { name: "Do this later" });
  await heading.or(later).waitFor();
  if (await later.isVisible()) await later.click();
  await heading.waitFor();
}
