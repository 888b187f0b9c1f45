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
  const notes: LineNote[] = [];
  for (const rounds of roundsBySite.values()) {
    // The first note of a loop or helper has the arrows, and the others follow it.
    const outer = notes.findLast(({ note: { site } }) => {
      const around = roundsBySite.get(site)!;
      return around.length > 1 &&
        rounds.every((note) => around.some((each) => isWithin(note, each)));
    });
    const inRound = rounds.filter((note) =>
      !outer || (!outer.origin && isWithin(note, outer.note))
    );
    const note = findClosest(inRound.length > 0 ? inRound : rounds, chosen, values!.notes);
    const isInAnswer = links.some((link) => link.step === step && link.note?.id === note.id);
    const origin = inRound.length === 0 ? "other round" : undefined;
    notes.push({
      note,
      step,
      rounds: origin ? [note] : inRound,
      allRounds: rounds,
      isInAnswer,
      origin,
    });
  }
  for (const { note, step: linkStep = step } of links) {
    if (note === undefined || notes.some((shown) => shown.note.site === note.site)) continue;
    const origin = linkStep === step ? undefined : `step ${linkStep}`;
    notes.push({ note, step: linkStep, rounds: [note], isInAnswer: true, origin });
  }
  return Map.groupBy(notes, ({ note }) => note.line);
}

function findClosest(
  rounds: readonly Note[],
  chosen: Note | undefined,
  all: readonly Note[],
): Note {
  if (chosen?.site === rounds[0].site) return chosen;
  const sharedMax = Math.max(...rounds.map((note) => countShared(note, chosen)));
  const closest = rounds.filter((note) => countShared(note, chosen) === sharedMax);
  // The last test of a loop starts no round.
  return closest.findLast((note) => all.some((each) => each !== note && isWithin(each, note))) ??
    closest.at(-1)!;
}

/** Returns whether a note is in the same call and round as another, or deeper inside them. */
function isWithin(note: Note, other: Note): boolean {
  return countShared(other, note) === other.within.length;
}

/** Counts the calls and rounds that are around both notes. */
function countShared({ within }: Note, other: Note | undefined): number {
  const firstDifference = within.findIndex((id, depth) => id !== other?.within[depth]);
  return firstDifference === -1 ? within.length : firstDifference;
}
