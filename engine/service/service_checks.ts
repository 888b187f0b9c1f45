import type { CheckHints } from "../check_hints.ts";
import { allDoneWithin, type OpenTask } from "../monitors/all_done.ts";
import { answeredOnce, type OpenCommand, OpenCommands } from "../monitors/answered.ts";
import { formatValue } from "../monitors/canonical_text.ts";
import { linearizable } from "../monitors/linearizable.ts";
import { sendLast } from "../schedulers/send_last.ts";
import type { Check, Plan } from "../suite.ts";
import type { Clients, EndingContext, Monitor } from "../types.ts";
import { CopiesAgree } from "./copies_agree.ts";
import { type Body, formatBody, type OwnCheck } from "./description.ts";
import { PossibleAnswers } from "./possible_answers.ts";
import type { Cluster, Service } from "./service.ts";
import { ServiceClients } from "./service_clients.ts";
import { encodeAnswer, SingleCopy } from "./single_copy.ts";

/** Returns what a task's "Done means" says after the promise of a check. */
export function listRuleDetails({ description: { worksWith } }: Service, name: string): string[] {
  const unanswered = "An update without an answer takes effect once, or not at all.";
  const details: ReadonlyMap<string, string[]> = new Map([
    ["one-copy", [
      "Each command takes effect at one instant between its arrival and its answer.",
      unanswered,
    ]],
    ["agree", [
      "They must do so whenever there has been no fault and no update for the time in the limits.",
      "Later updates must take effect after the ones from before that time, unless their node has crashed since.",
      "As long as only one node has had new updates, one at a time, they must keep their order.",
      "You choose the order of all others.",
      unanswered,
    ]],
    ["answered", [
      ...worksWith === undefined ? [] : [`This also holds if only ${worksWith} is left running.`],
      "A command whose node crashes needs no answer.",
    ]],
  ]);
  return details.get(name) ?? [];
}

/** Hints for the derived checks. They fit any design. */
export const SERVICE_HINTS: CheckHints = {
  "one-copy": [
    { when: ["crash"], text: "A node crashed. What did it know before, and what had it saved?" },
    { when: ["duplicate"], text: "A message arrived twice. Did it take effect twice?" },
    "Compare the wrong answer with the task. Did its node miss an update, or apply one wrongly or twice?",
  ],
  "agree": [
    { when: ["crash"], text: "What had the node saved, and does it pass that on after a restart?" },
    { when: ["loss"], text: "A message was lost. How does its receiver ever learn of the update?" },
    "Compare the answers exactly. Does every update reach every node, with the same result in any order?",
  ],
  "possible-answers": [
    { when: ["duplicate"], text: "A message arrived twice. Did it take effect twice?" },
    "Follow the node's state step by step. Where does it differ from what its updates give?",
  ],
  "one-answer": "Does the node forget a command once it has answered?",
  "answered": [
    { when: ["loss"], text: "A message was lost. Who sends it again, and how soon?" },
    "What is the node waiting for, and who should have sent it?",
  ],
};

/** Returns the checks of a service and some further ones. All of them watch these plans. */
export function createChecks(
  service: Service,
  plans: readonly Plan[],
  furtherChecks: readonly OwnCheck[] = [],
): Check[] {
  const { answersWithinMs, checks: ownChecks = [] } = service.description;
  const checks: OwnCheck[] = [
    ...listSafetyChecks(service),
    { name: "one-answer", promise: "No command is answered twice.", monitor: answeredOnce },
    {
      name: "answered",
      promise: "After the faults, every command is answered in time.",
      monitor(_, cluster: Cluster) {
        const condition = cluster.stoppedNodes?.length ? "enough nodes had no faults" : undefined;
        return allDoneWithin(new ServiceCommands(service, cluster), answersWithinMs, condition);
      },
    },
    ...ownChecks,
    ...furtherChecks,
  ];
  return checks.map((check) => ({ ...check, plans: [...plans, ...check.plans ?? []] }));
}

/** Returns the checks that compare answers with the model. */
export function listSafetyChecks(service: Service): OwnCheck[] {
  const { description } = service;
  if (description.promise === "one copy") {
    const promise = "A single copy could have given all the answers.";
    return [{ name: "one-copy", promise, monitor: () => watchOneCopy(service) }];
  }
  return [{
    name: "agree",
    promise: "After the faults, all nodes soon answer like one copy with all confirmed updates.",
    monitor: () => new CopiesAgree(description),
  }, {
    name: "possible-answers",
    promise: "Even an outdated answer fits some of the updates so far.",
    monitor: () => new PossibleAnswers(description),
  }];
}

function watchOneCopy({ description }: Service): Monitor {
  return linearizable({
    model: new SingleCopy(description),
    readCommand: ({ body }): Body => body,
    readAnswer: (result) => ({ kind: "done", output: encodeAnswer(result) }),
    describe: (body, text) =>
      text === undefined
        ? `got ${formatBody(body)}`
        : `answered ${formatBody(body)} with ${formatValue(text)}`,
  });
}

class ServiceCommands extends OpenCommands {
  readonly createClients: (context: EndingContext) => Clients;

  constructor(service: Service, { stoppedNodes = [] }: Cluster) {
    super(stoppedNodes);
    this.createClients = ({ random, nodes, bodies }) => {
      const clients = new ServiceClients(service, { random, nodes }).remember(bodies as Body[]);
      return sendLast(...clients.afterRecovery());
    };
  }

  protected override describe(command: OpenCommand): Omit<OpenTask, "step"> {
    const { node, body, step } = command;
    const words = `${node} never answered ${formatBody(body as Body)} from step ${step}`;
    return { ...super.describe(command), words };
  }
}
