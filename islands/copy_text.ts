/**
 * Puts a text onto the clipboard, and returns whether that worked: browsers provide no clipboard on
 * insecure origins. Call it directly from the click. Safari refuses to copy after the page has
 * waited for something, so pass a text that is not there yet as a promise.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  try {
    if (typeof text === "string") await navigator.clipboard.writeText(text);
    else {
      const blob = text.then((value) => new Blob([value], { type: "text/plain" }));
      // The caller handles a text that fails, also if the browser never asks for it.
      blob.catch(() => {});
      await navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]);
    }
    return true;
  } catch {
    return false;
  }
}
