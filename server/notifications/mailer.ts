import MailComposer from "nodemailer/lib/mail-composer";
import { cleanText } from "@/lib/control_characters.ts";
import type { MailSettings } from "./mail_settings.ts";
import { SMTP_TIMEOUTS, SmtpSession, type SmtpTimeouts } from "./smtp_session.ts";

/** An e-mail as plain text. */
export interface Mail {
  /** First part of the Message-ID. */
  readonly id: string;
  readonly to: { readonly name: string; readonly address: string };
  readonly subject: string;
  readonly text: string;
  /** A POST to this URL stops all e-mail to the recipient. Omitted if they have no account. */
  readonly unsubscribeUrl?: string;
}

/** Why the mail server did not confirm an e-mail. */
export interface MailFailure {
  /**
   * - `refused`: the server will never take this e-mail.
   * - `deferred`: the server may take this e-mail later.
   * - `unavailable`: the server takes no e-mail at the moment, for example after a failed login.
   * - `unconfirmed`: the server got the message, but did not reply. It may deliver it.
   */
  readonly outcome: "refused" | "deferred" | "unavailable" | "unconfirmed";
  /** Description for the log. Contains no e-mail address. */
  readonly error: string;
}

/** Hands an e-mail to the mail server. Returns undefined if the server has confirmed it. */
export type SendMail = (mail: Mail, options: {
  /** Runs when the server asks for the message. If it rejects, the message is not sent. */
  readonly beforeMessage: () => Promise<void>;
  readonly signal?: AbortSignal;
}) => Promise<MailFailure | undefined>;

/** The fields that Nodemailer adds to its errors. */
interface SmtpError extends Error {
  readonly code?: string;
  readonly command?: string;
  readonly response?: string;
  readonly responseCode?: number;
}

/** Replies that concern every e-mail: "service not available" and "authentication required". */
const UNAVAILABLE_CODES = [421, 530];

export function createMailer(
  settings: MailSettings,
  timeouts: SmtpTimeouts = SMTP_TIMEOUTS,
): SendMail {
  return async (mail, { beforeMessage, signal }) => {
    const mime = compileMail(mail, settings);
    const message = await mime.build();
    using session = new SmtpSession(settings, timeouts, signal);
    try {
      await session.open();
      await session.send(mime.getEnvelope(), () => beforeMessage().then(() => message));
      return undefined;
    } catch (error) {
      return {
        outcome: findOutcome(error as SmtpError, session.hasSentMessage),
        error: describeError(error as SmtpError),
      };
    }
  };
}

function compileMail(
  { id, to, subject, text, unsubscribeUrl }: Mail,
  { from, siteUrl }: MailSettings,
) {
  // RFC 8058. "Prepared" keeps the header on one line.
  const unsubscribeHeaders: Record<string, string | { prepared: true; value: string }> =
    unsubscribeUrl === undefined ? {} : {
      "List-Unsubscribe": { prepared: true, value: `<${unsubscribeUrl}>` },
      "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
    };
  return new MailComposer({
    from,
    to: { ...to, name: cleanText(to.name) },
    subject: cleanText(subject),
    text: cleanText(text),
    messageId: `<${id}@${new URL(siteUrl).hostname}>`,
    headers: {
      // RFC 3834: automatic replies should not answer.
      "Auto-Submitted": "auto-generated",
      ...unsubscribeHeaders,
    },
    disableFileAccess: true,
    disableUrlAccess: true,
  }).compile();
}

function findOutcome(error: SmtpError, hasSentMessage: boolean): MailFailure["outcome"] {
  const { command, responseCode = 0 } = error;
  if (isInvalidAddress(error)) return "refused";
  if (responseCode < 400) return hasSentMessage ? "unconfirmed" : "unavailable";
  const isAboutMail = command === "RCPT TO" || command === "DATA";
  if (!isAboutMail || UNAVAILABLE_CODES.includes(responseCode)) return "unavailable";
  return responseCode < 500 ? "deferred" : "refused";
}

/** Keeps only the codes of a reply, since its text often repeats the recipient's address. */
function describeError(error: SmtpError): string {
  const { command = "CONN", response, message } = error;
  if (isInvalidAddress(error)) return "Invalid e-mail address";
  if (response === undefined) return message;
  const [codes = "nonsense"] = /^\d{3}(?:[ -]\d\.\d{1,3}\.\d{1,3}\b)?/.exec(response) ?? [];
  return `The server replied ${codes}${command === "CONN" ? "" : ` to ${command}`}`;
}

function isInvalidAddress({ code, command }: SmtpError): boolean {
  return code === "EENVELOPE" && command === "API";
}
