import type { FrameLocator, Page } from "playwright-core";
import type { Platform } from "@/tests/platform/create_platform.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

/** Opens a page in the platform's frame. */
export async function showInFrame(
  page: Page,
  platform: Platform,
  source: string,
): Promise<FrameLocator> {
  await page.goto(platform.frameUrl(source));
  return page.frameLocator("iframe");
}

/**
 * Connects a platform with the site, as the administrators of both do. `page` belongs to an owner.
 */
export async function connectPlatform(
  page: Page,
  platform: Platform,
  site: { readonly url: string; readonly dataDir: string },
): Promise<void> {
  await openAsOwner(page, site);
  await page.getByRole("link", { name: "Learning platforms" }).click();
  await page.getByRole("button", { name: "Create registration link" }).click();
  const link = await page.getByText(/^http.*\/lti\/register/).textContent();
  const registration = await showInFrame(page, platform, platform.registrationUrl(link!));
  await registration.getByRole("button", { name: "Connect" }).click();
  await registration.getByRole("button", { name: "Finish" }).click();
  await page.waitForFunction(() => document.title === "org.imsglobal.lti.close");
}
