import { useState } from "preact/hooks";
import type { FigureDescription } from "@/lib/section.ts";
import type { Bet } from "@/islands/bets/bets.ts";
import { ConfidenceSlider } from "@/islands/bets/ConfidenceSlider.tsx";
import { useBets } from "@/islands/bets/use_bets.ts";
import { ClaimRunList } from "./claims/ClaimRunList.tsx";
import { type Claim, CLAIMS, describeBets } from "./confidence_ladder/claims.ts";
import { ClaimList } from "./confidence_ladder/ClaimList.tsx";
import { ControlGroup, SmallButton } from "./kit/ControlGroup.tsx";
import { FigureFrame } from "./kit/FigureFrame.tsx";
import { TextCard } from "./kit/TextCard.tsx";
import { usePermalink } from "./kit/use_permalink.ts";

export const about: FigureDescription = {
  title: "Seven claims to bet on",
  inWords:
    "The figure shows seven claims about replicated data, one after the other. The reader says how sure they are that a claim is true, and then reads what happened in two simulated runs, on a good day and on a bad one. On a good day, nothing contradicts any of the seven claims. On a bad day, when something fails, five are false: they speak of all copies at the same moment, or assume that a silent machine is dead or that an unanswered write did not happen. The two that stay true are about machines that wait for answers before they promise anything. After each test, the reader bets again. The bets are saved with the reader's progress.",
};

interface PermalinkState {
  /** Index of the claim; after the last one, all bets are shown. */
  readonly index: number;
  readonly hasRun: boolean;
}

/**
 * Encodes the state for the URL: `3r` is the third claim, with its result. Links do not contain the
 * bets, which are private.
 */
const writePermalinkState = ({ index, hasRun }: PermalinkState) =>
  `${index + 1}${hasRun ? "r" : ""}`;
const readPermalinkState = (text: string): PermalinkState | undefined => {
  const [, digit, run] = /^([1-8])(r?)$/.exec(text) ?? [];
  return digit === undefined ? undefined : { index: Number(digit) - 1, hasRun: run === "r" };
};

/**
 * Figure: seven claims about distributed systems. The reader bets on each, runs a test of it, and
 * bets again.
 */
export default function ConfidenceLadder() {
  const [{ index, hasRun }, change, isLinkInvalid] = usePermalink<PermalinkState>({
    id: "figure-confidence-ladder",
    initial: { index: 0, hasRun: false },
    write: writePermalinkState,
    read: readPermalinkState,
  });
  const { bets, place, forget } = useBets();
  const claim: Claim | undefined = CLAIMS[index];
  const openClaim = (nextIndex: number) =>
    change({ index: nextIndex, hasRun: bets[CLAIMS[nextIndex]?.key]?.before !== undefined });
  const task = claim === undefined
    ? describeBets(bets)
    : hasRun
    ? `On a bad day, this is ${claim.run(true).holds ? "still true" : "false"}.`
    : "How sure are you that this is true?";
  return (
    <FigureFrame
      id="figure-confidence-ladder"
      about={about}
      isLinkInvalid={isLinkInvalid}
      task={task}
      isDone={claim === undefined || hasRun}
    >
      {claim === undefined
        ? (
          <>
            <ClaimList bets={bets} onChoose={openClaim} />
            <ControlGroup label="All bets">
              <SmallButton
                onClick={() => {
                  forget();
                  change({ index: 0, hasRun: false });
                }}
              >
                Delete all bets
              </SmallButton>
            </ControlGroup>
          </>
        )
        : (
          <ClaimBet
            key={claim.key}
            claim={claim}
            index={index}
            hasRun={hasRun}
            bet={bets[claim.key] ?? {}}
            onFirstBet={(confidence) => {
              place(claim.key, "before", confidence);
              change({ index, hasRun: true });
            }}
            onSecondBet={(confidence) => place(claim.key, "after", confidence)}
            onNext={() => openClaim(index + 1)}
          />
        )}
    </FigureFrame>
  );
}

function ClaimBet({ claim, index, hasRun, bet, onFirstBet, onSecondBet, onNext }: PermalinkState & {
  claim: Claim;
  bet: Bet;
  onFirstBet: (confidence: number) => void;
  onSecondBet: (confidence: number) => void;
  onNext: () => void;
}) {
  const [sliderValue, setSliderValue] = useState<number>();
  const confidence = sliderValue ?? bet.before ?? 50;
  return (
    <>
      <TextCard label="The claim" note={`${index + 1} of ${CLAIMS.length}`} text={claim.text} />
      <div class="space-y-3 px-4 pt-3">
        {hasRun && <p>{claim.explanation}</p>}
        {hasRun && <ClaimRunList runs={[claim.run(false), claim.run(true)]} />}
        {hasRun
          ? (
            <ConfidenceSlider
              label="How sure are you now?"
              confidence={bet.after ?? bet.before ?? 50}
              onChange={onSecondBet}
            />
          )
          : (
            <>
              <ConfidenceSlider
                label="How sure are you?"
                confidence={confidence}
                onChange={setSliderValue}
              />
              <p class="text-sm text-muted">
                You'll then read what happened in two simulated runs: on a good day, and on a bad
                one.
              </p>
            </>
          )}
      </div>
      <ControlGroup label="Next">
        {hasRun
          ? (
            <SmallButton onClick={onNext}>
              {index === CLAIMS.length - 1 ? "See all your bets" : "Next claim"}
            </SmallButton>
          )
          : <SmallButton onClick={() => onFirstBet(confidence)}>Test the claim</SmallButton>}
      </ControlGroup>
    </>
  );
}
