/** Letters and digits that are hard to confuse when read aloud or from a board. */
const CODE_ALPHABET = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";
const CODE_LENGTH = 8;

/** Creates a join code, such as "K7QM-3XWD", with about 40 random bits. */
export function createJoinCode(): string {
  let code = "";
  while (code.length < CODE_LENGTH) {
    const [byte] = crypto.getRandomValues(new Uint8Array(1));
    // Skip high bytes, which would make some letters more likely than others.
    if (byte < 256 - (256 % CODE_ALPHABET.length)) {
      code += CODE_ALPHABET[byte % CODE_ALPHABET.length];
    }
  }
  return `${code.slice(0, CODE_LENGTH / 2)}-${code.slice(CODE_LENGTH / 2)}`;
}

/** Converts a typed join code to its stored form. */
export function normalizeJoinCode(text: string): string {
  const letters = text.toUpperCase().replace(/[^A-Z0-9]/g, "");
  return `${letters.slice(0, CODE_LENGTH / 2)}-${letters.slice(CODE_LENGTH / 2)}`;
}

/** Returns the link with which learners join a cohort. */
export function createJoinUrl(origin: string, joinCode: string): string {
  return `${origin}/account/sign-up?code=${joinCode}`;
}
