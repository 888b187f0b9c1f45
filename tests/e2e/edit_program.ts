import type { Page } from "playwright-core";

/** Replaces the program in the editor. A lesson can have several, so name the part with this one. */
export async function pasteProgram(page: Page, program: string, part = "body"): Promise<void> {
  const editor = page.locator(`${part} .cm-content`).first();
  await editor.click();
  await page.keyboard.press("Control+a");
  await editor.evaluate((node, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    const options = { clipboardData, bubbles: true, cancelable: true };
    node.dispatchEvent(new ClipboardEvent("paste", options));
  }, program);
}

/** Adds text at the end in one step. Typing it would start the type checker at each key. */
export async function appendText(page: Page, text: string): Promise<void> {
  await page.locator(".cm-content").first().click();
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText(text);
}
