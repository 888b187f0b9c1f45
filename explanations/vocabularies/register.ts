import { words } from "../sentence.ts";
import type { Vocabulary } from "./vocabulary.ts";

/** The learner chooses all messages. */
export const REGISTER: Vocabulary = {
  command(body) {
    const { data: op } = body.field("op");
    if (op === "read") return words`is asked to read`;
    return op === "write" ? words`is asked to write ${body.field("value").quote()}` : undefined;
  },
  reply(result, _id, body) {
    const { data: op } = body.field("op");
    if (op === "read") return words`answers the read with ${result.quote()}`;
    return op === "write" ? words`confirms the write of ${body.field("value").quote()}` : undefined;
  },
};
