import { encodeSharedRun, type SharedRun } from "@/lib/share_link.ts";
import { copyText } from "../copy_text.ts";
import { storeSharedRun } from "../workspace/api_client.ts";

/** Maximum length of a link that contains the data. Chats and mail programs cut longer ones. */
const LINK_LENGTH_MAX = 1_000;

/** What the server needs to replay a shared run. */
export interface RunOrigin {
  readonly program: string;
  readonly submission?: string;
}

/**
 * Copies a link to a counterexample. The link contains all data; if that is too long or has a
 * program, the server stores it under a short address until it is revoked. Returns which kind of link
 * was copied, and undefined if the browser has no clipboard.
 *
 * @throws ApiError if the server refuses to share the program.
 */
export async function copyRunLink(
  shared: SharedRun,
  origin?: RunOrigin,
): Promise<"long" | "short" | undefined> {
  const creating = createPath(shared, origin).then((path) => location.origin + path);
  const isCopied = await copyText(creating);
  const link = await creating;
  if (isCopied) return link.includes("#") ? "long" : "short";
  // Without a clipboard, the learner can copy the link from the address bar.
  open(link, "_blank", "noopener");
}

async function createPath(run: SharedRun, origin: RunOrigin | undefined): Promise<string> {
  const shared = await encodeSharedRun(run);
  if (origin !== undefined) return await storeSharedRun({ shared, ...origin });
  const longPath = `/theatre#${shared}`;
  if ((location.origin + longPath).length <= LINK_LENGTH_MAX) return longPath;
  // Fall back to the long link instead of waiting for a retry.
  const givenUp = new AbortController();
  const options = { signal: givenUp.signal, onRetry: () => givenUp.abort() };
  return await storeSharedRun({ shared }, options).catch(() => longPath);
}
