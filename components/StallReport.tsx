import type { Counterexample } from "@/engine/types.ts";
import { describeStall } from "@/explanations/story/describe_stall.ts";
import type { HandlerLines } from "@/explanations/story/list_handler_lines.ts";
import { SentenceText } from "./story/SentenceText.tsx";

export { SentenceText };

/** For a failure of progress: the messages, and the state and lines of the nodes that should have acted. */
export function StallReport({ counterexample }: { counterexample: Counterexample }) {
  const stall = describeStall(counterexample);
  if (stall === undefined) return null;
  return (
    <section aria-label="What happened instead" class="mb-4 space-y-2 text-[0.9375rem]">
      <p class="font-semibold">{stall.title}</p>
      {stall.messages.length > 0 && (
        <ul class="list-disc space-y-1 pl-5">
          {stall.messages.map((sentence, index) => (
            <li key={index} class="break-words">
              <SentenceText sentence={sentence} />
            </li>
          ))}
        </ul>
      )}
      {stall.nodes.map(({ state, handlers }, index) => (
        <div key={index} class="space-y-1">
          <p class="break-words">
            <SentenceText sentence={state} />
          </p>
          {handlers.map((handler) => <LinesOfStep key={handler.title} handler={handler} />)}
        </div>
      ))}
    </section>
  );
}

function LinesOfStep({ handler: { title, lines } }: { handler: HandlerLines }) {
  return (
    <div>
      <p class="text-sm text-muted">{title}</p>
      <ol class="mt-0.5 rounded-md bg-sunken py-1 font-mono text-[0.8125rem] leading-relaxed">
        {lines.map(({ number, text }) => (
          <li key={number} class="flex">
            <span class="w-10 shrink-0 pr-2 text-right tabular-nums text-muted">{number}</span>
            <span class="min-w-0 break-words pr-3">{text}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}
