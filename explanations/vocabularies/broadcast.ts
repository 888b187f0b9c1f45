import { abridge, aside, joinItems, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { defineMessage, readFields, type Vocabulary } from "./vocabulary.ts";

/** Maximum number of posts that a sentence lists. */
const LISTED_POSTS_MAX = { ordinary: 4, evidence: 12 };
const POST_SHAPE = { id: "string", text: "any" } as const;

const Message = defineMessage({
  shape: { post: "any" },
  noun: "message",
  fits: ({ post }) => readFields(post, POST_SHAPE) !== undefined,
  kind: () => "post",
  details: ({ post }) => [String(post.field("id").data)],
  sends: ({ post }, to) => words`sends post ${String(post.field("id").data)} to ${to}`,
});

export const BROADCAST: Vocabulary = {
  messages: { Message, object: Message },
  command: (post) => words`is asked to publish ${namePost(post)}`,
  apply(applied) {
    const posts = applied.map(({ index, value }) =>
      words`${namePost(value)}${abridge(words` in place ${index}`)}`
    );
    return posts.length > LISTED_POSTS_MAX[applied[0].value.isEvidence ? "evidence" : "ordinary"]
      ? words`delivers ${posts.length} posts, beginning with ${posts[0]}`
      : words`delivers ${joinItems(posts)}`;
  },
};

function namePost(value: TraceValue): Sentence {
  const post = readFields(value, POST_SHAPE);
  return post ? words`post ${post.id}${aside(words` (${post.text.quote()})`)}` : [value.quote()];
}
