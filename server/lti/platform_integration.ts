import type { Database } from "@/server/db/schema.ts";
import type { TicketService } from "@/server/http/tickets.ts";
import { createLtiLaunchService, type LtiLaunchService } from "./launches.ts";
import { createPlatformClient, type PlatformClient } from "./platform_client.ts";
import { createRequestSender, type SendRequest } from "./authorized_requests.ts";
import { type ConfirmRole, createRoleConfirmer } from "./confirm_role.ts";
import { type LtiKey, openLtiKey } from "./lti_key.ts";

/**
 * The site's connection to learning platforms. Their courses can open the site (LTI 1.3 Advantage).
 */
export interface PlatformIntegration {
  /** Origins of the platforms, which may show the site's LTI pages in a frame. */
  readonly origins: readonly string[];
  readonly key: LtiKey;
  readonly client: PlatformClient;
  readonly launches: LtiLaunchService;
  readonly send: SendRequest;
  readonly confirmRole: ConfirmRole;
}

/**
 * Creates the site's integration with learning platforms, and its signing key on the first start.
 *
 * @param hosts `HOST:PORT` of each host that the site may contact.
 */
export async function createPlatformIntegration({ db, dataDir, tickets, hosts }: {
  readonly db: Database;
  readonly dataDir: string;
  readonly tickets: TicketService;
  readonly hosts: readonly string[];
}): Promise<PlatformIntegration> {
  const client = createPlatformClient(hosts);
  const key = await openLtiKey(dataDir);
  const send = createRequestSender({ key, client });
  return {
    origins: hosts.flatMap(listOriginsOfHost),
    key,
    client,
    launches: createLtiLaunchService({ db, tickets, client }),
    send,
    confirmRole: createRoleConfirmer(send),
  };
}

/**
 * Lists the origins of a host, such as `https://canvas.example.org`. A host on this machine may
 * also use HTTP.
 */
function listOriginsOfHost(host: string): string[] {
  const isLocal = /^(?:127\.0\.0\.1|localhost|\[::1\]):/.test(host);
  return [`https://${host.replace(/:443$/, "")}`, ...isLocal ? [`http://${host}`] : []];
}
