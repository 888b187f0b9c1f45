import { joinItems, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { readFields, type Vocabulary } from "./vocabulary.ts";

/** Maximum number of posts that a sentence lists, unless they are evidence. */
const LISTED_POSTS_MAX = 4;

/** The learner chooses all messages. */
export const BROADCAST: Vocabulary = {
  command: (post) => words`is asked to publish ${namePost(post)}`,
  apply(applied) {
    if (applied.length > LISTED_POSTS_MAX && !applied[0].value.isEvidence) {
      return words`delivers ${applied.length} posts`;
    }
    const posts = applied.map(({ index, value }) => words`${namePost(value)} in place ${index}`);
    return words`delivers ${joinItems(posts)}`;
  },
};

function namePost(value: TraceValue): Sentence {
  const post = readFields(value, { id: "string", text: "any" });
  return post ? words`post ${post.id} (${post.text.quote()})` : [value.quote()];
}
