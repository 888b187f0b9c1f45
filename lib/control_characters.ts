/**
 * Keeps text from users, programs and other sites from moving a cursor or reversing the words around
 * it. Text is stored as it came, and made harmless where it is shown. Joiners always stay, since
 * Persian and emoji need them.
 */

/** Characters that change the direction of all text after them. */
const DIRECTION_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;
/** Invisible letters of one direction. Right-to-left text needs them to place its punctuation. */
const DIRECTION_MARKS = /[\u061c\u200e\u200f]/g;
const RIGHT_TO_LEFT_LETTER = /(?=\p{L})[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/u;
/** Line breaks that come with text from word processors and old systems. */
const RARE_LINE_BREAKS = /[\v\f\x85]/g;
const CONTROLS_EXCEPT_SPACING = /[^\P{Cc}\t\n\r]/gu;
const CONTROLS_EXCEPT_LINE_FEED = /[^\P{Cc}\n]/gu;
/** Matches any character that this file changes. Most texts have none. */
const ANY_CONTROL = /[^\P{Cc}\n]|\p{Bidi_Control}/gu;

/** Makes a text harmless for a page, an e-mail or a spreadsheet. */
export function cleanText(text: string): string {
  if (text.search(ANY_CONTROL) === -1) return text;
  return removeStrayMarks(text).replace(DIRECTION_CONTROLS, "").replace(RARE_LINE_BREAKS, "\n")
    .replace(CONTROLS_EXCEPT_SPACING, "\ufffd");
}

/** Makes a text harmless for a terminal. Of all control characters, only line feeds stay. */
export function escapeControlCharacters(text: string): string {
  if (text.search(ANY_CONTROL) === -1) return text;
  return removeStrayMarks(text).replace(DIRECTION_CONTROLS, "\ufffd")
    .replace(CONTROLS_EXCEPT_LINE_FEED, "\ufffd");
}

/** Writes JSON that is harmless for a terminal, and has the same meaning as `JSON.stringify`'s. */
export function toPrintableJson(value: object, indent?: number): string {
  return JSON.stringify(value, null, indent).replace(
    ANY_CONTROL,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

function removeStrayMarks(text: string): string {
  return RIGHT_TO_LEFT_LETTER.test(text) ? text : text.replace(DIRECTION_MARKS, "");
}
