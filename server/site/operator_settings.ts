import { isEmailAddress } from "@/server/learners/email_address.ts";
import { StartError } from "../start_error.ts";

/** The people behind a site, as the footer of every page names them. */
export interface Operator {
  readonly name?: string;
  /** Link to a place where learners can ask for help. */
  readonly helpUrl?: string;
}

const NAME_LENGTH_MAX = 100;
const URL_LENGTH_MAX = 2_000;

export function readOperator(env: Pick<Deno.Env, "get">): Operator {
  const name = env.get("SITE_OPERATOR")?.trim() || undefined;
  if (name !== undefined && name.length > NAME_LENGTH_MAX) {
    throw new StartError(`SITE_OPERATOR is too long: use at most ${NAME_LENGTH_MAX} characters`);
  }
  const help = env.get("SITE_HELP")?.trim() || undefined;
  return { name, helpUrl: help && toHelpUrl(help) };
}

function toHelpUrl(text: string): string {
  const address = text.replace(/^mailto:/, "");
  if (isEmailAddress(address)) return `mailto:${address}`;
  if (text.length > URL_LENGTH_MAX) {
    throw new StartError(`SITE_HELP is too long: use at most ${URL_LENGTH_MAX} characters`);
  }
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol)) return url.href;
  throw new StartError(
    `SITE_HELP is "${text}": set it to an e-mail address, or an address that starts with https://`,
  );
}
