import { connect, isIP, type Socket } from "node:net";
import { Readable } from "node:stream";
import SMTPConnection from "nodemailer/lib/smtp-connection";
import type { MailSettings } from "./mail_settings.ts";

/** Time limits for the steps of an SMTP session. */
export interface SmtpTimeouts {
  /** For the connection, the greeting and TLS. */
  readonly connectMs: number;
  /** For the login, and again for sender and recipient. */
  readonly commandMs: number;
  /** For the reply to a complete message. */
  readonly confirmMs: number;
}

/** RFC 5321, section 4.5.3.2, asks for five minutes per command and ten for the confirmation. */
export const SMTP_TIMEOUTS: SmtpTimeouts = {
  connectMs: 60_000,
  commandMs: 5 * 60_000,
  confirmMs: 10 * 60_000,
};
const QUIT_TIMEOUT_MS = 2_000;

/**
 * A connection to the mail server, for one e-mail. Nodemailer's transport does not tell whether a
 * connection broke before or after the message, so this uses the layer below it.
 */
export class SmtpSession implements Disposable {
  readonly #settings: MailSettings;
  readonly #timeouts: SmtpTimeouts;
  readonly #signal: AbortSignal | undefined;
  readonly #failure = Promise.withResolvers<never>();
  #hasFailed = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #socket: Socket | undefined;
  #connection: SMTPConnection | undefined;
  /** True once the message is on its way. From then on, the server may deliver it. */
  hasSentMessage = false;

  constructor(settings: MailSettings, timeouts: SmtpTimeouts, signal?: AbortSignal) {
    this.#settings = settings;
    this.#timeouts = timeouts;
    this.#signal = signal;
    this.#failure.promise.catch(() => {});
    signal?.addEventListener("abort", this.#abort);
    if (signal?.aborted) this.#abort();
  }

  /** Connects, and logs in if the settings have a user. */
  async open(): Promise<void> {
    const { hostname: host, port, user, password: pass = "" } = this.#settings;
    this.#setTimeout(this.#timeouts.connectMs, "a connection");
    // The library would look up the host and connect to its address, but the site may only connect
    // to the host by its name.
    const socket = this.#socket = connect({ host, port }).on("error", this.#fail);
    await this.#wait((done) => socket.once("connect", () => done()));
    const connection = this.#connection = createConnection(this.#settings, socket);
    connection.on("error", this.#fail);
    await this.#wait((done) => connection.connect(done));
    if (user === undefined || !connection.allowsAuth) return;
    this.#setTimeout(this.#timeouts.commandMs, "the login");
    await this.#wait((done) => connection.login({ user, pass }, done));
  }

  /**
   * Sends a message, and waits until the server confirms it.
   *
   * @param getMessage called once the server has accepted sender and recipient.
   */
  async send(
    envelope: Parameters<SMTPConnection["send"]>[0],
    getMessage: () => Promise<Uint8Array>,
  ): Promise<void> {
    this.#setTimeout(this.#timeouts.commandMs, "a reply to sender and recipient");
    // The library starts to read the stream when the server asks for the message.
    const isAsked = Promise.withResolvers<void>();
    const stream = new Readable({ read: () => isAsked.resolve() });
    const confirmation = this.#wait((done) => this.#connection!.send(envelope, stream, done));
    await Promise.race([isAsked.promise, confirmation]);
    const message = await getMessage();
    if (!this.#hasFailed) {
      this.#setTimeout(this.#timeouts.confirmMs, "the confirmation");
      this.hasSentMessage = true;
      stream.push(message);
      stream.push(null);
    }
    await confirmation;
    this.#setTimeout(QUIT_TIMEOUT_MS, "the end");
    // The e-mail is accepted, whatever happens now.
    await this.#wait((done) => this.#connection!.once("end", () => done()).quit()).catch(() => {});
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
    this.#signal?.removeEventListener("abort", this.#abort);
    this.#connection?.close();
    this.#socket?.destroy();
  }

  /** Waits for a callback. Rejects if the session fails first. */
  #wait(start: (done: (error?: Error | null) => void) => void): Promise<void> {
    const step = new Promise<void>((resolve) =>
      start((error) => error ? this.#fail(error) : resolve())
    );
    return Promise.race([step, this.#failure.promise]);
  }

  #setTimeout(ms: number, what: string): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#fail(new Error(`Timed out waiting for ${what}`)), ms);
  }

  readonly #fail = (error: Error): void => {
    this.#hasFailed = true;
    this.#failure.reject(error);
  };

  readonly #abort = (): void => this.#fail(new Error("The site is stopping"));
}

function createConnection(settings: MailSettings, socket: Socket): SMTPConnection {
  const { hostname: host, port, isSecure, requiresTrustedTls, siteUrl } = settings;
  return new SMTPConnection({
    connection: socket,
    host,
    port,
    secure: isSecure,
    requireTLS: requiresTrustedTls && !isSecure,
    opportunisticTLS: !requiresTrustedTls,
    tls: { rejectUnauthorized: requiresTrustedTls },
    name: formatClientName(new URL(siteUrl).hostname),
    socketCloseTimeout: 0,
  });
}

/** Returns the site's name for EHLO. RFC 5321, section 4.1.3, has a special form for addresses. */
function formatClientName(hostname: string): string {
  if (hostname.startsWith("[")) return `[IPv6:${hostname.slice(1)}`;
  return isIP(hostname) === 0 ? hostname : `[${hostname}]`;
}
