import { isLoopback } from "@/server/http/is_loopback.ts";
import { StartError } from "../start_error.ts";

/** Settings of the mail server, and the sender and links of e-mails. */
export interface MailSettings {
  readonly hostname: string;
  readonly port: number;
  /** True if the connection starts with TLS. Otherwise it is upgraded if the server can. */
  readonly isSecure: boolean;
  /**
   * True if the server must offer TLS with a trusted certificate. Otherwise TLS is optional, and
   * any certificate will do: an attacker could simply hide the offer (RFC 7435).
   */
  readonly requiresTrustedTls: boolean;
  readonly user?: string;
  readonly password?: string;
  readonly from: { readonly name: string; readonly address: string };
  /** Public origin of the site, for links. */
  readonly siteUrl: string;
}

const VARIABLE_NAMES = ["SMTP_URL", "MAIL_FROM", "SITE_URL"] as const;
const NAME_AND_ADDRESS = /^([^@\r\n]*?)<?([^@\s<:]+@[^@\s>(,;]+)[^@\s]*$/;
/** Does not include the value, which may contain a password. */
const INVALID_URL_MESSAGE =
  "SMTP_URL is not the address of a mail server: use smtps://USER:PASSWORD@HOST:PORT. In USER " +
  "and PASSWORD, write %25 for %, %2F for /, %3F for ?, %23 for #, %3A for : and %40 for @";

/** Reads the settings for e-mail. Without them, the site sends none. */
export function readMailSettings(env: Pick<Deno.Env, "get">): MailSettings | undefined {
  const [smtp, from, site] = VARIABLE_NAMES.map((name) => env.get(name) ?? "");
  if (smtp === "" && from === "" && site === "") return undefined;
  if (smtp === "" || from === "" || site === "") {
    throw new StartError(`${VARIABLE_NAMES.join(", ")} belong together: set all three, or none`);
  }
  const server = readServerUrl(smtp);
  const siteUrl = URL.parse(site);
  if (siteUrl === null || !/^https?:$/.test(siteUrl.protocol)) {
    throw new StartError(
      `SITE_URL is "${site}": set it to the address of this site, with https://`,
    );
  }
  return { ...server, from: readSender(from), siteUrl: siteUrl.origin };
}

/** Tolerates quotation marks, which `docker --env-file` keeps and Nodemailer would refuse. */
function readSender(text: string): MailSettings["from"] {
  const [, name, address] = NAME_AND_ADDRESS.exec(unquote(text)) ?? [];
  if (address === undefined) {
    throw new StartError(`MAIL_FROM is "${text}": write an e-mail address`);
  }
  return { name: unquote(name.trim()), address };
}

function unquote(text: string): string {
  return text.replace(/^(["'])(.*)\1$/, "$2");
}

function readServerUrl(text: string): Omit<MailSettings, "from" | "siteUrl"> {
  const url = URL.parse(text);
  if (url === null || !/^smtps?:$/.test(url.protocol) || url.hostname === "") {
    throw new StartError(INVALID_URL_MESSAGE);
  }
  // After a "/", "?" or "#" in the password, the parser takes the user for the host.
  if (url.pathname.length > 1 || (url.search + url.hash).includes("@")) {
    throw new StartError(INVALID_URL_MESSAGE);
  }
  const hostname = url.hostname.replace(/^\[|\]$/g, "");
  const isSecure = url.protocol === "smtps:";
  const [user, password] = [url.username, url.password].map(decodeCredential);
  return {
    hostname,
    port: Number(url.port) || (isSecure ? 465 : 587),
    isSecure,
    user,
    password,
    requiresTrustedTls: (isSecure || user !== undefined) && !isLoopback(hostname),
  };
}

function decodeCredential(text: string): string | undefined {
  try {
    return decodeURIComponent(text) || undefined;
  } catch {
    throw new StartError(INVALID_URL_MESSAGE);
  }
}
