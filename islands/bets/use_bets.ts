import { useEffect, useState } from "preact/hooks";
import { useSyncCount } from "../sync/use_sync_count.ts";
import { type Bets, type BetTime, loadBets, saveBets } from "./bets.ts";

/** Returns the bets stored in this browser, with functions to place a bet and to delete all. */
export function useBets() {
  const [bets, setBets] = useState<Bets>({});
  const syncCount = useSyncCount(loadBets, bets);
  useEffect(() => setBets(loadBets()), [syncCount]);
  const changeBets = (next: Bets) => {
    saveBets(next);
    setBets(next);
  };
  return {
    bets,
    place(key: string, when: BetTime, confidence: number) {
      // Another tab may have stored more bets.
      const all = { ...bets, ...loadBets() };
      changeBets({ ...all, [key]: { ...all[key], [when]: confidence } });
    },
    forget: () => changeBets({}),
  };
}
