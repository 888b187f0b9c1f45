import { type NodeId, type Plan, scriptedPlan, withStandIns } from "@/engine/mod.ts";
import {
  append,
  AWAIT_ACKNOWLEDGMENT,
  AWAIT_ANSWERS,
  cluster,
  expectPrimary,
  get,
  put,
  RECOVER,
  request,
} from "./cluster.ts";
import { PING_TIMER } from "./server_host.ts";
import { nameSilenceTimer } from "./view_service.ts";

const tea = (server: NodeId) => append(server, "c1", "+tea");
const milk = (server: NodeId) => append(server, "c2", "+milk");
const rice = (server: NodeId) => append(server, "c3", "+rice");
const cake = (server: NodeId, id = "c4", key = "wishes") =>
  request(server, { id, op: "append", key, value: "+cake" });
const readCart = (server: NodeId) => ask(get(server, "c9"));

/** Enough for a round trip, even after a first attempt is lost. */
const ROUND = "run 150ms";
/** Enough for the view service to miss a server's pings, and to announce a new view. */
const SILENCE = "run 350ms";
const FIRST_WRITE = `run 50ms\n${ask(tea("n2"))}\n${AWAIT_ACKNOWLEDGMENT}`;
const RESTART_BACKUP = "crash n3\nrestart n3";
const REPLACE_PRIMARY = `${AWAIT_ACKNOWLEDGMENT}\npartition n1 | n2\n${SILENCE}\n${
  expectPrimary("n3")
}`;
/** The view service replaces n2, while messages between the servers stay in the network. */
const PROMOTE_AT_ONCE = `deliver n2>n1 all?\ntimeout n1 ${nameSilenceTimer("n2")}\nexchange n1 n3`;
/** The replaced n2 learns of its new role before anything from it reaches n3. */
const RETURN_AS_BACKUP =
  `timeout n2 ${PING_TIMER}\ndrop n2>n3 all?\nheal\ndeliver n2>n1 all\ndeliver n1>n2 all\n${ROUND}`;
/** The backup gets the first message, and the primary its reply. A copy stays in the network. */
const COPY_FIRST_MESSAGE = "duplicate n2>n3?\ndeliver n2>n3?\ndeliver n3>n2 all?";
/** Both servers learn of a view with an empty backup. Messages between them stay in the network. */
const BEGIN_VIEW = `${RESTART_BACKUP}\nexchange n1 n3\ndeliver n1>n2 all\nawait n2`;
/** n3 leaves and returns as the backup, while n2 hears neither its replies nor of its absence. */
const SKIP_VIEW = `cut n1 > n2\ncut n3 > n1\n${SILENCE}\nheal n3 > n1\n${ROUND}\n` +
  `heal n1 > n2\n${ROUND}\nheal\n${ROUND}`;
/** Nothing more from n2 reaches n3, which takes over only if n2 acknowledges the view. */
const LOSE_PRIMARY = `drop n2>n3 all?\ncut n2 > n3\nrun 50ms\ncrash n2\n${SILENCE}`;

/** n3 runs no server. A crash would not do, because `RECOVER` restarts every node. */
const DEAD_BACKUP = withStandIns(cluster(2), ["n3"], () => ({}));

const RETRY_PLANS = [
  plan("an append is sent three times", 1, [
    ask(tea("n2"), tea("n2"), tea("n2")),
    readCart("n2"),
  ]),
  plan("a put is retried after an append", 1, [
    ask(put("n2", "c1", "+tea"), milk("n2"), put("n2", "c1", "+tea")),
    readCart("n2"),
    ask(milk("n2")),
  ]),
  plan("a write with an empty answer is retried", 1, [
    ask(put("n2", "c1", ""), milk("n2"), put("n2", "c1", "")),
    readCart("n2"),
  ]),
  plan("a retry in a later view", 2, [
    `crash n3\n${ask(tea("n2"))}`,
    SILENCE,
    ask(tea("n2")),
    `restart n3\ncrash n3\n${SILENCE}`,
    ask(tea("n2")),
  ]),
  plan("a retry after many other writes", 1, [
    ask(tea("n2"), append("n2", "c2", "+tea")),
    "skew n2 +3600000ms",
    ...Array.from({ length: 110 }, (_, at) => `${cake("n2", `c${at + 10}`, `k${at}`)}\nrun 20ms`),
    ask(tea("n2")),
    readCart("n2"),
  ]),
];

// These runs retry a write that only forwarding would have saved: that is a later stage.
const STATE_PLANS = [
  plan("the first view begins", 2, [RECOVER]),
  plan("a new primary gets a backup", 3, ["run 50ms", REPLACE_PRIMARY, RECOVER]),
  plan("the same server is the backup again", 2, ["run 50ms", RESTART_BACKUP, ROUND, RECOVER]),
  plan("a new backup takes over", 2, [
    FIRST_WRITE,
    RESTART_BACKUP,
    "run 250ms",
    takeOver("n2", "n3"),
    readCart("n3"),
    ask(tea("n3")),
  ]),
  plan("the primary crashes before its state arrives", 2, [
    FIRST_WRITE,
    `cut n2 > n3\n${RESTART_BACKUP}\n${ROUND}`,
    `crash n2\n${SILENCE}`,
    readCart("n3"),
  ]),
  plan("the backup replies, and then restarts", 2, [
    FIRST_WRITE,
    `${BEGIN_VIEW}\ndeliver n2>n3 all?`,
    `${BEGIN_VIEW}\n${LOSE_PRIMARY}`,
    readCart("n3"),
  ]),
  plan("only an old state reaches the new backup", 2, [
    COPY_FIRST_MESSAGE,
    `${tea("n2")}\ndeliver n2>n3#3?\ndeliver n3>n2 all?`,
    `${BEGIN_VIEW}\ndeliver n2>n3?\n${LOSE_PRIMARY}`,
    readCart("n3"),
  ]),
  plan("a former primary returns with old data", 2, [
    `${FIRST_WRITE}\n${RESTART_BACKUP}\n${ROUND}`,
    `cut n2 > n3\n${REPLACE_PRIMARY}`,
    ask(milk("n3")),
    RETURN_AS_BACKUP,
    takeOver("n3", "n2"),
    readCart("n2"),
    ask(milk("n2")),
  ]),
  plan("a former primary returns with extra writes", 2, [
    `${FIRST_WRITE}\n${RESTART_BACKUP}\n${ROUND}`,
    `cut n2 > n3\n${ask(milk("n2"), cake("n2"))}`,
    REPLACE_PRIMARY,
    RETURN_AS_BACKUP,
    takeOver("n3", "n2"),
    ask(milk("n2"), cake("n2")),
    readCart("n2"),
  ]),
  ...Object.entries({ "an old key": milk, "a new key": cake }).map(([key, write]) =>
    plan(`the backup returns after a write to ${key}`, 2, [
      FIRST_WRITE,
      `cut n3 > n2\n${write("n2")}`,
      SKIP_VIEW,
      takeOver("n2", "n3"),
      ask(write("n3")),
      readCart("n3"),
    ])
  ),
];

const RESEND_PLANS = [
  plan("the first message to the backup is lost", 2, ["drop n2>n3 all?", RECOVER]),
  plan("the backup's first reply is lost", 2, ["deliver n2>n3?", "drop n3>n2 all?", RECOVER]),
  plan("a new backup misses several messages", 2, [
    "run 250ms",
    `cut n2 > n3\n${RESTART_BACKUP}\nrun 550ms`,
    RECOVER,
  ]),
  plan("the backup is out of reach for 13 seconds", 2, ["cut n2 > n3", "run 13000ms", RECOVER]),
];

const FORWARD_PLANS = [
  plan("a client retries", 2, [
    FIRST_WRITE,
    ask(tea("n2")),
    takeOver("n2", "n3"),
    readCart("n3"),
    ask(tea("n3")),
  ]),
  plan("a write can't reach the backup", 2, [
    "run 50ms\ncut n2 > n3",
    ask(tea("n2"), tea("n2"), get("n2", "c2")),
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
  plan("three writes at once", 2, [
    "run 50ms",
    `${put("n2", "c1", "+tea")}\n${milk("n2")}\n${rice("n2")}\nrun 350ms`,
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
  plan("a write comes before the backup has the state", 2, [
    FIRST_WRITE,
    `${BEGIN_VIEW}\ndrop n2>n3 all?`,
    `${milk("n2")}\nrun 250ms`,
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
  plan("a write comes just after the state was sent", 2, [
    `deliver n2>n3?\n${tea("n2")}\ndrop n2>n3 all?\n${ROUND}`,
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
  plan("a write waits for the first reply", 2, [tea("n2"), RECOVER, milk("n2"), AWAIT_ANSWERS]),
  plan("a forwarded write is lost", 2, [
    `run 250ms\ncut n2 > n3\n${tea("n2")}\nrun 250ms`,
    `${RECOVER}\n${milk("n2")}\n${AWAIT_ANSWERS}`,
  ]),
  ...Object.entries({ "the state": "", "a write": `run 50ms\n${tea("n2")}` }).map(([what, start]) =>
    plan(`the reply to ${what} arrives twice`, 2, [
      start,
      "deliver n2>n3?\nduplicate n3>n2?\ndeliver n3>n2?",
      `${milk("n2")}\ndrop n2>n3 all?\n${ROUND}`,
      takeOver("n2", "n3"),
      readCart("n3"),
    ])
  ),
  plan("retries pile up", 2, [RECOVER, ...Array(22).fill(tea("n2")), milk("n2"), AWAIT_ANSWERS]),
  plan("the backup crashes while writes wait", 2, [
    `run 50ms\ncrash n3\n${tea("n2")}\n${milk("n2")}\n${SILENCE}`,
    `${RECOVER}\n${rice("n2")}\n${AWAIT_ANSWERS}`,
  ]),
  scriptedPlan(
    "the backup never responds",
    DEAD_BACKUP,
    [tea("n2"), milk("n2"), cake("n2"), SILENCE, RECOVER, rice("n2"), AWAIT_ANSWERS].join("\n"),
  ),
];

const VIEW_PLANS = [
  plan("a write at a replaced primary", 3, [
    `run 50ms\n${REPLACE_PRIMARY}`,
    ask(tea("n2"), milk("n3"), rice("n2")),
    takeOver("n3", "n4"),
    readCart("n4"),
  ]),
  plan("a replaced primary misses a write", 2, [
    `${FIRST_WRITE}\n${REPLACE_PRIMARY}`,
    ask(milk("n3")),
    readCart("n2"),
    RETURN_AS_BACKUP,
    takeOver("n3", "n2"),
  ]),
  plan("a primary wakes up with its clock set back", 2, [
    `${FIRST_WRITE}\npause n2\n${REPLACE_PRIMARY}`,
    ask(milk("n3")),
    "resume n2\nskew n2 -450ms",
    readCart("n2"),
  ]),
  plan("an old reply reaches a replaced primary", 2, [
    `run 50ms\n${tea("n2")}\ndeliver n2>n3 all?\nduplicate n3>n2?\ndeliver n3>n2?`,
    `${PROMOTE_AT_ONCE}\n${milk("n3")}`,
    readCart("n2"),
  ]),
  plan("a replaced primary asks a restarted server", 2, [
    `run 50ms\n${REPLACE_PRIMARY}`,
    ask(tea("n3")),
    RESTART_BACKUP,
    readCart("n2"),
  ]),
  plan("a reply from an earlier view arrives", 2, [
    FIRST_WRITE,
    `${BEGIN_VIEW}\ndeliver n2>n3 all?`,
    `${BEGIN_VIEW}\ndrop n2>n3 all?\ndeliver n3>n2 all?`,
    `${RECOVER}\n${ROUND}`,
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
  plan("a message from an earlier view reaches the new primary", 2, [
    `${COPY_FIRST_MESSAGE}\nexchange n1 n2`,
    `crash n2\ntimeout n1 ${nameSilenceTimer("n2")}\nexchange n1 n3`,
    `${tea("n3")}\ndeliver n2>n3 all?`,
    readCart("n3"),
  ]),
  plan("a message arrives before its view", 2, [
    COPY_FIRST_MESSAGE,
    `timeout n1 ${nameSilenceTimer("n3")}\nexchange n1 n2\n${tea("n2")}`,
    `timeout n3 ${PING_TIMER}\ndeliver n3>n1\nexchange n1 n2`,
    `deliver n2>n3#3?\ndeliver n2>n3 all?\n${ROUND}`,
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
  plan("a message reaches a restarted server before its view", 2, [
    COPY_FIRST_MESSAGE,
    `${RESTART_BACKUP}\ndeliver n3>n1\nexchange n1 n2`,
    `deliver n2>n3#3?\ndeliver n3>n2 all?`,
    `${tea("n2")}\ndeliver n2>n3#4?\ndeliver n2>n3 all?\n${ROUND}`,
    ask(milk("n2")),
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
];

const DUPLICATE_PLANS = [
  plan("an old message reaches the backup again", 2, [
    COPY_FIRST_MESSAGE,
    `${tea("n2")}\ndeliver n2>n3#3?\ndeliver n3>n2 all?`,
    '# @expect n2 reply {"id": "c1"}',
    "run 50ms",
    '# @expect n3 deliver {"message": {"type": "state"}}',
    ask(milk("n2")),
    takeOver("n2", "n3"),
    readCart("n3"),
    ask(tea("n3")),
  ]),
  plan("an old message is the last to arrive", 2, [
    COPY_FIRST_MESSAGE,
    `${tea("n2")}\n${milk("n2")}`,
    // The second write overtakes the first, unless the primary sends one at a time.
    ...[4, 3, 4].map((number) => `deliver n2>n3#${number}?\ndeliver n3>n2 all?`),
    "run 50ms",
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
  plan("an old message reaches a slow backup", 2, [
    COPY_FIRST_MESSAGE,
    // The pause keeps the copy in the network, even if the primary sends only on a timer.
    `pause n3\n${tea("n2")}\nrun 250ms\nresume n3`,
    "duplicate n2>n3?\ndeliver n2>n3 all?\ndeliver n3>n2 all?",
    LOSE_PRIMARY,
    readCart("n3"),
  ]),
  plan("a write reaches the backup twice", 2, [
    `run 50ms\n${tea("n2")}\n${COPY_FIRST_MESSAGE}`,
    `${milk("n2")}\ndeliver n2>n3#4?\nrun 50ms`,
    ask(rice("n2")),
    takeOver("n2", "n3"),
    readCart("n3"),
  ]),
];

/** Short scripts that each test one instruction. The README says which stage they belong to. */
export const STAGE_PLANS = [
  ...RETRY_PLANS,
  ...STATE_PLANS,
  ...RESEND_PLANS,
  ...FORWARD_PLANS,
  ...VIEW_PLANS,
  ...DUPLICATE_PLANS,
];

/** Creates a script in which all messages take equally long, so none overtakes another by chance. */
function plan(name: string, serverCount: number, lines: readonly string[]): Plan {
  const scenario = { ...cluster(serverCount), faults: { delayMs: [5, 5] } } as const;
  return scriptedPlan(name, scenario, lines.join("\n"));
}

/** Returns lines that leave time for an answer after each of these commands. */
function ask(...commands: readonly string[]): string {
  return commands.map((command) => `${command}\nrun 60ms`).join("\n");
}

function takeOver(primary: NodeId, backup: NodeId): string {
  return `${AWAIT_ACKNOWLEDGMENT}\ncrash ${primary}\n${SILENCE}\n${expectPrimary(backup)}`;
}
