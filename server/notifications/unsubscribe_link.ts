import type { TicketService } from "@/server/http/tickets.ts";

export const UNSUBSCRIBE_PATH = "/notifications/unsubscribe";

const TICKET_PURPOSE = "unsubscribe";
/** People also click the link in old e-mails, and all it can do is stop e-mail. */
const LINK_LIFETIME_SECONDS = 5 * 365 * 24 * 60 * 60;

/** Returns the signed link that stops a learner's e-mail, as a path with a query. */
export async function createUnsubscribeLink(
  tickets: TicketService,
  learnerId: string,
): Promise<string> {
  const ticket = await tickets.issueText(TICKET_PURPOSE, { learnerId }, LINK_LIFETIME_SECONDS);
  // Remove the signature's padding, which a mail program may take for punctuation after the link.
  return `${UNSUBSCRIBE_PATH}?ticket=${ticket.replace(/=+$/, "")}`;
}

/** Returns the id of the learner that a link belongs to; undefined if the link is invalid. */
export async function readUnsubscribeLink(
  tickets: TicketService,
  url: URL,
): Promise<string | undefined> {
  return (await tickets.readText(url.searchParams.get("ticket") ?? "", TICKET_PURPOSE))?.learnerId;
}
