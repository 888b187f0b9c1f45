import type { Database, UsedTicketTable } from "@/server/db/schema.ts";
import { newId } from "../new_id.ts";
import { createCookieJar } from "./cookies.ts";
import { openSigner } from "./signer.ts";

/**
 * Issues and verifies tickets: signed, short-lived data that a browser carries through a sign-in.
 * The browser can read a ticket, but not forge one. Processes of a site share the key and the list
 * of used tickets, so any of them can accept a ticket that another one issued.
 */
export interface TicketService {
  /** Returns a Set-Cookie header with a new ticket for one purpose. */
  issue(
    request: Request,
    purpose: string,
    fields: TicketFields,
    lifetimeSeconds?: number,
  ): Promise<string>;
  /** Returns the fields of this browser's ticket for a purpose, if it has not expired. */
  read(request: Request, purpose: string): Promise<TicketFields | undefined>;
  /** Like `read`, but works only once. */
  redeem(request: Request, purpose: string): Promise<TicketFields | undefined>;
  /** Returns a Set-Cookie header that deletes the ticket. */
  discard(request: Request, purpose: string): string;
  /** Returns a new ticket as text, for a URL or a form field instead of a cookie. */
  issueText(purpose: string, fields: TicketFields, lifetimeSeconds?: number): Promise<string>;
  /** Returns the fields of a ticket from `issueText`, if it has not expired. */
  readText(text: string, purpose: string): Promise<TicketFields | undefined>;
  /** Like `readText`, but works only once. */
  redeemText(text: string, purpose: string): Promise<TicketFields | undefined>;
}

export type TicketFields = Readonly<Record<string, string>>;

/** The signed content of a ticket. */
interface TicketContent {
  readonly id: string;
  readonly purpose: string;
  readonly untilMs: number;
  readonly fields: TicketFields;
}

const TICKET_LIFETIME_SECONDS = 10 * 60;

export async function createTicketService({ db, dataDir, isSecure, now = Date.now }: {
  readonly db: Database;
  readonly dataDir: string;
  readonly isSecure: (request: Request) => boolean;
  readonly now?: () => number;
}): Promise<TicketService> {
  const signer = await openSigner(dataDir);
  const cookies = createCookieJar(isSecure);
  const verifyTicket = async (signed: string | undefined, purpose: string) => {
    const text = signed === undefined ? undefined : await signer.verify(signed);
    if (text === undefined) return undefined;
    // Check the purpose, since other data is signed with the same key and must not pass as a
    // ticket.
    const ticket = parseTicket(text);
    return ticket?.purpose === purpose && ticket.untilMs > now() ? ticket : undefined;
  };
  const redeemText = async (signed: string | undefined, purpose: string) => {
    const ticket = await verifyTicket(signed, purpose);
    if (ticket === undefined) return undefined;
    const { id, untilMs, fields } = ticket;
    return await markTicketUsed(db, { id, until_ms: untilMs }, now()) ? fields : undefined;
  };
  const issueText = async (
    purpose: string,
    fields: TicketFields,
    lifetimeSeconds = TICKET_LIFETIME_SECONDS,
  ) => {
    const ticket: TicketContent = {
      id: newId(),
      purpose,
      untilMs: now() + lifetimeSeconds * 1000,
      fields,
    };
    // Encode as UTF-8: names may contain any character.
    const text = new TextEncoder().encode(JSON.stringify(ticket)).toBase64({
      alphabet: "base64url",
    });
    return await signer.sign(text);
  };
  return {
    async issue(request, purpose, fields, maxAge = TICKET_LIFETIME_SECONDS) {
      const value = await issueText(purpose, fields, maxAge);
      return cookies.createSetCookieHeader(request, purpose, { value, maxAge });
    },
    read: async (request, purpose) =>
      (await verifyTicket(cookies.read(request, purpose), purpose))?.fields,
    redeem: (request, purpose) => redeemText(cookies.read(request, purpose), purpose),
    discard: (request, purpose) => cookies.createDeletionHeader(request, purpose),
    issueText,
    readText: async (text, purpose) => (await verifyTicket(text, purpose))?.fields,
    redeemText,
  };
}

function parseTicket(text: string): TicketContent | undefined {
  try {
    return JSON.parse(
      new TextDecoder().decode(Uint8Array.fromBase64(text, { alphabet: "base64url" })),
    );
  } catch {
    return undefined;
  }
}

/**
 * Marks a ticket as used, and deletes expired ones.
 *
 * @returns false if it was used before. Only one of several concurrent calls gets true, even across
 * processes.
 */
export async function markTicketUsed(
  db: Database,
  ticket: UsedTicketTable,
  nowMs: number,
): Promise<boolean> {
  await db.deleteFrom("used_tickets").where("until_ms", "<", nowMs).execute();
  const insertedTicket = await db.insertInto("used_tickets").values(ticket)
    .onConflict((conflict) => conflict.column("id").doNothing())
    .returning("id")
    .executeTakeFirst();
  return insertedTicket !== undefined;
}
