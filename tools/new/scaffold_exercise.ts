import { HIDDEN_LINE } from "@/lib/hidden_program.ts";
import type { Mutant, Mutants, Variants } from "@/engine/exercise_files.ts";
import { formatCatalog } from "../mutants/format_catalog.ts";

/**
 * Returns the files of a new exercise, by path. The exercise is complete, and passes `deno task
 * check`.
 */
export function scaffoldExercise(slug: string): Record<string, string> {
  const title = slug.replaceAll("-", " ").replace(/^./, (letter) => letter.toUpperCase());
  return {
    [`exercises/${slug}/exercise.ts`]: createExerciseFile(title),
    [`exercises/${slug}/README.md`]: README_TEMPLATE,
    [`exercises/${slug}/hints.md`]: HINTS_TEMPLATE,
    [`exercises/${slug}/api.ts`]: API_TEMPLATE,
    [`exercises/${slug}/starter.ts`]: createStarter('// TODO: send "hello" to every peer.'),
    [`exercises/${slug}/examples.ts`]: EXAMPLES_TEMPLATE.replaceAll("SLUG", slug),
    [`graders/${slug}/grader.ts`]: GRADER_TEMPLATE.replaceAll("SLUG", slug),
    [`solutions/${slug}/solution.ts`]: `${HIDDEN_LINE}\n${createStarter(SEND_TO_PEERS)}`,
    [`solutions/${slug}/variants.ts`]: formatCatalog("variant", VARIANTS),
    [`solutions/${slug}/mutants.ts`]: formatCatalog("mutant", MUTANTS),
  };
}

const createExerciseFile = (title: string) =>
  `import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "${title}",
  unit: "Clocks",
  order: 99,
  summary: "Say hello to everybody once, when asked to.",
  minutes: 15,
  needs: [],
  checkHints: {
    "says-something": "Does \`onCommand\` send anything? \`context.peers\` has the other nodes.",
    "says-it-once": "Count the messages to each peer. One is enough.",
    "says-hello": "Compare your message with the one in the task, letter by letter.",
    "reaches-everybody": "Which peer gets no message? Check where your loop starts and ends.",
    "once": "Which peer gets two messages? Look for a second call of \`context.send\`.",
    "only-hello": "Look at everything that you pass to \`context.send\`: only one word is allowed.",
  },
} satisfies Exercise;
`;

const README_TEMPLATE = `Explain in a few lines which problem the learner will solve.

## Write a class

Explain what the learner's file must export, and how the simulator uses it.

## Done means

When a node gets a command, it sends every peer the message "hello", once, and no other message.
`;

const HINTS_TEMPLATE = `What does a node know about the others? Look at its context.

---

\`context.peers\` has the names of all others; \`context.send\` sends to one of them.

---

\`\`\`ts
for (const peer of this.context.peers) this.context.send(peer, "hello");
\`\`\`

\`\`\`python
for peer in self.context.peers:
    self.context.send(peer, "hello")
\`\`\`
`;

const API_TEMPLATE = `/** The part of the simulator's context that this exercise needs. */
export interface Context {
  readonly id: string;
  readonly peers: readonly string[];
  send(to: string, message: unknown): void;
}

/** Your file exports a class with this method. */
export interface NodeProgram {
  /** Called when a client asks the node to greet. */
  onCommand(): void;
}
`;

const createStarter = (body: string) =>
  `import type { Context } from "./api.ts";

export class Node {
  constructor(private readonly context: Context) {}

  onCommand(): void {
    ${body}
  }
}
`;

const SEND_TO_PEERS = 'for (const peer of this.context.peers) this.context.send(peer, "hello");';

const VARIANTS: Variants = {
  backwards: {
    why: "Greets the last peer first.",
    edits: [["this.context.peers)", "[...this.context.peers].reverse())"]],
  },
  by_callback: {
    why: "Calls forEach() instead of writing a loop.",
    edits: [[
      SEND_TO_PEERS,
      'this.context.peers.forEach((peer) => this.context.send(peer, "hello"));',
    ]],
  },
  by_index: {
    why: "Counts the peers.",
    edits: [[
      SEND_TO_PEERS,
      `const { peers } = this.context;
    for (let index = 0; index < peers.length; index++) {
      this.context.send(peers[index], "hello");
    }`,
    ]],
  },
  by_sorted_name: {
    why: "Greets the peers in alphabetical order.",
    edits: [["this.context.peers)", "[...this.context.peers].sort())"]],
  },
};

/** Creates a mutant of the solution that does not greet everybody exactly once. */
function createMutant(fails: string, why: string, body: string): Mutant {
  return { fails, why, edits: [[SEND_TO_PEERS, body]] };
}

const MUTANTS: Mutants = {
  all_but_first: createMutant(
    "reaches-everybody",
    "The first peer gets no message.",
    SEND_TO_PEERS.replace("peers)", "peers.slice(1))"),
  ),
  also_goodbye: createMutant(
    "only-hello",
    "Every peer gets a second message with another word.",
    `${SEND_TO_PEERS}\n    ${SEND_TO_PEERS.replace('"hello"', '"goodbye"')}`,
  ),
  first_only: createMutant(
    "reaches-everybody",
    "Only the first peer gets a message.",
    'this.context.send(this.context.peers[0], "hello");',
  ),
  first_twice: createMutant(
    "once",
    "The first peer gets the message twice.",
    `${SEND_TO_PEERS}\n    this.context.send(this.context.peers[0], "hello");`,
  ),
  last_only: createMutant(
    "reaches-everybody",
    "Only the last peer gets a message.",
    'this.context.send(this.context.peers.at(-1)!, "hello");',
  ),
  only_itself: createMutant(
    "reaches-everybody",
    "The node sends the message to itself.",
    'this.context.send(this.context.id, "hello");',
  ),
  silent: createMutant("reaches-everybody", "The node sends nothing.", "void this.context;"),
  twice: createMutant(
    "once",
    "Every peer gets the message twice.",
    `${SEND_TO_PEERS}\n    ${SEND_TO_PEERS}`,
  ),
  wrong_word: createMutant(
    "only-hello",
    "The message is another word.",
    SEND_TO_PEERS.replace('"hello"', '"goodbye"'),
  ),
};

const EXAMPLES_TEMPLATE =
  `import { type Node, type Scenario, scriptedPlan, type Suite } from "@/engine/mod.ts";
import type { Moment, Monitor, Observation, Violation } from "@/engine/mod.ts";

export const EXPORTS = { Node: "class" } as const;

export const three: Scenario = {
  nodes: ["n1", "n2", "n3"],
  spawn: (context, program) => new (program.Node as new (context: unknown) => Node)(context),
  stepsMax: 50,
};

export const oneGreets = scriptedPlan("one node greets", three, \`command n1 {"op":"greet"}\`);

/** Collects the messages that a node sends to each peer after a client's command. */
class Greetings implements Monitor {
  readonly #sent = new Map<string, unknown[]>();
  #step = 0;

  constructor(readonly judge: (link: string, messages: readonly unknown[]) => string | undefined) {}

  observe(moment: Moment, observation: Observation): undefined {
    if (observation.kind === "command") {
      this.#step = moment.step;
      for (const to of three.nodes) {
        const link = \`\${moment.node} to \${to}\`;
        if (to !== moment.node) this.#sent.set(link, []);
      }
    }
    if (observation.kind !== "send") return;
    const link = \`\${moment.node} to \${observation.to}\`;
    this.#sent.set(link, [...this.#sent.get(link) ?? [], observation.message]);
  }

  finish(): Violation | undefined {
    for (const [link, messages] of this.#sent) {
      const message = this.judge(link, messages);
      if (message === undefined) continue;
      return { message: \`\${message} at step \${this.#step}.\`, steps: [this.#step] };
    }
  }
}

export const greetings = (judge: Greetings["judge"]) => () => new Greetings(judge);

export const missing = greetings((link, messages) =>
  messages.length === 0 ? \`Nothing was sent from \${link}\` : undefined
);

export const doubled = greetings((link, messages) =>
  messages.length > 1 ? \`\${messages.length} messages were sent from \${link}\` : undefined
);

export const other = greetings((link, messages) =>
  messages.some((message) => message !== "hello")
    ? \`A message other than "hello" was sent from \${link}\`
    : undefined
);

/** The checks that learners can run in the browser. */
export const suite: Suite = {
  slug: "SLUG",
  exports: EXPORTS,
  checks: [
    {
      name: "says-something",
      promise: "Every peer gets a message.",
      monitor: missing,
      plans: [oneGreets],
    },
    {
      name: "says-it-once",
      promise: "Nobody gets two messages from the same node.",
      monitor: doubled,
      plans: [oneGreets],
    },
    {
      name: "says-hello",
      promise: "The message is hello.",
      monitor: other,
      plans: [oneGreets],
    },
  ],
};
`;

const GRADER_TEMPLATE = `${HIDDEN_LINE}
import type { Suite } from "@/engine/mod.ts";
import {
  doubled,
  oneGreets,
  EXPORTS,
  missing,
  other,
} from "@/exercises/SLUG/examples.ts";

export const suite: Suite = {
  slug: "SLUG",
  exports: EXPORTS,
  scoring: {
    // A program gets no points until these checks hold in these plans.
    basicWork: { "reaches-everybody": oneGreets.name },
    // A program that fails one of these checks gets less than half of the points.
    safetyRules: ["once", "only-hello"],
  },
  checks: [
    {
      name: "reaches-everybody",
      promise: "Every peer gets a message.",
      monitor: missing,
      plans: [oneGreets],
    },
    {
      name: "once",
      promise: "Nobody gets the message twice.",
      monitor: doubled,
      plans: [oneGreets],
    },
    {
      name: "only-hello",
      promise: "No message other than hello is sent.",
      monitor: other,
      plans: [oneGreets],
    },
  ],
};
`;
