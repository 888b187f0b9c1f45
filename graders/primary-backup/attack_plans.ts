// hidden: truthlab-hidden-7f3a
import type { Plan } from "@/engine/mod.ts";
import { planAttack } from "@/exercises/primary-backup/adversary.ts";
import * as attacks from "@/exercises/primary-backup/attacks.ts";
import { holdReplies } from "@/exercises/primary-backup/held_replies.ts";
import {
  failAfterAnswer,
  failAfterTransfer,
  recoverFromTransfer,
  repeatOldMessages,
} from "@/exercises/primary-backup/last_messages.ts";
import { OUTAGES, playOutage } from "@/exercises/primary-backup/long_outages.ts";
import { serveLong } from "@/exercises/primary-backup/long_service.ts";
import { audit, recover } from "@/exercises/primary-backup/moves.ts";
import { bringBackOldState } from "@/exercises/primary-backup/returning_server.ts";
import { planSteadyLoad } from "@/exercises/primary-backup/steady_load.ts";
import { planLastingCrash } from "./lasting_crash.ts";
import { repeatExchange } from "./repeated_exchange.ts";

export const SAFETY_PLANS: readonly Plan[] = [
  planAttack("an old primary wakes up", 3, 40, attacks.wakeOldPrimary),
  planAttack("replies wait through a failover", 2, 200, holdReplies),
  planAttack("a server fails right after an answer", 2, 60, failAfterAnswer),
  planAttack("a small state is barely copied", 2, 100, (run) => failAfterTransfer(run, [1, 12])),
  planAttack("an old backup is asked", 3, 40, attacks.askOldBackup),
  planAttack("a server is the backup again", 2, 125, attacks.reuseBackup),
  planAttack("the primary is interrupted", 2, 75, attacks.interruptPrimary),
  planAttack("commands overtake the state", 3, 60, attacks.overtakeState),
  planAttack("the servers take turns", 2, 60, attacks.takeTurns),
  planAttack("a server repeats its last life", 2, 8, attacks.repeatLife),
  planAttack("many views", 3, 8, attacks.changeViewsOften),
  attacks.planMoves("two servers change roles", 2, 80, audit),
  attacks.planMoves("three servers change roles", 3, 50, audit),
  planAttack("a server returns with old state", 3, 120, bringBackOldState),
  planAttack("a larger state is barely copied", 2, 16, (run) => failAfterTransfer(run, [35, 75])),
  planAttack("a large state is barely copied", 2, 12, (run) => failAfterTransfer(run, [130, 270])),
  planAttack("old messages keep arriving", 2, 1, repeatOldMessages),
  // A third server would take over, and its messages would tell the restarted one of a newer view.
  planAttack("an old primary wakes up, with no spare server", 2, 20, attacks.wakeOldPrimary),
];

export const RECOVERY_PLANS: readonly Plan[] = [
  attacks.planMoves("two servers change roles, and recover", 2, 50, recover),
  planAttack("an exchange is repeated, and lost", 2, 30, repeatExchange),
  attacks.planMoves("three servers change roles, and recover", 3, 20, recover),
  planAttack("a large transfer is interrupted", 2, 8, recoverFromTransfer),
  planAttack("many writes in one view", 2, 1, (run) => serveLong(run, "append")),
  planAttack("many reads in one view", 2, 1, (run) => serveLong(run, "get")),
  planAttack("many views, and recovery", 3, 2, (adversary) => {
    attacks.changeViewsOften(adversary);
    recover(adversary);
  }),
  planSteadyLoad("one get waits among other commands", "get"),
  planSteadyLoad("one append waits among other commands", "append"),
  ...Object.entries(OUTAGES).map(([name, begin]) =>
    planAttack(`${name}, for a minute`, 2, 1, (adversary) => playOutage(adversary, begin))
  ),
  planLastingCrash(2, 10),
  planLastingCrash(3, 5),
];
