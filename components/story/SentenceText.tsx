import type { ComponentChildren } from "preact";
import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import type { StepMention } from "@/engine/types.ts";
import type { Sentence } from "@/explanations/sentence.ts";
import { DataText } from "../DataText.tsx";

interface SentenceTextProps {
  readonly sentence: Sentence;
  /** Renders a step that the sentence names. Default: as plain text. */
  readonly renderStep?: (mention: StepMention) => ComponentChildren;
}

/** A sentence, with its actor in bold and the program's data as code. */
export function SentenceText({ sentence, renderStep }: SentenceTextProps) {
  const renderPart = (part: Sentence[number]) => {
    if (typeof part === "string") return part;
    if ("step" in part) return renderStep?.(part) ?? joinSentence([part]);
    if ("actor" in part) return <b class="font-semibold">{part.text}</b>;
    return (
      <code class="text-[0.88em] leading-none">
        <DataText text={part.code} />
      </code>
    );
  };
  return <>{sentence.map(renderPart)}</>;
}
