const ADJECTIVES = (
  "Amber Brave Calm Candid Clever Cosmic Curious Daring Eager Early Fleet Gentle Golden " +
  "Hidden Honest Keen Kind Lively Lucid Mellow Merry Nimble Noble Patient Plucky Quick " +
  "Quiet Silver Steady Sunny Tidy Wise"
).split(" ");
const ANIMALS = (
  "Badger Beaver Bison Crane Curlew Dolphin Egret Falcon Ferret Finch Gecko Heron Ibex " +
  "Jackdaw Kestrel Lark Lemur Lynx Marten Newt Ocelot Otter Owl Panda Plover Puffin Raven " +
  "Robin Seal Sparrow Tapir Wren"
).split(" ");

/**
 * Returns a friendly name for a learner without one, such as "Quiet Heron 42". Always the same for
 * the same id.
 */
export async function generateLearnerName(id: string): Promise<string> {
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(`name ${id}`));
  const [one, two, three] = new Uint8Array(digest);
  return `${ADJECTIVES[one % ADJECTIVES.length]} ${ANIMALS[two % ANIMALS.length]} ${
    10 + three % 90
  }`;
}

export const LEARNER_NAME_LENGTH_MAX = 60;

/** Name of an owner who came with the token, until they enter their own. */
export const UNNAMED_OWNER = "Site owner";

/** Returns an error message if a name, as `normalizeName` returns it, cannot be used. */
export function checkLearnerName(name: string): { message: string; field: "name" } | undefined {
  if (name.replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, "") === "") {
    return { message: "Enter a name.", field: "name" };
  }
  if (name.length > LEARNER_NAME_LENGTH_MAX) {
    const message = `Enter a name of at most ${LEARNER_NAME_LENGTH_MAX} characters.`;
    return { message, field: "name" };
  }
  const character = findControlCharacter(name);
  if (character === undefined) return undefined;
  const message = `The name contains a control character (${character}). Type it again by hand.`;
  return { message, field: "name" };
}

/** Returns the code, such as "U+0007", of the first control character or broken surrogate pair. */
export function findControlCharacter(text: string): string | undefined {
  const code = /[\p{Cc}\p{Cs}]/u.exec(text)?.[0].charCodeAt(0);
  return code === undefined ? undefined : `U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
}

/**
 * Matches invisible characters that come along with pasted text and are no part of a spelling: soft
 * hyphens, zero-width spaces, and direction controls, which could reverse the text after a name.
 * Joiners stay, since Persian, Sinhala and other scripts need them.
 */
const LAYOUT_CHARACTERS = /[\p{Bidi_Control}\u00ad\u200b\u2060-\u206f\ufeff\ufff9-\ufffb]/gu;

/** Removes layout characters and extra spaces, and composes accents. */
export function normalizeName(text: string): string {
  return text.replace(LAYOUT_CHARACTERS, "").trim().replace(/\s+/g, " ").normalize("NFC");
}
