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

export function checkLearnerName(name: string): { message: string; field: "name" } | undefined {
  if (name !== "" && name.length <= LEARNER_NAME_LENGTH_MAX && !/\p{C}/u.test(name)) {
    return undefined;
  }
  const message = `Enter a name of at most ${LEARNER_NAME_LENGTH_MAX} characters.`;
  return { message, field: "name" };
}

export function normalizeName(text: string): string {
  return text.trim().replace(/\s+/g, " ").normalize("NFC");
}
