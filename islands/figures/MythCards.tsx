import { useMemo } from "preact/hooks";
import type { FigureDescription } from "@/lib/section.ts";
import { ClaimRunList } from "./claims/ClaimRunList.tsx";
import { ControlGroup, SmallButton } from "./kit/ControlGroup.tsx";
import { FigureFrame } from "./kit/FigureFrame.tsx";
import { TextCard } from "./kit/TextCard.tsx";
import { usePermalink } from "./kit/use_permalink.ts";
import { findCorrectPile, MYTHS, PILES } from "./myth_cards/myths.ts";
import {
  decodeSorting,
  describeSorting,
  EMPTY_SORTING,
  encodeSorting,
  findNextUnsortedCard,
  putCard,
} from "./myth_cards/sorting.ts";

export const about: FigureDescription = {
  title: "Always, only if, or never",
  inWords:
    "The reader decides for ten claims about distributed systems whether they are true always, only under a condition, or never. Each claim is then tested in small clusters, or by trying all possible cases. Two claims are always true: any two majorities share a machine, and counters that only grow agree in the end, whatever the order of the messages. Two are never true: that a machine can recognize a crash from silence alone, and that a client without an answer can tell what happened. The other six are true only under a condition, and the tests show an example of each kind.",
};

/**
 * Figure: cards with claims about distributed systems. The reader decides whether each is true
 * always, only under a condition, or never.
 */
export default function MythCards() {
  const [sorting, change, isLinkInvalid] = usePermalink({
    id: "figure-myth-cards",
    initial: EMPTY_SORTING,
    write: encodeSorting,
    read: decodeSorting,
  });
  const { cardIndex, piles } = sorting;
  const isSorted = piles[cardIndex] !== undefined;
  const nextCardIndex = findNextUnsortedCard(sorting);
  return (
    <FigureFrame
      id="figure-myth-cards"
      about={about}
      isLinkInvalid={isLinkInvalid}
      task={describeSorting(sorting)}
      isDone={isSorted && piles[cardIndex] === findCorrectPile(MYTHS[cardIndex])}
    >
      <TextCard
        label="The claim"
        note={`${cardIndex + 1} of ${MYTHS.length}`}
        text={`“${MYTHS[cardIndex].text}”`}
      />
      {isSorted
        ? (
          <>
            <Explanation key={cardIndex} index={cardIndex} />
            <ControlGroup label="Next">
              {nextCardIndex === undefined
                ? <SmallButton onClick={() => change(EMPTY_SORTING)}>Start again</SmallButton>
                : (
                  <SmallButton onClick={() => change({ ...sorting, cardIndex: nextCardIndex })}>
                    Next claim
                  </SmallButton>
                )}
            </ControlGroup>
          </>
        )
        : (
          <ControlGroup label="Your answer">
            {PILES.map((pile) => (
              <SmallButton
                key={pile}
                onClick={() => change(putCard(sorting, pile))}
              >
                {pile[0].toUpperCase() + pile.slice(1)}
              </SmallButton>
            ))}
          </ControlGroup>
        )}
    </FigureFrame>
  );
}

/** The reason why the claim is true or false, and the runs that test it. */
function Explanation({ index }: { index: number }) {
  const { explanation, run } = MYTHS[index];
  const runs = useMemo(run, [index]);
  return (
    <div class="space-y-3 px-4 pt-3">
      <p>{explanation}</p>
      <ClaimRunList runs={runs} />
    </div>
  );
}
