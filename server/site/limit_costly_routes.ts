import type { Middleware } from "fresh";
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
}

const PAGE_RATES: RouteRates = {
  learner: { name: "requests for this page", burst: 60, perMinute: 60 },
  address: { name: "requests from your network", burst: 5_000, perMinute: 600 },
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
  const { learner, services: { limits, clientInfo } } = ctx.state;
  const rates = COSTLY_ROUTES[ctx.route ?? ""];
  const rate = learner === undefined ? rates?.address : rates?.learner;
  if (rate === undefined) return await ctx.next();
  const key = learner?.id ??
    rateLimitKeyOfAddress(clientInfo.readIpAddress(ctx.req, ctx.info.remoteAddr));
  await assertWithinRate(limits, rate, key).catch((error) => {
    // Reading must go on while the disk is full.
    if (findStorageFault(error) === undefined) throw error;
  });
  return await ctx.next();
};
