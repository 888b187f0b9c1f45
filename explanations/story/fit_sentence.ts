/** Decides which details of a sentence its reader gets. */
import { formatSentence, isDetail, type Sentence } from "../sentence.ts";

/** Number of characters in a line of the story on a laptop. */
const LINE_CHARS_MAX = 85;

/** Keeps all details. */
export function expandSentence(sentence: Sentence): Sentence {
  return sentence.flatMap((part) => isDetail(part) ? expandSentence(part.full) : [part]);
}

/**
 * Keeps the details that need no further line, from the left.
 *
 * @param isEvidence true if the failure rests on the sentence. Otherwise it has no asides.
 */
export function fitSentence(sentence: Sentence, isEvidence: boolean): Sentence {
  const length = measureShortest(sentence);
  const lineCount = isEvidence ? Math.ceil(length / LINE_CHARS_MAX) : 1;
  let spareChars = Math.max(0, lineCount * LINE_CHARS_MAX - length);
  const choose = (part: Sentence[number]): Sentence => {
    if (!isDetail(part)) return [part];
    const addedChars = measureShortest(part.full) - measureShortest(part.brief);
    const isKept = addedChars <= spareChars && (isEvidence || !part.isAside);
    if (isKept) spareChars -= addedChars;
    return (isKept ? part.full : part.brief).flatMap(choose);
  };
  return sentence.flatMap(choose);
}

function measureShortest(sentence: Sentence): number {
  const lengths = sentence.map((part) =>
    isDetail(part) ? measureShortest(part.brief) : formatSentence([part]).replaceAll("`", "").length
  );
  return lengths.reduce((sum, length) => sum + length, 0);
}
