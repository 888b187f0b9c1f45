import { Buffer } from "node:buffer";
import { EventEmitter, once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createSecureContext, TLSSocket } from "node:tls";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import { MAIL_SERVER_CERTIFICATE } from "./mail_server_certificate.ts";

/** Replies of Debian's Postfix 3.7.11, as recorded. ADDRESS stands for the recipient. */
export const POSTFIX_REPLIES = {
  greeting: "220 relay.example ESMTP Postfix (Debian/GNU)",
  startTls: "220 2.0.0 Ready to start TLS",
  wrongPassword: "535 5.7.8 Error: authentication failed: authentication failure",
  sender: "250 2.1.0 Ok",
  recipient: "250 2.1.5 Ok",
  unknownUser: "550 5.1.1 <ADDRESS>: Recipient address rejected: User unknown",
  greylisted: "450 4.2.0 <ADDRESS>: Recipient address rejected: Greylisted",
  data: "354 End data with <CR><LF>.<CR><LF>",
  noRecipients: "554 5.5.1 Error: no valid recipients",
  queued: "250 2.0.0 Ok: queued as 38FC2264431",
  contentRejected: "550 5.7.1 message content rejected",
  contentDeferred: "451 4.7.1 Try again later",
  quit: "221 2.0.0 Bye",
} as const;

/** A reply of the server. "silence" sends none, and "hang up" closes the connection. */
export type MailReply = keyof typeof POSTFIX_REPLIES | "silence" | "hang up";
type Step = "greeting" | "recipient" | "message";

export interface ReceivedMail {
  readonly to: string;
  /** Headers and body, without the transfer encoding. */
  readonly text: string;
  readonly isEncrypted: boolean;
}

/** A mail server on this machine that answers like Postfix, and knows no password. */
export interface MailServer {
  readonly url: string;
  /** Each complete message, whatever the reply to it was. */
  readonly received: ReceivedMail[];
  readonly commands: string[];
  /** Replies to the steps of a session. Tests may replace them. */
  readonly replies: Record<Step, () => MailReply | Promise<MailReply>>;
  offersTls: boolean;
  /** Resolves when the server has received a number of messages. */
  waitForMail(count: number): Promise<void>;
  stop(): Promise<void>;
}

/** @param scheme with "smtps", connections start with TLS. */
export async function startMailServer(scheme: "smtp" | "smtps" = "smtp"): Promise<MailServer> {
  const events = new EventEmitter();
  const sockets: Socket[] = [];
  const listener = createServer(async (plainSocket) => {
    const session: Session = { server, events, sockets, socket: plainSocket };
    listen(session, scheme === "smtps" ? encrypt(plainSocket) : plainSocket);
    reply(session, await server.replies.greeting());
  }).listen(0, "127.0.0.1");
  await once(listener, "listening");
  const server: MailServer = {
    url: `${scheme}://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    received: [],
    commands: [],
    offersTls: true,
    replies: { greeting: () => "greeting", recipient: () => "recipient", message: () => "queued" },
    async waitForMail(count) {
      const signal = AbortSignal.timeout(PATIENCE_MS);
      while (server.received.length < count) await once(events, "mail", { signal });
    },
    async stop() {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => listener.close(resolve));
    },
  };
  return server;
}

interface Session {
  readonly server: MailServer;
  readonly events: EventEmitter;
  readonly sockets: Socket[];
  socket: Socket;
  recipient?: string;
  /** Lines of the message, while it is being received. */
  lines?: string[];
}

function encrypt(socket: Socket): TLSSocket {
  const secureContext = createSecureContext(MAIL_SERVER_CERTIFICATE);
  return new TLSSocket(socket.removeAllListeners("data"), { isServer: true, secureContext });
}

function listen(session: Session, socket: Socket): void {
  session.socket = socket;
  session.sockets.push(socket);
  let incomplete = "";
  let previousLine = Promise.resolve();
  socket.on("error", () => socket.destroy()).on("data", (part) => {
    const lines = (incomplete + part).split("\r\n");
    incomplete = lines.pop()!;
    for (const line of lines) previousLine = previousLine.then(() => answerLine(session, line));
  });
}

async function answerLine(session: Session, line: string): Promise<void> {
  const { server, socket, lines } = session;
  const isEncrypted = socket instanceof TLSSocket;
  if (lines === undefined) return await answerCommand(session, line, isEncrypted);
  if (line !== ".") return void lines.push(line.replace(/^\./, ""));
  server.received.push({ to: session.recipient!, text: decodeMessage(lines), isEncrypted });
  session.lines = undefined;
  session.events.emit("mail");
  reply(session, await server.replies.message());
}

async function answerCommand(session: Session, line: string, isEncrypted: boolean): Promise<void> {
  const { server, socket } = session;
  const [command] = line.split(" ");
  server.commands.push(command);
  if (command === "EHLO") {
    const tls = server.offersTls && !isEncrypted ? ["STARTTLS"] : [];
    const lines = ["relay.example", "PIPELINING", "SIZE 10240000", ...tls, "AUTH PLAIN LOGIN"];
    socket.write(`${lines.map((text) => `250-${text}\r\n`).join("")}250 SMTPUTF8\r\n`);
  } else if (command === "STARTTLS") {
    reply(session, server.offersTls ? "startTls" : "hang up");
    if (server.offersTls) listen(session, encrypt(socket));
  } else if (command === "RCPT") {
    const [, address] = /<(.*)>/.exec(line)!;
    const answer = await server.replies.recipient();
    if (answer === "recipient") session.recipient = address;
    reply(session, answer, address);
  } else if (command === "DATA") {
    if (session.recipient !== undefined) session.lines = [];
    reply(session, session.recipient === undefined ? "noRecipients" : "data");
  } else if (command === "QUIT") socket.end(`${POSTFIX_REPLIES.quit}\r\n`);
  else reply(session, command === "AUTH" ? "wrongPassword" : "sender");
}

function reply({ socket }: Session, answer: MailReply, address = ""): void {
  if (answer === "hang up") socket.destroy();
  else if (answer !== "silence") {
    socket.write(`${POSTFIX_REPLIES[answer].replace("ADDRESS", address)}\r\n`);
  }
}

/** Joins the lines of a message, and decodes its body if it is quoted-printable. */
function decodeMessage(lines: readonly string[]): string {
  const bodyStart = lines.indexOf("");
  const [head, body] = [lines.slice(0, bodyStart).join("\n"), lines.slice(bodyStart).join("\n")];
  if (!head.includes("quoted-printable")) return `${head}\n${body}`;
  const bytes = body.replaceAll("=\n", "")
    .replace(/=([0-9A-F]{2})/g, (_, hex) => String.fromCharCode(parseInt(hex, 16)));
  return `${head}\n${Buffer.from(bytes, "latin1").toString()}`;
}
