import type { Context, Middleware } from "fresh";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import {
  assertWithinRate,
  type NamedRateLimit,
  rateLimitKeyOfAddress,
} from "@/server/http/rate_limiter.ts";
import type { State } from "./state.ts";

interface RouteRates {
  readonly learner: NamedRateLimit;
  /** For all visitors without a cookie who share an address, such as a lecture hall. */
  readonly address?: NamedRateLimit;
  /** For all visitors without a cookie, since a proxy may let them choose their address. */
  readonly total?: NamedRateLimit;
}

const PAGE_RATES: RouteRates = {
  learner: { name: "requests for this page", burst: 60, perMinute: 60 },
  address: { name: "requests from your network", burst: 5_000, perMinute: 600 },
  total: { name: "requests from visitors", burst: 15_000, perMinute: 1_200 },
};
const DOWNLOAD_RATES: RouteRates = { learner: { name: "downloads", burst: 20, perMinute: 5 } };

/** The routes that only read, but take much more time than a page. */
const COSTLY_ROUTES: Readonly<Record<string, RouteRates | undefined>> = {
  "/search": PAGE_RATES,
  "/chapter/print": PAGE_RATES,
  "/progress/export": DOWNLOAD_RATES,
  "/progress/project": DOWNLOAD_RATES,
};

export const limitCostlyRoutes: Middleware<State> = async (ctx) => {
  const rates = COSTLY_ROUTES[ctx.route ?? ""];
  if (rates === undefined) return await ctx.next();
  await countRequest(ctx, rates).catch((error) => {
    // Reading must go on while the disk is full.
    if (findStorageFault(error) === undefined) throw error;
  });
  return await ctx.next();
};

async function countRequest(
  { state, req, info }: Context<State>,
  rates: RouteRates,
): Promise<void> {
  const { learner, services: { limits, clientInfo } } = state;
  if (learner !== undefined) return await assertWithinRate(limits, rates.learner, learner.id);
  const address = rateLimitKeyOfAddress(clientInfo.readIpAddress(req, info.remoteAddr));
  if (rates.address !== undefined) await assertWithinRate(limits, rates.address, address);
  if (rates.total !== undefined) await assertWithinRate(limits, rates.total, "");
}
