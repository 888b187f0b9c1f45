// hidden: truthlab-hidden-7f3a
import { type NodeId, type Plan, scriptedPlan } from "@/engine/mod.ts";
import {
  append,
  AWAIT_ANSWERS,
  cluster,
  expectPrimary,
  failOver,
  FIRST_WRITE,
  get,
  put,
  read,
  RECOVER,
  request,
} from "@/exercises/primary-backup/cluster.ts";
import { nameSilenceTimer } from "@/exercises/primary-backup/view_service.ts";
import { WORLD } from "@/exercises/primary-backup/world.ts";

const LONG_OUTAGE = `linger ${WORLD.outageMsMax}ms`;

/** Of two lengths, since a retry with a long delay may happen to come right after one of them. */
const OUTAGES_MS = [13_000, WORLD.outageMsMax];

/** Time between the commands of a stream: just under the task's suggestion for resending. */
const GAP_MS = 99;

const READ_IN_TIME = `${RECOVER}
  ${get("n2", "c3")}
  ${AWAIT_ANSWERS}`;

/** Returns lines that send these commands to n2, n3 and n4 in turn, as each becomes the primary. */
function repeatAfterFailovers(lines: (primary: NodeId) => string): string {
  return [lines("n2"), failOver("n2", "n3"), lines("n3"), failOver("n3", "n4"), lines("n4")].join(
    "\n",
  );
}

/** Each pair is a key and the id of its write. In a plain object, some of them already exist. */
const UNUSUAL_NAMES = [["__proto__", "c1"], ["constructor", "c10"], ["", "constructor"]];

export const SCRIPTED_PLANS: readonly Plan[] = [
  scriptedPlan(
    "puts are retried after later writes",
    cluster(3),
    `run 500ms\n${
      repeatAfterFailovers((primary) =>
        [
          put(primary, "c1", ""),
          put(primary, "c2", "+2"),
          append(primary, "c3", "+2"),
          append(primary, "c4", "+2"),
          put(primary, "c1", ""),
          get(primary, `c5-${primary}`),
          put(primary, "c2", "+2"),
          get(primary, `c6-${primary}`),
        ].map((line) => `${line}\nrun 150ms`).join("\n")
      )
    }`,
  ),
  scriptedPlan(
    "writes that change nothing are retried",
    cluster(3),
    `${FIRST_WRITE}\n${
      repeatAfterFailovers((primary) =>
        [
          put(primary, "c2", "+1"),
          append(primary, "c3", ""),
          append(primary, `c4-${primary}`, "+4"),
        ].map((line) => `${line}\nrun 300ms`).join("\n")
      )
    }`,
  ),
  scriptedPlan(
    "writes change nothing at a replaced primary",
    cluster(2),
    `${FIRST_WRITE}
    partition n1 | n2
    run 1000ms
    ${expectPrimary("n3")}
    ${append("n3", "c2", "+2")}
    run 500ms
    ${put("n2", "c3", "+1")}
    ${append("n2", "c4", "")}
    run 500ms
    ${read("n3", "c5")}`,
  ),
  scriptedPlan(
    "unusual keys and ids",
    cluster(3),
    `run 500ms\n${
      repeatAfterFailovers((primary) =>
        UNUSUAL_NAMES.map((
          [key, id],
        ) => `${request(primary, { id, op: "append", key, value: "+1" })}
          run 150ms
          ${get(primary, `${id}-${primary}`, key)}
          run 150ms`).join("\n")
      )
    }`,
  ),
  scriptedPlan(
    "a write of another key overtakes the state",
    cluster(3),
    `${FIRST_WRITE}
    cut n3 > n4
    ${failOver("n2", "n3")}
    drop n3>n4 all?
    heal
    ${request("n3", { id: "c2", op: "append", key: "list", value: "+2" })}
    await n3
    exchange n1 n3 n4
    drop n3>n4 all?
    ${failOver("n3", "n4")}
    ${read("n4", "c3")}`,
  ),
  scriptedPlan(
    "the backup takes over while it may still be applying a write",
    cluster(3),
    `${FIRST_WRITE}
    ${append("n2", "c2", "+2")}
    await n2
    crash n2
    timeout n1 ${nameSilenceTimer("n2")}
    deliver n2>n3 all?
    deliver n1>n3 all
    run 1000ms
    ${expectPrimary("n3")}
    ${read("n3", "c3")}
    ${failOver("n3", "n4")}
    ${read("n4", "c4")}`,
  ),
  scriptedPlan(
    "a retry after a long time",
    cluster(2),
    `${FIRST_WRITE}
    ${"skew n2 +3600000ms\nskew n3 +3600000ms\n".repeat(5)}
    ${LONG_OUTAGE}
    ${append("n2", "c2", "+2")}
    run 500ms
    ${append("n2", "c1", "+1")}
    run 500ms
    ${failOver("n2", "n3")}
    ${append("n3", "c1", "+1")}
    ${read("n3", "c3")}
    cut n3 > n2
    restart n2
    run 500ms
    ${RECOVER}
    ${append("n3", "c4", "+4")}
    ${AWAIT_ANSWERS}`,
  ),
  ...OUTAGES_MS.flatMap((ms) => planOutages(`for ${ms} ms`, `linger ${ms}ms\n${READ_IN_TIME}`)),
  ...planOutages(
    "before a failover",
    `linger ${WORLD.outageMsMax - 1_500}ms\ncrash n2\nrun 1000ms\n${get("n3", "c3")}\nrun 500ms`,
  ),
  scriptedPlan(
    "clocks jump back while messages are lost",
    cluster(2),
    `cut n2 > n3
    run 50ms
    skew n2 -3600000ms
    ${RECOVER}
    cut n2 > n3
    ${append("n2", "c1", "+1")}
    run 50ms
    skew n2 -3600000ms
    ${RECOVER}
    ${get("n2", "c2")}
    ${AWAIT_ANSWERS}`,
  ),
  // Retries keep the stream going until the view must be acknowledged.
  ...(["append", "get"] as const).map((op) =>
    scriptedPlan(
      `the state is lost, and clients keep sending ${op}`,
      cluster(2),
      `cut n2 > n3\n${append("n2", "c0", "+1")}\nrun 15ms\nsettle 80ms\n${
        listLines(2 * WORLD.commands.backlogMax, (number) => {
          const id = `c${1 + number % (WORLD.commands.backlogMax - 1)}`;
          return `${op === "get" ? get("n2", id) : append("n2", id, "+1")}\nsettle ${GAP_MS}ms`;
        })
      }`,
    )
  ),
  scriptedPlan(
    "thousands of views later",
    cluster(2, { skippedViews: 4_000 }),
    `${FIRST_WRITE}
    partition n1 | n2
    run 1000ms
    ${expectPrimary("n3")}
    ${append("n3", "c2", "+2")}
    ${read("n3", "c3")}
    ${get("n2", "c4")}
    run 500ms
    ${RECOVER}
    ${append("n3", "c5", "+5")}
    ${AWAIT_ANSWERS}
    partition n1 | n3
    run 1000ms
    ${expectPrimary("n2")}
    ${append("n2", "c6", "+6")}
    run 500ms
    ${get("n3", "c7")}
    run 500ms
    ${RECOVER}
    ${get("n2", "c8")}
    ${AWAIT_ANSWERS}`,
  ),
  scriptedPlan(
    "a full backlog",
    cluster(2),
    `${RECOVER}
    ${listLines(WORLD.commands.backlogMax, (number) => append("n2", `c${number}`, `+${number}`))}
    ${AWAIT_ANSWERS}
    ${failOver("n2", "n3")}
    ${read("n3", "c0")}`,
  ),
];

/** Creates plans in which a primary waits long for its backup, and must neither give up nor go on. */
function planOutages(name: string, lastLines: string): Plan[] {
  return [
    scriptedPlan(
      `a write can't reach the backup ${name}`,
      cluster(2),
      `${FIRST_WRITE}\ncut n2 > n3\n${append("n2", "c2", "+2")}\n${lastLines}`,
    ),
    scriptedPlan(
      `the state can't reach the backup ${name}`,
      cluster(2),
      `${FIRST_WRITE}\ncut n2 > n3\ncrash n3\nrestart n3\n${lastLines}`,
    ),
  ];
}

function listLines(count: number, formatLine: (number: number) => string): string {
  return Array.from({ length: count }, (_, index) => formatLine(index + 1)).join("\n");
}

/** The first write, and the record of it, must outlast all other commands and two failovers. */
export const HISTORY_PLAN = scriptedPlan(
  "a long history",
  cluster(3),
  `${FIRST_WRITE}
  ${append("n2", "c2", "+2")}
  ${
    listLines(
      WORLD.commands.countMax - 10,
      (
        number,
      ) => `${
        request("n2", { id: `c${number + 10}`, op: "append", key: `k${number}`, value: "+1" })
      }
      run ${number % 5 === 0 ? 600 : 0}ms`,
    )
  }
  ${
    repeatAfterFailovers((primary) => `${append(primary, "c1", "+1")}
      ${read(primary, `c3-${primary}`)}
      ${get(primary, `c4-${primary}`, `k${WORLD.commands.countMax - 10}`)}
      run 500ms`)
  }`,
);
