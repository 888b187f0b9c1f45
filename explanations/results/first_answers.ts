/** What Run says after the first seed. None of these claims a pass, since a later seed may fail. */
export const FIRST_ANSWERS = {
  "no failures": "No failures so far. Trying more runs",
  "saved test failed": "A saved test failed. Trying more runs",
} as const;

export type FirstAnswer = keyof typeof FIRST_ANSWERS;
