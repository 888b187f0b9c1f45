import { copyText } from "../copy_text.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { encodeSharedRun, type SharedRun } from "./share_link.ts";

/** Maximum length of a link that contains the data. Chats and mail programs cut longer ones. */
const LINK_LENGTH_MAX = 1_000;

/**
 * Copies a link to a counterexample. The link contains all data; if that is too long, the server
 * stores it under a short address until it is revoked. Returns which kind of link was copied, and
 * undefined if the browser has no clipboard.
 */
export async function copyRunLink(shared: SharedRun): Promise<"long" | "short" | undefined> {
  const creating = createLink(shared);
  const isCopied = await copyText(creating.then(({ link }) => link));
  const { link, isShort } = await creating;
  if (isCopied) return isShort ? "short" : "long";
  // Without a clipboard, the learner can copy the link from the address bar.
  open(link, "_blank", "noopener");
}

async function createLink(shared: SharedRun): Promise<{ link: string; isShort: boolean }> {
  const encoded = await encodeSharedRun(shared);
  const longLink = `${location.origin}/theatre#${encoded}`;
  if (longLink.length <= LINK_LENGTH_MAX) return { link: longLink, isShort: false };
  const shortLink = await createShortLink(encoded);
  return shortLink === undefined
    ? { link: longLink, isShort: false }
    : { link: location.origin + shortLink, isShort: true };
}

/**
 * Stores the data on the server and returns a short link; undefined if that fails, so that the long
 * link is used.
 */
async function createShortLink(encoded: string): Promise<string | undefined> {
  try {
    const response = await getPageOwner().fetch("/api/shares", {
      method: "POST",
      headers: { "Content-Type": "application/json", Accept: "application/json" },
      body: JSON.stringify({ shared: encoded }),
    });
    return response.ok ? (await response.json() as { url: string }).url : undefined;
  } catch {
    return undefined;
  }
}
