import type { Counterexample } from "@/engine/types.ts";
import { isProvidedMessage } from "@/engine/world/provided_code.ts";
import { findVocabulary } from "@/explanations/vocabularies/find_vocabulary.ts";
import { typeOf } from "./check_sentences.ts";
import { readTask } from "./read_task.ts";
import type { StoryText } from "./story/check_story.ts";

const QUOTED_ARRIVAL = / gets (`[^`]*` from|(n\d+'s|its own) `)/;

/** Returns the first row that quotes a message of the test, although its protocol has a vocabulary. */
export function findQuotedMessages(
  { steps }: StoryText,
  { program, trace: { slug, events, provided = {} } }: Counterexample,
): string[] {
  if (findVocabulary(slug).messages === undefined) return [];
  const task = readTask(slug);
  // A scripted peer also passes on messages that a stand-in of the program has written.
  const isProgramsType = (type = "") => program.includes(type) && !task.includes(type);
  return events
    .filter(({ kind, from, node, payload }) =>
      kind === "deliver" && isProvidedMessage(provided[from!], node!, payload)
    )
    .filter(({ payload }) => !isProgramsType(typeOf(payload)))
    .map(({ step }) => steps[step - 1].text)
    .filter((text) => QUOTED_ARRIVAL.test(text))
    .slice(0, 1);
}
