import { type Bet, type Bets, computeBetError } from "../../bets/bets.ts";
import { CLAIMS, isClaimTrue } from "../confidence_ladder/claims.ts";

/** Minimum confidence, in percent, that counts as sure. */
const SURE_PERCENT_MIN = 75;

/** Returns whether the reader was sure at the beginning, and is now sure of the opposite. */
export function hasChangedMind({ before, now }: Bet): boolean {
  if (before === undefined || now === undefined) return false;
  return before >= SURE_PERCENT_MIN && now <= 100 - SURE_PERCENT_MIN ||
    before <= 100 - SURE_PERCENT_MIN && now >= SURE_PERCENT_MIN;
}

/** Describes how the reader's current bets differ from those at the beginning of the chapter. */
export function compareBets(bets: Bets): string {
  const claimsWithBet = CLAIMS.filter(({ key }) => bets[key]?.before !== undefined);
  if (claimsWithBet.length === 0) {
    return "No bets are stored yet. You can place them in the section “Replication: how sure are you?”.";
  }
  const claimsWithTwoBets = claimsWithBet.filter(({ key }) => bets[key].now !== undefined);
  if (claimsWithTwoBets.length === 0) return "Bet again, without looking anything up.";
  const computeMeanError = (when: "before" | "now") =>
    Math.round(
      claimsWithTwoBets.reduce(
        (sum, claim) => sum + computeBetError(bets[claim.key][when]!, isClaimTrue(claim)),
        0,
      ) /
        claimsWithTwoBets.length,
    );
  const changedCount = claimsWithTwoBets.filter(({ key }) => hasChangedMind(bets[key])).length;
  const claimCountText = `${claimsWithTwoBets.length} ${
    claimsWithTwoBets.length === 1 ? "claim" : "claims"
  }`;
  return `You bet twice on ${claimCountText}, and changed your mind about ${changedCount}. At the beginning, you were off by ${
    computeMeanError("before")
  } points on average, and you are off by ${computeMeanError("now")} now.`;
}
