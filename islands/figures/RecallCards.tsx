import type { FigureDescription } from "@/lib/section.ts";
import { useBets } from "@/islands/bets/use_bets.ts";
import { ControlGroup, SmallButton } from "./kit/ControlGroup.tsx";
import { FigureFrame } from "./kit/FigureFrame.tsx";
import { TextCard } from "./kit/TextCard.tsx";
import { usePermalink } from "./kit/use_permalink.ts";
import { EarlierBets } from "./recall_cards/EarlierBets.tsx";
import {
  type CardSession,
  decodeCardSession,
  describeCardSession,
  describeNextRepetition,
  encodeCardSession,
} from "./recall_cards/card_session.ts";
import { type Card, RECALL_CARDS } from "./recall_cards/cards.ts";
import { compareBets } from "./recall_cards/compare_bets.ts";
import { useRecallProgress } from "./recall_cards/use_recall_progress.ts";

export const about: FigureDescription = {
  title: "Test what you remember",
  inWords:
    "Twenty cards ask about the main ideas of the course and some of its terms. If the reader knew a card, it comes back after 1 day, then after 3, 7 and 16. If not, it comes back after three other cards. The results are stored. When no card is due, the figure shows the reader's bets from the beginning of the course, and the reader can bet again.",
};

const FIGURE_ID = "figure-recall-cards";
const FIRST_CARD_KEY = RECALL_CARDS[0].key;

/**
 * Figure: flash cards with spaced repetition. Readers can also compare their bets from the
 * beginning of the chapter with new ones.
 */
export default function RecallCards() {
  const [session, change, isLinkInvalid] = usePermalink<CardSession>({
    id: FIGURE_ID,
    initial: { shown: FIRST_CARD_KEY, isTurned: false },
    write: encodeCardSession,
    read: decodeCardSession,
  });
  const { dueCount, next, answer } = useRecallProgress((first) => {
    // A link can select a card. Otherwise, show the next one that is due.
    if (first === FIRST_CARD_KEY || location.hash.startsWith(`#${FIGURE_ID}=`)) return;
    change({ shown: first ?? "bets", isTurned: false });
  });
  const { bets, place } = useBets();
  const card = RECALL_CARDS.find(({ key }) => key === session.shown);
  const recordAnswer = (wasKnown: boolean) => {
    const result = answer(card!.key, wasKnown);
    change({ shown: result.next ?? "bets", isTurned: false, lastBox: result.box });
  };
  return (
    <FigureFrame
      id={FIGURE_ID}
      about={about}
      isLinkInvalid={isLinkInvalid}
      task={describeCardSession(session)}
    >
      {card === undefined
        ? (
          <>
            <p class="px-4 pt-2">{compareBets(bets)}</p>
            <EarlierBets bets={bets} onBet={(key, confidence) => place(key, "now", confidence)} />
          </>
        )
        : (
          <CurrentCard
            card={card}
            isTurned={session.isTurned}
            onTurn={() => change({ ...session, isTurned: true })}
            onAnswer={recordAnswer}
          />
        )}
      <ControlGroup label="View">
        <p class="min-w-0 flex-1 text-sm text-muted">
          {describeNextRepetition(session)} {dueCount === 0
            ? "No cards are due today. Come back tomorrow."
            : `${dueCount} of ${RECALL_CARDS.length} cards are due today.`}
        </p>
        {card === undefined
          ? (
            <SmallButton onClick={() => change({ shown: next ?? FIRST_CARD_KEY, isTurned: false })}>
              Back to the cards
            </SmallButton>
          )
          : (
            <SmallButton onClick={() => change({ shown: "bets", isTurned: false })}>
              Your bets
            </SmallButton>
          )}
      </ControlGroup>
    </FigureFrame>
  );
}

function CurrentCard({ card, isTurned, onTurn, onAnswer }: {
  card: Card;
  isTurned: boolean;
  onTurn: () => void;
  onAnswer: (wasKnown: boolean) => void;
}) {
  return (
    <>
      <TextCard label={isTurned ? "The card, turned" : "The card"} text={card.question}>
        {isTurned && (
          <div class="mt-4 border-t border-line pt-4">
            <p class="font-medium leading-snug">{card.answer}</p>
            <p class="mt-2 text-sm">
              <a
                href={`/chapter/${card.sectionSlug}`}
                class="text-accent underline underline-offset-2"
              >
                Read the explanation
              </a>
            </p>
          </div>
        )}
      </TextCard>
      <ControlGroup label="The current card">
        {isTurned
          ? (
            <>
              <SmallButton onClick={() => onAnswer(true)}>I knew it</SmallButton>
              <SmallButton onClick={() => onAnswer(false)}>I did not know it</SmallButton>
            </>
          )
          : <SmallButton onClick={onTurn}>Turn the card</SmallButton>}
      </ControlGroup>
    </>
  );
}
