/** Chooses the hint for a failure, and leaves out whatever does not fit its run. */
import type { CheckResult, Counterexample, TraceEvent } from "@/engine/types.ts";
import { type CheckHints, EXCEPTION_CHECK, findCheckHint } from "@/lib/check_hints/check_hints.ts";
import { findExceptionHint } from "./exception_hints.ts";

export type Failure = Pick<CheckResult, "name" | "message" | "counterexample">;

const NAN_HINT = "A calculation gives NaN if one of its numbers is missing, such as the value of " +
  "a key that an object does not have yet. Give it a default: `(counts[name] ?? 0) + 1`.";

const RECOVERY_HINT = "In this run, a node crashed again while it restarted, before it had saved " +
  "everything. Each save during a restart must leave a disk that the next restart can use.";

/** A sentence with these words is only shown if the run has such an event. */
const TOPICS: readonly (readonly [RegExp, (event: TraceEvent) => boolean])[] = [
  [
    /crash|power failure|\brestarted\b|\b(?:a|own) restart\b/i,
    ({ kind, torn }) => kind === "crash" || torn === true,
  ],
  [/\bclock\b.*\bjump/i, ({ kind }) => kind === "skew"],
  [/\bminutes\b/i, ({ timeMs }) => timeMs >= 10_000],
];

/** Returns the hint for a failed check, or undefined if none fits. Text in backticks is code. */
export function chooseHint(hints: CheckHints | undefined, failure: Failure): string | undefined {
  const { name, message, counterexample } = failure;
  // A saved test has a name of its own, but its run names the check.
  const checkName = counterexample?.check ?? name;
  const hasThrown = checkName === EXCEPTION_CHECK || counterexample?.position !== undefined ||
    counterexample?.exception !== undefined;
  // A field that is NaN from the start often just means "not yet".
  const nanStep = counterexample?.firstNaN?.step;
  if (nanStep !== undefined && (nanStep > 0 || message.includes("NaN"))) return NAN_HINT;
  const hint = hasThrown
    ? chooseExceptionHint(hints ?? {}, counterexample?.exception?.text ?? message)
    : findCheckHint(hints, checkName);
  const fitted = hint && fitToRun(hint, counterexample);
  if (!counterexample?.trace.events.some(isInterruptedRecovery)) return fitted;
  return fitted ? `${RECOVERY_HINT} ${fitted}` : RECOVERY_HINT;
}

function isInterruptedRecovery({ kind, prevented = [] }: TraceEvent): boolean {
  return kind === "restart" && prevented.some(({ kind }) => kind === "save" || kind === "write");
}

function chooseExceptionHint(hints: CheckHints, text: string): string | undefined {
  const [, ownHint] =
    Object.entries(hints).find(([key]) =>
      key.startsWith(`${EXCEPTION_CHECK}: `) &&
      key.slice(key.indexOf(" ") + 1).split("|").some((words) => text.includes(words))
    ) ?? [];
  const kind = findExceptionHint(text);
  const hint = ownHint ??
    [kind?.text, kind?.isMissingValue && hints[EXCEPTION_CHECK]].filter(Boolean).join(" ");
  const line = /\(line (\d+)\)/.exec(text)?.[1];
  return hint === "" ? undefined : line === undefined ? hint : `Look at line ${line}. ${hint}`;
}

function fitToRun(hint: string, counterexample: Counterexample | null): string | undefined {
  const events = counterexample?.trace.events ?? [];
  const absent = TOPICS.filter(([, isOfTopic]) => !events.some(isOfTopic));
  const sentences = hint.split(/(?<=[.?!]) (?=[A-Z`])/);
  const fits = sentences.map((sentence) => !absent.some(([words]) => words.test(sentence)));
  // The other sentences continue the first one, unless that describes just one case.
  if (!fits[0] && !sentences[0].startsWith("If ")) return undefined;
  return sentences.flatMap((sentence, index) => {
    if (!fits[index]) return [];
    if (fits[index - 1] !== false) return sentence;
    return sentence.replace(/^Otherwise, (.)/, (_, first) => first.toUpperCase());
  }).join(" ") || undefined;
}
