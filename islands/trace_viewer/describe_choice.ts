import { nameMessageType } from "@/explanations/format_trace_data.ts";
import { isNumberedTimer } from "@/explanations/story/describe_event.ts";
import type { BranchRequest } from "@/engine/counterexamples/replay_request.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Action, Counterexample, Roles, TraceEvent } from "@/engine/types.ts";
import { collectMessages, type MessagePath } from "@/components/story/collect_messages.ts";
import { matchesRecordedAction, NOTHING_HAPPENS } from "./list_choices.ts";

/** Heading of the group in which an alternative action is listed, by the action's kind. */
export const CHOICE_GROUPS: Readonly<Record<Action["kind"], string>> = {
  deliver: "A message arrives",
  fire: "A timer fires",
  drop: "A message is lost",
  duplicate: "A message is duplicated",
  crash: "A node stops or starts",
  restart: "A node stops or starts",
  pause: "A node stops or starts",
  resume: "A node stops or starts",
  cut: "The network",
  heal: "The network",
  settle: "The network",
  skew: "A clock",
  command: "A client",
};

/**
 * Describes an alternative action in a few words.
 *
 * @param replaced The event that the action replaces, if any.
 */
export function describeChoice(
  choice: Action,
  { messages, roles }: { readonly messages: readonly MessagePath[]; readonly roles?: Roles },
  replaced?: TraceEvent,
): string {
  const name = (id: string) => nameNode({ roles }, id);
  if (choice === NOTHING_HAPPENS) return "nothing happens";
  // `listChoices` offers the replaced event itself only if the node crashed while it handled the
  // event. The choice is then the same event without the crash.
  if (replaced !== undefined && matchesRecordedAction(choice, replaced)) {
    return `${name(replaced.node!)} does not crash`;
  }
  switch (choice.kind) {
    case "deliver":
    case "drop":
    case "duplicate": {
      const { from, to, ordinal } = choice.message;
      const message = messages.find((each) => each.name === `${from}>${to}#${ordinal}`);
      const label = nameMessage(message);
      if (choice.kind === "deliver") return `${name(to)} receives ${label} from ${name(from)}`;
      const fateText = choice.kind === "drop" ? "is lost" : "is duplicated";
      return `${label} from ${name(from)} to ${name(to)} ${fateText}`;
    }
    case "fire": {
      const timer = isNumberedTimer(choice.timer) ? "" : `${choice.timer} `;
      return `${name(choice.node)}'s ${timer}timer fires at ${Math.round(choice.atMs)} ms`;
    }
    case "crash":
      return `${name(choice.node)} ${choice.losesUnsynced ? "has a power failure" : "crashes"}`;
    case "restart":
      return `${name(choice.node)} restarts`;
    case "pause":
      return `${name(choice.node)} pauses`;
    case "resume":
      return `${name(choice.node)} resumes`;
    case "heal":
      return "all links recover";
    default:
      return choice.kind;
  }
}

/**
 * Describes all choices that lead to a branch, the latest one last: "instead of step 3, nothing
 * happens, and then after step 8: n1 crashes".
 *
 * @param from The run in which the reader made the latest choice, with the earlier ones.
 */
export function describeBranch(
  { choicesText, counterexample: { trace } }: {
    readonly choicesText?: string;
    readonly counterexample: Pick<Counterexample, "trace">;
  },
  { step, isInstead, choice }: Pick<BranchRequest, "step" | "isInstead" | "choice">,
): string {
  const stepText = isInstead ? `instead of step ${step}` : `after step ${step}`;
  const replaced = isInstead ? trace.events[step - 1] : undefined;
  const messages = collectMessages(trace);
  const choiceText = describeChoice(choice, { messages, roles: trace.roles }, replaced);
  const latestText = `${stepText}${choice === NOTHING_HAPPENS ? "," : ":"} ${choiceText}`;
  return choicesText === undefined ? latestText : `${choicesText}, and then ${latestText}`;
}

/** Names a message by its type, and by the step whose row in the story says more about it. */
function nameMessage(message: MessagePath | undefined): string {
  if (message === undefined) return "a message";
  const type = nameMessageType(message.payload, message.types) ?? "a message";
  return message.sentRow < 0 ? type : `${type} (sent at step ${message.sentRow + 1})`;
}
