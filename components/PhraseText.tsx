import { DataText } from "./DataText.tsx";
import type { Phrase } from "@/explanations/story/describe_event.ts";

/** A part of the description of an event, with its data as code. */
export function PhraseText({ phrase: { text, data } }: { phrase: Phrase }) {
  return (
    <>
      {text} {data !== "" && (
        <code class="text-[0.86em]">
          <DataText text={data} />
        </code>
      )}
    </>
  );
}
