import type { ComponentChildren } from "preact";
import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import type { StepMention } from "@/engine/types.ts";
import { isDetail, type Sentence } from "@/explanations/sentence.ts";
import { DataText } from "../DataText.tsx";
import { LogCell } from "../log/LogCell.tsx";

interface SentenceTextProps {
  readonly sentence: Sentence;
  /** Renders a step that the sentence names. Default: as plain text. */
  readonly renderStep?: (mention: StepMention) => ComponentChildren;
}

/** A sentence, with its actor in bold, the program's data as code, and a log's entries as cells. */
export function SentenceText({ sentence, renderStep }: SentenceTextProps) {
  const renderPart = (part: Sentence[number]): ComponentChildren => {
    if (typeof part === "string") return part;
    if ("step" in part) {
      return renderStep?.(part) ?? <span class="whitespace-nowrap">{joinSentence([part])}</span>;
    }
    if ("actor" in part) return <b class="notranslate font-semibold">{part.text}</b>;
    if ("loss" in part) return <b class="font-semibold text-bad">{part.loss}</b>;
    if (isDetail(part)) return part.full.map(renderPart);
    if (part.term !== undefined) {
      return <LogCell label={part.label ?? part.code} term={part.term} />;
    }
    return (
      <code class="text-[0.88em] leading-none">
        <DataText text={part.code} />
      </code>
    );
  };
  return <>{sentence.map(renderPart)}</>;
}
