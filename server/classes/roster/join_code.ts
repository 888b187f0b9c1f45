/** Letters and digits that are hard to confuse when read aloud or from a board. */
const CODE_ALPHABET = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";
const GROUP_LENGTH = 4;
const JOIN_CODE_LENGTH = 8;
const PERSONAL_CODE_LENGTH = 16;

/** Creates a join code, such as "K7QM-3XWD", with about 40 random bits. */
export function createJoinCode(): string {
  return createCode(JOIN_CODE_LENGTH);
}

/** Creates the code in a roster entry's personal link, with about 80 random bits. */
export function createPersonalCode(): string {
  return createCode(PERSONAL_CODE_LENGTH);
}

function createCode(length: number): string {
  let code = "";
  while (code.length < length) {
    const [byte] = crypto.getRandomValues(new Uint8Array(1));
    // Skip high bytes, which would make some letters more likely than others.
    if (byte < 256 - (256 % CODE_ALPHABET.length)) {
      code += CODE_ALPHABET[byte % CODE_ALPHABET.length];
    }
  }
  return normalizeJoinCode(code);
}

/** Converts a typed join code or personal code to its stored form. */
export function normalizeJoinCode(text: string): string {
  const letters = text.toUpperCase().replace(/[^A-Z0-9]/g, "");
  return letters.match(new RegExp(`.{1,${GROUP_LENGTH}}`, "g"))?.join("-") ?? "";
}
