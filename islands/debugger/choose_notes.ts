import type { Note } from "@/debugger/protocol.ts";
import type { LineNote, ShownStep } from "./shown_step.ts";

/**
 * Returns the notes to show, by line. Code that ran several times shows the round that is closest to
 * `round`, or else its last one. The answer adds its notes from other steps.
 */
export function chooseNotes(
  { step, values, links }: Pick<ShownStep, "step" | "values" | "links">,
  round: Note | undefined,
): Map<number, LineNote[]> {
  // A link's note does not know its calls and rounds, but its counterpart in the step does.
  const chosen = values?.notes.find(({ id }) => id === round?.id) ?? round;
  const roundsBySite = Map.groupBy(values?.notes ?? [], ({ site }) => site);
  const siblings = (chosen && roundsBySite.get(chosen.site)) ?? [];
  const notes = [...roundsBySite.values()].map((rounds): LineNote => {
    const note = findClosest(rounds, chosen);
    const sharedCount = countShared(note, chosen);
    const isElsewhere = siblings.length > 1 &&
      siblings.some((sibling) => countShared(note, sibling) > sharedCount);
    const isInAnswer = links.some((link) => link.step === step && link.note?.id === note.id);
    return { note, step, rounds, isInAnswer, origin: isElsewhere ? "other round" : undefined };
  });
  for (const { note, step: linkStep = step } of links) {
    if (note === undefined || notes.some((shown) => shown.note.site === note.site)) continue;
    const origin = linkStep === step ? undefined : `step ${linkStep}`;
    notes.push({ note, step: linkStep, rounds: [note], isInAnswer: true, origin });
  }
  return Map.groupBy(notes.map(shareRounds), ({ note }) => note.line);
}

/** Leaves a line with one pair of arrows for all of its notes that ran equally often. */
function shareRounds(shown: LineNote, index: number, all: readonly LineNote[]): LineNote {
  const first = all.findIndex(({ note, rounds }) =>
    note.line === shown.note.line && rounds.length === shown.rounds.length
  );
  return first === index ? shown : { ...shown, rounds: [shown.note] };
}

function findClosest(rounds: readonly Note[], chosen: Note | undefined): Note {
  if (chosen?.site === rounds[0].site) return chosen;
  return rounds.reduce((best, note) =>
    countShared(note, chosen) >= countShared(best, chosen) ? note : best
  );
}

/** Counts the calls and rounds that are around both notes. */
function countShared({ within }: Note, other: Note | undefined): number {
  const firstDifference = within.findIndex((id, depth) => id !== other?.within[depth]);
  return firstDifference === -1 ? within.length : firstDifference;
}
