import { words } from "../sentence.ts";
import { readFields, type Vocabulary } from "./vocabulary.ts";

/** The learner chooses all messages. */
export const TWO_PHASE_COMMIT: Vocabulary = {
  command: (_body, id) => words`is asked to carry out transaction ${id}`,
  reply({ data: outcome }, id) {
    return outcome === "commit" || outcome === "abort" ? [`${outcome}s`, " ", id] : undefined;
  },
  note(label, data) {
    const answer = readFields(data, { id: "string", isAble: "boolean" });
    if (label !== "can commit" || answer === undefined) return undefined;
    return words`finds that it ${answer.isAble ? "can" : "cannot"} commit ${answer.id}`;
  },
};
