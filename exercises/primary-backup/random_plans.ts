import type { Plan } from "@/engine/mod.ts";
import { planAttack } from "./adversary.ts";
import * as attacks from "./attacks.ts";
import { holdReplies } from "./held_replies.ts";
import { failAfterTransfer } from "./last_messages.ts";
import { OUTAGES, playOutage } from "./long_outages.ts";
import { serveLong } from "./long_service.ts";
import { recover } from "./moves.ts";
import { bringBackOldState } from "./returning_server.ts";
import { planSteadyLoad } from "./steady_load.ts";

/** The last stage's random runs. Their names differ from the hidden ones, and so do their seeds. */
export const RANDOM_PLANS: readonly Plan[] = [
  planAttack("replies arrive after a failover", 2, 15, holdReplies),
  planAttack("a failover right after a transfer", 2, 15, (run) => failAfterTransfer(run, [1, 12])),
  planAttack("a failover after a long transfer", 2, 1, (run) => failAfterTransfer(run, [35, 75])),
  planAttack("clients ask a former backup", 3, 3, attacks.askOldBackup),
  planAttack("a former backup returns", 2, 5, attacks.reuseBackup),
  planAttack("a server returns with unconfirmed writes", 3, 10, bringBackOldState),
  planAttack("a new backup misses its first messages", 3, 5, attacks.overtakeState),
  planAttack("one failover after another", 2, 5, attacks.takeTurns),
  planAttack("one restart after another", 2, 1, attacks.repeatLife),
  attacks.planMoves("random faults, and a recovery", 2, 10, recover),
  planSteadyLoad("a read among many writes", "get"),
  planAttack("hundreds of writes", 2, 1, (run) => serveLong(run, "append")),
  planAttack(
    "a link fails for a minute",
    2,
    2,
    (run) => playOutage(run, run.random.pick(Object.values(OUTAGES))),
  ),
];
