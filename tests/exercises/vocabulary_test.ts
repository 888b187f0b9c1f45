import assert from "node:assert/strict";
import { findMessageWords } from "@/explanations/story/told_message.ts";
import { findVocabulary } from "@/explanations/vocabularies/find_vocabulary.ts";
import { nameCallMessage } from "@/explanations/calls/tell_calls.ts";

/** Matches the declaration of a message's type. Stores also use `op` for commands, so not that. */
const TYPE_FIELD =
  /^ +(?:\| \{ )?(?:readonly )?(?:type|kind): ("[\w-]+"(?: \| "[\w-]+")*)(?:;| \})/gm;

Deno.test("each type of message that an exercise's API, starter or own nodes declare has words", () => {
  const declared = [...Deno.readDirSync("exercises")].filter(({ isDirectory }) => isDirectory)
    .flatMap(({ name: slug }) => listMessageTypes(slug).map((type) => ({ slug, type })));
  const wordless = declared.filter(({ slug, type }) =>
    !findMessageWords({ type }, findVocabulary(slug)) && !nameCallMessage({ type }, { slug })
  );

  assert.ok(declared.length > 50, `only ${declared.length} types were found`);
  assert.deepEqual(wordless, []);
});

function listMessageTypes(slug: string) {
  return [...Deno.readDirSync(`exercises/${slug}`)].filter(({ name }) =>
    /(?<!_test)\.ts$/.test(name)
  )
    .flatMap((
      { name },
    ) => [...Deno.readTextFileSync(`exercises/${slug}/${name}`).matchAll(TYPE_FIELD)])
    .flatMap(([, types]) => types.match(/[\w-]+/g)!);
}
