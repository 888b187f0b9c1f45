// hidden: truthlab-hidden-7f3a
import { type Plan, planBatchEdges } from "@/engine/mod.ts";
import { ANSWERED_WITHIN_MS, append, cluster, get } from "@/exercises/primary-backup/cluster.ts";
import { type Adversary, planAttack } from "@/exercises/primary-backup/adversary.ts";

/** Enough for a batch of 256. */
const WRITE_COUNT = 260;
/** Enough for parts of 128. Each key takes two commands. */
const KEY_COUNT = 130;

export const BATCH_PLANS: readonly Plan[] = [
  planBatchEdges("a crash at the edge of a batch", cluster(2), {
    commands: Array.from(
      { length: WRITE_COUNT },
      (_, index) => `${index === 0 ? "run 500ms\n" : ""}${append("n2", `c${index}`, `+${index}`)}`,
    ),
    waitMsMax: ANSWERED_WITHIN_MS,
    // Whichever server has crashed, n3 ends up as the primary.
    ending: `run 1000ms
      crash n2
      run 1000ms
      ${append("n3", "c0", "+0")}
      ${get("n3", "last")}
      run 500ms`,
  }),
  planAttack("a state of each size is copied", 2, 1, copyEachSize),
];

/** The primary crashes after each new key, so a state that travels in parts fills its last one. */
function copyEachSize(adversary: Adversary): void {
  const { workload } = adversary;
  const keys: string[] = [];
  adversary.awaitAcknowledgment();
  while (keys.length < KEY_COUNT && adversary.isAcknowledged && workload.open.size === 0) {
    keys.push(`k${keys.length}`);
    adversary.ask(workload.create("append", keys.at(-1), "+1"));
    const { number, primary } = adversary.view;
    adversary.restart(primary);
    adversary.run(25, () => adversary.view.number > number);
    adversary.awaitAcknowledgment();
  }
  const reads = keys.map((key) => workload.create("get", key));
  // Reads come first: a retry would bring back a write that is lost together with its record.
  for (const command of [...reads, ...workload.sent.slice(0, keys.length)]) {
    if (!workload.isFull) adversary.ask(command);
  }
}
